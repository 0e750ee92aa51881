// The lesson reaches every student, and predictions reach only the instructor.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { OwnerKey } from '../../../../src/network/room/roster/owner-key.ts'
import { NotOwnerError } from '../../../../src/network/room/roster/owner-record.ts'
import {
  ClassSession,
  type ClassSessionOptions,
  resendIntervalMs,
  summaryBytesPerSecond,
} from '../../../../src/services/classroom/class-session.ts'
import type { Question } from '../../../../src/services/classroom/lesson.ts'
import { studentNameOf } from '../../../../src/services/classroom/student-names.ts'
import { SimulatedLinks } from '../../network/connections/sessions/simulated-links.ts'
import { leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { key, OwnedRoom, settle } from '../../network/room/roster/owned-rooms.ts'
import { detectionMs } from '../impaired-rooms.ts'

const shown = { type: 'simulated', link: 'v=1&protocol=raft', beside: null, isPlaying: false, isAtEnd: false } as const
const attributes = { protocol: 'raft', scenario: null, mutant: null, options: null, isPlayed: false }
const groups = [{ runId: 'run', hosts: [], latecomers: [], nodes: null }]
const live = { type: 'live', attributes, groups, projected: 0, atMs: null } as const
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
  expect([ann.roster.standing, ann.instructor, ann.lesson.shown]).toEqual(['audience', 'instructor', shown])
  expect([ann.lesson.roles, bob.lesson.roles]).toEqual([[{ student: 'ann', role: 'miner' }], []])
})

