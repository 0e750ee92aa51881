// Forks that are deeper than one batch of headers must heal too.

import { expect, test } from 'vitest'
import { monitorProperties } from '../../../../src/engine/checkers/properties/property-monitor.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { prepareExperiment } from '../../../../src/lab/experiment.ts'
import lab from '../../../../src/protocols/proof-of-work/lab.ts'
import { tipOf } from '../../../../src/protocols/proof-of-work/properties/node-chain.ts'
import { headersPerMessageMax } from '../../../../src/protocols/proof-of-work/schemas.ts'
import { mine, n1, n2, nodeOf, options } from './test-node.ts'

const n3 = peerId('n3')

/** Partitions a light client and a full node from another full node, whose branch grows longer. */
function expectForkToHeal({ shared, shorter, longer }: Record<'shared' | 'shorter' | 'longer', number>): void {
  const scenarios = [{ name: lab.baseScenario, description: '', nodeCount: 3, durationMs: 200_000 }]
  const run = prepareExperiment({ lab: { ...lab, scenarios }, seed: 1, options: { ...options, lightClients: 1 } })
  const { simulator } = run
  const monitor = monitorProperties(
    lab.properties.filter(({ id }) => id === 'headers-first'),
    simulator,
    run.options as never,
  )
  simulator.watch(event => monitor.observe(event))
  const heights = () => [n1, n2, n3].map(peer => tipOf(simulator.node(peer)).height)
  const mineOn = (miner: typeof n1, count: number) => {
    for (let block = 0; block < count; block++) simulator.request(miner, { type: 'mine' })
    simulator.runTo(simulator.nowMs + 1_000)
  }
  simulator.runTo(100)
  mineOn(n2, shared)
  simulator.injectFault({ type: 'partition', groups: [[n1, n2], [n3]] })
  mineOn(n2, shorter)
  mineOn(n3, longer)
  expect(heights()).toEqual([shared + shorter, shared + shorter, shared + longer])

  simulator.injectFault({ type: 'heal' })
  simulator.runTo(40_000)
  expect(heights()).toEqual([shared + longer, shared + longer, shared + longer])
  expect(monitor.finalReports().map(({ verdict }) => verdict.type)).toEqual(['holds'])
}

test('a full node and a light client switch from 205 blocks to 230', () => {
  expectForkToHeal({ shared: 0, shorter: 205, longer: 230 })
})

test('header sync continues past a batch of shared blocks caused by a sparse locator', { tags: ['full'] }, () => {
  expectForkToHeal({ shared: 210, shorter: 360, longer: 365 })
})

test('a peer cannot keep a header download going forever', () => {
  const node = nodeOf(n1, { adjustmentBlocks: 20, storedBlocksMax: 2 * headersPerMessageMax })
  const batch = Array(headersPerMessageMax).fill(mine(node).header)
  node.reachTimer({ type: 'synchronize' })
  node.respond(node.calls[0]!, batch)
  expect(node.calls).toHaveLength(1)
  node.respond(node.calls[0]!, batch)
  expect(node.calls).toEqual([])
})
