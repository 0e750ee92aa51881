// What we know about each session (page load) of each author of broadcasts, to reject duplicates and replays.
//
// Any member can replay what another one signed earlier, even to a newcomer. So each session has a random number, and
// an author's next broadcast lists the sessions that are new to it. A broadcast that lists our session was written after
// we joined, and so was every later one from the same session. That proves them fresh.

import type { PeerId } from '../../../engine/core/ids.ts'
import { setAsLatest } from '../../base/limits/least-recently-used.ts'
import { roomMembersMax } from '../../transport/network-adapter.ts'
import { DedupWindow } from './dedup-window.ts'

/** Earlier sessions are remembered because their messages may still be in transit. */
export const sessionsPerAuthorMax = 4
/** Departed authors are remembered too, or a delayed copy would bring them back. */
const rememberedAuthorsMax = 2 * roomMembersMax
/** Broadcasts can overtake each other, so those that follow within this time list a newcomer again. */
export const newcomerPeriodMs = 2000

export interface SequenceNumber {
  readonly session: number
  readonly number: number
}

export interface AuthorSession {
  /** Higher for the sessions that we take to be newer. */
  rank: number
  /** When the member table listed the session or we last asked for a proof. Infinity until then. */
  announcedMs: number
  readonly seen: DedupWindow
  /** Broadcasts from this number on are fresh. Infinity until one is proven to be. */
  freshFrom: number
  /** The highest number so far. */
  latest: number
  /** Profiles below this number have been superseded. */
  profileFrom: number
}

const isProven = ({ freshFrom, announcedMs }: AuthorSession): boolean => Math.min(freshFrom, announcedMs) < Infinity

export class AuthorSessions {
  /** Both levels are ordered from least to most recently heard. */
  readonly #authors = new Map<PeerId, Map<number, AuthorSession>>()
  /** The authors whose current session our broadcasts list, and until when. The period starts with the first broadcast. */
  readonly #newcomers = new Map<PeerId, number>()
  #nextRank = 0

  hasSeen(author: PeerId, { session, number }: SequenceNumber): boolean {
    return this.#authors.get(author)?.get(session)?.seen.has(number) === true
  }

  /** Returns the session, and marks it as the most recently heard. Replayed sessions cannot evict a proven one. */
  touch(author: PeerId, session: number): AuthorSession {
    const sessions = this.#authors.get(author) ?? new Map<number, AuthorSession>()
    const state = sessions.get(session) ?? {
      rank: this.#nextRank++,
      announcedMs: Infinity,
      seen: new DedupWindow(),
      freshFrom: Infinity,
      latest: 0,
      profileFrom: 0,
    }
    setAsLatest(this.#authors, author, sessions, rememberedAuthorsMax)
    setAsLatest(sessions, session, state, sessionsPerAuthorMax, other => isProven(sessions.get(other)!))
    return state
  }

  /** The author's newest proven session. */
  currentSessionOf(author: PeerId): number | undefined {
    const proven = [...(this.#authors.get(author) ?? [])].filter(([, state]) => isProven(state))
    return proven.sort(([, a], [, b]) => a.rank - b.rank).at(-1)?.[0]
  }

  /** Announcements arrive in the order of their incarnations, which overrides the order in which sessions were heard. */
  announced(author: PeerId, session: number, nowMs: number): AuthorSession {
    const state = this.touch(author, session)
    const others = [...this.#authors.get(author)!.values()]
    if (others.some(({ rank, announcedMs }) => announcedMs < Infinity && rank > state.rank))
      state.rank = this.#nextRank++
    if (state.announcedMs === Infinity) this.addNewcomer(author)
    state.announcedMs = Math.min(state.announcedMs, nowMs)
    return state
  }

  addNewcomer(author: PeerId): void {
    setAsLatest(this.#newcomers, author, Infinity, rememberedAuthorsMax)
  }

  /** Call this when any member may have missed the broadcasts that listed it. */
  addAllAsNewcomers(): void {
    for (const author of this.#authors.keys()) this.addNewcomer(author)
  }

  /** The sessions to list in the broadcast that is about to be sent. */
  takeNewcomers(nowMs: number, isPresent: (author: PeerId) => boolean): number[] {
    for (const [author, untilMs] of this.#newcomers)
      if (untilMs < nowMs || !isPresent(author)) this.#newcomers.delete(author)
      else if (untilMs === Infinity) this.#newcomers.set(author, nowMs + newcomerPeriodMs)
    return [...this.#newcomers.keys()].flatMap(author => this.currentSessionOf(author) ?? []).slice(-roomMembersMax)
  }
}
