// Polling assertion with a generous timeout, for conditions that hold soon on an idle machine and later on a busy one.

import { expect } from 'vitest'

const eventuallyMs = 15_000

export const eventually = <T>(read: () => T, { timeout = eventuallyMs } = {}) =>
  expect.poll(read, { timeout, interval: 20 })
