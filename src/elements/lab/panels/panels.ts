// The panels are everything around a lab's diagram and player: the actions, the side column, the verdict and the sections
// that open on demand. They load after the first paint, and change the lab itself through `PanelActions`.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import { type Challenge, isChangeAllowed } from '../../../lab/interactive/challenge.ts'
import { PredictionQuiz } from '../../../lab/interactive/prediction-quiz.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { mayCrashNodes } from '../../../lab/permitted-faults.ts'
import type { LabTexts } from '../../../lab/texts.ts'
import type { Translator } from '../../../locales/translator.ts'
import { loadElement } from '../../element-loaders.ts'
import { requestFormsOf } from '../../faults/send-request.ts'
import { FormatterController } from '../../lab-view/formatter-controller.ts'
import { selectionOf } from '../../lab-view/selection.ts'
import { adoptStyles, Lazy } from '../../lazy-loading.ts'
import type { SwarmLiveCluster } from '../../live-cluster/swarm-live-cluster.ts'
import { LocalizeController } from '../../localize-controller.ts'
import type { ContextMenu } from '../../network/interaction/context-menu.ts'
import type { RunCaptions } from '../caption.ts'
import { DiagramHeight } from '../diagram-height.ts'
import type { LivePlace } from '../live-link.ts'
import { runPlaybackCommand } from '../playback/commands.ts'
import { renderControlBar } from '../playback/control-bar.ts'
import type { PlaybackController } from '../playback/controller.ts'
import { listenForShortcuts, type PlaybackCommand } from '../playback/keyboard-shortcuts.ts'
import { attributesForChallenge, type LabAttributes } from '../session/experiment-from-attributes.ts'
import type { OpenedSession } from '../session/open-from-attributes.ts'
import type { UrlHashController } from '../url-hash-controller.ts'
import { ActionFocusController } from './action-focus-controller.ts'
import { renderBranchTree } from './branch-tree.ts'
import { BrokenPropertyEvents } from './broken-property-events.ts'
import { renderChallengeList, renderCurrentChallenge } from './challenge-list.ts'
import { renderChangedOptions } from './changed-options.ts'
import { type ComparingHost, followDefaultComparison } from './default-comparison.ts'
import { renderFaultSwitch } from './fault-switch.ts'
import { renderKeyboardShortcutsDialog } from './keyboard-shortcuts-dialog.ts'
import { MainActionButtons } from './main-action-buttons.ts'
import { PendingSetUp } from './pending-set-up.ts'
import { renderPredictionQuiz } from './prediction-quiz.ts'
import { reconnectNetwork } from './reconnect-network.ts'
import { createRunCaptions } from './run-captions.ts'
import { renderExperimentForm } from './run-settings-form.ts'
import { renderRequestForm, type SectionName, showSection, viewsOf } from './sections.ts'
import { panelsStyles } from './styles.ts'
import { renderBrokenProperties, renderFullRecording, renderUndecidedProperties, renderVerdict } from './verdict.ts'

interface PanelsHost extends LitElement, ComparingHost {
  /** `off` disables the keyboard shortcuts. */
  keys: string | null
}

/** What the panels ask the lab element to do. */
export interface PanelActions {
  /** `challenge`: the current challenge, if it continues. */
  changeAttributes(change: LabAttributes, challenge: Challenge | null): void
  /** Shows another run; if opening fails, the lab keeps the current one and shows the error. */
  openSession(opening: Promise<OpenedSession>): Promise<void>
}

const sectionMessages = {
  break: msg('Break something'),
  inside: msg('Look inside'),
  messages: msg('Every message'),
  share: msg('Share'),
}

export class LabPanels {
  readonly #host: PanelsHost
  readonly #urlHash: UrlHashController
  readonly #playback: PlaybackController
  readonly #actions: PanelActions
  readonly #language: LocalizeController
  readonly #formatter: FormatterController
  readonly #share = new Lazy(() => import('./share-and-export.ts'))
  readonly #sessionOpeners = new Lazy(() => import('../session/open-from-share-link-or-trace.ts'))
  readonly #contextMenu: Lazy<ContextMenu>
  readonly runCaptions: RunCaptions
  readonly #diagramHeight = new DiagramHeight()
  readonly #brokenPropertyEvents: BrokenPropertyEvents
  readonly #pendingSetUp: PendingSetUp
  readonly #mainActions: MainActionButtons
  readonly #openSections = new Set<SectionName>() // the latest one stands first, next to its button
  readonly #loadingSections = new Set<SectionName>()
  #quiz: PredictionQuiz | null = null
  /** Position of the session when a share link was copied. */
  #copiedAt: number | null = null

