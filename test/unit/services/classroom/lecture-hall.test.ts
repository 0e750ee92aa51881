// A class of 300 in memory. `npm run bench classroom` measures the same lesson over a real relay.

// @module-tag ci

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import type { RoomNetworkAdapter } from '../../../../src/network/connections/sessions/room-network-adapter.ts'
import * as ownerKeys from '../../../../src/network/room/roster/owner-key.ts'
import {
  adapterMessageBytesMax,
  type NetworkAdapterListener,
} from '../../../../src/network/transport/network-adapter.ts'
import { ClassSession, resendIntervalMs, runPeersMax } from '../../../../src/services/classroom/class-session.ts'
import type { Question } from '../../../../src/services/classroom/lesson.ts'
import { leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { key, OwnedRoom } from '../../network/room/roster/owned-rooms.ts'
import { SimulatedClock } from '../../network/simulated-clock.ts'
import { longSimulation } from '../../network/simulated-time.ts'

const instructorId = peerId('instructor')
const question: Question = { id: 'q', text: '?', options: ['a', 'b', 'c'], phase: 'open', counts: [], outcome: null }

let clock: SimulatedClock
const settle = () => clock.advance(500)

beforeEach(() => {
  clock = new SimulatedClock()
  // Everyone is honest, and signatures would take most of the time.
  vi.spyOn(ownerKeys, 'ownerSigner').mockReturnValue({ sign: () => new Uint8Array(), verify: () => true })
})
afterEach(async () => {
  await clock.advanceUntilSettled(leaveRooms())
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

/** Links each student to the instructor only, as the dial rule does for an audience. */
class StarNetwork {
  byteCount = 0
  /** While this is set, the students' messages arrive but the instructor's do not. */
  losesReplies = false
  readonly #listeners = new Map<PeerId, NetworkAdapterListener>()
  readonly #online = new Set<PeerId>()

  adapter(self: PeerId): RoomNetworkAdapter {
    return {
      self,
      messageBytesMax: adapterMessageBytesMax,
      peers: () => this.#peersOf(self),
      routeTo: () => 'relay',
      send: (to, bytes) => {
        if (!this.#online.has(self === instructorId ? to : self) || (this.losesReplies && self === instructorId)) return
        this.byteCount += bytes.length
        queueMicrotask(() => this.#listeners.get(to)?.receive(self, bytes))
        return undefined
      },
      open: listener => {
        this.#listeners.set(self, listener)
        return () => void this.#listeners.delete(self)
      },
    }
  }

  async setOnline(students: readonly Student[], isOnline: boolean): Promise<void> {
    for (const { id } of students) this.#online[isOnline ? 'add' : 'delete'](id)
    for (const id of [instructorId, ...students.map(({ id }) => id)])
      this.#listeners.get(id)!.peersChanged(this.#peersOf(id))
    await settle()
  }

  #peersOf(self: PeerId): PeerId[] {
    return self === instructorId ? [...this.#online] : this.#online.has(self) ? [instructorId] : []
  }
}

type Student = ClassSession & { readonly id: PeerId; readonly choice: number }

async function openClass(size: number) {
  const [place, network] = [new OwnedRoom(), new StarNetwork()]
  const saves: ReadonlyMap<PeerId, number>[] = []
  const join = async (id: PeerId) => {
    const room = await place.join(id, id === instructorId ? key : key.id, { adapter: network.adapter(id) })
    const save = () => void saves.push(new Map(session.predictions))
    const session: ClassSession = new ClassSession({ room, save, changed: () => {} })
    room.onLeave(() => session.close())
    return session
  }
  const instructor = await join(instructorId)
  instructor.setAdmission('open')
  instructor.change({ questions: [question] })
  const students: Student[] = []
  for (let number = 0; number < size; number++) {
    const id = peerId(`student ${number}`.padEnd(52, '.'))
    students.push(Object.assign(await join(id), { id, choice: number % question.options.length }))
  }
  for (let first = 0; first < size; first += 10) await network.setOnline(students.slice(first, first + 10), true)
  await clock.advance(5000) // The roster lists newcomers in batches.
  saves.length = 0 // Asking the question saved the lesson.
  return { network, instructor, students, saves }
}

async function predict(students: readonly Student[]): Promise<void> {
  for (const student of students) student.predict(student.choice)
  await settle()
}

const choicesOf = (students: readonly Student[]) => new Map(students.map(({ id, choice }) => [id, choice]))
const pendingCountOf = (students: readonly Student[]) => students.filter(one => one.isPredictionPending).length

it('counts 300 predictions exactly once, although they are changed and sent again', longSimulation, async () => {
  const { network, instructor, students, saves } = await openClass(300)
  for (const student of students) student.predict(0)
  await settle()
  network.losesReplies = true
  await predict(students)
  await clock.advance(resendIntervalMs)
  expect(pendingCountOf(students)).toBe(300)
  network.losesReplies = false
  await clock.advance(resendIntervalMs + 500)
  expect(pendingCountOf(students)).toBe(0)
  expect(instructor.predictions).toEqual(choicesOf(students))
  expect(saves).toEqual([new Map(students.map(({ id }) => [id, 0])), choicesOf(students)])
})

it('acknowledges a prediction only after saving it', async () => {
  const { instructor, students, saves } = await openClass(1)
  students[0]!.predict(2)
  await clock.advance(20)
  expect([instructor.predictions.size, saves.length, pendingCountOf(students)]).toEqual([1, 0, 1])
  await settle()
  expect([saves.length, pendingCountOf(students)]).toEqual([1, 0])
})

it('lets a third of the class sleep, and loses no answer when every link drops', longSimulation, async () => {
  const { network, instructor, students } = await openClass(300)
  const [early, late, sleepers] = [students.slice(0, 100), students.slice(100, 200), students.slice(200)]
  await network.setOnline(sleepers, false)
  instructor.change({ questions: [{ ...question, id: 'next' }] })
  instructor.setAdmission('locked')
  await settle()
  await predict(early)
  expect([instructor.present.size, instructor.predictions]).toEqual([200, choicesOf(early)])
  await network.setOnline(students, false)
  await predict(late)
  expect([instructor.present.size, instructor.predictions]).toEqual([0, choicesOf(early)])
  await network.setOnline(students, true)
  await predict(sleepers)
  await clock.advance(resendIntervalMs)
  expect([instructor.present.size, instructor.predictions]).toEqual([300, choicesOf(students)])
  expect(pendingCountOf(students)).toBe(0)
})

it('sends as many bytes per student in a class of 300 as in one of 30', longSimulation, async () => {
  const bytesPerStudentIn = async (size: number) => {
    const { network, instructor, students } = await openClass(size)
    const joining = network.byteCount / size
    network.byteCount = 0
    instructor.change({ questions: [{ ...question, id: 'next' }] })
    await settle()
    await predict(students)
    await clock.advance(24_000)
    expect([instructor.present.size, instructor.predictions.size]).toEqual([size, size])
    return { joining, lesson: network.byteCount / size }
  }
  const [small, large] = [await bytesPerStudentIn(30), await bytesPerStudentIn(300)]
  expect(large.lesson).toBeLessThan(1.1 * small.lesson)
  // While the class arrives, its growing roster is backed up a few more times.
  expect(large.joining).toBeLessThan(2 * small.joining)
})

it('lets only the earliest students into a run that the whole class may use', longSimulation, async () => {
  const { instructor, students } = await openClass(runPeersMax + 1)
  const attributes = { protocol: 'raft', scenario: null, mutant: null, options: null, isPlayed: false }
  const groups = [{ runId: 'run', hosts: [], latecomers: [], nodes: null }]
  instructor.change({ mayExplore: true, shown: { type: 'live', attributes, groups, projected: 0, atMs: null } })
  instructor.roster.setRole(students.at(-1)!.id, 'client')
  instructor.assignPeers(() => false)
  const audience = instructor.roster.members.filter(({ isAudience }) => isAudience)
  expect(audience.map(({ id }) => id)).toEqual([students[runPeersMax - 1]!.id])
})
