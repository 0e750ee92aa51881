// Checks that the search covers every order of events, finds a shortest trace to a violation, and reports incomplete
// coverage. The tests use protocols with few enough states to count by hand, and a mutant of Raft.

import { describe, expect, test } from 'vitest'
import { keyValue } from '../../../../../src/algorithms/replicated-state-machines/key-value-store.ts'
import { assert } from '../../../../../src/engine/core/assert.ts'
import { defineProtocol } from '../../../../../src/engine/core/define-protocol.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { AnyProtocol, Context, Protocol, ProtocolSchema } from '../../../../../src/engine/core/protocol.ts'
import { empty, uint } from '../../../../../src/engine/core/schema.ts'
import type { StepContext } from '../../../../../src/engine/core/step.ts'
import type { ExplorationBounds } from '../../../../../src/engine/simulator/exploration/bounds.ts'
import {
  type ExplorationProgress,
  exploreProtocol,
} from '../../../../../src/engine/simulator/exploration/breadth-first-search.ts'
import type { ExplorationProperty } from '../../../../../src/engine/simulator/exploration/property-checking.ts'
import { mutants } from '../../../../../src/protocols/raft/mutants.ts'
import { raft, raftDecisions } from '../../../../../src/protocols/raft/protocol.ts'

const schema = {
  messages: { token: { number: uint } },
  timers: { first: {}, second: {} },
  requests: { send: { request: {}, response: uint } },
  events: {},
  durable: empty,
} as const satisfies ProtocolSchema

type Starts = 'at once' | 'by timers'

interface Listener {
  readonly heard: number[]
}

/** n1 sends two tokens to n2, which records them in the order of arrival. */
function tokens(starts: Starts): Protocol<typeof schema, Listener> {
  return {
    name: 'tokens',
    schema,
    start(ctx) {
      if (ctx.self === n2) return { heard: [] }
      if (starts === 'at once') for (const number of [1, 2]) send(number, ctx)
      else ctx.setTimer({ type: 'first' }, 10)
      if (starts === 'by timers') ctx.setTimer({ type: 'second' }, 20)
      return { heard: [] }
    },
    onMessage: { token: (node, { number }) => void node.heard.push(number) },
    onTimer: { first: (_node, _timer, ctx) => send(1, ctx), second: (_node, _timer, ctx) => send(2, ctx) },
    onRequest: {
      send(_node, _request, requestId, ctx) {
        send(3, ctx)
        ctx.respond(requestId, 3)
      },
    },
  }
}

const send = (number: number, ctx: Context<typeof schema>): void => ctx.send(n2, { type: 'token', number })
const n2 = peerId('n2')
const lie = { type: 'claim', message: null, to: null, field: 'number' } as const

/** Violated as soon as n2 has received exactly these tokens. */
const neverHears = (...numbers: readonly number[]): ExplorationProperty => ({
  id: 'T1',
  memory: () => ({}),
  checkEvent: (_memory, _event, cluster) =>
    cluster.node(n2)?.heard.join() !== numbers.join() || `n2 heard ${numbers.join()}`,
  checkTerminalState: () => true,
})

/** Violated when a node starts for this many times. */
const neverBegins = (node: string, lives: number): ExplorationProperty => ({
  id: 'T3',
  memory: () => ({ begun: 0 }),
  checkEvent(memory, event) {
    if (event.type === 'step' && event.node === node && event.input.type === 'start') memory.begun++
    return memory.begun < lives || `${node} began its life number ${lives}`
  },
  checkTerminalState: () => true,
})

/** Violated in terminal states in which n2 has received other tokens. */
const hears = (...numbers: readonly number[]): ExplorationProperty => ({
  id: 'T2',
  memory: () => ({}),
  checkEvent: () => true,
  checkTerminalState: (_memory, cluster) =>
    `${cluster.node(n2)?.heard}` === `${numbers}` || `n2 heard ${cluster.node(n2)?.heard}`,
})

