// Tests the call and role layers on small protocols, one message at a time. Two-phase commit is a complete protocol
// that uses both.

import { describe, expect, test } from 'vitest'
import { type CallContext, type CallTable, withCalls } from '../../../../src/engine/core/calls.ts'
import { MemberList } from '../../../../src/engine/core/cluster-members.ts'
import { defineProtocol } from '../../../../src/engine/core/define-protocol.ts'
import { peerId, type RequestId } from '../../../../src/engine/core/ids.ts'
import type { Input, namedHandlers, ProtocolSchema } from '../../../../src/engine/core/protocol.ts'
import { answered, type Outcome } from '../../../../src/engine/core/request-outcome.ts'
import { assignRoles, handlersByRole } from '../../../../src/engine/core/roles.ts'
import { empty, nullable, uint } from '../../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { StepContext } from '../../../../src/engine/core/step.ts'
import { strictStep } from '../../../../src/engine/core/strict-step.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'

const [n1, n2, n3, n4] = ['n1', 'n2', 'n3', 'n4'].map(peerId)

describe('roles', () => {
  const roles = assignRoles({ nameNode: 1, backup: 2, dataNode: 'rest' })

  test('are assigned in order of appearance and stay stable', () => {
    expect([n1, n2, n3, n4].map(peer => roles.of(peer!))).toEqual(['nameNode', 'backup', 'backup', 'dataNode'])
    expect(roles.in('backup', [n3!, n4!])).toEqual([n3])
  })

  test('require one role with the count `rest`', () => {
    expect(() => assignRoles({ primary: 1, backup: 2 })).toThrow("one role must have the count 'rest'")
  })

  test('assign the `rest` role to a member with a custom name', () => {
    expect(roles.of(peerId('ann'))).toBe('dataNode')
  })
})

test('a job’s result returns to the role that started it', () => {
  const schema = {
    messages: {},
    timers: {},
    requests: { square: { request: { value: uint }, response: uint } },
    jobs: { multiply: { request: { left: uint, right: uint }, result: uint } },
    events: {},
    durable: empty,
  } as const satisfies ProtocolSchema
  interface Worker {
    readonly role: 'worker'
    requestId: RequestId<'square'> | null
  }
  const protocol = withCalls<typeof schema, Worker>({
    name: 'squares',
    schema,
    timeoutMs: 100,
    jobs: { multiply: { run: ({ left, right }) => left * right, durationMs: () => 10 } },
    ...handlersByRole<typeof schema, Worker>(schema, assignRoles({ worker: 'rest' }), {
      worker: {
        start: () => ({ role: 'worker', requestId: null }),
        onRequest: {
          square(node, { value }, requestId, ctx) {
            node.requestId = requestId
            ctx.startJob({ type: 'multiply', left: value, right: value })
          },
        },
        onJobDone: { multiply: (node, product, ctx) => ctx.respond(node.requestId!, product) },
      },
    }),
  })
  const simulator = new Simulator({ protocol, members: 1, seed: 1 })
  const outcomes: Outcome[] = []
  simulator.request(n1!, { type: 'square', value: 7 }, outcome => outcomes.push(outcome))
  simulator.runTo(100)
  expect(outcomes).toEqual([answered(49)])
})

describe('the role and call layers', () => {
  const request = { request: {}, response: uint }
  const schema = {
    messages: { example: {} },
    timers: { example: {} },
    requests: { example: request },
    calls: { other: request },
    jobs: { example: { request: {}, result: uint } },
    events: {},
    durable: empty,
  } as const satisfies ProtocolSchema
  interface Node {
    readonly role: 'only'
  }
  const callFirstPeer = (_node: Node, ...rest: readonly unknown[]) => {
    const ctx = rest.at(-1) as CallContext<typeof schema>
    for (const peer of ctx.peers) ctx.call(peer, { type: 'other' })
  }
  const protocol = withCalls<typeof schema, Node>({
    name: 'layers',
    schema,
    timeoutMs: 10,
    jobs: { example: { run: () => 1, durationMs: () => 1 } },
    ...handlersByRole<typeof schema, Node>(schema, assignRoles({ only: 'rest' }), {
      only: {
        start: () => ({ role: 'only' }),
        onMessage: { example: callFirstPeer },
        onTimer: { example: callFirstPeer },
        onRequest: { example: callFirstPeer },
        onJobDone: { example: callFirstPeer },
        onPeers: callFirstPeer,
      },
    }),
  })
  const example = { type: 'example' } as const
  const inputs: { readonly [K in keyof typeof namedHandlers | 'onPeers']: Input<typeof schema> } = {
    onMessage: { type: 'message', from: n2!, message: example },
    onTimer: { type: 'timer', timer: example },
    onRequest: { type: 'request', requestId: 1 as RequestId, request: example },
    onJobDone: { type: 'done', job: example, result: 1 },
    onPeers: { type: 'peers', peers: [n2!] },
  }

  test.each(Object.entries(inputs))('forward %s to the role with a wrapped context', (_, input) => {
    const context = new StepContext<typeof schema>(n1!, new MemberList([n1!, n2!]))
    const start = { type: 'start', durable: undefined, random: new SeededRandom(1).state } as const
    strictStep(protocol, strictStep(protocol, undefined, start, context), input, context)
    expect(context.effects).toMatchObject([{ type: 'send', to: n2, message: { type: 'other' } }, { type: 'set' }])
  })
})

