// A class that is split into groups, over the in-memory network.

// @module-tag ci

import { beforeEach, expect, it, vi } from 'vitest'
import { openFromAttributes } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { utf8Encode } from '../../../../src/engine/core/bytes.ts'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { performMainAction } from '../../../../src/lab/interactive/perform-main-action.ts'
import type { GroupFault } from '../../../../src/services/classroom/group-faults.ts'
import { groupsOf, membersOf } from '../../../../src/services/classroom/groups.ts'
import { botActionsOf } from '../../../../src/services/classroom/own-node-activity.ts'
import { RoomCluster } from '../../../../src/services/cluster/cluster.ts'
import { decodeLines, EventLog } from '../../../../src/services/cluster/recording/event-log.ts'
import { Recording } from '../../../../src/services/cluster/recording/recording.ts'
import { key, peersOf } from '../../network/room/roster/owned-rooms.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'
import { put } from '../cluster/live-raft.ts'
import { batchTimers } from './batch-timers.ts'
import { type ClassPage, eventually, join, openClass, runsOf, useClassPages, wait } from './class-pages.ts'

useClassPages()

vi.setConfig({ testTimeout: 600_000 })
beforeEach(batchTimers)

const idsOf = (pages: readonly ClassPage[]) => pages.map(({ room }) => room.self)
const summariesOn = ({ session }: ClassPage) => groupsOf(session.lesson).map(group => session.summaryOf(group))
const membersOn = ({ session }: ClassPage) => groupsOf(session.lesson).map(group => membersOf(group).join(' '))
const runIdsOn = ({ session }: ClassPage) => groupsOf(session.lesson).map(({ runId }) => runId)
const statusesOn = (page: ClassPage) =>
  summariesOn(page).map(summary => summary?.nodes.map(node => node.status).join(' '))
const inject = (instructor: ClassPage, command: GroupFault) => runsOf(instructor).injectIntoGroups(command)

function ownStateOf({ synchronizer }: ClassPage) {
  const { cluster } = synchronizer.run!
  return cluster.node(cluster.ownNode!)
}

function ask({ synchronizer }: ClassPage, request: object) {
  const { cluster } = synchronizer.run!
  return cluster.request(cluster.ownNode!, request as never)
}

async function split(instructor: ClassPage, students: readonly ClassPage[], size: number): Promise<void> {
  await settled(runsOf(instructor).startGroups(idsOf(students), size))
  await eventually(() => expect(summariesOn(instructor)).not.toContain(null))
}

async function openGroups(studentCount: number, protocol: string, size: number) {
  const opened = await openClass(studentCount, protocol, { isLarge: studentCount > 10 })
  await split(opened.instructor, opened.students, size)
  return opened
}

it('runs Raft in ten groups of five, each of which elects a leader, commits, and replaces a crashed leader', {
  tags: ['full'],
}, async () => {
  const record = vi.spyOn(RoomCluster.prototype, 'record')
  const { instructor, students } = await openGroups(50, 'raft', 5)
  const leaders = () => summariesOn(instructor).map(summary => summary!.leaders)
  await eventually(() => expect(leaders().map(({ length }) => length)).toEqual(Array(10).fill(1)))
  const commands = leaders().map((_, index) => {
    const { cluster } = students[5 * index]!.synchronizer.run!
    return put(cluster, 'group', `number ${index}`)
  })
  expect(await settled(Promise.all(commands))).toEqual(Array(10).fill(true))
  // A node applies a command only once it is committed.
  const applied = () => students.map(page => JSON.stringify(ownStateOf(page).machine).match(/number \d/g))
  await eventually(() => expect(applied()).toEqual(students.map((_, index) => [`number ${Math.floor(index / 5)}`])))

  for (const [index, { room, session }] of students.entries()) {
    const group = idsOf(students.slice(index - (index % 5)).slice(0, 5))
    expect(peersOf(room)).toEqual(['instructor', ...group.filter(id => id !== room.self)].sort())
    expect(session.summary!.nodes.map(({ peer }) => peer)).toEqual(group)
    expect(summariesOn(students[index]!).filter(Boolean)).toHaveLength(1)
  }
  const recorders = record.mock.contexts.map(cluster => (cluster as RoomCluster).self)
  expect(recorders.sort()).toEqual(['instructor', ...idsOf(students).filter((_, index) => index % 5 === 0)].sort())

  const before = leaders().flat()
  inject(instructor, 'crashLeader')
  const isReplaced = (now: readonly PeerId[], index: number) => now.length === 1 && now[0] !== before[index]
  await eventually(() => expect(leaders().map(isReplaced)).toEqual(Array(10).fill(true)))
  const verdicts = summariesOn(instructor).flatMap(summary => summary!.properties.map(({ verdict }) => verdict))
  expect(verdicts).toContain('holds')
  expect(verdicts).not.toContain('violated')
})

