// Plays challenges in a class, while the instructor controls the game and students come and go.

// @module-tag ci

import { describe, expect, it } from 'vitest'
import { activityKinds } from '../../../../src/services/activities/catalog.ts'
import { loadChallenge } from '../../../../src/services/challenges/catalog.ts'
import { sumOf } from '../../../../src/services/challenges/gossip/verdict.ts'
import { extensionMs } from '../../../../src/services/challenges/referee.ts'
import type { JoinedClass } from '../../../../src/services/classroom/joined-class.ts'
import { lessonOf, PlayingClass, settled, until, usePlayingClasses, wait } from './playing-class.ts'
import { mayMove, moveLikeBot, playToResult, resultOn, seatOf } from './playing-games.ts'

usePlayingClasses()

const roundMs = 12_000
const pull = 'challenge: gossip; game: 2'

const roundOf = ({ controls }: PlayingClass) => {
  const step = controls.challenges.progress?.step
  return step !== undefined && 'round' in step ? step.round : null
}

/** Resolves in the first round. */
async function start(studentCount: number, ...steps: readonly string[]): Promise<PlayingClass> {
  const hall = await PlayingClass.open(studentCount, lessonOf(...steps))
  await hall.next()
  await hall.next()
  await until(
    () =>
      roundOf(hall) === 0 &&
      hall.students.every(({ challenge }) => challenge?.game?.seat?.table.step?.type === 'choosing'),
  )
  return hall
}

const playersIn = async (hall: PlayingClass) => sumOf((await resultOn(hall.instructor))?.outcome.groups).players

const studentAt = (hall: PlayingClass, index: number) => hall.students[index] as JoinedClass

describe.each(activityKinds)('the %s challenge', kind => {
  it('takes a class of five through both games, each within three minutes plus its ticks', async () => {
    const hall = await start(5, `challenge: ${kind}`)
    expect(await playToResult(hall, hall.students.slice(1))).toBeLessThan(200_000)
    await until(() => hall.controls.challenges.nextMove === 'nextGame')
    await hall.next()
    expect(hall.lesson.challenge).toMatchObject({ game: 2, phase: 'rules', outcome: null })
    await hall.next()
    await playToResult(hall)
    await hall.delivered()
    const result = await resultOn(studentAt(hall, 0))
    expect(result?.first).not.toBeNull()
    expect(result?.outcome).toEqual((await resultOn(hall.instructor))?.outcome)
    expect((await loadChallenge(kind)).verdictOf(result as never).headline).not.toBe('')
  }, 60_000)
})

describe('the instructor', () => {
  it('starts the game, however long the rules are shown', async () => {
    const hall = await PlayingClass.open(4, lessonOf(pull))
    await hall.next()
    await wait(120_000)
    expect(hall.students.map(seatOf)).toEqual(Array(4).fill(undefined))
    await hall.next()
    await until(() => hall.students.every(mayMove))
    expect(studentAt(hall, 0).challenge?.game?.countdown?.remainingMs).toBeGreaterThan(roundMs - 1000)
  })

  it('pauses the timer and the moves', async () => {
    const hall = await start(4, pull)
    await hall.delivered(hall.controls.command('togglePause'))
    await wait(3 * roundMs)
    expect([roundOf(hall), hall.students.some(mayMove)]).toEqual([0, false])
    expect(studentAt(hall, 0).challenge?.game?.countdown?.sinceMs).toBeNull()
    await hall.next()
    expect(await until(() => roundOf(hall) === 1)).toBeGreaterThan(roundMs - 2000)
  })

  it('extends a round, and closes one', async () => {
    const hall = await start(4, pull)
    await hall.controls.command('extendRound')
    expect(await until(() => roundOf(hall) === 1)).toBeGreaterThan(roundMs + extensionMs - 2000)
    await hall.next()
    expect(await until(() => roundOf(hall) === 2)).toBeLessThan(2000)
  })

  it('turns the timers off, so that a round waits for the last student', async () => {
    const hall = await start(4, pull)
    await hall.delivered(hall.controls.command('toggleTimers'))
    for (const student of hall.students.slice(1)) moveLikeBot(student)
    await wait(10 * roundMs)
    expect([roundOf(hall), hall.controls.challenges.deciding]).toEqual([0, ['s1']])
    moveLikeBot(studentAt(hall, 0))
    expect(await until(() => roundOf(hall) === 1)).toBeLessThan(2000)
  })

  it('ends the game early, and keeps its result until Next', async () => {
    const hall = await start(4, pull, 'challenge: gossip; game: 1')
    await hall.controls.command('endGame')
    expect(await playToResult(hall, [])).toBeLessThan(2000)
    await hall.next() // This press was meant for the last round.
    await wait(120_000)
    expect(hall.lesson.challenge).toMatchObject({ phase: 'result', isCutShort: true })
    await hall.next()
    expect(await resultOn(studentAt(hall, 0))).toBeNull()
    expect(seatOf(studentAt(hall, 0))).toBeUndefined()
  })

  it('pauses with Back, and finds the result again after going back to its step', async () => {
    const hall = await start(4, pull, 'minutes: 1')
    await hall.delivered(hall.controls.command('back'))
    expect(hall.lesson.challenge).toMatchObject({ phase: 'playing', isPaused: true })
    await hall.controls.command('endGame')
    await playToResult(hall, [])
    const finished = hall.lesson.challenge
    await until(() => hall.controls.challenges.nextMove === null)
    await hall.next()
    await hall.delivered(hall.controls.command('back'))
    expect(hall.lesson.challenge).toEqual(finished)
    await until(() => hall.students.every(seatOf))
    await hall.controls.command('restart')
    expect(hall.lesson.challenge).toMatchObject({ phase: 'rules', outcome: null })
  })

  it('does not learn from the projector how many have heard the rumor', async () => {
    const hall = await start(4, 'challenge: gossip')
    expect(hall.controls.challenges.progress).toMatchObject({ decidingCount: null, text: null })
  })

  it('reloads in the middle of a game, which continues with the same bots', async () => {
    const hall = await start(4, pull)
    await until(() => {
      for (const student of hall.students) moveLikeBot(student)
      return roundOf(hall) === 2
    })
    await hall.reloadInstructor()
    await until(() => roundOf(hall) !== null)
    expect(roundOf(hall)).toBe(2)
    await playToResult(hall)
    expect(await playersIn(hall)).toBe(24)
  })
})

