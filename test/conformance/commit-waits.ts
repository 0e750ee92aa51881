// Checks clock uncertainty between synchronizations, and the resulting commit wait, against Spanner's figures.

import { networkLatency } from '../../src/engine/faults/network-conditions.ts'
import { Simulator } from '../../src/engine/simulator/simulator.ts'
import { clocksDecisions } from '../../src/protocols/clocks/node-state.ts'
import { clocks } from '../../src/protocols/clocks/protocol.ts'
import { number, objectOf, parseJson } from './format.ts'
import { type CaseResult, compareValues, compareWithin, defineTopic } from './topic.ts'

const trueTime = objectOf({
  'uncertainty ms': objectOf({ from: number, to: number, mean: number }),
  because: objectOf({
    'poll every s': number,
    'assumed drift microseconds per s': number,
    'delay to the masters ms': number,
  }),
})
type TrueTime = ReturnType<typeof trueTime>

const sampleCount = 60
/** Clocks count whole milliseconds, and round their uncertainty up. */
const roundingMs = 1

function checkTrueTime({ 'uncertainty ms': { from, to, mean }, because }: TrueTime): CaseResult[] {
  const uncertainties = uncertaintiesBetweenPolls(because)
  const waitMs = clocksDecisions.waitMs(mean, 0, mean)
  return [
    compareWithin('least uncertainty', from, uncertainties[0]!, roundingMs),
    compareValues('greatest uncertainty', to, uncertainties.at(-1)),
    compareWithin('mean uncertainty', mean, uncertainties.reduce((sum, one) => sum + one) / sampleCount, roundingMs),
    compareValues('the commit wait is at least twice the mean uncertainty', true, waitMs >= 2 * mean),
  ]
}

/** How far the timestamps of a node with a right clock are ahead, at even distances from its second poll to its third. */
function uncertaintiesBetweenPolls(because: TrueTime['because']): readonly number[] {
  const synchronizeMs = 1_000 * because['poll every s']
  const assumedDriftPerMillion = because['assumed drift microseconds per s']
  const delayMs = because['delay to the masters ms']
  const simulator = new Simulator({
    protocol: clocks({ clock: 'interval', setBy: 'server', uncertaintyMs: 0, synchronizeMs, assumedDriftPerMillion }),
    members: 2,
    seed: 1,
    network: networkLatency(delayMs, delayMs),
  })
  const peer = simulator.members[1]!
  return Array.from({ length: sampleCount }, (_, index) => {
    const atMs = Math.round(synchronizeMs * (2 + (index + 0.5) / sampleCount))
    simulator.runTo(atMs)
    simulator.request(peer, { type: 'work' })
    simulator.runTo(atMs + 1)
    return simulator.node(peer)!.saved.timestamp.time - atMs
  })
}

export const commitWaits = defineTopic<TrueTime>({
  files: /^time-sync\/truetime.*\.json$/,
  parse: contents => [parseJson(contents.toString(), trueTime)],
  check: cases => cases.flatMap(checkTrueTime),
})
