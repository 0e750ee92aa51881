// The values and request IDs that clients send. A solution that could predict them would pass without sending any messages.

import { deriveSeed, SeededRandom } from '../../engine/core/seeded-random.ts'

/** The 900 three-digit numbers in an order that depends on the run's seed. They are short enough to follow in a trace. */
export const randomValues = (seed: number): readonly number[] =>
  new SeededRandom(deriveSeed(seed, 'values')).shuffle(Array.from({ length: 900 }, (_, index) => 100 + index))

/**
 * The simulator numbers requests consecutively, which would give a solution a global clock. This shuffles each block of
 * 900 IDs, so that they stay unique and short.
 */
export function requestIdShuffler(seed: number): (id: number) => number {
  const order = randomValues(deriveSeed(seed, 'request IDs'))
  return id => 1000 * Math.floor(id / order.length) + order[id % order.length]!
}
