// One game of a challenge as the instructor publishes it in the lesson. Its rounds change too often for that, and have a record of their own.

import type { PeerId } from '../../../engine/core/ids.ts'
import {
  bool,
  bytesOf,
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  peer,
  record,
  type Schema,
  textOf,
  uint,
} from '../../../engine/core/schema.ts'
import { listedMax } from '../../../network/room/roster/roster-state.ts'
import { activityKinds } from '../../activities/catalog.ts'
import type { GameNumber, Setup } from '../../challenges/challenge.ts'

const kind = enumOf(...activityKinds)
export const gameNumber = intBetween(1, 2) as Schema<GameNumber>
/** Encoded with the challenge's own schema, so that a lesson can be read without loading that. */
const outcome = bytesOf(65_536)

export const classChallenge = record({
  kind,
  /** Every game is a new run. */
  runId: textOf(16),
  game: gameNumber,
  /** Whether the second game follows within the same step. */
  hasSequel: bool,
  phase: enumOf('rules', 'playing', 'result'),
  seed: uint,
  texts: list(textOf(400), 128),
  /** A student's index in the group is their seat. The groups are final once the game has started. */
  groups: list(list(peer, listedMax), listedMax),
  /** The index of the group that the projector shows. */
  projected: intBetween(0, listedMax),
  isPaused: bool,
  outcome: nullable(outcome),
  isCutShort: bool,
})
export type ClassChallenge = Infer<typeof classChallenge>

/** Kept for the result of the second game, which may be several steps later. */
export const firstGame = record({ kind, outcome })

export const setupOf = ({ game, seed, texts, groups }: ClassChallenge, group: number): Setup => ({
  game,
  seed: seed + group,
  people: groups[group]?.length ?? 0,
  texts,
})

export interface Place {
  readonly group: number
  readonly seat: number
}

/** Null for a latecomer. */
export function placeOf({ groups }: ClassChallenge, student: PeerId): Place | null {
  const group = groups.findIndex(members => members.includes(student))
  const seat = groups[group]?.indexOf(student)
  return seat === undefined ? null : { group, seat }
}
