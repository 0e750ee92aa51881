// Checks that a node follows the paper, by feeding in one input at a time.

import { beforeEach, expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { type KademliaNode, kademlia } from '../../../../src/protocols/kademlia/protocol.ts'
import { sharedPrefixLength, xorDistance } from '../../../../src/protocols/kademlia/routing-table.ts'
import type { Kademlia } from '../../../../src/protocols/kademlia/schemas.ts'
import { idOf } from '../../../../src/protocols/shared/distributed-hash-tables/hashed-id.ts'
import { SteppedNode } from '../stepped-node.ts'

const bucketSize = 3
const parallelism = 2
const lifetimeMs = 10_000
const self = peerId('n0')
const all = Array.from({ length: 100 }, (_, index) => peerId(`n${index + 1}`))
/** The half of all nodes that a node keeps in its first bucket. */
const far = all.filter(peer => sharedPrefixLength(idOf(peer), idOf(self)) === 0)
const [ann, bob, cem, dora] = far as [PeerId, PeerId, PeerId, PeerId]

let node: SteppedNode<Kademlia, KademliaNode>

beforeEach(() => {
  node = new SteppedNode(kademlia({ bucketSize, parallelism, lifetimeMs, republishMs: 1_000 }), self)
})

const hear = (from: PeerId, call: object = { type: 'ping' }) => node.receiveCall(from, call)
const farContacts = () => node.state.buckets.get(0)!.contacts.map(({ peer }) => peer)

/** Lets a lookup begin with this node, which does not answer until the caller gives up. */
function leave(peer: PeerId): void {
  node.request({ type: 'get', key: peer })
  for (
    let call = node.calls.find(({ to }) => to === peer);
    call !== undefined;
    call = node.calls.find(({ to }) => to === peer)
  )
    node.timeOut(call)
}

test('the distance between two IDs is their unsigned XOR (§2.1)', () => {
  expect(xorDistance(0x8000_0001, 0x0000_0003)).toBe(0x8000_0002)
})

test('a bucket keeps its most recently seen node last, and rejects new nodes when full (§2.2)', () => {
  for (const peer of [ann, bob, cem, ann, dora]) hear(peer)
  expect(farContacts()).toEqual([bob, cem, ann])
})

test('a contact is replaced from the cache after five consecutive failures (§4.1)', () => {
  for (const peer of [ann, bob, cem]) hear(peer)
  leave(bob)
  expect(farContacts()).toContain(bob)
  hear(dora)
  expect(farContacts()).toEqual([ann, cem, dora])
})

test('a single lost message does not evict a contact (§4.1)', () => {
  for (const peer of [ann, bob, cem, dora]) hear(peer)
  node.request({ type: 'get', key: 'Rosa' })
  const [call] = node.calls
  node.timeOut(call!)
  node.respond(node.calls.find(({ to, message }) => to === call!.to && message.type === 'ping')!, undefined)
  expect(farContacts().toSorted()).toEqual([ann, bob, cem].toSorted())
  expect(node.state.buckets.get(0)!.contacts.every(({ failures }) => failures === 0)).toBe(true)
})

test('a reply lists the k closest nodes, excluding the requester and unresponsive nodes (§2.3)', () => {
  const bucketOf = (peer: PeerId) => sharedPrefixLength(idOf(peer), idOf(self))
  const known = [0, 1, 2, 3].flatMap(bucket => all.filter(peer => bucketOf(peer) === bucket).slice(0, bucketSize))
  for (const peer of known) hear(peer)
  const target = idOf('Rosa')
  const closest = known.toSorted((left, right) => xorDistance(idOf(left), target) - xorDistance(idOf(right), target))
  leave(closest[1]!)
  expect(hear(closest[0]!, { type: 'findNode', target })).toEqual(closest.slice(2, 2 + bucketSize))
})

test('a lookup asks alpha nodes at a time, until the k closest have answered (§2.3)', () => {
  for (const peer of all.slice(0, 20)) hear(peer)
  node.request({ type: 'get', key: 'Rosa' })
  const open = [...node.calls]
  let askedCount = 0
  while (node.outcome === undefined) {
    expect(open.length).toBeLessThanOrEqual(parallelism)
    askedCount++
    node.respond(open.shift()!, { copy: null, closestPeers: [] })
    open.push(...node.calls)
  }
  expect(askedCount).toBe(bucketSize)
  expect(node.outcome).toEqual({ response: null })
})

test('a lookup returns the newest version, and counts the hops to the node that has it', () => {
  hear(ann)
  node.request({ type: 'get', key: 'Rosa' })
  node.respond(node.calls[0]!, { copy: { value: 'old', sequence: 1, signature: null }, closestPeers: [bob] })
  node.respond(node.calls[0]!, { copy: { value: 'new', sequence: 2, signature: null }, closestPeers: [] })
  expect(node.events).toEqual([{ type: 'found', key: 'Rosa', value: 'new', hops: 2 }])
  expect(node.outcome).toEqual({ response: 'new' })
})

test('an isolated node neither reports a value as missing nor confirms a write', () => {
  for (const request of [
    { type: 'get', key: 'Rosa' },
    { type: 'put', key: 'Rosa', value: '1' },
  ] as const) {
    for (const peer of [ann, bob, cem]) hear(peer)
    node.request(request)
    const open = [...node.calls]
    while (node.outcome === undefined) {
      node.timeOut(open.shift()!)
      open.push(...node.calls.filter(({ message }) => message.type === 'findValue'))
    }
    expect(node.outcome).toBe('unknown')
  }
})

test('a newer version replaces an older one, but a duplicate does not extend its lifetime', () => {
  const store = (value: string, sequence: number, leftMs: number) =>
    hear(ann, { type: 'store', key: 'Rosa', version: { value, sequence, signature: null }, lifetimeMs: leftMs })
  store('second', 2, 5_000)
  store('first', 1, 9_000)
  store('second', 2, 9_000)
  expect(node.state.values.get('Rosa')).toMatchObject({ value: 'second', sequence: 2, expiresAtMs: 6_000 })
  store('third', 3, 7_000)
  expect(node.state.values.get('Rosa')).toMatchObject({ value: 'third', sequence: 3, expiresAtMs: 8_000 })
  node.reachTimer({ type: 'expire', key: 'Rosa' })
  expect(node.state.values.size).toBe(0)
})

test('a value is replicated with its remaining lifetime, unless it is about to expire', () => {
  hear(ann, { type: 'store', key: 'Rosa', version: { value: '1', sequence: 1, signature: null }, lifetimeMs })
  const copyAt = (nowMs: number) => {
    node.nowMs = nowMs
    node.reachTimer({ type: 'republish', key: 'Rosa' })
    node.respond(node.calls[0]!, [])
    return node.calls.map(({ message }) => message.lifetimeMs)
  }
  expect(copyAt(3_000)).toEqual([8_000])
  expect(copyAt(10_500)).toEqual([])
})

test('with signed IDs, a node ignores unsigned non-members (S/Kademlia, §4.1)', () => {
  node = new SteppedNode(kademlia({ bucketSize, areIdsSigned: true }), self)
  const forged = { type: 'ping', certificate: new Uint8Array(8) }
  expect(hear(ann, forged)).toBeUndefined()
  expect(node.state.buckets.size).toBe(0)
})
