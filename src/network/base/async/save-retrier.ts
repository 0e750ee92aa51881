// Repeats a save that found the storage full until there is space. Nothing announces free space, so it has to poll.

import { StorageError } from '../../../storage/storage.ts'
import { sleep } from './sleep.ts'

const retryIntervalMs = 1000

const isFull = (error: unknown): error is StorageError => error instanceof StorageError && error.code === 'full'

export class SaveRetrier {
  /** Null unless a save is waiting for space. */
  error: StorageError | null = null
  readonly #signal: AbortSignal
  readonly #onChange: (error: StorageError | null) => void
  #retrying: Promise<void> | null = null

  /** `onChange` is called once when the storage is found full, and with null when saving works again. */
  constructor(signal: AbortSignal, onChange: (error: StorageError | null) => void) {
    this.#signal = signal
    this.#onChange = onChange
  }

  /** Resolves once the failed `save` has succeeded. Rejects if its error is of another kind, or if the signal aborts. */
  async retry(error: unknown, save: () => Promise<void> | null): Promise<void> {
    if (!isFull(error) || this.#signal.aborted) throw error
    if (this.#retrying === null) return await (this.#retrying = this.#poll(error, save))
    // Only one save polls, however many fail.
    await this.#retrying
    if (this.#signal.aborted) throw error
    await save()?.catch((next: unknown) => this.retry(next, save))
  }

  async #poll(error: StorageError, save: () => Promise<void> | null): Promise<void> {
    this.error = error
    this.#onChange(error)
    try {
      for (let isSaved = false; !isSaved; ) {
        await sleep(retryIntervalMs, this.#signal)
        if (this.#signal.aborted) throw error
        try {
          await save()
          isSaved = true
        } catch (next) {
          if (!isFull(next)) throw next
        }
      }
    } finally {
      this.error = this.#retrying = null
    }
    this.#onChange(null)
  }
}
