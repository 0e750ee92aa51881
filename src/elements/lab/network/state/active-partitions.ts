// Derives partitions from the network conditions.

import type { PeerId } from '../../../../engine/core/ids.ts'
import { isLinkCut, type NetworkConditions } from '../../../../engine/faults/network-conditions.ts'

/** The weakly connected components of the network. Empty if there is only one. */
export function connectedGroupsOf(conditions: NetworkConditions, members: readonly PeerId[]): readonly PeerId[][] {
  if (conditions.groups === null && conditions.cuts.size === 0) return []
  const isLinked = (left: PeerId, right: PeerId) =>
    !isLinkCut(conditions, left, right) || !isLinkCut(conditions, right, left)
  const groups: PeerId[][] = []
  for (const member of members) {
    const linked = groups.filter(group => group.some(other => isLinked(member, other)))
    const joined = [...linked.flat(), member]
    groups.splice(0, groups.length, ...groups.filter(group => !linked.includes(group)), joined)
  }
  if (groups.length === 1) return []
  const inOrder = groups.map(group => members.filter(member => group.includes(member)))
  return inOrder.toSorted(([left], [right]) => members.indexOf(left!) - members.indexOf(right!))
}

/** The sides of a partition, as indices of members. A member in no group is isolated. */
export function partitionGroupsOf(
  { groups }: NetworkConditions,
  members: readonly PeerId[],
): readonly (readonly number[])[] {
  if (groups === null) return []
  const sides = new Map<unknown, number[]>()
  members.forEach((peer, index) => {
    const side = groups.get(peer) ?? peer
    sides.set(side, [...(sides.get(side) ?? []), index])
  })
  return [...sides.values()]
}
