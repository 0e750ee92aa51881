// The views of a class that is split into groups: the instructor's grid and controls, and the line that names a group.

import { html, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { PeerId } from '../../engine/core/ids.ts'
import { msg } from '../../engine/core/text.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Attendance } from '../../services/classroom/attendance.ts'
import { isPresent } from '../../services/classroom/attendance.ts'
import type { ClassCluster } from '../../services/classroom/class-cluster.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import type { GroupFault, SkippedGroups } from '../../services/classroom/group-faults.ts'
import { groupSizeMax, groupSizeMin, groupsOf, isSplit, membersOf } from '../../services/classroom/groups.ts'
import type { LabSynchronizer } from '../../services/classroom/lab-synchronizer.ts'
import type { LessonGroup } from '../../services/classroom/lesson.ts'
import type { RunControls } from '../../services/classroom/run-controls.ts'
import type { RunSummary } from '../../services/classroom/run-summary.ts'
import { studentNameOf } from '../../services/classroom/student-names.ts'
import type { ClusterNode } from '../../services/cluster/cluster.ts'
import { lostQuorumText, nodeLabel } from '../lab/live-cluster/node-labels.ts'
import { nodeNamesOf } from '../lab/node-owners.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { renderProgress } from './play-progress-view.ts'
import { renderProperties, statusMessages } from './run-summary-view.ts'

export interface GroupsViewOptions {
  readonly session: ClassSession
  readonly labSynchronizer: LabSynchronizer
  readonly runs: RunControls
  readonly attendance: Attendance
  /** The texts of the live run's lab. */
  readonly labTexts: LabTexts | null
  readonly t: Translator
}

export interface GroupCommandOptions {
  /** For the latest command. */
  readonly skippedGroups: SkippedGroups | null
  readonly reportSkipped: (skipped: SkippedGroups) => void
}

const faultMessages: Readonly<Record<GroupFault, ReturnType<typeof msg>>> = {
  crashLeader: msg('Crash the leader'),
  crashNode: msg('Crash a node'),
  restart: msg('Restart crashed nodes'),
  partition: msg('Partition the network'),
  heal: msg('Heal the network'),
}

const sizes = Array.from({ length: groupSizeMax - groupSizeMin + 1 }, (_, index) => groupSizeMin + index)

/** These fields are part of the form that starts a live run. The default size is that of the cluster in the lab. */
export function renderSplitFields(
  { session, labSynchronizer, attendance, t }: GroupsViewOptions,
  lab: SwarmLab | null,
): TemplateResult {
  const proposed = Math.max(groupSizeMin, Math.min(lab?.session?.members.length ?? 0, groupSizeMax))
  // Bind the attribute rather than the property, so that the instructor's choice is kept.
  const select = html`<select name="size">${sizes.map(size => html`<option ?selected=${size === proposed}>${size}</option>`)}</select>`
  const { initialNodes, hasNodePerParticipant } = lab?.session?.lab.onRealPeers ?? {}
  const sizeNote =
    initialNodes !== undefined || hasNodePerParticipant
      ? t('There are always at least two groups.')
      : t('There are always at least two groups. Bots bring smaller groups up to this size.')
  return html`<span class="row split"><label class="nodes">${t('Group size')}${keyed(lab?.protocol, select)}</label>
    <button name="split" ?disabled=${labSynchronizer.isBusy || attendance.present.length < 2}>${isSplit(session.lesson) ? t('Form new groups') : t('Split into groups')}</button>
    <span class="quiet small">${sizeNote}</span></span>`
}

/** Names the group that this page shows, and its students who are present. */
export function renderGroupName({
  session,
  t,
}: Pick<GroupsViewOptions, 'session' | 't'>): TemplateResult | typeof nothing {
  const { lesson, group, isInstructor, present } = session
  if (group === null || !isSplit(lesson)) return nothing
  const number = groupsOf(lesson).indexOf(group) + 1
  const others = membersOf(group).filter(student => present.has(student))
  const names = new Intl.ListFormat(t.language).format(
    others.map(student => studentNameOf(lesson, student, present.get(student)?.name)),
  )
  return html`<p class="group-name" role="status"><strong>${isInstructor ? t('Group {number}', { number }) : t('You are in group {number}.', { number })}</strong>
    ${isInstructor || names === '' ? names : t('Your group also includes {names}.', { names })}</p>`
}

export function renderGroups(options: GroupsViewOptions): TemplateResult | typeof nothing {
  const { session, t } = options
  if (!isSplit(session.lesson) || !session.isLeading) return nothing
  return html`<section class="groups" aria-labelledby="groups"><h3 id="groups">${t('Groups')}</h3>
    <div class="group-grid">${groupsOf(session.lesson).map((group, index) => renderGroup(group, index, options))}</div>
  </section>`
}

export function renderCommands(options: GroupsViewOptions & GroupCommandOptions): TemplateResult {
  const { session, labSynchronizer, runs, t } = options
  const forms = Object.values(labSynchronizer.liveLab?.requestForms ?? {})
  const hasLeader = forms.some(form => form.leaderKnownTo !== undefined)
  const commands = (Object.keys(faultMessages) as GroupFault[]).filter(name => hasLeader || name !== 'crashLeader')
  return html`<div class="commands" role="group" aria-labelledby="all-groups"><h3 id="all-groups">${isSplit(session.lesson) ? t('In every group:') : t('Faults')}</h3>
      ${commands.map(command => html`<button type="button" @click=${() => options.reportSkipped(runs.injectIntoGroups(command))}>${t(faultMessages[command])}</button>`)}
    </div>
    <p class="news" role="status">${skippedText(options)}</p>`
}

function skippedText({ session, skippedGroups, t }: GroupsViewOptions & GroupCommandOptions): string | typeof nothing {
  const numbers = groupsOf(session.lesson).flatMap(({ runId }, index) =>
    skippedGroups?.runIds.includes(runId) ? `${index + 1}` : [],
  )
  if (skippedGroups === null || numbers.length === 0) return nothing
  const values = { count: numbers.length, numbers: new Intl.ListFormat(t.language).format(numbers) }
  return skippedGroups.command === 'crashLeader'
    ? t('{count, plural, one {Group {numbers} had} other {Groups {numbers} had}} no leader to crash.', values)
    : t(
        '{count, plural, one {Group {numbers} was} other {Groups {numbers} were}} skipped because no node was running.',
        values,
      )
}

/** A student wrote the summary, so none of its text is shown here. It only selects among texts that this page has. */
function renderGroup(group: LessonGroup, index: number, options: GroupsViewOptions): TemplateResult {
  const { session, labSynchronizer, runs, attendance, labTexts, t } = options
  const [run, summary] = [labSynchronizer.runOf(group), session.summaryOf(group)]
  const isProjected = group === session.group
  const members = membersOf(group).filter(student => !session.roster.removed.includes(student))
  const seats = attendance.all.filter(({ student }) => members.includes(student))
  const properties = (run?.lab.properties ?? []).flatMap(
    ({ id }) => summary?.properties.find(one => one.id === id) ?? [],
  )
  const { isBusy } = labSynchronizer
  // Without a quorum nobody can lead, whatever a node last believed.
  const leaders = run?.cluster.hasQuorum ? (summary?.leaders ?? []) : []
  return html`<div class="group" role="group" aria-labelledby="group-${index}" ?data-projected=${isProjected}>
    <h4 id="group-${index}">${t('Group {number}', { number: index + 1 })}</h4>
    <p class=${run?.cluster.hasQuorum === false ? 'error' : 'quiet'}>${statusOf(run, summary, t)}</p>
    <ul>${seats.map(
      ({ student, name, leftMs, peer }) => html`<li><span class="name">${name}</span>
        <span>${run?.nodesOf(student).map(node => renderNode(node, summary, leaders.includes(node.id), t))}
          ${leftMs !== null ? t('has left') : peer?.isReachable === false ? t('Reconnecting') : run?.nodesOf(student).length === 0 ? t('no node') : renderProgress(session.progressOf(student), t)}</span></li>`,
    )}</ul>
    ${labTexts === null || properties.length === 0 ? nothing : renderProperties({ properties, isStalled: summary?.isStalled ?? false }, nodeNamesOf(run!, run!.cluster.members, t), labTexts, t)}
    <p class="row">
      <button type="button" aria-pressed=${isProjected} aria-disabled=${isBusy || run === null}
        @click=${() => run !== null && runs.project(index)}>${t('Project')}</button>
      <button type="button" aria-disabled=${isBusy || !seats.some(isPresent)} @click=${() => runs.restartGroup(index)}>${t('New run')}</button>
    </p>
  </div>`
}

function renderNode(node: ClusterNode, summary: RunSummary | null, isLeader: boolean, t: Translator): TemplateResult {
  const label = nodeLabel(node, t)
  const { status = 'up' } = summary?.nodes.find(({ id }) => id === node.id) ?? {}
  if (!node.isReachable) return html`<s>${label}</s> `
  if (status !== 'up') return html`<strong>${label} ${t(statusMessages[status])}</strong> `
  return isLeader ? html`<strong>${t('{node} (leader)', { node: label })}</strong> ` : html`<span>${label}</span> `
}

function statusOf(run: ClassCluster | null, summary: RunSummary | null, t: Translator): string {
  if (run?.cluster.hasQuorum === false)
    return `${lostQuorumText(run.cluster, t)} ${t('Choose “New run” to restart with the students who are here.')}`
  if (run === null || summary === null) return t('Starting…')
  const partition = run.cluster.networkFaults.find(fault => fault.type === 'partition')
  if (partition !== undefined)
    return t('The network is partitioned: {groups}', {
      groups: partition.groups.map(side => side.join(', ')).join(' | '),
    })
  const { nodes } = run.cluster
  const isUp = (id: PeerId) => summary.nodes.some(node => node.id === id && node.status === 'up')
  const running = nodes.filter(({ id, isReachable }) => isReachable && isUp(id)).length
  return t('Nodes running: {running} of {total}', { running, total: nodes.length })
}
