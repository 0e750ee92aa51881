// The instructor's console: the lesson's steps, the stage that the class sees, and a panel with notes and controls.

import { html, LitElement, nothing, type TemplateResult } from 'lit'
import { assignmentLabPrefix, labTitleOf, labTopics } from '../../lab/catalog.ts'
import type { Translator } from '../../locales/translator.ts'
import { relaysOfPage } from '../../network/discovery/site.ts'
import { formatCode } from '../../network/room/roster/owner-key.ts'
import { publicPageUrl, sharedPageUrl } from '../../network/room/shared-page-url.ts'
import { isPresent } from '../../services/classroom/attendance.ts'
import { rolesIn } from '../../services/classroom/available-roles.ts'
import { ConnectionMonitor } from '../../services/classroom/connection-monitor.ts'
import type { SkippedGroups } from '../../services/classroom/group-faults.ts'
import { isSplit } from '../../services/classroom/groups.ts'
import type { InstructorControls } from '../../services/classroom/instructor-controls.ts'
import type { JoinedClass } from '../../services/classroom/joined-class.ts'
import { isInLobby } from '../../services/classroom/lesson.ts'
import { type LessonPlan, type PlanStep, parseLessonPlan, withStep } from '../../services/classroom/lesson-plan.ts'
import {
  feedProjector,
  projectorWindowName,
  type StageCommand,
  type StageState,
} from '../../services/classroom/projector-link.ts'
import { connectionStatusOf } from '../../services/page/connection-status.ts'
import { pageRoomOf } from '../../services/page/page-room.ts'
import { loadElement } from '../element-loaders.ts'
import { invitationStyles, renderPublicServerConsent } from '../room/invitation-view.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { renderAdmission } from './admission-view.ts'
import { ClassController } from './class-controller.ts'
import { ClassLabs } from './class-labs.ts'
import { listenForClicker } from './clicker.ts'
import {
  type ClassConnections,
  connectionCheckStyles,
  type DismissibleWarning,
  renderConnectionCheck,
  renderConnectionWarnings,
} from './connection-check.ts'
import { consoleStyles } from './console-styles.ts'
import { renderSaving } from './export-view.ts'
import { renderGroups } from './groups-view.ts'
import { labSubjectOf, renderImprovisePanel, stepSourceOfView } from './improvise-panel.ts'
import { classLink, typedAddress } from './join-link.ts'
import { lessonErrorText, saveLessonFile } from './lesson-library.ts'
import { LinkedRun } from './linked-run.ts'
import { renderRecoveryCode } from './lobby-view.ts'
import { markdownStyles } from './markdown.ts'
import { renderPlayStatus } from './play-progress-view.ts'
import { SeatMap } from './seat-map.ts'
import { renderStepPanel, type StepPanelOptions } from './step-panel.ts'
import { classLabStyles, classroomStyles, projectedStyles, runSummaryStyles } from './styles.ts'
import { renderRunWallet } from './wallet-view.ts'

/** A live run changes without any change to the class. */
const summaryIntervalMs = 500

type Panel = 'step' | 'seats' | 'add' | 'menu' | 'editor' | 'finish'

export class SwarmClassConsole extends LitElement {
  static override readonly styles = [
    baseStyles,
    classroomStyles,
    classLabStyles,
    markdownStyles,
    invitationStyles,
    projectedStyles,
    runSummaryStyles,
    consoleStyles,
    connectionCheckStyles,
  ]
  static override readonly properties = {
    joined: { attribute: false },
    t: { attribute: false },
    offeredPlan: { attribute: false },
    panel: { state: true },
    hasLabPanels: { state: true },
    skippedGroups: { state: true },
    errorText: { state: true },
    phone: { state: true },
  }

  /** Another class needs a new element. */
  declare joined: JoinedClass
  declare t: Translator
  declare controls: InstructorControls
  /** Resolves with the student whose view a rehearsal shows. */
  declare rehearsal: Promise<JoinedClass> | null
  declare offeredPlan: LessonPlan | null
  declare leave: () => void
  declare private panel: Panel
  /** Null until the instructor chooses. An improvised lab needs its panels, and a planned one rarely does. */
  declare private hasLabPanels: boolean | null
  declare private skippedGroups: SkippedGroups | null
  declare private errorText: ((t: Translator) => string) | null
  declare private phone: JoinedClass | null
  readonly #seatMap = new SeatMap(this)
  readonly #linkedRun = new LinkedRun(this)
  #labs!: ClassLabs
  #monitor!: ConnectionMonitor
  #connection = new AbortController()
  /** The editor's text, which need not be valid. */
  #draft: string | null = null
  #isOfferTaken = false
  #position = ''

