// What a student sees: their name and connection, the instructor's question, their own node, and the lab or the summary of
// a live run.

import { html, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { msg } from '../../engine/core/text.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Room } from '../../network/room/room.ts'
import { formatCode } from '../../network/roster/owner-key.ts'
import type { Standing } from '../../network/roster/roster-state.ts'
import { rolesIn } from '../../services/classroom/available-roles.ts'
import type { ClassCluster } from '../../services/classroom/class-cluster.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import { isRecordingPaused, mayUseLab, roleOf, sideOf } from '../../services/classroom/lesson.ts'
import { imposedNameOf, nameLengthMax, replacementNameOf } from '../../services/classroom/student-names.ts'
import { reachablePeers } from '../../services/reachability.ts'
import { loadElement } from '../element-loaders.ts'
import { lostQuorumText, nodeLabel } from '../lab/live-cluster/node-labels.ts'
import { routeMessages, stepOfPeerConnection } from '../room/connectivity-steps.ts'
import { renderGroupName } from './groups-view.ts'
import { renderBallot } from './prediction-poll-view.ts'
import { renderRunWallet } from './wallet-view.ts'

export interface StudentViewOptions {
  readonly classCode: string
  readonly room: Room
  readonly session: ClassSession
  readonly run: ClassCluster | null
  readonly t: Translator
  /** The texts of the live run's lab. */
  readonly labTexts: LabTexts | null
  readonly error: string | null
  /** Whether the relay has refused this device because the room is full. */
  readonly isFull: boolean
  /** Tells a student who was removed from one who was never let in. The roster lists both as removed. */
  readonly wasAdmitted: boolean
  readonly lab: TemplateResult | typeof nothing
  /** Replaces the lab during a live run, unless the student may use the lab. */
  readonly summary: TemplateResult | typeof nothing
  /** The lab's current session, which may be the student's own run. */
  readonly shown: LabSession | null
  readonly returnToClass: () => void
  readonly setName: (name: string) => void
  readonly leave: () => void
}

const roleHintMessages = {
  client: msg('You are a client. Open “More faults” to send requests to the cluster.'),
  adversary: msg(
    'You are the network adversary. Open “More faults” to delay or drop messages and to partition the network.',
  ),
  traitor: msg('You are a traitor. Your node is Byzantine and lies to the others.'),
  miner: msg('You are a miner. Only the miners’ devices search for blocks.'),
}

const fullMessage = msg(
  'This class is full. Keep this page open to join when someone leaves, or share a device with a classmate.',
)

const refusalMessages: Partial<Record<Standing, ReturnType<typeof msg>>> = {
  waiting: msg('Waiting for the instructor to admit you. Keep this page open.'),
  'locked-out': msg('This class is locked. Ask the instructor to let you in.'),
  removed: msg('The instructor has removed you from this class.'),
}

function refusalOf({ room, session, isFull, wasAdmitted }: StudentViewOptions): ReturnType<typeof msg> | undefined {
  if (isFull && room.peers.size === 0) return fullMessage
  const standing = session.roster.standing ?? 'member'
  if (standing === 'removed' && !wasAdmitted) return msg('The instructor has declined your request to join this class.')
  return refusalMessages[standing]
}

export function renderStudentView(options: StudentViewOptions): TemplateResult {
  const { room, session, run, t, error, lab, summary, shown, returnToClass, setName, leave } = options
  const refusal = refusalOf(options)
  const imposedName = imposedNameOf(session.lesson, room.self)
  const replacement = imposedName === null ? replacementNameOf(session.lesson, room.self) : null
  const role = roleOf(session.lesson, room.self)
  const effectiveRoles = session.summary?.studentRoles ?? rolesIn(shown)
  const header = html`<header class="bar">
      <label>${t('Your name')}
        <input name="name" maxlength=${nameLengthMax} autocomplete="nickname" .value=${imposedName ?? room.name} ?readonly=${imposedName !== null}
          @change=${(event: Event) => setName((event.target as HTMLInputElement).value.trim())} /></label>
      ${imposedName === null ? nothing : html`<span class="quiet small">${t('The instructor has set your name.')}</span>`}
      <span class="small" aria-live="polite">${replacement === null ? nothing : t('That name is taken, so you appear as {name}.', { name: replacement })}</span>
      <button type="button" part="button" @click=${leave}>${t('Leave')}</button>
    </header>`
  if (refusal !== undefined) return html`${header}<p class="news" role="alert">${t(refusal)}</p>`
  return html`${header}
    <p role="status">${connectionText(options)}</p>
    ${renderGroupName(options)}
    ${role === null || !effectiveRoles.includes(role) ? nothing : html`<p class="news">${t(roleHintMessages[role])}</p>`}
    ${renderHostedNodes(options)}
    <p class="news" role="status">${runStateText(options)}</p>
    ${error === null ? nothing : html`<p class="error" role="alert">${error}</p>`}
    ${run === null || lab === nothing || shown === null || shown.isLive ? nothing : html`<p class="news row">${t('You are viewing your own simulation.')} <button type="button" @click=${returnToClass}>${t('Back to the live run')}</button></p>`}
    <div class="followed">
      ${renderBallot(session, t)}
      ${session.lesson.revision > 0 && session.lesson.shown === null ? html`<p class="lead">${t('You are in. The instructor has not chosen a lab yet.')}</p>` : nothing}
      ${renderOwnNode(options)} ${lab}${summary}
    </div>
    ${lab === nothing || mayUseLab(session.lesson, room.self) ? nothing : html`<p class="quiet small">${t('The instructor controls this lab.')}</p>`}
    ${renderRunWallet(run, t)}`
}

function renderOwnNode({
  session: { summary },
  run,
  labTexts,
  t,
}: StudentViewOptions): TemplateResult | typeof nothing {
  if (run?.cluster.ownNode == null || labTexts === null) return nothing
  void loadElement('swarm-own-node')
  return html`${keyed(run, html`<swarm-own-node .run=${run} .summary=${summary} .labTexts=${labTexts} .t=${t}></swarm-own-node>`)}`
}

function renderHostedNodes({
  room,
  session: { summary },
  run,
  t,
}: StudentViewOptions): TemplateResult | typeof nothing {
  if (run === null && summary === null) return nothing
  const nodes = run?.nodesOf(room.self) ?? summary!.nodes.filter(({ peer }) => peer === room.self)
  const labels = nodes.map(node => nodeLabel(node, t)).join(', ')
  return html`<p class="quiet">${nodes.length === 0 ? t('This device has no node in the current run.') : t('This device runs {nodes}. Keep the page open.', { nodes: labels })}</p>`
}

/** The state of the live run, as far as it concerns this student. */
function runStateText({ room, session: { lesson, summary }, run, t }: StudentViewOptions): string | typeof nothing {
  if (lesson.shown?.type !== 'live') return nothing
  const known = run?.cluster ?? summary
  if (known === null) return t('Joining the live run…')
  if (!known.hasQuorum) return lostQuorumText(known, t)
  if (isRecordingPaused(lesson)) return t('The instructor has paused the recording. The nodes keep running.')
  if (run?.ownNode?.status === 'paused') return t('Your node is paused. It handles no messages until it resumes.')
  const side = sideOf(lesson, room.self)
  return side === null
    ? nothing
    : t('The class is split by a network partition. You are on side {name}.', { name: side })
}

function connectionText({ classCode, room, session, t }: StudentViewOptions): string {
  const { owner } = session.roster
  const instructor = owner === null ? undefined : room.peers.get(owner)
  if (instructor?.isReachable === false) return t('Reconnecting to the instructor…')
  if (instructor !== undefined)
    return t('Connected to the instructor: {route}.', {
      route: t(routeMessages[stepOfPeerConnection(instructor.route)]),
    })
  if (session.lesson.instructors.length === 0)
    return t('Looking for the class {code}. If this takes long, check the code and your network.', {
      code: formatCode(classCode),
    })
  return reachablePeers(room).length === 0
    ? t(
        'Not connected to the instructor. This page will reconnect automatically. If the class has continued without you, check your network.',
      )
    : t('The instructor is away. You are still connected to other students.')
}
