// What we know about each session (page load) of each author of broadcasts, to reject duplicates and replays.
//
// Any member can replay what another one signed earlier, even to a newcomer. So each session has a random number, and
// authors list the sessions that they have heard. A broadcast that lists our session was written after we joined, and so
// was every later one from the same session. That proves them fresh.

import type { PeerId } from '../../engine/core/ids.ts'
import { setAsLatest } from '../limits/least-recently-used.ts'
import { DedupWindow } from './dedup-window.ts'

/** Earlier sessions are remembered because their messages may still be in transit. */
export const sessionsPerAuthorMax = 4
/** Departed authors are remembered too, or a delayed copy would bring them back. */
const rememberedAuthorsMax = 512

export interface SequenceNumber {
  readonly session: number
  readonly number: number
}

export interface AuthorSession {
  readonly firstHeardMs: number
  readonly seen: DedupWindow
  /** Broadcasts from this number on are fresh. Infinity until one is proven to be. */
  freshFrom: number
  /** The highest number so far, and the highest that carried a profile. */
  latest: number
  latestProfile: number
}

const isProven = ({ freshFrom }: AuthorSession): boolean => freshFrom < Infinity

export class AuthorSessions {
  /** Both levels are ordered from least to most recently heard. */
  readonly #authors = new Map<PeerId, Map<number, AuthorSession>>()

  hasSeen(author: PeerId, { session, number }: SequenceNumber): boolean {
    return this.#authors.get(author)?.get(session)?.seen.has(number) === true
  }

  /** Returns the session, and marks it as the most recently heard. Replayed sessions cannot evict a proven one. */
  touch(author: PeerId, session: number, nowMs: number): AuthorSession {
    const sessions = this.#authors.get(author) ?? new Map<number, AuthorSession>()
    const state = sessions.get(session) ?? {
      firstHeardMs: nowMs,
      seen: new DedupWindow(),
      freshFrom: Infinity,
      latest: 0,
      latestProfile: 0,
    }
    setAsLatest(this.#authors, author, sessions, rememberedAuthorsMax)
    setAsLatest(sessions, session, state, sessionsPerAuthorMax, other => isProven(sessions.get(other)!))
    return state
  }

  /** The author's newest proven session. */
  currentSessionOf(author: PeerId): number | undefined {
    const proven = [...(this.#authors.get(author) ?? [])].filter(([, state]) => isProven(state))
    return proven.sort(([, a], [, b]) => a.firstHeardMs - b.firstHeardMs).at(-1)?.[0]
  }

  /**
   * The sessions first heard since `sinceMs`. This includes several per author, because the last one heard may be a replay.
   * If there are too many, each author's last session has priority.
   */
  sessionsSince(sinceMs: number, countMax: number): number[] {
    const authors = [...this.#authors.values()].map(sessions => [...sessions])
    const all = [...authors.flatMap(sessions => sessions.slice(0, -1)), ...authors.map(sessions => sessions.at(-1)!)]
    return all.flatMap(([session, state]) => (state.firstHeardMs >= sinceMs ? [session] : [])).slice(-countMax)
  }
}
