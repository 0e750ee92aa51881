// The words of a class that depend on the page's language.

import { english, type Translator } from '../../locales/translator.ts'
import { type ActivityKind, activities } from '../../services/activities/catalog.ts'
import type { Lesson } from '../../services/classroom/lesson.ts'
import type { ClassWords } from '../../services/classroom/student-names.ts'
import { animalsIn } from '../shared/animal-names.ts'

export const classWordsIn = (t: Translator): ClassWords => ({
  removedStudent: t('Removed student'),
  reserved: [english, t].flatMap(t => [t('Instructor'), t('Bot'), t('Removed student')]),
  nameStems: animalsIn(t),
})

export const activityTitleOf = (kind: ActivityKind, t: Translator): string => t(activities[kind].title)

export const challengeTitleOf = (kind: ActivityKind, t: Translator): string =>
  t('Challenge: {title}', { title: activityTitleOf(kind, t) })

/** Null unless the lesson shows an activity or a challenge. */
export const runningTitleOf = ({ activity, challenge }: Lesson, t: Translator): string | null =>
  activity ? activityTitleOf(activity.settings.kind, t) : challenge && challengeTitleOf(challenge.kind, t)
