// Sends the user's requests to nodes and tracks their outcomes.

import { clientNameOf } from '../../diagrams/model/node-names.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import type { ManualAction } from '../../engine/trace/manual-actions.ts'
import { formsOfRequests, type RequestForm, type RequestForms } from '../request-forms.ts'
import type { LabSession } from './session.ts'

/** Lists the requests that the current scenario uses first. */
export function requestFormsOf({ lab, run, history }: LabSession): RequestForms {
  const forms = Object.entries(lab.requestForms ?? formsOfRequests(history.protocol.schema))
  const script = lab.scenarios.find(({ name }) => name === run.header.scenario)?.script ?? []
  const scripted = new Set(script.flatMap(line => ('request' in line ? [line.request.type] : [])))
  return Object.fromEntries(
    forms.toSorted(([left], [right]) => Number(scripted.has(right)) - Number(scripted.has(left))),
  )
}

/**
 * The default target of a request. This is the leader if the request needs one, and otherwise a node that the lab's
 * scripts send requests to. If the scripts use several nodes, the user's own node is preferred.
 */
export function nodeToAsk(session: LabSession, form?: RequestForm): PeerId | undefined {
  const { lab, members, ownNode } = session
  const leader = form && leaderToAsk(session, form)
  if (leader) return leader
  const scripts = lab.scenarios.flatMap(({ script = [] }) => script)
  const scripted = new Set(scripts.flatMap(line => ('request' in line ? [line.node] : [])))
  const own = scripted.size > 1 ? ownNode() : null
  return own ?? [...scripted].find(node => members.includes(node)) ?? members[0]
}

/**
 * If several nodes claim to lead, prefers the one that the user's node follows, then the one with the most followers.
 */
function leaderToAsk(session: LabSession, form: RequestForm): PeerId | undefined {
  const known = new Map(session.members.map(peer => [peer, leaderKnownTo(session, form, peer)]))
  const followerCount = (leader: PeerId) => [...known.values()].filter(other => other === leader).length
  const leaders = session.members
    .filter(peer => known.get(peer) === peer)
    .toSorted((left, right) => followerCount(right) - followerCount(left))
  const own = session.ownNode()
  return leaders.find(leader => own !== null && known.get(own) === leader) ?? leaders[0]
}

/** The nodes that consider themselves the leader. Empty unless one of the lab's requests needs a leader. */
export function leadersOf(session: LabSession): readonly PeerId[] {
  const form = Object.values(session.lab.requestForms ?? {}).find(({ leaderKnownTo }) => leaderKnownTo !== undefined)
  return form === undefined ? [] : session.members.filter(peer => leaderKnownTo(session, form, peer) === peer)
}

function leaderKnownTo(session: LabSession, form: RequestForm, peer: PeerId): PeerId | null {
  if (form.leaderKnownTo === undefined) return null
  const { status, node } = session.replayedNode(peer)
  return status === 'down' || node === undefined ? null : form.leaderKnownTo(node, peer)
}

/** The name in the requests of a student who has a node. Null for anyone else. */
export function ownClientNameOf({ isClass, ownNode }: LabSession): string | null {
  const node = isClass ? ownNode() : null
  return node && clientNameOf(node)
}

/** The other students' nodes, starting after the reader's own. A student who is alone gets the bots. */
export function classmatesOf({ isClass, members, ownNode, hostOf }: LabSession): readonly PeerId[] {
  if (!isClass) return []
  const own = ownNode()
  const index = own === null ? -1 : members.indexOf(own)
  const others = [...members.slice(index + 1), ...members.slice(0, Math.max(0, index))]
  const students = others.filter(node => !hostOf(node)?.isBot)
  return students.length > 0 ? students : others
}

export interface SentRequest {
  readonly action: Extract<ManualAction<any>, { readonly type: 'request' }>
  readonly formName: string
  readonly values: Readonly<Record<string, unknown>>
  /** The node that the receiver considered the leader when the request was sent, if that was a different node. */
  readonly otherLeader: PeerId | null
  /** Takes precedence over the form's. */
  readonly describeResponse?: RequestForm['describeResponse']
}

/** Returns null if the request can no longer be sent. */
export function sendRequest(
  session: LabSession,
  node: PeerId,
  formName: string,
  typed: SentRequest['values'],
): SentRequest | null {
  const form = requestFormsOf(session)[formName]!
  const values = form.keepsSpaces ? typed : withTrimmedTexts(typed)
  const leader = leaderKnownTo(session, form, node)
  const action = { type: 'request', node, request: form.requestFor(values, session.replayedNode(node).node) } as const
  return session.perform(action) ? { action, formName, values, otherLeader: leader === node ? null : leader } : null
}

const withTrimmedTexts = (values: SentRequest['values']): SentRequest['values'] =>
  Object.fromEntries(
    Object.entries(values).map(([field, value]) => [field, typeof value === 'string' ? value.trim() : value]),
  )

export type RequestStatus = Outcome | { readonly type: 'waiting' }

/**
 * In a simulation, returns the status at the current position: null before the request was sent, or on a branch without
 * it. A live run continues while the user rewinds, so it always reports the latest status.
 */
export function statusOf({ action }: SentRequest, { run, position }: LabSession): RequestStatus | null {
  const performed = run.actions.find(other => other.action === action)
  const end = run.backend === 'simulated' ? position : Infinity
  if (performed === undefined || performed.position > end) return null
  const { result } = performed
  return result !== undefined && result.position <= end ? result.outcome : { type: 'waiting' }
}
