// Duplicate filter: each sequence number of an author is accepted once, in bounded memory.

import { expect, it } from 'vitest'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { DedupWindow, windowLength } from '../../../../../src/network/messaging/gossip/dedup-window.ts'
import { defaultLimits } from '../../../../../src/network/room/limits.ts'

it('each number is accepted once, in whatever order and however often it arrives', () => {
  const random = new SeededRandom(7)
  const numbers = new DedupWindow()
  const said = Array.from({ length: 2048 }, (_, number) => number)
  const arriving = [...said, ...said].map(number => ({ number, order: random.between(0, 1_000_000) }))
  arriving.sort((left, right) => left.order - right.order)
  const heard = arriving.filter(({ number }) => numbers.addIfNew(number)).map(({ number }) => number)
  expect(heard.toSorted((left, right) => left - right)).toEqual(said)
})

it('an unseen number counts as a duplicate only if it is far behind the highest', () => {
  const numbers = new DedupWindow()
  const add = (number: number) => numbers.addIfNew(number)
  for (const highest of [1, 2, 5, 2 ** 36].map(factor => factor * windowLength)) {
    const behind = [0, windowLength, windowLength - 32, 1, 0]
    expect(behind.filter(distance => add(highest - distance))).toEqual([0, windowLength - 32, 1])
  }
})

it('a reordered burst has no false duplicates', () => {
  const numbers = new DedupWindow()
  const sent = Array.from({ length: defaultLimits.messageBurstMax }, (_, number) => number)
  const arriving = sent.toSorted((left, right) => (left % 2) - (right % 2))
  expect(arriving.filter(number => !numbers.addIfNew(number))).toHaveLength(0)
})

it('a number that overtakes a long backlog does not turn the backlog into duplicates', () => {
  const numbers = new DedupWindow()
  const backlog = Array.from({ length: 4096 }, (_, number) => number)
  const arriving = [backlog.length, ...backlog, backlog.length]
  expect(arriving.filter(number => !numbers.addIfNew(number))).toEqual([backlog.length])
})
