// Checks that a key moment is not announced once a user-injected crash has made it untrue.

import { expect, test } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { LabSession } from '../../../src/lab/interactive/session.ts'
import { keyMomentsOf } from '../../../src/lab/key-moments.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import allReduce from '../../../src/protocols/all-reduce/lab.ts'
import partitionedLog from '../../../src/protocols/partitioned-log/lab.ts'

test.each([
  ['around-the-ring', 'n3', allReduce, ['two-digits-each']],
  ['all-confirm', 'n2', partitionedLog, ['sender-waits']],
] as const)('%s: nothing follows the first moment if %s crashes there', (scenario, node, lab, expected) => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario }))
  session.goTo(keyMomentsOf(session.run).findAll()[0]!.position)
  session.perform({ type: 'fault', fault: { type: 'crash', node: peerId(node), disk: 'synced' } })
  const found = keyMomentsOf(session.run).findAll()
  expect(found.map(({ moment }) => moment.name)).toEqual(expected)
})