it('keeps the lesson while the instructor is away, and lets a latecomer in once the instructor is back', async () => {
  const [instructor, ann] = [await join('instructor', key), await join('ann')]
  instructor.change({ shown })
  await settle()
  await instructor.leave()
  const bob = await join('bob')
  expect([ann.instructor, ann.lesson.shown, bob.lesson.shown]).toEqual([null, shown, null])
  await join('instructor', key)
  expect([bob.instructor, bob.lesson.shown]).toEqual(['instructor', shown])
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

it('overrides the name that a student chose, on every page, until the instructor resets it', async () => {
  const [instructor, eve, ann] = [await join('instructor', key), await join('eve'), await join('ann')]
  const namesOfEve = async () => {
    await settle()
    return new Set([instructor, eve, ann].map(({ lesson }) => studentNameOf(lesson, eve.self, 'BORING')))
  }
  instructor.change({ generatedNameStems: ['Owl', 'Fox'] })
  expect([...(await namesOfEve())]).toEqual([expect.stringMatching(/^(Owl|Fox)\d{3}$/)])
  expect(studentNameOf(ann.lesson, ann.self)).not.toBe(studentNameOf(ann.lesson, eve.self))
  instructor.rename(eve.self, ` ${'é'.repeat(40)}`)
  instructor.change({ generatedNameStems: [] })
  expect(await namesOfEve()).toEqual(new Set(['é'.repeat(32)]))
  expect(() => eve.rename(eve.self, '')).toThrow(NotOwnerError)
  instructor.rename(eve.self, '')
  expect(await namesOfEve()).toEqual(new Set(['BORING']))
})

it('makes a removed student who returns under a new identity wait for admission', async () => {
  const [instructor, eve] = [await join('instructor', key), await join('eve')]
  instructor.roster.remove(eve.self)
  instructor.change({ shown })
  const disguised = await join('disguised')
  expect([eve.roster.standing, disguised.roster.standing]).toEqual(['removed', 'waiting'])
  expect([eve.lesson.shown, disguised.lesson.shown, instructor.present.size]).toEqual([null, null, 0])
  instructor.admit(disguised.self)
  await settle()
  expect(disguised.lesson.shown).toEqual(shown)
})

it('stops counting the prediction of a removed student', async () => {
  const [instructor, ann, eve] = [await join('instructor', key), await join('ann'), await join('eve')]
  instructor.change({ questions: [question] })
  await settle()
  for (const student of [ann, eve]) student.predict(1)
  await settle()
  expect(instructor.predictions.size).toBe(2)
  instructor.roster.remove(eve.self)
  await settle()
  expect([...instructor.predictions.keys()]).toEqual([ann.self])
})

it('tells students that the class has ended, even if the instructor leaves at once', async () => {
  const [instructor, ann] = [await join('instructor', key), await join('ann')]
  instructor.change({ hasEnded: true })
  await instructor.leave()
  await settle()
  expect(ann.lesson.hasEnded).toBe(true)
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
  expect(ann.instructor).toBe('laptop')
  expect(ann.lesson).toEqual({ ...laptop.lesson, instructors: ['laptop'] })
  expect(laptop.lesson).toMatchObject({ shown, mayExplore: true, roles: [{ student: 'ann', role: 'miner' }] })
  expect(laptop.lesson.instructors).toEqual(['instructor', 'laptop'])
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

it('after a reload, has the whole lesson before any student is back, and ignores an older copy', async () => {
  const [instructor, ann, bob] = [await join('instructor', key), await join('ann'), await join('bob')]
  instructor.change({ mayExplore: true })
  await settle()
  place.network.partition([bob.self])
  instructor.change({ shown, mayExplore: false })
  await settle()
  await instructor.leave()
  place.network.partition([ann.self])
  const reloaded = await join('instructor', key, { storedLesson: instructor.lesson })
  expect(reloaded.lesson).toMatchObject({ shown, mayExplore: false })
  place.network.heal()
  await settle()
  expect(reloaded.lesson).toMatchObject({ shown, mayExplore: false })
})

it('keeps the run when the instructor changes the lesson before any student has reconnected', async () => {
  const [instructor, ann] = [await join('instructor', key), await join('ann')]
  instructor.change({ shown: live })
  await settle()
  await instructor.leave()
  place.network.partition([ann.self])
  const reloaded = await join('instructor', key, { storedLesson: instructor.lesson })
  reloaded.change({ mayExplore: true })
  place.network.heal()
  await settle()
  for (const { lesson } of [reloaded, ann]) expect(lesson).toMatchObject({ shown: live, mayExplore: true })
})

it("prefers the class's current lesson to edits made on a device that has not synced it yet", async () => {
  const [instructor, ann] = [await join('instructor', key), await join('ann')]
  await vi.advanceTimersByTimeAsync(5000)
  instructor.change({ shown: live })
  await settle()
  await instructor.leave()
  place.network.partition([ann.self])
  const laptop = await join('laptop', key)
  for (const mayExplore of [true, false, true]) laptop.change({ mayExplore })
  place.network.heal()
  await settle()
  expect([laptop.lesson.shown, ann.lesson.shown, laptop.hasAdoptedLesson]).toEqual([live, live, true])
  laptop.change({ shown })
  await settle()
  expect(ann.lesson.shown).toEqual(shown)
})

it('saves every change of the lesson, in case the tab crashes', async () => {
  const saved: unknown[] = []
  const instructor: ClassSession = await join('instructor', key, { save: () => saved.push(instructor.lesson.shown) })
  instructor.change({ shown })
  await settle()
  expect(saved).toEqual([shown])
})

it('considers a run unattended while only the audience is present', async () => {
  const [instructor, ann] = [await join('instructor', key), await join('ann'), await join('bob')]
  instructor.change({ shown: { ...live, groups: [{ ...groups[0]!, hosts: [ann.self] }] } })
  instructor.assignPeers(student => student === ann.self)
  await settle()
  expect(instructor.isRunUnattended).toBe(false)
  await ann.leave()
  await settle()
  expect(instructor.isRunUnattended).toBe(true)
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
  const save = vi.fn()
  const [instructor, ann] = [await join('instructor', key, { save }), await join('ann')]
  instructor.change({ questions: [question] })
  await settle()
  save.mockClear()
  place.network.partition([ann.self])
  ann.predict(1)
  await vi.advanceTimersByTimeAsync(3 * resendIntervalMs)
  expect([ann.isPredictionPending, save.mock.calls.length]).toEqual([true, 0])
  place.network.heal()
  await vi.advanceTimersByTimeAsync(3 * resendIntervalMs)
  expect([ann.isPredictionPending, save.mock.calls.length]).toEqual([false, 1])
  expect(Object.fromEntries(instructor.predictions)).toEqual({ ann: 1 })
})

it('counts a prediction that was changed during a blackout as soon as the blackout ends', async () => {
  const links = new SimulatedLinks()
  const open = async (name: string, owner?: OwnerKey) => {
    const room = await place.join(name, owner, { adapter: links.adapter(peerId(name)) })
    const session = new ClassSession({ room, changed: () => {} })
    room.onLeave(() => session.close())
    return session
  }
  const [instructor, ann] = [await open('instructor', key), await open('ann')]
  instructor.change({ questions: [question] })
  await vi.advanceTimersByTimeAsync(1500)
  links.silent.add(peerId('ann'))
  ann.predict(0)
  await vi.advanceTimersByTimeAsync(detectionMs)
  expect(ann.instructor).toBeNull()
  ann.predict(1)
  links.silent.clear()
  await settle()
  expect([Object.fromEntries(instructor.predictions), ann.isPredictionPending]).toEqual([{ ann: 1 }, false])
})

it('publishes a summary only when it has changed, and within the bandwidth limit', async () => {
  const [instructor, ann] = [await join('instructor', key), await join('ann')]
  instructor.change({ shown: live })
  const empty = {
    nodes: [],
    leaders: [],
    hasQuorum: true,
    isStalled: false,
    partitions: [],
    properties: [],
    studentRoles: [],
    language: 'en',
  }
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
