// Derives the cut links from the network conditions.

import type { PeerId } from '../../../../engine/core/ids.ts'
import { isLinkCut, type NetworkConditions } from '../../../../engine/faults/network-conditions.ts'

/** Pairs of members with a cut link in one or both directions, as indices. */
export function cutLinksOf(
  conditions: NetworkConditions,
  members: readonly PeerId[],
): readonly { readonly from: number; readonly to: number; readonly isBothWays: boolean }[] {
  if (conditions.groups === null && conditions.cuts.size === 0) return []
  return members.flatMap((left, from) =>
    members.slice(from + 1).flatMap((right, offset) => {
      const to = from + 1 + offset
      const [there, back] = [isLinkCut(conditions, left, right), isLinkCut(conditions, right, left)]
      if (!there && !back) return []
      return [there ? { from, to, isBothWays: back } : { from: to, to: from, isBothWays: false }]
    }),
  )
}
