// The base class of the six activities. It draws the frame: a top bar, the overview, one peer's card, and a caption next to a
// button that performs the next experiment. A subclass supplies the model and those parts.

import {
  type CSSResultGroup,
  html,
  LitElement,
  nothing,
  type PropertyDeclarations,
  type PropertyValues,
  type TemplateResult,
} from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { Translator } from '../../../locales/translator.ts'
import type { ActivityModel, ModelOptions } from '../../../services/activities/activity-model.ts'
import { PageActivity } from '../../../services/activities/page-activity.ts'
import type { RoomWithServices } from '../../../services/join-room.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import type { LocalPeer, SwarmMember } from '../../../services/page/swarm-members.ts'
import { loadElement } from '../../element-loaders.ts'
import { openEmbedDialog } from '../../embed/embed-button.ts'
import { withTerms } from '../../lab/glossary/with-terms.ts'
import { invitationStyles, renderPublicServerConsent } from '../../room/invitation-view.ts'
import { joinErrorText } from '../../room/join-error.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { siteUrl } from '../../shared/site-url.ts'
import { textAttribute } from '../../shared/text-attribute.ts'
import { VisibilityController } from '../../shared/visibility-controller.ts'
import { renderConnections } from './connections.ts'
import { type Experiment, ExperimentRunner } from './experiments.ts'
import { type Notice, Notices } from './notices.ts'
import { PageSwarmController } from './page-swarm-controller.ts'
import { renderChips, renderPresence } from './peer-controls.ts'
import { type Card, type CardContext, type Content, PeerDirectory, type Scene, type Size } from './scene.ts'
import { frameStyles } from './styles.ts'
import { type Panel, TopBar } from './top-bar.ts'

/** One message makes every peer on the page change within a few milliseconds. They share a redraw. */
const redrawIntervalMs = 100
/** Narrower frames have no room for a setting in the top bar. */
const wideFrameMin = 600

/** The elements that have a swarm, whether they run their activity or wait for a copy of it to stop. */
const attached = new Set<ActivityElement<any, any>>()
/** A departure is news only once, so the first activity that shows it is the only one. */
const departureReporters = new WeakMap<SwarmMember, ActivityElement<any, any>>()

export abstract class ActivityElement<Model extends ActivityModel<Report>, Report> extends LitElement {
  static override readonly styles: CSSResultGroup = [baseStyles, invitationStyles, frameStyles]
  static override readonly properties: PropertyDeclarations = {
    room: textAttribute,
    peers: { type: Number },
    joinedRoom: { attribute: false },
    noInvite: { type: Boolean, attribute: 'no-invite' },
  }

  /** Puts all visitors with the same room name into one swarm. By default, the swarm is private to the browser. */
  declare room: string
  /** How many peers a new private swarm starts with, from 1 to 12. Defaults to 4. The first activity to load sets it for the page. */
  declare peers: number | null
  /** A room from `joinRoom` to use instead of the page's swarm. */
  declare joinedRoom: RoomWithServices | null
  /** Hides the Invite button. Use it if the page has its own `<swarm-invite>`. */
  declare noInvite: boolean
  /** Identifies the activity to the other members. The tag is `swarm-KIND`. */
  protected abstract readonly kind: string
  /** The lab that explains the protocol. */
  protected abstract readonly lab: string
  /** IDs of the glossary terms that captions explain. */
  protected readonly terms: readonly string[] = []
  protected readonly language = new LocalizeController(this)
  readonly #connection = new PageSwarmController(this, this.language, () => this.#followSwarm())
  readonly #experiments = new ExperimentRunner(this)
  readonly #topBar = new TopBar(this)
  readonly #notices = new Notices(() => this.requestUpdate())
  readonly #visibility = new VisibilityController(this)
  readonly #resizeObserver = new ResizeObserver(() => this.#measure())
  #activity: PageActivity<Model, Report> | null = null
  /** The `instance` that `#activity` was opened for. */
  #openedInstance = ''
  #scene: Scene<Report> | null = null
  #selected: LocalPeer | null = null
  #size: Size = { width: 0, height: 0 }
  #isNarrow = false
  #hasSettled = false
  #redrawTimer: ReturnType<typeof setTimeout> | null = null
  #redrawnMs = 0

