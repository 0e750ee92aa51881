// The setting of an activity that a class does in small groups.

import { intBetween } from '../../engine/core/schema.ts'
import { committeeMax } from '../voting/limits.ts'

export const groupsSetting = {
  schema: intBetween(2, committeeMax),
  default: 4,
  only: 'class',
  description: 'The number of students in each group.',
} as const
