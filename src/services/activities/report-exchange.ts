// Carries one peer's reports to the peers that show the overview, and to no others. Such a peer announces itself in a record.

import type { PeerId } from '../../engine/core/ids.ts'
import { nullable, uint } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { startTimeout } from '../../network/base/async/unthrottled-timers.ts'
import { randomInteger } from '../../network/base/identity/random-id.ts'
import type { Room } from '../../network/room/room.ts'
import { reachablePeers, watchReachability } from '../reachability.ts'
import type { ActivityModel } from './activity-model.ts'

export interface ReportExchangeOptions<Report> {
  /** The same for all peers of one activity and group. */
  readonly name: string
  readonly signal: AbortSignal
  /** A watcher gets at most one report in this time. */
  readonly intervalMs: number
  /** Whether the peer runs on this page, where it can read the model directly. */
  isLocal(peer: PeerId): boolean
  onReport(author: PeerId, report: Report): void
}

/** A peer that only watches has no report of its own. */
type Reporter<Report> = Pick<ActivityModel<Report>, 'reportSchema'> & { readonly report?: Report }

export class ReportExchange<Report> {
  readonly #room: Room
  readonly #model: Reporter<Report>
  readonly #options: ReportExchangeOptions<Report>
  readonly #channel
  /** A watcher publishes a random number, so that it gets the reports again after a reload. */
  readonly #watchers
  readonly #sent = new Map<PeerId, Report>()
  #isWatching = false
  #cancelSending: (() => void) | null = null

  constructor(room: Room, model: Reporter<Report>, options: ReportExchangeOptions<Report>) {
    this.#room = room
    this.#model = model
    this.#options = options
    this.#watchers = room.records(`${options.name} watcher`, nullable(uint))
    this.#channel = room.channel(`${options.name} reports`, {
      message: model.reportSchema,
      mayBeBroadcast: () => false,
      isTransient: () => true,
      reportsUndelivered: false,
      inspection: { isUpkeep: true },
    })
    const sendAgain = (peer: PeerId) => {
      this.#sent.delete(peer)
      this.reportChanged()
    }
    const stops = [
      this.#channel.onMessage((author, report) => this.#isWatching && options.onReport(author, report)),
      this.#watchers.subscribe(sendAgain),
      watchReachability(room, sendAgain),
    ]
    options.signal.addEventListener('abort', () => {
      for (const stop of stops) stop()
      this.#cancelSending?.()
      this.setWatching(false)
    })
    this.reportChanged()
  }

  /** Asks the other peers for their reports, or tells them to stop. */
  setWatching(isWatching: boolean): void {
    if (isWatching === this.#isWatching || this.#room.signal.aborted) return
    this.#isWatching = isWatching
    this.#watchers.publish(isWatching ? randomInteger(30) : null)
  }

  reportChanged(): void {
    if (this.#cancelSending !== null || this.#options.signal.aborted || this.#recipients.length === 0) return
    this.#cancelSending = startTimeout(this.#options.intervalMs, () => {
      this.#cancelSending = null
      this.#send()
    })
  }

  get #recipients(): PeerId[] {
    return reachablePeers(this.#room).filter(id => this.#watchers.get(id) != null && !this.#options.isLocal(id))
  }

  #send(): void {
    if (this.#room.signal.aborted) return
    const { report } = this.#model
    if (report === undefined) return
    for (const watcher of this.#recipients) {
      if (this.#sent.has(watcher) && deepEqual(this.#sent.get(watcher), report)) continue
      this.#sent.set(watcher, report)
      this.#channel.send(watcher, report).catch(error => {
        this.#sent.delete(watcher)
        console.warn(error)
      })
    }
  }
}
