// Tests a class's seats and the files that the instructor exports.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { classWordsIn } from '../../../../src/elements/classroom/class-words.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { RoomPeer } from '../../../../src/network/room/room.ts'
import { Attendance, seatsMax } from '../../../../src/services/classroom/attendance.ts'
import {
  emptyRecords,
  loadRecords,
  recordsFormat,
  storeRecords,
} from '../../../../src/services/classroom/class-records.ts'
import {
  type ClassReport,
  serializePredictions,
  serializeReport,
} from '../../../../src/services/classroom/class-report.ts'
import { emptyLesson, mayMine, questionsMax } from '../../../../src/services/classroom/lesson.ts'

const peerOf = (id: string, name = id): RoomPeer => ({
  id: peerId(id),
  name,
  presence: null,
  route: 'direct',
  isReachable: true,
  roundTripMs: 5,
  firstSeenMs: 0,
})
const peersOf = (...ids: string[]) => new Map(ids.map(id => [peerId(id), peerOf(id)]))

test('only miners mine, unless none is present', () => {
  const lesson = { ...emptyLesson, roles: [{ student: peerId('ann'), role: 'miner' as const }] }
  expect(mayMine(lesson, { self: peerId('ann'), peers: peersOf('bob') })).toBe(true)
  expect(mayMine(lesson, { self: peerId('bob'), peers: peersOf('ann') })).toBe(false)
  expect(mayMine(lesson, { self: peerId('bob'), peers: peersOf('cleo') })).toBe(true)
})

test('a reconnecting student has not left, but is not counted on for a run or for mining', () => {
  const ann = peerId('ann')
  const peers = peersOf('ann', 'bob').set(ann, { ...peerOf('ann'), isReachable: false })
  const list = new Attendance()
  list.update(peers, emptyLesson, 1)
  expect(list.all.map(({ leftMs }) => leftMs)).toEqual([null, null])
  expect(list.present.map(({ name }) => name)).toEqual(['bob'])
  expect(mayMine({ ...emptyLesson, roles: [{ student: ann, role: 'miner' }] }, { self: peerId('bob'), peers })).toBe(
    true,
  )
})

test('a student who leaves and returns keeps the same seat', () => {
  const list = new Attendance()
  list.update(peersOf('instructor', 'ann', 'bob'), { ...emptyLesson, instructors: [peerId('instructor')] }, 1)
  list.update(peersOf('instructor', 'bob'), { ...emptyLesson, instructors: [peerId('instructor')] }, 2)
  expect(list.all.map(({ name, leftMs }) => [name, leftMs])).toEqual([
    ['ann', 2],
    ['bob', null],
  ])
  list.update(peersOf('ann', 'bob'), { ...emptyLesson, instructors: [peerId('instructor')] }, 3)
  expect(list.all.map(({ name, joinedMs, leftMs }) => [name, joinedMs, leftMs])).toEqual([
    ['ann', 1, null],
    ['bob', 1, null],
  ])
})

test('a seat shows the name that the instructor has assigned, even after its student has left', () => {
  const list = new Attendance()
  list.update(peersOf('rude'), emptyLesson, 1)
  list.update(peersOf(), { ...emptyLesson, assignedNames: [{ student: peerId('rude'), name: 'Eve' }] }, 2)
  expect(list.all).toMatchObject([{ name: 'Eve', leftMs: 2 }])
})

test('seat order, times, predictions and the lesson survive a reload, and no names are stored', () => {
  const stored = new Map<string, string>()
  const storage = { get: (key: string) => stored.get(key) ?? null, set: stored.set.bind(stored) }
  const [ann, bob] = [peerOf('p1', 'Ann'), peerOf('p2', 'Bob')]
  const before = loadRecords(storage, 'ABCDEFGH')
  before.attendance.update(new Map([ann, bob].map(peer => [peer.id, peer])), emptyLesson, 1)
  before.predictions.set('q', new Map([[bob.id, 1]]))
  const lesson = { ...emptyLesson, revision: Date.now(), mayExplore: true }
  before.isProjecting = true
  storeRecords(storage, 'ABCDEFGH', before, lesson)
  expect(Buffer.from(stored.get('records')!, 'base64url').toString()).not.toMatch(/Ann|Bob/)

  const { attendance, predictions, storedLesson } = loadRecords(storage, 'ABCDEFGH')
  expect({ ...emptyLesson, ...storedLesson }).toEqual(lesson)
  attendance.update(new Map([bob, ann].map(peer => [peer.id, peer])), emptyLesson, 2)
  expect(attendance.all).toEqual(before.attendance.all)
  expect(predictions).toEqual(before.predictions)
  expect(loadRecords(storage, 'ANOTHER1').attendance.all).toEqual([])
  expect(loadRecords(storage, 'ABCDEFGH').predictions).toEqual(before.predictions)
  expect(['ABCDEFGH', 'ANOTHER1'].map(code => loadRecords(storage, code).isProjecting)).toEqual([true, false])
})

