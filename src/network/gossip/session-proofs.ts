// Proofs that a broadcast is no repetition: any member can pass on what another one has signed earlier, also to newcomers. Each
// session has a random number, and authors list those that they have heard. So a message that lists the receiver's session was
// written after the receiver joined, and later ones of the same author were, too.

import type { PeerId } from '../../engine/core/ids.ts'
import { AuthorSessions } from './author-sessions.ts'
import type { SequenceNumber } from './dedup-window.ts'

interface HeardSession {
  readonly sinceMs: number
  /** Broadcasts from this number on are new. */
  newFrom: number
  /** The highest numbers so far: of all broadcasts, and of those with the author's presence. */
  latest: number
  latestProfile: number
}

export class SessionProofs {
  readonly #sessions: AuthorSessions<HeardSession>

  constructor(isPresent: (author: PeerId) => boolean) {
    this.#sessions = new AuthorSessions(isPresent)
  }

  /** To be called with each broadcast; `isProof` if the author must have written it since this peer joined. */
  add(author: PeerId, message: SequenceNumber, isProof: boolean, nowMs: number): void {
    const { session, number } = message
    const heard = this.#sessions.get(author, session) ?? {
      sinceMs: nowMs,
      newFrom: Infinity,
      latest: 0,
      latestProfile: 0,
    }
    this.#sessions.setAsLatest(author, session, heard, other => this.isProven(author, other))
    if (isProof) heard.newFrom = Math.min(heard.newFrom, number)
    heard.latest = Math.max(heard.latest, number)
    if ('presence' in message) heard.latestProfile = Math.max(heard.latestProfile, number)
  }

  /** Whether a later broadcast has arrived before this one, which then does not show that its author is still present. */
  isOvertaken(author: PeerId, { session, number }: SequenceNumber): boolean {
    return number < (this.#sessions.get(author, session)?.latest ?? 0)
  }

  /** Whether it is a heartbeat whose name and presence a later one has replaced. */
  isOutdated(author: PeerId, message: SequenceNumber): boolean {
    const latestProfile = this.#sessions.get(author, message.session)?.latestProfile ?? 0
    return 'presence' in message && message.number < latestProfile
  }

  isNew(author: PeerId, { session, number }: SequenceNumber): boolean {
    return number >= (this.#sessions.get(author, session)?.newFrom ?? Number.POSITIVE_INFINITY)
  }

  /** Whether the session has run since this peer joined. Others can be repetitions, and must not replace it. */
  isProven(author: PeerId, session: number): boolean {
    return this.isNew(author, { session, number: Number.MAX_VALUE })
  }

  /** Of the proven sessions of the author, the one that was first heard last. */
  currentSessionOf(author: PeerId): number | undefined {
    const proven = [...(this.#sessions.byAuthor.get(author) ?? [])].filter(([, { newFrom }]) => newFrom < Infinity)
    return proven.sort(([, a], [, b]) => a.sinceMs - b.sinceMs).at(-1)?.[0]
  }

  /**
   * The sessions that were first heard since then: all of an author, as the one heard last can be a repetition. At most `countMax`:
   * rather those of authors that are reachable, as the owner of ids that have left can still sign for them, and then the latest of each.
   */
  sessionsSince(sinceMs: number, countMax: number, isReachable: (author: PeerId) => boolean): number[] {
    const all = [...this.#sessionsOf(author => !isReachable(author)), ...this.#sessionsOf(isReachable)]
    return all.flatMap(([session, heard]) => (heard.sinceMs >= sinceMs ? [session] : [])).slice(-countMax)
  }

  /** The latest session of each author comes after the earlier ones of all. */
  #sessionsOf(isIncluded: (author: PeerId) => boolean): [number, HeardSession][] {
    const authors = [...this.#sessions.byAuthor]
      .filter(([author]) => isIncluded(author))
      .map(([, sessions]) => [...sessions])
    return [...authors.flatMap(sessions => sessions.slice(0, -1)), ...authors.map(sessions => sessions.at(-1)!)]
  }
}
