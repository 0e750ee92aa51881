// Tests how the results of many runs are aggregated.

import { expect, test } from 'vitest'
import { AggregatedVerdicts } from '../../../src/cli/aggregated-verdicts.ts'
import type { RunTaskResult } from '../../../src/cli/parallel/task.ts'
import type { PropertyVerdict } from '../../../src/engine/checkers/properties/property-monitor.ts'
import { toText } from '../../../src/engine/core/text.ts'
import type { Lab } from '../../../src/lab/define-lab.ts'

const lab = {
  properties: [
    { id: 'first', description: 'Safe.', type: 'safety' },
    { id: 'second', description: 'Rare.', type: 'reachability' },
  ],
} as unknown as Lab

const holds: PropertyVerdict = { type: 'holds' }
const violated: PropertyVerdict = { type: 'violated', explanation: toText('two leaders'), at: 3 }
const unknown: PropertyVerdict = { type: 'unknown', reason: 'the search ran out of time' }

function judged(...[safety, reachability]: readonly [PropertyVerdict, PropertyVerdict]): RunTaskResult {
  const counts = { simulatedMs: 1, happenings: 1, steps: 1, messages: 1, lost: 0, faults: 0, operations: 0 }
  const properties = [safety, reachability].map(verdict => ({ id: '', description: '', type: 'safety', verdict }))
  return { type: 'judged', report: { properties, digest: '0123', counts, faults: [] } } as never
}

const stopped: RunTaskResult = { type: 'stopped', reason: 'AssertionError: terms only rise' }

test.each([
  ['all properties hold', [judged(holds, holds), judged(holds, unknown)], ['holds', 'holds'], 0, null],
  ['a rare state is not reached', [judged(holds, unknown)], ['holds', 'unknown'], 0, null],
  [
    'one run violates a property',
    [judged(holds, holds), judged(violated, holds), judged(unknown, holds)],
    ['violated', 'holds'],
    1,
    2,
  ],
  ['one run is undecided', [judged(unknown, holds), judged(holds, holds)], ['unknown', 'holds'], 3, null],
  [
    'a violation follows an undecided run',
    [judged(unknown, holds), judged(violated, holds)],
    ['violated', 'holds'],
    1,
    2,
  ],
  [
    'one run stops with an error',
    [judged(holds, holds), stopped, judged(violated, holds)],
    ['violated', 'holds'],
    1,
    2,
  ],
] as const)('when %s', (_name, results, words, exitCode, violatingSeed) => {
  const verdicts = new AggregatedVerdicts(lab)
  for (const [index, result] of results.entries()) verdicts.add(index + 1, result)
  expect(verdicts.properties.map(({ verdict }) => verdict)).toEqual(words)
  expect(verdicts).toMatchObject({ exitCode, violatingSeed, runs: results.length })
})

test('the first explanation is kept with its seed', () => {
  const verdicts = new AggregatedVerdicts(lab)
  verdicts.add(4, judged(violated, holds))
  verdicts.add(5, judged({ ...violated, explanation: toText('three leaders') }, holds))
  expect(verdicts.properties[0]).toMatchObject({ reason: 'two leaders', seed: 4 })
  verdicts.add(6, stopped)
  expect(verdicts.stopped).toEqual({ seed: 6, reason: 'AssertionError: terms only rise' })
})

test('an expected violation does not hide a failure in a later run', () => {
  const verdicts = new AggregatedVerdicts(lab, new Map([['first', 'Elections need no majority.']]))
  verdicts.add(1, judged(violated, holds))
  expect(verdicts).toMatchObject({ exitCode: 0, violatingSeed: null })
  verdicts.add(2, stopped)
  expect(verdicts).toMatchObject({ exitCode: 1, violatingSeed: 2 })
})
