// An activity is one of the six live demos. Its model runs one peer's node, offers that peer's actions and produces a small
// report, from which an overview draws the whole swarm.

import type { Schema } from '../../engine/core/schema.ts'
import type { RoomWithServices } from '../join-room.ts'

export interface ActivityModel<Report> {
  /** Validates and bounds the reports of other peers. */
  readonly reportSchema: Schema<Report>
  /** What an overview needs to know about this peer. A peer can lie about itself, but not on behalf of another. */
  readonly report: Report
  /** Tells instances of one activity apart, such as votes on different questions. By default, it is the activity's kind. */
  readonly instance?: string
}

export interface ModelOptions {
  readonly room: RoomWithServices
  /** Only the members that open an activity with the same group take part in it. Empty for a page's whole swarm. */
  readonly group: string
  /** Every member of the room takes part, as in a class, so nobody has to announce that. */
  readonly includesEveryone?: boolean
  /** Closes the model. */
  readonly signal: AbortSignal
  /** Called whenever the report, or anything else that a card shows, may have changed. */
  onChange(): void
}

/** Names a channel, a record topic or a run, so that the groups of one room do not meet. */
export const nameInGroup = (name: string, group: string): string => (group === '' ? name : `${name} ${group}`)