it.each([
  // The default scenario only pushes rumors, which can die out before they reach every node.
  ['gossip', 'write', 'read', '{"antiEntropyIntervalMs":2000}'],
  ['kademlia', 'put', 'get', null],
])('runs %s with 30 students as nodes', { tags: ['full'] }, async (protocol, write, read, options) => {
  const { instructor, students, startRun } = await openClass(30, protocol, { isLarge: true })
  instructor.lab.options = options
  await startRun(30)
  const [writer] = students
  await eventually(() => expect(writer.session.summary!.nodes.map(({ peer }) => peer)).toEqual(idsOf(students)))
  expect(await settled(ask(writer, { type: write, key: 'room', value: 'B12' }))).toMatchObject({ type: 'answered' })
  let unaware = [...students]
  for (let round = 0; round < 60 && unaware.length > 0; round++) {
    await wait(1000)
    const outcomes = await settled(Promise.all(unaware.map(page => ask(page, { type: read, key: 'room' }))))
    unaware = unaware.filter((_, index) => !JSON.stringify(outcomes[index]).includes('B12'))
  }
  expect(idsOf(unaware)).toEqual([])
})

it('injects faults into every group, and records only the projected one', async () => {
  const { instructor, students } = await openGroups(6, 'ping', 3)
  inject(instructor, 'crashNode')
  inject(instructor, 'partition')
  await eventually(() => {
    expect(statusesOn(instructor)).toEqual(['up up down', 'up up down'])
    for (const { session } of students) expect(session.summary!.partitions).toEqual([['n1'], ['n2', 'n3']])
  })
  inject(instructor, 'restart')
  inject(instructor, 'heal')
  await eventually(() => {
    expect(statusesOn(instructor)).toEqual(['up up up', 'up up up'])
    for (const { session } of students) expect(session.summary!.partitions).toEqual([])
  })

  const [runs, stop] = [students.map(page => page.synchronizer.run), vi.spyOn(Recording.prototype, 'stop')]
  await settled(runsOf(instructor).project(1))
  await wait(1000)
  expect(instructor.lab.session!.hostOf(instructor.lab.session!.members[0]!)).toMatchObject({ name: 's4' })
  expect(stop).toHaveBeenCalledOnce()
  expect(students.every((page, index) => page.synchronizer.run === runs[index])).toBe(true)
})

it('fills the groups of a tiny class with bots, and lets a student send requests to one that leads', async () => {
  const { instructor, students } = await openClass(2)
  const opening = openFromAttributes('paxos', { scenario: 'leader-faints' })
  await instructor.lab.openSession(opening.then(session => ({ session, attributes: {} })))
  await split(instructor, students, 5)
  expect(summariesOn(instructor).map(summary => summary!.nodes.length)).toEqual([5, 5])
  const { localSession: session, cluster } = students[0].synchronizer.run!
  inject(instructor, 'partition') // The student's node is in the minority, so a bot leads the majority.
  await wait(15_000)

  session.goToTime(session.run.nowMs)
  for (const { action } of botActionsOf(session)) performMainAction(action, { session, user: 'Zoe', restartLive() {} })
  await eventually(() => expect(session.run.actions.map(({ result }) => result?.outcome.type)).toContain('answered'))
  expect(session.run.actions.map(({ action }) => action)).not.toContainEqual(
    expect.objectContaining({ node: cluster.ownNode }),
  )

  await settled(runsOf(instructor).restartGroup(0))
  expect(groupsOf(instructor.session.lesson).map(({ nodes }) => nodes)).toEqual(['5', '5'])
})

it('reports the groups that have no leader to crash', async () => {
  const { instructor, students } = await openClass(2)
  runsOf(instructor).playsNextRun = true // The first election is then at least ten seconds away.
  await split(instructor, students, 3)
  expect(inject(instructor, 'crashLeader').runIds).toEqual(runIdsOn(instructor))
  expect(inject(instructor, 'crashNode').runIds).toEqual([])
})

it('stops showing the name that a removed student chose', async () => {
  const { instructor, students } = await openGroups(6, 'ping', 3)
  const { room } = students[1]!
  const shownName = () => instructor.synchronizer.run!.nameOf(room.self)
  room.setName('BORING')
  await eventually(() => expect(shownName()).toBe('BORING'))
  instructor.session.roster.remove(room.self)
  await eventually(() => expect(summariesOn(instructor)[0]!.nodes[1]).toMatchObject({ isReachable: false }))
  expect([shownName(), summariesOn(instructor)[0]!.nodes[1]!.name]).toEqual(['Removed student', 'Removed student'])
})

