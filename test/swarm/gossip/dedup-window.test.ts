// Duplicate filter: each sequence number of an author is accepted once, in bounded memory.

import { expect, it } from 'vitest'
import type { PeerId } from '../../../src/core/ids.ts'
import { SeededRandom } from '../../../src/core/seeded-random.ts'
import { rememberedAuthorsMax, sessionsPerAuthorMax } from '../../../src/swarm/gossip/author-sessions.ts'
import { DedupWindow, numbersPerSessionMax } from '../../../src/swarm/gossip/dedup-window.ts'

const ann = 'ann' as PeerId

it('each number is accepted once, in whatever order and however often it arrives', () => {
  const random = new SeededRandom(7)
  const numbers = new DedupWindow(() => false)
  const said = Array.from({ length: numbersPerSessionMax }, (_, number) => number)
  const arriving = [...said, ...said].map(number => ({ number, order: random.between(0, 1_000_000) }))
  arriving.sort((left, right) => left.order - right.order)
  const heard = arriving
    .filter(({ number }) => numbers.addIfNew(ann, { session: 1, number }))
    .map(({ number }) => number)
  expect(heard.toSorted((left, right) => left - right)).toEqual(said)
})

it('a number older than those remembered counts as a duplicate', () => {
  const numbers = new DedupWindow(() => false)
  for (let number = 1; number <= numbersPerSessionMax + 10; number++)
    expect(numbers.addIfNew(ann, { session: 1, number })).toBe(true)
  expect([0, 1, 10, 11].map(number => numbers.addIfNew(ann, { session: 1, number }))).toEqual([
    false,
    false,
    false,
    false,
  ])
  expect(numbers.addIfNew(ann, { session: 1, number: numbersPerSessionMax + 11 })).toBe(true)
})

it('an old number does not make a later one acceptable again', () => {
  const numbers = new DedupWindow(() => false)
  numbers.addIfNew(ann, { session: 1, number: 100 })
  numbers.addIfNew(ann, { session: 1, number: 5 })
  for (let number = 101; number <= numbersPerSessionMax + 99; number++) numbers.addIfNew(ann, { session: 1, number })
  expect(numbers.addIfNew(ann, { session: 1, number: numbersPerSessionMax + 100 })).toBe(true)
  expect([5, 99, 100, 101].map(number => numbers.addIfNew(ann, { session: 1, number }))).toEqual([
    false,
    false,
    false,
    false,
  ])
})

it('the least recently active author is evicted when there are too many', () => {
  const numbers = new DedupWindow(() => false)
  for (let author = 0; author <= rememberedAuthorsMax; author++)
    numbers.addIfNew(`n${author}` as PeerId, { session: 1, number: 1 })
  expect(numbers.addIfNew(`n${rememberedAuthorsMax}` as PeerId, { session: 1, number: 1 })).toBe(false)
  expect(numbers.addIfNew('n1' as PeerId, { session: 1, number: 1 })).toBe(false)
  expect(numbers.addIfNew('n0' as PeerId, { session: 1, number: 1 })).toBe(true)
})

it('a new session of an author begins with any number, and messages of the previous ones stay duplicates', () => {
  const numbers = new DedupWindow(() => false)
  for (let session = sessionsPerAuthorMax; session > 0; session--)
    expect(numbers.addIfNew(ann, { session, number: 0 })).toBe(true)
  for (let session = sessionsPerAuthorMax; session > 0; session--)
    expect(numbers.addIfNew(ann, { session, number: 0 })).toBe(false)
})

it('a number that overtakes a long backlog does not make the rest of it count as duplicates', () => {
  const numbers = new DedupWindow(() => false)
  const backlog = Array.from({ length: 2 * numbersPerSessionMax }, (_, number) => number)
  const arriving = [backlog.length, ...backlog, backlog.length]
  expect(arriving.filter(number => !numbers.addIfNew(ann, { session: 1, number }))).toEqual([backlog.length])
})
