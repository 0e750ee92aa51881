// Runs a model for each of a host's peers, and gathers the reports of everyone else.

import type { PeerId } from '../../engine/core/ids.ts'
import type { ActivityModel, ModelOptions } from './activity-model.ts'
import type { ActivityHost, HostedPeer } from './host.ts'
import { ReportExchange } from './report-exchange.ts'

/** A report usually describes messages that are still in flight, and should not compete with them. */
const reportIntervalMs = 100
/** The reports of peers that have left still explain past events, until this many newer authors have displaced them. */
const authorsMax = 256

interface HostedPeersOptions<Model> extends Pick<ModelOptions, 'signal' | 'onChange'> {
  kind(): string
  openModel(options: ModelOptions, peer: HostedPeer): Promise<Model>
}

interface Slot<Model, Report> {
  readonly closed: AbortController
  model?: Model
  exchange?: ReportExchange<Report>
  error?: unknown
}

export class HostedPeers<Model extends ActivityModel<Report>, Report> {
  readonly #host: ActivityHost
  readonly #options: HostedPeersOptions<Model>
  readonly #slots = new Map<HostedPeer, Slot<Model, Report>>()
  readonly #received = new Map<PeerId, Report>()
  #showsOverview = false

  constructor(host: ActivityHost, options: HostedPeersOptions<Model>) {
    this.#host = host
    this.#options = options
    options.signal.addEventListener('abort', () => {
      for (const { closed } of this.#slots.values()) closed.abort()
      this.#slots.clear()
    })
  }

  /** The models that have opened so far, the visitor's first. */
  get models(): ReadonlyMap<HostedPeer, Model> {
    return new Map(
      this.#host.peers.flatMap(peer => {
        const model = this.#slots.get(peer)?.model
        return model === undefined ? [] : [[peer, model]]
      }),
    )
  }

  /** The latest report of every peer, including those that are offline or have left. */
  get reports(): ReadonlyMap<PeerId, Report> {
    return new Map([...this.#received, ...[...this.models].map(([{ id }, { report }]) => [id, report] as const)])
  }

  /** Why the peer's model could not be opened. */
  errorOf(peer: HostedPeer): unknown {
    return this.#slots.get(peer)?.error
  }

  /** Peers elsewhere send their reports only while this is true. */
  setShowsOverview(showsOverview: boolean): void {
    this.#showsOverview = showsOverview
    if (!showsOverview) this.#received.clear() // They would go out of date.
    this.#chooseWatcher()
  }

  /** A crashed peer has no model. It gets a new one when it restarts, as after a reload. */
  followHost(): void {
    const peers = this.#host.peers.filter(({ id }) => !this.#host.faults?.active.isCrashed(id))
    for (const [peer, { closed, model }] of this.#slots) {
      if (peers.includes(peer)) continue
      if (model !== undefined) this.#keep(peer.id, model.report)
      this.#slots.delete(peer)
      closed.abort()
    }
    for (const peer of peers) if (!this.#slots.has(peer)) void this.#open(peer)
    this.#chooseWatcher()
  }

  /** One peer receives the reports for the whole page. They travel on the parent room, so no fault stops them. */
  #chooseWatcher(): void {
    const [watcher] = this.models.keys()
    for (const [peer, { exchange }] of this.#slots) exchange?.setWatching(this.#showsOverview && peer === watcher)
  }

  async #open(peer: HostedPeer): Promise<void> {
    const { kind, openModel } = this.#options
    const { faults, includesEveryone, reporting } = this.#host
    const slot: Slot<Model, Report> = { closed: new AbortController() }
    const { signal } = slot.closed
    const onChange = () => {
      slot.exchange?.reportChanged()
      this.#options.onChange()
    }
    this.#slots.set(peer, slot)
    try {
      const model = await openModel({ room: peer.subroom, faults, includesEveryone, signal, onChange }, peer)
      signal.throwIfAborted()
      slot.exchange = new ReportExchange(peer.room, model, {
        ...(reporting ?? { name: model.instance ?? kind(), intervalMs: reportIntervalMs }),
        signal,
        isLocal: id => this.#host.peers.some(local => local.id === id),
        onReport: (author, report) => {
          this.#keep(author, report)
          this.#options.onChange()
        },
      })
      slot.model = model
      this.#chooseWatcher()
    } catch (error) {
      if (signal.aborted) return
      console.error(error)
      slot.error = error
    }
    this.#options.onChange()
  }

  #keep(author: PeerId, report: Report): void {
    this.#received.delete(author)
    this.#received.set(author, report)
    if (this.#received.size > authorsMax) this.#received.delete(this.#received.keys().next().value!)
  }
}
