// Dynamic thresholds (Choudhury and Hahne, 1998) divide a limit among an unknown number of users.

/** Each user may take half of what the others have left, so there is always some for the next one. */
export const fairShare = (limit: number, usedByOthers: number): number => (limit - usedByOthers) / 2

/** Tracks how much of a shared limit each owner uses. */
export class FairShares<Owner> {
  readonly #limit: number
  readonly #used = new Map<Owner, number>()
  #usedByAll = 0

  constructor(limit: number) {
    this.#limit = limit
  }

  /** Negative if the owner is over its share. */
  remainingOf(owner: Owner): number {
    const own = this.#used.get(owner) ?? 0
    return fairShare(this.#limit, this.#usedByAll - own) - own
  }

  /** A negative amount releases capacity. */
  add(owner: Owner, amount: number): void {
    const own = (this.#used.get(owner) ?? 0) + amount
    this.#usedByAll += amount
    if (own === 0) this.#used.delete(owner)
    else this.#used.set(owner, own)
  }
}
