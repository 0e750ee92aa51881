// Shares each participant's latest main action with the rest of a live lab, so that they can tell why the cluster changed.

import { enumOf, type Infer, peer, record, uint } from '../../engine/core/schema.ts'
import type { Room } from '../../network/room/room.ts'
import { runIdSchema } from '../cluster/manifest.ts'

const report = record({
  /** An index into the lab's `mainActions`. Each page words the report in its own language. */
  action: uint,
  /** A toggle's button may have undone its fault instead. */
  step: enumOf('perform', 'heal', 'restart', 'resume'),
  /** The node that got the request or the fault. It means nothing for a network fault. */
  node: peer,
  outcome: enumOf('waiting', 'answered', 'refused', 'unknown', 'injected'),
})
export type ActionReport = Infer<typeof report>

const entry = record({ runId: runIdSchema, version: uint, report })
const shownMax = 3

export class ActionFeed {
  readonly #room: Room
  readonly #records
  readonly #currentRunId: () => string

  constructor(room: Room, lab: string, currentRunId: () => string) {
    this.#room = room
    this.#records = room.records(`actions ${lab}`, entry)
    this.#currentRunId = currentRunId
  }

  /** The other participants' latest actions in the current run, newest first. */
  get ofOthers() {
    return [...this.#records.all]
      .filter(([author, { runId }]) => author !== this.#room.self && runId === this.#currentRunId())
      .sort(([, left], [, right]) => right.version - left.version)
      .slice(0, shownMax)
      .map(([author, { report }]) => ({ author, ...report }))
  }

  publish(report: ActionReport): void {
    const latest = Math.max(0, ...[...this.#records.all.values()].map(({ version }) => version))
    this.#records.publish({ runId: this.#currentRunId(), version: Math.min(latest + 1, 2 ** 32), report })
  }

  subscribe(listener: () => void): () => void {
    return this.#records.subscribe(listener)
  }
}
