// Checks that values are found, survive partitions and churn, and do not outlive their lifetime. The tests use
// simulated clusters.

import { expect, test } from 'vitest'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { answered, type Outcome } from '../../../../src/engine/core/request-outcome.ts'
import { type NetworkConditions, networkLatency } from '../../../../src/engine/faults/network-conditions.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import { lookups } from '../../../../src/protocols/kademlia/paper-reproductions.ts'
import { type KademliaOptions, kademlia } from '../../../../src/protocols/kademlia/protocol.ts'
import { contactsOf } from '../../../../src/protocols/kademlia/routing-table.ts'

const joinedAtMs = 2_000

function joinedNetwork(
  members: number,
  options: Partial<KademliaOptions> = {},
  network: Partial<NetworkConditions> = {},
) {
  const simulator = new Simulator({ protocol: kademlia(options), members, seed: 1, network })
  simulator.runTo(joinedAtMs)
  return simulator
}
type Network = ReturnType<typeof joinedNetwork>

/** The outcomes, after a second. */
function askAll(network: Network, requests: readonly (readonly [PeerId, Parameters<Network['request']>[1]])[]) {
  const outcomes: Outcome[] = []
  for (const [index, [peer, request]] of requests.entries())
    network.request(peer, request, outcome => void (outcomes[index] = outcome))
  network.runTo(network.nowMs + 1_000)
  return outcomes
}

const holdersOf = (network: Network, key: string) => network.members.filter(peer => network.node(peer)!.values.has(key))

test('the network merges after a long partition and agrees on the latest value', () => {
  const network = joinedNetwork(10, { bucketSize: 2 })
  const halves = [network.members.slice(0, 5), network.members.slice(5)] as const
  const [first, second] = [halves[0][0]!, halves[1][0]!]
  network.injectFault({ type: 'partition', groups: halves })
  network.runTo(10_000)
  askAll(network, [[first, { type: 'put', key: 'Rosa', value: 'old' }]])
  askAll(network, [[second, { type: 'put', key: 'Rosa', value: 'new' }]])
  network.injectFault({ type: 'heal' })
  network.runTo(20_000)
  for (const peer of halves[0])
    expect(contactsOf(network.node(peer)!).some(contact => halves[1].includes(contact.peer))).toBe(true)
  expect(
    askAll(
      network,
      network.members.map(peer => [peer, { type: 'get', key: 'Rosa' }]),
    ),
  ).toEqual(network.members.map(() => answered('new')))
})

test('replication does not extend a value’s lifetime, even with slow lookups', () => {
  const network = joinedNetwork(16, { bucketSize: 2, parallelism: 1, lifetimeMs: 10_000 }, networkLatency(40, 60))
  askAll(network, [[network.members[4]!, { type: 'put', key: 'Ben', value: '1' }]])
  network.runTo(joinedAtMs + 9_000)
  expect(holdersOf(network, 'Ben').length).toBeGreaterThanOrEqual(2)
  network.runTo(joinedAtMs + 11_000)
  expect(holdersOf(network, 'Ben')).toEqual([])
})

test('99% of lookups succeed, averaging under 1.5 hops, while 10 of 50 nodes are replaced', () => {
  const { hops, found } = lookups.measure({ n: 50, k: 4, replacedPercent: 20 }, 1)
  expect(found).toBeGreaterThanOrEqual(0.99)
  expect(hops).toBeGreaterThan(1)
  expect(hops).toBeLessThan(1.5)
})
