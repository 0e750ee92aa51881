// The median of the times of the last eleven blocks. A block must be later, so no minority of the miners can set time back.

const blocksMax = 11

/** The times of the blocks of a chain, in their order. Zero if there is none. */
export function medianTimePast(times: readonly number[]): number {
  const sorted = times.slice(-blocksMax).sort((left, right) => left - right)
  return sorted[Math.floor(sorted.length / 2)] ?? 0
}
