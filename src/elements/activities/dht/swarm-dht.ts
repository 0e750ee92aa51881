// The <swarm-dht> element. It follows the latest put or get of any peer, and shows the table from that key's point of view.

import { html, nothing } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { ModelOptions } from '../../../services/activities/activity-model.ts'
import type { DhtModel } from '../../../services/activities/dht/dht-model.ts'
import { type DhtOperation, type DhtReport, replicaCount } from '../../../services/activities/dht/report.ts'
import type { LocalPeer } from '../../../services/page/swarm-members.ts'
import { ActivityElement } from '../frame/activity-element.ts'
import type { Experiment } from '../frame/experiments.ts'
import { Replay } from '../frame/replay.ts'
import type { Card, CardContext, Content, Size } from '../frame/scene.ts'
import { captionOf } from './captions.ts'
import { renderDhtCard, renderInternals } from './card.ts'
import { renderDhtOverview } from './overview.ts'
import { chooseKey, chooseReader, peersForTwoHops, type Tables } from './plan.ts'
import { type Focus, onlinePeersOf, type Step, type Story, storyOf } from './story.ts'
import { dhtStyles } from './styles.ts'

/**
 * A Kademlia distributed hash table among the page's swarm. It shows the tree of IDs, XOR distances, replicas and each lookup's hops.
 *
 * @tag swarm-dht
 * @csspart caption
 * @csspart card
 * @csspart frame
 * @csspart menu
 * @csspart next
 * @csspart overview
 * @csspart panel
 * @csspart status
 */
export class SwarmDht extends ActivityElement<DhtModel, DhtReport> {
  static override readonly styles = [ActivityElement.styles, dhtStyles]

  protected readonly kind = 'dht'
  protected readonly lab = 'kademlia'
  protected override readonly terms = ['dht', 'xor-distance', 'bucket', 'hop', 'replica']
  readonly #replay = new Replay<Step>(() => this.requestUpdate())
  /** When each peer's latest known operation ended. */
  readonly #seen = new Map<PeerId, number>()
  #focus: Focus | null = null
  /** Set before every redraw. */
  #story!: Story
  /** Null while the card follows the experiments. */
  #chosenMode: DhtOperation['type'] | null = null

  protected titleText(): string {
    return this.t('DHT lookup')
  }

  protected async openModel(options: ModelOptions): Promise<DhtModel> {
    const { DhtModel } = await import('../../../services/activities/dht/dht-model.ts')
    options.signal.throwIfAborted()
    return new DhtModel(options)
  }

  protected override sceneChanged(): void {
    this.#followLatestOperation()
    this.#story = storyOf(this.scene, this.#focus ?? chooseKey(this.#tables).key)
    const { steps } = this.#story
    this.#replay.follow(JSON.stringify([this.#focus?.operation.endedAtMs, steps]), steps)
  }

