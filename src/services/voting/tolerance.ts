// How many traitors a vote tolerates. It is separate so that a caption does not have to load the voting code.

import { faultyMax, replicaDecisions } from '../../protocols/shared/byzantine-replicas/decision-functions.ts'
import { committeeMax } from './limits.ts'

/** How many replicas a vote among this many voters has, and how many of them may be traitors. */
export function toleranceOf(voterCount: number): { readonly n: number; readonly f: number } {
  const n = Math.min(Math.max(voterCount, 1), committeeMax)
  return { n, f: faultyMax(n) }
}

export const quorumAmong = (replicaCount: number): number => replicaDecisions.quorum(replicaCount)
