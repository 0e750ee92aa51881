// Checks the clock offset and delay calculations against worked NTP examples.

import { clocksDecisions } from '../../src/protocols/clocks/node-state.ts'
import { count, listOf, number, objectOf, parseJson } from './format.ts'
import { type CaseResult, compareValues, defineTopic } from './topic.ts'

interface Sample {
  readonly 't1, t2, t3, t4': readonly number[]
  readonly offset: number
  readonly delay: number
}

const checkClockOffsets = (samples: readonly Sample[]): CaseResult[] =>
  samples.map(({ 't1, t2, t3, t4': times, offset, delay }) => {
    const [sentMs, receivedMs, answeredMs, nowMs] = times as [number, number, number, number]
    const { offsetMs, errorMaxMs } = clocksDecisions.compareClocks({ sentMs, receivedMs, answeredMs, nowMs })
    return compareValues(`sample ${times}`, { offset, delay }, { offset: offsetMs, delay: 2 * errorMaxMs })
  })

const sample = objectOf({ 't1, t2, t3, t4': listOf(count), offset: number, delay: number })

export const clockOffsets = defineTopic<Sample>({
  files: /^time-sync\/ntp.*\.json$/,
  parse: contents => parseJson(contents.toString(), objectOf({ samples: listOf(sample) })).samples,
  check: checkClockOffsets,
})
