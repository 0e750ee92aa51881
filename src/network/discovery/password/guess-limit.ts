// Limits online password guessing. A peer can test one guess whenever we answer its share with a tag, in `reply` or
// `confirm`. Each such answer counts as a wrong guess until the peer proves the password. A share alone reveals
// nothing, so peers that stay silent do not count.

import type { PeerId } from '../../../engine/core/ids.ts'
import { setAsLatest } from '../../base/limits/least-recently-used.ts'
import { roomMembersMax } from '../../transport/network-adapter.ts'
import { RateLimitedQueue } from './rate-limited-queue.ts'

/** Lets a class of 60 join at once. Identities are free, so all peers share this allowance. */
export const guessesAtOnceMax = 64
/** Once the allowance is used up, one share is answered per interval. */
export const guessIntervalMs = 10_000
/**
 * A peer that has proven the password skips the queue until it has this many unfinished exchanges. The cap is needed
 * because a relay can send in that peer's name.
 */
export const unfinishedExchangesMax = 10
const provenPeersMax = 2 * roomMembersMax

export class GuessLimit {
  readonly #queue = new RateLimitedQueue({ perSecond: 1000 / guessIntervalMs, capacity: guessesAtOnceMax })
  readonly #unfinishedExchanges = new Map<PeerId, number>()

  /** Calls `answer` now, or when it is the peer's turn. */
  start(peer: PeerId, answer: () => void): void {
    const unfinished = this.#unfinishedExchanges.get(peer) ?? unfinishedExchangesMax
    if (unfinished < unfinishedExchangesMax) {
      this.#unfinishedExchanges.set(peer, unfinished + 1)
      answer()
    } else this.#queue.add(answer)
  }

  cancel(answer: () => void): void {
    this.#queue.cancel(answer)
  }

  /** Forgives one exchange only, since the others in this peer's name may have been a relay's guesses. */
  proven(peer: PeerId): void {
    const unfinished = this.#unfinishedExchanges.get(peer) ?? 0
    if (unfinished === 0) this.#queue.refund() // This exchange went through the queue.
    setAsLatest(this.#unfinishedExchanges, peer, Math.max(0, unfinished - 1), provenPeersMax)
  }

  hasProven(peer: PeerId): boolean {
    return this.#unfinishedExchanges.has(peer)
  }
}
