// A live run reports a violation unless its recording has a gap that the property does not tolerate, and its monitors
// survive the sliding of the window. The tests use real clusters in memory, under fake timers.

// @module-tag ci

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import type { TraceEvent } from '../../../src/engine/trace/event.ts'
import { type Lab, protocolOf } from '../../../src/lab/define-lab.ts'
import { findMutant, protocolOptionsOf } from '../../../src/lab/experiment.ts'
import { LinearizabilityCheck } from '../../../src/lab/interactive/linearizability-check.ts'
import { LabSession } from '../../../src/lab/interactive/session.ts'
import { LiveRun, type LiveRunOptions } from '../../../src/lab/live-run.ts'
import { RecordedRun } from '../../../src/lab/recorded-run.ts'
import ping from '../../../src/protocols/ping/lab.ts'
import raft from '../../../src/protocols/raft/lab.ts'
import { keyValueWorkload } from '../../../src/protocols/raft/workload.ts'
import type { RoomCluster } from '../../../src/services/cluster/cluster.ts'
import { createCluster, joinCluster } from '../../../src/services/cluster/open-cluster.ts'
import type { ClusterOptions, RunSettings } from '../../../src/services/cluster/options.ts'
import { memoryStorage } from '../../../src/storage/memory.ts'
import { effectsProtocol } from '../engine/host/effects-on-request-protocol.ts'
import { advanceTimeUntilSettled as settled } from '../network/simulated-time.ts'
import { InMemoryPages, slowDisk } from '../services/cluster/in-memory-pages.ts'

let pages: InMemoryPages
beforeEach(() => {
  pages = new InMemoryPages()
  vi.useFakeTimers()
})
afterEach(async () => {
  await settled(pages.close())
  vi.useRealTimers()
})

const [n1, n2] = [peerId('n1'), peerId('n2')]
const labWith = (check: (memory: any, event: any) => true | string): Lab => ({
  ...ping,
  properties: [{ id: 'first', description: '', type: 'safety', memory: () => ({ total: 0 }), check }],
})
/** Violated once the amounts of all requests add up to 99, which a monitor can only know if it has seen them all. */
const lab = labWith((memory, event) => (memory.total += event.input?.request?.amount ?? 0) < 99 || 'it is violated')

type Options = Partial<ClusterOptions> & RunSettings

/** Ann creates the cluster, or resumes it from her storage. Everyone else joins it. */
async function open(name: string, options: Options = {}) {
  const room = pages.join(name)
  const all = { protocol: effectsProtocol, nodes: 2, storage: memoryStorage(), ...options } as ClusterOptions
  return { room, storage: all.storage!, cluster: await (name === 'ann' ? createCluster : joinCluster)(room, all) }
}

const openBoth = (ofBob: Options = {}) =>
  settled(Promise.all([open('ann', { participants: ['ann', 'bob'].map(peerId) }), open('bob', ofBob)]))

async function keep(cluster: RoomCluster, node = n1, amount = 1, waitMs = 1000): Promise<void> {
  void cluster.request(node, { type: 'keep', amount })
  await vi.advanceTimersByTimeAsync(waitMs)
}

function follow(cluster: RoomCluster, options: Partial<LiveRunOptions<any, any>> = {}): LiveRun {
  const parameters = { scenario: ping.scenarios[0]!.name, mutant: null, options: {} }
  const { recording = cluster.record() } = options
  return new LiveRun({ lab, parameters, cluster, backend: () => 'tabs', ...options, recording })
}

const reportsOf = ({ propertyVerdicts, history }: LiveRun | RecordedRun) => propertyVerdicts.reportsAt(history.length)
const verdictOf = (run: LiveRun): string => reportsOf(run)[0]!.verdict.type

