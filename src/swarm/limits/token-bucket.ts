// Token bucket (rate limiter): refills at a constant rate up to its capacity. Time is an input.

export interface Rate {
  readonly perSecond: number
  /** The largest burst. */
  readonly capacity: number
}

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

  /** Takes the tokens and returns true; takes nothing and returns false when there are too few. */
  take(amount: number, nowMs: number): boolean {
    this.#refill(nowMs)
    if (this.#tokens < amount) return false
    this.#tokens -= amount
    return true
  }

  /** Takes the tokens in any case, and returns how long it takes until there are as many again as were missing. */
  overdraw(amount: number, nowMs: number): number {
    this.#refill(nowMs)
    this.#tokens -= amount
    return this.#tokens < 0 ? (-this.#tokens / this.#perSecond) * 1000 : 0
  }

  /** Returns tokens that were taken. */
  refund(amount: number): void {
    this.#tokens = Math.min(this.#capacity, this.#tokens + amount)
  }

  #refill(nowMs: number): void {
    const tokens = (Math.max(0, nowMs - this.#refilledMs) / 1000) * this.#perSecond
    this.#tokens = Math.min(this.#capacity, this.#tokens + tokens)
    this.#refilledMs = nowMs
  }
}
