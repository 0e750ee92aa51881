// The <swarm-gossip> element. A rumor spreads within milliseconds, so the overview and the caption follow a slow-motion replay.

import { html, nothing, type PropertyDeclarations, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import type { ModelOptions } from '../../../services/activities/activity-model.ts'
import type { GossipModel } from '../../../services/activities/gossip/gossip-model.ts'
import { fanoutMax, type GossipReport, type GossipSettings } from '../../../services/activities/gossip/report.ts'
import type { LocalPeer } from '../../../services/page/swarm-members.ts'
import { ActivityElement } from '../frame/activity-element.ts'
import type { Experiment } from '../frame/experiments.ts'
import { Replay } from '../frame/replay.ts'
import type { Card, CardContext, Size } from '../frame/scene.ts'
import { introCaption, replayCaption, resultCaption } from './captions.ts'
import { gossipCardStyles, renderGossipCard, suggestedRumor } from './card.ts'
import { gossipOverviewStyles, renderGossipOverview } from './overview.ts'
import { type Spread, traceSpread } from './spread.ts'

/**
 * Spreads a rumor through the page's swarm and replays it hop by hop, by rumor mongering or over libp2p's gossipsub.
 *
 * @tag swarm-gossip
 * @csspart caption
 * @csspart card
 * @csspart frame
 * @csspart menu
 * @csspart next
 * @csspart overview
 * @csspart panel
 * @csspart status
 */
export class SwarmGossip extends ActivityElement<GossipModel, GossipReport> {
  static override readonly styles = [ActivityElement.styles, gossipCardStyles, gossipOverviewStyles]
  static override readonly properties: PropertyDeclarations = { autoplay: { type: Boolean } }

  /** Spreads one rumor as soon as a new swarm has connected. */
  declare autoplay: boolean
  protected readonly kind = 'gossip'
  protected readonly lab = 'gossip'
  protected override readonly terms = ['anti-entropy']
  readonly #replay = new Replay<null>(() => this.requestUpdate())
  #spread: Spread | null = null
  #settingsVersion = 0
  /** The newest rumor when the settings changed. Its picture no longer fits them. */
  #outdatedId: string | null = null
  /** The latest rumor that one of this page's peers was offline for. */
  #missedId: string | null = null

  constructor() {
    super()
    this.autoplay = false
  }

  protected override embeddedAttributes(): Record<string, string> {
    return this.autoplay ? { autoplay: '' } : {}
  }

  protected titleText(): string {
    return this.t('Gossip')
  }

  protected async openModel(options: ModelOptions): Promise<GossipModel> {
    const { GossipModel } = await import('../../../services/activities/gossip/gossip-model.ts')
    options.signal.throwIfAborted()
    return new GossipModel(options)
  }

  protected override sceneChanged(): void {
    const spread = traceSpread(this.scene)
    if (this.#settings.version !== this.#settingsVersion) {
      this.#settingsVersion = this.#settings.version
      this.#outdatedId = this.#spread?.id ?? this.#outdatedId
    }
    const shown = spread?.id === this.#outdatedId ? null : spread
    const stepCount = shown === null ? 0 : shown.steps.length + 1
    const added = (count: number) => Array.from({ length: count }, () => null)
    if (shown?.id !== this.#spread?.id) this.#replay.show(added(stepCount))
    else if (stepCount > this.#replay.steps.length) this.#replay.append(added(stepCount - this.#replay.steps.length))
    this.#spread = shown
    if (this.#offlinePeers.some(peer => this.#isOutOfStep(peer))) this.#missedId = spread!.id
    if (this.autoplay && spread === null && this.swarm!.pageRoom?.isNewVisit && this.#isReady) this.#spreadRumor()
  }

  protected renderOverview(size: Size): TemplateResult {
    return renderGossipOverview(this.scene, size, this.#spread, this.#replay)
  }

  protected renderCard(model: GossipModel, context: CardContext): Card {
    return renderGossipCard(model, context)
  }

  protected override renderSetting(): TemplateResult {
    const { t } = this
    const { router, fanout } = this.#settings
    const name = router === 'gossipsub' ? t('Mesh degree') : t('Fanout')
    const step = (sign: string, label: string, next: number) => {
      const isAllowed = next >= 1 && next <= fanoutMax
      return html`<button type="button" class="quiet-button" aria-label=${label} aria-disabled=${!isAllowed}
        @click=${() => isAllowed && this.#configure({ fanout: next })}>${sign}</button>`
    }
    return html`<span aria-hidden="true">${name}</span>
      ${step('−', t('Decrease {setting}', { setting: name }), fanout - 1)}
      <output class="number" aria-label=${name}><b>${fanout}</b></output>
      ${step('+', t('Increase {setting}', { setting: name }), fanout + 1)}`
  }

  protected override renderMenu(): TemplateResult {
    const { t } = this
    const routers = [
      ['rumors', t('Rumor mongering')],
      ['gossipsub', 'libp2p gossipsub'],
    ] as const
    return html`<fieldset aria-label=${t('Protocol')}>
        ${routers.map(
          ([router, name]) =>
            html`<label class="check"><input type="radio" name="router" .checked=${live(router === this.#settings.router)} @change=${() => this.#configure({ router })}>${name}</label>`,
        )}
      </fieldset>
      ${this.#spread === null ? nothing : html`<button type="button" @click=${this.#replay.restart}>${t('Replay')}</button>`}`
  }

  protected caption(): string {
    const { t, peers } = this.scene
    const context = { t, peers, settings: this.#settings }
    if (this.#spread === null) return introCaption(context)
    if (this.#replay.isPlaying) return replayCaption(this.#spread, this.#replay.position, context)
    const offline = this.#offlinePeers
    if (offline.length === 0 || offline.some(peer => this.#isOutOfStep(peer)))
      return resultCaption(this.#spread, context)
    return t('{names} {count, plural, one {is} other {are}} offline, and will not hear the next rumor.', {
      names: peers.listOf(offline.map(({ id }) => id)),
      count: offline.length,
    })
  }

  protected nextExperiment(): Experiment {
    const experiment = this.#chooseExperiment()
    return this.isSettled && !this.#replay.isPlaying ? experiment : { label: experiment.label }
  }

  /** Spread a rumor, take a peer offline, spread another, reconnect the peer, and then compare with gossipsub. */
  #chooseExperiment(): Experiment {
    const { t, peers } = this.scene
    const swarm = this.swarm!
    if (peers.members.length < 2 && swarm.canAddPeer && !swarm.isStarting)
      return { label: t('Add more peers'), run: signal => this.growTo(4, signal) }
    const spread = async (signal: AbortSignal) => {
      await this.waitFor(() => this.#isReady, signal)
      this.#spreadRumor()
    }
    if (this.#spread === null) return { label: t('Spread a rumor'), run: spread }
    const behind = this.#offlinePeers.find(peer => this.#isOutOfStep(peer))
    if (behind !== undefined) return this.presenceExperiment(behind, true)
    if (this.#offlinePeers.length > 0) return { label: t('Spread another rumor'), run: spread }
    const switchTo = (router: GossipSettings['router']) => (signal: AbortSignal) => {
      this.#configure({ router })
      return spread(signal)
    }
    if (this.#settings.router === 'gossipsub') return { label: t('Back to rumor mongering'), run: switchTo('rumors') }
    if (this.#missedId !== this.#spread.id) return this.presenceExperiment(swarm.peers[1] ?? swarm.peers[0]!, false)
    const hasCaughtUp = swarm.peers.every(peer => !this.#isOutOfStep(peer))
    return { label: t('Try gossipsub'), run: hasCaughtUp ? switchTo('gossipsub') : undefined }
  }

  get #settings(): GossipSettings {
    const all = [...this.models.values()].map(({ settings }) => settings)
    return all.reduce((newest, settings) => (settings.version > newest.version ? settings : newest))
  }

  get #offlinePeers(): LocalPeer[] {
    return [...this.models.keys()].filter(({ isOnline }) => !isOnline)
  }

  /** Whether the peers that are online have found each other, and have a mesh if they need one. */
  get #isReady(): boolean {
    const online = [...this.models].filter(([{ isOnline }]) => isOnline).map(([, model]) => model)
    const hasMesh = ({ report: { mesh }, neighbors, error }: GossipModel) =>
      mesh === null || error !== null || mesh.length >= Math.min(neighbors.length, this.#settings.fanout - 1 || 1)
    return this.isSettled && online.every(model => model.neighbors.length >= online.length - 1 && hasMesh(model))
  }

  /** Whether the peer has missed the newest rumor, or has one that it could not pass on. */
  #isOutOfStep({ id }: LocalPeer): boolean {
    const holders = this.#spread?.holders
    return holders !== undefined && (!holders.has(id) || (holders.size === 1 && !this.scene.peers.get(id)?.isOnline))
  }

  #spreadRumor(): void {
    const models = [...this.models]
    const [, model] = models.find(([{ isOnline }]) => isOnline) ?? models[0]!
    void model.send(suggestedRumor(model, this.t))
    this.requestUpdate()
  }

  /** The controls belong to the page, so they also apply to its peers that are offline. */
  #configure(changes: Partial<GossipSettings>): void {
    const [first, ...others] = this.models.values()
    first!.configure({ ...this.#settings, ...changes })
    for (const model of others) model.adopt(first!.settings)
    this.requestUpdate()
  }
}
