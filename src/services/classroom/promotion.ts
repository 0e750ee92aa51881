// Turns the audience into peers. One version of the roster lists them all, so every student computes its final neighbors at
// once, and no connection is opened only to be replaced.

import type { PeerId } from '../../engine/core/ids.ts'
import type { ClassSession } from './class-session.ts'

/** Latecomers are promoted together, because every peer downloads each version of the roster. */
const promotionIntervalMs = 1500

export class Promotion {
  readonly #session: ClassSession
  #promotedMs = Number.NEGATIVE_INFINITY

  constructor(session: ClassSession) {
    this.#session = session
  }

  /** Call this periodically. With no groups, the students form a single one, which keeps the instructor out of their gossip. */
  advance(activityGroups: readonly (readonly PeerId[])[]): void {
    if (performance.now() - this.#promotedMs < promotionIntervalMs) return
    const { roster, students, lesson } = this.#session
    const listed = roster.members.filter(({ id }) => !lesson.instructors.includes(id))
    const groups =
      activityGroups.length > 0 ? activityGroups : [[...new Set([...listed.map(({ id }) => id), ...students])]]
    // A peer that belongs to no group would connect to everyone.
    const grouped = new Set(groups.flat())
    const peers = new Set(listed.filter(({ isAudience }) => !isAudience).map(({ id }) => id))
    const promoted = new Set(students.filter(student => grouped.has(student) && !peers.has(student)))
    if (promoted.size > 0) this.#promotedMs = performance.now()
    this.#session.setPeers(student => grouped.has(student) && (peers.has(student) || promoted.has(student)), groups)
  }
}
