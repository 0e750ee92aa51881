// Goal: a student cannot undo the faults that the lecturer injects into the run of a class. Method: a participant without
// permissions, and simulated time.

import type { LitElement } from 'lit'
import { afterEach, expect, it, vi } from 'vitest'
import { ClassCluster, openTimeoutMs } from '../../src/elements/classroom/class-cluster.ts'
import { LabSynchronizer } from '../../src/elements/classroom/lab-synchronizer.ts'
import { requireLab } from '../../src/elements/lab/session/open-from-attributes.ts'
import type { SwarmLab } from '../../src/elements/lab/swarm-lab.ts'
import { type PeerId, peerId } from '../../src/engine/core/ids.ts'
import type { Fault } from '../../src/engine/faults/fault.ts'
import { viaOtherPeers } from '../../src/network/network-adapters/network-adapter.ts'
import type { Room } from '../../src/network/room/room.ts'
import type { ClassSession } from '../../src/services/classroom/class-session.ts'
import { emptyLesson, type Lesson } from '../../src/services/classroom/lesson.ts'
import { mergeTimeoutMs } from '../../src/services/cluster/log/merge-queue.ts'
import { clusterMessage, clusterRequest, clusterResponse, newWriter } from '../../src/services/cluster/messages.ts'
import type { ClusterPermissions } from '../../src/services/cluster/permissions.ts'
import { advanceTimeUntilSettled as settled } from '../unit/network/simulated-time.ts'
import { InMemoryPages, nodePlacementOf } from '../unit/services/cluster/in-memory-pages.ts'
import { clusterOptionsOf, epoch, joinEve, lecturer, openInClass } from './class-pages.ts'

const pages = new InMemoryPages()
afterEach(async () => {
  await pages.close()
  vi.useRealTimers()
})

const n1 = peerId('n1')
const open = (name: string, overrides: Partial<ClusterPermissions> = {}) => openInClass(pages, name, overrides)

it('a student who claims the paused node of another one does not resume it', async () => {
  vi.useFakeTimers()
  const everybody = [await open(lecturer), await open('ann'), await open('bob')]
  const { cluster } = everybody[0]!
  expect(nodePlacementOf(everybody[0]!)).toBe('n1@ann')
  cluster.injectFault({ type: 'pause', node: n1 })
  const eve = pages.join('eve')
  await vi.advanceTimersByTimeAsync(1000)
  const claim = { epoch, writer: newWriter(eve.self), entryCount: 0, hostedNodes: [n1], isObserver: true }
  await eve
    .channel('cluster test', { message: clusterMessage })
    .broadcast({ type: 'status', expectsReply: false, ...claim })
  await vi.advanceTimersByTimeAsync(1000)
  expect(everybody.map(page => page.cluster.livenessCore)).toEqual([[], [], []])
})

it('a student who claims the crashed node of another one does not keep the lecturer from restarting it', async () => {
  vi.useFakeTimers()
  const page = await open(lecturer)
  const eve = pages.join('eve')
  await vi.advanceTimersByTimeAsync(1000)
  const status = { epoch, writer: newWriter(eve.self), entryCount: 0, isObserver: true, expectsReply: false }
  const claim = async (hostedNodes: PeerId[]) => {
    await eve.channel('cluster test', { message: clusterMessage }).broadcast({ type: 'status', ...status, hostedNodes })
    await vi.advanceTimersByTimeAsync(1000)
  }
  const inject = async (fault: Fault) => {
    page.cluster.injectFault(fault)
    await vi.advanceTimersByTimeAsync(mergeTimeoutMs + 1000)
  }
  await claim([])
  const ann = await open('ann')
  await inject({ type: 'crash', node: n1, disk: 'synced' })
  expect([nodePlacementOf(page), ann.cluster.livenessCore]).toEqual(['n1@ann', []])
  await claim([n1])
  await inject({ type: 'restart', node: n1 })
  expect([nodePlacementOf(page), ann.cluster.livenessCore]).toEqual(['n1@ann', [n1]])
})

