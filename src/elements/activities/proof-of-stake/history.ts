// Remembers what the chain's state no longer shows, for the captions and the next experiment. A round of experiments is a
// payment, an outage and a slashing.

import type { Consensus } from './consensus.ts'

export interface Outage {
  /** The slot in which the number of offline validators last changed, or the outage ended. */
  readonly slot: number
  readonly offlineCount: number
  readonly hasStalled: boolean
  readonly isOver: boolean
}

export class ChainHistory {
  /** The current outage, or else the latest. */
  outage: Outage | null = null
  /** How far the current round has got. */
  stage: 'start' | 'paid' | 'recovered' = 'start'
  #chainId = ''
  #roundSlot = 0

  follow({ id, slot, finalizedSlot, transfer, slashings, offline, isStalled }: Consensus): void {
    const roundSlot = slashings.at(-1)?.slot ?? 0
    if (id !== this.#chainId) this.outage = null
    if (id !== this.#chainId || roundSlot > this.#roundSlot) {
      this.stage = 'start'
      this.#chainId = id
      this.#roundSlot = roundSlot
    }
    const isPaid = transfer?.type === 'pay' && this.#roundSlot < transfer.slot && transfer.slot <= finalizedSlot
    if (isPaid && this.stage === 'start') this.stage = 'paid'

    const current = this.outage?.isOver ? null : this.outage
    if (offline.length > 0 || isStalled)
      this.outage = {
        slot: current?.offlineCount === offline.length ? current.slot : slot,
        offlineCount: offline.length,
        hasStalled: isStalled || (current?.hasStalled ?? false),
        isOver: false,
      }
    else if (current !== null) {
      this.outage = { ...current, slot, isOver: true }
      if (this.stage === 'paid') this.stage = 'recovered'
    }
  }

  /** Enough stake is attesting again after a stall, but nothing has been finalized since. */
  isRecovering({ finalizedSlot }: Consensus): boolean {
    const { outage } = this
    if (outage === null || !outage.isOver || !outage.hasStalled) return false
    return finalizedSlot < outage.slot - 1
  }
}
