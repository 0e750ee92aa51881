// Runs must be deterministic across engines, so these tests run the same pure code in Node and Chromium and compare the
// results.

import { describe, expect, inject, test } from 'vitest'
import { deterministicComputations } from './cross-engine-determinism.ts'

describe('Chromium and Node give the same answer:', () => {
  for (const [name, work] of Object.entries(deterministicComputations)) {
    test(name, () => {
      expect(navigator.userAgent).toContain('Chrome')
      expect(work(inject('labNames'))).toBe(inject('answersFromNode')[name])
    })
  }
})
