// Shares a room or a document among all the elements on a page that use it, and closes it when the last one releases it.

import { JoinAttempt } from './joiner.ts'

export interface CountedReference<T> {
  readonly value: T
  release(): void
}

/** Opens each value once per key, in an attempt of its own that ends with the value's last reference. */
export class ReferenceCountedMap<T> {
  readonly #entries = new Map<string, { readonly attempt: JoinAttempt; readonly value: Promise<T>; holders: number }>()

  async acquire(key: string, open: (attempt: JoinAttempt) => Promise<T>): Promise<CountedReference<T>> {
    const attempt = this.#entries.get(key)?.attempt ?? new JoinAttempt()
    const shared = this.#entries.get(key) ?? { attempt, value: open(attempt), holders: 0 }
    this.#entries.set(key, shared)
    shared.holders++
    let isHeld = true
    const release = () => {
      if (!isHeld) return
      isHeld = false
      if (--shared.holders > 0) return
      this.#entries.delete(key)
      queueMicrotask(() => attempt.end()) // An element may still use the value while it disconnects.
    }
    try {
      return { value: await shared.value, release }
    } catch (error) {
      release()
      throw error
    }
  }
}
