// Works out from the reports what has happened to one key. The overview, the caption and the next experiment all follow it.

import type { PeerId } from '../../../engine/core/ids.ts'
import { hasWitnessed, namedPeersMax, type Scene } from '../scene.ts'
import { ShortIds } from './id-tree.ts'
import { byDistance, type DhtCall, type DhtOperation, type DhtReport } from './report.ts'

/** In a large swarm, the peers that play no part in the story are only dots. */
const namedInCrowdMax = 8

/** The operation that the overview follows. */
export interface Focus {
  readonly caller: PeerId
  readonly operation: DhtOperation
}

/** The messages that the replay shows at once. */
export type Step = { readonly from: PeerId; readonly to: readonly PeerId[] } & (
  | { readonly type: 'hop'; readonly call: DhtCall }
  /** A put searches and stores. A get checks the other replica for a newer version. A holder copies the value when peers change. */
  | { readonly type: 'search' | 'store' | 'check' | 'copy' }
)

/** How the key's closest peers have changed since the operation, or since the author's entry was stored. */
interface Change {
  readonly type: 'lost' | 'returned' | 'joined'
  readonly peers: readonly PeerId[]
}

export interface Story {
  readonly key: string
  readonly replicaCount: number
  readonly focus: Focus | null
  /** Whether the operation ran while this page was watching. */
  readonly isNews: boolean
  /** The online peers that are responsible for the key, the closest first. */
  readonly closest: readonly PeerId[]
  /** The online peers that have a replica, the closest first. */
  readonly holders: readonly PeerId[]
  /** The peers with a replica that the operation had to do without. */
  readonly missed: readonly PeerId[]
  readonly change: Change | null
  readonly steps: readonly Step[]
  /** The peers that the overview labels. Some of them may have left. */
  readonly named: readonly PeerId[]
  readonly ids: ShortIds
}

export const hasReplica = ({ reports }: Scene<DhtReport>, peer: PeerId, key: string): boolean =>
  reports.get(peer)?.replicas.some(replica => replica.key === key) ?? false

/** A peer that has preloaded its replica, or loaded it from its disk, counts as the sender. */
const senderOf = ({ reports }: Scene<DhtReport>, peer: PeerId, key: string): PeerId | undefined =>
  reports.get(peer)?.replicas.find(replica => replica.key === key)?.from

export const onlinePeersOf = ({ peers }: Scene<DhtReport>): PeerId[] =>
  peers.members.filter(({ isOnline }) => isOnline).map(({ id }) => id)

export const isWitnessed = (scene: Scene<DhtReport>, { caller, operation }: Focus): boolean =>
  hasWitnessed(scene, caller, first => first.operation?.endedAtMs === operation.endedAtMs)

/** `subject` is an operation, or only a key if there has been none yet. */
export function storyOf(scene: Scene<DhtReport>, subject: Focus | string, replicaCount: number): Story {
  const [focus, key] = typeof subject === 'string' ? [null, subject] : [subject, subject.operation.key]
  const online = byDistance(onlinePeersOf(scene), key)
  const closest = online.slice(0, replicaCount)
  const holders = online.filter(peer => hasReplica(scene, peer, key))
  const missed = focus?.operation.missing.filter(peer => hasReplica(scene, peer, key)) ?? []
  const members = scene.peers.members.map(({ id }) => id)
  const before = focus?.operation.closest ?? members.filter(peer => senderOf(scene, peer, key) === peer)
  const change = focus === null ? lossAmong(before, online) : changeSince(focus, online, closest, missed)
  const steps = change !== null ? copiesOf(scene, key, change, closest, before) : focus === null ? [] : stepsOf(focus)
  const involved = new Set([
    ...closest,
    ...(change?.peers ?? missed),
    ...steps.flatMap(({ from, to }) => [from, ...to]),
  ])
  const cast = [...involved].slice(0, namedInCrowdMax)
  const named = members.length > namedPeersMax ? cast : [...new Set([...members, ...cast])]
  const isNews = focus !== null && isWitnessed(scene, focus)
  return { key, replicaCount, focus, isNews, closest, holders, missed, change, steps, named, ids: new ShortIds(named) }
}

