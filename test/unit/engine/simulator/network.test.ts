// Checks that delay, loss, duplication and reordering have the configured distributions. The tests use many messages
// over one link.

import { describe, expect, test } from 'vitest'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import {
  type CountingStep,
  type CountingTraceEvent,
  countingCluster,
  deliveries,
  forwardingProtocol,
  n1,
  n2,
  n3,
  sendMany,
  totalsOf,
} from './counting-cluster.ts'

const count = 2_000
const from0 = (...faults: readonly Fault[]) => ({ script: faults.map(fault => ({ atMs: 0, fault })) })
const everyone = { from: null, to: null }
const rising = (numbers: readonly number[]) => [...numbers].sort((left, right) => left - right)

describe('a message', () => {
  test('has a delay that is uniformly distributed between the bounds', () => {
    const heard = sendMany(count, from0({ type: 'delay', lowMs: 10, highMs: 30, ...everyone }))
    const travelled = deliveries(heard).map(step => step.atMs - heard[step.cause!]!.atMs)
    expect(travelled.length).toBe(count)
    expect(Math.min(...travelled)).toBeGreaterThanOrEqual(10)
    expect(Math.max(...travelled)).toBeLessThanOrEqual(30)
    const mean = travelled.reduce((sum, ms) => sum + ms, 0) / count
    // The standard error of the mean is 20 / sqrt(12 * 2000) = 0.13 ms.
    expect(Math.abs(mean - 20)).toBeLessThan(4 * 0.13)
  })

  test('is lost with the configured probability, and the trace has the reason', () => {
    const heard = sendMany(count, from0({ type: 'loss', perMille: 300, ...everyone }))
    const lost = heard.filter(event => event.type === 'lost')
    expect(lost.length + deliveries(heard).length).toBe(count)
    // The standard deviation is 20.5.
    expect(Math.abs(lost.length - 600)).toBeLessThan(4 * 20.5)
    expect(lost[0]).toMatchObject({ from: n1, to: n2, reason: 'loss' })
    expect(heard[lost[0]!.cause!]).toMatchObject({ type: 'step', node: n1 })
  })

  test('is duplicated with the configured probability', () => {
    const numbers = totalsOf(deliveries(sendMany(count, from0({ type: 'duplicate', perMille: 200, ...everyone }))))
    expect(new Set(numbers).size).toBe(count)
    // The standard deviation is 17.9.
    expect(Math.abs(numbers.length - count - 400)).toBeLessThan(4 * 17.9)
  })

  test('can be overtaken on a network that reorders', () => {
    const calm = totalsOf(deliveries(sendMany(200, from0({ type: 'delay', lowMs: 5, highMs: 5, ...everyone }))))
    expect(calm).toEqual(rising(calm))
    const script = from0(
      { type: 'delay', lowMs: 5, highMs: 5, ...everyone },
      { type: 'reorder', perMille: 100, byMs: 50, ...everyone },
    )
    const reordered = totalsOf(deliveries(sendMany(200, script)))
    expect(reordered).not.toEqual(rising(reordered))
    expect(rising(reordered)).toEqual(calm)
  })

  test('is never overtaken on FIFO links', () => {
    const wild = { type: 'delay', lowMs: 1, highMs: 100, ...everyone } as const
    const free = totalsOf(deliveries(sendMany(200, from0(wild))))
    expect(free).not.toEqual(rising(free))
    const kept = totalsOf(deliveries(sendMany(200, from0(wild, { type: 'order', isKept: true }))))
    expect(kept).toEqual(rising(kept))
  })

  test('waits for earlier messages on a link of limited bandwidth', () => {
    const steady = { type: 'delay', lowMs: 1, highMs: 1, ...everyone } as const
    const heard = sendMany(100, {
      ...from0(steady, { type: 'bandwidth', bytesPerMs: 1 }),
    })
    const steps = deliveries(heard)
    // Two bytes each, one sent every millisecond, one byte out every millisecond.
    expect(steps[0]!.atMs).toBe(1 + 2 + 1)
    expect(steps[99]!.atMs).toBe(1 + 200 + 1)
  })
})

