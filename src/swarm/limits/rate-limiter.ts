// Rate limiter for many senders: a token bucket for each, which outlives its connection, so that leaving and returning does
// not fill it. Time is an input.

import { setAsLatest } from './least-recently-used.ts'
import { type Rate, TokenBucket } from './token-bucket.ts'

/** Further senders replace those that have sent nothing for the longest time. */
export const limitedSendersMax = 512

export class RateLimiter<Sender> {
  readonly #rate: Rate
  readonly #buckets = new Map<Sender, TokenBucket>()

  constructor(rate: Rate) {
    this.#rate = rate
  }

  /** Counts what the sender uses; false, without counting it, when that is too much. */
  take(sender: Sender, amount: number, nowMs: number): boolean {
    return this.#bucketOf(sender, nowMs).take(amount, nowMs)
  }

  /** Counts what the sender uses, and returns how long it has to wait before it uses more. */
  overdraw(sender: Sender, amount: number, nowMs: number): number {
    return this.#bucketOf(sender, nowMs).overdraw(amount, nowMs)
  }

  /** Fills the bucket of the sender. */
  reset(sender: Sender): void {
    this.#buckets.delete(sender)
  }

  #bucketOf(sender: Sender, nowMs: number): TokenBucket {
    const bucket = this.#buckets.get(sender) ?? new TokenBucket({ ...this.#rate, nowMs })
    setAsLatest(this.#buckets, sender, bucket, limitedSendersMax)
    return bucket
  }
}
