// The Text view of the DHT activity: the latest operation's requests and replies, where its key belongs, and who knows whom.

import type { PeerId } from '../../../engine/core/ids.ts'
import { type CardContext, namedPeersMax, type Scene } from '../scene.ts'
import type { Snapshot } from '../session.ts'
import { locationOf, type TextSection } from '../text-view.ts'
import { byDistance, type DhtCall, type DhtReport } from './report.ts'
import { type Focus, onlinePeersOf, replicaAt, type Step, type Story } from './story.ts'

export const describeDht = ({ scene, picture: story, replay }: Snapshot<DhtReport, Story>): TextSection[] => [
  operationSection(story, replay.position, scene),
  placementSection(story, replay.position, scene),
  routingSection(story, scene),
]

function operationSection(story: Story, position: number, context: CardContext): TextSection {
  const { t, peers } = context
  const { focus, change, key } = story
  const heading = t('Requests and replies')
  if (focus === null)
    return { heading, text: t('Store or look up a value, and this list will show each request and its reply.') }
  const steps = story.steps.slice(0, position + 1).flatMap(step => stepLines(step, focus, story, context))
  if (change !== null) {
    const text = t(
      'The peers closest to “{key}” have changed. A peer with a replica copies it to any of them that has none.',
      { key },
    )
    return { heading, text, steps }
  }
  const { caller, operation } = focus
  const values = { key, name: peers.nameOf(caller), value: operation.value ?? '' }
  const contacts = peers.listOf(byDistance(operation.contacts, key), namedPeersMax)
  const sentences = [
    operation.type === 'get'
      ? t('{name} looks up “{key}”.', values)
      : t('{name} stores “{key}”, and must first find the peers closest to it.', values),
    operation.contacts.length === 0
      ? t('Its routing table is empty.')
      : t(
          'Its routing table holds {contacts}. It asks the closest peer that it knows, and learns of others from the replies.',
          { contacts },
        ),
  ]
  const hasEnded = position >= story.steps.length
  return { heading, text: sentences.join(' '), steps: hasEnded ? [...steps, outcomeLine(focus, context)] : steps }
}

function stepLines(step: Step, focus: Focus, story: Story, context: CardContext): string[] {
  const { t, peers } = context
  const values = { name: peers.nameOf(step.from), names: peers.listOf(step.to) }
  const linesFor = (calls: readonly DhtCall[]) => calls.map(call => callLine(call, step, focus, story, context))
  const { calls } = focus.operation
  if (step.type === 'copy') return [t('{name} copies its replica to {names}.', values)]
  if (step.type === 'hop') return linesFor([step.call])
  if (step.type === 'store') return linesFor(calls.filter(({ type }) => type === 'STORE'))
  const hops = story.steps.flatMap(other => (other.type === 'hop' ? [other.call] : []))
  return linesFor(calls.filter(call => call.type === 'FIND_VALUE' && !hops.includes(call)))
}

function callLine(call: DhtCall, step: Step, focus: Focus, { ids, key }: Story, context: CardContext): string {
  const { t, peers } = context
  const values = {
    name: peers.nameOf(focus.caller),
    to: peers.nameOf(call.to),
    distance: ids.distance(call.to, key),
    hop: call.hop,
  }
  const request =
    call.type === 'STORE'
      ? t('{name} sends STORE to {to}, at distance {distance}.', values)
      : step.type === 'check'
        ? t('{name} also sends FIND_VALUE to {to}, at distance {distance}, in case it has a newer value.', values)
        : t('Hop {hop}: {name} sends FIND_VALUE to {to}, at distance {distance}.', values)
  return `${request} ${replyLine(call, context)}`
}

function replyLine({ type, to, tookMs, hasValue, referrals }: DhtCall, { t, peers }: CardContext): string {
  const values = { name: peers.nameOf(to), names: peers.listOf(referrals) }
  if (tookMs === null) return `${t('{name} does not reply', values)}.`
  if (type === 'STORE') return hasValue ? t('{name} stores a replica.', values) : t('{name} refuses the value.', values)
  if (hasValue) return t('{name} returns its replica.', values)
  return referrals.length === 0
    ? t('{name} has no replica, and knows no other peer.', values)
    : t('{name} has no replica, and replies with its closest contacts: {names}.', values)
}

function outcomeLine({ operation }: Focus, { t, peers }: CardContext): string {
  const { type, key, value, source, closest, hasFailed } = operation
  if (hasFailed) return t('The request for “{key}” failed, because the closest peers did not reply.', { key })
  if (type === 'put')
    return t('“{key}” = “{value}” is stored on {names}.', { key, value: value ?? '', names: peers.listOf(closest) })
  if (source === null || value === null) return `${t('“{key}” was not found', { key })}.`
  return t(
    'The lookup found “{value}” on {name}, {hops, plural, =0 {without any hops} one {in # hop} other {in # hops}}.',
    {
      value,
      name: peers.nameOf(source.peer),
      hops: source.hops,
    },
  )
}

function placementSection(story: Story, position: number, scene: Scene<DhtReport>): TextSection {
  const { t, peers } = scene
  const { key, ids, named, closest } = story
  const replicaCell = (peer: PeerId) => {
    if (scene.silent.includes(peer)) return t('no report')
    const replica = replicaAt(scene, story, position, peer)
    return replica === 'current' ? t('yes') : replica === 'idle' ? t('old copy') : t('no')
  }
  const unlisted = peers.members.filter(({ id }) => !named.includes(id)).length
  const sentences = [
    t(
      'The key’s hash starts with the bits {bits}. A peer’s distance is the XOR of its ID and the hash, read as a number.',
      { bits: ids.of(key) },
    ),
    closest.length === 0
      ? t('All peers are offline, so none of them can store a replica.')
      : t(
          'The value belongs on the {count, plural, one {closest peer that is} other {# closest peers that are}} online: {names}.',
          {
            count: closest.length,
            names: peers.listOf(closest),
          },
        ),
    unlisted === 0 ? '' : t('The tables leave out {count} other peers.', { count: unlisted }),
  ]
  return {
    heading: t('Where “{key}” belongs', { key }),
    text: sentences.filter(Boolean).join(' '),
    table: {
      columns: [t('Peer'), t('Where'), 'ID', t('Distance'), t('Replica')],
      rows: byDistance(named, key).map(peer => [
        peers.nameOf(peer),
        locationOf(peer, scene),
        ids.of(peer),
        String(ids.distance(peer, key)),
        replicaCell(peer),
      ]),
    },
  }
}

function routingSection({ key, named }: Story, scene: Scene<DhtReport>): TextSection {
  const { t, peers, reports } = scene
  const online = onlinePeersOf(scene)
  const rowOf = (peer: PeerId) => {
    const contacts = reports.get(peer)?.contacts
    if (contacts === undefined) return [peers.nameOf(peer), t('no report'), t('no report')]
    const strangers = online.filter(other => other !== peer && !contacts.includes(other))
    const lists = [contacts, strangers].map(list => peers.listOf(byDistance(list, key), namedPeersMax / 2) || t('none'))
    return [peers.nameOf(peer), ...lists]
  }
  return {
    heading: t('Routing tables'),
    text: t(
      'A peer keeps one contact from each branch of the ID tree that it is not in. It therefore knows few distant peers, and a lookup has to hop toward the key.',
    ),
    table: {
      columns: [t('Peer'), t('Knows'), t('Does not know')],
      rows: byDistance(named, key)
        .filter(peer => online.includes(peer))
        .map(rowOf),
    },
  }
}
