// A slot's votes arrive within milliseconds. This reveals them in a few steps, so that the bar can be seen crossing the line.

import { AsyncDirective, directive } from 'lit/async-directive.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Consensus } from '../../../services/activities/proof-of-stake/consensus.ts'

/** Validators vote a third of the way into a two-second slot, so the full bar shows for about half a second. */
const stepMs = 270
/** Each slot's first steps wait for a late vote, so that the validators usually keep their places in the bar. */
const waitingStepsMax = 2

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
    // Every step repaints an idle page, so there are only three: half of the validators, three quarters, and all.
    const batch = queue.slice(0, Math.ceil(voters.length / (this.#shown.length === 0 ? 2 : 4)))
    if (batch.every(({ hasAttested }) => hasAttested)) this.#shown = [...this.#shown, ...batch.map(({ peer }) => peer)]
    this.#changed()
  }
}

type Draw = (shownVotes: readonly PeerId[]) => unknown

class WithPacedVotes extends AsyncDirective {
  readonly #pacer = new VotePacer(() => this.isConnected && this.setValue(this.#draw()))
  #draw: () => unknown = () => null

  render(consensus: Consensus, draw: Draw): unknown {
    this.#draw = () => draw(this.#pacer.follow(consensus))
    return this.#draw()
  }
}

/** Draws again after each step, without updating the rest of the element. */
export const withPacedVotes = directive(WithPacedVotes)
