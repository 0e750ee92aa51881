// The <swarm-lab> element.
//
//   <swarm-lab protocol="raft" scenario="split-vote" seed="7"></swarm-lab>

import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { inlineMarkupStyles } from '../../diagrams/inline-markup.ts'
import type { SwarmDiagram } from '../../diagrams/swarm-diagram.ts'
import { labTitleOf } from '../../lab/catalog.ts'
import type { Lab } from '../../lab/define-lab.ts'
import { attributesForMutant, type LabAttributes, type OpenedSession } from '../../lab/experiment-from-attributes.ts'
import type { Challenge } from '../../lab/interactive/challenge.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../lab/key-moments.ts'
import { introductionOf } from '../../lab/lab-variant.ts'
import { registerLab } from '../../lab/registered-labs.ts'
import { SimulatedRun } from '../../lab/simulated-run.ts'
import { englishLabTexts } from '../../lab/texts.ts'
import { isPresented, walkthroughOf } from '../../lab/walkthrough.ts'
import type { Translator } from '../../locales/translator.ts'
import type { LabActionName, labActions } from '../../services/activities/lab-actions.ts'
import { onPageLinkChange, pageLinkFields } from '../../services/page/page-link.ts'
import { loadText, saveText } from '../../services/page/web-storage.ts'
import { loadElement } from '../element-loaders.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { Lazy, nextPaint } from '../shared/lazy-loading.ts'
import { LocalizeController } from '../shared/localize-controller.ts'
import { slideSelector } from '../shared/surroundings.ts'
import { VisibilityController } from '../shared/visibility-controller.ts'
import type { MutantRequestEvent } from './code/events.ts'
import { LabOverview } from './diagram-and-player.ts'
import { LabErrorEvent, LiveLinkEvent, RunChangedEvent } from './events.ts'
import type { LabPanels } from './panels/panels.ts'
import { PlaybackController } from './playback/controller.ts'
import { type LivePlace, livePlaceOf, renderRunOnSwitch } from './run-on-switch.ts'
import { renderBackendBadge, renderScenarioChoice } from './scenario-choice.ts'
import { openFromAttributes } from './session/open-from-attributes.ts'
import type { RunSource } from './session/open-from-share-link-or-trace.ts'
import type { Opening } from './session/opening-position.ts'
import { renderBreadcrumb } from './site-links.ts'
import { revealAboveBar } from './sticky-bar.ts'
import { labStyles } from './styles.ts'
import { UrlHashController } from './url-hash-controller.ts'
import { selectionOf } from './view/selection.ts'
import { SessionProvider } from './view/session-provider.ts'
import { LabTextsController } from './view/texts-controller.ts'

const actionNames: readonly LabActionName[] = [
  ...(['play', 'pause', 'step', 'stepBack', 'seek', 'request', 'set', 'reset'] as const),
  ...(['crash', 'restart', 'disconnect', 'reconnect', 'partition', 'cut', 'delay', 'drop', 'heal'] as const),
]

/**
 * Runs a distributed protocol in the page, with a diagram, playback controls and fault injection.
 *
 * @tag swarm-lab
 * @fires {CustomEvent} swarm-run - The lab opened a run. `detail.session` holds it.
 * @fires {CustomEvent} swarm-error - An attribute, link or trace file is invalid. `detail.message` explains the problem.
 * @fires {CustomEvent<LabStep>} swarm-step - The lab reached a step on its track. `detail` has the step's `id`, `type`, `title`, `caption` and `atMs`.
 * @fires {CustomEvent} swarm-property - A property became violated at the current position. `detail` has its `id` and the `evidence`.
 * @fires {CustomEvent} swarm-live - The lab joined a run on real peers. `detail.session` holds that run.
 * @fires {CustomEvent} swarm-link - The link to the live run changed. `detail.link` holds it, or null after leaving the run.
 * @slot - Additional content, such as views of the run.
 * @slot caption - Your own caption, below the player.
 * @csspart action
 * @csspart backend
 * @csspart branches
 * @csspart caption
 * @csspart challenge
 * @csspart challenges
 * @csspart diagram
 * @csspart error
 * @csspart guess
 * @csspart header
 * @csspart lab
 * @csspart panel
 * @csspart parameters
 * @csspart player
 * @csspart qr
 * @csspart references
 * @csspart run-on
 * @csspart setup
 * @csspart share
 * @csspart stage
 */
