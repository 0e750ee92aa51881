// Checks that a node follows the paper, by feeding in one input at a time.

import { beforeEach, expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { type ChordNode, chord } from '../../../../src/protocols/chord/protocol.ts'
import { distance } from '../../../../src/protocols/chord/ring.ts'
import type { Chord } from '../../../../src/protocols/chord/schemas.ts'
import { idOf } from '../../../../src/protocols/shared/distributed-hash-tables/hashed-id.ts'
import { SteppedNode } from '../stepped-node.ts'

const self = peerId('n0')
const key = 'Rosa'
/** The others, in the order in which they follow the node. The key is between two of them. */
const ring = Array.from({ length: 12 }, (_, index) => peerId(`n${index + 1}`)).toSorted(
  (left, right) => distance(idOf(self), idOf(left)) - distance(idOf(self), idOf(right)),
)
const [first, second, third, fourth] = ring as [PeerId, PeerId, PeerId, PeerId]
const keyIndex = ring.findIndex(peer => distance(idOf(self), idOf(peer)) > distance(idOf(self), idOf(key)))
const [beforeKey, holder, nextHolder, lastHolder] = [-1, 0, 1, 2].map(step => ring.at((keyIndex + step) % ring.length)!)
const last = ring.at(-1)!

let node: SteppedNode<Chord, ChordNode>
const stabilize = () => node.reachTimer({ type: 'stabilize' })
const callOf = (type: string) => node.calls.find(({ message }) => message.type === type)!
const named = (successors: readonly (PeerId | undefined)[], nextHops: readonly PeerId[] = []) => ({
  successors,
  nextHops,
  copy: null,
})

/** A node that knows the next three. */
beforeEach(() => {
  node = new SteppedNode(chord({ successorCount: 3 }), self, ring)
  node.receiveCall(first, { type: 'stabilize' })
  stabilize()
  node.respond(callOf('stabilize'), { predecessor: self, successors: [second, third, fourth] })
  node.receiveCall(last, { type: 'stabilize' })
  expect(node.state).toMatchObject({ predecessor: last, successors: [first, second, third] })
})

test('replaces an unresponsive successor with the next one (§IV-E)', () => {
  stabilize()
  node.timeOut(callOf('stabilize'))
  expect(node.state.successors).toEqual([second, third])
  expect(node.events).toEqual([{ type: 'lostSuccessor', peer: first }])
})

test('truncates the successor list where it wraps around, so dead nodes do not circulate', () => {
  stabilize()
  node.respond(callOf('stabilize'), { predecessor: self, successors: [second, self, fourth] })
  expect(node.state.successors).toEqual([first, second])
})

test('adopts a closer successor only after fetching its successor list (Zave 2017)', () => {
  stabilize()
  node.timeOut(callOf('stabilize'))
  stabilize()
  node.respond(callOf('stabilize'), { predecessor: first, successors: [third, fourth] })
  expect(node.state.successors).toEqual([second, third, fourth])
  node.respond(callOf('stabilize'), { predecessor: self, successors: [second, third, fourth] })
  expect(node.state.successors).toEqual([first, second, third])
})

test('accepts a closer predecessor, or a farther one if the current one is unresponsive (§IV-E)', () => {
  const farther = ring.at(-2)!
  expect(node.receiveCall(farther, { type: 'stabilize' })).toMatchObject({ predecessor: last })
  node.timeOut(callOf('ping'))
  expect(node.receiveCall(farther, { type: 'stabilize' })).toMatchObject({ predecessor: farther })
  expect(node.receiveCall(last, { type: 'stabilize' })).toMatchObject({ predecessor: last })
})

test('returns the known nodes that precede the target, closest first (§IV-D)', () => {
  const target = idOf(third) - 1
  expect(node.receiveCall(last, { type: 'findSuccessor', target, key: null })).toMatchObject({
    nextHops: [second, first],
  })
})

test('a lookup routes around failed nodes until it finds the key’s successor (§IV-D)', () => {
  node.request({ type: 'get', key })
  expect(callOf('findSuccessor').to).toBe(third)
  node.respond(callOf('findSuccessor'), named([fourth], [beforeKey!, fourth]))
  expect(callOf('findSuccessor').to).toBe(beforeKey)
  node.timeOut(callOf('findSuccessor'))
  expect(callOf('findSuccessor').to).toBe(fourth)
  node.respond(callOf('findSuccessor'), named([holder]))
  expect(callOf('findSuccessor').to).toBe(holder)
  node.respond(callOf('findSuccessor'), { ...named([]), copy: { value: '1', sequence: 1 } })
  expect(node.events).toEqual([{ type: 'located', key, hops: 3 }])
  expect(node.outcome).toEqual({ response: '1' })
})

/** Lets a lookup arrive at the node after the key. */
function arrive(copy: object | null = null): void {
  node.respond(callOf('findSuccessor'), named([holder]))
  node.respond(callOf('findSuccessor'), { ...named([nextHolder, lastHolder]), copy })
}

test('reports a value as missing only if all its replicas agree', () => {
  node.request({ type: 'get', key })
  arrive()
  node.respond(callOf('findSuccessor'), named([lastHolder]))
  expect(node.outcome).toBeUndefined()
  node.respond(callOf('findSuccessor'), named([]))
  expect(node.outcome).toEqual({ response: null })
})

test('a write gets a higher version and completes once all replicas acknowledge it (§V)', () => {
  node.request({ type: 'put', key, value: 'new' })
  arrive({ value: 'old', sequence: 5_000 })
  for (const to of [holder, nextHolder, lastHolder]) {
    expect(node.outcome).toBeUndefined()
    expect(callOf('store')).toMatchObject({ to, message: { version: { value: 'new', sequence: 5_001 } } })
    node.respond(callOf('store'), true)
  }
  expect(node.outcome).toEqual({ response: undefined })
})

test('a write has an unknown outcome if a replica does not acknowledge it', () => {
  node.request({ type: 'put', key, value: 'new' })
  arrive()
  node.timeOut(callOf('store'))
  expect(node.outcome).toBe('unknown')
})

test('an isolated node neither reports a value as missing nor confirms a write', () => {
  for (const request of [
    { type: 'get', key },
    { type: 'put', key, value: '1' },
  ] as const) {
    const alone = new SteppedNode(chord(), self, ring)
    alone.request(request)
    expect(alone.outcome).toBe('unknown')
  }
})

test('hands a value off to its new replicas, and deletes it once they acknowledge it', () => {
  node.receiveCall(last, { type: 'store', key, version: { value: '1', sequence: 1 } })
  node.reachTimer({ type: 'move', key })
  arrive()
  for (const to of [holder, nextHolder, lastHolder]) {
    expect(node.state.values.size).toBe(1)
    expect(callOf('store').to).toBe(to)
    node.respond(callOf('store'), true)
  }
  expect(node.state.values.size).toBe(0)
})
