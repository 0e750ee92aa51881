// Checks that a new leader is elected in time when the leader crashes or is isolated, even repeatedly.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/election/lab.ts'
import { election, options } from '../../../../src/protocols/election/protocol.ts'

const [n3, n4] = [peerId('n3'), peerId('n4')]
const crash: readonly Fault[] = [{ type: 'crash', node: n4, disk: 'synced' }]
const isolate: readonly Fault[] = [
  { type: 'cut', from: n4, to: null },
  { type: 'cut', from: null, to: n4 },
]

test.each([
  ['ask-all-higher', 'captain-is-gone', crash],
  ['ask-all-higher', 'everybody-asks', crash],
  ['ask-all-higher', 'one-is-left', crash],
  ['ask-all-higher', 'one-is-left', isolate],
  ['pass-a-note', 'note-goes-round', crash],
  ['pass-a-note', 'note-comes-back', crash],
  ['pass-a-note', 'all-have-heard', crash],
  ['pass-a-note', 'all-have-heard', isolate],
])('%s, %s: without n4, n3 leads, and no property is violated', (scenario, moment, faults) => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario }))
  session.goToKeyMoment(moment)
  for (const fault of faults) expect(session.perform({ type: 'fault', fault })).toBe(true)
  session.playToEnd(() => false)
  expect([session.replayedNode(n3).node.role, session.violatedPropertyCount]).toEqual(['leader', 0])
})

test('[yields-only-to-higher] after the highest node has crashed repeatedly, a ring has a new leader within one leader timeout and one election', () => {
  const simulator = new Simulator({ protocol: election({ algorithm: 'ring' }), members: 4, seed: 1 })
  simulator.request(n4, { type: 'elect' }) // so that it has saved an epoch, and calls an election when it restarts
  simulator.runTo(1_100)
  simulator.request(n4, { type: 'elect' })
  for (const atMs of [1_100, 1_200, 1_300, 1_400]) {
    simulator.runTo(atMs)
    simulator.injectFault({ type: 'restart', node: n4 })
    simulator.runTo(atMs + 1)
    simulator.injectFault({ type: 'crash', node: n4, disk: 'synced' })
  }

  // Both rounds of the election wait for n4 once. The third answer timeout covers the latency of all messages.
  const { leaderTimeoutMs, responseTimeoutMs } = options.defaultOptions
  simulator.runTo(simulator.nowMs + leaderTimeoutMs + 3 * responseTimeoutMs)
  expect(simulator.livenessCore.map(peer => simulator.node(peer)!.leader)).toEqual([n3, n3, n3])
})
