// A typed event emitter. `on` returns an unsubscribe function, and a listener that throws does not affect the others.

import { callIsolated } from './throw-later.ts'

export class EventEmitter<Names> {
  readonly #listeners = new Map<keyof Names, Set<(event: never) => void>>()

  on<Name extends keyof Names>(name: Name, listener: (event: Names[Name]) => void): () => void {
    const listeners = this.#listeners.get(name) ?? new Set()
    this.#listeners.set(name, listeners)
    listeners.add(listener)
    return () => void listeners.delete(listener)
  }

  has(name: keyof Names): boolean {
    return (this.#listeners.get(name)?.size ?? 0) > 0
  }

  /** Returns whether the event had a listener. */
  emit<Name extends keyof Names>(name: Name, event: Names[Name]): boolean {
    const listeners = this.#listeners.get(name)
    if (!listeners?.size) return false
    // An earlier listener can remove a later one.
    for (const listener of [...listeners]) if (listeners.has(listener)) callIsolated(listener, event as never)
    return true
  }

  clear(): void {
    this.#listeners.clear()
  }
}
