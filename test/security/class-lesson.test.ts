// Goal: forged lessons neither mislead a student nor keep her page busy. Method: rooms in memory, and simulated time.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { keysFromRecoveryCode } from '../../src/elements/classroom/class-keys.ts'
import { ClassSession, repeatIntervalMs } from '../../src/elements/classroom/class-session.ts'
import { followSimulatedRun } from '../../src/elements/classroom/shown-run.ts'
import { emptyLesson, LessonVerifier, signedLesson, signLesson } from '../../src/elements/classroom/signed-lesson.ts'
import type { SwarmLab } from '../../src/elements/lab/swarm-lab.ts'
import { peerId } from '../../src/engine/core/ids.ts'
import { LabSession } from '../../src/lab/interactive/session.ts'
import { serializeShareLink, shareLinkPositionMax } from '../../src/lab/interactive/share-link.ts'
import { SimulatedRun } from '../../src/lab/simulated-run.ts'
import { Account } from '../../src/network/limits/budget.ts'
import { RequestResponse } from '../../src/network/messaging/request-response.ts'
import { Channel } from '../../src/network/messaging/typed-channel.ts'
import { InMemoryNetwork } from '../../src/network/network-adapters/in-memory.ts'
import ping from '../../src/protocols/ping/lab.ts'
import { join } from '../unit/network/room/in-memory-rooms.ts'
import { respondSlowly } from './slow-answerer.ts'

const { classCode, secretKey } = keysFromRecoveryCode('0123456789ABCDEFGHJK')
let network: InMemoryNetwork

beforeEach(() => {
  vi.useFakeTimers()
  network = new InMemoryNetwork()
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.useRealTimers()
})

const open = (name: string, key: Uint8Array | null = null) =>
  new ClassSession({ room: join(network, peerId(name)), keyHashPrefix: classCode, secretKey: key, changed: () => {} })

it('a student with many ids has few forged lessons verified, and does not delay that of the lecturer', async () => {
  const [lecturer, ann] = [open('lecturer', secretKey), open('ann')]
  const ids = Array.from({ length: 8 }, (_, number) => join(network, peerId(`eve ${number}`)))
  await vi.advanceTimersByTimeAsync(500)
  const forged = { ...signLesson(secretKey, emptyLesson), publicKey: new Uint8Array(32) }
  const read = vi.spyOn(LessonVerifier.prototype, 'read')
  for (const room of ids) {
    const channel = room.channel('class', { message: signedLesson })
    for (let count = 0; count < 50; count++) void channel.send(peerId('ann'), forged)
  }
  await vi.advanceTimersByTimeAsync(1)
  lecturer.change({ mayExplore: true })
  await vi.advanceTimersByTimeAsync(1)
  expect(ann.lesson.mayExplore).toBe(true)
  expect(read.mock.calls.length).toBeLessThan(60)
})

it('a page does not collect huge answers to its questions for the lesson', async () => {
  const asks = vi.spyOn(RequestResponse.prototype, 'request')
  const retain = vi.spyOn(Account.prototype, 'retain')
  open('ann')
  const responses = { isSlow: (name: string) => name === 'class', intervalMs: 9000, firstParts: 20 }
  join(network, peerId('eve'), { adapter: respondSlowly(network.adapter(peerId('eve')), responses) })
  await vi.advanceTimersByTimeAsync(20_000)
  expect(asks).toHaveBeenCalled()
  expect(retain).not.toHaveBeenCalled()
})

it('a student with as many ids as a room holds does not keep the lecturer from cutting the class', async () => {
  const [lecturer, ann] = [open('lecturer', secretKey), open('ann')]
  await vi.advanceTimersByTimeAsync(500)
  const sides = [[peerId('ann')], Array.from({ length: 255 }, (_, number) => peerId(`eve ${number}`))]
  lecturer.change({ sides })
  await vi.advanceTimersByTimeAsync(500)
  expect(ann.lesson.sides).toEqual(sides)
})

it('a student does not bring back an earlier lesson after a reload, but the latest one with its lab', async () => {
  const shown = { type: 'simulated', link: 'protocol=raft', beside: null, isPlaying: false, isAtEnd: false } as const
  const storedLesson = { ...emptyLesson, revision: 100, shown }
  const room = join(network, peerId('lecturer'))
  const lecturer = new ClassSession({ room, keyHashPrefix: classCode, secretKey, storedLesson, changed: () => {} })
  const channel = join(network, peerId('eve')).channel('class', { message: signedLesson })
  await vi.advanceTimersByTimeAsync(500)
  void channel.send(room.self, signLesson(secretKey, { ...storedLesson, revision: 99, mayExplore: true }))
  await vi.advanceTimersByTimeAsync(500)
  expect(lecturer.lesson).toMatchObject({ mayExplore: false, shown: null })
  void channel.send(room.self, signLesson(secretKey, storedLesson))
  await vi.advanceTimersByTimeAsync(500)
  expect(lecturer.lesson).toMatchObject({ shown, lecturers: [room.self] })
})

it('a replayed lesson does not hide the third page of a lecturer from those who have seen the second', async () => {
  const ann = open('ann')
  const channel = join(network, peerId('eve')).channel('class', { message: signedLesson })
  const lessonOf = (page: string, revision: number) =>
    signLesson(secretKey, { ...emptyLesson, revision, lecturers: [peerId(page)] })
  await vi.advanceTimersByTimeAsync(500)
  void channel.send(peerId('ann'), lessonOf('second', 101))
  await vi.advanceTimersByTimeAsync(500)
  network.partition([peerId('ann')])
  const third = open('third', secretKey)
  await vi.advanceTimersByTimeAsync(500)
  void channel.send(peerId('third'), lessonOf('first', 100))
  await vi.advanceTimersByTimeAsync(500)
  expect([ann.lesson.revision, third.lesson.revision, ann.lecturer]).toEqual([101, 101, null])
  network.heal()
  await vi.advanceTimersByTimeAsync(500)
  expect(ann.lecturer).toBe('third')
})

it('students do not fetch the lesson again and again while the lecturer is away', async () => {
  const room = join(network, peerId('lecturer'))
  const lecturer = new ClassSession({ room, keyHashPrefix: classCode, secretKey, changed: () => {} })
  const students = [open('ann'), open('ben')]
  await vi.advanceTimersByTimeAsync(500)
  lecturer.close()
  await room.leave()
  const asks = vi.spyOn(Channel.prototype, 'request')
  await vi.advanceTimersByTimeAsync(repeatIntervalMs)
  expect(students.map(({ lesson }) => lesson.revision)).toEqual([1, 1])
  expect(asks.mock.settledResults.map(({ value }) => value.signed)).toEqual([null, null])
})

it('a lecturer cannot make a run that is already open go on beyond the limit of links', async () => {
  const run = new SimulatedRun({ lab: ping, seed: 1 })
  const lab = { session: new LabSession(run) } as SwarmLab
  const link = serializeShareLink(run, shareLinkPositionMax + 1)
  const shown = { type: 'simulated', link, beside: null, isPlaying: false, isAtEnd: false } as const
  await expect(followSimulatedRun(lab, shown, false)).rejects.toThrow('link.step: expected a whole number')
})
