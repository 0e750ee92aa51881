// Checks that timers run on the node's own clock and respect crashes and pauses. The tests use a node that sets timers
// on request.

import { describe, expect, test } from 'vitest'
import type { Protocol } from '../../../../src/engine/core/protocol.ts'
import type { Outcome } from '../../../../src/engine/core/request-outcome.ts'
import { bool, record, uint } from '../../../../src/engine/core/schema.ts'
import { strictStep } from '../../../../src/engine/core/strict-step.ts'
import { Simulator } from '../../../../src/engine/simulator/simulator.ts'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import { type CountingSimulator, countingCluster, n1, n2, quietCountingProtocol } from './counting-cluster.ts'

describe('a timer', () => {
  test('fires once, after its delay', () => {
    expect(alarms([{ atMs: 0, does: 'set', round: 1, delayMs: 50 }])).toEqual([[50, 1]])
  })

  test('fires only at its new time when reset, whether earlier or later', () => {
    expect(
      alarms([
        { atMs: 0, does: 'set', round: 1, delayMs: 50 },
        { atMs: 20, does: 'set', round: 1, delayMs: 50 },
      ]),
    ).toEqual([[70, 1]])
    expect(
      alarms([
        { atMs: 0, does: 'set', round: 1, delayMs: 50 },
        { atMs: 20, does: 'set', round: 1, delayMs: 10 },
      ]),
    ).toEqual([[30, 1]])
  })

  test('is attributed to the step that last set it', () => {
    const simulator = new Simulator({ protocol: alarmClock, members: 1, seed: 1, step: strictStep })
    const steps: TraceEvent[] = []
    simulator.watch(event => void (event.type === 'step' && steps.push(event)))
    for (const atMs of [0, 20])
      simulator.callAt(atMs, () => void simulator.request(n1, { type: 'set', round: 1, delayMs: 50 }))
    simulator.runTo(100)
    const [, , second, alarm] = steps
    expect(alarm).toMatchObject({ input: { type: 'timer' }, cause: second!.index })
  })

  test('with different fields is a different timer', () => {
    expect(
      alarms([
        { atMs: 0, does: 'set', round: 1, delayMs: 50 },
        { atMs: 0, does: 'set', round: 2, delayMs: 40 },
      ]),
    ).toEqual([
      [40, 2],
      [50, 1],
    ])
  })

  test('that is canceled by an equal value never fires', () => {
    expect(
      alarms([
        { atMs: 0, does: 'set', round: 1, delayMs: 50 },
        { atMs: 20, does: 'cancel', round: 1 },
      ]),
    ).toEqual([])
    expect(
      alarms([
        { atMs: 0, does: 'set', round: 1, delayMs: 50 },
        { atMs: 20, does: 'cancel', round: 2 },
      ]),
    ).toEqual([[50, 1]])
  })

  test('that was canceled and set again fires at its new time only', () => {
    expect(
      alarms([
        { atMs: 0, does: 'set', round: 1, delayMs: 50 },
        { atMs: 10, does: 'cancel', round: 1 },
        { atMs: 20, does: 'set', round: 1, delayMs: 100 },
      ]),
    ).toEqual([[120, 1]])
  })

  test('runs on the clock of its node, with its drift', () => {
    const fast = { type: 'drift', node: n1, perMillion: 250_000 } as const
    expect(alarms([{ atMs: 0, does: 'set', round: 1, delayMs: 50 }], simulator => simulator.injectFault(fast))).toEqual(
      [[40, 1]],
    )
  })

  test('is canceled by a crash', () => {
    const reboot = (simulator: AlarmCluster) => {
      simulator.callAt(20, () => simulator.injectFault({ type: 'crash', node: n1, disk: 'synced' }))
      simulator.callAt(30, () => simulator.injectFault({ type: 'restart', node: n1 }))
    }
    expect(alarms([{ atMs: 0, does: 'set', round: 1, delayMs: 50 }], reboot)).toEqual([])
  })

  test('does not jump the queue if it expires as a slow step ends', () => {
    const slow = (simulator: AlarmCluster) =>
      simulator.callAt(10, () => simulator.injectFault({ type: 'slow', node: n1, byMs: 20 }))
    const set = { atMs: 0, does: 'set', round: 1, delayMs: 50 } as const
    const other = { atMs: 30, does: 'set', round: 2, delayMs: 500 } as const
    expect(alarms([set, other, { atMs: 31, does: 'cancel', round: 1 }], slow)).toEqual([[50 + 500 + 20, 2]])
  })

  test('that falls due during a pause can still be canceled by an earlier input', () => {
    const sleep = (simulator: AlarmCluster) => {
      simulator.callAt(10, () => simulator.injectFault({ type: 'pause', node: n1 }))
      simulator.callAt(100, () => simulator.injectFault({ type: 'resume', node: n1 }))
    }
    const set = { atMs: 0, does: 'set', round: 1, delayMs: 50 } as const
    expect(alarms([set], sleep)).toEqual([[100, 1]])
    expect(alarms([set, { atMs: 20, does: 'cancel', round: 1 }], sleep)).toEqual([])
    expect(alarms([set, { atMs: 20, does: 'set', round: 1, delayMs: 7 }], sleep)).toEqual([[107, 1]])
  })
})