describe('a violation is reported', () => {
  it('after another page reloads, and after faults of clocks and disks', async () => {
    const [{ cluster }, bob] = await openBoth()
    const run = follow(cluster)
    await keep(cluster, n2)
    await settled(bob.cluster.close()) // As a page does when it is unloaded.
    await vi.advanceTimersByTimeAsync(10)
    await settled(bob.room.leave())
    await settled(open('bob', { storage: bob.storage }))
    await vi.advanceTimersByTimeAsync(1000)
    cluster.injectFault({ type: 'skew', node: n1, byMs: -60_000 })
    cluster.injectFault({ type: 'crash', node: n1, disk: 'lost' })
    cluster.injectFault({ type: 'restart', node: n1 })
    await keep(cluster, n1, 99)
    expect(verdictOf(run)).toBe('violated')
  })

  it('after a crash has prevented a save', async () => {
    const { cluster } = await settled(open('ann', { storage: slowDisk(50) }))
    const run = follow(cluster)
    await keep(cluster)
    await keep(cluster, n1, 2, 10)
    cluster.injectFault({ type: 'crash', node: n1, disk: 'synced' })
    cluster.injectFault({ type: 'restart', node: n1 })
    await vi.advanceTimersByTimeAsync(500)
    expect(cluster.node(n1).total).toBe(1)
    await keep(cluster, n1, 99)
    expect(verdictOf(run)).toBe('violated')
  })

  it('on a node whose clock has drifted behind', async () => {
    const { cluster } = await settled(open('ann'))
    const run = follow(cluster)
    cluster.injectFault({ type: 'drift', node: n1, perMillion: -500_000 })
    await vi.advanceTimersByTimeAsync(5000)
    await keep(cluster, n1, 99)
    expect(verdictOf(run)).toBe('violated')
  })
})

it('reports an error in a property if the recording has no gap', async () => {
  const { cluster } = await settled(open('ann'))
  const errors: string[] = []
  const fail = () => {
    throw new Error('a mistake in the property')
  }
  follow(cluster, { lab: labWith(fail), onPropertyError: error => errors.push(error.message) })
  await vi.advanceTimersByTimeAsync(1000)
  expect(errors).toEqual([expect.stringContaining('a mistake in the property')])
})

describe('a violation is unknown', () => {
  it('after a message whose sending step never reached the recording', async () => {
    const [{ cluster }, bob] = await openBoth()
    const run = follow(cluster)
    await vi.advanceTimersByTimeAsync(2000)
    await keep(bob.cluster, n2, 1, 5)
    expect(cluster.node(n1).heard).toHaveLength(1)
    pages.cut('bob')
    await keep(cluster, n1, 99, 10_000)
    expect(verdictOf(run)).toBe('unknown')
  })

  it('after a message whose sender has not finished its save in the recording', async () => {
    const [{ cluster }] = await openBoth({ storage: slowDisk(50) })
    const recording = cluster.record()
    await keep(cluster, n2)
    await keep(cluster, n1, 99)
    const verdictWith = (events: readonly TraceEvent[]) =>
      verdictOf(
        follow(cluster, { recording: { events, firstGapIndex: null, watch: () => () => {}, on: () => () => {} } }),
      )
    expect(verdictWith(recording.events)).toBe('violated')
    const heal = { type: 'fault', fault: { type: 'heal' } } as const
    const withoutSyncs = recording.events.map(event => (event.type === 'synced' ? { ...event, ...heal } : event))
    expect(verdictWith(withoutSyncs)).toBe('unknown')
  })

  it.each([
    ['before', 'violated'],
    ['after', 'unknown'],
  ])('only after a late merge: a violation %s the merge is reported as %s', async (when, verdict) => {
    const [{ cluster }, bob] = await openBoth()
    const run = follow(cluster)
    await vi.advanceTimersByTimeAsync(1000)
    pages.cut('bob')
    await keep(bob.cluster, n2, 1, 2000)
    await keep(cluster, n1, when === 'before' ? 99 : 1, 8000)
    pages.cut()
    await keep(cluster, n1, 1, 3000)
    await keep(cluster, n1, 99)
    expect(verdictOf(run)).toBe(verdict)
  })

  it('on a page that has resumed alone, with disks but without the log', async () => {
    const first = await settled(open('ann'))
    await keep(first.cluster)
    await settled(first.room.leave())
    const { cluster } = await settled(open('ann', { storage: first.storage }))
    const run = follow(cluster)
    await keep(cluster, n1, 99)
    expect(verdictOf(run)).toBe('unknown')
  })
})

