// Tracks the network conditions that result from a sequence of faults.

import { unreachable } from '../core/assert.ts'
import { groupBy } from '../core/group-by.ts'
import type { PeerId } from '../core/ids.ts'
import type { Fault } from './fault.ts'

export interface LinkConditions {
  readonly lowMs: number
  readonly highMs: number
  readonly lossPerMille: number
  readonly duplicatePerMille: number
  readonly reorderPerMille: number
  readonly reorderByMs: number
}

export interface NetworkConditions {
  /** The default for links with no override. */
  readonly everywhere: LinkConditions
  /** Per-link overrides, keyed by `linkKey`. */
  readonly links: ReadonlyMap<string, Partial<LinkConditions>>
  /** One-way cuts, by `linkKey`. */
  readonly cuts: ReadonlySet<string>
  /** Each member's side of the partition, or null if the network is not partitioned. */
  readonly groups: ReadonlyMap<PeerId, number> | null
  readonly bytesPerMs: number
  readonly isFifo: boolean
}

/** A local network without faults. */
export const healthyNetwork: NetworkConditions = {
  everywhere: {
    lowMs: 1,
    highMs: 5,
    lossPerMille: 0,
    duplicatePerMille: 0,
    reorderPerMille: 0,
    reorderByMs: 0,
  },
  links: new Map(),
  cuts: new Set(),
  groups: null,
  bytesPerMs: 0,
  isFifo: false,
}

/** Overrides the latency of a healthy network. */
export const networkLatency = (lowMs: number, highMs: number): Pick<NetworkConditions, 'everywhere'> => ({
  everywhere: { ...healthyNetwork.everywhere, lowMs, highMs },
})

/** Adds nothing to a real network, which has a latency of its own. */
export const instantNetwork: NetworkConditions = { ...healthyNetwork, ...networkLatency(0, 0) }

/** Returns the conditions after a fault. Node faults are ignored, and `heal` restores `initialConditions`. */
export function conditionsAfterFault(
  conditions: NetworkConditions,
  fault: Fault,
  initialConditions: NetworkConditions,
): NetworkConditions {
  if ('node' in fault) return conditions
  switch (fault.type) {
    case 'partition':
      return { ...conditions, groups: groupByMember(fault.groups) }
    case 'cut':
      return { ...conditions, cuts: new Set([...conditions.cuts, linkKey(fault.from, fault.to)]) }
    case 'mend':
      return { ...conditions, cuts: new Set([...conditions.cuts].filter(key => key !== linkKey(fault.from, fault.to))) }
    case 'heal':
      return initialConditions
    case 'loss':
      return withLinkConditions(conditions, fault, { lossPerMille: fault.perMille })
    case 'delay':
      return withLinkConditions(conditions, fault, { lowMs: fault.lowMs, highMs: Math.max(fault.lowMs, fault.highMs) })
    case 'duplicate':
      return withLinkConditions(conditions, fault, { duplicatePerMille: fault.perMille })
    case 'reorder':
      return withLinkConditions(conditions, fault, { reorderPerMille: fault.perMille, reorderByMs: fault.byMs })
    case 'bandwidth':
      return { ...conditions, bytesPerMs: fault.bytesPerMs }
    case 'order':
      return { ...conditions, isFifo: fault.isKept }
    default:
      return unreachable(fault)
  }
}

/** Resolves a link's conditions. A link override takes precedence over an endpoint override, then the default. */
export function linkConditionsOf(conditions: NetworkConditions, from: PeerId, to: PeerId): LinkConditions {
  const { everywhere, links } = conditions
  if (links.size === 0) return everywhere
  return {
    ...everywhere,
    ...links.get(linkKey(from, null)),
    ...links.get(linkKey(null, to)),
    ...links.get(linkKey(from, to)),
  }
}

export function isLinkCut({ cuts, groups }: NetworkConditions, from: PeerId, to: PeerId): boolean {
  if (groups !== null && from !== to && !isSameGroup(groups, from, to)) return true
  if (cuts.size === 0) return false
  return (
    cuts.has(everyLink) || cuts.has(linkKey(from, null)) || cuts.has(linkKey(null, to)) || cuts.has(linkKey(from, to))
  )
}

/** Greedily finds a large, fully connected group by taking the largest partition and removing nodes with cut links. */
export function largestConnectedGroup(members: readonly PeerId[], conditions: NetworkConditions): readonly PeerId[] {
  const { cuts, groups } = conditions
  let group = groups === null ? members : largestPartition(members, groups)
  if (cuts.size === 0) return group
  if (cuts.has(everyLink)) return group.slice(0, 1)
  const ends = new Set([...cuts].flatMap(key => key.split(linkKeySeparator)))
  for (;;) {
    const cutCounts = group.map(peer => (ends.has(peer) ? countCutPeers(peer, group, conditions) : 0))
    const highest = cutCounts.reduce((left, right) => Math.max(left, right), 0)
    if (highest === 0) return group
    group = group.toSpliced(cutCounts.indexOf(highest), 1)
  }
}

const countCutPeers = (peer: PeerId, group: readonly PeerId[], conditions: NetworkConditions): number =>
  group.filter(other => other !== peer && (isLinkCut(conditions, peer, other) || isLinkCut(conditions, other, peer)))
    .length

/** Ties go to the first partition. */
function largestPartition(
  members: readonly PeerId[],
  groups: NonNullable<NetworkConditions['groups']>,
): readonly PeerId[] {
  const partitions = groupBy<PeerId, PeerId | number>(members, member => groups.get(member) ?? member)
  return [...partitions.values()].reduce((largest, group) => (group.length > largest.length ? group : largest), [])
}

/** Peer IDs cannot contain a lone surrogate, so link keys are unambiguous. */
const linkKeySeparator = '\ud800'

/** `null` matches any member. */
export const linkKey = (from: PeerId | null, to: PeerId | null): string => `${from ?? ''}${linkKeySeparator}${to ?? ''}`

const everyLink = linkKey(null, null)

function withLinkConditions(
  conditions: NetworkConditions,
  { from, to }: { readonly from: PeerId | null; readonly to: PeerId | null },
  change: Partial<LinkConditions>,
): NetworkConditions {
  const key = linkKey(from, to)
  if (key === everyLink) return { ...conditions, everywhere: { ...conditions.everywhere, ...change } }
  const links = new Map(conditions.links)
  links.set(key, { ...links.get(key), ...change })
  return { ...conditions, links }
}

function groupByMember(groups: readonly (readonly PeerId[])[]): ReadonlyMap<PeerId, number> {
  return new Map(groups.flatMap((members, group) => members.map(member => [member, group] as const)))
}

function isSameGroup(groups: ReadonlyMap<PeerId, number>, from: PeerId, to: PeerId): boolean {
  const group = groups.get(from)
  return group !== undefined && group === groups.get(to)
}
