// Tracks who has joined a class, in order of arrival, and who has left. The list never leaves the instructor's page.

import type { PeerId } from '../../engine/core/ids.ts'
import type { RoomPeer } from '../../network/room/room.ts'
import { listedMax } from '../../network/room/roster/roster-state.ts'
import type { Lesson } from './lesson.ts'
import { type ClassWords, generatedNameOf, studentNameOf, studentsWithTakenNames } from './student-names.ts'

export const seatsMax = listedMax

export interface Seat {
  readonly student: PeerId
  readonly name: string
  /** Like all times in a class, this uses the instructor's clock. */
  readonly joinedMs: number
  /** Null while the student is here. */
  readonly leftMs: number | null
  /** The last known connection, or null if the student has not been seen since this page loaded. */
  readonly peer: RoomPeer | null
}

export const isReconnecting = ({ leftMs, peer }: Seat): boolean => leftMs === null && peer?.isReachable === false

export const isPresent = (seat: Seat): boolean => seat.leftMs === null && !isReconnecting(seat)

export class Attendance {
  readonly #seats = new Map<PeerId, Seat>()
  /** The names that students have chosen, with the earliest choice first. */
  readonly #claims = new Map<PeerId, string>()

  /** Seats restored after a reload keep their order and times. Chosen names return as the students reconnect. */
  constructor(earlier: readonly Pick<Seat, 'student' | 'joinedMs' | 'leftMs'>[] = []) {
    for (const seat of earlier) this.#seats.set(seat.student, { ...seat, name: '', peer: null })
  }

  get all(): readonly Seat[] {
    return [...this.#seats.values()]
  }

  /** The students who can take part right now. A student who is reconnecting is not among them, but has not left either. */
  get present(): readonly Seat[] {
    return this.all.filter(isPresent)
  }

  /** The lesson's `replacedNames`. An absent student holds no name, since they may be back on another device. */
  replacedNames(lesson: Lesson, { reserved, nameStems }: ClassWords): Lesson['replacedNames'] {
    const present = new Set(this.present.map(({ student }) => student))
    const claims = [...this.#claims].filter(([student]) => present.has(student))
    return studentsWithTakenNames(lesson, claims, reserved).map(student => ({
      student,
      name: generatedNameOf(nameStems, student),
    }))
  }

  /** When there are too many seats, drops those that have been empty longest. */
  update(peers: ReadonlyMap<PeerId, RoomPeer>, lesson: Lesson, nowMs: number): void {
    const { instructors } = lesson
    for (const page of instructors) this.#seats.delete(page)
    for (const [student, seat] of this.#seats)
      if (seat.leftMs === null && !peers.has(student)) this.#seats.set(student, { ...seat, leftMs: nowMs })
    for (const [student, peer] of peers) {
      if (instructors.includes(student)) continue
      if (this.#claims.get(student) !== peer.name) this.#claims.delete(student)
      this.#claims.set(student, peer.name)
      const { joinedMs = nowMs } = this.#seats.get(student) ?? {}
      this.#seats.set(student, { student, name: '', joinedMs, leftMs: null, peer })
    }
    for (const [student, seat] of this.#seats)
      this.#seats.set(student, { ...seat, name: studentNameOf(lesson, student, seat.peer?.name) })
    const left = this.all.filter(({ leftMs }) => leftMs !== null).sort((one, other) => one.leftMs! - other.leftMs!)
    for (const { student } of left.slice(0, Math.max(0, this.#seats.size - seatsMax))) {
      this.#seats.delete(student)
      this.#claims.delete(student)
    }
  }
}
