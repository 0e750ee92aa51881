// Checks that a simulated ring finds its stored values, even after failures and partitions.

import { expect, test } from 'vitest'
import { answered, type Outcome } from '../../../../src/engine/core/request-outcome.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import { chord } from '../../../../src/protocols/chord/protocol.ts'
import { distance } from '../../../../src/protocols/chord/ring.ts'
import { idOf } from '../../../../src/protocols/shared/distributed-hash-tables/hashed-id.ts'

const key = 'Rosa'
const successorCount = 3

function ringWithValue() {
  const simulator = new Simulator({ protocol: chord({ successorCount }), members: 12, seed: 1 })
  simulator.runTo(3_000)
  simulator.request(simulator.members[0]!, { type: 'put', key, value: '1' })
  simulator.runTo(3_500)
  const holders = simulator.members
    .toSorted((left, right) => distance(idOf(key), idOf(left)) - distance(idOf(key), idOf(right)))
    .slice(0, successorCount)
  expect(holders.every(peer => simulator.node(peer)!.values.has(key))).toBe(true)
  return { simulator, holders }
}

function expectEverywhere(simulator: ReturnType<typeof ringWithValue>['simulator'], value: string): void {
  const outcomes: Outcome[] = []
  const up = simulator.members.filter(peer => simulator.node(peer) !== undefined)
  for (const peer of up) simulator.request(peer, { type: 'get', key }, outcome => void outcomes.push(outcome))
  simulator.runTo(simulator.nowMs + 3_000)
  expect(outcomes).toEqual(up.map(() => answered(value)))
}

test('finds a value immediately after all but one of its replicas fail (§V)', () => {
  const { simulator, holders } = ringWithValue()
  for (const node of holders.slice(1)) simulator.injectFault({ type: 'crash', node, disk: 'lost' })
  expectEverywhere(simulator, '1')
})

test('partitioned rings merge and agree on the latest value', () => {
  const { simulator } = ringWithValue()
  const halves = [simulator.members.slice(0, 6), simulator.members.slice(6)] as const
  simulator.injectFault({ type: 'partition', groups: halves })
  simulator.runTo(8_000)
  simulator.request(halves[0][0]!, { type: 'put', key, value: '2' })
  simulator.runTo(9_000)
  simulator.request(halves[1][0]!, { type: 'put', key, value: '3' })
  simulator.runTo(10_000)
  simulator.injectFault({ type: 'heal' })
  simulator.runTo(16_000)
  expectEverywhere(simulator, '3')
})
