// Checks that the random generator matches its reference, is uniform (chi-squared), and derives independent seeds.

import { describe, expect, test } from 'vitest'
import { deriveSeed, SeededRandom } from '../../../../src/engine/core/seeded-random.ts'

describe('sfc32', () => {
  test('matches PractRand after twelve warm-up rounds', () => {
    for (const [low, high] of [
      [0, 0],
      [1, 0],
      [0xdeadbeef, 7],
    ] as const) {
      const ours = new SeededRandom(high * 2 ** 32 + low)
      const reference = practRand(low, high)
      for (let draw = 0; draw < 1_000; draw++) expect(ours.uint32()).toBe(reference())
    }
  })

  test('produces a fixed sequence for seed 1', () => {
    const random = new SeededRandom(1)
    expect([random.uint32(), random.uint32(), random.uint32()]).toEqual(pinned)
  })

  test('resumes from a saved state', () => {
    const random = new SeededRandom(42)
    random.uint32()
    const again = new SeededRandom(random.state)
    for (let draw = 0; draw < 100; draw++) expect(again.uint32()).toBe(random.uint32())
  })
})

describe('a draw', () => {
  test('from a range is uniform', () => {
    const random = new SeededRandom(5)
    const counts = Array<number>(10).fill(0)
    for (let draw = 0; draw < 100_000; draw++) counts[random.between(-3, 6) + 3]!++
    // Nine degrees of freedom: beyond 27.9 once in a thousand.
    expect(chiSquared(counts)).toBeLessThan(27.9)
  })

  test('with probability 1/4 succeeds a quarter of the time', () => {
    const random = new SeededRandom(6)
    let hits = 0
    for (let draw = 0; draw < 40_000; draw++) if (random.chance(0.25)) hits++
    // The standard deviation is 87.
    expect(Math.abs(hits - 10_000)).toBeLessThan(3 * 87)
  })

  test('never succeeds with probability 0, and always with probability 1', () => {
    const random = new SeededRandom(7)
    for (let draw = 0; draw < 1_000; draw++) {
      expect(random.chance(0)).toBe(false)
      expect(random.chance(1)).toBe(true)
    }
  })

  test('from a single-value range returns that value', () => {
    expect(new SeededRandom(8).between(4, 4)).toBe(4)
  })

  test('throws if there is nothing to choose from', () => {
    expect(() => new SeededRandom(9).pick([])).toThrow('pick: expected at least one item')
  })
})

describe('a shuffle', () => {
  test('produces all permutations equally often without mutating its input', () => {
    const random = new SeededRandom(10)
    const given = Object.freeze(['a', 'b', 'c'])
    const counts = new Map<string, number>()
    for (let draw = 0; draw < 60_000; draw++) {
      const order = random.shuffle(given).join('')
      counts.set(order, (counts.get(order) ?? 0) + 1)
    }
    expect(counts.size).toBe(6)
    // Five degrees of freedom: beyond 20.5 once in a thousand.
    expect(chiSquared([...counts.values()])).toBeLessThan(20.5)
  })
})

describe('a derived seed', () => {
  test('depends on each name, their order and their boundaries', () => {
    const seeds = [
      deriveSeed(1),
      deriveSeed(2),
      deriveSeed(1 + 2 ** 32),
      deriveSeed(1, 'a'),
      deriveSeed(1, 'b'),
      deriveSeed(1, 'a', 'b'),
      deriveSeed(1, 'b', 'a'),
      deriveSeed(1, 'ab'),
      deriveSeed(1, 'a', 0),
      deriveSeed(1, 'a', 1),
    ]
    expect(new Set(seeds).size).toBe(seeds.length)
  })

  test('is the same for a number and its string form', () => {
    expect(deriveSeed(3, 12)).toBe(deriveSeed(3, '12'))
  })

  test('is uncorrelated with adjacent seeds', () => {
    let differing = 0
    for (let seed = 0; seed < 1_000; seed++) {
      const here = new SeededRandom(deriveSeed(seed, 'node', 'n1')).uint32()
      const there = new SeededRandom(deriveSeed(seed, 'node', 'n2')).uint32()
      const later = new SeededRandom(deriveSeed(seed + 1, 'node', 'n1')).uint32()
      differing += bitsOf(here ^ there) + bitsOf(here ^ later)
    }
    // 64,000 bits; the standard deviation is 126.
    expect(Math.abs(differing - 32_000)).toBeLessThan(4 * 126)
  })

  test('has no more collisions than expected among 100,000 seeds', () => {
    const seeds = new Set<number>()
    for (let run = 0; run < 100; run++)
      for (let part = 0; part < 1_000; part++) seeds.add(deriveSeed(run, 'part', part))
    // The birthday bound expects 1.2 collisions among 2^32.
    expect(100_000 - seeds.size).toBeLessThan(8)
  })
})

const pinned = [441_792_574, 614_447_336, 1_644_328_534]

/** As in sfc.cpp of PractRand: seeded with two words and a counter of one, then twelve draws thrown away. */
function practRand(low: number, high: number): () => number {
  const state = Uint32Array.of(low, high, 0, 1)
  const [a, b, c, counter] = [0, 1, 2, 3]
  const draw = (): number => {
    const sum = (state[a]! + state[b]! + state[counter]!) >>> 0
    state[counter]! += 1
    state[a] = state[b]! ^ (state[b]! >>> 9)
    state[b] = state[c]! + (state[c]! << 3)
    state[c] = ((state[c]! << 21) | (state[c]! >>> 11)) + sum
    return sum
  }
  for (let round = 0; round < 12; round++) draw()
  return draw
}

function chiSquared(counts: readonly number[]): number {
  const expected = counts.reduce((sum, count) => sum + count, 0) / counts.length
  return counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0)
}

const bitsOf = (word: number): number => (word >>> 0).toString(2).replaceAll('0', '').length
