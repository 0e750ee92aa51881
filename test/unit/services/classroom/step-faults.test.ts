// A step's fault must reach every group at the right node, however quickly the instructor moves on.

// @module-tag ci

import { assert, expect, it, vi } from 'vitest'
import { requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { groupsOf } from '../../../../src/services/classroom/groups.ts'
import { lessonOf, PlayingClass, settled, until, usePlayingClasses, wait } from './playing-class.ts'

usePlayingClasses()
vi.setConfig({ testTimeout: 120_000 })
await requireLab('paxos')

const steps = { crash: 3, partition: 4, heal: 6 }

function openClass(studentCount: number, groupSize = 5): Promise<PlayingClass> {
  const start = `devices: raft; scenario: two-leaders; groups: ${groupSize}`
  const partition = 'devices: raft; fault: partition'
  const source = lessonOf(start, 'devices: raft; fault: crash-leader', partition, partition, 'devices: raft')
  return PlayingClass.open(studentCount, source)
}

const summariesOf = ({ lesson, instructor }: PlayingClass) =>
  groupsOf(lesson).map(group => instructor.session.summaryOf(group))

type Summary = NonNullable<ReturnType<typeof summariesOf>[number]>

const untilEveryGroup = (hall: PlayingClass, holds: (summary: Summary) => boolean) =>
  until(() => summariesOf(hall).length > 0 && summariesOf(hall).every(summary => summary !== null && holds(summary)))

const downCountOf = ({ nodes }: Summary) => nodes.filter(({ status }) => status === 'down').length
const hasReplacedLeader = (summary: Summary) => downCountOf(summary) === 1 && summary.leaders.length === 1

async function crashLeaders(hall: PlayingClass): Promise<void> {
  await hall.delivered(hall.player.goTo(steps.crash))
  await untilEveryGroup(hall, hasReplacedLeader)
}

/** The second check comes after several election timeouts, in which CheckQuorum would have deposed the old leader. */
async function expectTwoLeaders(hall: PlayingClass): Promise<void> {
  await untilEveryGroup(hall, ({ leaders }) => leaders.length === 2)
  await wait(6000)
  for (const summary of summariesOf(hall)) {
    assert(summary !== null)
    const { leaders, partitions, nodes } = summary
    const [minority = []] = partitions.toSorted((left, right) => left.length - right.length)
    expect(partitions.map(side => side.filter(id => leaders.includes(id)).length)).toEqual([1, 1])
    expect(minority.length).toBeLessThan(nodes.length / 2)
    if (minority.length > 1) expect(nodes.some(({ id, isBot }) => minority.includes(id) && !isBot)).toBe(true)
    expect(downCountOf(summary)).toBe(0)
  }
}

async function crashPartitionAndHeal([studentCount, groupSize]: readonly [number, number]): Promise<void> {
  const hall = await openClass(studentCount, groupSize)
  await crashLeaders(hall)
  await hall.next()
  await expectTwoLeaders(hall)
  await hall.delivered(hall.player.goTo(steps.heal))
  await untilEveryGroup(hall, ({ leaders, partitions }) => leaders.length === 1 && partitions.length === 0)
}

const title = 'gives every group two leaders after a crash, with %i students in groups of %i'
it.for([
  [1, 5],
  [4, 5],
  [5, 5],
  [6, 5],
  [6, 3],
  [4, 4],
  [6, 6],
  [4, 7],
] as const)(title, crashPartitionAndHeal)

it.for([
  [30, 5],
  [30, 7],
] as const)(title, { tags: ['full'] }, crashPartitionAndHeal)

it('waits for the first election, even if the next step continues the partition', async () => {
  const hall = await openClass(6)
  await hall.delivered(hall.player.goTo(steps.partition))
  await untilEveryGroup(hall, () => true)
  await hall.next()
  await expectTwoLeaders(hall)
})

it('does not mistake a leader that has just crashed for the current one', async () => {
  const hall = await openClass(5) // A full group has no bots, so its leader is a student's own node.
  await hall.delivered(hall.player.goTo(steps.crash))
  await until(() =>
    hall.students.some(({ labs }) => labs?.run?.ownNode?.status === 'down' && labs.run.ownNode.sent > 0),
  )
  await hall.next()
  await expectTwoLeaders(hall)
})

it('leaves a majority that can elect a leader although a student has left', async () => {
  const hall = await openClass(5)
  await hall.next()
  await untilEveryGroup(hall, ({ leaders }) => leaders.length === 1)
  const follower = hall.students.findLast(({ labs }) => labs?.run?.ownNode?.role === 'follower')
  if (follower !== undefined) await settled(hall.leave(follower))
  await untilEveryGroup(hall, ({ nodes }) => nodes.some(({ isReachable }) => !isReachable))
  await hall.delivered(hall.player.goTo(steps.partition))
  await expectTwoLeaders(hall)
})

it.for([5, 6])('restarts and partitions when Next follows a reload at once, with %i students', async studentCount => {
  const hall = await openClass(studentCount)
  await crashLeaders(hall)
  await hall.reloadInstructor()
  await hall.next()
  await expectTwoLeaders(hall)
})

it('partitions a group that was still waiting when the instructor reloaded', async () => {
  const hall = await openClass(6)
  await crashLeaders(hall)
  await hall.next()
  await wait(1000)
  expect(summariesOf(hall)).toMatchObject([{ partitions: [] }, { partitions: [] }])
  await hall.reloadInstructor()
  await expectTwoLeaders(hall)
})

it('does not repeat a fault after a reload', async () => {
  const hall = await openClass(6)
  await crashLeaders(hall)
  await hall.reloadInstructor()
  await wait(10_000)
  expect(summariesOf(hall).map(summary => summary && downCountOf(summary))).toEqual([1, 1])

  await hall.next()
  await expectTwoLeaders(hall)
  const partitions = summariesOf(hall).map(summary => summary?.partitions)
  await hall.reloadInstructor()
  await wait(10_000)
  expect(summariesOf(hall).map(summary => summary?.partitions)).toEqual(partitions)
})

it('lets the instructor heal a step’s partition by hand', async () => {
  const hall = await openClass(4)
  await hall.delivered(hall.player.goTo(steps.partition))
  await untilEveryGroup(hall, ({ leaders }) => leaders.length === 2)
  hall.controls.runs.injectIntoGroups('heal')
  await wait(10_000)
  expect(summariesOf(hall)).toMatchObject([{ partitions: [] }])
})

it('does not wait for a leader in single-decree Paxos, which has none', async () => {
  const hall = await PlayingClass.open(3, lessonOf('devices: paxos; fault: partition'))
  await hall.next()
  await untilEveryGroup(hall, ({ partitions }) => partitions.length === 2)
  expect(summariesOf(hall)).toMatchObject([{ leaders: [] }])
})
