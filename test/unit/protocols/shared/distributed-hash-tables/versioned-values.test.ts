// Checks that a write replaces what clients read before it, whatever sequence numbers other peers send.

import { expect, test } from 'vitest'
import { uintMax } from '../../../../../src/engine/core/schema.ts'
import {
  isNewerVersion,
  nextSequence,
} from '../../../../../src/protocols/shared/distributed-hash-tables/versioned-values.ts'

const nowMs = 5_000
const value = 'a'
const largest = uintMax

test.each([0, 1, nowMs, nowMs + 1, 2 ** 52, 2 ** 52 + nowMs, largest - 1, largest])(
  'a write after a version with the sequence number %d is newer',
  sequence => {
    const next = nextSequence({ value: 'z', sequence }, nowMs)
    expect(Number.isSafeInteger(next)).toBe(true)
    expect(isNewerVersion({ value, sequence: next }, { value: 'z', sequence })).toBe(true)
    expect(isNewerVersion({ value: 'z', sequence }, { value, sequence: next })).toBe(false)
  },
)

test('a write after the largest sequence number is also newer than the versions before it', () => {
  const next = nextSequence({ value, sequence: largest }, nowMs)
  expect(isNewerVersion({ value, sequence: next }, { value, sequence: nowMs - 1 })).toBe(true)
})

test('the first write’s sequence number is the current time, or 1 if the clock is negative', () => {
  expect([nextSequence(null, nowMs), nextSequence(null, -7)]).toEqual([nowMs, 1])
})

test('breaks sequence number ties deterministically', () => {
  const [left, right] = ['a', 'b'].map(value => ({ value, sequence: 1 }))
  expect([isNewerVersion(left!, right!), isNewerVersion(right!, left!)]).toEqual([false, true])
})
