// The lesson reaches every student, and predictions reach only the instructor.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { OwnerKey } from '../../../../src/network/roster/owner-key.ts'
import { NotOwnerError } from '../../../../src/network/roster/owner-record.ts'
import {
  ClassSession,
  type ClassSessionOptions,
  resendIntervalMs,
  summaryBytesPerSecond,
} from '../../../../src/services/classroom/class-session.ts'
import type { Question } from '../../../../src/services/classroom/lesson.ts'
import { leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { key, OwnedRoom, settle } from '../../network/roster/owned-rooms.ts'

const shown = { type: 'simulated', link: 'v=1&protocol=raft', beside: null, isPlaying: false, isAtEnd: false } as const
const attributes = { protocol: 'raft', scenario: null, mutant: null, nodes: null, options: null }
const live = { type: 'live', runId: 'run', attributes, hosts: [], atMs: null } as const
const question: Question = {
  id: 'q1',
  text: 'Who leads?',
  options: ['n1', 'n2'],
  phase: 'open',
  counts: [],
  outcome: null,
}
let place: OwnedRoom

beforeEach(() => {
  vi.useFakeTimers()
  place = new OwnedRoom()
})
afterEach(leaveRooms)

async function join(name: string, owner?: OwnerKey, options: Partial<ClassSessionOptions> = {}) {
  const isNewClass = place.savedRosters.size === 0
  const room = await place.join(name, owner)
  const session = new ClassSession({ room, changed: () => {}, ...options })
  if (isNewClass) session.setAdmission('open')
  room.onLeave(() => session.close())
  await settle()
  return Object.assign(session, { self: room.self, leave: () => room.leave() })
}

it('tells a student the lesson and its own role, and nothing about other students', async () => {
  const [instructor, ann, bob] = [await join('instructor', key), await join('ann'), await join('bob')]
  instructor.change({ shown })
  instructor.roster.setRole(ann.self, 'miner')
  await settle()
  expect([ann.roster.standing, ann.lecturer, ann.lesson.shown]).toEqual(['audience', 'instructor', shown])
  expect([ann.lesson.roles, bob.lesson.roles]).toEqual([[{ student: 'ann', role: 'miner' }], []])
})

it('keeps the lesson while the instructor is away, and lets a latecomer in once the instructor is back', async () => {
  const [instructor, ann] = [await join('instructor', key), await join('ann')]
  instructor.change({ shown })
  await settle()
  await instructor.leave()
  const bob = await join('bob')
  expect([ann.lecturer, ann.lesson.shown, bob.lesson.shown]).toEqual([null, shown, null])
  await join('instructor', key)
  expect([bob.lecturer, bob.lesson.shown]).toEqual(['instructor', shown])
})

it('counts a student as present while it moves out of the audience, but not if it never rejoins', async () => {
  const [instructor, , bob] = [await join('instructor', key), await join('ann'), await join('bob')]
  instructor.change({ shown: live })
  instructor.assignPeers(() => true)
  place.network.partition([bob.self])
  expect([...instructor.present.keys()]).toEqual(['ann', 'bob'])
  await vi.advanceTimersByTimeAsync(6000)
  expect([...instructor.present.keys()]).toEqual(['ann'])
})

it('does not let a student change the lesson', async () => {
  await join('instructor', key)
  const ann = await join('ann')
  expect(() => ann.change({ mayExplore: true })).toThrow(NotOwnerError)
})

it('continues with the same lesson and roles on another laptop', async () => {
  const [instructor, ann] = [await join('instructor', key), await join('ann')]
  instructor.change({ shown, mayExplore: true })
  instructor.roster.setRole(ann.self, 'miner')
  await settle()
  await instructor.leave()
  const laptop = await join('laptop', key)
  expect(ann.lecturer).toBe('laptop')
  expect(ann.lesson).toEqual({ ...laptop.lesson, lecturers: ['laptop'] })
  expect(laptop.lesson).toMatchObject({ shown, mayExplore: true, roles: [{ student: 'ann', role: 'miner' }] })
  expect(laptop.lesson.lecturers).toEqual(['instructor', 'laptop'])
})

it('keeps a lesson that arrives before the recovered instructor opens its session', async () => {
  const [instructor, ann] = [await join('instructor', key), await join('ann')]
  instructor.change({ shown })
  await settle()
  await instructor.leave()
  const room = await place.join('laptop', key)
  await settle()
  const laptop = new ClassSession({ room, changed: () => {} })
  await settle()
  expect([laptop.lesson.shown, ann.lesson.shown]).toEqual([shown, shown])
  laptop.close()
})

it("after a reload, prefers a student's copy of the latest lesson but not an older one", async () => {
  const [instructor, ann, bob] = [await join('instructor', key), await join('ann'), await join('bob')]
  instructor.change({ mayExplore: true })
  await settle()
  place.network.partition([bob.self])
  instructor.change({ shown, mayExplore: false })
  await settle()
  await instructor.leave()
  place.network.partition([ann.self])
  const reloaded = await join('instructor', key, { storedLesson: instructor.lesson })
  expect(reloaded.lesson).toMatchObject({ shown: null, mayExplore: false })
  place.network.heal()
  await settle()
  expect(reloaded.lesson).toMatchObject({ shown, mayExplore: false })
})

it('sends predictions only to the instructor, and accepts changes until they are counted', async () => {
  const [instructor, ann, bob] = [await join('instructor', key), await join('ann'), await join('bob')]
  instructor.change({ questions: [question] })
  await settle()
  ann.predict(0)
  for (const option of [0, 1, 2]) bob.predict(option) // There is no option 2.
  await settle()
  expect([Object.fromEntries(instructor.predictions), ann.predictions.size]).toEqual([{ ann: 0, bob: 1 }, 0])
  instructor.change({ questions: [{ ...question, phase: 'counted', counts: [1, 1] }] })
  ann.predict(1) // Ann has not heard of the count yet.
  await settle()
  expect(instructor.predictions.get(ann.self)).toBe(0)
})

it('resends a prediction until the instructor has saved it', async () => {
  const savePredictions = vi.fn()
  const [instructor, ann] = [await join('instructor', key, { savePredictions }), await join('ann')]
  instructor.change({ questions: [question] })
  await settle()
  place.network.partition([ann.self])
  ann.predict(1)
  await vi.advanceTimersByTimeAsync(3 * resendIntervalMs)
  expect([ann.isPredictionPending, savePredictions.mock.calls.length]).toEqual([true, 0])
  place.network.heal()
  await vi.advanceTimersByTimeAsync(3 * resendIntervalMs)
  expect([ann.isPredictionPending, savePredictions.mock.calls.length]).toEqual([false, 1])
  expect(Object.fromEntries(instructor.predictions)).toEqual({ ann: 1 })
})

it('publishes a summary only when it has changed, and within the bandwidth limit', async () => {
  const [instructor, ann] = [await join('instructor', key), await join('ann')]
  instructor.change({ shown: live })
  const empty = { nodes: [], hasQuorum: true, partitions: [], properties: [], studentRoles: [], language: 'en' }
  const publish = (letter: string) =>
    instructor.publishSummary(() => ({ ...empty, runId: 'run', diagram: letter.repeat(summaryBytesPerSecond / 10) }))
  for (const letter of 'ab') publish(letter)
  await settle()
  const received = ann.summary
  expect(received!.diagram[0]).toBe('a')
  publish('a')
  await settle()
  expect(ann.summary).toBe(received)
  publish('b')
  await settle()
  expect(ann.summary!.diagram[0]).toBe('b')
})

it('sends a prediction again when the instructor reopens the class under the same ID', async () => {
  const [first, ann] = [await join('instructor', key), await join('ann')]
  first.change({ questions: [question] })
  await settle()
  ann.predict(1)
  await settle()
  await first.leave()
  await settle()
  const second = await join('instructor', key)
  await vi.advanceTimersByTimeAsync(resendIntervalMs)
  expect(Object.fromEntries(second.predictions)).toEqual({ ann: 1 })
})
