// An activity is one of the six live demos. Its model runs one peer's node, offers that peer's actions and produces a small
// report, from which an overview draws the whole swarm.

import type { Schema } from '../../engine/core/schema.ts'
import type { ActiveFaults, SubroomFault } from '../../network/app/subroom/active-faults.ts'
import type { RoomLike } from '../../network/room/room-like.ts'

export interface ActivityModel<Report> {
  /** Validates and bounds the reports of other peers. */
  readonly reportSchema: Schema<Report>
  /** What an overview needs to know about this peer. A peer can lie about itself, but not on behalf of another. */
  readonly report: Report
  /** Tells instances of one activity apart, such as votes on different questions. By default, it is the activity's kind. */
  readonly instance?: string
}

export interface FaultControls {
  readonly active: ActiveFaults
  /** Returns false if this peer may not inject it. */
  inject(fault: SubroomFault): boolean
  subscribe(listener: () => void): () => void
}

export interface ModelOptions {
  /** A subroom: the page's swarm, or a group in a class. */
  readonly room: RoomLike
  /** Absent in a class, where the instructor injects the faults. */
  readonly faults?: FaultControls
  /** Every member of the room takes part, as in a class, so nobody has to announce that. */
  readonly includesEveryone?: boolean
  /** Closes the model. */
  readonly signal: AbortSignal
  /** Called whenever the report, or anything else that a card shows, may have changed. */
  onChange(): void
}
