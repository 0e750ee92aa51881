// Plays the Raft lesson's steps on devices, in which every student votes by hand and then buys seats as a client.

// @module-tag ci

import { readFileSync } from 'node:fs'
import { assert, expect, it, vi } from 'vitest'
import { describeOutcome } from '../../../../src/elements/lab/faults/request-outcomes.ts'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { displayNamesOf } from '../../../../src/lab/display-names.ts'
import { LocalizedFormatter } from '../../../../src/lab/localized-formatter.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { JoinedClass } from '../../../../src/services/classroom/joined-class.ts'
import { stepNumberOf } from '../../../../src/services/classroom/lesson-plan.ts'
import { PlayingClass, settled, until, usePlayingClasses, wait } from './playing-class.ts'

usePlayingClasses()
vi.setConfig({ testTimeout: 120_000 })

const source = readFileSync(new URL('../../../../demo/course/en/lesson-raft.md', import.meta.url), 'utf8')

function goTo(hall: PlayingClass, title: string): Promise<void> {
  const index = hall.player.plan?.steps.findIndex(step => step.title === title) ?? -1
  assert(index >= 0, title)
  return hall.delivered(hall.player.goTo(stepNumberOf(index)))
}

const leadersOf = ({ session }: JoinedClass) => session.summary?.leaders ?? []
const untilLeaders = (hall: PlayingClass, count: number) =>
  until(() => hall.students.every(student => leadersOf(student).length === count && student.labs?.run))

function clientOf({ labs }: JoinedClass) {
  assert(labs?.run?.client)
  return labs.run.client
}

/** Resolves with the outcome as the student reads it. */
async function buy(student: JoinedClass, server: PeerId | undefined, seat?: string): Promise<string | undefined> {
  const run = student.labs?.run
  assert(run && server)
  const client = clientOf(student)
  client.server = server
  if (seat !== undefined) client.choice = seat
  await settled(client.send())
  const [attempt] = client.attempts
  assert(attempt)
  const formatter = new LocalizedFormatter(displayNamesOf(run.lab), english)
  return describeOutcome(attempt.sent, { session: run.localSession, t: english, formatter }, attempt.status)?.sentence
}

/** The students of the last group, which has the most bots. */
const lastGroupOf = ({ students }: PlayingClass) =>
  students.filter(({ session }) => session.group?.runId === students.at(-1)?.session.group?.runId)

it.for([4, 5, 6])('asks each of %i students to decide in an election', async studentCount => {
  const hall = await PlayingClass.open(studentCount, source)
  await goTo(hall, 'Elect a leader by hand')
  const players = () => hall.students.map(({ labs }) => labs?.run?.player)
  await until(() => {
    for (const player of players()) {
      const answer = player?.question?.correctAnswers[0]
      if (player?.question && answer) player.answer(player.question, answer)
    }
    return hall.students.every(student => leadersOf(student).length === 1)
  }, 90_000)
  expect(players().map(player => player?.answers.length)).not.toContain(0)
})

it.for([4, 5, 6])('lets each of %i students buy a seat, which survives the leader’s crash', async studentCount => {
  const hall = await PlayingClass.open(studentCount, source)
  await goTo(hall, 'Buy a seat')
  await untilLeaders(hall, 1)
  for (const student of hall.students) {
    const [leader] = leadersOf(student)
    const follower = student.session.summary?.nodes.find(({ id }) => id !== leader)?.id
    expect(await buy(student, follower)).toContain(`Its leader is ${leader}`)
    expect(await buy(student, leader)).toMatch(/^Yes, seat [H-L] is sold/)
    await wait(300)
  }

  const crashed = hall.students.map(student => leadersOf(student)[0])
  await goTo(hall, 'Crash the leader')
  await until(() => hall.students.every((student, index) => leadersOf(student).some(id => id !== crashed[index])))
  for (const [index, student] of hall.students.entries()) {
    expect(await buy(student, crashed[index])).toContain('the node is down')
    expect(clientOf(student).choices).toContain('H')
    expect(await buy(student, leadersOf(student)[0], 'H')).toBe('No, seat H is already taken.')
  }
})

it.for([4, 5, 6])('sells a seat once although both leaders append it, with %i students', async studentCount => {
  const hall = await PlayingClass.open(studentCount, source)
  await goTo(hall, 'Buy a seat')
  await untilLeaders(hall, 1)
  const group = lastGroupOf(hall)
  const [oldLeader] = group.flatMap(leadersOf)
  await goTo(hall, 'Two leaders, one seat')
  await untilLeaders(hall, 2)
  const newLeader = group.flatMap(leadersOf).find(id => id !== oldLeader)
  const minority = group[0]?.session.summary?.partitions.find(side => side.some(id => id === oldLeader))
  const loser = group.find(({ labs }) => minority?.some(id => id === labs?.run?.cluster.ownNode))
  const winner = group.find(student => student !== loser)
  assert(loser && winner && oldLeader)

  // Neither student touches the menu of seats.
  expect(await buy(winner, newLeader)).toMatch(/^Yes, seat H is sold/)
  expect(await buy(loser, oldLeader)).toMatch(/^No answer from/)
  const oldLog = () => JSON.stringify(group.map(({ labs }) => labs?.run?.cluster.node(oldLeader)?.log))
  const lostSale = `"next":"@${loser.labs?.run?.cluster.ownNode}"`
  expect(oldLog()).toContain('seat H')
  expect(oldLog()).toContain(lostSale)

  await goTo(hall, 'Heal the network')
  await untilLeaders(hall, 1)
  await until(() => !oldLog().includes(lostSale))
  expect(await buy(loser, newLeader)).toBe('No, seat H is already taken.')
  expect(loser.session.summary?.properties.map(({ verdict }) => verdict)).not.toContain('violated')
})
