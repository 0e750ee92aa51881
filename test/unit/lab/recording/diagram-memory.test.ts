// Checks that a diagram's memory at a position does not depend on how that position was reached.

import { expect, test } from 'vitest'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import type { ProtocolDiagram } from '../../../../src/lab/protocol-diagram.ts'
import { DiagramMemory } from '../../../../src/lab/recording/diagram-memory.ts'

const length = 3_500
const events = Array.from({ length }, (_, index) => ({ type: 'fault', index }) as unknown as TraceEvent)
const sumOfIndices: ProtocolDiagram<any, any, { sum: number }> = {
  draw: () => ({ node: () => ({}) }),
  memory: () => ({ sum: 0 }),
  observe(memory, { index }) {
    memory.sum += index
  },
}

test.each([
  ['forwards', [0, 1, 2, 1_000, 1_001, 3_500]],
  ['backwards', [3_500, 2_999, 1_000, 999, 1, 0]],
  ['far ahead after going back', [3_500, 10, 3_400, 10, 1_500]],
])('reflects all events up to the position when seeking %s', (_, positions) => {
  const memory = new DiagramMemory(sumOfIndices, events)
  const sumBelow = (end: number) => (end === 0 ? 0 : (end * (end - 1)) / 2)
  for (const position of positions) expect(memory.at(position)).toEqual({ sum: sumBelow(position) })
})

test('seeking backward does not replay every event', () => {
  let observedCount = 0
  const counting = { ...sumOfIndices, observe: () => void observedCount++ }
  const memory = new DiagramMemory(counting, events)
  memory.at(length)
  expect(observedCount).toBe(length)
  memory.at(length - 1)
  expect(observedCount).toBeLessThan(length + 1_000)
})