  constructor() {
    super()
    this.panel = 'step'
    this.hasLabPanels = this.skippedGroups = this.errorText = this.phone = null
    new ClassController(this, () => this.joined)
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.#labs ??= new ClassLabs(this, this.joined, this.controls.labs)
    this.#connection = new AbortController()
    this.#monitorConnections(this.#connection.signal)
    this.#feedProjector(this.#connection.signal)
    listenForClicker(this, this.#command, this.#connection.signal)
    this.rehearsal?.then(
      phone => (this.phone = phone),
      error => (this.errorText = t => lessonErrorText(error, t)),
    )
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#connection.abort()
  }

  #monitorConnections(signal: AbortSignal): void {
    const { room, session, isRehearsal, changed } = this.joined
    this.#monitor = new ConnectionMonitor({
      page: new URL(location.href),
      publicPage: publicPageUrl(),
      relayUrl: relaysOfPage().find(url => room.address?.relays.includes(url)) ?? null,
      isJoined: () => connectionStatusOf(room).servers === 'joined',
      signal,
      onChange: changed,
    })
    const update = () =>
      this.#monitor.setLobbyEmpty(!isRehearsal && isInLobby(session.lesson) && session.present.size === 0)
    update()
    signal.addEventListener('abort', this.joined.subscribe(update))
  }

  #feedProjector(signal: AbortSignal): void {
    const { labs } = this.controls
    const state = () => ({ ...this.#stageState, summary: labs.ownSummary })
    const update = feedProjector({ classCode: this.joined.classCode, signal, state, onCommand: this.#command })
    const summaries = setInterval(() => labs.run && update(), summaryIntervalMs)
    signal.addEventListener('abort', () => clearInterval(summaries))
    signal.addEventListener('abort', this.joined.subscribe(update))
  }

  readonly #command = (command: StageCommand): void => {
    this.errorText = null
    void this.controls.command(command)
  }

  protected override willUpdate(): void {
    const { number, isAside } = this.joined.session.lesson.step
    if (this.#position === `${number} ${isAside}`) return
    this.#position = `${number} ${isAside}`
    this.hasLabPanels = null
    void this.updateComplete.then(() => this.#revealCurrentStep())
  }

  /** Unlike `scrollIntoView`, this never scrolls the page. */
  #revealCurrentStep(): void {
    const list = this.renderRoot.querySelector<HTMLElement>('.steps')
    const step = list?.querySelector('[aria-current]')?.getBoundingClientRect()
    if (list && step) list.scrollTop += step.top - list.getBoundingClientRect().top - list.clientHeight / 2
  }

  /** This page, at the address that students open. */
  get #entrance(): URL {
    return this.#monitor.publicPage ?? sharedPageUrl()
  }

  get #connections(): ClassConnections {
    const { room, session, otherDevices } = this.joined
    const { servers, hasRelay, problem, isPolling, relayKeyChange, failures } = connectionStatusOf(room)
    const { addressProblem, hasMoved, isLobbyOverdue } = this.#monitor
    return {
      servers: hasRelay ? 'relay' : pageRoomOf(room).servers,
      isJoined: servers === 'joined',
      problem,
      isPolling,
      hasNewKey: relayKeyChange !== null,
      link: classLink(pageRoomOf(room), this.#entrance),
      addressProblem,
      hasMoved,
      isLocked: session.roster.admission === 'locked',
      isLobbyOverdue,
      routes: otherDevices.map(({ route }) => route),
      unreachedCount: failures.unreachedCount,
    }
  }

  readonly #dismiss = (warning: DismissibleWarning): void => {
    if (warning === 'new-key') connectionStatusOf(this.joined.room).dismissRelayKeyChange()
    else this.#monitor.dismiss(warning)
    // The button is about to disappear, and must not take the focus with it.
    this.renderRoot
      .querySelector<HTMLElement>(this.joined.records.isProjecting ? '[slot=tools]' : '.top .code')
      ?.focus({ preventScroll: true })
  }

  get #stageState(): StageState {
    const { classCode, room, session, records, isRehearsal, nameOf } = this.joined
    return {
      classCode,
      link: classLink(pageRoomOf(room), this.#entrance),
      address: typedAddress(pageRoomOf(room), this.#entrance),
      isRehearsal,
      isJoiningBlocked: (connectionStatusOf(room).problem ?? this.#monitor.addressProblem) !== null,
      hasServers: pageRoomOf(room).servers !== 'none',
      isLobbyOpen: this.controls.isLobbyOpen,
      lesson: session.lesson,
      students: records.attendance.all.map(seat => ({
        id: seat.student,
        name: nameOf(seat.student),
        isPresent: isPresent(seat),
        codeStatus: session.codeStatusOf(seat.student),
      })),
      predictionCount: session.predictions.size,
      voterCount: new Set([...records.attendance.present.map(({ student }) => student), ...session.predictions.keys()])
        .size,
      reports: this.controls.director.reports,
      game: this.controls.challenges.progress,
      summary: null,
    }
  }

  get #panelOptions(): StepPanelOptions {
    const { session, records } = this.joined
    return {
      t: this.t,
      session,
      attendance: records.attendance,
      labSynchronizer: this.controls.labs,
      runs: this.controls.runs,
      labTexts: this.#labs.texts,
      lab: this.#labs.lab,
      player: this.controls.player,
      director: this.controls.director,
      command: this.#command,
      deciding: this.controls.challenges.deciding.map(this.joined.nameOf),
      hasLabPanels: this.hasLabPanels ?? session.lesson.step.isAside,
      showLabPanels: isShown => (this.hasLabPanels = isShown),
      skippedGroups: this.skippedGroups,
      reportSkipped: skipped => (this.skippedGroups = skipped),
    }
  }

  #setProjecting(isProjecting: boolean): void {
    this.joined.records.isProjecting = isProjecting
    this.joined.save()
    this.panel = 'step'
    this.requestUpdate()
  }

  readonly #openProjector = (): void => {
    const opened = window.open(location.href, projectorWindowName(this.joined.classCode), 'popup,width=1280,height=720')
    if (opened === null)
      this.errorText = t =>
        t('The browser has blocked the projector window. Allow pop-ups, or choose “Project this window” from the menu.')
  }

  async #showPanel(panel: Panel): Promise<void> {
    const closed = this.panel
    this.panel = panel
    await this.updateComplete
    const target =
      panel === 'step'
        ? `[data-opens=${['editor', 'finish'].includes(closed) ? 'menu' : closed}]`
        : '.panel .heading button'
    this.renderRoot.querySelector<HTMLElement>(target)?.focus({ preventScroll: panel === 'step' })
  }

  #renderOpener(panel: Panel, content: unknown, style = '', label?: string): TemplateResult {
    return html`<button type="button" class=${style} data-opens=${panel} aria-expanded=${this.panel === panel} aria-label=${label ?? nothing}
      @click=${() => this.#showPanel(this.panel === panel ? 'step' : panel)}>${content}</button>`
  }

  /** The stage stays in the same place in both modes, so that switching between them keeps the lab's run. */
  protected override render(): TemplateResult {
    const [{ t, phone }, { isProjecting }, options] = [this, this.joined.records, this.#panelOptions]
    const { run, isJoiningRun } = options.labSynchronizer
    return html`${this.joined.isRehearsal ? nothing : renderConnectionWarnings(this.#connections, t, this.#dismiss)}
    <div class="console ${isProjecting ? 'projected' : ''}" data-panel=${this.panel}>
      ${isProjecting ? nothing : [this.#renderTop(), this.#renderSteps()]}
      <swarm-class-stage class=${isProjecting ? 'projected' : ''} exportparts="lobby, qr" .state=${this.#stageState} .t=${t} .isProjected=${isProjecting} .command=${this.#command}>
        <div class="lab-frame">
          ${isJoiningRun ? html`<p class="lead">${t('Joining the live run…')}</p>` : nothing}
          ${renderPlayStatus(run, options)}
          ${this.#labs.renderLab({ isFree: true, hasPanels: options.hasLabPanels && !isProjecting })}
          ${isProjecting ? nothing : renderRunWallet(run, t)}
        </div>
        <button type="button" slot="tools" @click=${() => this.#setProjecting(false)}>${t('Back to the console')}</button>
      </swarm-class-stage>
      ${isProjecting ? nothing : [html`<div class="panel">${this.#renderPanel(options)}</div>`, this.#renderMoves()]}
      ${
        this.joined.isRehearsal
          ? html`<section class="phone" aria-labelledby="phone"><h3 id="phone">${t('A student’s phone. Try it.')}</h3>
            ${phone === null ? nothing : html`<swarm-class-student .joined=${phone} .t=${t} .leave=${null} .setName=${(name: string) => phone.room.setName(name)}></swarm-class-student>`}</section>`
          : nothing
      }
    </div>`
  }

  #renderTop(): TemplateResult {
    const [{ t }, { classCode, session, records, isRehearsal }] = [this, this.joined]
    const [students, waiting] = [records.attendance.present.length, session.roster.waiting.length]
    const attendance = html`<span aria-live="polite">${t('{students, plural, one {1 student} other {{students} students}}', { students })}${waiting === 0 ? nothing : html` · ${t('{waiting} waiting to join', { waiting })}`}</span>`
    const { stepError } = this.controls
    const stepErrorText = stepError && t('This step could not be shown: {reason}', { reason: stepError.message })
    const error = this.errorText?.(t) ?? stepErrorText ?? this.#labs.errorText
    return html`<header class="top">
      <h2>${session.lesson.step.lesson || t('Live class')}</h2>
      <button type="button" class="code" part="button" aria-pressed=${this.controls.isLobbyOpen} title=${t('Show the class code')}
        @click=${() => this.#command('toggleLobby')}>${t('Class code')} <b>${formatCode(classCode)}</b></button>
      ${this.#renderOpener('seats', attendance, waiting === 0 ? '' : 'primary')}
      ${isRehearsal ? html`<button type="button" part="button" @click=${this.leave}>${t('End the rehearsal')}</button>` : html`<button type="button" part="button" @click=${this.#openProjector}>${t('Open projector window')}</button>`}
      ${this.#renderOpener('menu', '⋯', 'more', t('More'))}
      ${error === null ? nothing : html`<p class="error" role="alert">${error}</p>`}
      ${session.isLeading ? nothing : html`<div class="news row"><p role="status">${t('Another tab or device is leading this class, and the students are connected to it.')}</p><button type="button" @click=${() => session.roster.takeOver()}>${t('Lead from this tab')}</button></div>`}
      ${this.controls.labs.isAwaitingRun ? html`<p class="news" role="status">${t('The live run will resume when its students reconnect. Moving to another step ends it.')}</p>` : nothing}
      ${this.#renderOffer()}
    </header>`
  }

  /** The site that opened a tab can change its URL, so what a link asks for is offered rather than shown. */
  #renderOffer(): TemplateResult | typeof nothing {
    const [{ t, offeredPlan: plan }, protocol, player] = [this, this.#linkedRun.protocol, this.controls.player]
    const offer = (labTitle: string, run: () => unknown) =>
      html`<div class="news row"><button type="button" @click=${run}>${t('Show “{labTitle}” to the class', { labTitle })}</button></div>`
    if (protocol !== null && labTopics.some(({ labs }) => labs.some(name => name === protocol)))
      return offer(t(labTitleOf(protocol)), () => player.improvise(labSubjectOf(protocol, this.#linkedRun.take())))
    if (plan === null || this.#isOfferTaken || plan.title === this.joined.session.lesson.step.lesson) return nothing
    return offer(plan.title, () => {
      this.#isOfferTaken = true
      this.#draft = null
      return Promise.all([player.start(plan), player.next()])
    })
  }

  #renderSteps(): TemplateResult {
    const [{ t }, { number, isAside }] = [this, this.joined.session.lesson.step]
    const steps = (this.controls.player.plan?.steps ?? []).map(step => [step.title, kindOf(step, t)])
    const renderStep = ([title, kind]: readonly string[], index: number) =>
      html`<li><button type="button" class=${isAside && index + 1 === number ? 'left' : ''} aria-current=${!isAside && index + 1 === number ? 'step' : nothing}
        @click=${() => this.controls.player.goTo(index + 1)}>${index + 1}. ${title}<small>${kind}</small></button></li>`
    return html`<nav class="steps" aria-label=${t('Steps')}><ol>${[[t('Join', {}, 'step'), t('QR code')], ...steps].map(renderStep)}</ol>
      ${this.#renderOpener('add', t('+ Lab, question or activity'), 'add')}</nav>`
  }

  #renderMoves(): TemplateResult {
    const [{ t }, player] = [this, this.controls.player]
    const [{ number, isAside }, move] = [this.joined.session.lesson.step, player.nextMove]
    const labels = {
      reveal: t('Next: Show the predictions'),
      answer: t('Next: Show the answer'),
      closeQuestion: t('Next: Close the question'),
      startClusters: t('Next: Start the clusters'),
      return: t('Next: Return to the lesson'),
      end: player.plan === null ? t('Next') : t('Finish the lesson'),
      startGame: t('Next: Start the game'),
      closeRound: this.joined.session.lesson.challenge?.isPaused
        ? t('Next: Resume the game')
        : t('Next: Close the round'),
      nextGame: t('Next: Game 2'),
      wait: t('Next'),
    }
    const isOver = move.type === 'end' && player.plan !== null && !this.controls.isLobbyOpen
    const isStuck =
      (move.type === 'startClusters' && this.joined.session.studentsWithCode.length === 0) ||
      (move.type === 'game' && move.move === 'wait') ||
      (move.type === 'end' && !isOver)
    const label =
      move.type === 'step'
        ? t('Next: {title}', { title: move.step.title })
        : labels[move.type === 'game' ? move.move : move.type]
    return html`<footer class="moves">
      <button type="button" class="back" aria-disabled=${number === 1 && !isAside} @click=${() => this.#command('back')}>${t('Back')}</button>
      <span class="quiet" role="status">${isAside ? t('Improvising') : t('Step {number} of {count}', { number, count: player.stepCount })}</span>
      <button type="button" class="next primary" part="button" aria-disabled=${isStuck} @click=${() => (isOver ? this.#finish() : this.#command('next'))}>${label}</button>
    </footer>`
  }

  /** Leads to saving the results and ending the class. */
  async #finish(): Promise<void> {
    await this.#showPanel('finish')
    for (const details of this.renderRoot.querySelectorAll<HTMLDetailsElement>('.panel details')) details.open = true
  }

  #renderPanel(options: StepPanelOptions): unknown {
    const [{ t, panel }, close] = [this, () => this.#showPanel('step')]
    if (panel === 'step') return isInLobby(options.session.lesson) ? this.#renderJoinPanel() : renderStepPanel(options)
    const titles = {
      seats: t('Seats'),
      add: t('Improvise'),
      menu: t('More'),
      editor: t('Edit the lesson'),
      finish: t('Finish the lesson'),
    }
    const content = {
      seats: () => this.#renderSeats(options),
      add: () => renderImprovisePanel(this.controls.player, t, close),
      menu: () => this.#renderMenu(),
      editor: () => this.#renderEditor(),
      finish: () => html`${this.#renderSaving()}${this.joined.isRehearsal ? nothing : this.#renderLeaving()}`,
    }
    return html`<div class="heading"><h3>${titles[panel]}</h3><button type="button" aria-label=${t('Close')} @click=${close}>✕</button></div>${content[panel]()}`
  }

  #renderJoinPanel(): TemplateResult {
    const [{ t }, { room, isRehearsal }] = [this, this.joined]
    const pageRoom = pageRoomOf(room)
    const names = this.joined.records.attendance.present.map(({ name }) => name)
    const hint =
      this.controls.player.plan === null
        ? t('Once your students have joined, add a lab, a question or an activity.')
        : t('Once your students have joined, press Next. A presentation clicker works too.')
    if (isRehearsal)
      return html`<p>${t('Five students run on this page, each as a real peer. You operate the phone, and the others act by themselves.')}</p><p>${t('Press Next to play the lesson.')}</p>`
    return html`<p>${hint}</p>
      ${pageRoom.servers === 'none' ? html`<section><p class="no-relay"><b>${t('This site has no relay, so only tabs of this browser can join for now.')}</b></p><p class="small">${t('Public servers do not help on Wi-Fi that isolates its devices, as on most campuses. There, run a relay with “npx --offline tabswarm relay --tunnel”.')}</p>${renderPublicServerConsent(pageRoom, t)}</section>` : nothing}
      ${renderConnectionCheck(this.#connections, t)}
      ${this.controls.player.plan === null ? renderImprovisePanel(this.controls.player, t, () => {}) : nothing}
      ${
        names.length === 0
          ? nothing
          : html`<section class="arrivals"><h3>${t('Check these names')}</h3><p>${names.join(' · ')}</p>
        <p class="quiet small">${t('Later steps show them on the projector.')}</p>
        <button type="button" @click=${() => this.#showPanel('seats')}>${t('Rename or remove a student')}</button></section>`
      }`
  }

  #renderSeats(options: StepPanelOptions): TemplateResult {
    const { session, attendance, labSynchronizer, lab, t } = options
    const { lesson, predictions, roster } = session
    const seats = this.#seatMap.render({
      seats: attendance.all,
      lesson,
      run: isSplit(lesson) ? null : labSynchronizer.run, // The grid shows the groups' nodes.
      roles: rolesIn(lab?.session ?? null),
      predictions,
      progressOf: student => session.progressOf(student),
      t,
      roster,
      rename: (student, name) => session.rename(student, name),
      cut: sides => session.change({ sides }),
    })
    return html`<section>${renderAdmission(session, t)}</section>${renderGroups(options)}<section>${seats}</section>`
  }

  #renderMenu(): TemplateResult {
    const [{ t }, { session, recoveryCode, isRehearsal }] = [this, this.joined]
    const [{ plan }, view] = [this.controls.player, stepSourceOfView(session.lesson, t)]
    const button = (label: string, run: () => unknown, isEnabled = true) =>
      html`<button type="button" ?disabled=${!isEnabled} @click=${run}>${label}</button>`
    return html`<div class="commands">
        ${button(t('Project this window'), () => this.#setProjecting(true))}
        ${isRehearsal ? button(t('Open projector window'), this.#openProjector) : nothing}
        ${button(t('Improvise'), () => this.#showPanel('add'))}
        ${button(t('Add this view as a step'), () => this.#addStep(view!), view !== null)}
        ${button(t('Edit the lesson'), () => this.#showPanel('editor'))}
        ${button(t('Save the lesson'), () => saveLessonFile(plan!.source, t), plan !== null)}
      </div>
      <div>${this.#renderSaving()}
        ${isRehearsal ? nothing : [renderConnectionCheck(this.#connections, t), renderRecoveryCode(recoveryCode!, t), this.#renderLeaving()]}</div>`
  }

  #renderSaving(): TemplateResult {
    const [{ t }, { classCode, session, records }] = [this, this.joined]
    return renderSaving({ classCode, session, seats: records.attendance.all, recordings: this.controls.labs, t })
  }

  #renderLeaving(): TemplateResult {
    const [{ t }, { session }] = [this, this.joined]
    return html`<details class="leave"><summary>${t('End class')}</summary>
      <p>${t('This browser remembers your class so that you can resume it. Both buttons erase it here, including attendance and predictions, so save your results first.')}</p>
      <p class="row">
        <button type="button" part="button" @click=${() => session.change({ hasEnded: true })}>${t('End class and forget it')}</button>
        <button type="button" part="button" @click=${this.leave}>${t('Leave without ending')}</button>
      </p>
      <p class="quiet small">${t('If you leave without ending the class, students stay in it and you need the recovery code to return.')}</p>
    </details>`
  }

  /** The new step follows the current one. */
  #addStep(step: string): void {
    const { number } = this.joined.session.lesson.step
    const source = this.controls.player.plan?.source ?? `# ${this.t('My lesson')}\n`
    try {
      this.controls.player.adoptView(parseLessonPlan(withStep(source, number + 1, step)), number + 1)
      this.#draft &&= withStep(this.#draft, number + 1, step)
      void this.#showPanel('step')
    } catch (error) {
      this.errorText = t => lessonErrorText(error, t)
    }
  }

  #renderEditor(): TemplateResult {
    void loadElement('swarm-lesson-editor')
    const { t } = this
    const apply = (plan: LessonPlan) => {
      void this.controls.player.revise(plan)
      this.#draft = null
      void this.#showPanel('step')
    }
    const source = this.#draft ?? this.controls.player.plan?.source ?? `# ${t('My lesson')}\n\n## ${t('Welcome')}\n`
    return html`<swarm-lesson-editor .t=${t} .source=${source} .actions=${[{ label: t('Apply'), run: apply }]} .keep=${(text: string) => (this.#draft = text)}></swarm-lesson-editor>`
  }
}

function kindOf({ question, subject }: PlanStep, t: Translator): string {
  if (question !== null) return t('Question')
  if (subject === null) return t('Text')
  if (subject.type === 'lab') return t('Lab')
  if (subject.type === 'challenge') return t('Challenge')
  if (subject.type === 'devices')
    return subject.attributes.protocol.startsWith(assignmentLabPrefix) ? t('Students’ code') : t('Lab on devices')
  return subject.settings.kind === 'document' ? t('Activity, in groups') : t('Activity, whole class')
}
