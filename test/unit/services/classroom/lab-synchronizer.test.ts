// Tests a whole class over the in-memory network: who becomes a peer, who records, what the audience sees, and what it costs.

// @module-tag ci

import { expect, it, vi } from 'vitest'
import { parseDiagram } from '../../../../src/diagrams/parse-diagram.ts'
import { nextTimerText } from '../../../../src/elements/classroom/play-progress-view.ts'
import { createRunCaptions } from '../../../../src/elements/lab/panels/run-captions.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { displayNamesOf } from '../../../../src/lab/display-names.ts'
import { LocalizedFormatter } from '../../../../src/lab/localized-formatter.ts'
import { englishLabTexts } from '../../../../src/lab/texts.ts'
import { english } from '../../../../src/locales/translator.ts'
import { awaitedNodesOf, isBeforeFirstQuestion } from '../../../../src/services/classroom/node-player.ts'
import { RoomCluster } from '../../../../src/services/cluster/cluster.ts'
import { Recording } from '../../../../src/services/cluster/recording/recording.ts'
import { key, peersOf } from '../../network/room/roster/owned-rooms.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import {
  type ClassPage,
  join,
  leavePages,
  measureTraffic,
  openClass,
  raft,
  runsOf,
  useClassPages,
  wait,
} from './class-pages.ts'

useClassPages()

const standingsOf = (pages: readonly ClassPage[]) => pages.map(({ session }) => session.roster.standing)
const leadersIn = ({ session }: ClassPage) => session.summary!.nodes.filter(({ role }) => role === 'leader')

it('has one link per student and idle traffic that grows linearly', {
  tags: ['full'],
  timeout: 300_000,
}, async () => {
  const perStudent: number[] = []
  for (const count of [8, 16, 32]) {
    await openClass(count, 'ping')
    const { links, bytesPerSecond } = await measureTraffic(60_000)
    expect(links).toBe(count)
    perStudent.push(bytesPerSecond / count)
    await leavePages()
    vi.useFakeTimers()
  }
  expect(Math.max(...perStudent)).toBeLessThan(Math.min(100, 1.1 * perStudent[0]!))
})

it('makes peers of the hosts only, and shows everyone the summary of a single recording', async () => {
  const record = vi.spyOn(RoomCluster.prototype, 'record')
  const { instructor, students, startRun } = await openClass(5)
  await startRun(3)
  expect(standingsOf(students)).toEqual(['member', 'member', 'member', 'audience', 'audience'])
  expect(record.mock.contexts.map(cluster => (cluster as RoomCluster).self)).toEqual(['instructor'])
  const { summary } = students[3].session
  for (const { session } of students) expect(session.summary).toEqual(summary)
  expect(summary!.nodes.map(({ id, name, status }) => `${id} ${name} ${status}`)).toEqual([
    'n1 s1 up',
    'n2 s2 up',
    'n3 s3 up',
  ])
  expect(leadersIn(students[3])).toHaveLength(1)
  expect(summary!.properties.map(({ id }) => id)).toEqual(raft.lab.properties.map(({ id }) => id))
  expect(parseDiagram(summary!.diagram)).not.toBeNull()
  expect([instructor, ...students].map(({ room }) => room.peers.size)).toEqual([5, 3, 3, 3, 1, 1])

  instructor.session.change({ sides: [[peerId('s1')], [peerId('s2'), peerId('s3')]] })
  instructor.synchronizer.run!.setAsleep(peerId('s2'), true)
  await wait(2000)
  expect(students[3].session.summary).toMatchObject({
    partitions: [['n1'], ['n2', 'n3']],
    nodes: [{ status: 'up' }, { status: 'paused' }, { status: 'up' }],
  })
  expect(students[1].synchronizer.run!.ownNode).toMatchObject({ id: 'n2', status: 'paused' })

  await advanceTimeUntilSettled(runsOf(instructor).endRun())
  await wait(2000)
  expect(students.map(({ room, synchronizer }) => [peersOf(room), synchronizer.run])).toEqual(
    students.map(() => [['instructor'], null]),
  )
})

it('shows the past while the instructor has paused the recording', async () => {
  const { instructor, students, startRun } = await openClass(4)
  await startRun(3)
  instructor.lab.session!.goToTime(1)
  instructor.lab.playback.pause()
  await wait(1500)
  expect(leadersIn(students[3])).toEqual([])
  instructor.lab.playback.play()
  await wait(1500)
  expect(leadersIn(students[3])).toHaveLength(1)
})

it('stops watching a lab once it has been detached', async () => {
  const { instructor } = await openClass(1)
  const removeController = vi.spyOn(instructor.lab, 'removeController')
  instructor.synchronizer.attach(null)
  expect(removeController).toHaveBeenCalledOnce()
})

it('swaps hosts and audience when the next run has other hosts', async () => {
  const { students, startRun } = await openClass(4)
  await startRun(3)
  await startRun(3, students.toReversed())
  expect(standingsOf(students)).toEqual(['audience', 'member', 'member', 'member'])
  expect(students.map(({ synchronizer }) => synchronizer.run?.ownNode?.id)).toEqual([undefined, 'n3', 'n2', 'n1'])
})

