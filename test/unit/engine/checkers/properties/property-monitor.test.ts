// Checks that each property gets its verdict as soon as it is known, using a synthetic run.

import { describe, expect, test } from 'vitest'
import { emitted } from '../../../../../src/engine/checkers/properties/completed-step.ts'
import { type Property, propertiesFor } from '../../../../../src/engine/checkers/properties/property.ts'
import { PropertyMonitor } from '../../../../../src/engine/checkers/properties/property-monitor.ts'
import type { Sliced } from '../../../../../src/engine/checkers/time-slicing.ts'
import { holds, unknown, type Verdict } from '../../../../../src/engine/checkers/verdict.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { Effect } from '../../../../../src/engine/core/protocol.ts'
import { toText } from '../../../../../src/engine/core/text.ts'
import type { ClusterView } from '../../../../../src/engine/trace/cluster-interface.ts'
import type { TraceEvent } from '../../../../../src/engine/trace/event.ts'

const { safety, safetyAfterStep, liveness, reachability, reachabilityAfterStep } = propertiesFor<any, any>()
const base = { id: 'first', description: 'It is so.', memory: () => ({ count: 0 }) }
const cluster: ClusterView<unknown> = {
  members: [],
  livenessCore: [],
  nowMs: 0,
  node: () => undefined,
  isHonest: () => true,
}
const traceEvent = (index: number): TraceEvent => ({
  type: 'fault',
  index,
  atMs: index,
  cause: null,
  fault: { type: 'heal' },
})

function* decided(verdict: Verdict<unknown>): Sliced<Verdict<unknown>> {
  yield
  return verdict
}

const violated = (explanation: string): Verdict<unknown> => ({
  type: 'violated',
  evidence: null,
  explanation: toText(explanation),
})

/** Of a run of five events. */
function monitored(property: Property) {
  const monitor = new PropertyMonitor([property], cluster, {})
  for (let index = 0; index < 5; index++) monitor.observe(traceEvent(index))
  return { firstViolatedProperty: monitor.firstViolatedProperty, verdict: monitor.finalReports()[0]!.verdict }
}

describe('a safety property', () => {
  const violatedAt = (index: number) =>
    safety({ ...base, check: (_memory, event) => event.index < index || `event ${event.index}` })

  test('holds if no event violates it', () => {
    expect(monitored(violatedAt(9))).toEqual({ firstViolatedProperty: null, verdict: { type: 'holds' } })
  })

  test('reports the first violating event', () => {
    const { firstViolatedProperty, verdict } = monitored(violatedAt(2))
    expect(verdict).toEqual({ type: 'violated', explanation: toText('event 2'), at: 2 })
    expect(firstViolatedProperty).toEqual({ id: 'first', description: 'It is so.', type: 'safety', verdict })
  })

  test.each<[Verdict<unknown>, object]>([
    [holds, holds],
    [
      violated('the history has no order'),
      { type: 'violated', explanation: toText('the history has no order'), at: null },
    ],
    [unknown('the memory ran out'), unknown('the memory ran out')],
  ])('may have a final check that returns %j', (atEnd, verdict) => {
    expect(monitored(safety({ ...base, check: () => true, atEnd: () => decided(atEnd) })).verdict).toEqual(verdict)
  })

  test('ignores the completion of a save that never began', () => {
    const monitor = new PropertyMonitor([safetyAfterStep({ ...base, check: () => 'checked' })], cluster, {})
    monitor.observe({ type: 'synced', index: 0, atMs: 0, cause: null, node: peerId('n1') })
    expect(monitor.firstViolatedProperty).toBeNull()
  })

  test('stays violated regardless of the final check', () => {
    const property = safety({ ...base, check: () => 'at once', atEnd: () => decided(holds) })
    expect(monitored(property).verdict).toMatchObject({ type: 'violated', at: 0 })
  })
})

describe('a liveness property', () => {
  const counts = (expected: number) =>
    liveness({
      ...base,
      observe: memory => void memory.count++,
      check: memory => memory.count === expected || `counted ${memory.count}`,
    })

  test('observes every event and is checked at the end', () => {
    expect(monitored(counts(5))).toEqual({ firstViolatedProperty: null, verdict: { type: 'holds' } })
    const verdict = { type: 'violated', explanation: toText('counted 5'), at: null }
    expect(monitored(counts(4))).toEqual({ firstViolatedProperty: null, verdict })
  })

  test('has separate memory in each monitor', () => {
    const property = counts(5)
    expect([monitored(property).verdict.type, monitored(property).verdict.type]).toEqual(['holds', 'holds'])
  })
})

describe('a reachability property', () => {
  const reachedAt = (index: number) => reachability({ ...base, check: (_memory, event) => event.index === index })

  test('holds once reached, and reports where', () => {
    expect(monitored(reachedAt(3)).verdict).toEqual({ type: 'holds', at: 3 })
  })

  test('is unknown if this run does not reach it', () => {
    expect(monitored(reachedAt(9)).verdict).toEqual({ type: 'unknown', reason: 'not reached in this run' })
  })
})

test('interim reports: `always` properties hold so far, the others are undecided', () => {
  const properties = [
    safety({ ...base, check: () => true, atEnd: () => decided(violated('no order')) }),
    liveness({ ...base, check: () => true }),
    reachability({ ...base, check: () => false }),
  ]
  expect(new PropertyMonitor(properties, cluster, {}).interimReports.map(({ verdict }) => verdict)).toEqual([
    { type: 'holds' },
    { type: 'unknown', reason: 'checked at the end of the run' },
    { type: 'unknown', reason: 'not reached yet' },
  ])
})

