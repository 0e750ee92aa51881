// Remembers what the chain's state no longer shows, for the captions and the next experiment. A round of experiments is a
// payment, an outage and a slashing.

import type { Consensus } from './consensus.ts'

interface Outage {
  /** The slot in which the latest validator went away, or the outage ended. */
  readonly slot: number
  /** The most validators that were away at once. */
  readonly awayCount: number
  readonly hasStalled: boolean
  readonly isOver: boolean
}

/** A page that skips more slots than this was catching up, and has not watched them. */
const skippedSlotsMax = 8

export class ChainHistory {
  /** The current outage, or else the latest. */
  outage: Outage | null = null
  /** How far the current round has got. */
  stage: 'start' | 'paid' | 'recovered' = 'start'
  #chainId = ''
  #roundSlot = 0
  #awayCount = 0
  #slot = 0
  #watchedFromSlot = 0

  follow({ id, slot, finalizedSlot, transfer, slashings, awayCount, isStalled }: Consensus): void {
    if (id !== this.#chainId || slot - this.#slot > skippedSlotsMax) this.#watchedFromSlot = slot
    this.#slot = slot
    const roundSlot = slashings.at(-1)?.slot ?? 0
    if (id !== this.#chainId) [this.outage, this.#awayCount] = [null, 0]
    if (id !== this.#chainId || roundSlot > this.#roundSlot) {
      this.stage = 'start'
      this.#chainId = id
      this.#roundSlot = roundSlot
    }
    const isPaid = transfer?.type === 'pay' && this.#roundSlot < transfer.slot && transfer.slot <= finalizedSlot
    if (isPaid && this.stage === 'start') this.stage = 'paid'

    const current = this.outage?.isOver ? null : this.outage
    const hasWorsened = awayCount > this.#awayCount
    this.#awayCount = awayCount
    if (hasWorsened || isStalled)
      this.outage = {
        slot: hasWorsened ? slot : (current?.slot ?? slot),
        awayCount: Math.max(awayCount, current?.awayCount ?? 0),
        hasStalled: isStalled || (current?.hasStalled ?? false),
        isOver: false,
      }
    // Some validators never return, so an outage ends as soon as any has.
    else if (current !== null && (awayCount < current.awayCount || awayCount === 0)) {
      this.outage = { ...current, slot, isOver: true }
      if (this.stage === 'paid') this.stage = 'recovered'
    }
  }

  /** Whether this page was watching during the slot. */
  isNews(slot: number): boolean {
    return slot >= this.#watchedFromSlot
  }

  /** Enough stake is attesting again after a stall, but nothing has been finalized since. */
  isRecovering({ finalizedSlot }: Consensus): boolean {
    const { outage } = this
    if (outage === null || !outage.isOver || !outage.hasStalled) return false
    return finalizedSlot < outage.slot - 1
  }
}
