// The panels are everything around a lab's diagram and player: parameters, actions, the side column, the footer and the
// dialogs. They load after the first paint.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import { demonstrationOf } from '../../../lab/define-lab.ts'
import {
  attributesForChallenge,
  attributesForMutant,
  type LabAttributes,
  type OpenedSession,
} from '../../../lab/experiment-from-attributes.ts'
import { type Challenge, isChangeAllowed } from '../../../lab/interactive/challenge.ts'
import { PredictionQuiz } from '../../../lab/interactive/prediction-quiz.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import { mayCrashNodes } from '../../../lab/permitted-faults.ts'
import { momentsOf } from '../../../lab/player-moments.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import type { LabTexts } from '../../../lab/texts.ts'
import type { Translator } from '../../../locales/translator.ts'
import { loadElement } from '../../element-loaders.ts'
import { adoptStyles, Lazy } from '../../shared/lazy-loading.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import type { CaptionTexts, RunCaptions } from '../caption.ts'
import { DiagramHeight } from '../diagram-height.ts'
import type { SwarmLiveCluster } from '../live-cluster/swarm-live-cluster.ts'
import type { ContextMenu } from '../network/interaction/context-menu.ts'
import { connectedGroupsOf } from '../network/state/active-partitions.ts'
import { runPlaybackCommand } from '../playback/commands.ts'
import type { PlaybackController } from '../playback/controller.ts'
import { listenForShortcuts, type PlaybackCommand } from '../playback/keyboard-shortcuts.ts'
import { setupPositionOf } from '../playback/steps.ts'
import type { LivePlace } from '../run-on-switch.ts'
import { defaultRun } from '../scenario-choice.ts'
import type { Opening } from '../session/opening-position.ts'
import { optionsWith } from '../session/options-attribute.ts'
import { attributesForSettings, fixFor, settingsOfFix } from '../session/run-settings.ts'
import type { UrlHashController } from '../url-hash-controller.ts'
import { FormatterController } from '../view/formatter-controller.ts'
import { selectionOf } from '../view/selection.ts'
import { ActionFocusController } from './action-focus-controller.ts'
import { renderBranchTree } from './branch-tree.ts'
import { renderChallengeList, renderCurrentChallenge } from './challenge-list.ts'
import { type ComparingHost, followDefaultComparison } from './default-comparison.ts'
import { renderKeyboardShortcutsDialog } from './keyboard-shortcuts-dialog.ts'
import { MainActionButtons } from './main-action-buttons.ts'
import { renderParameters } from './parameters.ts'
import { PendingSetUp } from './pending-set-up.ts'
import type { PlayTheNodePanel } from './play-the-node.ts'
import { renderPredictionQuiz } from './prediction-quiz.ts'
import { renderReferences } from './references.ts'
import { RestartNotice } from './restart-notice.ts'
import { createRunCaptions } from './run-captions.ts'
import { renderExperimentForm } from './run-settings-form.ts'
import type { SectionName } from './sections.ts'
import type { ShareDialog } from './share-dialog.ts'
import { SidePanel } from './side-panel.ts'
import { StepEvents } from './step-events.ts'
import { panelsStyles } from './styles.ts'
import { ViolatedPropertyEvents } from './violated-property-events.ts'
import type { WalkthroughEditor } from './walkthrough-editor.ts'

interface PanelsHost extends LitElement, ComparingHost {
  /** `off` disables the keyboard shortcuts. */
  keys: string | null
  runOn: string | null
  readonly playback: PlaybackController
  openSession(opening: Promise<OpenedSession>): Promise<void>
}

/** Reruns the lab with other attributes. `challenge` is the current challenge, if it continues. */
type ChangeAttributes = (change: LabAttributes, challenge: Challenge | null, opening?: Opening) => void

