// Token buckets. The caller passes in the time.

import { setAsLatest } from './least-recently-used.ts'

export interface Rate {
  readonly perSecond: number
  /** The largest burst. */
  readonly capacity: number
}

/** Refills at a constant rate, up to its capacity. */
export class TokenBucket {
  readonly #perSecond: number
  readonly #capacity: number
  #tokens: number
  #refilledMs: number

  constructor({ perSecond, capacity, nowMs }: Rate & { readonly nowMs: number }) {
    this.#perSecond = perSecond
    this.#capacity = capacity
    this.#tokens = capacity
    this.#refilledMs = nowMs
  }

  /** Returns false, and takes nothing, if there are too few tokens. */
  take(amount: number, nowMs: number): boolean {
    this.#refill(nowMs)
    if (this.#tokens < amount) return false
    this.#tokens -= amount
    return true
  }

  /** Takes the tokens even if that leaves a debt, and returns the time until the debt is paid. */
  overdraw(amount: number, nowMs: number): number {
    const waitMs = this.waitMsFor(amount, nowMs)
    this.#tokens -= amount
    return waitMs
  }

  /** The time until `amount` tokens are available. */
  waitMsFor(amount: number, nowMs: number): number {
    this.#refill(nowMs)
    return this.#tokens < amount ? ((amount - this.#tokens) / this.#perSecond) * 1000 : 0
  }

  refund(amount: number): void {
    this.#tokens = Math.min(this.#capacity, this.#tokens + amount)
  }

  #refill(nowMs: number): void {
    const tokens = (Math.max(0, nowMs - this.#refilledMs) / 1000) * this.#perSecond
    this.#tokens = Math.min(this.#capacity, this.#tokens + tokens)
    this.#refilledMs = nowMs
  }
}

/** Beyond this many senders, the one that has been quiet longest is forgotten. */
export const limitedSendersMax = 512

/** One bucket per sender. A bucket outlives the sender's connection, so reconnecting does not refill it. */
export class RateLimiter<Sender> {
  readonly #rate: Rate
  readonly #buckets = new Map<Sender, TokenBucket>()

  constructor(rate: Rate) {
    this.#rate = rate
  }

  take(sender: Sender, amount: number, nowMs: number): boolean {
    return this.#bucketOf(sender, nowMs).take(amount, nowMs)
  }

  overdraw(sender: Sender, amount: number, nowMs: number): number {
    return this.#bucketOf(sender, nowMs).overdraw(amount, nowMs)
  }

  refund(sender: Sender, amount: number): void {
    this.#buckets.get(sender)?.refund(amount)
  }

  #bucketOf(sender: Sender, nowMs: number): TokenBucket {
    const bucket = this.#buckets.get(sender) ?? this.#createBucket(nowMs)
    setAsLatest(this.#buckets, sender, bucket, limitedSendersMax)
    return bucket
  }

  /** Also deletes old buckets that are full again. They carry no information, and a relay has thousands of limiters. */
  #createBucket(nowMs: number): TokenBucket {
    for (const [sender, bucket] of this.#buckets) {
      if (bucket.waitMsFor(this.#rate.capacity, nowMs) > 0) break
      this.#buckets.delete(sender)
    }
    return new TokenBucket({ ...this.#rate, nowMs })
  }
}