it('replaces a removed recorder, places a latecomer in its group, and restarts only that group', async () => {
  const { instructor, students } = await openGroups(6, 'ping', 3)
  instructor.session.roster.remove(idsOf(students)[3]!)
  await eventually(() => expect(summariesOn(instructor)[1]!.nodes[0]).toMatchObject({ isReachable: false }))
  const latecomer = await join('late')
  instructor.session.admit(latecomer.room.self)
  await eventually(() => expect(latecomer.session.summary!.runId).toBe(runIdsOn(instructor)[1]))
  expect(peersOf(latecomer.room)).toEqual(['instructor', 's5', 's6'])

  const { run } = students[0].synchronizer
  await settled(runsOf(instructor).restartGroup(1))
  await eventually(() => expect(latecomer.session.summary!.nodes.map(({ name }) => name)).toEqual(['s5', 's6', 'late']))
  expect(students[0].synchronizer.run).toBe(run)
})

it('does not report a crashed node as running while a new recorder replays the past', async () => {
  const { instructor, students } = await openGroups(6, 'ping', 3)
  await wait(60_000)
  inject(instructor, 'crashNode')
  await wait(5000)
  // Fake timers would replay the whole log in an instant, so hand it out five entries at a time.
  const { readFor } = EventLog.prototype
  let lastReadMs = 0
  vi.spyOn(EventLog.prototype, 'readFor').mockImplementation(function (this: EventLog, ...request) {
    const batch = readFor.apply(this, request)
    const lines = decodeLines(batch.entries)
    if (lines.length <= 5) return batch
    const allowed = lines.slice(0, Date.now() > lastReadMs ? 5 : 0)
    lastReadMs = Date.now()
    return { ...batch, entries: utf8Encode(allowed.join('\n')), watermarkMs: null }
  })
  await settled(students[3]!.joined.leave())
  const reported = new Set<string | undefined>()
  await eventually(() => {
    const nodes = summariesOn(instructor)[1]?.nodes
    reported.add(nodes?.[2]?.status)
    expect(nodes).toMatchObject([{ isReachable: false }, { status: 'up' }, { status: 'down' }])
  })
  expect(reported).not.toContain('up')
})

it('keeps the groups when a recorder leaves and the instructor reloads', async () => {
  const { instructor, students } = await openGroups(6, 'ping', 3)
  await settled(runsOf(instructor).project(1))
  const runIds = runIdsOn(instructor)
  await settled(students[0].joined.leave())
  await eventually(() => expect(students[1].session.summary!.nodes[0]).toMatchObject({ isReachable: false }))

  await settled(instructor.joined.leave())
  await wait(1000)
  const reloaded = await join('instructor', key)
  await eventually(() => {
    expect(groupsOf(reloaded.session.lesson).map(group => reloaded.synchronizer.runOf(group)?.runId)).toEqual(runIds)
    expect(reloaded.synchronizer.run!.runId).toBe(runIds[1])
    expect(summariesOn(reloaded)).not.toContain(null)
  })
  inject(reloaded, 'crashNode')
  await eventually(() =>
    expect(summariesOn(reloaded).map(summary => summary!.nodes[2]!.status)).toEqual(['down', 'down']),
  )
})

it('moves from the whole class to groups, to other groups, and back', async () => {
  const { instructor, students, startRun } = await openClass(9, 'ping')
  await startRun(3)
  await split(instructor, students, 3)
  expect(membersOn(instructor)).toEqual(['s1 s2 s3', 's4 s5 s6', 's7 s8 s9'])
  await split(instructor, students.toReversed(), 5)
  expect(summariesOn(instructor).map(summary => summary!.nodes.map(({ name }) => name).join(' '))).toEqual([
    's9 s8 s7 s6 s5',
    's4 s3 s2 s1 s4', // The fifth node is a bot.
  ])
  expect(peersOf(students[3].room)).toEqual(['instructor', 's1', 's2', 's3'])
  await startRun(5)
  await eventually(() => expect(students[8]!.session.summary!.nodes.filter(({ isBot }) => !isBot)).toHaveLength(5))
  expect(peersOf(students[3].room)).toEqual(['instructor', 's1', 's2', 's3', 's5'])
  expect([peersOf(students[8]!.room), students[8]!.synchronizer.run]).toEqual([['instructor'], null])
})
