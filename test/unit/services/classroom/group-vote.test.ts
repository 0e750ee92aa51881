// A group of four students votes in a class, and one of them is a traitor.

// @module-tag ci

import { beforeEach, describe, expect, it } from 'vitest'
import { choosingMs, type GroupVote } from '../../../../src/services/classroom/activities/group-vote.ts'
import type { ClassVoteSession } from '../../../../src/services/classroom/activities/vote.ts'
import type { JoinedClass } from '../../../../src/services/classroom/joined-class.ts'
import { shareVerifications } from '../voting/in-memory-votes.ts'
import { lessonOf, PlayingClass, settled, until, usePlayingClasses, wait } from './playing-class.ts'

usePlayingClasses()
beforeEach(shareVerifications)

const groupVoteOf = ({ activity }: JoinedClass) => (activity!.session as ClassVoteSession).groupVote!

async function openVote(traitorCount = 1, nextStep = 'activity: vote; reveal: yes') {
  const step = `activity: vote; question: Attack?; choices: Attack, Retreat; traitors: ${traitorCount}`
  const hall = await PlayingClass.open(4, lessonOf(step, nextStep))
  await hall.next()
  await hall.running()
  const voters = hall.students.map(groupVoteOf)
  const honest = voters.filter(({ isTraitor }) => !isTraitor)
  expect(honest).toHaveLength(4 - traitorCount)
  return { hall, voters, honest, traitor: voters.find(({ isTraitor }) => isTraitor)! }
}

function choose(voters: readonly GroupVote[], ...choices: readonly number[]): void {
  for (const [index, choice] of choices.entries()) voters[index]!.decide({ choice, faces: [] })
}

function lie(traitor: GroupVote, honest: readonly GroupVote[], ...faces: readonly (number | null)[]): void {
  traitor.decide({ choice: 0, faces: honest.map(({ model }, index) => ({ voter: model.id, face: faces[index]! })) })
}

/** Which of its own ballots the traitor has proposed to each of these voters. */
function ballotsSent({ model }: GroupVote, honest: readonly GroupVote[]): (number | null)[][] {
  const { broadcasts, replicas } = model.report.vote!
  const own = broadcasts.filter(({ proposal }) => proposal?.type === 'vote' && proposal.voter === model.id)
  return honest.map(voter =>
    own.filter(({ to }) => to.includes(replicas.indexOf(voter.model.id))).map(({ proposal }) => proposal!.choice),
  )
}

/** Waits for the vote to close, and checks that these voters agree on its result. */
async function agreedCounts(voters: readonly GroupVote[]): Promise<readonly number[]> {
  await until(() => voters.every(({ vote }) => vote?.phase === 'closed'), 60_000)
  const [first, ...others] = voters.map(({ vote }) => ({ counts: vote!.result.counts, checkCode: vote!.checkCode }))
  for (const result of others) expect(result).toEqual(first)
  return first!.counts
}

it('starts as soon as everyone has chosen, and counts only a student’s first choice', async () => {
  const { voters } = await openVote(0)
  choose(voters, 0, 1, 1)
  await wait(3000)
  expect(voters.map(({ vote }) => vote)).toEqual([null, null, null, null])
  choose(voters, 1, 1, 1, 1)
  await until(() => voters.every(({ vote }) => vote !== null), 3000)
  expect(await agreedCounts(voters)).toEqual([1, 3])
})

it.each([
  [0, 0, 1],
  [1, 0, 1],
  [1, 1, 1],
])(
  'sends each voter the ballot that the traitor chose, and the honest voters still agree: %i %i %i',
  async (...faces) => {
    const { honest, traitor } = await openVote()
    choose(honest, 0, 0, 1)
    lie(traitor, honest, ...faces)
    const counts = await agreedCounts(honest)
    expect(ballotsSent(traitor, honest)).toEqual(faces.map(face => [face]))
    // Only the ballot that two of the three have received can get a quorum.
    expect(counts).toEqual(faces.filter(face => face === 0).length >= 2 ? [3, 1] : [2, 2])
  },
)

it('counts the honest ballots when the traitor stays silent', async () => {
  const { honest, traitor } = await openVote()
  choose(honest, 0, 1, 1)
  lie(traitor, honest, null, null, null)
  expect(await agreedCounts(honest)).toEqual([1, 2])
  expect(traitor.model.report.vote!.broadcasts.flatMap(({ to }) => to)).toEqual([])
})

