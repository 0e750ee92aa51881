// An activity is one of the six live demos. Its model runs one peer's node, offers that peer's actions and produces a small
// report, from which an overview draws the whole swarm.

import type { Schema } from '../../engine/core/schema.ts'
import type { RoomLike } from '../../network/room/room-like.ts'
import type { SwarmFaults } from '../page/swarm-faults.ts'

export interface ActivityModel<Report> {
  /** Validates and bounds the reports of other peers. */
  readonly reportSchema: Schema<Report>
  /** What an overview needs to know about this peer. A peer can lie about itself, but not on behalf of another. */
  readonly report: Report
  /** Tells instances of one activity apart, such as votes on different questions. By default, it is the activity's kind. */
  readonly instance?: string
}

export interface ModelOptions {
  /** A subroom: the page's swarm, or a group in a class. */
  readonly room: RoomLike
  /** Absent in a class, where the instructor injects the faults. */
  readonly faults?: Pick<SwarmFaults, 'active' | 'subscribe'> | undefined
  /** Every member of the room takes part, as in a class, so nobody has to announce that. */
  readonly includesEveryone?: boolean | undefined
  /** Closes the model. */
  readonly signal: AbortSignal
  /** Called whenever the report, or anything else that a card shows, may have changed. */
  onChange(): void
}
