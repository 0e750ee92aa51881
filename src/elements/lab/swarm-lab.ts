// The <swarm-lab> element.
//
//   <swarm-lab protocol="raft" scenario="split-vote" seed="7"></swarm-lab>

import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { inlineMarkupStyles } from '../../diagrams/inline-markup.ts'
import type { SwarmDiagram } from '../../diagrams/swarm-diagram.ts'
import type { Lab } from '../../lab/define-lab.ts'
import type { Challenge } from '../../lab/interactive/challenge.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../lab/key-moments.ts'
import { registerLab } from '../../lab/registered-labs.ts'
import { englishLabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import { baseStyles } from '../base-styles.ts'
import { loadElement } from '../element-loaders.ts'
import { IntersectionController } from '../intersection-controller.ts'
import { selectionOf } from '../lab-view/selection.ts'
import { SessionProvider } from '../lab-view/session-provider.ts'
import { LabTextsController } from '../lab-view/texts-controller.ts'
import { Lazy, nextPaint } from '../lazy-loading.ts'
import { LocalizeController } from '../localize-controller.ts'
import { LabOverview } from './diagram-and-player.ts'
import { LabErrorEvent, RunChangedEvent } from './events.ts'
import { type LivePlace, liveLinkInUrl, livePlaceOf } from './live-link.ts'
import { PlaybackController } from './playback/controller.ts'
import { renderRunOnSwitch } from './run-on-switch.ts'
import { renderBackendBadge, renderScenarioChoice } from './scenario-choice.ts'
import type { LabAttributes } from './session/experiment-from-attributes.ts'
import { type OpenedSession, openFromAttributes } from './session/open-from-attributes.ts'
import { labStyles } from './styles.ts'
import { UrlHashController } from './url-hash-controller.ts'

/**
 * Runs a protocol in the page, with playback, fault injection, branches and every view.
 *
 * @tag swarm-lab
 * @fires {CustomEvent} swarm-run - The lab switched to another run.
 * @fires {CustomEvent} swarm-error - Something failed; `message` says why.
 * @fires {CustomEvent} swarm-property - A property is violated at the current position.
 * @fires {CustomEvent} swarm-live - The lab joined a live cluster.
 * @slot - Additional content, such as views of the run.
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
 * @csspart player
 * @csspart qr
 * @csspart run-on
 * @csspart setup
 * @csspart share
 * @csspart stage
 * @csspart transport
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
    runOn: { type: String, attribute: 'run-on', reflect: true },
    room: { type: String, reflect: true },
    password: { type: String },
    relays: { type: String },
    meet: { type: String },
    heading: { type: String },
    keys: { type: String },
    compact: { type: Boolean, reflect: true },
    beside: { type: String, reflect: true },
    lab: { attribute: false },
    session: { state: true },
    error: { state: true },
  }

  /** Name of the protocol's lab. */
  declare protocol: string
  /** Name of a scenario; by default the first. */
  declare scenario: string | null
  /** Seed of all random choices: the same seed gives the same run on every machine. */
  declare seed: string | number | null
  /** Number of nodes; by default the scenario's. */
  declare nodes: string | number | null
  /** Name of a mutant: a variant of the protocol with one deliberate bug that breaks a property. */
  declare mutant: string | null
  /** Adds random faults, as severe as the protocol's fault model allows. */
  declare hasRandomFaults: boolean
  /** Protocol options as a JSON object. */
  declare options: string | null
  /** `tabs` or `devices` runs the lab live, and `off` hides the "Run on" switch. By default the lab starts in the simulator. */
  declare runOn: string | null
  /** The room in which "Other devices" meet. By default the lab creates one. */
  declare room: string | null
  /** The password of that room, if it has one. */
  declare password: string | null
  /** Relay addresses, separated by spaces; by default the relay that serves the page. */
  declare relays: string | null
  /** `anywhere`: finds peers on other networks, through public servers of third parties. */
  declare meet: string | null
  /** Heading; by default the lab's title. */
  declare heading: string | null
  /** `off` disables the keyboard shortcuts. */
  declare keys: string | null
  /** Diagram, caption and player alone, for the text of a course. */
  declare compact: boolean
  /**
   * Runs to compare with, under the same seed and faults: up to two names of scenarios, mutants or protocols, separated by
   * spaces, or options as JSON.
   */
  declare beside: string | null
  /** A lab that the page defines itself, instead of naming a `protocol`. */
  declare lab: Lab | null
  /** The session that is shown; null until the lab is loaded. */
  declare session: LabSession | null
  declare private error: string | null
  /** Set by a class: the actions in the run are those of the lecturer. */
  isFollowing = false
  readonly #language = new LocalizeController(this)
  readonly #labTexts = new LabTextsController(this, () => ({ lab: this.session?.lab, language: this.#language.code }))
  readonly #intersection = new IntersectionController(this)
  readonly playback = new PlaybackController(
    this,
    () => this.session,
    () => this.#intersection.isVisible,
  )
  readonly #urlHash = new UrlHashController(this)
  readonly #overview = new LabOverview()
  readonly #panels = new Lazy(async () => {
    const { LabPanels } = await import('./panels/panels.ts')
    return new LabPanels(this, this.#urlHash, this.playback, {
      changeAttributes: (change, challenge) => this.#changeAttributes(change, challenge),
      openSession: opening => this.openSession(opening),
    }).withTexts()
  })
  readonly #comparison = new Lazy(async () => {
    const { Comparison } = await import('./comparison/comparison.ts')
    return new Comparison(this, why => void (this.error = why))
  })
  readonly #sessionProvider = new SessionProvider(this)
  #shownKey = ''
  #challenge: Challenge | null = null
  /** What was shown before a mutant was chosen. */
  #beforeMutant: { readonly attributes: LabAttributes; readonly scenario: string | null } | null = null
  #continueAtMs: number | null = null
  /** Hides the simulation until the live run appears, or the reader would mistake it for their cluster. */
  #isAwaitingLiveRun = false
  #unsubscribe: () => void = () => {}

  constructor() {
    super()
    this.protocol = ''
    this.scenario = this.seed = this.nodes = this.mutant = this.options = null
    this.heading = this.runOn = this.room = this.password = this.relays = this.meet = this.keys = this.beside = null
    this.hasRandomFaults = this.compact = false
    this.lab = this.session = this.error = null
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#unsubscribe()
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (changed.has('lab') && this.lab !== null) {
      registerLab(this.lab)
      this.protocol = this.lab.name
      this.#shownKey = '' // the same name may stand for another lab now
    }
    if (changed.has('protocol')) this.#followLiveLink()
    if (changed.has('runOn')) {
      this.#isAwaitingLiveRun = livePlaceOf(this.runOn) !== null
      this.#returnToSimulation()
    }
    if (changed.has('beside') && this.beside !== null) void this.#comparison.load().then(() => this.requestUpdate())
    if (!this.#intersection.isVisible && this.getAttribute('loading') !== 'eager') return
    void loadElement('swarm-diagram') // in parallel with the lab
    const link = this.#urlHash.takeLink()
    const attributesKey = this.#attributesKey
    if (link !== null) {
      this.#shownKey = attributesKey
      void this.openSession(
        import('./session/open-from-share-link-or-trace.ts').then(({ openFromShareLink, openFromTextLink }) =>
          link.type === 'share' ? openFromShareLink(link.fields) : openFromTextLink(link.fields, this.protocol),
        ),
      ).then(() => link.type === 'text' && this.scrollIntoView({ block: 'nearest' })) // others above it may have grown
    } else if (attributesKey !== this.#shownKey) {
      this.#shownKey = attributesKey
      void this.#openFromAttributes(attributesKey)
    }
  }

  get #hasSwitch(): boolean {
    return this.runOn !== 'off' && !this.compact
  }

  #followLiveLink(): void {
    const link = this.#hasSwitch && this.getAttribute('links') !== 'off' ? liveLinkInUrl(this.protocol) : null
    if (link === null || this.runOn !== null) return
    this.runOn = link.place
    this.scrollIntoView({ block: 'nearest' }) // A lab loads only once it is in view.
  }

  #runOn(place: LivePlace | null): void {
    this.runOn = place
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
    const start = { isChallenge: this.#challenge !== null, atMs: this.#continueAtMs }
    this.#continueAtMs = null
    try {
      const session = await openFromAttributes(this.protocol, this.#attributes, start)
      if (attributesKey === this.#shownKey) this.#showSession(session) // or the attributes changed while it was loading
    } catch (error) {
      this.error = (error as Error).message
    }
  }

  /**
   * Shows a session that was not opened from attributes, and reflects its experiment in them. On an error the current
   * session stays.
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
    await nextPaint()
    await Promise.all([this.#panels.load(), diagram?.loadLazyParts()])
    this.requestUpdate()
  }

  #changeAttributes(change: LabAttributes, challenge: Challenge | null): void {
    Object.assign(this, change.mutant === null ? this.#beforeMutant?.attributes : {}, change)
    this.#challenge = challenge
    this.#shownKey = '' // start again even if no attribute changed
    this.requestUpdate()
  }

  /** Shows the changed run at that time, or else where it opens. */
  #changeRun(session: LabSession, change: LabAttributes, atMs: number | null = null): void {
    void this.#panels.load().then(panels => {
      this.#continueAtMs = atMs
      panels.changeAttributes(session, change, this.#challenge)
    })
  }

  protected override updated(changed: PropertyValues): void {
    if (changed.has('error') && this.error !== null) this.dispatchEvent(new LabErrorEvent(this.error))
    if (this.session !== null) this.#panels.value?.afterUpdate(this.session)
  }

  protected override render(): TemplateResult {
    const { session } = this
    const [{ t }, { texts: labTexts }] = [this.#language, this.#labTexts]
    const title = this.heading ?? labTexts?.title ?? this.protocol
    return html`<div class="lab" part="lab" role="group" tabindex="-1" aria-label=${t('Lab: {title}', { title })}>
      <header class="bar" part="header">
        <h2>${title}</h2>
        ${this.#hasSwitch ? renderRunOnSwitch(livePlaceOf(this.runOn), t, place => this.#runOn(place)) : nothing}
        ${this.#panels.value?.renderSectionButton('share') ?? html`<span class="placeholder" aria-hidden="true">${t('Share')}</span>`}
        <p class="description">${labTexts?.description}</p>
      </header>
      <slot></slot>
      ${this.error === null ? nothing : html`<p class="error" part="error" role="alert">${t('This run could not be opened')}. ${this.error}</p>`}
      ${session === null ? html`<p class="quiet">${this.error === null ? t('Loading…') : nothing}</p>` : this.#renderRun(session, t)}
    </div>`
  }

  /** Returns to the run without the last change of the reader. */
  #undoOf(session: LabSession): (() => void) | null {
    if (session.isUndoable)
      return () => {
        this.playback.pause()
        session.undo()
      }
    const isMutant = keyMomentsOf(session.run).mutant !== null && !session.isLive
    return isMutant ? () => this.#changeAttributes({ mutant: null }, null) : null
  }

  #renderRun(session: LabSession, t: Translator): TemplateResult {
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
      changeOption: change => this.#changeRun(session, change, session.atMs),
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
            ${renderBackendBadge(session, t)}
            ${renderScenarioChoice(session, labTexts, t, change => this.#changeRun(session, change))}
            ${panels?.renderChangedOptions(session)}
          </div>
          ${comparison?.renderTitle(overview)} ${this.#overview.render(overview)} ${comparison?.render(overview, this.#attributes)}
          <div class="try-it">${compact ? nothing : panels?.renderTryIt(shown)}</div>
        </div>
        <div class="side">${panels?.renderLiveCluster(shown)} ${compact ? nothing : panels?.renderSide(shown)}</div>
      </div>
      <div class="below">${compact ? nothing : panels?.render(shown)}</div>`
  }
}
