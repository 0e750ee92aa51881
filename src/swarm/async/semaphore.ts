// Counting semaphore with a FIFO queue.

export class Semaphore {
  /** May change at run time; a lower limit takes effect as permits are released. */
  permits: number
  readonly #waiters: (() => void)[] = []
  #acquiredCount = 0

  constructor(permits: number) {
    this.permits = permits
  }

  get waitingCount(): number {
    return this.#waiters.length
  }

  /** Resolves with the release function once a permit is free. Releasing more than once has no effect. */
  async acquire(): Promise<() => void> {
    if (this.#acquiredCount < this.permits) this.#acquiredCount++
    else await new Promise<void>(resolve => this.#waiters.push(resolve))
    let isInside = true
    return () => {
      if (isInside) this.#release()
      isInside = false
    }
  }

  #release(): void {
    this.#acquiredCount--
    while (this.#acquiredCount < this.permits && this.#waiters.length > 0) {
      this.#acquiredCount++
      this.#waiters.shift()!()
    }
  }
}