it('lets a client into the run and its recording only while it has the role', async () => {
  const { instructor, students, startRun } = await openClass(4)
  const [host, , , client] = students
  await startRun(3)
  for (const { room } of [host, client]) instructor.session.roster.setRole(room.self, 'client')
  await wait(3000)
  for (const { lab } of [host, client]) expect(lab.session!.history.length).toBeGreaterThan(10)
  const request = client.synchronizer.run!.cluster.request(peerId('n2'), { type: 'getLeader' })
  expect(await advanceTimeUntilSettled(request)).toMatchObject({ type: 'answered' })

  const stop = vi.spyOn(Recording.prototype, 'stop')
  for (const { room } of [host, client]) instructor.session.roster.setRole(room.self, null)
  await wait(2000)
  expect([peersOf(client.room), client.synchronizer.run, client.session.lesson.roles]).toEqual([
    ['instructor'],
    null,
    [],
  ])
  expect(stop).toHaveBeenCalled()
  expect(host.synchronizer.run!.ownNode).toMatchObject({ id: 'n1', status: 'up' })
})

it('gives a latecomer a node where the protocol supports joining', async () => {
  const { startRun } = await openClass(2, 'all-reduce')
  await startRun(null)
  const latecomer = await join('late')
  await wait(5000)
  expect(latecomer.synchronizer.run!.ownNode).not.toBeNull()
  expect(latecomer.session.summary!.nodes.at(-1)).toMatchObject({ name: 'late', isBot: false })
})

it('keeps the nodes running and the last summary without the instructor, who can resume on another laptop', async () => {
  const { instructor, students, startRun } = await openClass(4)
  const [host, , , viewer] = students
  await startRun(3)
  const [{ summary }, { run }] = [viewer.session, host.synchronizer]
  await advanceTimeUntilSettled(instructor.joined.leave())
  await wait(1000)
  const { received } = run!.ownNode!
  await wait(5000)
  expect(run!.ownNode!.received).toBeGreaterThan(received)
  expect([viewer.session.instructor, viewer.session.summary]).toEqual([null, summary])

  const laptop = await join('laptop', key)
  await wait(5000)
  laptop.synchronizer.run!.setAsleep(host.room.self, true)
  await wait(2000)
  expect(host.synchronizer.run).toBe(run)
  expect(standingsOf(students)).toEqual(['member', 'member', 'member', 'audience'])
  expect(viewer.session.summary!.nodes[0]).toMatchObject({ name: 's1', status: 'paused' })
})

it('rejoins the run from a reopened tab whose saved lesson is out of date', async () => {
  const { instructor, students, startRun } = await openClass(3)
  const outdated = instructor.session.lesson
  await startRun(3)
  const { run } = students[0].synchronizer
  await advanceTimeUntilSettled(instructor.joined.leave())
  await wait(1000)
  const reopened = await join('instructor', key, outdated)
  await wait(5000)
  expect(outdated.shown?.type).toBe('simulated')
  expect(reopened.synchronizer.run?.runId).toBe(run!.runId)
  expect(students[0].synchronizer.run).toBe(run)
})

it('counts down to the first question, and then tells the instructor who is asked and who was wrong', async () => {
  const { instructor, students, startRun } = await openClass(1)
  const [{ room, synchronizer }] = students
  runsOf(instructor).playsNextRun = true
  await startRun(1)
  const run = instructor.synchronizer.run!
  const progress = () => instructor.session.progressOf(room.self)
  const formatter = new LocalizedFormatter(displayNamesOf(raft.lab), english)
  expect(isBeforeFirstQuestion(run, instructor.session)).toBe(true)
  const countdown = (ignored: readonly string[]) =>
    nextTimerText(run.session!, run.session!.members, ignored, formatter, english)
  expect(countdown([])).toMatch(/^Next timer: minimum election timeout in \d+ s\.$/)
  expect(countdown(run.uneventfulTimers)).toBeNull()
  const captions = createRunCaptions({ language: { t: english }, lab: { isFollowing: false } })
  expect(captions.ofIdleLiveRun(run.session!, englishLabTexts(raft.lab))).not.toContain('Sell a seat')

  await wait(30_000)
  expect(progress()).toMatchObject({ isWaiting: true, answerCount: 0 })
  expect(isBeforeFirstQuestion(run, instructor.session)).toBe(false)
  const player = synchronizer.run!.player!
  const question = player.question!
  player.answer(question, question.answers.find(answer => !question.correctAnswers.includes(answer))!)
  await wait(2000)
  expect(progress()).toMatchObject({ isWaiting: false, answerCount: 1, wrongCount: 1 })

  runsOf(instructor).playsNextRun = false
  await startRun(1)
  expect(progress()).toBeNull()
  expect(captions.ofIdleLiveRun(instructor.lab.session!, englishLabTexts(raft.lab))).toContain('Sell a seat')
})

it('names the node that the class is waiting for, and hands it back to the protocol until the next run', async () => {
  const { instructor, students, startRun } = await openClass(1)
  const [{ room, synchronizer }] = students
  const awaited = () => awaitedNodesOf(instructor.synchronizer.run!, instructor.session)
  runsOf(instructor).playsNextRun = true
  await startRun(1)
  await wait(30_000)
  expect(awaited()).toEqual(['n1'])
  instructor.session.handBack(room.self, true)
  await wait(2000)
  expect([awaited(), synchronizer.run!.ownNode!.role]).toEqual([[], 'leader'])
  await startRun(1)
  await wait(30_000)
  expect(awaited()).toEqual(['n1'])
})
