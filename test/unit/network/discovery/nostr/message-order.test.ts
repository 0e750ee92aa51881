// A lost message may delay later ones only for a bounded time. These tests use fake timers.

import { expect, it, onTestFinished, vi } from 'vitest'
import {
  MessageOrder,
  missingMessageTimeoutMs,
  waitingMessagesMax,
} from '../../../../../src/network/discovery/nostr/message-order.ts'

it.each([
  { kind: 'repeated', numbers: [1, 1, 1, 1], expected: [1] },
  { kind: 'later', numbers: [1, 2, 3, 4], expected: [1, 2, 3, 4] },
])('$kind messages do not prolong the wait for a lost one', ({ numbers, expected }) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const delivered: number[] = []
  const order = new MessageOrder<number>(message => delivered.push(message))
  for (const number of numbers) {
    expect(delivered).toEqual([])
    order.receive(number, number)
    vi.advanceTimersByTime(missingMessageTimeoutMs / numbers.length)
  }
  expect(delivered).toEqual(expected)
})

it('accepts the missing message even when the reorder buffer is full', () => {
  const delivered: number[] = []
  const order = new MessageOrder<number>(message => delivered.push(message))
  for (let number = 1; number <= 2 * waitingMessagesMax; number++) order.receive(number, number)
  order.receive(0, 0)
  expect(delivered).toEqual([...Array(waitingMessagesMax + 1).keys()])
})
