// A class's run follows the lesson, even when devices are away or late.

import { afterEach, expect, it, vi } from 'vitest'
import { ownerLabelsOf } from '../../../../src/elements/lab/node-owners.ts'
import { requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { ClassCluster } from '../../../../src/services/classroom/class-cluster.ts'
import type { Lesson } from '../../../../src/services/classroom/lesson.ts'
import { clusterRequest, clusterResponse } from '../../../../src/services/cluster/messages.ts'
import { pageMiner } from '../../../../src/services/mining/page-miner.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { ann, bob, InMemoryClass, runId } from './in-memory-class.ts'

let theClass: InMemoryClass
afterEach(async () => {
  await theClass.close()
  pageMiner.resume('user')
})

function startClass(protocol: string, scenario: string | null = null) {
  theClass = new InMemoryClass(protocol, { scenario })
  return theClass.start()
}

/** Applies the lesson repeatedly, as the instructor's page does after each update. */
async function applyFor(durationMs: number, run: ClassCluster, change: Partial<Lesson>): Promise<void> {
  for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += 100) {
    expect(run.applyLesson({ ...theClass.lesson, ...change })).toBe(true)
    await vi.advanceTimersByTimeAsync(100)
  }
}

const groupsIn = ({ session }: ClassCluster) =>
  session!.history
    .activeFaultsAt(session!.history.length)
    .flatMap(({ fault }) => (fault.type === 'partition' ? fault.groups : []))

it('gives each student a node and the instructor none, and makes a latecomer a client', async () => {
  const { ofInstructor } = await startClass('ping')
  const latecomer = await advanceTimeUntilSettled(theClass.open(theClass.pages.join('cleo')))
  await vi.advanceTimersByTimeAsync(2000)
  for (const { cluster } of [ofInstructor, latecomer]) {
    const placement = cluster.nodes.map(({ id, peer, isBot }) => `${id} ${peer}${isBot ? ' bot' : ''}`)
    expect(placement).toEqual(['n1 ann', 'n2 bob', 'n3 ann bot', 'n4 bob bot'])
  }
  expect(latecomer.session!.history.length).toBeGreaterThan(4)
  expect(theClass.errors).toEqual([])
})

it('proposes another run when a student has no node, or when the run has lost its quorum', async () => {
  const { ofInstructor, ofBob } = await startClass('pbft')
  expect(ofInstructor.nextRunFor([ann, bob])).toBeNull()
  const withLatecomer = ofInstructor.nextRunFor([ann, bob, peerId('cleo')])
  expect(withLatecomer).toEqual({ reason: 'studentsWithoutNodes', nodes: 4, clientCount: 1 })
  await ofBob.close()
  await vi.advanceTimersByTimeAsync(1000)
  expect(ofInstructor.nextRunFor([ann])).toEqual({ reason: 'lostQuorum', nodes: 4 })
})

it('names the students in the instructor’s diagram, even after they have left', async () => {
  const { ofInstructor, ofBob } = await startClass('ping')
  const session = ofInstructor.session!
  const labelsLater = async () => {
    await vi.advanceTimersByTimeAsync(1000)
    session.goTo(session.history.length)
    return [...ownerLabelsOf(session, english).values()]
  }
  expect(await labelsLater()).toEqual(['ann', 'bob', 'Bot', 'Bot'])
  await ofBob.close()
  expect(await labelsLater()).toEqual(['ann', 'bob’s tab left', 'Bot', 'Bot'])
})

it('does not report a host ready before it has met the other hosts, whose messages would be lost', async () => {
  theClass = new InMemoryClass('ping')
  await requireLab('ping')
  vi.useFakeTimers()
  const instructor = theClass.pages.join('instructor')
  const channel = instructor.channel('cluster class', { request: clusterRequest, response: clusterResponse })
  const probe = { type: 'nodeMessage', runId, from: ann, to: ann, cause: 0, bytes: new Uint8Array() } as const
  const isAnnAnswering = async () => {
    await vi.advanceTimersByTimeAsync(1000)
    return advanceTimeUntilSettled(channel.request(ann, probe).then(Boolean, () => false))
  }
  theClass.open(theClass.pages.join(ann)).catch(() => {}) // The run never starts.
  expect(await isAnnAnswering()).toBe(false)
  theClass.pages.join(bob)
  expect(await isAnnAnswering()).toBe(true)
})

it("makes a traitor's node honest again if the student loses the role while away", async () => {
  const { ofInstructor, ofAnn } = await startClass('pbft', 'busy')
  const { history } = ofAnn.session!
  const honesty = () => ofAnn.nodesOf(ann).map(({ id }) => history.nodeAt(id, history.length).isHonest)
  const roles = [{ student: ann, role: 'traitor' }] as const
  await applyFor(1000, ofInstructor, { roles })
  expect(honesty()).toEqual([false, true]) // Her second node is a bot.
  theClass.pages.cut(ann)
  await applyFor(500, ofInstructor, { roles })
  await applyFor(500, ofInstructor, { roles: [] })
  theClass.pages.cut()
  await applyFor(3000, ofInstructor, { roles: [] })
  expect(honesty()).toEqual([true, true])
  expect(theClass.errors).toEqual([])
})

it('keeps a partition that is made before the previous heal is recorded, until someone heals it in the lab', async () => {
  const { ofInstructor, ofBob } = await startClass('ping')
  await applyFor(1000, ofInstructor, { sides: [[ann], [bob]] })
  ofInstructor.applyLesson(theClass.lesson)
  await applyFor(1000, ofInstructor, { sides: [[bob], [ann]] })
  expect(groupsIn(ofBob)).toEqual([
    ['n2', 'n4'],
    ['n1', 'n3'],
  ])
  ofInstructor.cluster.injectFault({ type: 'heal' })
  await vi.advanceTimersByTimeAsync(1000)
  expect(ofInstructor.applyLesson({ ...theClass.lesson, sides: [[bob], [ann]] })).toBe(false)
})

it('does not restart a miner that its user has stopped when roles change or the run ends', async () => {
  const { ofAnn } = await startClass('ping')
  pageMiner.stop('user')
  for (const mayMine of [false, true, false]) ofAnn.allowMining(mayMine)
  await advanceTimeUntilSettled(ofAnn.close())
  expect(pageMiner.isStopped).toBe(true)
  pageMiner.resume('user')
  expect(pageMiner.isStopped).toBe(false)
})
