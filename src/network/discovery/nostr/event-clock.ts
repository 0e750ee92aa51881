// The clock for Nostr timestamps: the local one, corrected once the page's server has reported its time.

/** Events further off may be replays. Relays accept timestamps from 1 minute behind to 15 minutes ahead. */
export const eventAgeMsMax = 17 * 60_000
/** Half of what relays accept. A smaller offset may just be network delay. */
export const toleratedOffsetMs = 30_000

export class EventClock {
  /** Null while it is unknown. */
  #offsetMs: number | null = null

  get nowMs(): number {
    return Date.now() + (this.#offsetMs ?? 0)
  }

  /** Returns true if the local clock was wrong. */
  correct(offsetMs: number): boolean {
    const wasWrong = Math.abs(offsetMs) > toleratedOffsetMs
    this.#offsetMs = wasWrong ? offsetMs : 0
    return wasWrong
  }

  isCurrent(createdAtS: number): boolean {
    return this.#offsetMs === null || Math.abs(this.nowMs - createdAtS * 1000) <= eventAgeMsMax
  }
}
