// Random operations on the queue give the same results as on a sorted list.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { EventQueue, type QueuedEvent } from '../../../../src/engine/simulator/event-queue.ts'
import { repetitions } from '../../../support/tiers.ts'

const eventAt = (atUs: number): QueuedEvent => ({ atUs, sequence: 0, isPending: false })

describe('the event queue', () => {
  test('returns events in the order of a sorted list', () => {
    const time = fc.oneof(fc.nat(20), fc.nat(2_000), fc.nat(2 ** 50))
    const operation = fc.oneof(
      { weight: 5, arbitrary: fc.record({ push: time }) },
      { weight: 1, arbitrary: fc.record({ pushFirst: time }) },
      { weight: 2, arbitrary: fc.constant('pop' as const) },
      { weight: 3, arbitrary: fc.record({ cancel: fc.nat() }) },
    )
    fc.assert(
      fc.property(fc.array(operation, { maxLength: 600, size: 'max' }), operations => {
        const queue = new EventQueue<QueuedEvent>()
        const pushed: QueuedEvent[] = []
        let list: QueuedEvent[] = []
        for (const operation of operations) {
          if (operation === 'pop') expect(queue.pop()).toBe(list.shift())
          else if ('cancel' in operation) {
            const event = pushed[operation.cancel % pushed.length]
            if (event !== undefined) queue.cancel(event)
            list = list.filter(other => other !== event)
          } else {
            const isFirst = 'pushFirst' in operation
            const event = eventAt(isFirst ? operation.pushFirst : operation.push)
            pushed.push(event)
            if (isFirst) queue.pushFirst(event)
            else queue.push(event)
            expect(event.sequence < 0).toBe(isFirst)
            list = [...list, event].sort((left, right) => left.atUs - right.atUs || left.sequence - right.sequence)
          }
          expect(queue.length).toBe(list.length)
          expect(queue.nextUs).toBe(list[0]?.atUs ?? Infinity)
          if (list.length > 0) expect(queue.pop(list[0]!.atUs - 1)).toBeUndefined()
        }
        expect(new Set(queue.pending)).toEqual(new Set(list))
        for (const event of list) expect(queue.pop()).toBe(event)
        expect(queue.pop()).toBeUndefined()
      }),
      { numRuns: repetitions(100) },
    )
  })

  test('does not keep events that were canceled', () => {
    const queue = new EventQueue<QueuedEvent>()
    for (let index = 0; index < 10_000; index++) {
      const event = eventAt(1_000_000 + index)
      queue.push(event)
      queue.cancel(event)
      queue.cancel(event)
    }
    expect(queue.length).toBe(0)
    expect(queue.pop()).toBeUndefined()
  })
})