describe('a clock', () => {
  const reads = (...faults: readonly Parameters<CountingSimulator['injectFault']>[0][]) => {
    const { simulator } = countingCluster({
      protocol: {
        ...quietCountingProtocol,
        onRequest: { ...quietCountingProtocol.onRequest, add: (_n, _a, t, ctx) => ctx.respond(t, ctx.nowMs) },
      },
    })
    simulator.callAt(1_000, () => {
      for (const fault of faults) simulator.injectFault(fault)
    })
    let read: Outcome | null = null
    simulator.callAt(3_000, () => simulator.request(n1, { type: 'add', amount: 1 }, outcome => (read = outcome)))
    simulator.runTo(4_000)
    return read
  }

  test('returns the milliseconds since the start of the run', () =>
    expect(reads()).toEqual({ type: 'answered', response: 3_000 }))
  test('can be skewed', () =>
    expect(reads({ type: 'skew', node: n1, byMs: 500 })).toEqual({ type: 'answered', response: 3_500 }))
  test('can drift', () =>
    expect(reads({ type: 'drift', node: n1, perMillion: 100_000 })).toEqual({ type: 'answered', response: 3_200 }))
  test('is not affected by faults of another clock', () =>
    expect(reads({ type: 'skew', node: n2, byMs: 500 })).toEqual({ type: 'answered', response: 3_000 }))
})

const alarmWords = {
  messages: {},
  timers: { alarm: { round: uint } },
  requests: {
    set: { request: { round: uint, delayMs: uint }, response: bool },
    cancel: { request: { round: uint }, response: bool },
  },
  events: {},
  durable: record({}),
} as const
type AlarmNode = { readonly rung: unknown[] }
type AlarmCluster = Simulator<typeof alarmWords, AlarmNode>

/** A protocol that sets and cancels timers on request. */
const alarmClock: Protocol<typeof alarmWords, AlarmNode> = {
  name: 'alarm-clock',
  schema: alarmWords,
  start: () => ({ rung: [] }),
  onMessage: {},
  onTimer: { alarm: () => {} },
  onRequest: {
    set(_node, { round, delayMs }, requestId, ctx) {
      ctx.setTimer({ type: 'alarm', round }, delayMs)
      ctx.respond(requestId, true)
    },
    cancel(_node, { round }, requestId, ctx) {
      ctx.cancelTimer({ type: 'alarm', round })
      ctx.respond(requestId, true)
    },
  },
}

type Order =
  | { readonly atMs: number; readonly does: 'set'; readonly round: number; readonly delayMs: number }
  | { readonly atMs: number; readonly does: 'cancel'; readonly round: number }

/** The timers that fired, each with its time. */
function alarms(orders: readonly Order[], first: (simulator: AlarmCluster) => void = () => {}): [number, number][] {
  const simulator = new Simulator({ protocol: alarmClock, members: 1, seed: 1, step: strictStep })
  const rung: [number, number][] = []
  simulator.watch(({ type, atMs, input }: any) => {
    if (type === 'step' && input.type === 'timer') rung.push([atMs, input.timer.round])
  })
  first(simulator)
  for (const order of orders) {
    const { round } = order
    const request = order.does === 'set' ? { type: 'set', round, delayMs: order.delayMs } : { type: 'cancel', round }
    simulator.callAt(order.atMs, () => void simulator.request(n1, request as never))
  }
  simulator.runTo(1_000)
  return rung
}

test('the duration of a job is rounded up to whole milliseconds', () => {
  const jobs = { prove: { run: () => true, durationMs: () => 1.2345 } }
  const simulator = new Simulator({ protocol: { ...quietCountingProtocol, jobs }, members: 1, seed: 1 })
  const doneMs: number[] = []
  simulator.watch(event => void (event.type === 'step' && event.input.type === 'done' && doneMs.push(event.atMs)))
  simulator.runTo(5)
  simulator.request(simulator.members[0]!, { type: 'prove', text: '' })
  simulator.runTo(9)
  expect(doneMs).toEqual([7])
})
