// Goal: nothing that was done to a run outlasts it. Method: pages in memory, in simulated time.

import type { LitElement } from 'lit'
import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../src/core/ids.ts'
import { ClassCluster } from '../../src/elements/classroom/class-cluster.ts'
import type { ClassSession } from '../../src/elements/classroom/class-session.ts'
import { LabSynchronizer } from '../../src/elements/classroom/lab-synchronizer.ts'
import { emptyLesson, type Lesson } from '../../src/elements/classroom/signed-lesson.ts'
import type { SwarmLab } from '../../src/elements/lab/swarm-lab.ts'
import { effectsProtocol } from '../host/effects-on-request-protocol.ts'
import { InMemoryPages } from '../swarm/cluster/in-memory-pages.ts'
import { advanceTimeUntilSettled as settled } from '../swarm/simulated-time.ts'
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
  cluster.ask(n1, { type: 'keep', amount: 1 })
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
