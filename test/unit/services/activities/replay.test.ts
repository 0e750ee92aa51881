// Tests the pace at which recorded steps are replayed.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { Replay, stepDurationMs } from '../../../../src/services/activities/replay.ts'

const currentStep = <Step>({ steps, position }: Replay<Step>) => steps[position]

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('plays one step at a time, and leaves no timer behind', () => {
  const replay = new Replay<string>(() => {})
  replay.show(['a', 'b'])
  expect(currentStep(replay)).toBe('a')
  vi.advanceTimersByTime(stepDurationMs)
  expect(currentStep(replay)).toBe('b')
  vi.advanceTimersByTime(stepDurationMs)
  expect([replay.isPlaying, vi.getTimerCount()]).toEqual([false, 0])
})

it('queues appended steps without restarting the current one', () => {
  const replay = new Replay<string>(() => {})
  replay.show(['a'])
  vi.advanceTimersByTime(stepDurationMs - 1)
  replay.append(['b'])
  expect(currentStep(replay)).toBe('a')
  vi.advanceTimersByTime(1)
  expect(currentStep(replay)).toBe('b')
})

it('stays close to the present when steps arrive faster than they play', () => {
  const replay = new Replay<number>(() => {})
  for (let count = 1; count <= 100; count++) replay.append([count])
  expect(currentStep(replay)).toBeGreaterThan(90)
})
