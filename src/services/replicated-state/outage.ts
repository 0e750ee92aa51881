// Tracks how long a replica has been unavailable, and whether that says anything about the voters. A peer that is
// offline, asleep or still connecting sees no voters either.

import type { Room } from '../../network/room/room.ts'

/** A longer gap between two calls of `record` means that the page was suspended. */
const suspensionMs = 3000
/** Longer than it takes to notice a dead connection to a relay (up to 16 seconds), or to dial a peer on a slow link. */
export const searchMs = 20_000

/**
 * - `brief`: there is no outage, or it may be just an election.
 * - `offline`: this peer cannot look for the voters.
 * - `searching`: it has not met them since it connected, and is still looking.
 * - `lost`: it was in touch with them on this connection.
 * - `confirmed`: it has looked for them for `searchMs` without interruption.
 */
export type OutageStage = 'brief' | 'offline' | 'searching' | 'lost' | 'confirmed'

export class Outage {
  readonly #room: Room
  readonly #graceMs: () => number
  #sinceMs: number | null = performance.now()
  #searchingSinceMs: number | null = null
  #wasInTouch = false
  #recordedMs = performance.now()

  /** Elections and reloads end within `graceMs`, so they do not count as a lost majority. */
  constructor(room: Room, graceMs: () => number) {
    this.#room = room
    this.#graceMs = graceMs
  }

  get stage(): OutageStage {
    const nowMs = performance.now()
    if (this.#sinceMs === null || nowMs - this.#sinceMs < this.#graceMs()) return 'brief'
    if (this.#room.discovery === 'offline') return 'offline'
    if (this.#isInterrupted) return 'searching'
    if (nowMs - (this.#searchingSinceMs ?? nowMs) >= searchMs) return 'confirmed'
    return this.#wasInTouch ? 'lost' : 'searching'
  }

  /** Call this several times a second. */
  record(isAvailable: boolean): void {
    const [nowMs, isInterrupted] = [performance.now(), this.#isInterrupted]
    this.#sinceMs = isAvailable ? null : (this.#sinceMs ?? nowMs)
    this.#searchingSinceMs = isAvailable || isInterrupted ? null : (this.#searchingSinceMs ?? nowMs)
    this.#wasInTouch = !isInterrupted && (isAvailable || this.#wasInTouch)
    this.#recordedMs = nowMs
  }

  get #isInterrupted(): boolean {
    return this.#room.discovery !== 'online' || performance.now() - this.#recordedMs > suspensionMs
  }
}
