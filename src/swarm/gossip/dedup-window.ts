// Duplicate filter for broadcasts: remembers the latest sequence numbers of each author, so that a message is delivered
// once, whatever path it takes. Numbers begin anew with each session of an author, such as a page load.

import type { PeerId } from '../../core/ids.ts'
import { AuthorSessions } from './author-sessions.ts'

/** Numbers older than those remembered count as duplicates. */
export const numbersPerSessionMax = 2048

export interface SequenceNumber {
  readonly session: number
  readonly number: number
}

export class DedupWindow {
  readonly #sessions: AuthorSessions<SessionWindow>

  constructor(isPresent: (author: PeerId) => boolean) {
    this.#sessions = new AuthorSessions(isPresent)
  }

  has(author: PeerId, { session, number }: SequenceNumber): boolean {
    return this.#sessions.get(author, session)?.has(number) === true
  }

  /** Records the number; false when it is a duplicate. Sessions of the author that are proven are forgotten last. */
  addIfNew(author: PeerId, { session, number }: SequenceNumber, isProven?: (session: number) => boolean): boolean {
    const window = this.#sessions.get(author, session) ?? new SessionWindow()
    this.#sessions.setAsLatest(author, session, window, isProven)
    return window.addIfNew(number)
  }
}

class SessionWindow {
  readonly #numbers = new Set<number>()
  #floor = -1

  has(number: number): boolean {
    return number <= this.#floor || this.#numbers.has(number)
  }

  addIfNew(number: number): boolean {
    if (this.has(number)) return false
    this.#numbers.add(number)
    if (this.#numbers.size > numbersPerSessionMax) {
      // The lowest number is forgotten. Only after a gap does it have to be searched for.
      if (!this.#numbers.has(++this.#floor)) this.#floor = Math.min(...this.#numbers)
      this.#numbers.delete(this.#floor)
    }
    return true
  }
}
