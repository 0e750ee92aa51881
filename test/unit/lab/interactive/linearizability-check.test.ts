// Tests the linearizability check at a position in a run, using a Raft mutant and short hand-written histories.

import { describe, expect, test } from 'vitest'
import { answered, type Outcome, unknownOutcome } from '../../../../src/engine/core/request-outcome.ts'
import type { ClientOperation, TraceEvent } from '../../../../src/engine/trace/event.ts'
import {
  LinearizabilityCheck,
  type LinearizabilityVerdict,
} from '../../../../src/lab/interactive/linearizability-check.ts'
import { ClientOperations } from '../../../../src/lab/recording/client-operations.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import raft from '../../../../src/protocols/raft/lab.ts'

interface Told {
  readonly client: string
  readonly f: string
  readonly key?: string
  readonly value?: unknown
  /** Absent for an invocation. */
  readonly outcome?: Outcome
}

function tapeOf(told: readonly Told[]) {
  const operations = new ClientOperations()
  const events = told.map(({ client, f, key, value = null, outcome }, index): TraceEvent => {
    const operation: ClientOperation = { f, value, ...(key === undefined ? {} : { key }) }
    const common = { index, atMs: index, cause: null, client, operation }
    return outcome === undefined ? { type: 'invoked', ...common } : { type: 'completed', ...common, outcome }
  })
  for (const event of events) operations.observe(event)
  return { operations: operations.all, events }
}

function judged(check: LinearizabilityCheck): LinearizabilityVerdict | null {
  while (check.advance());
  return check.verdict
}

const put = { client: 'a', f: 'put', key: 'x', value: '1' } as const
const get = { client: 'b', f: 'get', key: 'x' } as const
const staleRead = tapeOf([put, { ...put, outcome: answered(null) }, get, { ...get, outcome: answered('') }])

describe('the client history', () => {
  test('is linearizable if an order explains every answer', () => {
    const fine = tapeOf([put, get, { ...get, outcome: answered('') }, { ...put, outcome: answered(null) }])
    expect(judged(new LinearizabilityCheck(fine, 4))).toEqual({ type: 'holds' })
  })

  test('is not linearizable after a stale read, and reports that read and the preceding order', () => {
    const check = new LinearizabilityCheck(staleRead, 4)
    expect(check.verdict).toBeNull()
    expect(judged(check)).toMatchObject({ type: 'violated', unexplainedOperation: 1, linearizedPrefix: [0] })
  })

  test('is checked up to the current position: an open read constrains nothing', () => {
    const check = new LinearizabilityCheck(staleRead, 3)
    expect(check.operations.map(({ completion }) => completion?.index ?? null)).toEqual([1, null])
    expect(judged(check)).toEqual({ type: 'holds' })
  })

  test('may use an unacknowledged write to explain a read', () => {
    const lost = tapeOf([put, { ...put, outcome: unknownOutcome('late') }, get, { ...get, outcome: answered('1') }])
    expect(judged(new LinearizabilityCheck(lost, 4))).toEqual({ type: 'holds' })
  })
})

describe('the check', () => {
  test('gives no verdict if the history is empty or no model fits', () => {
    for (const told of [[{ client: 'a', f: 'dance' }], []]) {
      const check = new LinearizabilityCheck(tapeOf(told), told.length)
      expect([check.model, check.advance(), check.verdict]).toEqual([null, false, null])
    }
  })

  test('infers the model from the operations', () => {
    const names = [['get'], ['read', 'write'], ['acquire'], ['enqueue', 'dequeue'], ['get', 'read']].map(words => {
      const told = words.map((f, index) => ({ client: `c${index}`, f, key: 'x', value: f === 'write' ? 1 : null }))
      return new LinearizabilityCheck(tapeOf(told), told.length).model?.name ?? null
    })
    expect(names).toEqual(['key-value', 'cas-register', 'mutex', 'queue', null])
  })

  test('is undecided for an invalid history, and names the field', () => {
    const odd = tapeOf([
      { ...put, value: 7 },
      { ...put, value: 7, outcome: answered(null) },
    ])
    const twice = tapeOf([get, { ...get, key: 'y' }])
    expect(judged(new LinearizabilityCheck(twice, 2))).toMatchObject({
      type: 'unknown',
      reason: expect.stringContaining('process'),
    })
    expect(judged(new LinearizabilityCheck(odd, 2))?.type).toBe('holds')
  })
})

test('[linearizability] for reads without a quorum the check agrees with the property', () => {
  const run = new SimulatedRun({ lab: raft, seed: 12, scenario: 'stale-leader', mutant: 'readsWithoutAsking' })
  run.advanceTo(run.endMs)
  const property = run.propertyVerdicts.reportsAt(run.history.length).find(({ id }) => id === 'linearizability')!
  const verdict = judged(new LinearizabilityCheck(run.history, run.history.length))
  expect(property.verdict).toMatchObject({ type: 'violated' })
  expect(verdict).toMatchObject({
    type: 'violated',
    explanation: (property.verdict as { explanation: unknown }).explanation,
  })
})
