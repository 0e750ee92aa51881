// Plays challenges in a class that runs on a virtual clock.

import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { english } from '../../../../src/locales/translator.ts'
import { activityKinds } from '../../../../src/services/activities/catalog.ts'
import { loadChallenge } from '../../../../src/services/challenges/catalog.ts'
import type { Result } from '../../../../src/services/challenges/challenge.ts'
import { resultFor } from '../../../../src/services/classroom/challenges/class-result.ts'
import type { JoinedClass } from '../../../../src/services/classroom/joined-class.ts'
import { type PlayingClass, until } from './playing-class.ts'

// Loaded up front, because virtual time would run on during an import.
await Promise.all(activityKinds.map(loadChallenge))

const random = new SeededRandom(1)

export function seatOf({ challenge }: JoinedClass) {
  const seat = challenge?.game?.seat
  return seat?.table.seat(seat.number)
}

export const mayMove = ({ challenge }: JoinedClass): boolean => challenge?.game?.mayMove ?? false

export function moveLikeBot(student: JoinedClass): void {
  if (mayMove(student)) student.challenge?.game?.move(seatOf(student)?.botMove(random))
}

/** Resolves with the virtual time until the result. The students who are not `players` stay silent. */
export const playToResult = (hall: PlayingClass, players = hall.students): Promise<number> =>
  until(() => {
    for (const student of players) moveLikeBot(student)
    return hall.lesson.challenge?.phase === 'result'
  }, 300_000)

export async function resultOn({ session: { lesson } }: JoinedClass): Promise<Result<any> | null> {
  if (lesson.challenge === null) return null
  return resultFor(await loadChallenge(lesson.challenge.kind), { t: english, lesson, group: 0, nameOf: id => id })
}
