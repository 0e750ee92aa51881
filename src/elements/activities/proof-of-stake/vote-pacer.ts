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
    if (this.#waiting.length > 0) this.#timer ??= setTimeout(() => this.#reveal(), stepMs)
    return this.#shown
  }

  get #waiting(): PeerId[] {
    const attested = this.#consensus!.voters.filter(({ hasAttested }) => hasAttested)
    return attested.map(({ peer }) => peer).filter(peer => !this.#shown.includes(peer))
  }

  #reveal(): void {
    this.#timer = null
    const { voters, absent } = this.#consensus!
    const next = voters.find(voter => !absent.includes(voter) && !this.#shown.includes(voter.peer))
    if (this.#steps++ >= waitingStepsMax || next?.hasAttested !== false)
      this.#shown = [...this.#shown, ...this.#waiting.slice(0, Math.ceil(voters.length / stepsMax))]
    this.#changed()
  }
}
