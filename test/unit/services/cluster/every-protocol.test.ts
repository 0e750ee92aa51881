// Every protocol on three pages keeps the safety properties that it keeps in the simulator, with clients, and with
// message loss where its fault model allows that.

// @module-tag ci

import { describe, expect, it, vi } from 'vitest'
import { worstFaultScheduleOf } from '../../../../src/lab/define-lab.ts'
import { prepareExperiment } from '../../../../src/lab/experiment.ts'
import { advanceTimeUntil, advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { sampleLabFolders } from '../../protocols/all-labs.ts'
import { pagesWithFakeTimers } from './in-memory-pages.ts'
import { isViolation, recordedRunOf } from './recorded-run.ts'

const pages = pagesWithFakeTimers()

/** Enough for rounds, elections and responses. */
const eventsWanted = 400
const runMs = 1500

describe.each(sampleLabFolders)('$folder in a live cluster', ({ lab }) => {
  it("keeps its properties, and every page's recording can be replayed", async () => {
    const { scenario, simulator } = prepareExperiment({ lab, seed: 1, isWithoutClients: true })
    const options = { nodes: Math.min(simulator.members.length, 7), protocol: simulator.protocol }
    const all = await advanceTimeUntilSettled(pages.start(['ann', 'bob', 'cyd'], options))
    const recordings = all.map(({ cluster }) => cluster.record())
    const ann = all[0]!.cluster
    const window = ann.record({ windowEvents: 20 })
    if (scenario.workload !== undefined) ann.startLoad(scenario.workload)
    if (worstFaultScheduleOf(lab).weights.loss !== undefined)
      all[2]!.cluster.injectFault({ type: 'loss', perMille: 50, from: null, to: null })
    await advanceTimeUntil(() => ann.nowMs >= runMs || recordings[0]!.events.length > eventsWanted)
    await vi.advanceTimersByTimeAsync(100)
    expect(all.flatMap(({ warnings }) => warnings)).toEqual([])
    const safety = new Set(lab.properties.filter(({ type }) => type === 'safety').map(({ id }) => id))
    for (const recording of recordings) {
      expect([recording.isCaughtUp, recording.firstGapIndex]).toEqual([true, null])
      const run = recordedRunOf(recording, lab, { scenario: scenario.name })
      expect(run.divergence).toBe(null)
      const reports = run.propertyVerdicts.reportsAt(run.history.length).filter(({ id }) => safety.has(id))
      expect(reports.filter(({ verdict }) => isViolation(verdict))).toEqual([])
      expect(reports.length).toBeGreaterThan(0)
    }
    // A window that has slid begins with checkpoints, and can be exported like any other trace.
    const exported = recordedRunOf(window, lab, { scenario: scenario.name })
    expect(exported.divergence).toBe(null)
    const reports = exported.propertyVerdicts.reportsAt(exported.history.length)
    expect(reports.filter(({ id, verdict }) => safety.has(id) && verdict.type === 'violated')).toEqual([])
  })
})