  constructor(host: PanelsHost, urlHash: UrlHashController, playback: PlaybackController, actions: PanelActions) {
    this.#host = host
    this.#urlHash = urlHash
    this.#playback = playback
    this.#actions = actions
    this.#language = new LocalizeController(host)
    this.#formatter = new FormatterController(host)
    this.runCaptions = createRunCaptions({ language: this.#language, lab: host })
    this.#brokenPropertyEvents = new BrokenPropertyEvents(host)
    this.#pendingSetUp = new PendingSetUp(host)
    this.#mainActions = new MainActionButtons(playback, () => this.#liveCluster)
    host.addController(new ActionFocusController(host))
    adoptStyles(host, panelsStyles)
    followDefaultComparison(host)
    listenForShortcuts(host, (command, session) => this.runCommand(command, session))
    host.addEventListener('swarm-live', ({ detail }) => void this.#followLiveSession(detail))
    host.addEventListener('swarm-reconnect', () => reconnectNetwork(host.session!, () => playback.play()))
    this.#contextMenu = new Lazy(async () => {
      const { ContextMenu } = await import('../../network/interaction/context-menu.ts')
      return new ContextMenu(host, this.#language, peer => this.#lookInside(peer))
    })
  }

  /** Until then, its texts are English. */
  async withTexts(): Promise<this> {
    await this.#language.loaded
    return this
  }

  #toggle(section: SectionName): void {
    if (!this.#openSections.delete(section)) void this.#open(section)
    this.#host.requestUpdate()
  }

  async #open(section: SectionName): Promise<void> {
    this.#openSections.add(section)
    this.#loadingSections.add(section)
    if (section === 'share') {
      void loadElement('swarm-network')
      void this.#share.load().then(() => this.#host.requestUpdate())
    }
    await showSection(this.#host, section, viewsOf(section, this.#host.session!))
    this.#loadingSections.delete(section)
    this.#host.requestUpdate()
  }

  /** Opens a section and moves the focus to it. */
  #show(section: SectionName): void {
    if (!this.#openSections.has(section)) this.#toggle(section)
    this.#query(`#section-${section}`)?.focus()
  }

  #lookInside(peer: PeerId): void {
    if (this.#host.session !== null) selectionOf(this.#host.session).select({ peer })
    this.#show('inside')
  }

  /** What can be done to a node opens from the node. */
  openNodeMenu(peer: PeerId, { right, bottom }: DOMRect): void {
    void this.#contextMenu.load().then(menu => menu.open({ type: 'node', peer }, right, bottom))
  }

  runCommand(command: PlaybackCommand, session: LabSession): void {
    runPlaybackCommand(command, {
      session,
      playback: this.#playback,
      showActions: () => this.#show('break'),
      toggleFullScreen: () =>
        void (document.fullscreenElement ? document.exitFullscreen() : this.#host.requestFullscreen()),
      showHelp: () => (this.#query('dialog') as HTMLDialogElement | null)?.showModal(),
      releaseFocus: () => this.#query('.lab')?.blur(),
    })
  }

  /** Must be called after each update of the lab. */
  afterUpdate(session: LabSession): void {
    this.#diagramHeight.keep(this.#query('swarm-diagram'), session)
    this.#brokenPropertyEvents.update(session)
  }

  renderChangedOptions(session: LabSession): TemplateResult | typeof nothing {
    return renderChangedOptions(session, this.#language.t, this.#formatter.formatter)
  }

  /** Removing the element leaves the room, and a new key joins another one. */
  renderLiveCluster({ session, attributes, place, room, password, relays, meet }: ShownLab): unknown {
    if (place === null) return nothing
    void loadElement('swarm-live-cluster')
    const { name } = session.lab
    return keyed(
      JSON.stringify([name, place, room]),
      html`<swarm-live-cluster .protocol=${name} .runOn=${place} .room=${room ?? ''} .password=${password ?? ''} .relays=${relays ?? ''} .meet=${meet ?? ''}
        .links=${this.#host.getAttribute('links') ?? ''} .labAttributes=${this.#pendingSetUp.appliedTo(attributes)} .shownSession=${session}></swarm-live-cluster>`,
    )
  }

  renderSectionButton(name: SectionName, className = ''): TemplateResult {
    return html`<button type="button" class=${className} id="section-${name}" aria-expanded=${this.#openSections.has(name)}
      @click=${() => this.#toggle(name)}>${this.#language.t(sectionMessages[name])}</button>`
  }

  /** The bar at the foot of the stage. A live lab without main actions offers the generic request form instead. */
  renderTryIt({ session, place }: ShownLab): TemplateResult {
    const { t } = this.#language
    const isLiveHere = place !== null && session.isLive
    const { mainActions, hasVisibleRequestForm = isLiveHere && Object.keys(requestFormsOf(session)).length > 0 } =
      session.lab
    const hasForm = mainActions === undefined && hasVisibleRequestForm
    const context = { session, t, formatter: this.#formatter.formatter }
    return html`<div class="bar">
        <b>${t('Try it')}</b> ${this.#mainActions.render(context)}
        ${renderFaultSwitch(session, t, change => this.changeAttributes(session, change, null))}
        ${this.renderSectionButton('break')}
      </div>
      ${this.#mainActions.renderOutcome(context)}
      ${hasForm && !this.#openSections.has('break') ? renderRequestForm(session) : nothing}`
  }

  /** Faults open next to the diagram, so that their effect is visible. */
  renderSide(shown: ShownLab): TemplateResult {
    const { session, t } = shown
    void loadElement('swarm-properties')
    return html`${this.#openSections.has('break') ? this.#renderOpenSection('break', shown) : nothing}
      <div class="property-list" role="group" tabindex="0" aria-label=${t('Properties')}><swarm-properties .session=${session}></swarm-properties></div>`
  }

  render(shown: ShownLab): TemplateResult {
    const { session, labTexts, challenge } = shown
    const { t, code } = this.#language
    return html`${renderFullRecording(session, t, code)}
      ${renderCurrentChallenge({ session, labTexts, t, current: challenge, language: code })}
      <div class="bar sections">
        ${renderVerdict(session, t, command => this.runCommand(command, session))}
        ${this.renderSectionButton('inside', 'quiet-button')} ${this.renderSectionButton('messages', 'quiet-button')}
      </div>
      ${[...this.#openSections]
        .filter(name => name !== 'break')
        .reverse()
        .map(name => this.#renderOpenSection(name, shown))}
      ${renderBrokenProperties(session, labTexts)}${renderUndecidedProperties(session, labTexts, t)}
      ${this.#contextMenu.value?.render(session)}
      ${renderKeyboardShortcutsDialog({ t, areEnabled: this.#host.keys !== 'off', setEnabled: areEnabled => void (this.#host.keys = areEnabled ? null : 'off') })}`
  }

  #renderOpenSection(name: SectionName, shown: ShownLab): TemplateResult {
    return html`<section class="opened" id="opened-${name}" tabindex=${name === 'share' ? -1 : nothing} aria-label=${shown.t(sectionMessages[name])}
      aria-busy=${this.#loadingSections.has(name)}>${this.#renderSection(name, shown)}</section>`
  }

  #renderSection(section: SectionName, shown: ShownLab): TemplateResult {
    const { session } = shown
    return html`${section === 'messages' ? this.#renderSteps(shown) : nothing}
      ${viewsOf(section, session).map(({ element, render }) => {
        void loadElement(element)
        // The timeline shows the answer of an open question.
        const isHidden = element === 'swarm-timeline' && this.#quiz?.question != null
        return html`<div class=${`surface ${element} ${isHidden ? 'invisible' : ''}`}>${render(session)}</div>`
      })}
      ${section === 'break' && (!session.isLive || mayCrashNodes(session.run)) ? this.#renderSetUp(shown) : nothing}
      ${section === 'share' ? this.#renderShare(session) : nothing}`
  }

  /** Steps, and a question about the next event, whose answer is in the diagrams below. */
  #renderSteps({ session, labTexts }: ShownLab): TemplateResult {
    if (this.#quiz?.session !== session) this.#quiz = new PredictionQuiz(session)
    const quiz = this.#quiz
    const { t } = this.#language
    return html`<div class="surface steps">
      ${renderControlBar({ session, t, runCommand: command => this.runCommand(command, session) })}
      ${session.run.backend === 'simulated' ? renderPredictionQuiz({ quiz, session, labTexts, t, askNext: () => this.#askPrediction(quiz) }) : nothing}
    </div>`
  }

  #renderSetUp({ session, labTexts, attributes, challenge }: ShownLab): TemplateResult {
    const { t } = this.#language
    const { formatter } = this.#formatter
    const controls = { formatter, t, members: session.members }
    const sentences = { t, labTexts, formatter, memberCount: session.members.length }
    const choose = (change: LabAttributes) => this.changeAttributes(session, change, challenge)
    return html`<div class="column"><div class="surface">
        <h3>${t('Set-up')}</h3>
        ${keyed(this.#pendingSetUp.formKey, renderExperimentForm({ session, labTexts, attributes: this.#pendingSetUp.appliedTo(attributes), t, language: this.#language.code, controls, changeAttributes: choose, beside: this.#host.beside, compareWith: beside => void (this.#host.beside = beside) }))}
      </div>
      <div class="surface">
        <h3>${t('Your runs')} <span class="quiet number">${session.branches.length}</span></h3>
        ${renderBranchTree({ session, t, sentences })}
        ${renderChallengeList({ session, labTexts, t, start: one => this.#startChallenge(one) })}
        <button type="button" class="help-open" aria-haspopup="dialog" @click=${() => this.runCommand('help', session)}>${t('Keyboard shortcuts')}</button>
      </div></div>`
  }

  #startChallenge(challenge: Challenge): void {
    this.#actions.changeAttributes(attributesForChallenge(challenge), challenge)
    this.#query('.lab')?.focus() // so that its keyboard shortcuts work
  }

  /** In a live run, a change of the set-up needs a restart for all participants. */
  changeAttributes(session: LabSession, change: LabAttributes, challenge: Challenge | null): void {
    const backendElement = this.#liveCluster
    const kept = challenge !== null && isChangeAllowed(challenge, change) ? challenge : null
    if (!session.isLive || backendElement === null) return this.#actions.changeAttributes(change, kept)
    void this.#pendingSetUp.propose(change, backendElement)
  }

  /** Shows a live run and follows its latest event. */
  async #followLiveSession(opened: OpenedSession): Promise<void> {
    await this.#actions.openSession(Promise.resolve(opened))
    this.#playback.play()
  }

  #askPrediction(quiz: PredictionQuiz): void {
    this.#playback.pause()
    quiz.askNext()
    this.#host.requestUpdate()
  }

