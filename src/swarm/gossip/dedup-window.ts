// Duplicate filter for broadcasts: remembers the latest sequence numbers of each author, so that a message is delivered
// once, whatever path it takes. Numbers begin anew with each session of an author, such as a page load.

import type { PeerId } from '../../core/ids.ts'
import { setAsLatest } from '../limits/least-recently-used.ts'

/** Numbers older than those remembered count as duplicates. */
export const numbersPerSessionMax = 2048
/** Earlier sessions are remembered for messages that are still on their way. */
export const sessionsPerAuthorMax = 4
/** Authors that left are remembered too, or a delayed copy would bring them back. */
export const dedupAuthorsMax = 512

export interface SequenceNumber {
  readonly session: number
  readonly number: number
}

export class DedupWindow {
  readonly #authors = new Map<PeerId, Map<number, SessionWindow>>()
  readonly #isPresent: (author: PeerId) => boolean

  /** Authors that are present are forgotten last: the owner of ids that have left can still sign for them. */
  constructor(isPresent: (author: PeerId) => boolean) {
    this.#isPresent = isPresent
  }

  has(author: PeerId, { session, number }: SequenceNumber): boolean {
    return this.#authors.get(author)?.get(session)?.has(number) === true
  }

  /** Records the number; false when it is a duplicate. Sessions of the author that are proven are forgotten last. */
  addIfNew(author: PeerId, { session, number }: SequenceNumber, isProven?: (session: number) => boolean): boolean {
    const sessions = this.#authors.get(author) ?? new Map<number, SessionWindow>()
    setAsLatest(this.#authors, author, sessions, dedupAuthorsMax, this.#isPresent)
    const window = sessions.get(session) ?? new SessionWindow()
    setAsLatest(sessions, session, window, sessionsPerAuthorMax, isProven)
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
      const [first] = this.#numbers // sets iterate in insertion order: the oldest number comes first
      this.#numbers.delete(first!)
      this.#floor = Math.max(this.#floor, first!)
    }
    return true
  }
}