export class LabPanels {
  readonly #host: PanelsHost
  readonly #playback: PlaybackController
  readonly #changeAttributes: ChangeAttributes
  readonly #language: LocalizeController
  readonly #formatter: FormatterController
  readonly #share: Lazy<ShareDialog>
  readonly #walkthroughEditor: Lazy<WalkthroughEditor>
  readonly #playTheNode: Lazy<PlayTheNodePanel>
  readonly #sidePanel: SidePanel
  readonly #contextMenu: Lazy<ContextMenu>
  readonly runCaptions: RunCaptions
  readonly #diagramHeight = new DiagramHeight()
  readonly #violatedPropertyEvents: ViolatedPropertyEvents
  readonly #stepEvents: StepEvents
  readonly #pendingSetUp: PendingSetUp
  readonly mainActions: MainActionButtons
  readonly #restartNotice: RestartNotice
  #quiz: PredictionQuiz | null = null

  constructor(
    host: PanelsHost,
    urlHash: UrlHashController,
    playback: PlaybackController,
    changeAttributes: ChangeAttributes,
  ) {
    this.#host = host
    this.#playback = playback
    this.#changeAttributes = changeAttributes
    this.#sidePanel = new SidePanel(host)
    this.#share = new Lazy(
      async () => new (await import('./share-dialog.ts')).ShareDialog(host, urlHash, () => this.openCaptions()),
    )
    this.#walkthroughEditor = new Lazy(
      async () => new (await import('./walkthrough-editor.ts')).WalkthroughEditor(host),
    )
    this.#playTheNode = new Lazy(async () => new (await import('./play-the-node.ts')).PlayTheNodePanel(host))
    this.#language = new LocalizeController(host)
    this.#formatter = new FormatterController(host)
    this.runCaptions = createRunCaptions({ language: this.#language, lab: host })
    this.#violatedPropertyEvents = new ViolatedPropertyEvents(host)
    this.#stepEvents = new StepEvents(host, playback)
    this.#pendingSetUp = new PendingSetUp(host)
    this.mainActions = new MainActionButtons(playback, () => this.#liveCluster)
    this.#restartNotice = new RestartNotice(host)
    host.addController(new ActionFocusController(host))
    adoptStyles(host, panelsStyles)
    followDefaultComparison(host)
    listenForShortcuts(host, (command, session) => this.runCommand(command, session))
    host.addEventListener('swarm-live', ({ detail }) => void this.#followLiveSession(detail))
    host.addEventListener('swarm-reconnect', () => reconnectNetwork(host.session!, () => playback.play()))
    this.#contextMenu = new Lazy(async () => {
      const { ContextMenu } = await import('../network/interaction/context-menu.ts')
      return new ContextMenu(host, this.#language, peer => this.#showState(peer))
    })
  }

  /** Resolves once the panels' text is in the reader's language. */
  async withTexts(): Promise<this> {
    await this.#language.loaded
    return this
  }

  #showState(peer: PeerId): void {
    if (this.#host.session !== null) selectionOf(this.#host.session).select({ peer })
    this.#sidePanel.show('state')
  }

  /** Pauses a simulation, so that the link and the images match what the reader sees. */
  async openShareDialog(): Promise<void> {
    if (!this.#host.session?.isLive) this.#playback.pause()
    await (await this.#share.load()).open()
  }

  async openCaptions(): Promise<void> {
    await this.#walkthroughEditor.load()
    this.#sidePanel.show('captions')
    await this.#host.updateComplete
    this.#query('.run-title')?.focus()
  }

  openNodeMenu(peer: PeerId, { right, bottom }: DOMRect): void {
    void this.#contextMenu.load().then(menu => menu.open({ type: 'node', peer }, right, bottom))
  }

  runCommand(command: PlaybackCommand, session: LabSession): void {
    runPlaybackCommand(command, {
      session,
      playback: this.#playback,
      showActions: () => this.#sidePanel.show('faults'),
      toggleFullScreen: () =>
        void (document.fullscreenElement
          ? document.exitFullscreen()
          : document.fullscreenEnabled && this.#host.requestFullscreen()),
      showHelp: () => (this.#query('dialog.help') as HTMLDialogElement | null)?.showModal(),
      releaseFocus: () => this.#query('.lab')?.blur(),
    })
  }

  /** Must be called after each update of the lab. */
  afterUpdate(session: LabSession, texts: CaptionTexts): void {
    this.#diagramHeight.keep(this.#query('swarm-diagram'), session)
    this.#stepEvents.update(session, texts)
    this.#violatedPropertyEvents.update(session)
  }

  get formatter(): LocalizedFormatter {
    return this.#formatter.formatter
  }

  renderParameters({ session, labTexts, t, challenge }: ShownLab): TemplateResult {
    const rerun = this.mayRerun(session) ? (change: LabAttributes) => this.rerun(session, change, challenge) : null
    return renderParameters({ session, labTexts, t, formatter: this.formatter, rerun })
  }

  /** A change keeps the reader's place in the run, so that they can see what it does to the step they are on. */
  rerun(session: LabSession, change: LabAttributes, challenge: Challenge | null): Promise<void> {
    const { run, position, atMs } = session
    const step = keyMomentsOf(run).found.find(found => found.position === position)?.moment.name
    const later = atMs >= (run.endMs ?? Infinity) ? 'end' : { atMs, step }
    return this.changeAttributes(session, change, challenge, position <= setupPositionOf(run) ? 'setup' : later)
  }

  /** A recording cannot be changed, and the instructor restarts the run of a class with the classroom's controls. */
  mayRerun({ run, isLive }: LabSession): boolean {
    return run instanceof SimulatedRun || (isLive && this.#liveCluster !== null)
  }

  /** Removing the element leaves the room, and a new key joins another one. */
  renderLiveCluster({ session, attributes, place, room, password, relays, meet }: ShownLab): unknown {
    if (place === null) return nothing
    void loadElement('swarm-live-cluster')
    const { name } = session.lab
    return keyed(
      JSON.stringify([name, room]),
      html`<swarm-live-cluster .protocol=${name} .runOn=${place} .room=${room ?? ''} .password=${password ?? ''} .relays=${relays ?? ''} .meet=${meet ?? ''}
        .links=${this.#host.getAttribute('links') ?? ''} .labAttributes=${this.#pendingSetUp.appliedTo(attributes)} .shownSession=${session}
        @change=${({ target }: Event) => void ((this.#host.runOn = (target as SwarmLiveCluster).runOn))}></swarm-live-cluster>`,
    )
  }

  renderRestartNotice({ session, place, t }: ShownLab): TemplateResult | typeof nothing {
    return this.#restartNotice.render(session, place === null ? null : this.#liveCluster, t)
  }

  /** The bar at the foot of the stage. */
  renderTryIt({ session, place }: ShownLab): TemplateResult {
    const { t } = this.#language
    const context = { session, t, formatter: this.#formatter.formatter }
    return html`<div class="bar">
        <b>${t('Try it')}</b> ${this.mainActions.render(context)}
        ${renderFaultSwitch(session, t, change => this.changeAttributes(session, change, null))}
        ${this.#sidePanel.renderButton('faults', t)} ${this.#renderPlayButton(session, t)}
        ${place === 'tabs' && session.isLive ? html`<span class="another-tab">${this.#liveCluster?.renderAnotherTab()}</span>` : nothing}
      </div>
      ${this.mainActions.renderOutcome(context)}`
  }

  /** A live run restarts with slower timers first, so the button needs a run that this page may restart. */
  #renderPlayButton(session: LabSession, t: Translator): TemplateResult | typeof nothing {
    const { lab, isLive } = session
    if (lab.exercises === undefined || !this.mayRerun(session) || (isLive && session.ownNode() === null)) return nothing
    const start = async () => {
      const panel = await this.#playTheNode.load()
      const paced = isLive ? await panel.startLive(session) : await panel.start(lab)
      await panel.focus()
      if (!paced || this.#liveCluster === null) return
      const reason = t('Deciding by hand takes time, so the run has to restart with longer timeouts.')
      await this.#pendingSetUp.propose({ options: optionsWith(session, paced) }, this.#liveCluster, reason)
    }
    return html`<button type="button" class="start-playing" @click=${start}>${t('Play the node')}</button>`
  }

  /** The panel follows the run, so it also appears when a link to an exercise is opened. */
  #renderPlayTheNode({ session, labTexts }: ShownLab): TemplateResult | typeof nothing {
    if (session.lab.exercises === undefined || session.run.playedNode === undefined) return nothing
    const panel = this.#playTheNode.value
    if (panel === null) void this.#playTheNode.load().then(() => this.#host.requestUpdate())
    const stop = () => {
      if (!session.isLive) this.#changeAttributes({ options: null }, null)
      this.#query('.start-playing')?.focus()
    }
    return panel?.render({ session, labTexts, t: this.#language.t }, stop) ?? nothing
  }

  renderSide(shown: ShownLab): TemplateResult {
    const { session, labTexts, t, challenge } = shown
    // A class has no such element, so its students get no controls for faults this way.
    const hasNetwork = shown.place !== null && this.#liveCluster?.hasJoined === true
    void loadElement('swarm-properties')
    return html`${this.#renderPlayTheNode(shown)} ${renderFullRecording(session, t)}
      ${renderCurrentChallenge({ session, labTexts, t, current: challenge, language: this.#language.code })}
      ${this.#sidePanel.render(session, hasNetwork, t, section => this.#renderExtras(section, shown))}
      <div class="property-list" role="group" tabindex="0" aria-label=${t('Properties')}>
        <swarm-properties .session=${session} .applyFix=${this.mayRerun(session) ? this.#applyFix : null}></swarm-properties>
        ${this.#renderBugButton(shown)}
      </div>`
  }

  /** Runs a mutant, preferably one that this scenario reveals, and opens the Code panel with its diff and the other bugs. */
  #renderBugButton({ session, t, challenge }: ShownLab): TemplateResult | typeof nothing {
    const { lab, run } = session
    const mutant = lab.mutants.find(one => demonstrationOf(lab, one).scenario === run.header.scenario) ?? lab.mutants[0]
    if (mutant === undefined || !(run instanceof SimulatedRun) || run.header.mutant !== null) return nothing
    const introduce = () => {
      void this.changeAttributes(session, attributesForMutant(lab, mutant), challenge)
      this.#sidePanel.show('code')
    }
    return html`<button type="button" class="introduce-bug" @click=${introduce}>${t('Introduce a bug')}</button>`
  }

  /** Shows the end of the fixed run, because only the whole run proves that the property now holds. */
  readonly #applyFix = (property: string): void => {
    const session = this.#host.session!
    const settings = settingsOfFix(fixFor(property, session.run)!)
    void this.changeAttributes(session, attributesForSettings(session, settings), null, 'end')
    this.#query('.play')?.focus() // The fix button is about to disappear.
  }

  renderFooter({ session, labTexts, t }: ShownLab): unknown {
    return renderReferences(session, labTexts, t)
  }

  renderPopups({ session, labTexts, t }: ShownLab): TemplateResult {
    return html`${this.#contextMenu.value?.render(session)} ${this.#share.value?.render(session, labTexts, t)}
      ${renderKeyboardShortcutsDialog({ t, areEnabled: this.#host.keys !== 'off', setEnabled: areEnabled => void (this.#host.keys = areEnabled ? null : 'off') })}`
  }

  #renderExtras(section: SectionName, shown: ShownLab): unknown {
    const { session, labTexts, t } = shown
    // Code in a sandbox runs only on real peers, so it has no seeds, mutants or scenarios to choose from.
    const hasSettings = session.history.protocol.external === undefined
    if (section === 'faults' && hasSettings && (!session.isLive || mayCrashNodes(session.run)))
      return this.#renderRunSettings(shown)
    if (section === 'network') return this.#liveCluster?.renderNetworkView()
    if (section === 'captions' && session.run instanceof SimulatedRun)
      return this.#walkthroughEditor.value?.render(session, session.run, t)
    if (section !== 'messages' || session.run.backend !== 'simulated') return nothing
    if (this.#quiz?.session !== session) this.#quiz = new PredictionQuiz(session)
    const quiz = this.#quiz
    return renderPredictionQuiz({ quiz, session, labTexts, t, askNext: () => this.#askPrediction(quiz) })
  }

  #renderRunSettings({ session, labTexts, attributes, challenge }: ShownLab): TemplateResult {
    const { t } = this.#language
    const { formatter } = this.#formatter
    const controls = { formatter, t, members: session.members }
    const sentences = { t, labTexts, formatter, memberCount: session.members.length }
    const choose = (change: LabAttributes) => this.changeAttributes(session, change, challenge)
    return html`<div>
        <h3>${t('Run settings')}</h3>
        ${keyed(this.#pendingSetUp.formKey, renderExperimentForm({ session, labTexts, attributes: this.#pendingSetUp.appliedTo(attributes), t, controls, changeAttributes: choose, beside: this.#host.beside, compareWith: beside => void (this.#host.beside = beside) }))}
      </div>
      <div>
        <h3>${t('Your runs')} <span class="quiet number">${session.branches.length}</span></h3>
        ${renderBranchTree({ session, t, sentences })}
        ${renderChallengeList({ session, labTexts, t, start: one => this.#startChallenge(one) })}
        <button type="button" class="help-open" aria-haspopup="dialog" @click=${() => this.runCommand('help', session)}>${t('Keyboard shortcuts')}</button>
      </div>`
  }

  #startChallenge(challenge: Challenge): void {
    this.#changeAttributes(attributesForChallenge(challenge), challenge)
    this.#query('.lab')?.focus() // The shortcuts work only while the lab has the focus.
  }

  /** In a live run, a change of settings restarts the run for all participants. */
  async changeAttributes(
    session: LabSession,
    change: LabAttributes,
    challenge: Challenge | null,
    opening?: Opening,
  ): Promise<void> {
    const backendElement = this.#liveCluster
    const kept = challenge !== null && isChangeAllowed(challenge, change) ? challenge : null
    if (!session.isLive || backendElement === null) return this.#changeAttributes(change, kept, opening)
    await this.#pendingSetUp.propose(change, backendElement)
  }

  /** Shows a live run and follows its latest event. */
  async #followLiveSession(opened: OpenedSession): Promise<void> {
    await this.#host.openSession(Promise.resolve(opened))
    this.#playback.play()
  }

  #askPrediction(quiz: PredictionQuiz): void {
    this.#playback.pause()
    quiz.askNext()
    this.#host.requestUpdate()
  }

  get #liveCluster(): SwarmLiveCluster | null {
    return this.#query('swarm-live-cluster') as SwarmLiveCluster | null
  }

  #query(selector: string): HTMLElement | null {
    return this.#host.renderRoot.querySelector<HTMLElement>(selector)
  }
}

function renderFullRecording({ run, history }: LabSession, t: Translator): TemplateResult | typeof nothing {
  if (!(run instanceof SimulatedRun && run.isFull)) return nothing
  return html`<p class="full" role="status">${t('The run stops here because the recording reached its limit of {count} events and messages. Restart it with fewer nodes.', { count: history.recordedItemCount.toLocaleString(t.language) })}</p>`
}

/** What the lab element currently shows. */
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

/** Toggles between a scenario and its faulty counterpart. */
function renderFaultSwitch(
  { lab, run }: LabSession,
  t: Translator,
  choose: (change: LabAttributes) => void,
): TemplateResult | typeof nothing {
  const current = run.header.scenario
  const without = lab.scenarios.find(
    ({ name, withFault }) => withFault !== undefined && (name === current || withFault === current),
  )
  if (without === undefined || run.backend !== 'simulated') return nothing
  const isOn = current === without.withFault
  return html`<label class="check"><input type="checkbox" role="switch" .checked=${isOn}
    @change=${() => choose({ ...defaultRun, scenario: isOn ? without.name : without.withFault! })} />${t('With the fault')}</label>`
}

/** Heals a partition, unless the scenario is about to heal it anyway. Calls `play` afterward to show the effect. */
export function reconnectNetwork(session: LabSession, play: () => void): void {
  const { run, history, members, position } = session
  const next = momentsOf(run).find(moment => moment.position > position)
  const isRepairedNext =
    next !== undefined && connectedGroupsOf(history.networkConditionsAt(next.position), members).length === 0
  if (isRepairedNext || session.perform({ type: 'fault', fault: { type: 'heal' } })) play()
}