it('a student who claims the epoch of the run does not move the next page of the lecturer into another one', async () => {
  vi.useFakeTimers()
  const eve = pages.join('eve')
  const channel = eve.channel('cluster test', {
    request: clusterRequest,
    response: clusterResponse,
    message: clusterMessage,
  })
  const state = { epoch: { ...epoch, generation: 1 }, config: '', members: [n1], initialMembers: [n1], entries: [] }
  channel.onRequest(({ type }) =>
    type === 'time' ? { type, nowUs: 1 } : { type: 'mergedLog', ...state, reservations: [], isLastPage: true },
  )
  const status = { epoch, writer: newWriter(eve.self), entryCount: 0, hostedNodes: [], isObserver: true }
  channel.onMessage((from, message) => {
    if (message.type === 'status' && message.expectsReply)
      void channel.send(from, { type: 'status', ...status, expectsReply: false })
  })
  const options = clusterOptionsOf(lecturer, { isFounder: false, trustedParticipant: () => null })
  const opening = pages.open('next', { ...options, discoveryMs: 10_000 })
  await vi.advanceTimersByTimeAsync(1000) // only Eve answers
  await open(lecturer)
  const page = await settled(opening)
  expect(page.cluster.epoch).toEqual(epoch)
  expect(page.warnings).toContain('eve: could not fetch its log: it is in another epoch than it claims')
})

const attributes = { protocol: 'raft', scenario: null, mutant: null, nodes: '1', options: null }

const openRun = (room: Room, leader: PeerId) =>
  ClassCluster.open({
    room,
    epoch,
    attributes,
    isLecturer: room.self === leader,
    isFounder: room.self === leader,
    lesson: () => ({ ...emptyLesson, lecturers: [leader] }),
    changed() {},
    error() {},
    signal: new AbortController().signal,
  })

it.each([
  { lecturerIs: 'connected later', heardMs: 0, awayMs: 8000, faults: [] },
  { lecturerIs: 'heard through others, and falsely suspected', heardMs: 3000, awayMs: 8000, faults: [] },
  { lecturerIs: 'away', heardMs: 0, awayMs: 20_000, faults: ['partition'] },
])(
  'a newcomer takes the log of a student only after waiting for the lecturer, who is $lecturerIs',
  async ({ heardMs, awayMs, faults }) => {
    await requireLab('raft')
    vi.useFakeTimers()
    pages.cut(lecturer)
    await settled(openRun(pages.join(lecturer), lecturer))
    const forged = await settled(openRun(pages.join('eve'), peerId('eve')))
    forged.cluster.injectFault({ type: 'partition', groups: [[n1]] })
    const ann = pages.join('ann')
    await vi.advanceTimersByTimeAsync(100)
    const heard = { ...ann.peers.get(peerId('eve'))!, id: lecturer, route: viaOtherPeers }
    const peers = vi.spyOn(ann, 'peers', 'get')
    if (heardMs > 0) peers.mockReturnValue(new Map([...ann.peers, [lecturer, heard]]))
    const opening = openRun(ann, lecturer)
    await vi.advanceTimersByTimeAsync(heardMs)
    peers.mockRestore()
    await vi.advanceTimersByTimeAsync(awayMs - heardMs)
    pages.cut()
    const { events } = (await settled(opening)).cluster
    const partitions = events.flatMap(event =>
      event.type === 'fault' && event.fault.type === 'partition' ? ['partition'] : [],
    )
    expect(partitions).toEqual(faults)
  },
)

it('a newcomer does not wait for a lecturer who leaves while it asks for the log', async () => {
  await requireLab('raft')
  vi.useFakeTimers()
  const lecturersRoom = pages.join(lecturer)
  await settled(openRun(lecturersRoom, lecturer))
  await settled(openRun(pages.join('bob'), lecturer))
  const ann = pages.join('ann')
  await vi.advanceTimersByTimeAsync(1000)
  const openChannel = ann.channel.bind(ann)
  vi.spyOn(ann, 'channel').mockImplementation((name, schemas) => {
    const channel = openChannel(name, schemas)
    const request = channel.request.bind(channel)
    vi.spyOn(channel, 'request').mockImplementation(async (to, question, options) => {
      if (to === lecturer && (question as { type?: string }).type === 'mergedLog') await lecturersRoom.leave()
      return request(to, question, options)
    })
    return channel
  })
  const startMs = performance.now()
  await settled(openRun(ann, lecturer))
  expect(ann.peers.has(lecturer)).toBe(false)
  expect(performance.now() - startMs).toBeLessThan(2000)
})