test('final reports leave property memory unchanged, so the run can continue', () => {
  const property = liveness({ ...base, check: memory => ++memory.count === 1 || `counted ${memory.count}` })
  const monitor = new PropertyMonitor([property], cluster, {})
  expect(monitor.finalReports()[0]!.verdict).toEqual({ type: 'holds' })
  expect(monitor.finalReports()[0]!.verdict).toEqual({ type: 'holds' })
})

describe('a property that checks completed steps', () => {
  const n1 = peerId('n1')
  const step: TraceEvent = {
    type: 'step',
    index: 0,
    atMs: 0,
    cause: null,
    node: n1,
    input: { type: 'peers', peers: [] },
    effects: [{ type: 'emit', event: { type: 'elected' } }],
  }
  const savingStep: TraceEvent = { ...step, isSaving: true }
  const synced: TraceEvent = { type: 'synced', index: 2, atMs: 2, cause: 0, node: n1 }
  const crash: TraceEvent = { ...traceEvent(1), type: 'fault', fault: { type: 'crash', node: n1, disk: 'unsynced' } }
  const isElected = (effects: readonly Effect<any>[]) => emitted(effects, 'elected').length > 0
  const properties = [
    safetyAfterStep({ ...base, check: (_memory, { peer, effects }) => !isElected(effects) || `${peer} is elected` }),
    reachabilityAfterStep({ ...base, check: (_memory, { effects }) => isElected(effects) }),
  ]
  const verdictsAfter = (events: readonly TraceEvent[], { isHonest = true } = {}) => {
    const view = { ...cluster, node: () => ({}), isHonest: () => isHonest }
    const monitor = new PropertyMonitor(properties, view, {})
    for (const event of events) monitor.observe(event)
    return monitor.finalReports().map(({ verdict }) => verdict.type)
  }
  const [unseen, seen] = [
    ['holds', 'unknown'],
    ['violated', 'holds'],
  ]

  test('sees a step only once its save is durable', () => {
    expect(verdictsAfter([savingStep])).toEqual(unseen)
    expect(verdictsAfter([savingStep, synced])).toEqual(seen)
  })

  test('sees a step immediately if it does not save', () => {
    expect(verdictsAfter([step])).toEqual(seen)
  })

  test('never sees a step whose node crashes before its save is on disk', () => {
    expect(verdictsAfter([savingStep, crash])).toEqual(unseen)
  })

  test('never sees a Byzantine node’s steps', () => {
    expect(verdictsAfter([step], { isHonest: false })).toEqual(unseen)
  })
})

test('a property that throws is reported by its id, with the stack of its error', () => {
  const findNode = (): never => {
    throw new TypeError('no such node')
  }
  const monitor = new PropertyMonitor([safety({ ...base, check: findNode })], cluster, {})
  expect(() => monitor.observe(traceEvent(3))).toThrow(
    expect.objectContaining({
      message: 'property first threw at event 3: no such node',
      stack: expect.stringMatching(/TypeError: no such node\n +at .*findNode/),
    }),
  )
  const atEnd = new PropertyMonitor([liveness({ ...base, check: findNode })], cluster, {})
  expect(() => atEnd.finalReports()).toThrow('property first threw at the end of the run: no such node')
})

test('a property receives the options of the protocol', () => {
  const property = safety({
    ...base,
    memory: (options: any) => options,
    check: ({ quorum }) => quorum === 2 || `quorum ${quorum}`,
  })
  const monitor = new PropertyMonitor([property], cluster, { quorum: 3 })
  monitor.observe(traceEvent(0))
  expect(monitor.finalReports()[0]!.verdict).toMatchObject({ type: 'violated', explanation: toText('quorum 3') })
})

describe('a property that compares a node with its state before the step', () => {
  const n1 = peerId('n1')
  const node = { term: 0, votes: [0] }
  const start = { type: 'start', durable: undefined, random: [0, 0, 0, 0] } as const
  const seen: unknown[] = []
  const property = propertiesFor<any, typeof node>().safety({
    ...base,
    before: ({ votes }) => votes,
    check(memory, _event, _cluster, before) {
      memory.count++
      seen.push(before?.join())
      return true
    },
    atEnd: ({ count }) => decided(violated(`${count} events`)),
  })
  const monitor = new PropertyMonitor([property], { ...cluster, node: () => node }, {})
  const stepTo = (vote: number, change: object = {}) => {
    node.votes.push(vote) // in place, as a protocol does
    const input = { type: 'peers', peers: [] } as const
    monitor.observe({ type: 'step', index: 0, atMs: 0, cause: null, node: n1, input, effects: [], ...change })
  }
  const seenBy = (act: () => void) => {
    seen.length = 0
    act()
    return seen
  }

  test('receives a copy of the selected state, or nothing for a newly started node', () => {
    expect(seenBy(() => stepTo(1, { input: start }))).toEqual([undefined])
    expect(seenBy(() => stepTo(2))).toEqual(['0,1'])
    expect(seenBy(() => stepTo(3))).toEqual(['0,1,2'])
  })

  test('receives the previous state again once the save is durable', () => {
    expect(seenBy(() => stepTo(4, { isSaving: true }))).toEqual(['0,1,2,3'])
    expect(seenBy(() => monitor.observe({ type: 'synced', index: 1, atMs: 1, cause: 0, node: n1 }))).toEqual([
      '0,1,2,3',
    ])
  })

  test('receives nothing for a duplicate save completion', () => {
    expect(seenBy(() => monitor.observe({ type: 'synced', index: 2, atMs: 1, cause: 0, node: n1 }))).toEqual([])
  })

  test('keeps its own memory', () => {
    expect(monitor.finalReports()[0]!.verdict).toMatchObject({ explanation: toText('5 events') })
  })
})
