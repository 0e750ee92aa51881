// A slot's votes arrive within milliseconds. This reveals them in a few steps, so that the bar can be seen crossing the line.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Consensus } from './consensus.ts'

/** Validators vote a third of the way into a two-second slot, so the full bar shows for about half a second. */
const [stepsMax, stepMs] = [4, 200]
/** Each slot's first steps wait for a late vote, so that the validators usually keep their places in the bar. */
const waitingStepsMax = 3

export class VotePacer {
  readonly #changed: () => void
  #consensus: Consensus | null = null
  #shown: readonly PeerId[] = []
  #steps = 0
  #timer: ReturnType<typeof setTimeout> | null = null

  constructor(changed: () => void) {
    this.#changed = changed
  }

  /** The validators whose vote to draw, in order. Call this on every redraw: nothing is scheduled otherwise. */
  follow(consensus: Consensus): readonly PeerId[] {
    if (consensus.slot !== this.#consensus?.slot) {
      this.#shown = []
      this.#steps = 0
    }
    this.#consensus = consensus
    if (consensus.voters.some(({ peer, hasAttested }) => hasAttested && !this.#shown.includes(peer)))
      this.#timer ??= setTimeout(() => this.#reveal(), stepMs)
    return this.#shown
  }

  #reveal(): void {
    this.#timer = null
    const { voters, absent } = this.#consensus!
    const waitsForLateVotes = this.#steps++ < waitingStepsMax
    const queue = voters.filter(
      voter =>
        !this.#shown.includes(voter.peer) && (voter.hasAttested || (waitsForLateVotes && !absent.includes(voter))),
    )
    const batch = queue.slice(0, Math.ceil(voters.length / stepsMax))
    if (batch.every(({ hasAttested }) => hasAttested)) this.#shown = [...this.#shown, ...batch.map(({ peer }) => peer)]
    this.#changed()
  }
}