/** A replica appears once the replay has delivered it. It is idle while its peer is away or no longer among the closest. */
export function replicaAt(
  scene: Scene<DhtReport>,
  { key, steps, closest, focus, change }: Story,
  position: number,
  peer: PeerId,
): 'current' | 'idle' | null {
  const pending = steps.slice(position)
  const isPutPending = change === null && focus?.operation.type === 'put' && pending.length > 0
  const isInFlight = isPutPending || pending.some(({ type, to }) => type === 'copy' && to.includes(peer))
  if (isInFlight || !hasReplica(scene, peer, key)) return null
  return closest.includes(peer) ? 'current' : 'idle'
}

/** How the peer that runs the operation knows another one. */
export type Acquaintance =
  /** A `contact` was in the asker's routing table from the start. */
  { readonly type: 'asker' | 'contact' | 'unknown' } | { readonly type: 'referred'; readonly by: PeerId }

/** The operation whose messages the story shows. Once the closest peers have changed, it shows their copies instead. */
export const shownOperationOf = ({ focus, change }: Story): Focus | null => (change === null ? focus : null)

/** A referral counts once the replay has shown the reply that carried it. Null while no operation is shown. */
export function acquaintanceAt(story: Story, position: number, peer: PeerId): Acquaintance | null {
  const focus = shownOperationOf(story)
  if (focus === null) return null
  const { caller, operation } = focus
  if (peer === caller) return { type: 'asker' }
  if (operation.contacts.includes(peer)) return { type: 'contact' }
  const asked = story.steps.slice(0, position).flatMap(({ to }) => to)
  const referral = operation.calls.find(({ to, referrals }) => asked.includes(to) && referrals.includes(peer))
  return referral === undefined ? { type: 'unknown' } : { type: 'referred', by: referral.to }
}

function lossAmong(holders: readonly PeerId[], online: readonly PeerId[]): Change | null {
  const peers = holders.filter(peer => !online.includes(peer))
  return peers.length === 0 ? null : { type: 'lost', peers }
}

function changeSince(
  { caller, operation }: Focus,
  online: readonly PeerId[],
  closest: readonly PeerId[],
  missed: readonly PeerId[],
): Change | null {
  const wasAlone = operation.calls.length === 0 && !online.includes(caller)
  if (wasAlone) return null
  const returned: Change = { type: 'returned', peers: missed.filter(peer => online.includes(peer)) }
  const joined: Change = { type: 'joined', peers: closest.filter(peer => !operation.closest.includes(peer)) }
  const changes = operation.value === null ? [returned] : [lossAmong(operation.closest, online), returned, joined]
  return changes.find(change => change !== null && change.peers.length > 0) ?? null
}

function stepsOf({ caller: from, operation: { type, calls, source } }: Focus): Step[] {
  const together = (type: Exclude<Step['type'], 'hop'>, calls: readonly DhtCall[]): Step[] =>
    calls.length === 0 ? [] : [{ type, from, to: [...new Set(calls.map(({ to }) => to))] }]
  const queries = calls.filter(({ type }) => type === 'FIND_VALUE')
  const stores = calls.filter(({ type, hasValue }) => type === 'STORE' && hasValue)
  if (type === 'put') return [...together('search', queries), ...together('store', stores)]
  const hopCount = source === null ? queries.length : queries.findIndex(({ to }) => to === source.peer) + 1
  const hops = queries.slice(0, hopCount).map((call): Step => ({ type: 'hop', from, to: [call.to], call }))
  return [...hops, ...together('check', queries.slice(hopCount))]
}

/** How the peers that have become responsible for the key got their replicas. */
function copiesOf(
  scene: Scene<DhtReport>,
  key: string,
  change: Change,
  closest: readonly PeerId[],
  before: readonly PeerId[],
): Step[] {
  if (change.type === 'returned') return []
  return closest.flatMap((peer): Step[] => {
    const from = senderOf(scene, peer, key) ?? peer
    return from === peer || before.includes(peer) ? [] : [{ type: 'copy', from, to: [peer] }]
  })
}
