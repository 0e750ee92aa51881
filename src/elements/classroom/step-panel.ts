// The console's panel for the current step: the instructor's notes, and the controls for its question, activity or lab.

import { html, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { live } from 'lit/directives/live.js'
import { activities } from '../../services/activities/catalog.ts'
import type { ActivityDirector } from '../../services/classroom/activity-director.ts'
import { type ClassActivity, classActionsOf, classSettingsOf } from '../../services/classroom/class-activity.ts'
import { groupsOf, isSplit, membersOf } from '../../services/classroom/groups.ts'
import {
  currentQuestionOf,
  isAwaitingCode,
  isRecordingPaused,
  isStepQuestion,
} from '../../services/classroom/lesson.ts'
import type { LessonPlayer } from '../../services/classroom/lesson-player.ts'
import type { StageCommand } from '../../services/classroom/projector-link.ts'
import { automaticNodesMax } from '../../services/live-lab/cluster-config.ts'
import { renderSettingControl } from '../activities/frame/setting-control.ts'
import { lostQuorumText } from '../lab/live-cluster/node-labels.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { type GroupCommandOptions, type GroupsViewOptions, renderCommands, renderSplitFields } from './groups-view.ts'
import { markdown } from './markdown.ts'

/** More students are only counted. */
const namedMax = 6

export interface StepPanelOptions extends GroupsViewOptions, GroupCommandOptions {
  readonly player: LessonPlayer
  readonly director: ActivityDirector
  command(command: StageCommand): void
  /** The names of the students who have a turn in the current game. */
  readonly deciding: readonly string[]
  readonly lab: SwarmLab | null
  readonly hasLabPanels: boolean
  showLabPanels(isShown: boolean): void
}

export function renderStepPanel(options: StepPanelOptions): TemplateResult {
  const { session, player, t } = options
  const [{ activity, shown }, notes] = [session.lesson, player.step?.notes ?? '']
  return html`${notes === '' ? nothing : html`<section class="notes"><h3>${t('Your notes')}</h3>${markdown(notes)}</section>`}
    ${renderQuestion(options)} ${renderIncompatibleCode(options)}
    ${activity === null ? nothing : renderActivity(activity, options)} ${renderChallenge(options)}
    ${shown === null ? nothing : isAwaitingCode({ shown }) ? renderCodeHints(options) : renderLab(options)}`
}

const renderCheckbox = (label: string, isChecked: boolean, change: (isChecked: boolean) => void): TemplateResult =>
  html`<label class="check"><input type="checkbox" .checked=${live(isChecked)} @change=${({ target }: Event) => change((target as HTMLInputElement).checked)} /> ${label}</label>`

/** A student can load another file in the middle of a run, so this is not only for the lobby. */
function renderIncompatibleCode({ session, attendance, t }: StepPanelOptions): TemplateResult | typeof nothing {
  const seats = attendance.present.filter(({ student }) => session.codeStatusOf(student) === 'incompatible')
  if (seats.length === 0) return nothing
  const names = new Intl.ListFormat(t.language).format(seats.map(({ name }) => name))
  const admit = (isAdmitted: boolean) => void (session.admitsIncompatibleCode = isAdmitted)
  return html`<section><p class="error" role="status">${t('Failed the compatibility check: {names}', { names })}</p>
    ${renderCheckbox(t('Include these solutions in new runs'), session.admitsIncompatibleCode, admit)}</section>`
}

function renderQuestion({ session, player, t }: StepPanelOptions): TemplateResult | typeof nothing {
  const question = currentQuestionOf(session.lesson)
  if (question === null) return nothing
  const answer = isStepQuestion(session.lesson) ? (player.step?.question?.answer ?? null) : null
  if (answer !== null)
    return html`${keyed(question.id, html`<details><summary>${t('Correct answer')}</summary><p>${question.options[answer]}</p></details>`)}`
  if (question.phase === 'open') return nothing
  return html`<label>${t('Correct answer')}
    <select @change=${({ target }: Event) => player.changeQuestion({ outcome: Number((target as HTMLSelectElement).value) })}>
      <option value="" disabled .selected=${question.outcome === null}></option>
      ${question.options.map((option, index) => html`<option value=${index} .selected=${question.outcome === index}>${option}</option>`)}
    </select></label>`
}

function renderActivity(activity: ClassActivity, options: StepPanelOptions): TemplateResult {
  const { session, director, t } = options
  const { sides, mayType } = session.lesson
  const { settings, crashed } = activity
  const button = (label: string, run: () => void) => html`<button type="button" @click=${run}>${label}</button>`
  const togglePartition = () =>
    session.change({ sides: sides.length > 0 ? [] : director.withFault(activity, 'partition').sides })
  const toggleCrash = () =>
    session.change({ activity: director.withFault(activity, crashed.length > 0 ? null : 'crash').activity })
  const hasText = activities[settings.kind].hasFreeText
  return html`<section class="activity"><h3>${t('This activity')}</h3>
    ${renderSettings(activity, options)} ${renderActions(activity, options)}
    ${button(sides.length > 0 ? t('Heal the partition') : t('Partition the room'), togglePartition)}
    ${button(crashed.length > 0 ? t('Restart crashed nodes') : t('Crash a third'), toggleCrash)}
    ${button(t('Clear and restart'), () => director.restart())}
    ${hasText ? html`<p class="quiet small">${t('This removes what students have typed from every screen.')}</p>` : nothing}
    ${hasText ? renderCheckbox(t('Students may type text'), mayType, mayType => session.change({ mayType })) : nothing}
  </section>`
}

/** The controls of a running game are on the stage, so that the projector has them too. */
function renderChallenge({ session, command, deciding, t }: StepPanelOptions): TemplateResult | typeof nothing {
  const { challenge, mayType } = session.lesson
  if (challenge === null) return nothing
  const names = deciding.length > namedMax ? deciding.length : new Intl.ListFormat(t.language).format(deciding)
  return html`<section class="activity"><h3>${t('This game')}</h3>
    <p class="quiet small">${t('A round ends when everyone has decided or its timer runs out. Latecomers play in the next game.')}</p>
    <button type="button" aria-disabled=${challenge.phase === 'rules'} @click=${() => challenge.phase !== 'rules' && command('restart')}>${t('Clear and restart')}</button>
    ${challenge.kind === 'document' ? renderCheckbox(t('Students may type text'), mayType, mayType => session.change({ mayType })) : nothing}
    ${deciding.length === 0 ? nothing : html`<p class="deciding">${t('Still deciding: {names}', { names })}</p>`}
  </section>`
}

function renderSettings({ settings }: ClassActivity, { director, t }: StepPanelOptions): TemplateResult[] {
  return classSettingsOf(settings.kind).flatMap(([name, setting]) => {
    if (!setting.isLive || setting.label === undefined) return []
    const change = (value: unknown) => director.change({ settings: { ...settings, [name]: value } })
    return renderSettingControl({ t, setting, label: t(setting.label), value: Reflect.get(settings, name), change })
  })
}

/** The buttons stay in place, so that they keep the focus and a double click cannot perform the next action. */
function renderActions(activity: ClassActivity, { director, t }: StepPanelOptions): TemplateResult[] {
  return classActionsOf(activity.settings.kind).map(([name, { label }]) => {
    const isDone = director.effectOf(name, activity) === null
    return html`<button type="button" aria-disabled=${isDone}
      @click=${() => director.perform(name)}>${t(label)}</button>`
  })
}

const renderCodeHints = ({ t }: StepPanelOptions): TemplateResult =>
  html`<section><h3>${t('Students’ code')}</h3>
    <p>${t('Start the clusters once enough students are ready. Each of them runs one node, and empty seats run extra copies of a group member’s solution.')}</p>
    <p class="quiet small">${t('The other students watch, and can join the next run. Code never leaves its author’s device, and these runs are not graded.')}</p>
  </section>`

function renderLab(options: StepPanelOptions): TemplateResult {
  const { session, labSynchronizer, player, lab, t } = options
  const isLive = session.lesson.shown?.type === 'live'
  // A lesson with several steps has its own runs on devices, so it keeps that form out of the way.
  const isScripted = player.step !== null && player.plan!.steps.length > 1
  if (lab === null) return html`${nothing}`
  return html`<section class="lab"><h3>${t('This lab')}</h3>
      <p class="quiet small" role="status">${statusOf(options)}</p>
      ${renderCheckbox(t('Show all lab controls'), options.hasLabPanels, options.showLabPanels)}
      ${renderCheckbox(t('Students may use the lab themselves'), session.lesson.mayExplore, mayExplore => session.change({ mayExplore }))}
      ${!session.isLeading ? nothing : isSplit(session.lesson) ? renderGroupRestartOffers(options) : renderNextRunOffer(options)}
    </section>
    ${isLive && session.isLeading && labSynchronizer.run !== null ? renderCommands(options) : nothing}
    ${session.isLeading && (isLive || options.hasLabPanels || !isScripted) ? renderRunForm(options) : nothing}`
}

/** Offers a restart when the run has lost its quorum, or when it would give a node to students who have none. */
function renderNextRunOffer({ labSynchronizer, runs, session, t }: StepPanelOptions): TemplateResult | typeof nothing {
  const [{ run, isBusy }, { students }] = [labSynchronizer, session]
  const next = run?.nextRunFor(runs.candidatesFor(run.lab, students)) ?? null
  if (run === null || next === null) return nothing
  const offer = (style: string, text: string, label: string) =>
    html`<div class="${style} row"><p role="status">${text}</p>
      <button type="button" ?disabled=${isBusy} @click=${() => runs.startRun(students, next.nodes)}>${label}</button></div>`
  if (next.reason === 'lostQuorum')
    return offer('error', lostQuorumText(run.cluster, t), t('Restart with those who are here'))
  const text = t(
    '{count, plural, one {1 student has no node in this run.} other {{count} students have no node in this run.}}',
    { count: next.clientCount },
  )
  return offer('next-run', text, t('Start the next run with everyone'))
}

/** Offers to restart each group in which a student is waiting for a node. */
function renderGroupRestartOffers({ labSynchronizer, runs, session, t }: StepPanelOptions): unknown {
  return groupsOf(session.lesson).map((group, index) => {
    const run = labSynchronizer.runOf(group)
    const members = membersOf(group).filter(member => session.students.includes(member))
    const count = run === null ? 0 : runs.candidatesFor(run.lab, members).filter(one => !run.isHost(one)).length
    const values = { count, number: index + 1 }
    return count === 0
      ? nothing
      : html`<div class="next-run row"><p role="status">${t('{count, plural, one {1 student in group {number} has} other {# students in group {number} have}} no node.', values)}</p>
          <button type="button" ?disabled=${labSynchronizer.isBusy} @click=${() => runs.restartGroup(index)}>${t('Restart group {number}', values)}</button></div>`
  })
}

function statusOf({ labSynchronizer: { run, isBusy }, session, t }: StepPanelOptions): string {
  if (isBusy) return t('Starting…')
  if (run === null) return t('Students see what you see in this lab. You can play, step or rewind it.')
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

function renderRunForm(options: StepPanelOptions): TemplateResult {
  const { labSynchronizer, runs, attendance, t, lab } = options
  const { isBusy } = labSynchronizer
  const isLive = labSynchronizer.run !== null || labSynchronizer.isJoiningRun // joining covers a restart
  const shown = lab?.session
  const hasNodePerStudent = shown?.lab.onRealPeers?.hasNodePerParticipant === true
  const start = (event: SubmitEvent) => {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    const data = new FormData(form, event.submitter)
    const nodes = Number(data.get('nodes'))
    form.querySelector('details')?.removeAttribute('open')
    form.querySelector('summary')?.focus()
    const students = attendance.present.map(seat => seat.student)
    if (data.has('split')) void runs.startGroups(students, Number(data.get('size')))
    else void runs.startRun(students, nodes > 0 ? nodes : null)
  }
  const shownNodes = shown?.members.length ?? 0
  const nodes = isLive ? shownNodes : Math.min(Math.max(attendance.present.length, shownNodes), automaticNodesMax)
  // Bind the attribute rather than the property, so that a number typed by the instructor is kept when students join.
  const input = keyed(lab?.protocol, html`<input name="nodes" type="number" min="1" max="128" value=${nodes || ''} />`)
  const choosePlay = (isPlayed: boolean) => (runs.playsNextRun = isPlayed)
  const fields = html`${shown?.lab.exercises === undefined ? nothing : renderCheckbox(t('Play the node: students decide by hand'), runs.playsNextRun, choosePlay)}
    <div class="row">${hasNodePerStudent ? nothing : html`<label class="nodes">${t('Nodes')}${input}</label>`}
      <button ?disabled=${isBusy}>${isLive ? t('Restart for the whole class') : t('Run on student devices')}</button></div>
    ${renderSplitFields(options, lab)}`
  if (!isLive) return html`<form id="run" @submit=${start}>${fields}</form>`
  return html`<form id="run" @submit=${start}>
    ${shown?.lab.onRealPeers?.ownCode ? nothing : html`<button type="button" ?disabled=${isBusy} @click=${() => runs.endRun()}>${t('Back to the simulation')}</button>`}
    <details class="restart"><summary>${t('Restart the run')}</summary>
      <p class="small">${t('Every node restarts with an empty disk. The current recording stays available under “Save” until the next restart.')}</p>
      ${fields}
    </details>
  </form>`
}
