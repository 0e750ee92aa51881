// Checks that a crash or a join near the end of a run violates no property.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import lab from '../../../../src/protocols/termination/lab.ts'

test.each<Fault>([
  { type: 'crash', node: peerId('n2'), disk: 'synced' },
  { type: 'join', node: peerId('n5') },
])('no property is violated by a late $type', fault => {
  for (let atMs = 8_000; atMs < 9_000; atMs += 100) {
    const { properties } = runExperiment({ lab, seed: 1, scenario: 'who-counts-calls', faults: [{ atMs, fault }] })
    expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
  }
})
