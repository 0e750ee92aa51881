// Duplicate filter for broadcasts: remembers the sequence numbers of each author, so that a message is delivered
// once, whatever path it takes. Numbers begin anew with each session of an author, such as a page load.

import type { PeerId } from '../../core/ids.ts'
import { AuthorSessions } from './author-sessions.ts'

/** Of missing numbers. When there are more, the numbers of the oldest gap count as duplicates. */
export const gapsPerSessionMax = 1024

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
  /** Ascending: the first missing number, the next received one, the next missing one, and so on. */
  readonly #bounds = [0]

  has(number: number): boolean {
    return this.#indexAfter(number) % 2 === 0
  }

  addIfNew(number: number): boolean {
    if (this.has(number)) return false
    this.#toggleBound(number)
    this.#toggleBound(number + 1)
    if (this.#bounds.length > 2 * gapsPerSessionMax + 1) this.#bounds.splice(0, 2)
    return true
  }

  #toggleBound(number: number): void {
    const index = this.#indexAfter(number)
    if (this.#bounds[index - 1] === number) this.#bounds.splice(index - 1, 1)
    else this.#bounds.splice(index, 0, number)
  }

  #indexAfter(number: number): number {
    return this.#bounds.findLastIndex(bound => bound <= number) + 1
  }
}
