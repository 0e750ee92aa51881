// Goal: nothing that was done to a run outlasts it. Method: pages in memory, in simulated time.

import type { LitElement } from 'lit'
import { afterEach, expect, it, vi } from 'vitest'
import { ClassCluster } from '../../src/elements/classroom/class-cluster.ts'
import { LabSynchronizer } from '../../src/elements/classroom/lab-synchronizer.ts'
import { requireLab } from '../../src/elements/lab/session/open-from-attributes.ts'
import type { SwarmLab } from '../../src/elements/lab/swarm-lab.ts'
import { LiveLabSession } from '../../src/elements/live-cluster/live-lab-session.ts'
import { peerId } from '../../src/engine/core/ids.ts'
import { raceWithSignal } from '../../src/network/async/deadline.ts'
import type { ClassSession } from '../../src/services/classroom/class-session.ts'
import { emptyLesson, type Lesson } from '../../src/services/classroom/lesson.ts'
import { RoomCluster } from '../../src/services/cluster/cluster.ts'
import { effectsProtocol } from '../unit/engine/host/effects-on-request-protocol.ts'
import { advanceTimeUntilSettled as settled } from '../unit/network/simulated-time.ts'
import { InMemoryPages } from '../unit/services/cluster/in-memory-pages.ts'
import { epoch } from './class-pages.ts'

const pages = new InMemoryPages()
afterEach(async () => {
  await settled(pages.close())
  vi.useRealTimers()
  vi.restoreAllMocks()
})

const [n1, n2] = [peerId('n1'), peerId('n2')]

it.each([
  { isRestarted: false, heard: [{ from: n1, total: 1 }] },
  { isRestarted: true, heard: [] },
])('a delayed message arrives only in its own run (restarted: $isRestarted)', async ({ isRestarted, heard }) => {
  vi.useFakeTimers()
  const open = (name: string) => settled(pages.open(name, { nodes: 2, protocol: () => effectsProtocol }))
  const [{ cluster }] = [await open('ann'), await open('bob')]
  await vi.advanceTimersByTimeAsync(2000)
  cluster.injectFault({ type: 'delay', from: null, to: null, lowMs: 20_000, highMs: 20_000 })
  cluster.request(n1, { type: 'keep', amount: 1 })
  await vi.advanceTimersByTimeAsync(1000)
  if (isRestarted) await settled(cluster.startNewEpoch())
  await vi.advanceTimersByTimeAsync(25_000)
  expect(cluster.node(n2)!.heard).toEqual(heard)
})

it('a student sees the next runs, and so their miners, while the nodes of earlier ones are handed over slowly', async () => {
  vi.useFakeTimers()
  const close = vi.fn(() => new Promise(() => {}))
  vi.spyOn(ClassCluster, 'open').mockImplementation(async options => ({ ...options, close }) as never)
  const session: { lesson: Lesson } = { lesson: emptyLesson }
  const lab = { openSession: vi.fn(), playback: { play() {} } } as unknown as SwarmLab
  const shownRuns = new Set<string | undefined>()
  const synchronizer: LabSynchronizer = new LabSynchronizer({
    host: { requestUpdate: () => void shownRuns.add(synchronizer.run?.epoch.id) } as LitElement,
    room: pages.join('ann'),
    session: session as ClassSession,
    showError() {},
  })
  const attributes = { protocol: 'ping', scenario: null, mutant: null, nodes: null, options: null }
  for (const id of ['first', 'second', 'third']) {
    session.lesson = { ...emptyLesson, shown: { type: 'live', epoch: { ...epoch, id }, attributes, atMs: null } }
    synchronizer.update(lab)
    await vi.advanceTimersByTimeAsync(100)
  }
  expect(close).toHaveBeenCalledTimes(2)
  expect([...shownRuns]).toEqual(expect.arrayContaining(['second', 'third']))
  expect(lab.openSession).toHaveBeenCalledTimes(3)
  expect(synchronizer.isBusy).toBe(false)
})

it('a student who has left opens no further run, although the lesson has changed while the page waited for one', async () => {
  vi.useFakeTimers()
  const open = vi
    .spyOn(ClassCluster, 'open')
    .mockImplementation(({ signal }) => raceWithSignal(signal, new Promise(() => {})))
  const lessonOf = (protocol: string): Lesson => {
    const attributes = { protocol, scenario: null, mutant: null, nodes: null, options: null }
    return { ...emptyLesson, shown: { type: 'live', epoch, attributes, atMs: null } }
  }
  const session = { lesson: lessonOf('ping') }
  const synchronizer = new LabSynchronizer({
    host: { requestUpdate() {} } as LitElement,
    room: pages.join('ann'),
    session: session as ClassSession,
    showError() {},
  })
  synchronizer.update({} as SwarmLab)
  session.lesson = lessonOf('proof-of-work')
  await synchronizer.close()
  await vi.advanceTimersByTimeAsync(100)
  expect(open).toHaveBeenCalledOnce()
})

it('a page that fails to show a run leaves it', async () => {
  vi.useFakeTimers()
  const lab = await requireLab('raft')
  vi.spyOn(RoomCluster.prototype, 'events', 'get').mockImplementation(() => {
    throw new Error('a log that cannot be shown')
  })
  const close = vi.spyOn(RoomCluster.prototype, 'close')
  const listeners = { clusterStarted() {}, changed() {}, error() {} }
  await expect(settled(LiveLabSession.open(lab, pages.join('ann'), {}, listeners))).rejects.toThrow('cannot be shown')
  expect(close).toHaveBeenCalledOnce()
})
