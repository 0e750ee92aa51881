// Plays every challenge in a class of 100.

// @module-tag full

import { expect, it } from 'vitest'
import { activityKinds } from '../../../../src/services/activities/catalog.ts'
import { lessonOf, PlayingClass, usePlayingClasses } from './playing-class.ts'
import { playToResult, resultOn, seatOf } from './playing-games.ts'

usePlayingClasses()

it.each(activityKinds)(
  'seats 100 students in the %s challenge, and finishes in time although one never answers',
  async kind => {
    const hall = await PlayingClass.open(100, lessonOf(`challenge: ${kind}; game: 2`))
    await hall.next()
    await hall.next()
    expect(await playToResult(hall, hall.students.slice(1))).toBeLessThan(210_000)
    await hall.delivered()
    expect(hall.students.filter(seatOf)).toHaveLength(100)
    expect(await resultOn(hall.instructor)).not.toBeNull()
    expect(hall.lesson.challenge?.outcome?.length).toBeLessThan(16_000)
  },
  600_000,
)
