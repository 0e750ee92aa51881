// Shares a room or a document among all the elements on a page that use it, and closes it when the last one releases it.

export interface CountedReference<T> {
  readonly value: T
  release(): void
}

/** Opens each value once per key, and closes it with its last reference. */
export class ReferenceCountedMap<T> {
  readonly #close: (value: T) => void
  readonly #entries = new Map<string, { readonly value: Promise<T>; holders: number }>()

  constructor(close: (value: T) => void) {
    this.#close = close
  }

  async acquire(key: string, open: () => Promise<T>): Promise<CountedReference<T>> {
    const shared = this.#entries.get(key) ?? { value: open(), holders: 0 }
    this.#entries.set(key, shared)
    shared.holders++
    let isHeld = true
    const release = () => {
      if (!isHeld) return
      isHeld = false
      if (--shared.holders > 0) return
      this.#entries.delete(key)
      void shared.value.then(this.#close, () => {}) // it never opened; the callers have received the error
    }
    try {
      return { value: await shared.value, release }
    } catch (error) {
      release()
      throw error
    }
  }
}