export class SwarmLab extends LitElement {
  static override readonly styles = [baseStyles, inlineMarkupStyles, labStyles]
  static override readonly properties = {
    protocol: { type: String, reflect: true },
    scenario: { type: String, reflect: true },
    seed: { type: String, reflect: true },
    nodes: { type: String, reflect: true },
    mutant: { type: String, reflect: true },
    hasRandomFaults: { type: Boolean, attribute: 'random-faults', reflect: true },
    options: { type: String, reflect: true },
    moment: { type: String },
    state: { type: String },
    runOn: { type: String, attribute: 'run-on', reflect: true },
    room: { type: String, reflect: true },
    password: { type: String },
    relays: { type: String },
    meet: { type: String },
    heading: { type: String },
    keys: { type: String },
    links: { type: String, reflect: true },
    compact: { type: Boolean, reflect: true },
    noEmbed: { type: Boolean, attribute: 'no-embed' },
    loading: { type: String },
    slide: { type: Boolean, reflect: true },
    isFollowing: { attribute: false },
    isExpanded: { state: true },
    beside: { type: String, reflect: true },
    lab: { attribute: false },
    session: { state: true },
    error: { state: true },
  }

  /** What a button's `command` attribute can name. It is a promise, since the first paint does not need the declarations. */
  static get actions(): Promise<typeof labActions> {
    return import('../../services/activities/lab-actions.ts').then(({ labActions }) => labActions)
  }

