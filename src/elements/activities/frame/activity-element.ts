// The base class of the six activities. It runs the activity's tour on the page's swarm, and draws the frame: a top bar, the
// overview, one peer's card, and a caption next to a button that performs the next experiment.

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
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import {
  type Action,
  type ActivityDefinition,
  checkParameters,
  settingsIn,
} from '../../../services/activities/definition.ts'
import { publicActionsOf } from '../../../services/activities/public-actions.ts'
import type { SnapshotOf } from '../../../services/activities/session.ts'
import type { TextSection } from '../../../services/activities/text-view.ts'
import type { Experiment, Tour, TourOptions } from '../../../services/activities/tour.ts'
import type { RoomWithServices } from '../../../services/join-room.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import type { LocalPeer } from '../../../services/page/swarm-members.ts'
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
import { renderMissingRelay, renderNetworkView } from './connections.ts'
import type { Card, Content, Size } from './content.ts'
import { renderFaultStrip } from './fault-strip.ts'
import { PageSwarmController } from './page-swarm-controller.ts'
import { renderChips, renderPresence } from './peer-controls.ts'
import { attributesFor, propertyFor, SettingsController } from './settings-controller.ts'
import { frameStyles } from './styles.ts'
import { renderTextView } from './text-view.ts'
import { TopBar, type ViewName } from './top-bar.ts'

/** Narrower frames have no room for a setting in the top bar. */
const wideFrameMin = 600

/** Autoplay waits until this much of the element is in view. */
const watchedShareMin = 0.3

/** The elements that have a swarm, whether they run their activity or wait for a copy of it to stop. */
const attached = new Set<ActivityElement<any>>()

/** What a subclass draws from. */
export type View<ItsTour extends Tour> = SnapshotOf<ItsTour['session']> & {
  readonly t: Translator
  readonly tour: ItsTour
  readonly session: ItsTour['session']
}

export abstract class ActivityElement<ItsTour extends Tour> extends LitElement {
  static override readonly styles: CSSResultGroup = [baseStyles, invitationStyles, frameStyles]
  static override readonly properties: PropertyDeclarations = {
    room: textAttribute,
    swarm: textAttribute,
    peers: { type: String },
    relays: textAttribute,
    meet: textAttribute,
    loading: { type: String, reflect: true },
    joinedRoom: { attribute: false },
    noInvite: { type: Boolean, attribute: 'no-invite' },
    challenge: { type: Boolean },
    compact: { type: Boolean, reflect: true },
    noEmbed: { type: Boolean, attribute: 'no-embed' },
  }

  /** What a button's `command` attribute can name. */
  static actions: Readonly<Record<string, Action>>

  /** What a question's `event` attribute can name. */
  static events: ActivityDefinition['events']

  protected static definition: ActivityDefinition

  /** Gives a subclass an attribute for each of the activity's settings, and a method for each action. */
  protected static implement(element: typeof ActivityElement<any>, definition: ActivityDefinition): void {
    element.definition = definition
    for (const [name, setting] of settingsIn(definition, 'page')) {
      element.createProperty(name, propertyFor(setting))
      element.addInitializer(instance => Reflect.set(instance, name, setting.default))
    }
    element.actions = publicActionsOf(definition)
    element.events = definition.events
    for (const name of Object.keys(element.actions))
      Reflect.set(element.prototype, name, function (this: ActivityElement<any>, parameters = {}) {
        return this.#perform(name, parameters)
      })
  }