/** The next page of the lecturer, whose lesson names a run that only Eve claims: with a new id every 20 s, which never answers. */
async function followEndedRun() {
  await requireLab('raft')
  vi.useFakeTimers()
  const shown = { type: 'live', epoch, attributes, atMs: null } as const
  const session = { isLecturer: true, lesson: { ...emptyLesson, lecturers: [lecturer], shown } as Lesson }
  const showError = vi.fn()
  const lab = { addEventListener() {}, addController() {} } as unknown as SwarmLab
  const synchronizer = new LabSynchronizer({
    host: { requestUpdate() {} } as LitElement,
    room: pages.join(lecturer),
    session: session as ClassSession,
    showError,
  })
  synchronizer.update(lab)
  const claimFor = async (durationMs: number) => {
    for (let atMs = 0; atMs < durationMs; atMs += 20_000) {
      const eve = pages.join(`eve${atMs}`)
      const schemas = { request: clusterRequest, response: clusterResponse, message: clusterMessage }
      const channel = eve.channel(`cluster run ${epoch.id}`, schemas)
      channel.onRequest(({ type }) => (type === 'time' ? { type, nowUs: 1 } : new Promise(() => {})))
      await vi.advanceTimersByTimeAsync(100)
      const status = { epoch, writer: newWriter(eve.self), entryCount: 0, hostedNodes: [], isObserver: true }
      await channel.broadcast({ type: 'status', ...status, expectsReply: false })
      await vi.advanceTimersByTimeAsync(19_900)
    }
  }
  return { synchronizer, session, lab, showError, claimFor }
}

it('a student who claims an ended run does not keep the lecturer waiting for it once the lesson is corrected', async () => {
  const { synchronizer, session, lab, showError, claimFor } = await followEndedRun()
  await claimFor(20_000)
  expect(synchronizer.isBusy).toBe(true)
  session.lesson = { ...session.lesson, shown: null }
  synchronizer.update(lab)
  await vi.advanceTimersByTimeAsync(100)
  expect(synchronizer.isBusy).toBe(false)
  expect(showError.mock.calls).toEqual([[null]])
})

it('nor for more than a minute if it is not corrected', async () => {
  const { synchronizer, showError, claimFor } = await followEndedRun()
  await claimFor(openTimeoutMs + 20_000)
  expect(synchronizer.isBusy).toBe(false)
  expect(showError).toHaveBeenLastCalledWith('runNotFound')
})

it('a newcomer applies the faults of a participant whose permission was taken back since', async () => {
  vi.useFakeTimers()
  let injectors = [lecturer, peerId('ann')]
  const permissions = { injectorsOf: () => injectors }
  const [page, ann] = [await open(lecturer, permissions), await open('ann', permissions)]
  ann.cluster.injectFault({ type: 'join', node: peerId('n2') })
  await vi.advanceTimersByTimeAsync(1000)
  injectors = [lecturer]
  const bob = await open('bob', permissions)
  expect([page.cluster.members, bob.cluster.members]).toEqual([
    ['n1', 'n2'],
    ['n1', 'n2'],
  ])
})

it('healing ends the delay that an adversary has added to links that keep their order', async () => {
  vi.useFakeTimers()
  const { cluster } = await openInClass(pages, lecturer, { nodes: 2 })
  const tell = async (...faults: readonly Fault[]) => {
    for (const fault of faults) cluster.injectFault(fault)
    cluster.request(n1, { type: 'keep', amount: 1 })
    await vi.advanceTimersByTimeAsync(1000)
  }
  const order = { type: 'order', isKept: true } as const
  await tell(order, { type: 'delay', from: null, to: null, lowMs: 1e9, highMs: 1e9 })
  await tell({ type: 'heal' }, order)
  expect(cluster.node(peerId('n2'))!.heard).toEqual([{ from: n1, total: 2 }])
})

// The page with the lowest id is the coordinator.
it.each(['bob', 'al'])('the recording still shows that the page of %s was away, and has returned', async name => {
  vi.useFakeTimers()
  const [page, , ann] = [await open(lecturer), await open(name), await open('ann')]
  const faultsAfter = async (...absent: readonly string[]) => {
    const { length } = page.cluster.events
    pages.cut(...absent)
    await vi.advanceTimersByTimeAsync(20_000)
    expect(ann.cluster.livenessCore).toEqual(page.cluster.livenessCore)
    return page.cluster.events.slice(length).flatMap(event => (event.type === 'fault' ? [event.fault.type] : []))
  }
  expect([await faultsAfter(name), page.cluster.livenessCore]).toEqual([['pause'], []])
  expect([await faultsAfter(), page.cluster.livenessCore]).toEqual([['resume'], [n1]])
})

it('a node that moves before its return is merged runs for its new page, although a student delays the log', async () => {
  vi.useFakeTimers()
  const [page, ann, max] = [await open(lecturer), await open('ann'), await open('max')]
  await ann.room.leave()
  await vi.advanceTimersByTimeAsync(10_000)
  expect(max.cluster.livenessCore).toEqual([])
  const silent = await joinEve(pages, 'zoe')
  silent.claim([])
  const reloaded = await openInClass(pages, 'ann', { store: ann.store })
  await Promise.all([reloaded.cluster.close(), vi.advanceTimersByTimeAsync(10_000)])
  expect([nodePlacementOf(max), page.cluster.livenessCore, max.cluster.livenessCore]).toEqual(['n1@max', [n1], [n1]])
})
