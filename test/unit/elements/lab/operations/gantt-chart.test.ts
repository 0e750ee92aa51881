// Layout of the Gantt chart: limits, scale, and the unexplained operation in view.

import { describe, expect, test } from 'vitest'
import {
  clientsShownMax,
  ganttChartLayoutOf,
  operationsShownMax,
  tickIntervalMs,
} from '../../../../../src/elements/lab/operations/gantt-chart.ts'
import { operationStatusOf, operationText } from '../../../../../src/elements/lab/operations/operation-text.ts'
import { LocalizedFormatter } from '../../../../../src/lab/localized-formatter.ts'
import type { RecordedOperation } from '../../../../../src/lab/recording/client-operations.ts'
import { createTranslator } from '../../../../../src/locales/translator.ts'

const operation = (index: number, client = `c${index % 3}`): RecordedOperation => ({
  client,
  operation: { f: 'get', key: 'x', value: null },
  invocation: { index: 2 * index, atMs: 10 * index },
  completion: { index: 2 * index + 1, atMs: 10 * index + 4, outcome: { type: 'answered', response: 'a b' } },
})
const many = Array.from({ length: 1_000 }, (_, index) => operation(index))
const here = { atMs: 10_000, widthLeast: 500, unexplainedIndex: null }

describe('with many operations', () => {
  test('the latest are drawn', () => {
    const drawn = ganttChartLayoutOf(many, here)
    expect([drawn.firstIndex, drawn.operations]).toEqual([1_000 - operationsShownMax, many.slice(-operationsShownMax)])
  })

  test.each([0, 7, 500, 999])('operation %i is drawn if it is the unexplained one', unexplainedIndex => {
    const drawn = ganttChartLayoutOf(many, { ...here, unexplainedIndex })
    expect(drawn.operations[unexplainedIndex - drawn.firstIndex]).toBe(many[unexplainedIndex])
    expect(drawn.operations).toHaveLength(operationsShownMax)
  })

  test('the number of client rows is limited, and they are in natural order', () => {
    const clients = Array.from({ length: 100 }, (_, index) => operation(index, `c${100 - index}`))
    const drawn = ganttChartLayoutOf(clients, here)
    expect(drawn.clients).toHaveLength(clientsShownMax)
    expect(drawn.clients.slice(0, 3)).toEqual(['c1', 'c2', 'c3'])
  })
})

test.each([1, 360, 1_400])('at %i pixels, all operations fit inside a chart of bounded width', width => {
  for (const count of [1, 2, 30, 1_000]) {
    const drawn = ganttChartLayoutOf(many.slice(0, count), {
      atMs: 10 * count,
      widthLeast: width,
      unexplainedIndex: null,
    })
    expect(drawn.width).toBeLessThan(13_000)
    for (const { completion } of drawn.operations)
      expect((completion!.atMs - drawn.fromMs) * drawn.pixelsPerMs).toBeLessThan(drawn.width)
  }
})

test('tick intervals are 1, 2 or 5 times a power of ten', () => {
  expect([0.3, 1, 1.5, 3, 7, 90, 0].map(tickIntervalMs)).toEqual([0.5, 1, 2, 5, 10, 100, 0.001])
})

test('the text of an operation includes its answer, if it has one', () => {
  const answered = operation(0)
  const formatter = new LocalizedFormatter({ get: 'read' }, createTranslator('es', { read: 'leer' }))
  expect(operationText(answered, formatter)).toBe('leer x → “a b”')
  expect([
    operationText({ ...answered, completion: null }, formatter),
    operationStatusOf({ ...answered, completion: null }),
  ]).toEqual(['leer x', 'waiting'])
})
