// Checks that a property explains an unknown verdict, using an invalid operation such as another page might send.

import { expect, test } from 'vitest'
import { PropertyMonitor } from '../../../../../src/engine/checkers/properties/property-monitor.ts'
import { clientGuaranteeProperties } from '../../../../../src/protocols/raft/properties/client-guarantees.ts'

test('[linearizability] is unknown for an invalid history, and names the invalid operation', () => {
  const properties = clientGuaranteeProperties.filter(({ id }) => id === 'linearizability')
  const cluster = { members: [], livenessCore: [], nowMs: 0, node: () => undefined, isHonest: () => true }
  const monitor = new PropertyMonitor(properties, cluster, {})
  const operation = { f: 'burn', key: 'a', value: null }
  monitor.observe({ type: 'invoked', index: 0, atMs: 0, cause: null, client: 'c1', operation })
  const [report] = monitor.finalReports()
  const reason = 'line 1: f: expected get or put or append or cas for key-value, got "burn"'
  expect(report!.verdict).toEqual({ type: 'unknown', reason })
})
