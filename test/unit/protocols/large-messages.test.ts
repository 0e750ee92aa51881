// Messages that grow with history must stay within the size limit of real peers, and nodes must still catch up.

// @module-tag full

import { expect, test } from 'vitest'
import { monitorProperties } from '../../../src/engine/checkers/properties/property-monitor.ts'
import { encodedLength, isWellFormed, messageBytesMax, schemasOf } from '../../../src/engine/core/codec.ts'
import { type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import { Simulator } from '../../../src/engine/simulator/simulator.ts'
import type { Lab } from '../../../src/lab/define-lab.ts'
import { crdt } from '../../../src/protocols/crdt/protocol.ts'
import hotstuff from '../../../src/protocols/hotstuff/lab.ts'
import { claim } from '../../../src/protocols/hotstuff/scenarios/byzantine-actions.ts'
import lostWrites from '../../../src/protocols/lost-writes/lab.ts'
import paxos from '../../../src/protocols/paxos/lab.ts'
import pbft from '../../../src/protocols/pbft/lab.ts'
import type { LogSlot } from '../../../src/protocols/pbft/schemas.ts'
import quorumStore from '../../../src/protocols/quorum-store/lab.ts'
import { silence } from '../../../src/protocols/shared/byzantine-replicas/scenarios.ts'
import zab from '../../../src/protocols/zab/lab.ts'
import { SteppedNode } from './stepped-node.ts'

const n = (number: number) => peerId(`n${number}`)
const range = (count: number) => Array.from({ length: count }, (_, index) => index + 1)
const put = (key: number, bytes: number) => ({ type: 'put', key: `k${key}`, value: 'x'.repeat(bytes) })
const execute = (sequenceNumber: number, command: object) => ({
  type: 'execute',
  client: 'Ana',
  sequenceNumber,
  lowestOutstanding: sequenceNumber,
  command,
})

function startCluster(
  lab: Lab,
  members: number | readonly PeerId[],
  given: Record<string, unknown> = {},
  decisions = {},
) {
  const options = { ...lab.defaultOptions, ...given }
  const protocol = lab.protocol(options, decisions)
  const simulator = new Simulator({ protocol, members, seed: 1 })
  const monitor = monitorProperties(lab.properties, simulator, options)
  const sent: { from: PeerId; message: any; isLarge: boolean }[] = []
  simulator.watch(event => {
    monitor.observe(event)
    if (event.type !== 'step') return
    for (const effect of event.effects) {
      if (effect.type !== 'send') continue
      const isLarge = encodedLength(schemasOf(protocol.schema).message, effect.message) > messageBytesMax
      sent.push({ from: event.node, message: effect.message, isLarge })
      if (!isWellFormed(protocol.schema, effect.message))
        throw new Error(`real peers would reject this ${effect.message.type}`)
    }
  })
  const wait = (durationMs: number) => simulator.runTo(simulator.nowMs + durationMs)
  wait(1_000)
  return {
    simulator,
    monitor,
    wait,
    sentOfType: (type: string) => sent.filter(({ message }) => message.type === type),
    submit(node: PeerId, body: { readonly type: string; readonly [field: string]: unknown }, waitMs = 100) {
      simulator.request(node, body)
      wait(waitMs)
    },
    crash: (node: PeerId, disk: 'synced' | 'lost' = 'synced') => simulator.injectFault({ type: 'crash', node, disk }),
    restart: (node: PeerId) => simulator.injectFault({ type: 'restart', node }),
    expectLargeMessagesAndNoViolation() {
      expect(sent.some(({ isLarge }) => isLarge)).toBe(true)
      expect(monitor.firstViolatedProperty).toBeNull()
    },
  }
}

test('Multi-Paxos recovers a large log on both proposers, a learner and a replaced disk', () => {
  const cluster = startCluster(paxos, 6, { variant: 'log', checksDisks: true })
  const { simulator } = cluster
  const leader = [n(4), n(5)].find(peer => simulator.node(peer).leadership?.proposals)!
  for (const number of range(17)) cluster.submit(leader, execute(number, put(1, 4_000)))
  for (const nodes of [[n(4), n(5)], [n(6)]]) {
    for (const node of nodes) cluster.crash(node)
    for (const node of nodes) cluster.restart(node)
    cluster.wait(2_000)
    for (const node of nodes) expect(simulator.node(node).chosen.size).toBe(17)
  }
  cluster.crash(n(1), 'lost')
  cluster.restart(n(1))
  cluster.wait(2_000)
  expect(simulator.node(n(1)).saved.accepted).toHaveLength(17)
  cluster.expectLargeMessagesAndNoViolation()
})

test.each([17, 45])('a ZAB follower catches up on %i large writes', count => {
  const cluster = startCluster(zab, 3, { snapshotThreshold: 32 })
  cluster.crash(n(1))
  for (const number of range(count)) cluster.submit(n(3), execute(number, put(number % 12, 4_000)))
  cluster.restart(n(1))
  cluster.wait(2_000)
  expect(cluster.simulator.node(n(1)).machine.pairs).toHaveLength(12)
  cluster.expectLargeMessagesAndNoViolation()
})

function hotStuffWithLaggingReplica() {
  const cluster = startCluster(hotstuff, 4)
  cluster.crash(n(4))
  for (const key of range(50)) cluster.submit(n(1), { type: 'execute', command: put(key, 950) }, 200)
  // Cached responses to concurrent reads are part of the state too.
  for (const key of range(24))
    cluster.submit(n(1 + (key % 3)), { type: 'execute', command: { type: 'get', key: `k${key}` } }, 0)
  cluster.wait(2_000)
  return cluster
}

test('a HotStuff replica catches up on a large state', () => {
  const cluster = hotStuffWithLaggingReplica()
  cluster.restart(n(4))
  cluster.wait(1_000)
  expect(cluster.simulator.node(n(4)).machine.pairs).toHaveLength(50)
  cluster.expectLargeMessagesAndNoViolation()
})

test('a Byzantine node can alter or withhold a large message', () => {
  const cluster = hotStuffWithLaggingReplica()
  cluster.simulator.injectFault({ type: 'byzantine', node: n(1), actions: [claim('chain', 'blocks', [])] })
  cluster.simulator.injectFault({ type: 'byzantine', node: n(2), actions: [silence('chain')] })
  cluster.restart(n(4))
  cluster.wait(1_000)
  const chains = cluster.sentOfType('chain').filter(({ isLarge }) => isLarge)
  expect(new Set(chains.map(({ from }) => from))).toEqual(new Set([n(1), n(3)]))
  for (const { from, message } of chains) expect(message.blocks.length === 0).toBe(from === n(1))
})

test('a property catches a violation that only a large message reveals', () => {
  // The bug: a replica omits its first certificate. Padding the others makes the message large.
  const padding = Array(64).fill({ by: 'x'.repeat(128), signature: new Uint8Array(64) })
  const certificatesToReport = (log: readonly LogSlot[]) =>
    log
      .flatMap(({ prepared }) => prepared?.certificate ?? [])
      .slice(1)
      .map(({ proposal }) => ({ proposal, endorsements: padding }))
  const properties = pbft.properties.filter(({ id }) => id === 'complete-view-change')
  const cluster = startCluster({ ...pbft, properties }, 4, { checkpointInterval: 8 }, { certificatesToReport })
  for (const key of range(7)) cluster.submit(n(3), { type: 'execute', command: put(key, 10) })
  cluster.crash(n(1))
  cluster.submit(n(3), { type: 'execute', command: put(8, 10) }, 1_000)
  expect(cluster.sentOfType('viewChange').every(({ isLarge }) => isLarge)).toBe(true)
  expect(cluster.monitor.firstViolatedProperty?.id).toBe('complete-view-change')
})

test('PBFT changes views with many large certificates', () => {
  // Long names make the certificates of ten replicas as large as those of a cluster that is slow to simulate.
  const members = range(10).map(number => peerId(`${number - 1}`.padStart(128, 'x')))
  const [primary, client] = [members[0]!, members[2]!]
  const cluster = startCluster(pbft, members, { checkpointInterval: 8 })
  for (const key of range(15)) cluster.submit(client, { type: 'execute', command: put(key, 950) })
  cluster.crash(primary)
  cluster.submit(client, { type: 'execute', command: put(16, 950) }, 1_000)
  expect(cluster.simulator.node(client).machine.pairs).toHaveLength(16)
  cluster.expectLargeMessagesAndNoViolation()
})

test('many concurrent edits of a large cart all survive as siblings', () => {
  const cluster = startCluster(lostWrites, 17, { conflictResolution: 'siblings' })
  for (const item of range(63)) cluster.submit(n(1), { type: 'add', item: `${item}`.padEnd(64, 'x') }, 0)
  cluster.wait(100)
  for (const node of range(17)) cluster.submit(n(node), { type: 'add', item: `${node}` }, 0)
  cluster.wait(400)
  expect(cluster.simulator.node(n(1)).cartState.cart.register).toHaveLength(17)
  cluster.expectLargeMessagesAndNoViolation()
})

test('anti-entropy repairs a quorum store whose keys have large version vectors', () => {
  const cluster = startCluster(quorumStore, 3, { treeDepth: 0, hintLifetimeMs: 1, conflictResolution: 'siblings' })
  const context = new Map(range(20).map(actor => [`${actor}`.padEnd(100, 'x'), 1]))
  cluster.crash(n(3))
  for (const key of range(40))
    cluster.submit(n(1), { ...put(key, 40), client: 'Ana', context, consistency: 'quorum' }, 0)
  cluster.wait(1_500)
  cluster.restart(n(3))
  cluster.wait(1_500)
  expect(cluster.simulator.node(n(3)).saved.entries.size).toBe(40)
  cluster.expectLargeMessagesAndNoViolation()
})

test('a CRDT replica sends smaller batches of operations once many actors have edited', () => {
  const node = new SteppedNode(crdt({ replication: 'operation' }), n(1), [n(2), n(3)])
  const newActor = node.state.actor
  for (const peer of [n(2), n(3)])
    node.receiveMessage(peer, { type: 'contextSummary', causalContext: new Map(), purpose: 'reply', newActor })
  const actors = range(128).map(number => `n${number}.abcde`)
  const contextAfter = (count: number) => new Map(actors.slice(0, count).map(actor => [actor, 1]))
  const operations = actors.map((actor, index) => ({
    dot: { actor, count: 1 },
    dependencies: contextAfter(index),
    change: { type: 'increment', by: 1 } as const,
  }))
  for (let at = 0; at < operations.length; at += 32)
    node.receiveMessage(n(2), { type: 'operations', operations: operations.slice(at, at + 32) })
  const batchAfter = (count: number) => {
    node.receiveMessage(n(3), {
      type: 'contextSummary',
      causalContext: contextAfter(count),
      purpose: 'request',
      newActor: null,
    })
    return node.calls.flatMap(({ message }) => message.operations ?? [])
  }
  const first = batchAfter(64)
  expect(first.length).toBeLessThan(64)
  expect([...first, ...batchAfter(64 + first.length)]).toEqual(operations.slice(64))
})
