// HotStuff must recover once the network is timely again.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import lab from '../../../../src/protocols/hotstuff/lab.ts'

test('recovers after many views that certified blocks but committed none', () => {
  const n1 = peerId('n1')
  const simulator = new Simulator({ protocol: lab.protocol({ retransmissionMs: 2_000 }), members: 4, seed: 1 })
  simulator.runTo(10)
  simulator.injectFault({ type: 'delay', lowMs: 500, highMs: 500, from: null, to: null })
  simulator.request(n1, { type: 'execute', command: { type: 'get', key: 'seat' } })
  simulator.runTo(90_000)
  expect(simulator.node(n1)!.pending.size).toBe(1)

  simulator.injectFault({ type: 'heal' })
  simulator.runTo(94_000)
  expect(simulator.node(n1)!.pending.size).toBe(0)
})

/** The first two leaders crash while timeouts are at their maximum, so replacing them takes 4.8 seconds. */
function terminationAt(durationMs: number, protocol = lab.protocol): string {
  const script = [
    ...['n1', 'n2'].map(name => ({ atMs: 10, fault: { type: 'crash', node: peerId(name), disk: 'synced' } as const })),
    { atMs: 20, node: peerId('n7'), request: { type: 'execute', command: { type: 'get', key: 'seat' } } },
  ]
  const scenarios = [{ name: lab.baseScenario, description: '', nodeCount: 7, durationMs, script }]
  const properties = lab.properties.filter(({ id }) => id === 'termination')
  const options = { viewChangeTimeoutMs: 2_400 }
  return runExperiment({ lab: { ...lab, protocol, scenarios, properties }, seed: 1, options }).properties[0]!.verdict
    .type
}

test('the deadline allows for the timeout of a second faulty leader', () => {
  expect([terminationAt(4_500), terminationAt(7_000)]).toEqual(['holds', 'holds'])
})

test('replicas that never replace their leader get no extra time', () => {
  const stalled: typeof lab.protocol = options => {
    const protocol = lab.protocol(options)
    return { ...protocol, onTimer: { ...protocol.onTimer, viewChange() {} } }
  }
  expect(terminationAt(4_500, stalled)).toBe('violated')
})
