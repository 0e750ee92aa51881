// Checks that a queue keeps the order of its items. The tests use random additions and removals, compared with an
// array.

import { expect, test } from 'vitest'
import { FifoQueue } from '../../../../src/engine/core/fifo-queue.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'

test('a queue returns its items in the order in which they were added', () => {
  const random = new SeededRandom(1)
  const queue = new FifoQueue<number>()
  const expected: number[] = []
  for (let item = 0; item < 1_000; item++) {
    if (random.chance(0.55)) {
      queue.push(item)
      expected.push(item)
    } else expect(queue.shift()).toBe(expected.shift())
    expect([queue.length, queue.first]).toEqual([expected.length, expected[0]])
  }
})
