// What the lecturer sees: the lobby, the lab that all students follow, and the class beside it.

import { html, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { Translator } from '../../locales/translator.ts'
import type { Room } from '../../network/room/room.ts'
import { formatCode } from '../../network/roster/owner-key.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import { isRecordingPaused } from '../../services/classroom/lesson.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { automaticNodesMax } from '../live-cluster/cluster-config.ts'
import { lostQuorumText } from '../live-cluster/node-labels.ts'
import { renderAdmission } from './admission-view.ts'
import type { Attendance } from './attendance.ts'
import { rolesIn } from './available-roles.ts'
import { renderSaving } from './export-view.ts'
import type { LabChoice } from './lab-choice.ts'
import type { LabSynchronizer } from './lab-synchronizer.ts'
import { renderLobby, renderRecoveryCode } from './lobby-view.ts'
import { renderPredictions } from './prediction-poll-view.ts'
import type { SeatMap } from './seat-map.ts'
import { renderRunWallet } from './wallet-view.ts'

export interface LecturerViewOptions {
  readonly classCode: string
  readonly keyHash: string
  readonly recoveryCode: string
  readonly room: Room
  readonly session: ClassSession
  readonly labSynchronizer: LabSynchronizer
  readonly attendance: Attendance
  readonly seatMap: SeatMap
  readonly labChoice: LabChoice
  readonly t: Translator
  readonly language: string
  readonly error: string | null
  readonly isLobbyOpen: boolean
  readonly lab: TemplateResult | typeof nothing
  readonly labElement: () => SwarmLab | null
  readonly chooseLab: (name: string) => void
  /** The lab of a share link in the URL, or the one that the page names, while a class that began on an earlier page shows another. */
  readonly namedLab: { readonly title: string; readonly open: () => void } | null
  readonly toggleLobby: () => void
  readonly leave: () => void
}

export function renderLecturerView(options: LecturerViewOptions): TemplateResult {
  const { classCode, recoveryCode, session, attendance, t, isLobbyOpen, toggleLobby, leave } = options
  const students = attendance.present.length
  return html`<header class="bar">
      <strong class="number" role="heading" aria-level="2">${formatCode(classCode)}</strong>
      <span role="status">${t('{students, plural, one {1 student} other {{students} students}}', { students })}</span>
      <button type="button" part="button" aria-expanded=${isLobbyOpen} @click=${toggleLobby}>
        ${isLobbyOpen ? t('Hide the class code') : t('Show the class code')}</button>
      ${renderRecoveryCode(recoveryCode, t)}
      <details class="leave"><summary>${t('Leave')}</summary>
        <p>${t('Save first: predictions by name and attendance are lost. The students stay in the class, and only the recovery code leads you back to it.')}</p>
        <button type="button" part="button" @click=${leave}>${t('Leave the class')}</button>
      </details>
    </header>
    ${session.isLeading ? nothing : renderTakeOver(options)}
    ${isLobbyOpen ? renderLobby(options.keyHash, t) : nothing}
    <div class="lesson">
      <div class="controls">${renderControls(options)}</div>
      <div class="shown">${options.labSynchronizer.isJoiningRun ? html`<p class="lead">${t('Joining the run of the class…')}</p>` : nothing}
        ${options.lab} ${renderRunWallet(options.labSynchronizer.run, options.room, session.lesson, t)}</div>
      <div class="class">
        <section aria-labelledby="seats"><h3 id="seats">${t('Seats')}</h3>${renderSeats(options)}
          ${renderAdmission(session, t)}</section>
        <section aria-labelledby="prediction"><h3 id="prediction">${t('Prediction')}</h3>
          ${renderPredictions(session, students, t)}</section>
        ${renderSaving({ classCode, session, seats: attendance.all, recordings: options.labSynchronizer, t })}
      </div>
    </div>`
}

const renderTakeOver = ({ session, t }: LecturerViewOptions): TemplateResult =>
  html`<div class="news row"><p role="status">${t('Another tab or device is leading this class, and the students are connected to it.')}</p>
    <button type="button" @click=${() => session.roster.takeOver()}>${t('Lead from this tab')}</button></div>`

function renderControls(options: LecturerViewOptions): TemplateResult {
  const { labChoice, t, language, error, lab, labElement, chooseLab, namedLab } = options
  return html`${namedLab === null ? nothing : html`<button type="button" class="primary" @click=${namedLab.open}>${t('Show “{labTitle}” to the class', { labTitle: namedLab.title })}</button>`}
    <div class="row">
      ${labChoice.render(labElement()?.protocol ?? '', language, t, chooseLab)}
      ${lab === nothing ? nothing : [options.session.isLeading ? renderRunForm(options) : nothing, renderPermission(options)]}
    </div>
    ${error === null ? nothing : html`<p class="error" role="alert">${error}</p>`}
    ${lab === nothing ? nothing : html`<p class="quiet small" role="status">${statusOf(options)}</p>`}
    ${options.session.isLeading ? renderNextRunOffer(options) : nothing}`
}

const renderPermission = ({ session, t }: LecturerViewOptions): TemplateResult =>
  html`<label class="check"><input type="checkbox" .checked=${session.lesson.mayExplore}
    @change=${(event: Event) => session.change({ mayExplore: (event.target as HTMLInputElement).checked })} /> ${t('Students may use the lab themselves')}</label>`

/** Offers a restart when the run has lost its quorum, or when it would give a node to students who have none. */
function renderNextRunOffer({ labSynchronizer, attendance, t }: LecturerViewOptions): TemplateResult | typeof nothing {
  const { run, isBusy } = labSynchronizer
  if (run === null) return nothing
  const { cluster } = run
  const students = attendance.present.map(seat => seat.student)
  const clientCount = students.filter(student => run.nodesOf(student).length === 0).length
  const offer = (style: string, text: string, label: string, nodes: number | null) =>
    html`<div class="${style} row"><p role="status">${text}</p>
      <button type="button" ?disabled=${isBusy} @click=${() => labSynchronizer.startRun(students, nodes)}>${label}</button></div>`
  const { acceptsJoins, initialCount, author } = cluster.manifest
  if (!cluster.hasQuorum)
    return offer(
      'error',
      lostQuorumText(cluster, t),
      t('Restart with those who are here'),
      acceptsJoins ? null : initialCount,
    )
  const nodes = Math.max(initialCount, Math.min(students.length, automaticNodesMax))
  // Where the protocol supports joining, the page that started the run gives latecomers a node.
  const needsNextRun = acceptsJoins ? author !== cluster.self : nodes > students.length - clientCount
  if (clientCount === 0 || !needsNextRun) return nothing
  const text = t(
    '{count, plural, one {1 student has no node in this run.} other {{count} students have no node in this run.}}',
    { count: clientCount },
  )
  return offer('next-run', text, t('Start the next run with everyone'), acceptsJoins ? null : nodes)
}

function statusOf({ labSynchronizer: { run, isBusy }, session, t }: LecturerViewOptions): string {
  if (isBusy) return t('Starting…')
  if (run === null) return t('All students see what this lab shows. Choose a scenario, play, step or rewind.')
  if (isRecordingPaused(session.lesson))
    return t('All screens show the recording at this time, while the run goes on. Play returns to the present.')
  return t('Runs on the devices of the class. Pause to rewind the recording on all screens; the run itself goes on.')
}

function renderRunForm({ labSynchronizer, attendance, t, labElement }: LecturerViewOptions): TemplateResult {
  const { isBusy } = labSynchronizer
  const isLive = labSynchronizer.run !== null || labSynchronizer.isJoiningRun // the latter during a restart
  const shown = labElement()?.session
  const hasNodePerStudent = shown?.lab.onRealPeers?.hasNodePerParticipant === true
  const start = (event: SubmitEvent) => {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    const nodes = Number(new FormData(form).get('nodes'))
    form.querySelector('details')?.removeAttribute('open')
    form.querySelector('summary')?.focus()
    void labSynchronizer.startRun(
      attendance.present.map(seat => seat.student),
      nodes > 0 ? nodes : null,
    )
  }
  const shownNodes = shown?.members.length ?? 0
  const nodes = isLive ? shownNodes : Math.min(Math.max(attendance.present.length, shownNodes), automaticNodesMax)
  // The attribute, not the property: a number that the lecturer has typed for this lab stays when students join.
  const input = keyed(
    labElement()?.protocol,
    html`<input name="nodes" type="number" min="1" max="128" value=${nodes || ''} />`,
  )
  const fields = html`${hasNodePerStudent ? nothing : html`<label class="nodes">${t('Nodes')}${input}</label>`}
    <button ?disabled=${isBusy}>${isLive ? t('Restart for the whole class') : t('Run on the devices of the class')}</button>`
  if (!isLive) return html`<form id="run" class="row" @submit=${start}>${fields}</form>`
  return html`<form id="run" class="row" @submit=${start}>
    <button type="button" ?disabled=${isBusy} @click=${() => labSynchronizer.endRun()}>${t('Back to the simulation')}</button>
    <details class="restart"><summary>${t('Restart the run')}</summary>
      <p class="small">${t('All nodes start again with empty disks. The recording of the present run stays under “Save” until the next restart.')}</p>
      <p class="row">${fields}</p>
    </details>
  </form>`
}

function renderSeats({
  session,
  labSynchronizer,
  labElement,
  attendance,
  seatMap,
  t,
}: LecturerViewOptions): TemplateResult {
  const { lesson, predictions } = session
  return seatMap.render({
    seats: attendance.all,
    lesson,
    run: labSynchronizer.run,
    roles: rolesIn(labElement()?.session ?? null),
    predictions,
    t,
    roster: session.roster,
    cut: sides => session.change({ sides }),
  })
}
