// A replica's deadline for opening secret ballots. Once it passes, the replica agrees to count without the unopened ones.

import type { PeerId } from '../../engine/core/ids.ts'
import type { BallotOpening, VoteCommand, VoterCommands } from './ballot-box.ts'

/** Enough for a voter to reload its page or to reconnect, and to learn that the voting is over. */
export const openingGracePeriodMs = 30_000

export interface OpeningDeadlineOptions {
  readonly isAcceptable: (command: VoteCommand) => boolean
  readonly execute: (command: VoteCommand) => Promise<unknown>
}

export class OpeningDeadline {
  readonly #options: OpeningDeadlineOptions
  /** Each voter's latest opening, not yet verified. */
  readonly #openings = new Map<PeerId, VoteCommand>()
  #dueMs: number | null = null
  #isExecuting = false

  constructor(options: OpeningDeadlineOptions) {
    this.#options = options
  }

  addOpening(voter: PeerId, opening: BallotOpening): void {
    this.#openings.set(voter, { type: 'open', voter, opening })
  }

  /** The first call starts the grace period. Openings we have received go first, so a primary cannot drop them. */
  async check(ownCommands: VoterCommands): Promise<void> {
    const { isAcceptable, execute } = this.#options
    this.#dueMs ??= performance.now() + openingGracePeriodMs
    if (performance.now() < this.#dueMs || this.#isExecuting) return
    const command = [...this.#openings.values(), ownCommands.end('opening')].find(isAcceptable)
    if (command === undefined) return
    this.#isExecuting = true
    await execute(command).catch(() => {}) // tried again until a signed state contains it
    this.#isExecuting = false
  }
}
