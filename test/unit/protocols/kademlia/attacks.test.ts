// Checks that each attack makes phone book lookups return a wrong value, and that its countermeasure prevents this.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { answered, type Outcome } from '../../../../src/engine/core/request-outcome.ts'
import { deepEqual } from '../../../../src/engine/core/state-value.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import { type KademliaOptions, kademlia } from '../../../../src/protocols/kademlia/protocol.ts'
import { attacksOn } from '../../../../src/protocols/kademlia/scenarios.ts'

const right = answered('555 0188')

/** How many of sixteen nodes find the right number. */
function countRight(attack: 'makeTraitor' | 'surround', options: Partial<KademliaOptions>): number {
  const protocol = kademlia({ bucketSize: 2, parallelism: 1, ...options })
  const simulator = new Simulator({ protocol, members: 16, seed: 1 })
  const asked = [...simulator.members]
  simulator.runTo(2_000)
  simulator.request(peerId('n6'), { type: 'put', key: 'Max', value: '555 0188' })
  simulator.runTo(3_000)
  const holder = asked.find(peer => simulator.node(peer)!.values.has('Max'))!
  for (const fault of attacksOn(holder, simulator.node(holder)!)[attack]) simulator.injectFault(fault)
  simulator.runTo(5_000)
  const outcomes: Outcome[] = []
  for (const peer of asked) simulator.request(peer, { type: 'get', key: 'Max' }, outcome => void outcomes.push(outcome))
  simulator.runTo(8_000)
  expect(outcomes).toHaveLength(asked.length)
  return outcomes.filter(outcome => deepEqual(outcome, right)).length
}

test('a Byzantine node poisons nearly every lookup unless values are signed', () => {
  expect(countRight('makeTraitor', {})).toBeLessThan(3)
  expect(countRight('makeTraitor', { areValuesSigned: true })).toBe(16)
})

test('Sybil nodes poison nearly every lookup unless IDs are signed', () => {
  expect(countRight('surround', {})).toBeLessThan(3)
  expect(countRight('surround', { areIdsSigned: true })).toBe(16)
})
