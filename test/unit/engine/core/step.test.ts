// Tests fast and strict steps on every kind of input, and checks that strict mode detects each contract violation.

import { beforeEach, describe, expect, test } from 'vitest'
import { MemberList } from '../../../../src/engine/core/cluster-members.ts'
import { peerId, type RequestId } from '../../../../src/engine/core/ids.ts'
import { setOf } from '../../../../src/engine/core/map-and-set-schemas.ts'
import type { AnyProtocol, Input } from '../../../../src/engine/core/protocol.ts'
import { record, uint, uintMax } from '../../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { StepContext, type StepFunction, step } from '../../../../src/engine/core/step.ts'
import { strictStep } from '../../../../src/engine/core/strict-step.ts'
import { type CountingNode, type CountingSchema, countingProtocol } from './counting-protocol.ts'

const [n1, n2, n3] = ['n1', 'n2', 'n3'].map(peerId) as [ReturnType<typeof peerId>, ...ReturnType<typeof peerId>[]]
const start: Input<CountingSchema> = { type: 'start', durable: undefined, random: new SeededRandom(1).state }
const add: Input<CountingSchema> = { type: 'message', from: n2!, message: { type: 'add', amount: 2 } }
const tick: Input<CountingSchema> = { type: 'timer', timer: { type: 'tick', round: 1 } }
const requestId = (number: number) => number as RequestId
const request = (amount: number): Input<CountingSchema> => ({
  type: 'request',
  requestId: requestId(1),
  request: { type: 'add', amount },
})
const prove = (number: number): Input<CountingSchema> => ({
  type: 'request',
  requestId: requestId(number),
  request: { type: 'prove', text: 'ab' },
})
const proven: Input<CountingSchema> = { type: 'done', job: { type: 'prove', text: 'ab' }, result: true }

describe.each<[string, StepFunction]>([
  ['a fast', step],
  ['a strict', strictStep],
])('%s step', (_name, take) => {
  let context: StepContext<CountingSchema>
  let node: CountingNode
  const told = (input: Input<CountingSchema>) => {
    node = take(countingProtocol, node, input, context)
    return context.effects
  }

  beforeEach(() => {
    context = new StepContext(n1, new MemberList([n1, n2!, n3!]))
    node = take(countingProtocol, undefined, start, context)
  })

  test('starts a node from scratch or from saved state', () => {
    expect(node.total).toBe(0)
    expect(context.effects).toEqual([{ type: 'set', timer: { type: 'tick', round: 1 }, delayMs: 10 }])
    expect(take(countingProtocol, undefined, { ...start, durable: { total: 7 } }, context).total).toBe(7)
  })

  test('dispatches a message and records its effects in order', () => {
    expect(told(add)).toEqual([
      { type: 'save', durable: { total: 2 } },
      { type: 'send', to: n2, message: { type: 'added', total: 2 } },
    ])
    expect(node).toEqual({ total: 2, asking: null, heardFrom: new Map([[n2, 1]]) })
  })

  test('dispatches a timer and broadcasts once to each peer', () => {
    const effects = told(tick)
    expect(effects.map(({ type }) => type)).toEqual(['send', 'send', 'cancel', 'set'])
    expect(effects.flatMap(effect => (effect.type === 'send' ? [effect.to] : []))).toEqual([n2, n3])
  })

  test('draws the same random numbers from the same state', () => {
    const first = told(tick)
    node = take(countingProtocol, undefined, start, context)
    expect(told(tick)).toEqual(first)
    expect(told(tick)).not.toEqual(first)
  })

  test('dispatches a request with its ID', () => {
    expect(told(request(3))).toContainEqual({ type: 'respond', requestId: 1, response: 3 })
    expect(told(request(0))).toEqual([{ type: 'refuse', requestId: 1, reason: 'nothing to add' }])
  })

  test('starts a job and dispatches its result', () => {
    expect(told(prove(1))).toEqual([{ type: 'startJob', job: { type: 'prove', text: 'ab' } }])
    expect(told(prove(2))[0]).toEqual({ type: 'abandon', requestId: 1, reason: 'another came' })
    expect(told(proven)).toEqual([{ type: 'respond', requestId: 2, response: true }])
  })

  test('reports membership changes', () => {
    told(add)
    told({ type: 'peers', peers: [n3!] })
    expect([...context.peers]).toEqual([n3])
    expect(node.heardFrom.size).toBe(0)
  })

  test('requires a started node', () => {
    expect(() => take(countingProtocol, undefined, add, context)).toThrow(
      'counting: a node must start before it receives a message',
    )
  })
})

