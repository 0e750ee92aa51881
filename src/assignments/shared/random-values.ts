// The values that clients send. A solution that could predict them would pass without sending any messages.

import { deriveSeed, SeededRandom } from '../../engine/core/seeded-random.ts'

/** The 900 three-digit numbers in an order that depends on the run's seed. They are short enough to follow in a trace. */
export const randomValues = (seed: number): readonly number[] =>
  new SeededRandom(deriveSeed(seed, 'values')).shuffle(Array.from({ length: 900 }, (_, index) => 100 + index))
