// Fair eviction. When slots run out, a newcomer takes one from the owner that holds the most, so no owner needs its own
// limit and none can lock the others out.

import { groupBy } from '../../engine/core/group-by.ts'

/** The items that the newcomer may evict. Empty if it would then hold the most itself. */
export function evictable<Item, Owner>(
  items: Iterable<Item>,
  ownerOf: (item: Item) => Owner,
  newcomer: Owner,
): readonly Item[] {
  const byOwner = groupBy(items, ownerOf)
  const [largest = []] = [...byOwner.values()].sort((left, right) => right.length - left.length)
  const own = byOwner.get(newcomer) ?? []
  return own.length + 1 < largest.length ? largest : []
}
