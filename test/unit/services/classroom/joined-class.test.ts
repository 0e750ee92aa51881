// A page takes part in a class without any element: it opens and ends the class, keeps names apart, and saves records.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { classPortsIn } from '../../../../src/elements/classroom/class-ports.ts'
import { english } from '../../../../src/locales/translator.ts'
import { emptyRecords } from '../../../../src/services/classroom/class-records.ts'
import { JoinedClass } from '../../../../src/services/classroom/joined-class.ts'
import { parseLessonPlan } from '../../../../src/services/classroom/lesson-plan.ts'
import { leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { key, OwnedRoom } from '../../network/room/roster/owned-rooms.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'

let place: OwnedRoom
beforeEach(() => {
  vi.useFakeTimers()
  place = new OwnedRoom()
})
afterEach(leaveRooms)

async function join(id: string, name = id) {
  const isInstructor = id === 'instructor'
  const stored = new Map<string, string>()
  const onEnd = vi.fn()
  const joined = new JoinedClass({
    ...classPortsIn(() => english),
    room: await place.join(id, isInstructor ? key : key.id, { name }),
    keyHash: key.id,
    recoveryCode: isInstructor ? key.recoveryCode : null,
    records: emptyRecords(),
    storage: { get: key => stored.get(key) ?? null, set: (key, value) => stored.set(key, value) },
    words: () => ({ removedStudent: 'Removed', reserved: ['Instructor'], nameStems: ['Elk'] }),
    start: isInstructor ? { plan: parseLessonPlan('# Clocks\n\n## Welcome') } : undefined,
    onSave() {},
    onEnd,
  })
  if (isInstructor) await joined.loadLabs()
  await vi.advanceTimersByTimeAsync(2000)
  return { joined, stored, onEnd }
}

test('opens a new class with its lesson, and lets students into the audience', async () => {
  const { joined: instructor } = await join('instructor')
  const { session } = (await join('ann')).joined
  expect(instructor.controls!.player.plan?.title).toBe('Clocks')
  expect([session.roster.standing, session.lesson.step.lesson]).toEqual(['audience', 'Clocks'])
})

test('leaves on every page once the instructor has ended the class', async () => {
  const instructor = await join('instructor')
  const student = await join('ann')
  instructor.joined.session.change({ hasEnded: true })
  await vi.advanceTimersByTimeAsync(2000)
  for (const { joined, onEnd } of [instructor, student]) {
    expect(onEnd).toHaveBeenCalledOnce()
    expect(joined.room.signal.aborted).toBe(true)
  }
})

test('replaces the name of a student who has chosen a classmate’s name', async () => {
  const { joined: instructor } = await join('instructor')
  await join('ann', 'Ann')
  const { joined: eve } = await join('eve', 'Ann')
  const generated = expect.stringMatching(/^Elk\d+$/)
  expect(instructor.records.attendance.present.map(({ name }) => name)).toEqual(['Ann', generated])
  expect(eve.session.lesson.replacedNames).toEqual([{ student: 'eve', name: generated }])
})

test('saves only the instructor’s records, and only until the page leaves', async () => {
  const [instructor, student] = [await join('instructor'), await join('ann')]
  for (const { joined } of [instructor, student]) joined.save()
  expect([instructor.stored.has('records'), student.stored.has('records')]).toEqual([true, false])
  instructor.stored.clear()
  await advanceTimeUntilSettled(instructor.joined.leave())
  instructor.joined.save()
  expect(instructor.stored.size).toBe(0)
})
