// Guarantee: a node operator cannot corrupt other runs. Events that it invents must not make a step, a property or a
// diagram loop forever, which would freeze everything else on the page. For a longer search, run
// `TABSWARM_TIER=full SECURITY_SEEDS=500 npx vitest run invented-runs -t raft`.

import { describe, expect, it } from 'vitest'
import type { Property } from '../../../../src/engine/checkers/properties/property.ts'
import ping from '../../../../src/protocols/ping/lab.ts'
import { isEndurance } from '../../../support/tiers.ts'
import { sampleLabFolders } from '../../../unit/protocols/all-labs.ts'
import { showInventedRun } from './show-invented-run.ts'

const seedCount = Number(process.env.SECURITY_SEEDS ?? (isEndurance ? 10 : 1))
/** For a few events, which take milliseconds. */
const timeLimitMs = 10_000

describe.each(sampleLabFolders)('$folder', ({ lab }) => {
  it.each(Array.from({ length: seedCount }, (_, index) => index + 1))('seed %i', async seed => {
    expect(await showInventedRun(lab, seed, timeLimitMs)).toBeGreaterThan(0)
  })
})

it('finds a property whose memory grows with the clock of a node', async () => {
  const property: Property = {
    id: 'first',
    description: '',
    type: 'safety',
    memory: () => null,
    check: (_, event) => ('clockMs' in event ? ' '.repeat(Math.abs(event.clockMs)) : true),
  }
  await expect(showInventedRun({ ...ping, properties: [property] }, 1, timeLimitMs)).rejects.toThrow(
    'Invalid string length',
  )
})