function search(starts: Starts, properties: readonly ExplorationProperty[], bounds: Partial<ExplorationBounds> = {}) {
  return exploreProtocol({ protocol: tokens(starts), nodes: 2, properties, bounds })
}

describe('the explored state space', () => {
  test('covers both orders of two deliveries and visits each state once', () => {
    // No node started, n1 started, both started; then token 1 or 2 received; then both, in either order.
    const everything = { verdict: { type: 'holds' }, states: 2 + 2 + 2, transitions: 2 + 2 + 2 }
    expect(search('at once', [])).toMatchObject(everything)
    expect(search('at once', [neverHears(2, 1)]).verdict.type).toBe('violated')
  })

  test.each<[string, readonly number[], Partial<ExplorationBounds>]>([
    ['a duplicated message', [1, 1], { duplicates: 1 }],
    ['a request', [3], { requests: [{ type: 'send' }] }],
    [
      'a message changed by a Byzantine node',
      [7],
      { byzantineNodes: 1, byzantineActions: () => [[{ ...lie, value: 7 }]] },
    ],
  ])('includes %s only if the bounds allow it', (_, heard, allowed) => {
    expect(search('at once', [neverHears(...heard)], allowed).verdict.type).toBe('violated')
    expect(search('at once', [neverHears(...heard)]).verdict).toEqual({ type: 'holds' })
  })

  test('excludes malformed Byzantine messages, which real peers reject', () => {
    const verdictOf = (value: any, ...heard: readonly any[]) =>
      search('at once', [neverHears(...heard)], {
        byzantineNodes: 1,
        byzantineActions: () => [[{ ...lie, value }], []],
      }).verdict.type
    expect([verdictOf(7, 7), verdictOf('seven', 'seven'), verdictOf('seven', 2)]).toEqual([
      'violated',
      'holds',
      'violated',
    ])
  })

  test('lets properties see a node’s state just before a crash or restart', () => {
    const seen = new Set<string>()
    const observer: ExplorationProperty = {
      ...neverHears(),
      checkEvent(_, event, cluster) {
        if (event.type === 'fault' && 'node' in event.fault)
          seen.add(`${event.fault.type} ${cluster.node(event.fault.node) === undefined ? 'down' : 'up'}`)
        return true
      },
    }
    search('at once', [observer], { crashes: 1 })
    expect([...seen].sort()).toEqual(['crash up', 'restart down'])
  })

  test('does not support the Byzantine replay action', () => {
    const byzantineActions = () => [[{ type: 'replay', message: null, to: null }] as const]
    expect(() => search('at once', [], { byzantineNodes: 1, byzantineActions })).toThrow(
      'does not support the replay action',
    )
  })

  test('includes message loss only if the bounds allow it', () => {
    const lostFirst: ExplorationProperty = {
      ...neverHears(),
      checkEvent: (_, { type }) => type !== 'lost' || 'a message was lost',
    }
    expect(search('at once', [lostFirst], { drops: 1 }).verdict.type).toBe('violated')
    expect(search('at once', [lostFirst]).verdict).toEqual({ type: 'holds' })
  })

  test('covers every choice of dropped messages when the network is over capacity', () => {
    const verdictOf = (...heard: readonly number[]) =>
      search('at once', [neverHears(...heard)], { messagesInFlightMax: 1 }).verdict.type
    expect([verdictOf(1), verdictOf(2), verdictOf(1, 2)]).toEqual(['violated', 'violated', 'holds'])
  })

  test('checks but does not expand states that violate the state constraint', () => {
    const verdictOf = (...heard: readonly number[]) =>
      search('at once', [neverHears(...heard)], { stateConstraint: node => node.heard.length === 0 }).verdict.type
    expect([verdictOf(1), verdictOf(1, 2)]).toEqual(['violated', 'holds'])
  })

  test('covers all timer orders, or only delay order if rounds are synchronous', () => {
    expect(search('by timers', [neverHears(2)]).verdict.type).toBe('violated')
    expect(search('by timers', [neverHears(2)], { isSynchronous: true }).verdict).toEqual({ type: 'holds' })
  })

  test('includes crashes and restarts', () => {
    const { verdict } = search('at once', [neverBegins('n2', 2)], { crashes: 1 })
    expect(verdict).toMatchObject({
      type: 'violated',
      trace: [{}, {}, { fault: { type: 'crash' } }, { fault: { type: 'restart' }, index: 3 }, { cause: 3, index: 4 }],
    })
  })

  test('has `eventually` properties checked in terminal states, unless a message was lost', () => {
    expect(search('by timers', [hears(1, 2)], { isSynchronous: true }).verdict).toEqual({ type: 'holds' })
    for (const crashes of [0, 1]) {
      const { verdict } = search('at once', [hears(1, 2)], { crashes })
      expect(verdict).toMatchObject({ type: 'violated', explanation: 'n2 heard 2,1' })
    }
    expect(search('by timers', [hears(1, 2)], { isSynchronous: true, drops: 1 }).verdict).toEqual({ type: 'holds' })
  })
})

