// The sentences of the DHT activity that describe the swarm: its caption, and one line for each step of the replay.

import type { PeerId } from '../../../engine/core/ids.ts'
import { fitText } from '../fit-text.ts'
import { type CardContext, type Scene, silenceCaption } from '../scene.ts'
import { expectedHops } from './plan.ts'
import { byDistance, type DhtReport } from './report.ts'
import { acquaintanceAt, type Focus, onlinePeersOf, type Step, type Story } from './story.ts'

const quotedWidthMax = 150

/** `position` is the replay's. */
export function captionOf(story: Story, position: number, context: Scene<DhtReport>): string {
  const { t, peers } = context
  const isReplaying = position < story.steps.length
  const { replicaCount, focus, change, closest, holders } = story
  const key = fitText(story.key, quotedWidthMax)
  const isPast = !story.isNews && !isReplaying && change === null
  if (isPast && holders.length > 0) return storedText(key, holders.slice(0, replicaCount), context)
  if (focus === null && closest.length === 0) return t('All peers are offline, so none of them can store a replica.')
  if (change !== null && holders.length === 0 && context.silent.length > 0) return silenceCaption(context)
  if (change !== null) return changeText(story, key, context)
  if (focus === null || isPast)
    return t(
      'In a DHT, the peers whose IDs are closest to a key’s hash store its value. By XOR distance, “{key}” belongs on {names}.',
      { key, names: peers.listOf(closest) },
    )
  return isReplaying ? progressText(story, focus, position, context) : outcomeText(story, focus, key, context)
}

const storedText = (key: string, holders: readonly PeerId[], { t, peers }: CardContext): string =>
  t(
    '“{key}” is stored on {names}, whose {count, plural, one {ID is} other {IDs are}} closest to its hash by XOR distance. Any peer can now look it up.',
    {
      key,
      count: holders.length,
      names: peers.listOf(holders),
    },
  )

const contactsOf = ({ operation: { contacts, key } }: Focus, { peers }: CardContext): string =>
  peers.listOf(byDistance(contacts, key))

/** Says whom the asker knows, and whom it does not. */
export function routingText(focus: Focus, context: CardContext): string {
  const { t, peers } = context
  const { caller, operation } = focus
  const values = { name: peers.nameOf(caller), contacts: contactsOf(focus, context) }
  if (operation.contacts.length === 0) return t('{name} knows no other peer', values)
  return peers.members.every(({ id, isOnline }) => !isOnline || id === caller || operation.contacts.includes(id))
    ? t('{name} knows all the other peers', values)
    : t('{name} knows only {contacts}', values)
}

function progressText(story: Story, focus: Focus, position: number, context: CardContext): string {
  const { t, peers } = context
  const next = story.steps[position]?.to[0] ?? focus.caller
  const values = {
    key: fitText(story.key, quotedWidthMax),
    name: peers.nameOf(focus.caller),
    next: peers.nameOf(next),
  }
  const routing = routingText(focus, context)
  if (focus.operation.type === 'put')
    return `${t('Before “{key}” can be stored, a lookup has to find the peers that are closest to its hash.', values)} ${routing}.`
  const known = acquaintanceAt(story, position, next)
  if (known?.type === 'referred')
    return t('{name} did not know {next}, but {by} did. With that referral, {name} can now ask {next} for “{key}”.', {
      ...values,
      by: peers.nameOf(known.by),
    })
  return `${routing}. ${t('To look up “{key}”, it asks {next}, the closest contact that it has not asked yet.', values)}`
}

/** Among a few peers, only some need a referral to reach a replica. Such a peer may run in another window. */
function referralText(story: Story, { caller, operation }: Focus, scene: Scene<DhtReport>): string {
  const { t, peers, reports } = scene
  const tables = { replicaCount: story.replicaCount, reports, online: onlinePeersOf(scene) }
  const far = peers.members.find(
    ({ id, isOnline, window }) =>
      isOnline && window !== null && id !== caller && expectedHops(tables, id, story.key) > 1,
  )
  if (far !== undefined)
    return t('A lookup from {name}, which knows no holder, would need a referral.', { name: peers.nameOf(far.id) })
  const referred = operation.calls.map(({ to }) => to).filter(peer => !operation.contacts.includes(peer))
  return referred.length === 0
    ? ''
    : t('{name} did not know {names}, and needed a referral to check there too.', {
        name: peers.nameOf(caller),
        names: peers.listOf(referred),
      })
}