const storageWith = (saved: string) => ({ get: () => saved, set: expect.unreachable })

test('opens the records that an earlier release saved as JSON', () => {
  const saved = `{"classCode":"ABCDEFGH","revision":7,"isProjecting":true,
    "lesson":{"shown":null,"questions":[],"sides":[],"mayExplore":true,"assignedNames":[],"replacedNames":[],
      "handedBack":[],"generatedNameStems":[],"hasEnded":false},
    "seats":[{"student":"p1","joinedMs":1,"leftMs":null}],"questions":[{"id":"q","predictions":[{"student":"p1","option":1}]}]}`
  const { storedLesson, attendance, predictions } = loadRecords(storageWith(saved), 'ABCDEFGH')
  expect(storedLesson).toMatchObject({ revision: 7, mayExplore: true })
  expect(attendance.all).toMatchObject([{ student: 'p1', joinedMs: 1 }])
  expect(predictions).toEqual(new Map([['q', new Map([['p1', 1]])]]))
})

test('opens records of version 1 as a class without a lesson plan', () => {
  const fixture = new URL('../../storage/fixtures/formats/class-record.1.json', import.meta.url)
  const saved = Buffer.from(JSON.parse(readFileSync(fixture, 'utf8')).saved[2], 'hex').toString('base64url')
  const { storedLesson, planSource } = loadRecords(storageWith(saved), 'a')
  expect(storedLesson.sides).toEqual([['n2', 'n3'], ['n3']])
  expect(storedLesson).toMatchObject({ step: emptyLesson.step, activity: null, mayType: true })
  expect(planSource).toBe('')
})

test.each([
  [{ kind: 'gossip', fanout: 5, pace: '4' }, 'AwRjb2RlAAAAAAAAAAAAAAEAAAAAAQFyAAWgHwQAAAEAAAAAAAABAQAAAAAA'],
  [{ kind: 'dht' }, 'AwRjb2RlAAAAAAAAAAAAAAEAAAAAAQFyAQPQDwQAAAEAAAAAAAABAQAAAAAA'],
  [{ kind: 'document', groups: 3, text: 'Hi' }, 'AwRjb2RlAAAAAAAAAAAAAAEAAAAAAQFyAgPQDwMCSGkAAQAAAAAAAAEBAAAAAAA'],
  [
    { kind: 'document', groups: 3, text: 'Hi' },
    'BARjb2RlAAACAQFhAQFiAAAAAAAAAAEAAAAAAQFyAgMCSGkBAgFhAWIAAAEBYQEAAQEAAAAAAA',
  ],
])('keeps the settings of an activity that version 3 or 4 saved: %j', (settings, saved) => {
  const { activity } = loadRecords(storageWith(saved), 'code').storedLesson
  expect(activity?.settings).toEqual(settings)
})

test.each([
  [3, 'AwRjb2RlAAAAAAAAAAAAAAEAAAAAAQFyBQPQDwQDR28_AgFZAU4CAAAAAAAAAQEAAAAAAA'],
  [4, 'BARjb2RlAAACAQFhAQFiAAAAAAAAAAEAAAAAAQFyBQQDR28_AgFZAU4CAQIBYQFiAAABAWEBAAEBAAAAAAA'],
])('opens a class that version %i saved during a vote without the activity', (_, saved) => {
  const records = loadRecords(storageWith(saved), 'code')
  expect(records.storedLesson).not.toBe(emptyLesson)
  expect(records.storedLesson).toMatchObject({ activity: null, sides: [] })
})

test.each([
  ['newer', Buffer.of(recordsFormat.version + 1).toString('base64url')],
  ['damaged', Buffer.of(recordsFormat.version, 200).toString('base64url')],
  ['damaged', '{"classCode":"ABCDEFGH"}'],
])('reports %s records instead of starting without them: %s', (code, saved) => {
  expect(() => loadRecords(storageWith(saved), 'ABCDEFGH')).toThrow(expect.objectContaining({ code }))
})

