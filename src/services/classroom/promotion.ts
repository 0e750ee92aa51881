// Turns the audience into peers a few at a time. Each new peer opens about eight connections, and a lecture hall that did so
// all at once would swamp the relay until the handshakes time out.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Room } from '../../network/room/room.ts'
import type { ClassSession } from './class-session.ts'

const batchSizeMin = 8
/** Every batch is a new version of the roster, which all peers download. */
const batchCount = 8
const batchIntervalMs = 1500
/** The next batch waits until this one has reconnected to the instructor, but no longer than this. */
const batchTimeoutMs = 10_000

export class Promotion {
  readonly #room: Room
  readonly #session: ClassSession
  #batch: readonly PeerId[] = []
  #changedMs = Number.NEGATIVE_INFINITY

  constructor(room: Room, session: ClassSession) {
    this.#room = room
    this.#session = session
  }

  /** Call this periodically. With no groups, the students form a single one, which keeps the instructor out of their gossip. */
  advance(activityGroups: readonly (readonly PeerId[])[]): void {
    const { roster, students, lesson } = this.#session
    const waitedMs = performance.now() - this.#changedMs
    const isReconnecting = this.#batch.some(student => !this.#room.peers.has(student))
    if (waitedMs < (isReconnecting ? batchTimeoutMs : batchIntervalMs)) return
    const listed = roster.members.filter(({ id }) => !lesson.instructors.includes(id))
    const groups =
      activityGroups.length > 0 ? activityGroups : [[...new Set([...listed.map(({ id }) => id), ...students])]]
    const peers = new Set(listed.filter(({ isAudience }) => !isAudience).map(({ id }) => id))
    const isPresent = new Set(students)
    const waiting = groups.flat().filter(student => isPresent.has(student) && !peers.has(student))
    this.#batch = waiting.slice(0, Math.max(batchSizeMin, Math.ceil(students.length / batchCount)))
    if (this.#batch.length > 0) this.#changedMs = performance.now()
    // A peer that belongs to no group would connect to everyone.
    const grouped = new Set(groups.flat())
    this.#session.setPeers(
      student => grouped.has(student) && (peers.has(student) || this.#batch.includes(student)),
      groups,
    )
  }
}
