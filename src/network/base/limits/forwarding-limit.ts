// Limits what a peer forwards for others over one link. The original senders get no backpressure, so the excess is
// dropped.

import type { PeerId } from '../../../engine/core/ids.ts'
import { FairShares } from './fair-share.ts'
import { type Rate, RateLimiter, TokenBucket } from './rate-limiter.ts'

/** How much forwarded data may be queued for a slow receiver. */
export const forwardedBytesMax = 4_194_304

export interface ForwardingLimitOptions {
  /** Shared by all senders. */
  readonly linkRate: Rate
  readonly senderRate: Rate
  /** A longer message counts as several. */
  readonly bytesPerMessage: number
}

export class ForwardingLimit {
  readonly #bytesPerMessage: number
  readonly #linkRate: TokenBucket
  readonly #senderRates: RateLimiter<PeerId>
  readonly #unsentBytes = new FairShares<PeerId>(forwardedBytesMax)

  constructor({ linkRate, senderRate, bytesPerMessage }: ForwardingLimitOptions) {
    this.#bytesPerMessage = bytesPerMessage
    this.#linkRate = new TokenBucket({ ...linkRate, nowMs: performance.now() })
    this.#senderRates = new RateLimiter(senderRate)
  }

  /** Returns null if the message must be dropped, and otherwise a function to call once it has been sent. */
  admit(from: PeerId, length: number): (() => void) | null {
    if (this.#unsentBytes.remainingOf(from) < length) return null
    const [count, nowMs] = [Math.ceil(length / this.#bytesPerMessage), performance.now()]
    if (!this.#senderRates.take(from, count, nowMs) || !this.#linkRate.take(count, nowMs)) return null
    this.#unsentBytes.add(from, length)
    return () => this.#unsentBytes.add(from, -length)
  }
}