  constructor() {
    super()
    this.room = ''
    this.peers = this.joinedRoom = null
    this.noInvite = false
  }

  protected abstract titleText(): string
  /** Called once per local peer. */
  protected abstract openModel(options: ModelOptions, peer: LocalPeer): Promise<Model>
  protected abstract renderOverview(size: Size): Content
  protected abstract renderCard(model: Model, context: CardContext): Card
  /** Says what has just happened and why. About 150 characters fit. */
  protected abstract caption(): string
  /** Derive it from the swarm's state, so that it still makes sense after the visitor has done something else. */
  protected abstract nextExperiment(): Experiment

  /** The one setting or fact that is worth showing next to the title. A narrow frame moves it into the menu. */
  protected renderSetting(): Content {
    return nothing
  }

  /** Secondary controls. A click on a top-level button closes the menu. */
  protected renderMenu(): Content {
    return nothing
  }

  /** Each replaces the caption for a while, or until the visitor's next click. */
  protected notices(): Notice[] {
    const { departedHosts } = this.swarm!
    for (const host of departedHosts) if (!departureReporters.has(host)) departureReporters.set(host, this)
    return departedHosts
      .filter(host => departureReporters.get(host) === this)
      .map(({ id, name }) => ({
        key: id,
        text: this.t('{name}’s page has left the swarm, along with all the peers that ran on it.', { name }),
      }))
  }

  /** What the Embed dialog publishes, apart from the number of peers. */
  protected embeddedAttributes(): Record<string, string> {
    return {}
  }

  /** Called before a redraw with the latest reports, even while the element is hidden. */
  protected sceneChanged(): void {}

  /** Elements of one kind can run side by side if this differs between them. */
  protected get instance(): string {
    return ''
  }

  protected get isHidden(): boolean {
    return this.#visibility.isHidden
  }

  protected get t(): Translator {
    return this.language.t
  }

  /** Null until the swarm's code has loaded. */
  protected get swarm(): PageSwarm | null {
    return this.#connection.swarm
  }

  /** The open models, the visitor's first. The methods that render are only called if there is at least one. */
  protected get models(): ReadonlyMap<LocalPeer, Model> {
    return this.#activity?.models ?? new Map()
  }

