// Checks that the verdicts at each position reflect only the events up to that position.

import { expect, test } from 'vitest'
import { propertiesFor } from '../../../src/engine/checkers/properties/property.ts'
import { toText } from '../../../src/engine/core/text.ts'
import type { ClusterView } from '../../../src/engine/trace/cluster-interface.ts'
import type { TraceEvent } from '../../../src/engine/trace/event.ts'
import { PropertyVerdicts } from '../../../src/lab/property-verdicts.ts'
import ping from '../../../src/protocols/ping/lab.ts'

const { safety, liveness, reachability } = propertiesFor<any, any>()
const cluster: ClusterView<unknown> = {
  members: [],
  livenessCore: [],
  nowMs: 0,
  node: () => undefined,
  isHonest: () => true,
}
const memory = () => ({ heard: 0 })
const breaksAt3 = safety({
  id: 'first',
  description: 'a',
  memory,
  check: (_, { index }) => index !== 3 || 'it was the third',
})
const reachedAt1 = reachability({ id: 'second', description: 'b', memory, check: (_, { index }) => index === 1 })
const countsFive = liveness({
  id: 'third',
  description: 'c',
  memory,
  observe: memory => void memory.heard++,
  check: ({ heard }) => heard === 5 || `heard ${heard}`,
})

function propertyVerdictsAfter(length: number, { isOver = false, isSimulated = true } = {}): PropertyVerdicts {
  const properties = [breaksAt3, reachedAt1, countsFive]
  const propertyVerdicts = new PropertyVerdicts({
    lab: { ...ping, properties },
    cluster,
    protocolOptions: {},
    isSimulated,
    isOver: () => isOver,
  })
  for (let index = 0; index < length; index++)
    propertyVerdicts.observe({
      type: 'fault',
      index,
      atMs: index,
      cause: null,
      fault: { type: 'heal' },
    } satisfies TraceEvent)
  return propertyVerdicts
}

const wordsAt = (propertyVerdicts: PropertyVerdicts, position: number) =>
  propertyVerdicts.reportsAt(position).map(({ verdict }) => verdict.type)

test('a verdict is known from the event that decided it', () => {
  const propertyVerdicts = propertyVerdictsAfter(5)
  expect(wordsAt(propertyVerdicts, 1)).toEqual(['holds', 'unknown', 'unknown'])
  expect(wordsAt(propertyVerdicts, 2)).toEqual(['holds', 'holds', 'unknown'])
  expect(wordsAt(propertyVerdicts, 3)).toEqual(['holds', 'holds', 'unknown'])
  expect(wordsAt(propertyVerdicts, 4)).toEqual(['violated', 'holds', 'unknown'])
})

test('liveness is decided only at the end, and again if the run is extended', () => {
  const propertyVerdicts = propertyVerdictsAfter(4, { isOver: true })
  expect(propertyVerdicts.reportsAt(4)[2]!.verdict).toEqual({
    type: 'violated',
    explanation: toText('heard 4'),
    at: null,
  })
  propertyVerdicts.observe({ type: 'fault', index: 4, atMs: 4, cause: null, fault: { type: 'heal' } })
  expect(wordsAt(propertyVerdicts, 5)).toEqual(['violated', 'holds', 'holds'])
  expect(wordsAt(propertyVerdicts, 4)).toEqual(['violated', 'holds', 'unknown'])
})

test('a live run never violates liveness, because its machines may just be slow', () => {
  const propertyVerdicts = propertyVerdictsAfter(4, { isOver: true, isSimulated: false })
  expect(propertyVerdicts.reportsAt(4)[2]!.verdict).toEqual({ type: 'unknown', reason: 'heard 4' })
  expect(wordsAt(propertyVerdicts, 4)).toEqual(['violated', 'holds', 'unknown'])
})

test('a run checked in slices has final verdicts only after the last slice', () => {
  const checkedAtEnd = safety({
    id: 'first',
    description: 'a',
    check: () => true,
    *atEnd() {
      yield
      return { type: 'violated', evidence: null, explanation: toText('no order') }
    },
  })
  const propertyVerdicts = new PropertyVerdicts({
    lab: { ...ping, properties: [checkedAtEnd] },
    cluster,
    protocolOptions: {},
    isSimulated: false,
    isOver: () => true,
  })
  const verdict = () => [propertyVerdicts.isFinalAt(0), wordsAt(propertyVerdicts, 0)]
  const check = propertyVerdicts.checkAtEnd()
  expect(check.next().done).toBe(false)
  expect(verdict()).toEqual([false, ['holds']])
  expect(check.next().done).toBe(true)
  expect(verdict()).toEqual([true, ['violated']])
})
