// A handshake's deadline restarts on progress, scales with the round trip and backs off.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import {
  HandshakeAttempts,
  HandshakeDeadline,
  handshakeMsMax,
} from '../../../../../src/network/base/async/handshake-deadline.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Answers after each gap, and returns the deadline's age when it expires. */
function lifetimeMs({ signal, startedMs }: HandshakeDeadline, gapsMs: readonly number[]): number {
  let expiredMs = Number.NaN
  signal.addEventListener('abort', () => (expiredMs = performance.now()))
  for (const gapMs of gapsMs) {
    vi.advanceTimersByTime(gapMs)
    signal.progress!()
  }
  vi.runAllTimers()
  return expiredMs - startedMs
}

it.each([
  ['restarts with each answer', [300, 300, 300, 300], 2200],
  ['waits longer after a slow answer', [900], 3600],
  ['cannot be extended forever', Array(500).fill(300), handshakeMsMax],
])('%s', (_, gapsMs, expectedMs) => expect(lifetimeMs(new HandshakeDeadline(1000), gapsMs)).toBe(expectedMs))

it('backs off until an attempt is answered', () => {
  const [attempts, { signal }] = [new HandshakeAttempts(), new AbortController()]
  expect([[], [], [0], []].map(gapsMs => lifetimeMs(attempts.start(signal), gapsMs))).toEqual([
    8000, 16_000, 16_000, 8000,
  ])
})
