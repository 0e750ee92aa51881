// What a student sees: their name and connection, the instructor's question, and the lab or the summary of a live run.

import { html, nothing, type TemplateResult } from 'lit'
import { msg } from '../../engine/core/text.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import type { Translator } from '../../locales/translator.ts'
import { nameBytesMax } from '../../network/messaging/messages.ts'
import type { Room } from '../../network/room/room.ts'
import { formatCode } from '../../network/roster/owner-key.ts'
import type { Standing } from '../../network/roster/roster-state.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import { isRecordingPaused, mayUseLab, roleOf, sideOf } from '../../services/classroom/lesson.ts'
import { lostQuorumText, nodeLabel } from '../live-cluster/node-labels.ts'
import { routeMessages, stepOfPeerConnection } from '../room/connectivity-steps.ts'
import { rolesIn } from './available-roles.ts'
import type { ClassCluster } from './class-cluster.ts'
import { renderBallot } from './prediction-poll-view.ts'
import { renderRunWallet } from './wallet-view.ts'

/** Most letters have one or two bytes. The room shortens a name with more. */
const nameLengthMax = nameBytesMax / 2

export interface StudentViewOptions {
  readonly classCode: string
  readonly room: Room
  readonly session: ClassSession
  readonly run: ClassCluster | null
  readonly t: Translator
  readonly error: string | null
  readonly lab: TemplateResult | typeof nothing
  /** Replaces the lab during a live run, unless the student may use the lab. */
  readonly summary: TemplateResult | typeof nothing
  /** What the lab shows, which may be a run of the student's own. */
  readonly shown: LabSession | null
  readonly returnToClass: () => void
  readonly setName: (name: string) => void
  readonly leave: () => void
}

const roleHintMessages = {
  client: msg('You are a client: send requests to the system, under “Break something”.'),
  adversary: msg('You are the network adversary: delay, lose and cut what others send, under “Break something”.'),
  traitor: msg('You are a traitor: your part of the system lies to the others.'),
  miner: msg('You are a miner: in a blockchain with proof of work, only the devices of the miners search for blocks.'),
}

const refusalMessages: Partial<Record<Standing, ReturnType<typeof msg>>> = {
  waiting: msg('Waiting for the lecturer to admit you. Keep this page open.'),
  'locked-out': msg('This class is locked. Ask the lecturer to let you in.'),
  removed: msg('The lecturer has removed you from this class.'),
}

export function renderStudentView(options: StudentViewOptions): TemplateResult {
  const { room, session, run, t, error, lab, summary, shown, returnToClass, setName, leave } = options
  const refusal = refusalMessages[session.roster.standing ?? 'member']
  const role = roleOf(session.lesson, room.self)
  const effectiveRoles = session.summary?.studentRoles ?? rolesIn(shown)
  const header = html`<header class="bar">
      <label>${t('Your name')}
        <input name="name" maxlength=${nameLengthMax} autocomplete="nickname" .value=${room.name}
          @change=${(event: Event) => setName((event.target as HTMLInputElement).value.trim())} /></label>
      <button type="button" part="button" @click=${leave}>${t('Leave')}</button>
    </header>`
  if (refusal !== undefined) return html`${header}<p class="news" role="alert">${t(refusal)}</p>`
  return html`${header}
    <p role="status">${connectionText(options)}</p>
    ${role === null || !effectiveRoles.includes(role) ? nothing : html`<p class="news">${t(roleHintMessages[role])}</p>`}
    ${renderOwnNodes(options)}
    <p class="news" role="status">${runStateText(options)}</p>
    ${error === null ? nothing : html`<p class="error" role="alert">${error}</p>`}
    ${run === null || lab === nothing || shown === null || shown.isLive ? nothing : html`<p class="news row">${t('This is a simulation of your own.')} <button type="button" @click=${returnToClass}>${t('Back to the run of the class')}</button></p>`}
    <div class="followed">
      ${renderBallot(session, t)}
      ${session.lesson.revision > 0 && session.lesson.shown === null ? html`<p class="lead">${t('You are in. The lecturer has not chosen a lab yet.')}</p>` : nothing}
      ${lab}${summary}
    </div>
    ${lab === nothing || mayUseLab(session.lesson, room.self) ? nothing : html`<p class="quiet small">${t('The lecturer controls this lab.')}</p>`}
    ${renderRunWallet(run, room, session.lesson, t)}`
}

function renderOwnNodes({ room, session: { summary }, run, t }: StudentViewOptions): TemplateResult | typeof nothing {
  if (run === null && summary === null) return nothing
  const nodes = run?.nodesOf(room.self) ?? summary!.nodes.filter(({ peer }) => peer === room.self)
  const labels = nodes.map(node => nodeLabel(node, t)).join(', ')
  return html`<p class="quiet">${nodes.length === 0 ? t('This device has no node in the current run.') : t('This device runs {nodes}. Keep the page open.', { nodes: labels })}</p>`
}

/** The state of the live run, as far as it concerns this student. */
function runStateText({ room, session: { lesson, summary }, run, t }: StudentViewOptions): string | typeof nothing {
  if (lesson.shown?.type !== 'live') return nothing
  const known = run?.cluster ?? summary
  if (known === null) return t('Joining the run of the class…')
  if (!known.hasQuorum) return lostQuorumText(known, t)
  if (isRecordingPaused(lesson)) return t('The lecturer has paused the recording. The run goes on.')
  if (run?.ownNode?.status === 'paused') return t('The nodes of this device sleep, as if its lid were closed.')
  const side = sideOf(lesson, room.self)
  return side === null ? nothing : t('The network of the class is cut in two. You are on side {name}.', { name: side })
}

function connectionText({ classCode, room, session, t }: StudentViewOptions): string {
  const lecturer = session.lecturer === null ? undefined : room.peers.get(session.lecturer)
  if (lecturer !== undefined)
    return t('You are connected with the lecturer: {route}.', {
      route: t(routeMessages[stepOfPeerConnection(lecturer.route)]),
    })
  if (session.lesson.lecturers.length === 0)
    return t('Looking for the class {code}. Is this code right, and is this device on the same network as the class?', {
      code: formatCode(classCode),
    })
  return room.peers.size === 0
    ? t(
        'Not connected to the instructor. This page will reconnect automatically. If the class has continued without you, check your network.',
      )
    : t('You are connected with the class. The lecturer is away; the lesson goes on.')
}
