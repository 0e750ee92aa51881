// Checks that no violation is reported while the cluster is still working on a user's request. It uses a MapReduce job
// that outlasts the usual extension, and a bug that never finishes the job.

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

test('a run continues until the user’s request completes', () => {
  expect(countAtEnd()).toEqual({ durationMs: 10_000, violatedProperties: [], isFinal: true })
})

test('a run ends even if the user’s request never completes', () => {
  expect(countAtEnd('waitsForever')).toEqual({ durationMs: 30_000, violatedProperties: ['termination'], isFinal: true })
})