  /** Clocks differ between devices, so a new operation on this page wins even if another seems to be later. */
  #followLatestOperation(): void {
    for (const [caller, { operation }] of this.scene.reports) {
      if (operation === null || this.#seen.get(caller) === operation.endedAtMs) continue
      this.#seen.set(caller, operation.endedAtMs)
      const isLater = operation.endedAtMs >= (this.#focus?.operation.endedAtMs ?? 0)
      if (isLater || this.#localPeer(caller) !== undefined) this.#focus = { caller, operation }
    }
  }

  protected renderOverview(size: Size): Content {
    return renderDhtOverview(this.scene, size, this.#story, this.#replay)
  }

  protected renderCard(model: DhtModel, context: CardContext): Card {
    return renderDhtCard(model, context, {
      mode: this.#chosenMode ?? (this.#focus === null ? 'put' : 'get'),
      key: this.#story.key,
      chooseMode: mode => {
        this.#chosenMode = mode
        this.requestUpdate()
      },
      showInternals: this.#showInternals,
    })
  }

  protected override renderSetting(): Content {
    return html`<span class="quiet">${this.t('{count} replicas per key', { count: replicaCount })}</span>`
  }

  protected override renderMenu(): Content {
    const { t } = this
    return html`<button type="button" ?disabled=${this.#story.steps.length === 0} @click=${this.#replay.restart}>${t('Replay')}</button>
      <button type="button" @click=${this.#showInternals}>${t('K-buckets and stored keys')}</button>`
  }

  protected caption(): string {
    return captionOf(this.#story, this.#replay.isPlaying, this.scene)
  }

  protected nextExperiment(): Experiment {
    const { label, run } = this.#suggestion()
    const isBusy = this.#replay.isPlaying || [...this.models.values()].some(({ isBusy }) => isBusy)
    return { label, run: isBusy ? undefined : run }
  }

  /** Store a value, look it up, take a holder offline, look it up again, and bring the holder back. */
  #suggestion(): Experiment {
    const { t } = this
    const { focus, key, change, holders, missed } = this.#story
    const tables = this.#tables
    const offline = this.swarm!.peers.find(({ isOnline }) => !isOnline)
    const reader = chooseReader(tables, key)
    const isStored = holders.length > 0 && focus?.operation.value != null
    if (isStored && change?.type === 'lost' && reader !== undefined) {
      const hasAsked = focus.operation.type === 'get' && tables.local.includes(focus.caller)
      return this.#lookUp(hasAsked ? focus.caller : reader, hasAsked ? t('Look it up again') : null)
    }
    if (offline !== undefined) return this.#setOnline(offline, true)
    if (!isStored || reader === undefined) return this.#store(t('Store a value'))
    if (focus.operation.type === 'put') return this.#lookUp(reader, null)
    const candidates = holders.slice(0, replicaCount).flatMap(peer => this.#localPeer(peer) ?? [])
    // The visitor stays online if another holder will do, and the page keeps a peer that can repeat the lookup.
    const holder = candidates.find(({ isVisitor }) => !isVisitor) ?? candidates[0]
    if (missed.length > 0 || holder === undefined || tables.local.length < 2)
      return this.#store(t('Store another value'))
    return this.#setOnline(holder, false)
  }

  /** Adds peers first, if no key would take two hops among the current ones. */
  #store(label: string): Experiment {
    const swarm = this.swarm!
    const needsPeer = () => swarm.canAddPeer && swarm.peers.length < peersForTwoHops && !chooseKey(this.#tables).isIdeal
    const run = async (signal: AbortSignal) => {
      await this.#waitForTables(signal)
      while (needsPeer()) {
        await this.growTo(swarm.peers.length + 1, signal)
        await this.#waitForTables(signal)
      }
      await this.#operate(this.#tables.local[0]!).put(chooseKey(this.#tables).key, this.t('Friday 10:00'))
    }
    return { label: this.isSettled && needsPeer() ? this.t('Add a peer and store a value') : label, run }
  }

  #lookUp(reader: PeerId, label: string | null): Experiment {
    const { t, peers } = this.scene
    const { key } = this.#story
    return {
      label:
        label ?? (peers.isYou(reader) ? t('Look it up') : t('Look it up from {name}', { name: peers.labelOf(reader) })),
      run: () => this.#operate(reader).get(key),
    }
  }

  #setOnline(peer: LocalPeer, isOnline: boolean): Experiment {
    const { label, run } = this.presenceExperiment(peer, isOnline)
    return {
      label,
      run: signal => {
        run!(signal)
        return this.#waitForTables(signal)
      },
    }
  }

  /** Shows the peer's card, where the result of its operation will appear. */
  #operate(id: PeerId): DhtModel {
    const peer = this.#localPeer(id)!
    this.#chosenMode = null
    this.renderRoot.querySelector('form')?.reset()
    this.select(peer)
    return this.models.get(peer)!
  }

  /** Waits until each online node on this page knows which of the others are online. */
  #waitForTables(signal: AbortSignal): Promise<void> {
    const isCurrent = ([self, model]: [LocalPeer, DhtModel]) =>
      !self.isOnline ||
      this.swarm!.peers.every(peer => peer === self || model.peers.includes(peer.id) === peer.isOnline)
    return this.waitFor(() => this.isSettled && [...this.models].every(isCurrent), signal)
  }

  get #tables(): Tables {
    const local = [...this.models.keys()].filter(({ isOnline }) => isOnline).map(({ id }) => id)
    return { reports: this.scene.reports, online: onlinePeersOf(this.scene), local }
  }

  #localPeer(id: PeerId): LocalPeer | undefined {
    return this.swarm?.peers.find(peer => peer.id === id)
  }

  readonly #showInternals = (): void =>
    this.showPanel({
      title: this.t('K-buckets and stored keys'),
      render: () => {
        const model = this.selected && this.models.get(this.selected)
        return model ? renderInternals(model, this.scene) : nothing
      },
    })
}