describe('a student', () => {
  it('who never answers delays each round only until its timer runs out', async () => {
    const hall = await start(4, pull)
    for (const student of hall.students.slice(1)) moveLikeBot(student)
    expect(await until(() => roundOf(hall) === 1)).toBeLessThan(roundMs + 1000)
    const missed = hall.students.map(({ challenge }) =>
      challenge?.game?.seat?.table.hasMissedTurn(challenge.game.seat.number),
    )
    expect(missed).toEqual([true, false, false, false])
  })

  it('who has missed two turns is waited for only briefly, until they choose again', async () => {
    const hall = await start(4, 'challenge: vote')
    const playUntil = (round: number) =>
      until(() => {
        if (roundOf(hall) === round) return true
        for (const student of hall.students.slice(1)) moveLikeBot(student)
        return false
      }, 60_000)
    await playUntil(2)
    expect(await playUntil(3)).toBeLessThan(9000)
    await until(() => mayMove(studentAt(hall, 0)))
    await until(() => {
      moveLikeBot(studentAt(hall, 0))
      return !mayMove(studentAt(hall, 0))
    })
    await playUntil(4)
    expect(await playUntil(5)).toBeGreaterThan(19_000)
  })

  it('who reloads keeps their seat, their node and their turn', async () => {
    const hall = await start(4, 'challenge: gossip')
    await hall.delivered(hall.controls.command('toggleTimers'))
    await until(() => {
      if (roundOf(hall) === 1) return true
      for (const student of hall.students) moveLikeBot(student)
      return false
    })
    await wait(500)
    const player = hall.students.find(student => seatOf(student)?.report.hasHeard && mayMove(student)) as JoinedClass
    const before = seatOf(player)?.report
    for (const student of hall.students) if (student !== player) moveLikeBot(student)
    const reloaded = await hall.reload(player)
    await until(() => mayMove(reloaded))
    expect([roundOf(hall), seatOf(reloaded)?.report]).toEqual([1, before])
    await playToResult(hall)
    expect(await playersIn(hall)).toBe(24)
  })

  it('who leaves is a crashed node, even without timers', async () => {
    const hall = await start(4, pull)
    await hall.delivered(hall.controls.command('toggleTimers'))
    await settled(hall.leave(studentAt(hall, 0)))
    expect(await playToResult(hall)).toBeLessThan(60_000)
    expect(await playersIn(hall)).toBe(23)
  })

  it('who arrives late sees the result, and plays in the next game', async () => {
    const hall = await start(4, 'challenge: gossip')
    const { runId } = hall.lesson.challenge ?? {}
    const latecomer = await hall.join('late')
    await playToResult(hall)
    await hall.delivered()
    expect([hall.lesson.challenge?.runId, seatOf(latecomer)]).toEqual([runId, undefined])
    expect(await resultOn(latecomer)).not.toBeNull()
    await until(() => hall.controls.challenges.nextMove === 'nextGame')
    await hall.next()
    await hall.next()
    await until(() => mayMove(latecomer))
  })
})

it('plays in one group of 20, whose room uses gossip', async () => {
  const hall = await start(20, pull)
  expect(await playToResult(hall)).toBeLessThan(40_000)
  expect(await playersIn(hall)).toBe(24)
}, 60_000)