  static {
    for (const name of actionNames)
      Reflect.set(SwarmLab.prototype, name, async function (this: SwarmLab, parameters = {}) {
        return await (await this.#actions.load()).perform(name, parameters)
      })
  }

  /** The name of a built-in or registered lab, such as `raft`. */
  declare protocol: string
  /** The scenario to run. Defaults to the lab's opening scenario. */
  declare scenario: string | null
  /** Seeds all random choices. The same seed gives the same run on every machine. */
  declare seed: string | number | null
  /** The number of nodes. Defaults to the scenario's count. */
  declare nodes: string | number | null
  /** The name of a mutant, which is a variant of the protocol with one deliberate bug that violates a property. */
  declare mutant: string | null
  /** Injects random faults of the kinds that the protocol is meant to tolerate. */
  declare hasRandomFaults: boolean
  /** Protocol options as a JSON object. */
  declare options: string | null
  /** The ID or title of the key moment at which the lab opens. It also selects the scenario that has this moment. */
  declare moment: string | null
  /** A saved run and position, as generated by "Share or embed". It takes precedence over the other run settings. */
  declare state: string | null
  /** Set to `tabs` or `devices` to start on real peers, or to `off` to hide the "Run on" switch. Defaults to the simulator. */
  declare runOn: string | null
  /** The room to use for a live run. By default, the lab creates one. */
  declare room: string | null
  /** The room's password, if it has one. */
  declare password: string | null
  /** Space-separated relay addresses. Defaults to the relay that serves the page. */
  declare relays: string | null
  /** Set to `anywhere` to find peers on other networks through public third-party servers. */
  declare meet: string | null
  /** Replaces the heading, which defaults to the title of the walkthrough or the lab. */
  declare heading: string | null
  /** Set to `off` to disable the keyboard shortcuts. */
  declare keys: string | null
  /** Set to `off` to stop the lab from following links in the page's URL. */
  declare links: string | null
  /** Shows only the diagram, caption and player. The lab opens at the scenario's most important moment. */
  declare compact: boolean
  /** Hides the "Share or embed" button. */
  declare noEmbed: boolean
  /** Set to `eager` to load the lab immediately, instead of when it scrolls into view. */
  declare loading: string | null
  /** Fits the lab into a frame that is 540 px high, with its panels one click away. In reveal.js and Marp, this is automatic. */
  declare slide: boolean
  /** On a slide, the reader has asked for all the controls, which scroll inside the frame. */
  declare private isExpanded: boolean
  /**
   * Shows other runs alongside this one. Give up to two space-separated names of scenarios, mutants or protocols, or a JSON
   * object of protocol options.
   */
  declare beside: string | null
  /** A lab from `defineLab` to run instead of the one named by `protocol`. */
  declare lab: Lab | null
  /** The session that is shown; null until the lab is loaded. */
  declare session: LabSession | null
  declare private error: string | null
  /** Set by the classroom when the actions in the run are the instructor's. @internal */
  declare isFollowing: boolean
  readonly #language = new LocalizeController(this)
  readonly #labTexts = new LabTextsController(this, () => ({ lab: this.session?.lab, language: this.#language.code }))
  readonly #visibility = new VisibilityController(this)
  readonly playback = new PlaybackController(
    this,
    () => this.session,
    () => this.#visibility.isVisible,
  )
  readonly #urlHash = new UrlHashController(this)
  readonly #overview = new LabOverview()
  readonly #panels = new Lazy(async () => {
    const { LabPanels } = await import('./panels/panels.ts')
    return new LabPanels(this, this.#urlHash, this.playback, this.#changeAttributes.bind(this)).withTexts()
  })
  readonly #comparison = new Lazy(async () => {
    const { Comparison } = await import('./comparison/comparison.ts')
    return new Comparison(this, why => void (this.error = why))
  })
  readonly #actions = new Lazy(async () => {
    const { ActionPerformer } = await import('./actions/performer.ts')
    return new ActionPerformer(this, {
      load: () => this.#load(),
      isAwaitingLiveRun: () => this.#isAwaitingLiveRun,
      start: () => this.#start,
      error: () => this.error,
      open: start => {
        this.#challenge = null
        return this.#open(start)
      },
      challenge: () => this.#challenge,
      language: this.#language,
    })
  })
  readonly #sessionProvider = new SessionProvider(this)
  #shownKey = ''
  #challenge: Challenge | null = null
  /** What was shown before a mutant was chosen. */
  #beforeMutant: { readonly attributes: LabAttributes; readonly scenario: string | null } | null = null
  /** Where the next run opens, if the reader's change asks for a certain place. */
  #opening: Opening | undefined
  #openedState: string | null = null
  #openedMoment: string | null = null
  /** The run that the page asked for, before the reader or a link changed it. */
  #start: RunSource = { protocol: '', attributes: {}, link: null }
  #isChangedByReader = false
  /** Settles when the latest run is open or has failed to open. */
  #opened: Promise<void> = Promise.resolve()
  /** An action needs the run, even if the lab is off screen. */
  #isSteered = false
  /** Hides the simulation until the live run appears, or the reader would mistake it for their cluster. */
  #isAwaitingLiveRun = false
  /** Only a live run that the reader has asked for may scroll the page. */
  #revealsLiveRun = false
  /** The page's link names this lab's live run, which it joins even in a background tab. */
  #isLinkedToLiveRun = false
  #unsubscribe: () => void = () => {}
  #connection = new AbortController()

  constructor() {
    super()
    this.protocol = ''
    this.scenario = this.seed = this.nodes = this.mutant = this.options = this.state = null
    this.heading = this.runOn = this.room = this.password = this.relays = this.meet = this.keys = this.beside = null
    this.links = this.loading = this.moment = null
    this.noEmbed = false
    this.hasRandomFaults = this.compact = this.slide = this.isExpanded = this.isFollowing = false
    this.lab = this.session = this.error = null
    this.addEventListener('swarm-mutant-request', event => {
      const [{ session }, { mutant }] = [this, event as MutantRequestEvent]
      if (session !== null) this.#changeRun(session, mutant ? attributesForMutant(session.lab, mutant) : { mutant })
    })
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.slide ||= this.closest(slideSelector) !== null
    this.#connection = new AbortController()
    onPageLinkChange(() => this.#followLiveLink(), this.#connection.signal)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#connection.abort()
    this.#unsubscribe()
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (changed.has('lab') && this.lab !== null) {
      registerLab(this.lab)
      this.protocol = this.lab.name
      this.#shownKey = '' // the name may now refer to a different lab
    }
    if (changed.has('protocol') && this.runOn === null) this.#rejoinOrFollowLink()
    if (changed.has('runOn') && this.hasUpdated)
      saveText('sessionStorage', this.#placeKey, livePlaceOf(this.runOn) ?? '')
    const [isLive, wasLive] = [this.runOn, changed.get('runOn') ?? null].map(place => livePlaceOf(place) !== null)
    // The run continues when it moves between tabs and devices.
    if (changed.has('runOn') && !(isLive && wasLive)) {
      this.#isAwaitingLiveRun = isLive!
      this.#returnToSimulation()
      if (wasLive) this.dispatchEvent(new LiveLinkEvent(null))
    }
    if (changed.has('beside') && this.beside !== null) void this.#comparison.load().then(() => this.requestUpdate())
    // A slide has to be ready when the presenter gets to it, and when the deck is printed.
    const isEager = this.slide || this.#isLinkedToLiveRun || this.#isSteered || this.loading === 'eager'
    if (!this.#visibility.isVisible && !isEager) return
    void loadElement('swarm-diagram') // in parallel with the lab
    const source = { protocol: this.protocol, attributes: this.#attributes, link: this.#takeAttributeLink() }
    const isChanged = source.link !== null || this.#attributesKey !== this.#shownKey
    if (isChanged && !this.#isChangedByReader) this.#start = source
    this.#isChangedByReader = false
    // A link in the URL takes precedence over the attributes. The elements above the lab may grow while it opens.
    const link = this.#urlHash.takeLink()
    if (link !== null) void this.#open({ ...source, link }).then(() => this.#urlHash.scrollToLab())
    else if (isChanged) void this.#open(source)
  }

  /** Each value of `state` or `moment` is opened once. */
  #takeAttributeLink(): RunSource['link'] {
    const state = this.state === this.#openedState ? null : this.state
    const moment = this.moment === this.#openedMoment ? null : this.moment
    this.#openedState = this.state
    this.#openedMoment = this.moment
    if (state) return { type: 'share', fields: state }
    return moment ? { type: 'moment', moment } : null
  }

  #open({ protocol, attributes, link }: RunSource): Promise<void> {
    // Assigning a seed that a script has set as a number would turn it into text.
    if (JSON.stringify([protocol, attributes]) !== this.#attributesKey) Object.assign(this, attributes, { protocol })
    this.#shownKey = this.#attributesKey
    this.#opened =
      link === null
        ? this.#openFromAttributes(this.#shownKey)
        : this.openSession(
            import('./session/open-from-share-link-or-trace.ts').then(({ openFromLink }) =>
              openFromLink(link, protocol, attributes, this.#language.code),
            ),
          )
    return this.#opened
  }

  /** Resolves when no run is being opened, and rejects if there is none to show. */
  async #load(): Promise<LabPanels> {
    this.#isSteered = true
    this.requestUpdate()
    await this.updateComplete
    const panels = await this.#panels.load()
    for (let awaited = null; awaited !== this.#opened || this.isUpdatePending; await this.updateComplete) {
      awaited = this.#opened
      await awaited
    }
    if (this.session === null) throw new Error(this.error ?? '')
    return panels
  }

  get #hasSwitch(): boolean {
    return this.runOn !== 'off' && !this.compact
  }

  /** A live run needs the header's "Run on" switch. */
  get #isFitted(): boolean {
    return this.slide && !this.isExpanded && livePlaceOf(this.runOn) === null
  }

  #renderFitSwitch(t: Translator): TemplateResult | typeof nothing {
    const isFitted = this.#isFitted
    if (!this.slide || livePlaceOf(this.runOn) !== null) return nothing
    const toggle = async () => {
      this.isExpanded = isFitted
      await this.updateComplete
      this.renderRoot.querySelector<HTMLElement>('.fit')?.focus()
    }
    return html`<button type="button" class="fit" @click=${toggle}>${isFitted ? t('All controls') : t('Fit to slide')}</button>`
  }

  get #placeKey(): string {
    return `tabswarm run on ${location.pathname} ${this.id} ${this.protocol}`
  }

  /** A reload restarts this tab's node, even on a page that does not keep the run's link in its URL. */
  #rejoinOrFollowLink(): void {
    const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
    if (navigation?.type !== 'reload') saveText('sessionStorage', this.#placeKey, '')
    else if (this.#hasSwitch) this.runOn = livePlaceOf(loadText('sessionStorage', this.#placeKey))
    if (this.runOn === null) this.#followLiveLink()
  }

  #followLiveLink(): void {
    const fields = pageLinkFields()
    const isLinked = fields.has('room') && fields.get('lab') === this.protocol
    if (!isLinked || !this.#hasSwitch || this.getAttribute('links') === 'off') return
    this.runOn = fields.get('meet') === 'tabs' ? 'tabs' : 'devices'
    this.#isLinkedToLiveRun = true
    if (!this.slide) this.scrollIntoView({ block: 'nearest' })
  }

  #runOn(place: LivePlace | null): void {
    this.runOn = place
    this.#revealsLiveRun = place !== null
    if (place === null) this.#returnToSimulation() // The lab may be showing a recording from a file.
  }

  #returnToSimulation(): void {
    if (this.session !== null && this.session.run.backend !== 'simulated') this.#changeAttributes({}, null)
  }

  get #attributesKey(): string {
    return JSON.stringify([this.protocol, this.#attributes])
  }

  get #attributes(): LabAttributes {
    const { scenario, seed, nodes, mutant, hasRandomFaults, options } = this
    return {
      scenario,
      seed: seed?.toString() ?? null,
      nodes: nodes?.toString() ?? null,
      mutant,
      hasRandomFaults,
      options,
    }
  }

  async #openFromAttributes(attributesKey: string): Promise<void> {
    const usual = this.compact || this.mutant ? 'highlight' : 'setup'
    const opening = this.#challenge === null ? (this.#opening ?? usual) : 'setup'
    this.#opening = undefined
    try {
      const session = await openFromAttributes(this.protocol, this.#attributes, opening)
      if (attributesKey === this.#shownKey) this.#showSession(session) // skipped if the attributes changed while loading
    } catch (error) {
      this.error = (error as Error).message
    }
  }

  /**
   * Shows a session that was not opened from attributes, and updates the attributes to match. On error, keeps the
   * current session.
   */
  async openSession(opening: Promise<OpenedSession>): Promise<void> {
    try {
      const { session, attributes } = await opening
      Object.assign(this, attributes, { protocol: session.lab.name })
      this.#challenge = null
      this.#shownKey = this.#attributesKey
      this.#showSession(session)
    } catch (error) {
      if (this.session === null) await this.#openFromAttributes(this.#shownKey)
      this.error = (error as Error).message
    }
  }

  #showSession(session: LabSession): void {
    this.playback.pause()
    this.#unsubscribe()
    this.error = null
    this.session = session
    if (session.run.backend !== 'simulated') this.#isAwaitingLiveRun = false
    if (!this.mutant)
      this.#beforeMutant = { attributes: this.#attributes, scenario: keyMomentsOf(session.run).scenario?.name ?? null }
    const stops = [session, selectionOf(session)].map(shown => shown.watch(() => this.requestUpdate()))
    this.#unsubscribe = () => stops.forEach(stop => void stop())
    void this.#loadPanels()
    this.#sessionProvider.provide(session)
    this.dispatchEvent(new RunChangedEvent(session))
  }

  /** Loads what is not needed for the first paint: panels, and parts of the next diagrams. */
  async #loadPanels(): Promise<void> {
    await Promise.all([loadElement('swarm-diagram'), this.updateComplete])
    const diagram = this.renderRoot.querySelector<SwarmDiagram>('swarm-diagram')
    await diagram?.updateComplete
    // The panels join a live run, which cannot wait: a background tab never paints.
    if (livePlaceOf(this.runOn) === null) await nextPaint()
    await Promise.all([this.#panels.load(), diagram?.loadLazyParts()])
    this.requestUpdate()
    if (!this.#revealsLiveRun || !this.session?.isLive) return
    this.#revealsLiveRun = false
    await revealAboveBar(diagram, this.renderRoot.querySelector('.try-it'))
  }

  #changeAttributes(change: LabAttributes, challenge: Challenge | null, opening?: Opening): void {
    this.#opening = opening
    this.#isChangedByReader = true
    Object.assign(this, change.mutant === null ? this.#beforeMutant?.attributes : {}, change)
    this.#challenge = challenge
    this.#shownKey = '' // restarts even if no attribute changed
    this.requestUpdate()
  }

  #changeRun(session: LabSession, change: LabAttributes, opening?: Opening): void {
    void this.#panels.load().then(panels => panels.changeAttributes(session, change, this.#challenge, opening))
  }

  protected override updated(changed: PropertyValues): void {
    if (changed.has('error') && this.error !== null) this.dispatchEvent(new LabErrorEvent(this.error))
    const panels = this.#panels.value
    const labTexts = this.#labTexts.texts
    if (this.session !== null && labTexts !== null)
      panels?.afterUpdate(this.session, { labTexts, t: this.#language.t, runCaptions: panels.runCaptions })
  }

  protected override render(): TemplateResult {
    const { session } = this
    const [{ t }, { texts: labTexts }] = [this.#language, this.#labTexts]
    const introduction = session && labTexts && introductionOf(session, labTexts)
    const title =
      this.heading ??
      ((session && walkthroughOf(session.run).title.trim()) || (introduction?.title ?? t(labTitleOf(this.protocol))))
    const isFitted = this.#isFitted && session !== null
    return html`<div class="lab ${isFitted ? 'fitted' : ''} ${session?.run.playedNode === undefined ? '' : 'playing'}" part="lab" role="group" tabindex="-1" aria-label=${t('Lab: {title}', { title })}>
      <header class="bar" part="header">
        <div class="title">${renderBreadcrumb(this.protocol, labTexts, t)} <h2>${title}</h2></div>
        ${this.#hasSwitch ? renderRunOnSwitch(livePlaceOf(this.runOn), t, place => this.#runOn(place)) : nothing}
        <button type="button" id="section-captions" ?disabled=${!(session?.run instanceof SimulatedRun)}
          @click=${() => this.#panels.load().then(panels => panels.openCaptions())}>${t('Add captions')}</button>
        <button type="button" id="section-share" aria-haspopup="dialog" ?hidden=${this.noEmbed} ?disabled=${session === null}
          @click=${() => this.#panels.load().then(panels => panels.openShareDialog())}>${t('Share or embed')}</button>
        ${isFitted ? nothing : this.#renderFitSwitch(t)}
        <p class="description">${introduction?.setup}</p>
      </header>
      <slot></slot>
      ${this.error === null ? nothing : html`<p class="error" part="error" role="alert">${t('This run could not be opened')}. ${this.error}</p>`}
      ${session === null ? this.#renderLoading(t) : this.#renderRun(session, title, t)}
    </div>`
  }

  #renderLoading(t: Translator): TemplateResult | typeof nothing {
    if (this.error !== null) return nothing
    return html`<p class="loading quiet"><span>${t('Loading…')}</span><span>${t('Scroll to this lab before printing, so that it loads.')}</span></p>`
  }

  /** Returns a function that reverts the user's last change, or null if there is nothing to undo. */
  #undoOf(session: LabSession): (() => void) | null {
    if (isPresented(session.run)) return null // The changes are the author's, and the captions depend on them.
    if (session.isUndoable)
      return () => {
        this.playback.pause()
        session.undo()
      }
    const isMutant = keyMomentsOf(session.run).mutant !== null && !session.isLive
    return isMutant ? () => this.#changeAttributes({ mutant: null }, null) : null
  }

  #renderRun(session: LabSession, title: string, t: Translator): TemplateResult {
    const labTexts = this.#labTexts.texts ?? englishLabTexts(session.lab)
    const { room, password, relays, meet, compact } = this
    const panels = this.#panels.value
    const run = { session, labTexts, t }
    const shown = {
      ...run,
      attributes: this.#attributes,
      challenge: this.#challenge,
      place: livePlaceOf(this.runOn),
      room,
      password,
      relays,
      meet,
    }
    const overview: Parameters<LabOverview['render']>[0] = {
      session,
      texts: { labTexts, t, runCaptions: panels?.runCaptions ?? null },
      language: this.#language.code,
      playback: this.playback,
      openNodeMenu: (peer, place) => panels?.openNodeMenu(peer, place),
      changeOption: change => this.#changeRun(session, change, { atMs: session.atMs }),
      mutant: keyMomentsOf(session.run).mutant?.name ?? null,
      scenarioBeforeMutant: this.#beforeMutant?.scenario ?? null,
      undo: this.#undoOf(session),
      openScenario: change => this.#changeRun(session, change),
    }
    const comparison = this.beside === null ? null : this.#comparison.value
    return html`<div class="columns">
        ${this.#isAwaitingLiveRun ? html`<p class="stage waiting quiet">${t('The live run appears here once this tab has joined it.')}</p>` : nothing}
        <div class="stage" part="stage" ?hidden=${this.#isAwaitingLiveRun}>
          <div class="bar settings">
            ${this.#isFitted ? html`<h2>${title}</h2>` : renderBackendBadge(session, t)}
            ${renderScenarioChoice(session, labTexts, t, change => this.#changeRun(session, change))}
            <div class="bar parameters ${session.lab.parameters ? 'declared' : ''}" part="parameters">${compact ? nothing : panels?.renderParameters(shown)}</div>
            ${panels?.renderRestartNotice(shown)} ${this.#isFitted ? this.#renderFitSwitch(t) : nothing}
          </div>
          ${comparison?.renderTitle(overview)} ${this.#overview.render(overview)} ${comparison?.render(overview, this.#attributes)}
          <slot name="caption"></slot>
          <div class="try-it">${compact ? nothing : panels?.renderTryIt(shown)}</div>
        </div>
        <div class="side">${panels?.renderLiveCluster(shown)} ${compact ? nothing : panels?.renderSide(shown)}</div>
      </div>
      <footer part="references">${compact ? nothing : panels?.renderFooter(shown)}</footer>
      ${compact ? nothing : panels?.renderPopups(shown)}`
  }
}
