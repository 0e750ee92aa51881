// Counting semaphore with a FIFO queue.

export class Semaphore {
  /** May change at run time; a lower limit takes effect as permits are released. */
  permits: number
  readonly #waiters = new Set<() => void>()
  #acquiredCount = 0

  constructor(permits: number) {
    this.permits = permits
  }

  get waitingCount(): number {
    return this.#waiters.size
  }

  /** Resolves with the release function once a permit is free. Releasing more than once has no effect. */
  async acquire(signal?: AbortSignal): Promise<() => void> {
    signal?.throwIfAborted()
    if (this.#acquiredCount < this.permits) this.#acquiredCount++
    else await this.#wait(signal)
    let isInside = true
    return () => {
      if (isInside) this.#release()
      isInside = false
    }
  }

  /** Rejects without running the work if the signal aborts before its turn. */
  async run<Result>(work: () => Promise<Result>, signal?: AbortSignal): Promise<Result> {
    const release = await this.acquire(signal)
    try {
      signal?.throwIfAborted()
      return await work()
    } finally {
      release()
    }
  }

  #wait(signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const settle = () => {
        this.#waiters.delete(settle)
        signal?.removeEventListener('abort', settle)
        if (signal?.aborted) return reject(signal.reason)
        this.#acquiredCount++
        resolve()
      }
      this.#waiters.add(settle)
      signal?.addEventListener('abort', settle)
    })
  }

  #release(): void {
    this.#acquiredCount--
    for (const settle of this.#waiters) {
      if (this.#acquiredCount >= this.permits) return
      settle()
    }
  }
}
