// Checks that a replay reproduces the recorded effects, and reports the first step that diverges.

import { describe, expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { deepEqual } from '../../../../src/engine/core/state-value.ts'
import { ClusterReplayer } from '../../../../src/engine/trace/cluster-replayer.ts'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import type { ReplayDivergence } from '../../../../src/engine/trace/node-replayer.ts'
import type { Trace } from '../../../../src/engine/trace/trace.ts'
import { prepareExperiment, runExperiment } from '../../../../src/lab/experiment.ts'
import { experimentFromTraceHeader } from '../../../../src/lab/experiment-from-trace.ts'
import { pingExperiments, recordExperiment } from './record-trace.ts'

function firstDivergence(replayer: ClusterReplayer<any, any>, { events }: Trace): ReplayDivergence | null {
  for (const event of events) {
    const divergence = replayer.replay(event)
    if (divergence !== null) return divergence
  }
  return null
}

describe.each(pingExperiments.map((experiment, index) => ({ index, experiment })))('run $index', ({ experiment }) => {
  const { trace, report } = recordExperiment(experiment)
  const { simulator } = prepareExperiment(experiment)

  test('has the same effects and final states when replayed node by node', () => {
    const replayer = new ClusterReplayer(simulator.protocol, trace.header)
    expect(firstDivergence(replayer, trace)).toBeNull()
    simulator.runTo(trace.header.durationMs)
    expect(replayer.members).toEqual(simulator.members)
    for (const peer of simulator.members) expect(deepEqual(replayer.node(peer), simulator.node(peer))).toBe(true)
  })

  test('has the same digest when rerun from its header', () => {
    expect(runExperiment(experimentFromTraceHeader(trace.header, experiment.lab)).digest).toBe(report.digest)
  })
})

describe('a replay reports a divergence', () => {
  const { experiment, trace } = recordExperiment({ ...pingExperiments[0]!, durationMs: 1_000 })
  const index = trace.events.findIndex(
    ({ type, ...rest }) => type === 'step' && 'input' in rest && rest.input.type === 'message',
  )
  const step = trace.events[index] as Extract<TraceEvent, { type: 'step' }>

  test('at the first effect that differs, with both effects', () => {
    const changed = {
      ...step,
      effects: [{ type: 'send', to: peerId('n9'), message: { type: 'pong', sequenceNumber: 1 } }],
    } as TraceEvent
    const replayer = new ClusterReplayer(experiment.lab.protocol({}), trace.header)
    expect(firstDivergence(replayer, { ...trace, events: trace.events.with(index, changed) })).toEqual({
      index,
      node: step.node,
      expected: 'send n9 pong(sequenceNumber: 1)',
      actual: `send ${step.input.type === 'message' && step.input.from} pong(sequenceNumber: 1)`,
    })
  })

  test('for a missing effect', () => {
    const changed = { ...step, effects: [] } as TraceEvent
    const replayer = new ClusterReplayer(experiment.lab.protocol({}), trace.header)
    expect(firstDivergence(replayer, { ...trace, events: trace.events.with(index, changed) })).toMatchObject({
      index,
      expected: 'nothing',
    })
  })

  test('for a protocol with other options', () => {
    const other = experiment.lab.protocol({ timeoutMs: 99 })
    expect(firstDivergence(new ClusterReplayer(other, trace.header), trace)).toMatchObject({
      index: 0,
      node: 'n1',
      expected: 'set timeout 250',
      actual: 'set timeout 99',
    })
  })

  test('for an input before the start of the node', () => {
    const replayer = new ClusterReplayer(experiment.lab.protocol({}), trace.header)
    expect(replayer.replay(step)?.actual).toBe('ping: a node must start before it receives a message')
  })
})

test('only simulated runs with standard node names can be rerun', () => {
  const { experiment, trace } = recordExperiment({ ...pingExperiments[0]!, durationMs: 10 })
  expect(() => experimentFromTraceHeader({ ...trace.header, backend: 'laptops' }, experiment.lab)).toThrow(
    'backend: expected simulated, got laptops',
  )
  expect(() => experimentFromTraceHeader({ ...trace.header, nodes: ['n1', 'ana'] as never }, experiment.lab)).toThrow(
    'nodes.1: expected n2',
  )
})
