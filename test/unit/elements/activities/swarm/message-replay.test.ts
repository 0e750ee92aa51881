// Tests the pace at which recorded messages are replayed.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { MessageReplay, stepDurationMs } from '../../../../../src/elements/activities/swarm/message-replay.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'

const step = (label: string) => [{ from: peerId('ann'), to: peerId('bob'), label }]
const currentLabel = ({ steps, position }: MessageReplay) => steps[position]?.[0]?.label

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('plays one step at a time, skips empty ones, and leaves no timer behind', () => {
  const replay = new MessageReplay(() => {})
  replay.show([step('a'), [], step('b')])
  expect(currentLabel(replay)).toBe('a')
  vi.advanceTimersByTime(stepDurationMs)
  expect(currentLabel(replay)).toBe('b')
  vi.advanceTimersByTime(stepDurationMs)
  expect([replay.isPlaying, vi.getTimerCount()]).toEqual([false, 0])
})

it('queues appended steps without restarting the current one', () => {
  const replay = new MessageReplay(() => {})
  replay.show([step('a')])
  vi.advanceTimersByTime(stepDurationMs - 1)
  replay.append([step('b')])
  expect(currentLabel(replay)).toBe('a')
  vi.advanceTimersByTime(1)
  expect(currentLabel(replay)).toBe('b')
})

it('stays close to the present when steps arrive faster than they play', () => {
  const replay = new MessageReplay(() => {})
  for (let count = 1; count <= 100; count++) replay.append([step(`${count}`)])
  expect(replay.steps.length).toBeLessThan(10)
  expect(Number(currentLabel(replay))).toBeGreaterThan(90)
})
