// Helpers for memory accounting.

/** The memory that a byte array occupies in addition to its content. */
export const arrayOverheadBytes = 200

interface Occupant {
  readonly bufferedBytes: number
}

/** The largest items, without which the rest fit into `bytesMax`. */
export function largestAbove<Item extends Occupant>(items: Iterable<Item>, bytesMax: number): Item[] {
  const sizes = [...items].map(item => ({ item, bytes: item.bufferedBytes }))
  let excessBytes = sizes.reduce((sum, { bytes }) => sum + bytes, -bytesMax)
  if (excessBytes <= 0) return []
  const largest: Item[] = []
  for (const { item, bytes } of sizes.sort((left, right) => right.bytes - left.bytes)) {
    if (excessBytes <= 0) break
    largest.push(item)
    excessBytes -= bytes
  }
  return largest
}
