// Renders the instructor's view: the lobby, the lab that students follow, and the class next to it.

import { html, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import { formatCode } from '../../network/roster/owner-key.ts'
import type { Attendance } from '../../services/classroom/attendance.ts'
import { rolesIn } from '../../services/classroom/available-roles.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import { isSplit } from '../../services/classroom/groups.ts'
import type { LabSynchronizer } from '../../services/classroom/lab-synchronizer.ts'
import { currentQuestionOf, isRecordingPaused } from '../../services/classroom/lesson.ts'
import { automaticNodesMax } from '../../services/live-lab/cluster-config.ts'
import type { PageRoom } from '../../services/page/page-room.ts'
import { lostQuorumText } from '../lab/live-cluster/node-labels.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { renderAdmission } from './admission-view.ts'
import { type ClassConnections, renderConnectionCheck } from './connection-check.ts'
import { renderSaving } from './export-view.ts'
import {
  type GroupCommandOptions,
  renderGroupName,
  renderGroups,
  renderGroupTools,
  renderSplitFields,
} from './groups-view.ts'
import type { LabChoice } from './lab-choice.ts'
import { renderLobby, renderRecoveryCode } from './lobby-view.ts'
import { renderPlayStatus } from './play-progress-view.ts'
import { renderPredictions, renderProjectedQuestion, renderQuestionForm } from './prediction-poll-view.ts'
import type { SeatMap } from './seat-map.ts'
import { renderRunWallet } from './wallet-view.ts'

export interface InstructorViewOptions extends GroupCommandOptions {
  readonly classCode: string
  readonly keyHash: string
  readonly pageRoom: PageRoom
  readonly recoveryCode: string
  readonly connections: ClassConnections
  readonly session: ClassSession
  readonly labSynchronizer: LabSynchronizer
  readonly attendance: Attendance
  readonly seatMap: SeatMap
  readonly labChoice: LabChoice
  readonly t: Translator
  /** The texts of the live run's lab. */
  readonly labTexts: LabTexts | null
  readonly language: string
  readonly error: string | null
  readonly isLobbyOpen: boolean
  /** The projector view has no seats, admission controls or recovery code. */
  readonly isProjecting: boolean
  /** The page has resumed a class with a live run, whose students have not reconnected yet. */
  readonly isAwaitingRun: boolean
  readonly lab: TemplateResult | typeof nothing
  readonly labElement: () => SwarmLab | null
  readonly chooseLab: (name: string) => void
  /** A lab to offer when the URL or the page names one, but the class in progress is showing another. */
  readonly namedLab: { readonly title: string; readonly open: () => void } | null
  readonly toggleLobby: () => void
  readonly toggleProjector: () => void
  readonly leave: () => void
}

/** The lab stays in the same place in both views, so that switching between them keeps its run. */
export function renderInstructorView(options: InstructorViewOptions): TemplateResult {
  const { classCode, session, attendance, t, isProjecting, isLobbyOpen, toggleLobby, toggleProjector, lab } = options
  const [students, waiting] = [attendance.present.length, session.roster.waiting.length]
  const hasOnlyLobby = isProjecting && lab === nothing
  return html`<header class="bar">
      <strong class="number" role="heading" aria-level="2">${formatCode(classCode)}</strong>
      <span role="status">${t('{students, plural, one {1 student} other {{students} students}}', { students })}
        ${waiting === 0 ? nothing : html`· <strong>${t('{waiting} waiting to join', { waiting })}</strong>`}</span>
      ${
        hasOnlyLobby
          ? nothing
          : html`<button type="button" part="button" aria-expanded=${isLobbyOpen} @click=${toggleLobby}>
        ${isLobbyOpen ? t('Hide the class code') : t('Show the class code')}</button>`
      }
      <button type="button" part="button" @click=${toggleProjector}>${isProjecting ? t('Exit projector view') : t('Projector view')}</button>
      ${isProjecting ? nothing : [renderConnectionCheck(options.connections, t), renderRecoveryCode(options.recoveryCode, t), renderLeaving(options)]}
    </header>
    ${session.isLeading || isProjecting ? nothing : renderTakeOver(options)}
    ${options.isAwaitingRun ? html`<p class="news" role="status">${t('The live run will resume when its students reconnect. Choosing a lab ends it.')}</p>` : nothing}
    ${isLobbyOpen || hasOnlyLobby ? renderLobby(options.keyHash, options.pageRoom, t) : nothing}
    <div class=${isProjecting ? 'followed projected' : 'lesson'}>
      ${isProjecting ? renderProjectedQuestion(session, students, t) : html`<div class="controls">${renderControls(options)}</div>`}
      <div class="shown">${isProjecting ? nothing : renderGroups(options)} ${renderGroupName(options)}
        ${options.labSynchronizer.isJoiningRun ? html`<p class="lead">${t('Joining the live run…')}</p>` : nothing}
        ${renderPlayStatus(options.labSynchronizer.run, options)}
        ${lab} ${isProjecting ? renderProjectorTools(options) : renderRunWallet(options.labSynchronizer.run, t)}</div>
      ${isProjecting ? nothing : renderClassPanel(options)}
    </div>`
}

function renderProjectorTools(options: InstructorViewOptions): TemplateResult {
  const { session, t } = options
  const asking = html`<details><summary>${t('New prediction')}</summary>${renderQuestionForm(session, t)}</details>`
  return html`<div class="tools">${renderGroupTools(options)} ${currentQuestionOf(session.lesson) === null ? asking : nothing}</div>`
}

function renderClassPanel(options: InstructorViewOptions): TemplateResult {
  const { classCode, session, attendance, t } = options
  return html`<div class="class">
    <section aria-labelledby="seats"><h3 id="seats">${t('Seats')}</h3>${renderSeats(options)}
      ${renderAdmission(session, t)}</section>
    <section class="poll" aria-labelledby="prediction"><h3 id="prediction">${t('Prediction')}</h3>
      ${renderPredictions(session, attendance.present.length, t)}</section>
    ${renderSaving({ classCode, session, seats: attendance.all, recordings: options.labSynchronizer, t })}
  </div>`
}

const renderLeaving = ({ session, leave, t }: InstructorViewOptions): TemplateResult =>
  html`<details class="leave"><summary>${t('End class')}</summary>
    <p>${t('This browser remembers your class so that you can resume it. Both buttons erase it here, including attendance and predictions, so save your results first.')}</p>
    <p class="row">
      <button type="button" part="button" @click=${() => session.change({ hasEnded: true })}>${t('End class and forget it')}</button>
      <button type="button" part="button" @click=${leave}>${t('Leave without ending')}</button>
    </p>
    <p class="quiet small">${t('If you leave without ending the class, students stay in it and you need the recovery code to return.')}</p>
  </details>`

const renderTakeOver = ({ session, t }: InstructorViewOptions): TemplateResult =>
  html`<div class="news row"><p role="status">${t('Another tab or device is leading this class, and the students are connected to it.')}</p>
    <button type="button" @click=${() => session.roster.takeOver()}>${t('Lead from this tab')}</button></div>`

function renderControls(options: InstructorViewOptions): TemplateResult {
  const { labChoice, t, language, error, lab, labElement, chooseLab, namedLab } = options
  return html`${namedLab === null ? nothing : html`<button type="button" class="primary" @click=${namedLab.open}>${t('Show “{labTitle}” to the class', { labTitle: namedLab.title })}</button>`}
    <div class="row">
      ${labChoice.render(labElement()?.protocol ?? '', language, t, chooseLab)}
      ${lab === nothing ? nothing : [options.session.isLeading ? renderRunForm(options) : nothing, renderPermission(options)]}
    </div>
    ${error === null ? nothing : html`<p class="error" role="alert">${error}</p>`}
    ${lab === nothing ? nothing : html`<p class="quiet small" role="status">${statusOf(options)}</p>`}
    ${options.session.isLeading && !isSplit(options.session.lesson) ? renderNextRunOffer(options) : nothing}`
}

const renderPermission = ({ session, t }: InstructorViewOptions): TemplateResult =>
  html`<label class="check"><input type="checkbox" .checked=${session.lesson.mayExplore}
    @change=${(event: Event) => session.change({ mayExplore: (event.target as HTMLInputElement).checked })} /> ${t('Students may use the lab themselves')}</label>`

/** Offers a restart when the run has lost its quorum, or when it would give a node to students who have none. */
function renderNextRunOffer({
  labSynchronizer,
  attendance,
  t,
}: InstructorViewOptions): TemplateResult | typeof nothing {
  const { run, isBusy } = labSynchronizer
  const students = attendance.present.map(seat => seat.student)
  const next = run?.nextRunFor(students) ?? null
  if (run === null || next === null) return nothing
  const offer = (style: string, text: string, label: string) =>
    html`<div class="${style} row"><p role="status">${text}</p>
      <button type="button" ?disabled=${isBusy} @click=${() => labSynchronizer.startRun(students, next.nodes)}>${label}</button></div>`
  if (next.reason === 'lostQuorum')
    return offer('error', lostQuorumText(run.cluster, t), t('Restart with those who are here'))
  const text = t(
    '{count, plural, one {1 student has no node in this run.} other {{count} students have no node in this run.}}',
    { count: next.clientCount },
  )
  return offer('next-run', text, t('Start the next run with everyone'))
}

function statusOf({ labSynchronizer: { run, isBusy }, session, t }: InstructorViewOptions): string {
  if (isBusy) return t('Starting…')
  if (run === null) return t('Students see what you see in this lab. Choose a scenario, then play, step or rewind.')
  if (isSplit(session.lesson))
    return t(
      'Each group is running its own cluster. The lab shows the projected group, and pausing it affects only this screen.',
    )
  if (isRecordingPaused(session.lesson))
    return t(
      'Every screen shows this point in the recording while the nodes keep running. Press Play to return to the present.',
    )
  return t(
    'The protocol is running on student devices. Pause to rewind the recording on every screen. The nodes keep running.',
  )
}

function renderRunForm(options: InstructorViewOptions): TemplateResult {
  const { labSynchronizer, attendance, t, labElement } = options
  const { isBusy } = labSynchronizer
  const isLive = labSynchronizer.run !== null || labSynchronizer.isJoiningRun // joining covers a restart
  const shown = labElement()?.session
  const hasNodePerStudent = shown?.lab.onRealPeers?.hasNodePerParticipant === true
  const start = (event: SubmitEvent) => {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    const data = new FormData(form, event.submitter)
    const nodes = Number(data.get('nodes'))
    form.querySelector('details')?.removeAttribute('open')
    form.querySelector('summary')?.focus()
    const students = attendance.present.map(seat => seat.student)
    if (data.has('split')) void labSynchronizer.startGroups(students, Number(data.get('size')))
    else void labSynchronizer.startRun(students, nodes > 0 ? nodes : null)
  }
  const shownNodes = shown?.members.length ?? 0
  const nodes = isLive ? shownNodes : Math.min(Math.max(attendance.present.length, shownNodes), automaticNodesMax)
  // Bind the attribute rather than the property, so that a number typed by the instructor is kept when students join.
  const input = keyed(
    labElement()?.protocol,
    html`<input name="nodes" type="number" min="1" max="128" value=${nodes || ''} />`,
  )
  const fields = html`${hasNodePerStudent ? nothing : html`<label class="nodes">${t('Nodes')}${input}</label>`}
    ${shown?.lab.exercises === undefined ? nothing : renderPlayChoice(labSynchronizer, t)}
    <button ?disabled=${isBusy}>${isLive ? t('Restart for the whole class') : t('Run on student devices')}</button>
    ${renderSplitFields(options, labElement())}`
  if (!isLive) return html`<form id="run" class="row" @submit=${start}>${fields}</form>`
  return html`<form id="run" class="row" @submit=${start}>
    <button type="button" ?disabled=${isBusy} @click=${() => labSynchronizer.endRun()}>${t('Back to the simulation')}</button>
    <details class="restart"><summary>${t('Restart the run')}</summary>
      <p class="small">${t('Every node restarts with an empty disk. The current recording stays available under “Save” until the next restart.')}</p>
      <p class="row">${fields}</p>
    </details>
  </form>`
}

const renderPlayChoice = (labSynchronizer: LabSynchronizer, t: Translator): TemplateResult =>
  html`<label class="check"><input type="checkbox" .checked=${labSynchronizer.playsNextRun}
    @change=${(event: Event) => (labSynchronizer.playsNextRun = (event.target as HTMLInputElement).checked)} /> ${t('Play the node: students decide by hand')}</label>`

function renderSeats({
  session,
  labSynchronizer,
  labElement,
  attendance,
  seatMap,
  t,
}: InstructorViewOptions): TemplateResult {
  const { lesson, predictions } = session
  return seatMap.render({
    seats: attendance.all,
    lesson,
    run: isSplit(lesson) ? null : labSynchronizer.run, // The grid shows the groups' nodes.
    roles: rolesIn(labElement()?.session ?? null),
    predictions,
    progressOf: student => session.progressOf(student),
    t,
    roster: session.roster,
    rename: (student, name) => session.rename(student, name),
    cut: sides => session.change({ sides }),
  })
}