describe('a strict step', () => {
  const cheat =
    (change: Partial<AnyProtocol>, ...inputs: readonly Input<CountingSchema>[]) =>
    () => {
      const context = new StepContext<any>(n1, new MemberList([n1, n2!]))
      const cheating = { ...countingProtocol, ...change } as AnyProtocol
      let node: unknown
      for (const input of [start, ...inputs]) node = strictStep(cheating, node, structuredClone(input), context)
    }
  const onAdd = (handle: (node: any, message: any, from: any, ctx: any) => void): Partial<AnyProtocol> => ({
    onMessage: { ...(countingProtocol as AnyProtocol).onMessage, add: handle },
  })

  test('accepts a well-behaved protocol', () => {
    expect(cheat({}, add, tick, request(1), prove(2), proven, add)).not.toThrow()
  })

  test('detects mutation of a received message', () => {
    expect(
      cheat(
        onAdd((_node, message) => message.amount++),
        add,
      ),
    ).toThrow(/read only/)
  })

  test('detects a change to durable state without a save', () => {
    const total = (amount: number) => ({ saved: { total: amount } })
    const forgetful = (saves: boolean): Partial<AnyProtocol> => ({
      start: () => total(0),
      ...onAdd((node, _message, _from, ctx) => {
        Object.assign(node, total(1))
        if (saves) ctx.save(node.saved)
      }),
    })
    expect(cheat(forgetful(true), add)).not.toThrow()
    expect(cheat(forgetful(false), add)).toThrow('node.saved must match the saved state')
  })

  test('detects mutation of saved state in the next step', () => {
    const sharing = onAdd((node, _message, _from, ctx) => {
      node.seen ??= new Set()
      node.seen.add(node.seen.size)
      ctx.save({ total: 1, seen: node.seen })
    })
    expect(cheat(sharing, add)).toThrow('counting.durable.seen: no such field')
    const loose = { schema: { ...countingProtocol.schema, durable: anything }, ...sharing }
    expect(cheat(loose, add, add, add)).toThrow('counting: saved state must not change')
  })

  test('detects mutation of an aliased object', () => {
    const sharing = {
      start() {
        const round = { votes: 0 }
        return { current: round, rounds: [round] }
      },
      ...onAdd(node => node.current.votes++),
    }
    expect(cheat(sharing, add)).toThrow('must lead to the same node, but node.rounds.0.votes differs')
  })

  test('detects mutation of saved state after a restart', () => {
    const sharing = {
      schema: { ...countingProtocol.schema, durable: record({ seen: setOf(uint) }) },
      start: (_ctx: unknown, durable: any) => ({ seen: durable?.seen ?? new Set() }),
      ...onAdd(node => node.seen.add(1)),
    }
    const again = { type: 'start', durable: { seen: new Set() }, random: new SeededRandom(2).state } as never
    expect(cheat(sharing, again, add, add)).toThrow('counting: saved state must not change')
  })

  test('detects mutation of a sent message', () => {
    const messages = { ...countingProtocol.schema.messages, added: { seen: setOf(uint) } }
    const sharing = {
      schema: { ...countingProtocol.schema, messages },
      ...onAdd((node, _message, from, ctx) => {
        node.seen ??= new Set()
        node.seen.add(node.seen.size)
        ctx.send(from, { type: 'added', seen: node.seen })
      }),
    }
    expect(cheat(sharing, add)).not.toThrow()
    expect(cheat(sharing, add, add)).toThrow('counting: effects must not change after their step')
  })

  test('detects non-plain state', () => {
    expect(
      cheat(
        onAdd(node => void (node.later = () => {})),
        add,
      ),
    ).toThrow('counting: node.later: a function is not plain')
    expect(
      cheat(
        onAdd(node => void (node.total = 0.5)),
        add,
      ),
    ).toThrow('counting: node.total: 0.5 is not a safe integer')
    expect(
      cheat(
        onAdd(node => void (node.since = new Date())),
        add,
      ),
    ).toThrow('node.since: an instance of a class')
  })

  test('detects state kept outside the node', () => {
    let hidden = 0
    expect(
      cheat(
        onAdd((_node, _message, from, ctx) => ctx.send(from, { type: 'added', total: hidden++ })),
        add,
      ),
    ).toThrow('counting: the same message must have the same effects, but effects.0.message.total differs')
    expect(
      cheat(
        onAdd(node => void (node.total = hidden++)),
        add,
      ),
    ).toThrow('counting: the same message must lead to the same node, but node.total differs')
  })

  test('detects randomness that bypasses the context', () => {
    expect(
      cheat(
        onAdd(node => void (node.total = Math.floor(Math.random() * 2 ** 50))),
        add,
      ),
    ).toThrow('the same node')
  })

  test.each<[string, (ctx: any) => void, string]>([
    ['an undeclared message', ctx => ctx.send(n2, { type: 'shout' }), 'counting.message.type: expected add or added'],
    ['a message with a wrong field', ctx => ctx.send(n2, { type: 'add', amount: -1 }), 'counting.message.add.amount'],
    ['a message with an extra field', ctx => ctx.send(n2, { type: 'add', amount: 1, by: 2 }), 'add.by: no such field'],
    ['saved state with the wrong schema', ctx => ctx.save({ sum: 1 }), 'counting.durable.sum: no such field'],
    ['an undeclared timer', ctx => ctx.setTimer({ type: 'tock' }, 1), 'counting.timer.type: expected tick'],
    [
      'a timer that never fires',
      ctx => ctx.setTimer({ type: 'tick', round: 1 }, Infinity),
      'tick must have a finite delay',
    ],
    ['canceling an undeclared timer', ctx => ctx.cancelTimer({ type: 'tock' }), 'counting.timer.type: expected tick'],
    ['an undeclared event', ctx => ctx.emit({ type: 'shrank' }), 'counting.event.type: expected grew'],
    ['an undeclared job', ctx => ctx.startJob({ type: 'mine' }), 'counting.job.type: expected prove'],
    ['a response to an unknown request', ctx => ctx.respond(99, 1), 'request 99 must be pending to be answered'],
    ['a refusal of an unknown request', ctx => ctx.refuse(99, 'no'), 'request 99 must be pending to be answered'],
    [
      'an outcome for an unknown request',
      ctx => ctx.abandon(99, 'who knows'),
      'request 99 must be pending to be answered',
    ],
  ])('rejects %s', (_name, does, problem) => {
    expect(
      cheat(
        onAdd((_node, _message, _from, ctx) => does(ctx)),
        add,
      ),
    ).toThrow(problem)
  })

  test.each<[string, (requestId: RequestId, ctx: any) => void, string]>([
    [
      'a response with the wrong schema',
      (requestId, ctx) => ctx.respond(requestId, 'three'),
      'counting.add.response: expected uint',
    ],
    [
      'two answers',
      (requestId, ctx) => {
        ctx.respond(requestId, 1)
        ctx.respond(requestId, 1)
      },
      'request 1 must be pending to be answered',
    ],
    [
      'a refusal after an answer',
      (requestId, ctx) => {
        ctx.respond(requestId, 1)
        ctx.refuse(requestId, 'no')
      },
      'request 1 must be pending to be answered',
    ],
  ])('rejects %s', (_name, does, problem) => {
    const answering = {
      onRequest: { ...countingProtocol.onRequest, add: (_n: any, _a: any, t: any, ctx: any) => does(t, ctx) },
    }
    expect(cheat(answering as never, request(1))).toThrow(problem)
  })

  test('copies collections so that messages and saves do not share them', () => {
    const sharing: AnyProtocol = {
      ...(countingProtocol as AnyProtocol),
      schema: { ...countingProtocol.schema, durable: anything } as never,
      ...onAdd((node, message, _from, ctx) => {
        node.names = message.names
        ctx.save({ names: node.names })
      }),
    }
    const context = new StepContext<any>(n1, new MemberList([n1, n2!]))
    const names = new Set(['Ana'])
    const message = { type: 'message', from: n2, message: { type: 'add', names } } as never
    const node: any = strictStep(sharing, strictStep(sharing, undefined, start as never, context), message, context)
    const [save] = context.effects as any[]
    node.names.add('Ben')
    expect([names.size, save.durable.names.size]).toEqual([1, 1])
  })

  test('loads saved state with the same ordering and validation as a real peer', () => {
    const restart = (durable: Set<number>) => {
      const protocol = {
        ...countingProtocol,
        schema: { ...countingProtocol.schema, durable: setOf(uint) },
        start: (_ctx: unknown, saved: Set<number>) => ({ order: [...saved] }),
      } as unknown as AnyProtocol
      return strictStep(protocol, undefined, { ...start, durable } as never, new StepContext(n1, new MemberList([n1])))
    }
    expect(restart(new Set([2, 1]))).toEqual({ order: [1, 2] })
    expect(() => restart(new Set([uintMax + 1]))).toThrow('counting.durable.0: expected uint')
  })

  test('detects a response to a request from before a restart', () => {
    const late = { onJobDone: { prove: (_node: any, _result: any, ctx: any) => ctx.respond(2, true) } }
    expect(cheat(late as never, prove(2), proven)).not.toThrow()
    expect(cheat(late as never, prove(2), start, proven)).toThrow('request 2 must be pending to be answered')
  })
})

/** A shape with no opinion, for cheats about what is saved. */
const anything = { ...countingProtocol.schema.durable, check: (value: unknown) => value } as never

test.each([-1, Number.NaN, undefined])('rejects a timer delay of %s even outside strict mode', delayMs => {
  const context = new StepContext<CountingSchema>(n1, new MemberList([n1]))
  expect(() => context.setTimer({ type: 'tick', round: 1 }, delayMs!)).toThrow('a delay of zero or more')
})

test('the delay of a timer is rounded up to whole milliseconds', () => {
  const context = new StepContext<CountingSchema>(n1, new MemberList([n1]))
  context.effects = []
  context.setTimer({ type: 'tick', round: 1 }, 100 / 3)
  expect(context.effects).toMatchObject([{ delayMs: 34 }])
})
