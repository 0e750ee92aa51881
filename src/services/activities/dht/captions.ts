// The sentences of the DHT activity that describe the swarm: its caption, and one line for each step of the replay.

import type { PeerId } from '../../../engine/core/ids.ts'
import { fitText } from '../fit-text.ts'
import { type CardContext, type Scene, silenceCaption } from '../scene.ts'
import { replicaCount } from './report.ts'
import type { Focus, Step, Story } from './story.ts'

const quotedWidthMax = 150

export function captionOf(story: Story, isReplaying: boolean, context: Scene<unknown>): string {
  const { t, peers } = context
  const { focus, change, closest, holders } = story
  const key = fitText(story.key, quotedWidthMax)
  const isPast = !story.isNews && !isReplaying && change === null
  if (isPast && holders.length > 0) return storedText(key, holders.slice(0, replicaCount), context)
  if (focus === null && closest.length === 0) return t('All peers are offline, so none of them can store a replica.')
  if (focus === null || isPast)
    return t(
      'In a DHT, the peers whose IDs are closest to a key’s hash store its value. By XOR distance, “{key}” belongs on {names}.',
      { key, names: peers.listOf(closest) },
    )
  if (change !== null && holders.length === 0 && context.silent.length > 0) return silenceCaption(context)
  if (change !== null) return changeText(story, key, context)
  return isReplaying ? progressText(focus, key, context) : outcomeText(story, focus, key, context)
}

const storedText = (key: string, holders: readonly PeerId[], { t, peers }: CardContext): string =>
  t('“{key}” is stored on {names}, whose IDs are closest to its hash by XOR distance. Any peer can now look it up.', {
    key,
    names: peers.listOf(holders),
  })

function progressText({ caller, operation }: Focus, key: string, { t, peers }: CardContext): string {
  const values = { key, name: peers.nameOf(caller) }
  if (operation.type === 'put')
    return t('Before “{key}” can be stored, a lookup has to find the two peers that are closest to its hash.', values)
  return peers.isYou(caller)
    ? t(
        'You look up “{key}”. Your k-buckets hold only a few peers, so you ask the one that is closest to the key.',
        values,
      )
    : t(
        '{name} looks up “{key}”. Its k-buckets hold only a few peers, so it asks the one that is closest to the key.',
        values,
      )
}

function outcomeText(story: Story, { caller, operation }: Focus, key: string, { t, peers }: CardContext): string {
  const { type, calls, source, closest } = operation
  if (operation.hasFailed) return t('The request for “{key}” failed, because the closest peers did not reply.', { key })
  if (type === 'put' && calls.length === 0)
    return t('“{key}” is stored only on {name}, which cannot reach any other peer.', {
      key,
      name: peers.nameOf(caller),
    })
  if (type === 'put') return storedText(key, closest, { t, peers })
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
  const values = { key, value, name: peers.nameOf(source.peer), hops: source.hops }
  if (source.hops === 0)
    return t('The lookup found “{key}” = “{value}” without any hops, because {name} has its own replica.', values)
  if (source.hops === 1)
    return t(
      'The lookup found “{key}” = “{value}” in one hop, because {name} has a replica and was already in a k-bucket.',
      values,
    )
  const path = story.steps.flatMap(step => (step.type === 'hop' && step.call.tookMs !== null ? step.to : []))
  const distances = [caller, ...path].map(peer => story.ids.distance(peer, story.key))
  return distances.every((distance, index) => index === 0 || distance < distances[index - 1]!)
    ? t(
        'The lookup found “{key}” = “{value}” on {name} in {hops} hops. Each hop got closer to the key by XOR distance: {distances}.',
        {
          ...values,
          distances: distances.join(' → '),
        },
      )
    : t('The lookup followed referrals, and found “{key}” = “{value}” on {name} in {hops} hops.', values)
}

function changeText({ change, closest, holders }: Story, key: string, { t, peers }: CardContext): string {
  const names = peers.listOf(change!.peers)
  if (holders.length === 0)
    return t('No online peer has a replica of “{key}” now, so a lookup cannot find it.', { key })
  if (change!.type === 'lost')
    return t('“{key}” has lost its replica on {names}. The remaining replica is copied to the next closest peer.', {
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
      return t('{name} refers the lookup to {next}', { name: names, next: peers.nameOf(referrals[0]!) })
    }
  }
}
