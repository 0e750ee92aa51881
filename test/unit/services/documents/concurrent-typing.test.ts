// Thirty peers that type concurrently over a slow network converge within two seconds of the last key.

// @module-tag full

import { afterEach, expect, it, vi } from 'vitest'
import { repetitions } from '../../../support/tiers.ts'
import { measureConvergence, typistCount } from './concurrent-typing.ts'

const convergenceMsMax = 2000
/** Each round of keys costs 870 yjs transactions, all in this one process. */
const keysEach = repetitions(40)

afterEach(() => void vi.useRealTimers())

it('thirty peers have the same document two seconds after the last key', {
  timeout: 180_000,
}, async () => {
  vi.useFakeTimers() // simulated network delays, independent of the speed of this machine
  const wait = async (ms: number) => void (await vi.advanceTimersByTimeAsync(ms))
  const seed = 30
  const { differing, characters, tookMs } = await measureConvergence({ seed, keysEach, wait })
  console.log(`seed ${seed}: ${typistCount} peers, ${characters} characters, equal ${tookMs} ms after the last key`)
  expect(differing).toBeGreaterThan(1) // the last edits were in transit
  expect(characters).toBeGreaterThan(10 * keysEach)
  expect(tookMs).toBeLessThan(convergenceMsMax)
})