  /** Puts all visitors with the same room name into one swarm. By default, the swarm is private to the browser. */
  declare room: string
  /** Activities on one page share a swarm if they have the same name here. Otherwise, one with `peers` or a setting has its own. */
  declare swarm: string
  /** The peers to start with: a number from 1 to 12, or names such as `Ana, Ben, Cleo`. Defaults to 4. A change starts a new swarm. */
  declare peers: number | string | null
  /** Space-separated relay addresses. Defaults to the relay that serves the page. */
  declare relays: string
  /** Set to `anywhere` to find peers on other networks through public third-party servers, once the visitor has agreed. */
  declare meet: string
  /** Set to `eager` to start the peers at once. By default, they start when the element comes near the viewport or performs an action. */
  declare loading: string | null
  /** A room from `joinRoom` to use instead of the page's swarm. */
  declare joinedRoom: RoomWithServices | null
  /** Hides the Invite button. Use it if the page has its own `<swarm-invite>`. */
  declare noInvite: boolean
  /** Opens the activity's challenge, a game against bots, instead of the live demo. No peers start until the visitor leaves it. */
  declare challenge: boolean
  /** Shows only the diagram and the caption, as a figure that the page's own buttons steer. */
  declare compact: boolean
  /** Hides the Embed button. */
  declare noEmbed: boolean
  protected readonly language = new LocalizeController(this)
  readonly #definition = (this.constructor as typeof ActivityElement).definition
  readonly #settings = new SettingsController(this, this.#definition, changes => this.#applySettings(changes))
  readonly #connection = new PageSwarmController(this, this.language, {
    changed: () => this.#followSwarm(),
    settings: () => this.#settings.chosen,
  })
  readonly #topBar = new TopBar(this)
  readonly #visibility = new VisibilityController(this)
  readonly #watchedShare = new VisibilityController(this, watchedShareMin)
  readonly #resizeObserver = new ResizeObserver(() => this.#measure())
  #tour: ItsTour | null = null
  /** The settings' `instance` that `#tour` was opened for. */
  #openedInstance = ''
  /** Wakes the actions that were requested before the swarm had loaded. */
  readonly #waiting: (() => void)[] = []
  #handedOver: Promise<unknown> = Promise.resolve()
  #size: Size = { width: 0, height: 0 }
  #viewName: ViewName = 'diagram'
  /** Once the Network view has been opened, it keeps capturing behind the other views until the element is hidden. */
  #isCapturing = false
  /** The peer whose connection the Network view was opened for. */
  #timelineOf: PeerId | null = null
  /** What the overview and the caption show while they are paused. The peers keep running. */
  #paused: { readonly view: View<ItsTour>; readonly caption: string } | null = null
  #isNarrow = false
  #hasSettled = false
  /** The visitor has switched between the demo and the challenge, so the focus has to follow. */
  #hasSwitched = false

  constructor() {
    super()
    this.room = this.swarm = this.relays = this.meet = ''
    this.peers = this.loading = this.joinedRoom = null
    this.noInvite = this.challenge = this.compact = this.noEmbed = false
  }

  protected abstract openTour(swarm: PageSwarm, options: TourOptions<ItsTour['session']>): ItsTour
  protected abstract renderOverview(view: View<ItsTour>, size: Size): Content
  protected abstract renderCard(model: ItsTour['session']['actor'], view: View<ItsTour>): Card

  /** The Text view, which says what the overview shows. */
  protected abstract describe(view: View<ItsTour>): readonly TextSection[]

  /** The one setting or fact that is worth showing next to the title. A narrow frame moves it into the menu. */
  protected renderSetting(_view: View<ItsTour>): Content {
    return nothing
  }

  /** Secondary controls. A click on a top-level button closes the menu. */
  protected renderMenu(_view: View<ItsTour>): Content {
    return nothing
  }

  protected get isHidden(): boolean {
    return this.#visibility.isHidden
  }

  /** Covers the overview until the visitor closes the panel. */
  protected showPanel(title: string, render: (view: View<ItsTour>) => Content): void {
    if (this.#viewName === 'network') this.#showView('diagram')
    this.#topBar.showPanel({ title, render: () => (this.#view === null ? nothing : render(this.#view)) })
  }

  protected closePanel(): void {
    this.#topBar.closePanel()
  }

  /** Resolves when the diagram has caught up with the events, or the activity has stopped. @internal */
  async untilReplayed(): Promise<void> {
    const session = this.#tour?.session
    await session?.waitFor(() => !session.snapshot?.replay.isPlaying).catch(() => {})
  }

  override connectedCallback(): void {
    super.connectedCallback()
    void this.updateComplete.then(() => this.#observeOverview())
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#resizeObserver.disconnect()
  }

  protected override update(changes: PropertyValues): void {
    if (changes.has('compact')) this.#viewName = 'diagram'
    this.#followSwarm()
    if (this.#tour !== null && this.isHidden) this.#wakeCopies()
    if (this.#tour !== null) this.#tour.session.isFigure = this.compact
    this.#tour?.setShown(this.#isDrawn)
    this.#tour?.setWatched(this.#isWatched)
    this.#tour?.session.setTranslator(this.language.t)
    this.#isCapturing = this.#isDrawn && (this.#isCapturing || this.#viewName === 'network')
    super.update(changes)
  }

  protected override updated(changes: PropertyValues): void {
    if (changes.has('compact')) this.#observeOverview()
  }

  #observeOverview(): void {
    this.#resizeObserver.disconnect()
    if (this.isConnected) this.#resizeObserver.observe(this.renderRoot.querySelector('.overview')!)
  }

  protected override render(): TemplateResult {
    const { t } = this.language
    const { swarm, problem: peersProblem } = this.#connection
    const problems = [...this.#settings.problems, ...(peersProblem === null ? [] : [peersProblem])]
    return html`${problems.map(problem => html`<p class="problem" role="alert">${t(problem)}</p>`)}
    ${renderMissingRelay(swarm, t)}
    ${this.challenge ? this.#renderChallenge() : nothing}
    ${this.compact ? this.#renderFigure() : this.#renderFrame()}
    <slot name="caption"></slot>`
  }

  #renderFigure(): TemplateResult {
    const { t } = this.language
    const view = this.#view
    const showsText = this.#viewName === 'text'
    return html`<div class="figure" part="frame" role="group" aria-label=${t(this.#definition.title)} ?hidden=${this.challenge}>
      <button type="button" class="describe" aria-pressed=${showsText} @click=${() => this.#showView(showsText ? 'diagram' : 'text')}>${t('Show as text')}</button>
      <div class="overview" part="overview">${this.#renderPlaceholder() ?? (view ? this.#renderView(view) : nothing)}</div>
      <div class="caption"><p part="caption" aria-live="polite">${view ? this.#renderCaption(view.tour) : nothing}</p></div>
    </div>`
  }

  #renderFrame(): TemplateResult {
    const { t } = this.language
    const { swarm } = this.#connection
    const { title, lab } = this.#definition
    const view = this.#view
    const panel = this.#topBar.renderPanel(t)
    return html`<div class="frame ${panel === nothing ? '' : 'has-panel'} shows-${this.#viewName} ${this.#paused ? 'paused' : ''}" part="frame" ?hidden=${this.challenge} @click=${() => this.#tour?.dismissNotice()}>
      ${this.#topBar.render({
        t,
        swarm,
        title: t(title),
        hasFailed: this.#connection.error !== null,
        isNarrow: this.#isNarrow,
        setting: view ? this.renderSetting(view) : nothing,
        renderMenu: () => (view ? this.renderMenu(view) : nothing),
        invitation: this.noInvite || this.joinedRoom ? null : this.#connection.request,
        labUrl: siteUrl(`demo/lab.html?protocol=${lab}${t.language === 'en' ? '' : `&lang=${t.language}`}`),
        view: this.#viewName,
        isPaused: this.#paused !== null,
        showView: name => this.#showView(name),
        togglePause: () => this.#setPaused(this.#paused === null),
        embed: this.noEmbed ? null : () => this.#embed(),
        playChallenge: () => this.#switchTo('challenge'),
      })}
      ${view && this.#viewName !== 'network' ? renderFaultStrip(view.tour) : nothing}
      <div class="overview" part="overview">${this.#renderPlaceholder() ?? (view ? this.#renderView(this.#paused?.view ?? view) : nothing)}</div>
      ${this.#renderNetwork()}
      ${panel}
      <div class="side">${this.#isDrawn && this.#tour !== null ? this.#renderSide(this.#tour) : nothing}</div>
      <div class="caption-bar">
        <div class="caption"><p part="caption" aria-live="polite">${view ? this.#renderCaption(view.tour) : nothing}</p>
          ${view ? this.#renderTimelineLink(view.tour) : nothing}</div>
        ${view ? this.#renderExperiment(view.tour) : nothing}
      </div>
    </div>`
  }

  get #isDrawn(): boolean {
    return this.#size.width > 0 && !this.isHidden
  }

  get #isWatched(): boolean {
    return this.#isDrawn && this.#watchedShare.isVisible
  }

  /** Null until a model is open, and while the element is hidden. */
  get #view(): View<ItsTour> | null {
    const tour = this.#tour
    const snapshot = tour?.session.snapshot as SnapshotOf<ItsTour['session']> | null | undefined
    if (!tour || !snapshot || !this.#isDrawn || tour.session.models.size === 0) return null
    return { ...snapshot, t: this.language.t, tour, session: tour.session }
  }

  #renderChallenge(): TemplateResult {
    if (this.#connection.isAwake) void loadElement('swarm-solo-challenge')
    return html`<swarm-solo-challenge exportparts="frame" .kind=${this.#definition.kind} .t=${this.language.t} .takesFocus=${this.#hasSwitched}
      @close=${() => this.#switchTo('demo')}></swarm-solo-challenge>`
  }

  async #switchTo(mode: 'challenge' | 'demo'): Promise<void> {
    this.challenge = mode === 'challenge'
    this.#hasSwitched = true
    await this.updateComplete
    if (mode === 'demo') this.renderRoot.querySelector<HTMLElement>('.top > .menu')?.focus()
  }

  #showView(name: ViewName, timelineOf: PeerId | null = null): void {
    this.#viewName = name
    this.#timelineOf = timelineOf
    this.#topBar.hidePanel()
    this.requestUpdate()
  }

  #setPaused(isPaused: boolean): void {
    const view = isPaused ? this.#view : null
    this.#paused = view && { view, caption: view.tour.caption }
    this.requestUpdate()
  }

  #renderView(view: View<ItsTour>): Content {
    if (this.#viewName === 'diagram') return this.renderOverview(view, this.#size)
    return this.#viewName === 'text' ? renderTextView(view.t('Text'), this.describe(view)) : nothing
  }

  #renderNetwork(): Content {
    const { swarm } = this.#connection
    if (!this.#isCapturing || swarm === null) return nothing
    const isInBackground = this.#viewName !== 'network'
    return html`<div class="network" part="network" ?hidden=${isInBackground}>${renderNetworkView(swarm, {
      timelineOf: this.#timelineOf,
      isPaused: this.#paused !== null,
      isInBackground,
      channelPrefixes: this.#definition.channelPrefixes,
      action: isInBackground ? nothing : this.#renderAction(),
    })}</div>`
  }

  /** The Network view covers the card, so the card's main action moves there. */
  #renderAction(): Content {
    const view = this.#view
    const selected = view?.tour.selected
    const model = selected && view.session.models.get(selected)
    if (!model) return nothing
    const { peers } = view.scene
    const name = peers.nameOf(selected.id)
    const action = html`<div slot="action" class="card ${peers.hueOf(selected.id)}" role="group" aria-label=${name}>
      <div class="action stack"><b class="row small" aria-hidden="true"><i class="dot"></i>${name}</b>${this.renderCard(model, view).main}</div>
    </div>`
    return html`${keyed(selected, action)}`
  }

  /** A busy step or an instruction stays the same button and is not `disabled`, so that it keeps the keyboard's focus. */
  #renderExperiment(tour: Tour): Content {
    const { experiment } = tour
    if (experiment === null) return nothing
    const run = (alternative?: Experiment) => {
      this.#setPaused(false)
      void tour.runExperiment(alternative)
      // An alternative's button is about to go away.
      if (alternative) this.renderRoot.querySelector<HTMLElement>('.next')?.focus({ preventScroll: true })
    }
    return html`<div class="steps">
      <button type="button" class="next ${experiment.isInstruction ? 'instruction' : 'primary'}" part="next" aria-disabled=${experiment.isBusy} aria-busy=${experiment.isBusy && !experiment.isInstruction}
        @click=${() => run()}>${experiment.label}</button>
      <div class="alternatives">${tour.alternatives.map(other => html`<button type="button" class="plain" @click=${() => run(other)}>${other.label}</button>`)}</div>
    </div>`
  }

  #embed(): Promise<void> {
    const settings = attributesFor(this.#definition, this.#tour?.session.settings ?? this.#settings.values)
    const attributes = {
      ...settings,
      ...(this.peers ? { peers: `${this.peers}` } : {}),
      ...(this.noInvite && { 'no-invite': '' }),
    }
    return openEmbedDialog(this, { kind: 'activity', title: this.language.t(this.#definition.title), attributes })
  }

  #renderPlaceholder(): TemplateResult | null {
    const { t } = this.language
    const { swarm, error } = this.#connection
    const tour = this.#tour
    const notice = (content: Content) => html`<div class="notice">${content}</div>`
    if (swarm?.pageRoom?.needsConsent && !this.noInvite) return notice(renderPublicServerConsent(swarm.pageRoom, t))
    if (tour?.session.snapshot) return null
    if (error !== null) return notice(this.#renderError(error))
    if (this.#runningCopy !== undefined)
      return notice(html`<div class="stack"><p>${t('This activity is already running elsewhere on this page.')}</p>
        <button type="button" @click=${() => this.#takeOver()}>${t('Run it here')}</button></div>`)
    const hasFailed = tour?.selected !== undefined && tour.session.errorOf(tour.selected) !== undefined
    return hasFailed ? null : notice(html`<p class="quiet">${t('Starting peers…')}</p>`)
  }

  #renderError(error: unknown): TemplateResult {
    const { t } = this.language
    return html`<p class="problem" role="alert">${t('Could not start: {reason}', { reason: joinErrorText(error, t) })}</p>`
  }

  #renderCaption({ caption, session }: Tour): unknown {
    // The glossary must not compete with the code that the swarm needs to start.
    this.#hasSettled ||= session.isSettled
    const terms = this.#hasSettled ? this.#definition.terms : []
    return withTerms({ terms }, this.language.code, markTerms => markTerms(this.#paused?.caption ?? caption))
  }

  #renderTimelineLink({ connectionInCaption }: Tour): Content {
    if (connectionInCaption === null || this.#paused !== null) return nothing
    const show = (event: Event) => {
      event.stopPropagation() // The caption still explains the timeline.
      this.#showView('network', connectionInCaption)
    }
    return html`<button type="button" class="plain" @click=${show}>${this.language.t('How it connected')}</button>`
  }

  #renderSide(tour: ItsTour): Content {
    const { t } = this.language
    const { swarm, session, selected } = tour
    if (selected === undefined) return nothing
    const view = this.#view
    const model = session.models.get(selected)
    const error = session.errorOf(selected) ?? (view === null ? null : this.#connection.error)
    const hasCard = model && view && this.#viewName !== 'network'
    const { main, details } = hasCard ? this.renderCard(model, view) : { main: nothing, details: nothing }
    const peers = view?.scene.peers ?? tour.directory(t)
    const controls = { t, swarm, peers, selected, select: (peer: LocalPeer) => tour.select(peer) }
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

  async #perform(action: string, given: unknown): Promise<unknown> {
    const parameters = checkParameters(action, (this.constructor as typeof ActivityElement).actions[action]!, given)
    // Imports can finish in any order, so each request waits until the previous one has been handed over.
    const request = this.#handedOver.then(async () => {
      const { steer } = await import('../../../services/activities/steering.ts')
      return { result: steer(await this.#tourFor(action), action, parameters) }
    })
    this.#handedOver = request.catch(() => {})
    return await (await request).result
  }

  async #tourFor(action: string): Promise<ItsTour> {
    this.#connection.wake()
    this.challenge = false // Actions need the demo's peers.
    await this.updateComplete // The caller may just have changed a setting.
    if (action === 'reset' && !this.#connection.reset()) this.#tour?.session.configure(this.#settings.values)
    while (this.#tour === null) {
      if (this.#connection.error !== null) throw this.#connection.error
      if (this.#runningCopy !== undefined) this.#takeOver()
      else await new Promise<void>(resolve => this.#waiting.push(resolve))
    }
    this.#setPaused(false)
    return this.#tour
  }

  #applySettings(changes: Readonly<Record<string, unknown>>): void {
    if (this.#settings.instance === this.#openedInstance) this.#tour?.session.configure(changes)
    else this.#stop()
  }

  #followSwarm(): void {
    const { swarm } = this.#connection
    for (const wake of this.#waiting.splice(0)) wake()
    if (swarm === null) attached.delete(this)
    else attached.add(this)
    if ((this.#tour?.swarm ?? null) === swarm) return
    this.#stop()
    const copy = this.#runningCopy
    if (copy === undefined || (copy.isHidden && this.#isDrawn)) this.#takeOver()
  }

  /** A peer can run an activity only once, but a deck may show it on two slides, or copy its slides for an overview. */
  get #runningCopy(): ActivityElement<any> | undefined {
    const isCopy = (other: ActivityElement<any>) =>
      other.#definition === this.#definition && other.#openedInstance === this.#settings.instance
    return [...attached].find(other => other !== this && other.#tour?.swarm === this.#connection.swarm && isCopy(other))
  }

  #wakeCopies(): void {
    for (const other of attached) if (other.#tour === null) other.requestUpdate()
  }

  #stop(): void {
    if (this.#tour === null) return
    this.#tour.close()
    this.#tour = this.#paused = null
    this.#wakeCopies()
  }

  /** The peers can still hear each other's previous models, and would adopt their settings. */
  #overrideSettingsOfCopy({ session }: ItsTour): void {
    session
      .waitFor(() => session.isSettled)
      .then(
        () => session.configure(this.#settings.values),
        () => {},
      ) // It rejects only if the tour closes first.
  }

  #takeOver(): void {
    const { swarm } = this.#connection
    if (swarm === null) return
    const copy = this.#runningCopy
    if (copy !== undefined) copy.#stop()
    const tour = this.openTour(swarm, { settings: this.#settings.values, t: this.language.t } as TourOptions<any>)
    this.#tour = tour
    this.#openedInstance = this.#settings.instance
    tour.session.isFigure = this.compact
    tour.setShown(this.#isDrawn)
    tour.setWatched(this.#isWatched)
    tour.session.subscribe(() => this.requestUpdate())
    for (const name of Object.keys(this.#definition.events))
      tour.session.on(name, detail =>
        this.dispatchEvent(new CustomEvent(`swarm-${name}`, { detail, bubbles: true, composed: true })),
      )
    if (copy !== undefined) this.#overrideSettingsOfCopy(tour)
    if (!this.noInvite && !this.compact) void loadElement('swarm-invite')
  }
}
