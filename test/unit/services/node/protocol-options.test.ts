// Runs every configuration that a service ships in the simulator, with a few seeds. `npm run sweep shipped` runs hundreds.

// @module-tag ci

import { expect, test } from 'vitest'
import { shippedLabs } from '../../../support/sweep/shipped-labs.ts'
import { sweepSeeds } from '../../protocols/run-many-seeds.ts'

test.each(Object.keys(shippedLabs))('%s keeps its properties under random faults', { timeout: 300_000 }, name => {
  expect(sweepSeeds(shippedLabs[name]!).failures).toEqual([])
})
