// A live run blames a violation on the protocol only while the run stays within the protocol's fault model.

import { describe, expect, it } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { SeededRandom } from '../../../src/engine/core/seeded-random.ts'
import type { Fault, TimedFault } from '../../../src/engine/faults/fault.ts'
import type { Experiment } from '../../../src/lab/experiment.ts'
import { violationsOutsideFaultModel } from '../../../src/lab/live-property-verdicts.ts'
import { LiveRun } from '../../../src/lab/live-run.ts'
import { RecordedRun } from '../../../src/lab/recorded-run.ts'
import generals from '../../../src/protocols/byzantine-generals/lab.ts'
import { simulatedCluster } from './simulated-cluster.ts'

const [n1, n2, n3, n4] = [peerId('n1'), peerId('n2'), peerId('n3'), peerId('n4')]
const delay = (lowMs: number, highMs = lowMs): Fault => ({ type: 'delay', lowMs, highMs, from: null, to: null })

/** Runs generals with rounds of 100 ms. */
function runGenerals(faults: readonly TimedFault[], more: Partial<Experiment> = {}) {
  const { simulator, options } = simulatedCluster({ lab: generals, seed: 1, scenario: 'loyal', faults, ...more })
  const run = new LiveRun(options)
  simulator.runTo(2000)
  run.disconnect()
  return run
}

function verdictsOf({ propertyVerdicts, history }: LiveRun | RecordedRun) {
  const reports = propertyVerdicts.reportsAt(history.length)
  return {
    violated: reports.filter(({ verdict }) => verdict.type === 'violated').map(({ id }) => id),
    excused: violationsOutsideFaultModel(reports).map(({ id, reason }) => `${id}: ${reason}`),
  }
}

describe('Byzantine generals without a traitor', () => {
  it('keep every property while messages arrive within their round', () => {
    expect(verdictsOf(runGenerals([{ atMs: 0, fault: delay(90) }]))).toEqual({ violated: [], excused: [] })
  })

  it('report a delay beyond the synchrony bound, both live and in the exported trace', () => {
    const run = runGenerals([{ atMs: 0, fault: delay(110) }])
    const expected = {
      violated: [],
      excused: [
        expect.stringMatching(
          /^validity: The protocol assumes synchronous rounds of 100 ms, but a message from n1 was delayed beyond the end of the round at n\d\.$/,
        ),
      ],
    }
    expect(verdictsOf(run)).toEqual(expected)
    expect(verdictsOf(new RecordedRun(generals, { header: run.header, events: run.history.events }))).toEqual(expected)
  })

  it('report a general whose rounds lag behind', () => {
    // A real tab can stall without a recorded fault, so this lab's fault schedule is made to tolerate pauses.
    const lab = { ...generals, faultSchedule: { ...generals.faultSchedule!, weights: { pause: 1 } } }
    const faults = [
      { atMs: 50, fault: { type: 'pause', node: n1 } },
      { atMs: 500, fault: { type: 'resume', node: n1 } },
    ] as const
    const { violated, excused } = verdictsOf(runGenerals(faults, { lab }))
    expect(violated).toEqual([])
    expect(excused).toEqual([expect.stringContaining('but n1 was more than a round behind')])
  })

  it('do not overcount messages when the commander restarts', () => {
    const run = runGenerals([
      { atMs: 150, fault: { type: 'crash', node: n1, disk: 'synced' } },
      { atMs: 160, fault: { type: 'restart', node: n1 } },
    ])
    expect(verdictsOf(run)).toEqual({ violated: [], excused: [] })
  })

  it('name the crash when too few generals remain', () => {
    const run = runGenerals([n3, n4].map(node => ({ atMs: 50, fault: { type: 'crash', node, disk: 'synced' } })))
    expect(verdictsOf(run)).toEqual({
      violated: [],
      excused: ['validity: The protocol assumes that nodes never crash, but n3 crashed.'],
    })
  })

  it.each(['oral', 'signed'])('are never reported as violated with %s messages, whatever the delays', algorithm => {
    let excusedCount = 0
    for (let seed = 1; seed <= 100; seed++) {
      const random = new SeededRandom(seed)
      const faults = [0, 150].map(atMs => ({ atMs, fault: delay(0, random.between(1, 300)) }))
      const { violated, excused } = verdictsOf(runGenerals(faults, { seed, options: { algorithm } }))
      expect(violated, `seed ${seed}`).toEqual([])
      excusedCount += excused.length
    }
    expect(excusedCount).toBeGreaterThan(0)
  })
})

it('reports a violation within the fault model, even if an assumption is violated later', () => {
  const run = runGenerals([{ atMs: 1000, fault: { type: 'crash', node: n2, disk: 'synced' } }], {
    scenario: 'three-generals',
  })
  expect(verdictsOf(run)).toEqual({ violated: ['validity'], excused: [] })
})