  #renderShare(session: LabSession): TemplateResult {
    const { openSession } = this.#actions
    const hasNetwork = this.#openSections.has('messages') // what an exported image shows
    return html`<div class="surface">${this.#share.value?.renderShareAndExport({
      session,
      t: this.#language.t,
      urlHash: this.#urlHash,
      isCopied: this.#copiedAt === session.position,
      onCopied: () => {
        this.#copiedAt = session.position
        this.#host.requestUpdate()
      },
      findNetwork: () => this.#query('swarm-network'),
      openTraceFile: file =>
        void openSession(this.#sessionOpeners.load().then(({ openFromTraceFile }) => openFromTraceFile(file))),
      resimulate: () =>
        void openSession(this.#sessionOpeners.load().then(({ openResimulated }) => openResimulated(session.run))),
    })}</div>
      ${hasNetwork ? nothing : html`<div class="surface"><swarm-network .session=${session}></swarm-network></div>`}`
  }

  get #liveCluster(): SwarmLiveCluster | null {
    return this.#query('swarm-live-cluster') as SwarmLiveCluster | null
  }

  #query(selector: string): HTMLElement | null {
    return this.#host.renderRoot.querySelector<HTMLElement>(selector)
  }
}

// What the lab element currently shows, as its panels need it.

interface ShownLab {
  readonly session: LabSession
  readonly labTexts: LabTexts
  readonly t: Translator
  readonly attributes: LabAttributes
  readonly challenge: Challenge | null
  /** Null while the lab only simulates. */
  readonly place: LivePlace | null
  /** The room that the page has chosen for other devices, and its relays. */
  readonly room: string | null
  readonly password: string | null
  readonly relays: string | null
  readonly meet: string | null
}