test('a node that restarts gets no answer to a call from before its crash', () => {
  const schema = {
    messages: {},
    timers: {},
    requests: {},
    events: { answered: { asked: uint, response: uint } },
    calls: { echo: { request: { startCount: uint }, response: uint } },
    durable: uint,
  } as const satisfies ProtocolSchema
  const protocol = defineProtocol({
    name: 'echo',
    schema,
    callTimeoutMs: 100,
    start(ctx, durable = 0) {
      const startCount = durable + 1
      ctx.save(startCount)
      if (ctx.self !== n2) ctx.call(n2, { type: 'echo', startCount })
      return {}
    },
    onCall: { echo: (_node, { startCount }, caller, ctx) => ctx.reply(caller, startCount) },
    onReply: {
      echo(_node, response, { request }, ctx) {
        if (response !== null) ctx.emit({ type: 'answered', asked: request.startCount, response })
      },
    },
    onRequest: {},
  })()
  const answeredCalls = new Set<string>()
  const collect: ExplorationProperty = {
    ...neverHears(),
    checkEvent(_memory, event) {
      if (event.type !== 'step') return true
      for (const effect of event.effects)
        if (effect.type === 'emit') answeredCalls.add(`${effect.event.asked}: ${effect.event.response}`)
      return true
    },
  }
  exploreProtocol({ protocol, nodes: 2, properties: [collect], bounds: { crashes: 1, depth: 8 } })
  expect([...answeredCalls].sort()).toEqual(['1: 1', '2: 2'])
})

test('the search throws on an unknown effect', () => {
  const protocol = tokens('at once')
  const start: typeof protocol.start = (ctx, durable) => {
    ;(ctx as StepContext<typeof schema>).effects.push({ type: 'shout' } as never)
    return protocol.start(ctx, durable)
  }
  const explore = () => exploreProtocol({ protocol: { ...protocol, start }, nodes: 2, properties: [], bounds: {} })
  expect(explore).toThrow('unreachable: {"type":"shout"}')
})

describe('the result', () => {
  test('has a shortest trace to the violation, each step with its cause', () => {
    const { verdict } = search('by timers', [neverHears(2)])
    expect(verdict).toMatchObject({
      property: 'T1',
      explanation: 'n2 heard 2',
      trace: [
        { index: 0, node: 'n1', input: { type: 'start' } },
        { index: 1, node: 'n2', input: { type: 'start' } },
        { index: 2, node: 'n1', input: { timer: { type: 'second' } }, cause: 0 },
        { index: 3, node: 'n2', input: { from: 'n1', message: { number: 2 } }, cause: 2 },
      ],
    })
  })

  test.each<[Partial<ExplorationBounds>, string]>([
    [{ depth: 1 }, 'depth'],
    [{ statesMax: 4 }, 'states'],
  ])('is unknown if %j ends the search early', (bounds, reason) => {
    expect(search('at once', [], bounds).verdict).toEqual({ type: 'unknown', reason })
  })

  test('is unknown if the search was canceled, and progress is reported', () => {
    const told: ExplorationProgress[] = []
    const called = {
      isCancelled: () => told.length > 2,
      onProgress: (seen: ExplorationProgress) => void told.push(seen),
    }
    const { verdict } = exploreProtocol({
      protocol: tokens('at once'),
      nodes: 2,
      properties: [],
      bounds: {},
      ...called,
    })
    expect(verdict).toEqual({ type: 'unknown', reason: 'time' })
    expect(told.map(({ depth }) => depth)).toEqual([0, 0, 0])
  })

  test('is deterministic', () => {
    const bounds = { crashes: 1, drops: 1, duplicates: 1 }
    expect(search('by timers', [], bounds)).toEqual(search('by timers', [], bounds))
  })
})

