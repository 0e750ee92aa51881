// Checks that symmetry reduction hides no violation. The tests use a lock that nodes get in the order of their
// requests.

import { expect, test } from 'vitest'
import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import type { Protocol, ProtocolSchema } from '../../../../../src/engine/core/protocol.ts'
import { empty, uint } from '../../../../../src/engine/core/schema.ts'
import { exploreProtocol } from '../../../../../src/engine/simulator/exploration/breadth-first-search.ts'
import type { ExplorationProperty } from '../../../../../src/engine/simulator/exploration/property-checking.ts'

const schema = {
  messages: { offer: {}, acquire: {}, grant: {} },
  timers: { grantNext: {} },
  requests: { mark: { request: {}, response: uint }, offer: { request: {}, response: uint } },
  events: {},
  durable: empty,
} as const satisfies ProtocolSchema

interface Node {
  readonly waiting: PeerId[]
  isMarked: boolean
}

/** A node that offers the lock grants it first to the node whose request arrived first. */
const firstComeLock: Protocol<typeof schema, Node> = {
  name: 'first-come lock',
  schema,
  start: () => ({ waiting: [], isMarked: false }),
  onMessage: {
    offer: (_node, _message, from, ctx) => ctx.send(from, { type: 'acquire' }),
    acquire(node, _message, from, ctx) {
      node.waiting.push(from)
      if (node.waiting.length === 2) ctx.setTimer({ type: 'grantNext' }, 10)
    },
    grant() {},
  },
  onTimer: { grantNext: (node, _timer, ctx) => ctx.send(node.waiting.shift()!, { type: 'grant' }) },
  onRequest: {
    mark(node, _request, requestId, ctx) {
      node.isMarked = true
      ctx.respond(requestId, 0)
    },
    offer(_node, _request, requestId, ctx) {
      ctx.broadcast({ type: 'offer' })
      ctx.respond(requestId, 0)
    },
  },
}

/** Violated when such a node gets the lock first from an unmarked one. */
const neverFirst = (isMarked: boolean): ExplorationProperty<typeof schema, Node> => ({
  id: 'T1',
  memory: () => ({}),
  checkEvent(_memory, event, cluster) {
    if (event.type !== 'step' || event.input.type !== 'message' || event.input.message.type !== 'grant') return true
    const isFromUnmarked = !cluster.node(event.input.from)!.isMarked
    return !(isFromUnmarked && cluster.node(event.node)!.isMarked === isMarked) || `${event.node} was first`
  },
  checkTerminalState: () => true,
})

test.each([
  [true, true],
  [true, false],
  [false, true],
  [false, false],
])('finds the violation (symmetry reduction: %s, first node marked: %s)', (isSymmetric, isMarked) => {
  const result = exploreProtocol({
    protocol: firstComeLock,
    nodes: 3,
    properties: [neverFirst(isMarked)],
    bounds: { depth: 14, isSymmetric, requests: [{ type: 'mark' }, { type: 'offer' }] },
  })
  expect([result.isSymmetric, result.verdict.type]).toEqual([isSymmetric, 'violated'])
})
