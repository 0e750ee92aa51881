// Checks that the three architectures that are shown side by side suffer the same crash, with different results.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import { matchesEvent } from '../../../../src/lab/event-patterns.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import blockStore from '../../../../src/protocols/block-store/lab.ts'
import files from '../../../../src/protocols/files/lab.ts'

test.each<[string, boolean, Lab, string, string]>([
  ['client-server', false, blockStore, 'one-server', 'found'],
  ['blocks', true, blockStore, 'owner-crashes', 'found'],
  ['peer-to-peer', true, files, 'owner-crashes', 'completed'],
])('%s: the file is available after its owner crashes: %s', (_, isServed, lab, scenario, emits) => {
  const run = new SimulatedRun({ lab, seed: 1, scenario })
  run.advanceTo(10_000)
  const { events } = run.history
  expect(events.filter(({ type }) => type === 'fault')).toMatchObject([
    { atMs: 4_000, fault: { type: 'crash', node: 'n2' } },
  ])
  expect(events.some(event => matchesEvent(event, { node: peerId('n7'), emits }))).toBe(isServed)
})