function outcomeText(story: Story, focus: Focus, key: string, scene: Scene<DhtReport>): string {
  const { t, peers } = scene
  const { caller, operation } = focus
  const { type, calls, source, closest } = operation
  if (operation.hasFailed) return t('The request for “{key}” failed, because the closest peers did not reply.', { key })
  if (type === 'put' && calls.length === 0)
    return t('“{key}” is stored only on {name}, which cannot reach any other peer.', {
      key,
      name: peers.nameOf(caller),
    })
  if (type === 'put') return storedText(key, closest, { t, peers })
  if (source === null && story.missed.length > 0)
    return t('“{key}” was not found, because the lookup could not reach its replicas on {names}.', {
      key,
      names: peers.listOf(story.missed),
    })
  if (source === null)
    return calls.length === 0
      ? t('“{key}” is not stored here, and there is no other peer to ask.', { key })
      : t(
          '“{key}” was not found. The peers closest to its hash have no replica, so the lookup need not ask any others.',
          { key },
        )
  // On a phone, the card’s result is below the first screen.
  const value = fitText(operation.value ?? '', quotedWidthMax)
  if (story.missed.length > 0) {
    const holders = calls.filter(({ hasValue }) => hasValue).map(({ to }) => to)
    return t(
      'Even without {away}, the lookup found “{key}” = “{value}” on {names}. A value survives as long as one replica does.',
      {
        key,
        value,
        away: peers.listOf(story.missed),
        names: peers.listOf(source.hops === 0 ? [caller, ...holders] : holders),
      },
    )
  }
  const values = {
    key,
    value,
    name: peers.nameOf(source.peer),
    hops: source.hops,
    caller: peers.nameOf(caller),
    contacts: contactsOf(focus, scene),
  }
  if (source.hops < 2) {
    const found =
      source.hops === 0
        ? t('The lookup found “{key}” = “{value}” without any hops, because {name} has its own replica.', values)
        : t('The lookup found “{key}” = “{value}” in one hop, because {caller} already knew {name}.', values)
    return `${found} ${referralText(story, focus, scene)}`.trim()
  }
  const found = t(
    'The lookup found “{key}” = “{value}” on {name} in {hops} hops, because {caller} knew only {contacts}.',
    values,
  )
  const path = story.steps.flatMap(step => (step.type === 'hop' && step.call.tookMs !== null ? step.to : []))
  const distances = [caller, ...path].map(peer => story.ids.distance(peer, story.key))
  return distances.every((distance, index) => index === 0 || distance < distances[index - 1]!)
    ? `${found} ${t('Each hop got closer by XOR distance: {distances}.', { distances: distances.join('\u00a0→\u00a0') })}`
    : found
}

function changeText({ change, closest, holders }: Story, key: string, { t, peers }: CardContext): string {
  const names = peers.listOf(change!.peers)
  if (holders.length === 0)
    return t('No online peer has a replica of “{key}” now, so a lookup cannot find it.', { key })
  if (change!.type === 'lost')
    return t('“{key}” has lost its replica on {names}. A remaining replica is copied to the next closest peer.', {
      key,
      names,
    })
  const old = holders.filter(peer => !closest.includes(peer))
  const oldCopies = t(
    '{count, plural, one {{names} keeps an old copy until it expires.} other {{names} keep old copies until they expire.}}',
    {
      count: old.length,
      names: peers.listOf(old),
    },
  )
  const values = { key, names, closest: peers.listOf(closest) }
  const placement =
    change!.type === 'returned'
      ? t('With {names} back online, “{key}” belongs on {closest} again.', values)
      : t('The closest peers have changed, so “{key}” now belongs on {closest}.', values)
  return old.length === 0 ? placement : `${placement} ${oldCopies}`
}

export function stepText(step: Step, value: string, { t, peers }: CardContext): string {
  const names = peers.listOf(step.to)
  switch (step.type) {
    case 'search':
      return t('First, a lookup asks {names}', { names })
    case 'store':
      return t('STORE sends the value to {names}', { names })
    case 'check':
      return t('It also checks {names} for a newer value', { names })
    case 'copy':
      return t('{names} got a copy from {name}', { names, name: peers.nameOf(step.from) })
    case 'hop': {
      const { tookMs, hasValue, referrals } = step.call
      if (tookMs === null) return t('{name} does not reply', { name: names })
      if (hasValue) return t('{name} returns “{value}”', { name: names, value })
      if (referrals.length === 0) return t('{name} knows no other peer', { name: names })
      return t('{name} refers the lookup to {next}', { name: names, next: peers.listOf(referrals) })
    }
  }
}
