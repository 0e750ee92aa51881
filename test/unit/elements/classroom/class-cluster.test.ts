// Goal: the run of a class follows the lesson, also when devices are away or slow. Method: pages in memory, in simulated time.

import { afterEach, expect, it, vi } from 'vitest'
import { ClassCluster } from '../../../../src/elements/classroom/class-cluster.ts'
import { requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { emptyLesson } from '../../../../src/services/classroom/lesson.ts'
import { clusterMessage, newWriter } from '../../../../src/services/cluster/messages.ts'
import { pageMiner } from '../../../../src/services/mining/page-miner.ts'
import { epoch, lecturer } from '../../../security/class-pages.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { InMemoryPages } from '../../services/cluster/in-memory-pages.ts'

const pages = new InMemoryPages()
afterEach(async () => {
  await pages.close()
  vi.useRealTimers()
  pageMiner.resume('user')
})

const [ann, bob] = [peerId('ann'), peerId('bob')]

async function openClass(protocol: string) {
  await requireLab(protocol)
  vi.useFakeTimers()
  const errors: string[] = []
  const open = (name: string) =>
    advanceTimeUntilSettled(
      ClassCluster.open({
        room: pages.join(name),
        epoch,
        attributes: { protocol, scenario: null, mutant: null, nodes: '4', options: null },
        isLecturer: name === lecturer,
        isFounder: name === lecturer,
        lesson: () => ({ ...emptyLesson, lecturers: [lecturer] }),
        changed: () => {},
        error: why => void errors.push(why),
        signal: new AbortController().signal,
      }),
    )
  const [ofLecturer, ofAnn] = [await open(lecturer), await open(ann), await open(bob)]
  await vi.advanceTimersByTimeAsync(2000)
  return { ofLecturer, ofAnn, errors }
}

/** As the lecturer's page does after each update. */
async function repeatFor(durationMs: number, update: () => void): Promise<void> {
  for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += 100) {
    update()
    await vi.advanceTimersByTimeAsync(100)
  }
}

it('the nodes of a traitor who loses the role while away are honest when she returns', async () => {
  const { ofLecturer, ofAnn, errors } = await openClass('pbft')
  const honesty = () => ofAnn.nodesOf(ann).map(node => ofAnn.cluster.isHonest(node))
  await repeatFor(500, () => ofLecturer.assignTraitors([ann]))
  expect(honesty()).toEqual([false, false])
  pages.cut(ann)
  await repeatFor(500, () => ofLecturer.assignTraitors([ann]))
  await repeatFor(500, () => ofLecturer.assignTraitors([]))
  pages.cut()
  await repeatFor(2000, () => ofLecturer.assignTraitors([]))
  expect(honesty()).toEqual([true, true])
  expect(errors).toEqual([])
})

it('a cut that is made before the end of the previous one is recorded lasts until somebody heals it', async () => {
  const { ofLecturer } = await openClass('ping')
  const slow = pages.join('slow')
  const channel = slow.channel(`cluster run ${epoch.id}`, { message: clusterMessage })
  const log = { epoch, writer: newWriter(slow.self) }
  const keep = (sides: Parameters<ClassCluster['keepSides']>[0]) => () => {
    const watermarkUs = Math.round(1000 * (ofLecturer.cluster.nowMs - 2000))
    void channel.broadcast({
      type: 'status',
      ...log,
      entryCount: 0,
      hostedNodes: [],
      isObserver: true,
      expectsReply: false,
    })
    void channel.broadcast({ type: 'logEntries', ...log, first: 0, entries: [], watermarkUs })
    expect(ofLecturer.keepSides(sides)).toBe(true)
  }
  await repeatFor(3000, keep([[ann], [bob]]))
  await repeatFor(1000, keep([]))
  await repeatFor(3000, keep([[bob], [ann]]))
  ofLecturer.cluster.injectFault({ type: 'heal' })
  await vi.advanceTimersByTimeAsync(4000)
  expect(ofLecturer.keepSides([[bob], [ann]])).toBe(false)
})

it('neither a change of roles nor the end of a run starts a miner that its user has stopped', async () => {
  const { ofAnn } = await openClass('ping')
  pageMiner.stop('user')
  for (const mayMine of [false, true, false]) ofAnn.allowMining(mayMine)
  await advanceTimeUntilSettled(ofAnn.close())
  expect(pageMiner.isStopped).toBe(true)
  pageMiner.resume('user')
  expect(pageMiner.isStopped).toBe(false)
})