  protected get scene(): Scene<Report> {
    const { swarm, t } = this
    this.#scene ??= {
      t,
      peers: new PeerDirectory(swarm?.view.members.filter(({ widgets }) => widgets.includes(this.kind)) ?? [], t, id =>
        swarm?.nameOf(id),
      ),
      reports: this.#activity?.reports ?? new Map(),
    }
    return this.#scene
  }

  /** The peer that the card operates. */
  protected get selected(): LocalPeer | undefined {
    const peers = this.swarm?.peers ?? []
    return peers.find(peer => peer === this.#selected) ?? peers[0]
  }

  protected select(peer: LocalPeer): void {
    this.#selected = peer
    this.requestUpdate()
  }

  /** Covers the overview until the visitor closes the panel. */
  protected showPanel(panel: Panel): void {
    this.#topBar.showPanel(panel)
  }

  protected closePanel(): void {
    this.#topBar.closePanel()
  }

  /** Resolves once the condition holds. It is checked after every change. */
  protected waitFor(condition: () => boolean, signal: AbortSignal): Promise<void> {
    return this.#experiments.waitFor(condition, signal)
  }

  /** The experiment that takes one of this page's peers offline, or reconnects it. */
  protected presenceExperiment(peer: LocalPeer, isOnline: boolean): Experiment {
    const { t } = this
    const { name, isVisitor } = peer
    const labels = isVisitor
      ? [t('Take yourself offline'), t('Go back online')]
      : [t('Take {name} offline', { name }), t('Reconnect {name}', { name })]
    return { label: labels[Number(isOnline)]!, run: () => this.swarm!.setOnline(peer, isOnline) }
  }

  /** The experiment that reconnects these peers of the page. */
  protected reconnectExperiment(offline: readonly LocalPeer[]): Experiment {
    const count = offline.length
    return {
      label:
        count === 1
          ? this.presenceExperiment(offline[0]!, true).label
          : this.t('{count, plural, =2 {Reconnect both} other {Reconnect # peers}}', { count }),
      run: signal => {
        for (const peer of offline) this.swarm!.setOnline(peer, true)
        return this.waitFor(() => this.isSettled, signal)
      },
    }
  }

  /** Adds peers to this page until it runs `count` of them, if it can, and waits until they have joined the activity. */
  protected async growTo(count: number, signal: AbortSignal): Promise<void> {
    const swarm = this.swarm!
    await this.waitFor(() => !swarm.isStarting, signal)
    for (let missing = count - swarm.peers.length; missing > 0; missing--) swarm.addPeer()
    await this.waitFor(() => this.isSettled, signal)
  }

  /** Whether all of this page's peers have their model, and those that are online are connected to each other. */
  protected get isSettled(): boolean {
    const { swarm } = this
    if (swarm === null || swarm.isStarting || this.models.size < swarm.peers.length) return false
    const online = swarm.peers.filter(({ isOnline }) => isOnline)
    return online.every(({ id, room }) =>
      online.every(other => other.id === id || room.peers.get(other.id)?.isReachable),
    )
  }

  /** Call this when an attribute that the models depend on has changed. */
  protected reopenModels(): void {
    this.#stop()
    this.#followSwarm()
  }

  override connectedCallback(): void {
    super.connectedCallback()
    void this.updateComplete.then(() => {
      if (this.isConnected) this.#resizeObserver.observe(this.renderRoot.querySelector('.overview')!)
    })
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#resizeObserver.disconnect()
  }

  protected override willUpdate(changes: PropertyValues): void {
    super.willUpdate(changes)
    this.#followSwarm()
    if (this.#activity !== null && this.isHidden) this.#wakeCopies()
    this.#activity?.setShowsOverview(this.#isDrawn)
    if (this.models.size > 0) this.sceneChanged()
  }

  protected override render(): TemplateResult {
    const { t, swarm } = this
    const isLive = this.models.size > 0 && this.#isDrawn
    const panel = this.#topBar.renderPanel(t)
    return html`<div class="frame ${panel === nothing ? '' : 'has-panel'}" part="frame" @click=${this.#notices.dismiss}>
      ${this.#topBar.render({
        t,
        swarm,
        title: this.titleText(),
        hasFailed: this.#connection.error !== null,
        isNarrow: this.#isNarrow,
        setting: isLive ? this.renderSetting() : nothing,
        renderMenu: () => (isLive ? this.renderMenu() : nothing),
        invitationRoom: this.noInvite || this.joinedRoom ? null : this.room,
        labUrl: siteUrl(`demo/lab.html?protocol=${this.lab}${t.language === 'en' ? '' : `&lang=${t.language}`}`),
        connections: () => ({
          title: t('Connections'),
          render: () => (this.swarm ? renderConnections(this.swarm, this.#size, this.t) : nothing),
        }),
        embed: () =>
          openEmbedDialog(this, {
            title: this.titleText(),
            attributes: { ...this.embeddedAttributes(), peers: `${this.peers || 4}` },
          }),
      })}
      <div class="overview" part="overview">${this.#renderPlaceholder() ?? (isLive ? this.renderOverview(this.#size) : nothing)}</div>
      ${panel}
      <div class="side">${this.#isDrawn && this.#activity !== null ? this.#renderSide() : nothing}</div>
      <div class="caption-bar">
        <p class="caption" part="caption" aria-live="polite">${isLive ? this.#renderCaption() : nothing}</p>
        ${isLive ? this.#experiments.renderButton(this.nextExperiment()) : nothing}
      </div>
    </div>`
  }

  get #isDrawn(): boolean {
    return this.#size.width > 0 && !this.isHidden
  }

  #renderPlaceholder(): TemplateResult | null {
    const { t, swarm } = this
    const { error } = this.#connection
    const notice = (content: Content) => html`<div class="notice">${content}</div>`
    if (swarm?.pageRoom?.needsConsent && !this.noInvite) return notice(renderPublicServerConsent(swarm.pageRoom, t))
    if (this.models.size > 0) return null
    if (error !== null) return notice(this.#renderError(error))
    if (this.#runningCopy !== undefined)
      return notice(html`<div class="stack"><p>${t('This activity is already running elsewhere on this page.')}</p>
        <button type="button" @click=${() => this.#takeOver()}>${t('Run it here')}</button></div>`)
    const hasFailed = this.selected !== undefined && this.#activity?.errorOf(this.selected) !== undefined
    return hasFailed ? null : notice(html`<p class="quiet">${t('Starting peers…')}</p>`)
  }

  #renderError(error: unknown): TemplateResult {
    const { t } = this
    return html`<p class="problem" role="alert">${t('Could not start: {reason}', { reason: joinErrorText(error, t) })}</p>`
  }

  #renderCaption(): unknown {
    const text = this.#experiments.failureText(this.t) ?? this.#notices.choose(this.notices()) ?? this.caption()
    // The glossary must not compete with the code that the swarm needs to start.
    this.#hasSettled ||= this.isSettled
    return withTerms({ terms: this.#hasSettled ? this.terms : [] }, this.language.code, markTerms => markTerms(text))
  }

  #renderSide(): Content {
    const { swarm, selected, t } = this
    if (swarm === null || selected === undefined) return nothing
    const model = this.models.get(selected)
    const error = this.#activity?.errorOf(selected) ?? (this.models.size > 0 ? this.#connection.error : null)
    const { main, details } = model ? this.renderCard(model, this.scene) : { main: nothing, details: nothing }
    const { peers } = this.scene
    const controls = { t, swarm, peers, selected, select: (peer: LocalPeer) => this.select(peer) }
    const card = html`<div class="card ${peers.hueOf(selected.id)}" part="card" role="group" aria-label=${peers.nameOf(selected.id)}>
      <div class="main stack">${model || error ? main : html`<p class="quiet">${t('Starting…')}</p>`}</div>
      <div class="details stack">${error ? this.#renderError(error) : nothing}${details}</div>
    </div>`
    return html`${renderChips(controls)}${keyed(selected, card)}${renderPresence(controls)}`
  }

  #measure(): void {
    const overview = this.renderRoot.querySelector<HTMLElement>('.overview')!
    const scale = Number.parseFloat(getComputedStyle(overview).fontSize) / 16 || 1
    this.#size = { width: Math.round(overview.clientWidth / scale), height: Math.round(overview.clientHeight / scale) }
    this.#isNarrow = this.clientWidth / scale < wideFrameMin
    this.requestUpdate()
  }

  #followSwarm(): void {
    const { swarm } = this
    this.#scene = null
    if (swarm === null) attached.delete(this)
    else attached.add(this)
    if ((this.#activity?.swarm ?? null) === swarm) return
    this.#stop()
    if (swarm === null) return
    const copy = this.#runningCopy
    if (copy === undefined || (copy.isHidden && this.#isDrawn)) this.#takeOver()
  }

  /** A peer can run an activity only once, but a deck may show it on two slides, or copy its slides for an overview. */
  get #runningCopy() {
    const { swarm, kind, instance } = this
    return [...attached].find(
      other =>
        other !== this && other.#activity?.swarm === swarm && other.kind === kind && other.#openedInstance === instance,
    )
  }

  #wakeCopies(): void {
    for (const other of attached) if (other.#activity === null) other.requestUpdate()
  }

  #stop(): void {
    if (this.#activity === null) return
    this.#activity.close()
    this.#activity = null
    this.#wakeCopies()
  }

  #takeOver(): void {
    const copy = this.#runningCopy
    if (copy !== undefined) copy.#stop()
    this.#openedInstance = this.instance
    this.requestUpdate()
    this.#activity = new PageActivity(this.swarm!, {
      kind: this.kind,
      openModel: (options, peer) => this.openModel(options, peer),
      onChange: () => this.#redrawSoon(),
    })
    this.#activity.setShowsOverview(this.#isDrawn)
    if (!this.noInvite) void loadElement('swarm-invite')
  }

  #redrawSoon(): void {
    this.#scene = null
    this.#redrawTimer ??= setTimeout(
      () => {
        this.#redrawTimer = null
        this.#redrawnMs = performance.now()
        this.requestUpdate()
      },
      this.#redrawnMs + redrawIntervalMs - performance.now(),
    )
  }
}