describe('a cut', () => {
  test('affects one direction only', () => {
    const [there, back] = exchange({ type: 'cut', from: n1, to: n2 })
    expect([there, back]).toEqual([false, true])
  })

  test('is only repaired by a mend of the same direction', () => {
    expect(exchange({ type: 'cut', from: n1, to: n2 }, { type: 'mend', from: n2, to: n1 })[0]).toBe(false)
    expect(exchange({ type: 'cut', from: n1, to: n2 }, { type: 'mend', from: n1, to: n2 })[0]).toBe(true)
  })

  test('can affect all links from a node, or all links to it', () => {
    expect(exchange({ type: 'cut', from: n1, to: null })).toEqual([false, true])
    expect(exchange({ type: 'cut', from: null, to: n1 })).toEqual([true, false])
    expect(exchange({ type: 'cut', from: null, to: null })).toEqual([false, false])
  })
})

describe('a partition', () => {
  test('separates its groups, and isolates members without a group', () => {
    expect(exchange({ type: 'partition', groups: [[n1, n2], [n3]] })).toEqual([true, true])
    expect(exchange({ type: 'partition', groups: [[n1], [n2, n3]] })).toEqual([false, false])
    expect(exchange({ type: 'partition', groups: [[n1, n3]] })).toEqual([false, false])
    expect(exchange({ type: 'partition', groups: [] })).toEqual([false, false])
  })

  test('affects messages when they are sent, not when they arrive', () => {
    const cut = { atMs: 20, fault: { type: 'partition', groups: [[n1], [n2]] } } as const
    const slow = { atMs: 0, fault: { type: 'delay', lowMs: 10, highMs: 10, ...everyone } } as const
    const heard = sendMany(40, { script: [slow, cut] })
    // One message per millisecond: those sent in milliseconds 1 to 19 arrive, the last ones after the partition began.
    expect(totalsOf(deliveries(heard))).toEqual(Array.from({ length: 19 }, (_, index) => index + 1))
    expect(deliveries(heard).at(-1)!.atMs).toBe(29)
  })

  test('ends with a heal, which also resets loss, delay and cuts', () => {
    expect(
      exchange(
        { type: 'partition', groups: [] },
        { type: 'cut', ...everyone },
        { type: 'loss', perMille: 1000, ...everyone },
        { type: 'heal' },
      ),
    ).toEqual([true, true])
  })

  test('leaves the largest group of running members as the liveness core', () => {
    const { simulator } = countingCluster({ members: 5 })
    simulator.runTo(1)
    expect(simulator.livenessCore.length).toBe(5)
    const [, , , n4, n5] = simulator.members
    simulator.injectFault({
      type: 'partition',
      groups: [
        [n1, n2],
        [n3, n4!, n5!],
      ],
    })
    expect(simulator.livenessCore).toEqual([n3, n4, n5])
    simulator.injectFault({ type: 'crash', node: n3, disk: 'synced' })
    simulator.injectFault({ type: 'pause', node: n4! })
    expect(simulator.livenessCore).toEqual([n1, n2])
  })
})

describe('a message to a node that is not running', () => {
  test.each<[Fault, 'down' | 'gone']>([
    [{ type: 'crash', node: n2, disk: 'synced' }, 'down'],
    [{ type: 'leave', node: n2 }, 'gone'],
  ])('is lost after %o, and the trace has the reason', (fault, reason) => {
    const heard = sendMany(1, from0(fault))
    expect(heard.filter(({ type }) => type === 'lost')).toMatchObject([{ from: n1, to: n2, reason }])
  })

  test('is lost if it arrived while the node was paused, and the node crashed before it resumed', () => {
    const script = [
      { atMs: 1, fault: { type: 'pause', node: n2 } },
      { atMs: 1_000, fault: { type: 'crash', node: n2, disk: 'synced' } },
    ] as const
    const lost = sendMany(1, { script }).filter(({ type }) => type === 'lost')
    expect(lost).toMatchObject([{ atMs: 1_000, from: n1, to: n2, reason: 'down' }])
  })
})

/** Whether messages from n1 reach n2 and the reverse, after these faults. */
function exchange(...faults: readonly Fault[]): [there: boolean, back: boolean] {
  const heard: CountingTraceEvent[] = []
  for (const [from, to] of [
    [n1, n2],
    [n2, n1],
  ] as const) {
    const { simulator, heard: here } = countingCluster({ ...from0(...faults), protocol: forwardingProtocol(from, to) })
    simulator.runTo(10)
    simulator.request(from, { type: 'add', amount: 1 })
    simulator.runTo(1_000)
    heard.push(...here)
  }
  const reached = new Set(deliveries(heard).map((step: CountingStep) => step.node))
  return [reached.has(n2), reached.has(n1)]
}
