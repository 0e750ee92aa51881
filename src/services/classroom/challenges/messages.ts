// What the devices of a class exchange during a game. Moves, messages and reports are encoded with the challenge's own schemas.

import { bool, bytes, type Infer, list, record, textOf, uint } from '../../../engine/core/schema.ts'
import type { Roster } from '../../../network/room/roster/roster.ts'
import type { RoundTime } from '../../challenges/referee.ts'

const runId = textOf(16)

const gameClock = record({ runId, step: uint, roundCount: uint, remainingMs: uint, durationMs: uint, isRunning: bool })
export type GameClock = Infer<typeof gameClock>

/** The referee publishes it whenever the step changes. */
export const openGameClock = (roster: Roster) => roster.record('game clock', gameClock)

/** A round's timer, as one browser sees it. */
export interface Countdown extends RoundTime {
  /** The `Date.now()` at which `remainingMs` was left. Null while the timer stands still. */
  readonly sinceMs: number | null
}

export const countdownOf = ({ remainingMs, durationMs, isRunning }: GameClock): Countdown => ({
  remainingMs,
  durationMs,
  sinceMs: isRunning ? Date.now() : null,
})

/** `index` counts the messages of one seat, so that the receiver can drop duplicates. */
export const envelopes = list(record({ from: uint, to: uint, index: uint, message: bytes }))
export type Envelopes = Infer<typeof envelopes>

/** The messages that one input has caused for one device. The receiver holds them until it has reached `step`. */
export const batch = record({ group: uint, step: uint, envelopes })
export type Batch = Infer<typeof batch>

/** What a student's device tells the referee. */
export const seatStatus = record({
  runId,
  step: uint,
  isDeciding: bool,
  isSilent: bool,
  isSettled: bool,
  report: bytes,
})
export type SeatStatus = Infer<typeof seatStatus>

/** The next step waits for every status, so they are hardly delayed. */
export const statusReporting = { name: 'challenge', intervalMs: 20, isLocal: () => false }