test('saves the predictions of a full class', () => {
  const records = emptyRecords()
  const students = Array.from({ length: seatsMax }, (_, index) => peerId(`${index}`.padStart(52, 'p')))
  for (let question = 0; question < questionsMax; question++)
    records.predictions.set(`${question}`, new Map(students.map(student => [student, 1])))
  let saved = ''
  storeRecords({ get: () => null, set: (_, text) => (saved = text) }, 'ABCDEFGH', records, emptyLesson)
  expect(loadRecords(storageWith(saved), 'ABCDEFGH').predictions.get('0')).toEqual(records.predictions.get('0'))
})

test('students who come and go do not fill the class', () => {
  const list = new Attendance()
  for (let number = 0; number < 2 * seatsMax; number++) list.update(peersOf(`student ${number}`), emptyLesson, number)
  expect(list.all).toHaveLength(seatsMax)
  expect(list.present.map(({ name }) => name)).toEqual([`student ${2 * seatsMax - 1}`])
})

const list = new Attendance()
list.update(new Map([[peerId('ann'), peerOf('ann', '=HYPERLINK("x")')]]), emptyLesson, 0)
const report: ClassReport = {
  classCode: 'ABCDEFGH',
  seats: null,
  questions: [
    {
      question: { id: 'q', text: 'Yes, or no?', options: ['Yes', 'No'], phase: 'closed', counts: [1, 0], outcome: 1 },
      predictions: new Map([[peerId('ann'), 0]]),
    },
  ],
}

test('exports include names and attendance only on request, and escape formulas in names', () => {
  const header = 'question,option'
  expect(serializePredictions(report)).toBe(
    `${header},predictions,happened\r\n"Yes, or no?",Yes,1,no\r\n"Yes, or no?",No,0,yes\r\n`,
  )
  expect(serializePredictions({ ...report, seats: list.all })).toBe(
    `${header},student,happened\r\n"Yes, or no?",Yes,"'=HYPERLINK(""x"")",no\r\n`,
  )
  const asked = { question: 'Yes, or no?', options: ['Yes', 'No'], predictions: [1, 0], outcome: 'No' }
  expect(JSON.parse(serializeReport(report))).toEqual({ class: 'ABCDEFGH', questions: [asked] })
  expect(JSON.parse(serializeReport({ ...report, seats: list.all })).attendance).toEqual([
    { name: '=HYPERLINK("x")', joined: '1970-01-01T00:00:00.000Z', left: null },
  ])
})

test('predictions from before a recovery are exported without names', () => {
  const questions = report.questions.map(({ question }) => ({ question, predictions: new Map() }))
  expect(serializePredictions({ ...report, questions, seats: [] })).toContain('"Yes, or no?",Yes,,no')
})

test('a name belongs to the student who chose it first, and nobody can pose as the instructor or a bot', () => {
  let [attendance, lesson] = [new Attendance(), emptyLesson]
  const generated = expect.stringMatching(/^[A-Z][a-z]+\d{3}$/)
  const seatsAfter = (names: Record<string, string>) => {
    const peers = new Map(Object.entries(names).map(([id, name]) => [peerId(id), peerOf(id, name)]))
    attendance.update(peers, lesson, 0)
    lesson = { ...lesson, replacedNames: attendance.replacedNames(lesson, classWordsIn(english)) }
    attendance.update(peers, lesson, 0)
    return attendance.present.map(({ name }) => name)
  }
  expect(seatsAfter({ eve: 'Eve', ann: 'Ann' })).toEqual(['Eve', 'Ann'])
  expect(seatsAfter({ eve: 'a\u200bNN.', ann: 'Ann' })).toEqual([generated, 'Ann'])
  attendance = new Attendance() // The instructor reloads, and Eve reconnects first.
  expect(seatsAfter({ eve: 'Ann', ann: 'Ann' })).toEqual([generated, 'Ann'])
  expect(seatsAfter({ eve: 'instructor', ann: 'Ann' })).toEqual([generated, 'Ann'])
  expect(seatsAfter({ eve: 'Bot 12', ann: 'Ann 2' })).toEqual([generated, 'Ann 2'])
  expect(seatsAfter({ eve: 'Eve', ann: 'Ann' })).toEqual(['Eve', 'Ann'])
})