describe('in Raft', () => {
  const oneLeader: ExplorationProperty = {
    id: 'first',
    memory: () => ({ leaders: new Map<number, string>() }),
    checkEvent({ leaders }, event) {
      if (event.type !== 'step') return true
      for (const effect of event.effects) {
        if (effect.type !== 'emit' || effect.event.type !== 'becameLeader') continue
        const other = leaders.get(effect.event.term)
        if (other !== undefined) return `${other} and ${event.node} lead term ${effect.event.term}`
        leaders.set(effect.event.term, event.node)
      }
      return true
    },
    checkTerminalState: () => true,
  }
  const elect = (protocol: AnyProtocol, bounds: Partial<ExplorationBounds>) =>
    exploreProtocol({ protocol, nodes: 3, properties: [oneLeader], bounds })

  test('a mutant that votes twice elects two leaders within eleven events, starts included', () => {
    const wrong = { ...raftDecisions, ...mutants.find(({ name }) => name === 'votesTwice')!.decisions }
    const { verdict } = elect(raft({ machine: keyValue, preVote: false }, wrong), { depth: 10 })
    expect(verdict).toMatchObject({ type: 'violated', trace: { length: 11 } })
  })

  test('the correct protocol never elects two leaders', () => {
    expect(elect(raft({ machine: keyValue, preVote: false }), { depth: 7 }).verdict).toEqual({
      type: 'unknown',
      reason: 'depth',
    })
  })
})

describe('a node that depends on a set’s insertion order', () => {
  const firstIsOne: Protocol<typeof schema, Set<number>> = {
    name: 'queue',
    schema,
    start(ctx) {
      if (ctx.self === 'n1') for (const number of [1, 2]) ctx.broadcast({ type: 'token', number })
      return new Set()
    },
    onMessage: {
      token(heard, { number }, _, ctx) {
        if (heard.add(number).size === 2) ctx.setTimer({ type: 'first' }, 1)
      },
    },
    onTimer: { first: ([first]) => assert(first === 1, 'the first token is served first'), second() {} },
    onRequest: { send() {} },
  }
  const search = (bounds: Partial<ExplorationBounds>) =>
    exploreProtocol({ protocol: firstIsOne, nodes: 2, properties: [], bounds })

  test('is explored in both orders, with a trace if its handler throws', () => {
    expect(search({}).verdict).toMatchObject({
      type: 'threw',
      explanation: expect.stringMatching(/^n2 threw at .*"first".*the first token is served first/),
      trace: [{}, {}, { input: { message: { number: 2 } } }, { input: { message: { number: 1 } } }],
    })
  })

  test('gets a verdict if it throws on start, even with symmetry reduction', () => {
    const protocol = { ...firstIsOne, start: (): Set<number> => JSON.parse('') }
    expect(exploreProtocol({ protocol, nodes: 2, properties: [], bounds: { isSymmetric: true } }).verdict.type).toBe(
      'threw',
    )
  })

  test('is explored in one order if order is declared irrelevant', () => {
    expect(search({ ignoresInsertionOrder: true }).verdict).toEqual({ type: 'holds' })
  })
})
