// A small counter protocol that uses every kind of effect, for testing the protocol contract.

import type { PeerId, RequestId } from '../../../../src/engine/core/ids.ts'
import type { Protocol, ProtocolSchema } from '../../../../src/engine/core/protocol.ts'
import { bool, record, text, uint } from '../../../../src/engine/core/schema.ts'

export const countingSchema = {
  messages: { add: { amount: uint }, added: { total: uint } },
  timers: { tick: { round: uint } },
  requests: { add: { request: { amount: uint }, response: uint }, prove: { request: { text }, response: bool } },
  events: { grew: { total: uint } },
  jobs: { prove: { request: { text }, result: bool } },
  durable: record({ total: uint }),
} as const satisfies ProtocolSchema

export type CountingSchema = typeof countingSchema

export interface CountingNode {
  total: number
  asking: RequestId<'prove'> | null
  readonly heardFrom: Map<PeerId, number>
}

export const countingProtocol: Protocol<CountingSchema, CountingNode> = {
  name: 'counting',
  schema: countingSchema,

  start(ctx, durable = { total: 0 }) {
    ctx.setTimer({ type: 'tick', round: 1 }, 10)
    return { total: durable.total, asking: null, heardFrom: new Map() }
  },

  onMessage: {
    add(node, { amount }, from, ctx) {
      node.total += amount
      node.heardFrom.set(from, (node.heardFrom.get(from) ?? 0) + 1)
      ctx.save({ total: node.total })
      ctx.send(from, { type: 'added', total: node.total })
    },
    added: (_node, { total }, _from, ctx) => ctx.emit({ type: 'grew', total }),
  },

  onTimer: {
    tick(_node, { round }, ctx) {
      ctx.broadcast({ type: 'add', amount: ctx.random.between(1, 1_000) })
      ctx.cancelTimer({ type: 'tick', round })
      ctx.setTimer({ type: 'tick', round: round + 1 }, 10)
    },
  },

  onRequest: {
    add(node, { amount }, requestId, ctx) {
      if (amount === 0) return ctx.refuse(requestId, 'nothing to add')
      node.total += amount
      ctx.save({ total: node.total })
      ctx.respond(requestId, node.total)
    },
    prove(node, { text }, requestId, ctx) {
      if (node.asking !== null) ctx.abandon(node.asking, 'another came')
      node.asking = requestId
      ctx.startJob({ type: 'prove', text })
    },
  },

  onJobDone: {
    prove(node, isProven, ctx) {
      if (node.asking !== null) ctx.respond(node.asking, isProven)
      node.asking = null
    },
  },

  onPeers(node, peers) {
    for (const peer of [...node.heardFrom.keys()]) if (!peers.includes(peer)) node.heardFrom.delete(peer)
  },

  jobs: {
    prove: { run: ({ text }) => text.length % 2 === 0, durationMs: (_request, random) => random.between(20, 30) },
  },
}
