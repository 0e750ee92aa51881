// Checks that the causal past of a client's operation includes the steps that executed it. The tests use one client and
// one node.

import { expect, test } from 'vitest'
import type { Workload } from '../../../../src/engine/trace/workload.ts'
import type { CountingSchema } from '../core/counting-protocol.ts'
import { countingCluster } from '../simulator/counting-cluster.ts'

const workload: Workload<CountingSchema> = {
  clientCount: 1,
  thinkTimeMs: [1, 1],
  attemptTimeoutMs: 100,
  initialMemory: () => ({}),
  nextOperation: () => ({ f: 'add', value: 1 }),
  requestFor: () => ({ type: 'add', amount: 1 }),
}

test('an invocation causes the request, and the step that answers it causes the completion', () => {
  const { simulator, heard } = countingCluster({ members: 1, workload, saveMs: [5, 5] })
  simulator.runTo(50)
  const completed = heard.find(({ type }) => type === 'completed')!
  const step = heard[completed.cause!]!
  expect(step).toMatchObject({ type: 'step', input: { type: 'request' } })
  expect(heard[step.cause!]).toMatchObject({ type: 'invoked', client: 'c1' })
})

test('clients wait while the cluster is empty', () => {
  const { simulator, heard } = countingCluster({ members: 1, workload })
  simulator.runTo(20)
  simulator.injectFault({ type: 'leave', node: simulator.members[0]! })
  simulator.runTo(1_000)
  const leftAt = heard.findIndex(event => event.type === 'fault')
  expect(leftAt).toBeGreaterThan(0)
  expect(heard.slice(leftAt).filter(({ type }) => type === 'invoked')).toEqual([])
})
