// Cleanup handlers that each run once, in reverse order.

export class CleanupStack {
  #handlers: (() => Promise<void> | void)[] = []
  #hasRun = false

  /**
   * Returns a function that removes the handler. A handler added after `run` is called in a microtask, because it may
   * belong to a module that was still loading.
   */
  add(handler: () => Promise<void> | void): () => void {
    if (this.#hasRun) queueMicrotask(() => void handler())
    else this.#handlers.push(handler)
    return () => {
      this.#handlers = this.#handlers.filter(other => other !== handler)
    }
  }

  /** Runs every handler, and then rejects with the first error, if any. */
  async run(): Promise<void> {
    const errors: unknown[] = []
    while (this.#handlers.length > 0) {
      try {
        await this.#handlers.pop()!()
      } catch (error) {
        errors.push(error)
      }
    }
    this.#hasRun = true
    if (errors.length > 0) throw errors[0]
  }
}
