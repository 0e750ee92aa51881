// Goal: what a reader asks for is not called violated while the cluster still works on it. Method: MapReduce, which needs longer
// for a text than a run gets after an action; and with a bug that never finishes it.

import { expect, test } from 'vitest'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import mapReduce from '../../../src/protocols/map-reduce/lab.ts'
import { coordinator } from '../../../src/protocols/map-reduce/protocol.ts'

function countAtEnd(mutant?: string) {
  const run = new SimulatedRun({ lab: mapReduce, seed: 1, scenario: 'woodchuck', ...(mutant && { mutant }) })
  run.advanceTo(run.endMs)
  const startMs = run.nowMs
  const lines = ['to be or', 'not to be', 'that is', 'the question', 'to ask']
  run.perform({ type: 'request', node: coordinator, request: { type: 'count', lines, words: ['be', 'to'] } })
  while (run.nowMs < run.endMs) run.advanceTo(run.endMs)
  const violatedProperties = run.propertyVerdicts
    .reportsAt(run.history.length)
    .flatMap(({ id, verdict }) => (verdict.type === 'violated' ? [id] : []))
  return {
    durationMs: run.nowMs - startMs,
    violatedProperties,
    isFinal: run.propertyVerdicts.isFinalAt(run.history.length),
  }
}

test('a run goes on until the cluster has done what the reader asked for', () => {
  expect(countAtEnd()).toEqual({ durationMs: 10_000, violatedProperties: [], isFinal: true })
})

test('a run ends although what the reader asked for is never done', () => {
  expect(countAtEnd('waitsForever')).toEqual({ durationMs: 30_000, violatedProperties: ['termination'], isFinal: true })
})
