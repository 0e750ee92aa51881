// Checks Cristian's algorithm, which sets a page's clock when it joins a run, against worked examples.

import { clocksDecisions } from '../../src/protocols/clocks/node-state.ts'
import { synchronizeClock } from '../../src/services/cluster/clock.ts'
import { type Format, listOf, matching, number, objectOf, parseJson } from './format.ts'
import { type CaseResult, compareValues, defineTopic } from './topic.ts'
import { VirtualTime } from './virtual-time.ts'

interface Sample {
  readonly roundTripMs: number
  readonly serverMs: number
}

interface SynchronizationCase {
  readonly samples: readonly Sample[]
  /** When the answer arrives that is chosen. */
  readonly setToMs: number
  readonly accuracyMs: number
}

const checkClockSynchronization = async (cases: readonly SynchronizationCase[]): Promise<CaseResult[]> =>
  (
    await Promise.all(
      cases.map(async ({ samples, setToMs, accuracyMs }) => [
        compareValues('set to, in ms of the day', setToMs, await synchronizedMs(samples)),
        compareValues('accuracy in ms', accuracyMs, errorMaxMs(samples)),
      ]),
    )
  ).flat()

/** The new time at the arrival of the fastest answer. */
const synchronizedMs = (samples: readonly Sample[]): Promise<number> =>
  VirtualTime.during(async time => {
    const slowestMs = Math.max(...samples.map(({ roundTripMs }) => roundTripMs))
    const arrivals: { readonly roundTripMs: number; readonly atMs: number }[] = []
    const clock = await synchronizeClock(async () => {
      // The clock may ask more often than the example: then it gets slower answers.
      const { roundTripMs, serverMs } = samples[arrivals.length] ?? { ...samples.at(-1)!, roundTripMs: slowestMs + 1 }
      time.nowMs += roundTripMs
      arrivals.push({ roundTripMs, atMs: time.nowMs })
      return serverMs * 1000
    })
    time.nowMs = arrivals.reduce((best, other) => (other.roundTripMs < best.roundTripMs ? other : best)).atMs
    return clock.nowUs / 1000
  })

/** That of the fastest answer. */
function errorMaxMs(samples: readonly Sample[]): number {
  const nowMs = Math.min(...samples.map(({ roundTripMs }) => roundTripMs))
  return clocksDecisions.compareClocks({ sentMs: 0, receivedMs: 0, answeredMs: 0, nowMs }).errorMaxMs
}

const timeOfDay: Format<number> = (value, path) => {
  const [, hours, minutes, seconds] = matching(/(\d\d):(\d\d):(\d\d\.\d{3})/, '10:54:23.674')(value, path)
  return Math.round((Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1000)
}

const sample: Format<Sample> = (value, path) => {
  const [roundTripMs, serverMs] = listOf<unknown>(part => part)(value, path)
  return { roundTripMs: number(roundTripMs, `${path}.0`), serverMs: timeOfDay(serverMs, `${path}.1`) }
}

const example = objectOf({ 'round trip ms, server time': listOf(sample), 'set to': timeOfDay, 'accuracy ms': number })

/** A file is one case. */
export const clockSynchronization = defineTopic<SynchronizationCase>({
  files: /^time-sync\/cristian.*\.json$/,
  parse(contents) {
    const facts = parseJson(contents.toString(), example)
    const { 'round trip ms, server time': samples, 'set to': setToMs, 'accuracy ms': accuracyMs } = facts
    return samples.length === 0 ? [] : [{ samples, setToMs, accuracyMs }]
  },
  check: checkClockSynchronization,
})