describe('a call', () => {
  const openCallsOf = (node: object) => (node as CallTable).openCalls
  const schema = {
    messages: {},
    calls: { get: { request: {}, response: uint } },
    timers: {},
    requests: { fetch: { request: {}, response: nullable(uint) } },
    events: {},
    durable: empty,
  } as const satisfies ProtocolSchema
  const protocol = defineProtocol({
    name: 'fetching',
    schema,
    callTimeoutMs: 100,
    start: (_ctx: CallContext<typeof schema, object, object, { readonly get: RequestId<'fetch'> }>) => ({}),
    onRequest: {
      fetch: (_node, _request, operation, ctx) => ctx.call(n2!, { type: 'get' }, operation),
    },
    onCall: { get: (_node, _request, caller, ctx) => ctx.reply(caller, 5) },
    onReply: { get: (_node, response, { operation }, ctx) => ctx.respond(operation, response) },
  })()
  const context = new StepContext<typeof schema>(n1!, new MemberList([n1!, n2!]))
  /** A node that has called n2, and the id of that call. */
  function calling(seed = 1) {
    const random = new SeededRandom(seed).state
    const node = strictStep(protocol, undefined, { type: 'start', durable: undefined, random }, context)
    strictStep(protocol, node, { type: 'request', requestId: 1 as RequestId, request: { type: 'fetch' } }, context)
    return { node, callId: [...openCallsOf(node).keys()][0]! }
  }
  const replyFrom = (from = n2!, callId: number, node: object) =>
    strictStep(protocol, node, { type: 'message', from, message: { type: 'getReply', callId, response: 5 } }, context)

  test('is answered once: a duplicate answer is ignored', () => {
    const { node, callId } = calling()
    expect(openCallsOf(replyFrom(n2, callId, node)).size).toBe(0)
    expect(context.effects.map(({ type }) => type)).toEqual(['cancel', 'respond'])
    replyFrom(n2, callId, node)
    expect(context.effects).toEqual([])
  })

  test('ignores an answer from another node, or to another call', () => {
    const { node, callId } = calling()
    replyFrom(n3, callId, node)
    replyFrom(n2, callId + 1, node)
    expect([openCallsOf(node).size, context.effects]).toEqual([1, []])
  })

  test('ignores an answer to a call from before a restart', () => {
    const [beforeCrash, { node }] = [calling(1), calling(2)]
    replyFrom(n2, beforeCrash.callId, node)
    expect([openCallsOf(node).size, context.effects]).toEqual([1, []])
  })

  test('cannot have a null response, which is reserved for timeouts', () => {
    const schema = { calls: { get: { request: {}, response: nullable(uint) } } }
    expect(() => withCalls({ name: 'nullable', schema } as never)).toThrow('get: the response must not be nullable')
  })

  test.each([
    ['getReply', { messages: { getReply: {} } }],
    ['callTimeout', { timers: { callTimeout: {} } }],
    ['callId', { calls: { get: { request: { callId: uint }, response: uint } } }],
  ])('reserves the name %s', (name, part) => {
    const schema = { messages: {}, timers: {}, calls: { get: { request: {}, response: uint } }, ...part }
    expect(() => withCalls({ name: 'reserved', schema } as never)).toThrow(`${name}: this name is reserved for calls`)
  })

  test('that times out is settled with null, and a late answer is ignored', () => {
    const { node, callId } = calling()
    strictStep(protocol, node, { type: 'timer', timer: { type: 'callTimeout', callId } }, context)
    expect(context.effects).toContainEqual({ type: 'respond', requestId: 1, response: null })
    replyFrom(n2, callId, node)
    expect(context.effects).toEqual([])
  })
})
