// Checks that a live run records and judges its cluster, and can be re-simulated afterwards.

import { describe, expect, test } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import type { Fault } from '../../../src/engine/faults/fault.ts'
import { experimentFromTrace } from '../../../src/lab/experiment-from-trace.ts'
import { LabSession } from '../../../src/lab/interactive/session.ts'
import { LiveRun } from '../../../src/lab/live-run.ts'
import { mayCrashNodes, mayDisturbNetwork } from '../../../src/lab/permitted-faults.ts'
import { momentsOf } from '../../../src/lab/player-moments.ts'
import { RecordedRun } from '../../../src/lab/recorded-run.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import raft from '../../../src/protocols/raft/lab.ts'
import { simulatedCluster } from './simulated-cluster.ts'

const live = () => simulatedCluster({ lab: raft, seed: 1, scenario: 'calm', nodeCount: 3 })

describe('a live run', () => {
  test('includes events from before and after it was opened, and follows the cluster while playing', () => {
    const { simulator, options } = live()
    simulator.runTo(500)
    const session = new LabSession(new LiveRun(options))
    const before = session.history.length
    expect(before).toBeGreaterThan(3)
    expect(session.isAtEnd).toBe(true)
    simulator.runTo(1000)
    expect(session.isAtEnd).toBe(false) // the position stays in the past
    expect(session.position).toBe(before)
    expect(session.step()).toBe(true)
    expect(session.play(1)).toBe(true)
    expect(session.isAtEnd).toBe(true)
    expect(session.step()).toBe(false) // a live run cannot be stepped
    expect(session.pendingEvents()).toEqual([])
  })

  test('faults and requests reach the cluster from any position; messages in flight cannot be changed', () => {
    const { simulator, options, events } = live()
    simulator.runTo(500)
    const session = new LabSession(new LiveRun(options))
    simulator.runTo(1000)
    expect(session.perform({ type: 'fault', fault: { type: 'crash', node: peerId('n2'), disk: 'synced' } })).toBe(true)
    expect(simulator.node(peerId('n2'))).toBe(undefined)
    expect(session.perform({ type: 'request', node: peerId('n1'), request: { type: 'openSession' } })).toBe(true)
    expect(session.perform({ type: 'drop', pendingId: 1 })).toBe(false)
    simulator.runTo(1100)
    expect(events.some(({ type }) => type === 'fault')).toBe(true)
    expect(session.branches.length).toBe(1)
  })

  test('reports a request’s outcome and notifies views even without a new event', async () => {
    const { simulator, options } = live()
    const seen: unknown[] = []
    const run: LiveRun = new LiveRun({ ...options, onRequestResult: () => seen.push(run.actions[1]!.result?.outcome) })
    run.perform({ type: 'fault', fault: { type: 'crash', node: peerId('n2'), disk: 'synced' } })
    run.perform({ type: 'request', node: peerId('n2'), request: { type: 'openSession' } })
    simulator.runTo(1)
    await expect.poll(() => seen).toEqual([{ type: 'refused', reason: 'the node is down' }])
  })

  test('neither applies nor lists a fault that the user may not inject', () => {
    const { simulator, options } = live()
    options.cluster.mayInject = (fault: Fault) => !('node' in fault)
    simulator.runTo(500)
    const run = new LiveRun(options)
    expect([mayCrashNodes(run), mayDisturbNetwork(run)]).toEqual([false, true])
    expect(run.perform({ type: 'fault', fault: { type: 'crash', node: peerId('n2'), disk: 'synced' } })).toBe(false)
    expect(simulator.node(peerId('n2'))).toBeDefined()
    expect(run.actions).toEqual([])
  })

  test('lists each local or remote fault as one moment, including faults from before the page joined', () => {
    const { simulator, options } = live()
    simulator.runTo(500)
    simulator.injectFault({ type: 'pause', node: peerId('n1') })
    const run = new LiveRun(options)
    run.perform({ type: 'fault', fault: { type: 'pause', node: peerId('n2') } })
    simulator.injectFault({ type: 'resume', node: peerId('n2') })
    const moments = momentsOf(run).map(moment => (moment.type === 'fault' ? moment.fault.type : moment.type))
    expect(moments).toEqual(['pause', 'action', 'resume'])
  })

  test('groups the cuts that isolate a node into one moment, even if they are recorded later', () => {
    const { simulator, options } = live()
    options.cluster.injectFault = (fault: Fault) =>
      simulator.callAt(simulator.nowMs + 1, () => simulator.injectFault(fault))
    simulator.runTo(500)
    const run = new LiveRun(options)
    run.perform({ type: 'fault', fault: { type: 'cut', from: peerId('n1'), to: null } })
    run.perform({ type: 'fault', fault: { type: 'cut', from: null, to: peerId('n1') } })
    simulator.runTo(502)
    expect(momentsOf(run).map(({ type }) => type)).toEqual(['action'])
  })

  test('ends on disconnect, and its trace can be opened as a file', () => {
    const { simulator, options } = live()
    simulator.runTo(1000)
    const run = new LiveRun(options)
    const session = new LabSession(run)
    expect(session.isLive).toBe(true)
    run.disconnect()
    expect(session.isLive).toBe(false)
    const { length } = run.history
    simulator.runTo(2000)
    expect([run.history.length, run.nowMs, run.isEnded]).toEqual([length, run.history.timeAt(length), true])
    const recorded = new RecordedRun(raft, { header: run.header, events: run.history.events })
    expect(recorded.divergence).toBe(null)
    expect(recorded.backend).toBe('tabs')
  })

  test('can be re-simulated: the same cluster with all actions at the same times', () => {
    const { simulator, options } = live()
    simulator.runTo(1000)
    const run = new LiveRun(options)
    run.perform({ type: 'fault', fault: { type: 'crash', node: peerId('n2'), disk: 'synced' } })
    simulator.runTo(1500)
    run.perform({ type: 'request', node: peerId('n1'), request: { type: 'openSession' } })
    simulator.runTo(1900)
    const again = new SimulatedRun(experimentFromTrace(run.header, run.history.events, raft))
    again.advanceTo(2100)
    const acts = again.history.events.flatMap(event =>
      event.type === 'fault'
        ? [`${event.atMs} ${event.fault.type}`]
        : event.type === 'step' && event.input.type === 'request'
          ? [`${event.atMs} ${event.input.request.type}`]
          : [],
    )
    expect(acts).toEqual(['1000 crash', '1500 openSession'])
    expect(again.history.membersAt(0)).toEqual(run.history.membersAt(0))
  })
})
