// The limits that a form or a caption needs. They are separate so that neither has to load the voting code.

import { faultyMax } from '../../protocols/shared/byzantine-replicas/decision-functions.ts'

export const questionBytesMax = 256
export const optionsMax = 10
export const optionBytesMax = 64
/** With more voters than this, the committee is drawn by lot. Seven replicas tolerate two faults. */
export const committeeMax = 7

/** How many replicas a vote among this many voters has, and how many of them may be traitors. */
export function toleranceOf(voterCount: number): { readonly n: number; readonly f: number } {
  const n = Math.min(Math.max(voterCount, 1), committeeMax)
  return { n, f: faultyMax(n) }
}