it('splits the others evenly for a traitor who has not chosen after 20 s', async () => {
  const { voters, honest, traitor } = await openVote()
  choose(honest, 1, 1, 1)
  await wait(choosingMs - 3000)
  expect([traitor.decision, ...voters.map(({ vote }) => vote)]).toEqual(Array(5).fill(null))
  await until(() => voters.every(({ vote }) => vote !== null), 6000)
  expect(await agreedCounts(honest)).toEqual([1, 3])
  expect(ballotsSent(traitor, honest).sort()).toEqual([[0], [0], [1]])
})

it('starts without a student who has not chosen, and still counts their late ballot', async () => {
  const { voters } = await openVote(0)
  choose(voters, 0, 0, 0)
  await wait(choosingMs + 20_000)
  expect(voters.map(({ vote }) => vote?.phase)).toEqual(Array(4).fill('voting'))
  choose(voters.slice(3), 1)
  expect(await agreedCounts(voters)).toEqual([3, 1])
})

type Absence = (hall: PlayingClass, student: JoinedClass) => unknown
const leave: Absence = (hall, student) => settled(hall.leave(student))
const sleep: Absence = (hall, student) => hall.network.setAsleep(student.room.self, true)

// The group's first student chairs the vote. The traitor splits the two students who do vote.
describe.each([
  { role: 'the chair', idle: 0, traitor: 3, isSample: true },
  { role: 'another student', idle: 3, traitor: 0, isSample: false },
])('if $role never votes', ({ idle, traitor, isSample }) => {
  describe.each<[string, Absence]>([
    ['stays', () => {}],
    ['reloads', (hall, student) => hall.reload(student)],
    ['leaves', leave],
    ['locks the phone', sleep],
  ])('and %s', (absence, beAbsent) => {
    const cases = [
      { when: 'while the group chooses', afterMs: 2000 },
      { when: 'as the vote starts', afterMs: choosingMs + 500 },
      { when: 'during the vote', afterMs: choosingMs + 10_000 },
    ].flatMap(moment => ['presses Next', 'does nothing'].map(instructor => ({ ...moment, instructor })))

    it.for(cases)(
      '$when, counts and reports every ballot when the instructor $instructor',
      { tags: isSample && ['stays', 'locks the phone'].includes(absence) ? [] : ['full'] },
      async ({ afterMs, instructor }) => {
        const { hall } = await openVote()
        const ids = hall.lesson.activity!.groups[0]!
        await hall.delivered(hall.director.change({ traitors: [ids[traitor]!] }))
        const voters = ids.slice(1, 3).map(id => groupVoteOf(hall.student(id)))
        choose(voters, 1, 1)
        lie(groupVoteOf(hall.student(ids[traitor]!)), voters, 0, 1)
        await wait(afterMs)
        await beAbsent(hall, hall.student(ids[idle]!))
        if (instructor === 'presses Next') await hall.player.next()
        const counts = await agreedCounts(voters)
        expect(counts).toBeOneOf([
          [1, 2],
          [0, 3],
        ])
        await wait(3000)
        for (const { model } of voters)
          expect(hall.director.reports.get(model.id)).toMatchObject({
            vote: { phase: 'closed', counts, provenTraitors: [] },
          })
      },
    )
  })
})

it('counts the honest ballots if Next is pressed early and the traitor stays silent', async () => {
  const { hall, honest, traitor } = await openVote()
  choose(honest.slice(1), 0, 1)
  lie(traitor, honest, null, null, null)
  await hall.next()
  expect(await agreedCounts(honest)).toEqual([1, 1])
})

it('waits for the instructor while most of the group has not voted, and ends without revealing the traitor', async () => {
  const { hall, honest, traitor } = await openVote()
  choose(honest, 1)
  lie(traitor, honest, 0, 0, 0)
  await wait(120_000)
  expect(honest.map(({ vote }) => vote?.phase)).toEqual(Array(3).fill('voting'))
  hall.director.perform('end-voting')
  expect(await agreedCounts(honest)).toEqual([1, 1])
  expect(hall.lesson.activity!.isRevealed).toBe(false)
})

it('shows the result before Next moves on to something else', async () => {
  const { hall, voters } = await openVote(0, 'activity: gossip')
  choose(voters, 0, 1, 1)
  await hall.next()
  expect(await until(() => voters.every(({ vote }) => vote?.phase === 'closed'))).toBeLessThan(5000)
  expect(await agreedCounts(voters)).toEqual([1, 2])
  await hall.next()
  expect(hall.lesson.activity!.settings.kind).toBe('gossip')
})

it('remembers a student’s choice across a reload', async () => {
  const { hall, voters } = await openVote(0)
  choose(voters, 1)
  await hall.reload(hall.students[0]!)
  await hall.running()
  choose(voters.slice(1), 0, 0, 0)
  expect(await agreedCounts(hall.students.map(groupVoteOf))).toEqual([3, 1])
})
