// Tracks which manual actions in a student's lab came from the instructor. A student with access can add their own to
// the same run.

import type { ManualAction } from '../../../engine/trace/manual-actions.ts'

export const instructorActions = new WeakSet<ManualAction<any>>()
