// Goal: a violation is shown unless the recording has a gap before it, which its property does not tolerate. Method: a property that is
// broken by a request of 99, and simulated time.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { type Lab, protocolOf } from '../../../../src/lab/define-lab.ts'
import { findMutant, protocolOptionsOf } from '../../../../src/lab/experiment.ts'
import { LiveRun, type LiveRunOptions } from '../../../../src/lab/live-run.ts'
import ping from '../../../../src/protocols/ping/lab.ts'
import raft from '../../../../src/protocols/raft/lab.ts'
import { memoryClusterStore } from '../../../../src/services/cluster/hosting/durable-store.ts'
import { effectsProtocol } from '../../engine/host/effects-on-request-protocol.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'
import { type ClusterPage, InMemoryPages, lateLog, slowClusterStore } from './in-memory-pages.ts'

type Page = ClusterPage<any, any>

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
const check = (_memory: unknown, event: any) => event.input?.request?.amount !== 99 || 'it is broken'
const lab: Lab = { ...ping, properties: [{ id: 'first', description: '', type: 'safety', memory: () => ({}), check }] }

async function open(name: string, store = memoryClusterStore(), lateMs = 0): Promise<Page> {
  const page = await settled(pages.open(name, { nodes: 2, protocol: () => effectsProtocol, store }, lateLog(lateMs)))
  await vi.advanceTimersByTimeAsync(1000)
  return page
}

async function keep({ cluster }: Page, node = n1, amount = 1, waitMs = 500): Promise<void> {
  cluster.request(node, { type: 'keep', amount })
  await vi.advanceTimersByTimeAsync(waitMs)
}

function verdictOf({ cluster }: Page, options: Partial<LiveRunOptions<any, any>> = {}): string {
  const parameters = { scenario: ping.scenarios[0]!.name, mutant: null, options: {} }
  const run = new LiveRun({ lab, protocol: effectsProtocol, parameters, cluster, backend: () => 'tabs', ...options })
  return run.propertyVerdicts.reportsAt(run.history.length)[0]!.verdict.type
}

it('a violation is shown after migrations, reloads and faults of clocks and disks', async () => {
  const first = await open('ann')
  await keep(first, n2)
  await keep(first, n1)
  await open('bob')
  await settled(first.room.leave())
  const ann = await open('ann', first.store)
  ann.cluster.injectFault({ type: 'skew', node: n1, byMs: -60_000 })
  ann.cluster.injectFault({ type: 'crash', node: n1, disk: 'lost' })
  ann.cluster.injectFault({ type: 'restart', node: n1 })
  await keep(ann, n1, 99)
  expect(verdictOf(ann)).toBe('broken')
})

it('a violation is shown after a crash that has prevented a save', async () => {
  const ann = await open('ann', slowClusterStore(50))
  await keep(ann)
  await keep(ann, n1, 2, 10)
  ann.cluster.injectFault({ type: 'crash', node: n1, disk: 'synced' })
  ann.cluster.injectFault({ type: 'restart', node: n1 })
  await vi.advanceTimersByTimeAsync(500)
  expect(ann.cluster.node(n1).total).toBe(1)
  await keep(ann, n1, 99)
  expect(verdictOf(ann)).toBe('broken')
})

it('a violation is shown on a node whose clock has fallen behind by drift', async () => {
  const ann = await open('ann')
  ann.cluster.injectFault({ type: 'drift', node: n1, perMillion: -500_000 })
  await vi.advanceTimersByTimeAsync(5000)
  await keep(ann, n1, 99)
  expect(verdictOf(ann)).toBe('broken')
})

it('the error of a property is reported if the recording has no gap', async () => {
  const ann = await open('ann')
  const fail = () => {
    throw new Error('a mistake in the property')
  }
  const properties: Lab['properties'] = [
    { id: 'first', description: '', type: 'safety', memory: () => ({}), check: fail },
  ]
  const errors: string[] = []
  verdictOf(ann, { lab: { ...lab, properties }, onPropertyError: error => errors.push(error.message) })
  expect(errors).toEqual([expect.stringContaining('a mistake in the property')])
})

it('a property is undecided after a message whose sender is missing from the recording', async () => {
  const [ann, bob] = [await open('ann'), await open('bob', memoryClusterStore(), 100)]
  await keep(bob, n2, 1, 10)
  pages.cut('bob')
  await keep(ann, n1, 99)
  expect(verdictOf(ann)).toBe('unknown')
})

it('a property is undecided after a message whose sender has not finished its save in the recording', async () => {
  const [ann, bob] = [await open('ann'), await open('bob', slowClusterStore(50))]
  await keep(bob, n2)
  await keep(ann, n1, 99)
  expect(verdictOf(ann)).toBe('broken')
  const withoutSyncs = ann.cluster.events.map(event =>
    event.type === 'synced' ? ({ ...event, type: 'fault', fault: { type: 'heal' } } as const) : event,
  )
  vi.spyOn(ann.cluster, 'events', 'get').mockReturnValue(withoutSyncs)
  expect(verdictOf(ann)).toBe('unknown')
})

it.each([
  ['before', 'broken'],
  ['after', 'unknown'],
])('a property that is violated %s steps are merged late is %s', async (when, verdict) => {
  const [ann, bob] = [await open('ann'), await open('bob')]
  pages.cut('bob')
  await keep(bob, n2, 1, 2000)
  await keep(ann, n1, when === 'before' ? 99 : 1)
  pages.cut()
  await keep(ann)
  await keep(ann, n1, 99)
  expect(verdictOf(ann)).toBe(verdict)
})

it('a property is undecided on a page that has resumed alone, with disks but without the log', async () => {
  const first = await open('ann')
  await keep(first)
  await settled(first.room.leave())
  const ann = await open('ann', first.store)
  await keep(ann, n1, 99)
  expect(verdictOf(ann)).toBe('unknown')
})

it('a mutant of Raft that elects a leader without a majority is caught after its page has resumed alone', async () => {
  const parameters = { scenario: raft.baseScenario, mutant: 'acceptsHalfAsMajority', options: {} }
  const protocol = protocolOf(raft, protocolOptionsOf(raft, parameters), findMutant(raft, parameters.mutant))
  const options = { nodes: 3, protocol: () => protocol, store: memoryClusterStore() }
  const first = await settled(pages.open('ann', options))
  await vi.advanceTimersByTimeAsync(1000)
  await settled(first.room.leave())
  const ann = await settled(pages.open('ann', options))
  await vi.advanceTimersByTimeAsync(1000)
  const withoutTolerance: Lab = {
    ...raft,
    properties: raft.properties.map(property => ({ ...property, toleratesGaps: false })),
  }
  expect(verdictOf(ann, { lab: raft, protocol, parameters })).toBe('broken')
  expect(verdictOf(ann, { lab: withoutTolerance, protocol, parameters })).toBe('unknown')
})
