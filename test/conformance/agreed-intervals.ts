// Checks Marzullo's algorithm, which separates accurate time servers from faulty ones, against worked examples.

import { agreedInterval } from '../../src/protocols/clocks/clock-synchronization.ts'
import { count, listOf, number, objectOf, parseJson } from './format.ts'
import { type CaseResult, compareValues, defineTopic } from './topic.ts'

interface IntervalCase {
  readonly sources: readonly (readonly number[])[]
  readonly agree: number
  /** Where several are best, any of them is right. */
  readonly best: readonly (readonly number[])[]
}

const checkAgreedIntervals = (cases: readonly IntervalCase[]): CaseResult[] =>
  cases.map(({ sources, agree, best }) => {
    const { low, high, sourceCount } = agreedInterval(sources.map(([low, high]) => ({ low: low!, high: high! })))
    const interval = best.find(([from, to]) => from === low && to === high) ?? best[0]
    const actual = { agree: sourceCount, interval: [low, high] }
    return compareValues(`sources ${JSON.stringify(sources)}`, { agree, interval }, actual)
  })

const interval = listOf(number)
const intervalCase = objectOf({ sources: listOf(interval), agree: count, best: listOf(interval) })

export const agreedIntervals = defineTopic<IntervalCase>({
  files: /^time-sync\/marzullo.*\.json$/,
  parse: contents => parseJson(contents.toString(), objectOf({ cases: listOf(intervalCase) })).cases,
  check: checkAgreedIntervals,
})