it('catches a Raft mutant after a gap, because Election Safety tolerates gaps', async () => {
  const parameters = { scenario: raft.baseScenario, mutant: 'acceptsHalfAsMajority', options: {} }
  const protocol = protocolOf(raft, protocolOptionsOf(raft, parameters), findMutant(raft, parameters.mutant))
  const options = { nodes: 3, protocol, storage: memoryStorage() }
  const first = await settled(open('ann', options))
  await vi.advanceTimersByTimeAsync(1000)
  await settled(first.room.leave())
  const { cluster } = await settled(open('ann', options))
  const intolerant: Lab = { ...raft, properties: raft.properties.map(one => ({ ...one, toleratesGaps: false })) }
  const runs = [raft, intolerant].map(lab => follow(cluster, { lab, parameters }))
  await vi.advanceTimersByTimeAsync(2000)
  expect(runs.map(verdictOf)).toEqual(['violated', 'unknown'])
})

describe('when the window slides', () => {
  it('gives up on a property whose memory keeps growing, but keeps a violation that it has found', async () => {
    const { cluster } = await settled(open('ann'))
    const hoardingUntil = (countMax: number) =>
      labWith(memory => (memory.events ??= []).push('x'.repeat(50_000)) < countMax || 'it is violated')
    const runs = [lab, hoardingUntil(Infinity), hoardingUntil(50)].map(lab =>
      follow(cluster, { lab, recording: cluster.record({ windowEvents: 60 }) }),
    )
    await keep(cluster)
    expect(runs.map(verdictOf)).toEqual(['holds', 'holds', 'holds'])
    for (let count = 0; count < 40; count++) await keep(cluster)
    expect(runs.map(verdictOf)).toEqual(['holds', 'unknown', 'violated'])
    expect(runs.map(run => new LabSession(run).arePropertiesDecided)).toEqual([true, false, true])
  })

  it('monitors keep what they have seen, and a session stays at its event', async () => {
    const { cluster } = await settled(open('ann'))
    let slideCount = 0
    const onSlide = (count: number) => {
      const shown = before.events[session.position - 1]
      session.slide(count)
      expect(session.currentEvent?.atMs).toBe(shown?.atMs)
      slideCount++
    }
    const run = follow(cluster, { recording: cluster.record({ windowEvents: 40 }), onSlide })
    const session = new LabSession(run)
    let before = run.history
    const keepAndFollow = async () => {
      await keep(cluster, n1, 1, 300)
      before = run.history
      session.goTo(before.length)
    }
    for (let count = 0; count < 98; count++) await keepAndFollow()
    expect([slideCount > 3, verdictOf(run)]).toEqual([true, 'holds'])
    await keepAndFollow()
    const { verdict } = reportsOf(run)[0]!
    expect(verdict.type === 'violated' && run.history.events[verdict.at!]).toMatchObject({ input: { type: 'request' } })
    expect(session.replayedNode(n1).node.total).toBe(99)
    for (let count = 0; count < 30; count++) await keepAndFollow()
    expect(reportsOf(run)[0]!.verdict).toMatchObject({ type: 'violated', at: 0 })
    expect(run.history.length).toBeLessThanOrEqual(40)
  })

  it('correct Raft is not reported as violated: live, in the exported window, or by the linearizability check', async () => {
    const parameters = { scenario: 'calm', mutant: null, options: {} }
    const { cluster } = await settled(
      open('ann', { nodes: 3, protocol: protocolOf(raft, protocolOptionsOf(raft, parameters)) }),
    )
    const recording = cluster.record({ windowEvents: 600 })
    const run = follow(cluster, { lab: raft, parameters, recording })
    cluster.startLoad(keyValueWorkload(2))
    while (recording.offset < 1500) await vi.advanceTimersByTimeAsync(100)
    run.disconnect()
    const safetyVerdicts = reportsOf(run).flatMap(({ type, verdict }) => (type === 'safety' ? [verdict.type] : []))
    expect(new Set(safetyVerdicts)).toEqual(new Set(['holds']))

    const exported = new RecordedRun(raft, { header: run.header, events: run.history.events })
    expect(exported.divergence).toBe(null)
    expect(reportsOf(exported).filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
    const check = new LinearizabilityCheck(run.history, run.history.length)
    while (check.advance());
    expect(check.verdict?.type).toMatch(/holds|unknown/)
  })
})
