// Performs a lab's main action: finds the right nodes, and sends them the request or injects the fault.

import { clientNameOf } from '../../diagrams/model/node-names.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import { isLinkCut } from '../../engine/faults/network-conditions.ts'
import { protocolOptionsOf } from '../experiment.ts'
import type { ClusterState, MainAction } from '../main-action.ts'
import { injectFaults, traitorFaults } from './inject-faults.ts'
import { classmatesOf, requestFormsOf, type SentRequest, sendRequest } from './send-request.ts'
import type { LabSession } from './session.ts'

export interface ActionContext {
  readonly session: LabSession
  readonly user: string
  /** The classmate's node that the action refers to, such as the payee. Defaults to the next student's node. */
  readonly classmate?: PeerId | undefined
  /** Starts the next live run, optionally with a traitor. */
  restartLive(traitor: PeerId | null): void
}

/** The requests that were sent, true for a fault, or false if no node qualifies. */
export type ActionResult = readonly SentRequest[] | boolean

export type RequestAction = Extract<MainAction, { readonly request: string }>

/** The clients that compete with the reader, when an action sends several requests. */
const otherUsers = ['Max', 'Ivy']
/** Protocols limit the names of clients to 40 bytes. */
const userBytesMax = 40
const waitStepMs = 50

/** The buttons render with every frame, and a run's header is expensive to build. */
const actionsByRun = new WeakMap<LabSession['run'], readonly MainAction[]>()

/** The lab's actions for the variant of the protocol that is running. */
export function mainActionsOf({ lab, run }: LabSession): readonly MainAction[] {
  const actions = actionsByRun.get(run) ?? (lab.mainActions ?? []).filter(action => appliesToRun(action, run))
  actionsByRun.set(run, actions)
  return actions
}

export const appliesToRun = ({ appliesTo }: MainAction, run: LabSession['run']): boolean =>
  appliesTo?.(protocolOptionsOf(run.lab, run.header), run.header.scenario) ?? true

/** The fault that undoes a toggle which is in effect. Otherwise null. */
export function undoingFaultOf(
  action: MainAction,
  session: LabSession,
): Extract<Fault, { readonly type: 'heal' | 'restart' | 'resume' }> | null {
  if (!('fault' in action)) return null
  if (action.fault === 'partition' || action.fault === 'cut') {
    const { groups, cuts } = session.history.networkConditionsAt(session.position)
    return groups !== null || cuts.size > 0 ? { type: 'heal' } : null
  }
  const isPause = action.fault === 'pause'
  if (!isPause && !action.isToggle) return null
  const node = hostedMembersOf(session).find(id => session.replayedNode(id).status === (isPause ? 'paused' : 'down'))
  return node === undefined ? null : { type: isPause ? 'resume' : 'restart', node }
}

export function performMainAction(action: MainAction, context: ActionContext): ActionResult {
  const { session } = context
  // Real peers have moved on while the reader was looking at their past.
  if (session.isLive) session.goTo(session.history.length)
  const undoing = undoingFaultOf(action, session)
  if (undoing !== null) return injectFaults(session, { faults: [undoing] })
  const targets = waitForTargets(action, session)
  const [node] = targets
  if (node === undefined) return false
  if ('request' in action) return sendRequests(action, targets, context)
  const inject = (...faults: readonly Fault[]) => injectFaults(session, { faults })
  switch (action.fault) {
    case 'crash':
      return inject({ type: 'crash', node, disk: 'synced' })
    case 'restart':
    case 'pause':
      return inject({ type: action.fault, node })
    case 'cut':
      return inject({ type: 'cut', from: node, to: null })
    case 'partition': {
      const { members } = session
      const minority = action.target ? [node] : members.slice(0, Math.max(1, (members.length - 1) >> 1))
      const others = members.filter(id => !minority.includes(id))
      return others.length > 0 && inject({ type: 'partition', groups: [minority, others] })
    }
    case 'traitor': {
      if (session.isLive) {
        context.restartLive(node)
        return true
      }
      const faults = traitorFaults(session, node)
      session.goTo(0)
      return inject(...faults)
    }
  }
}

export function runAgain({ session, restartLive }: ActionContext): void {
  if (session.isLive) restartLive(null)
  else session.goTo(0)
}

function sendRequests(
  action: RequestAction,
  ranked: readonly PeerId[],
  { session, user, classmate: chosen = classmatesOf(session)[0] }: ActionContext,
): ActionResult {
  const { request, nodeCount = 1, describeResponse } = action
  const { defaults } = requestFormsOf(session)[request]!
  const conditions = session.history.networkConditionsAt(session.position)
  const [first, ...others] = ranked as readonly [PeerId, ...PeerId[]]
  const isAcross = (id: PeerId) => Number(isLinkCut(conditions, first, id))
  const targets = [first, ...others.toSorted((left, right) => isAcross(right) - isAcross(left))].slice(0, nodeCount)
  const nowMs = session.isLive ? session.run.nowMs : session.atMs
  const classmate = chosen && { id: chosen, user: clientNameOf(chosen) }
  const sent = targets.flatMap((id, index) => {
    const name = index === 0 ? shortened(user) : otherUsers.find(other => other !== user)!
    const context = {
      ...clusterStateOf(session),
      id,
      node: session.replayedNode(id).node,
      index,
      user: name,
      classmate,
      nowMs,
    }
    const values = action.values?.(context)
    for (const earlier of action.precededBy?.(context) ?? []) session.perform({ type: 'request', ...earlier })
    const one = sendRequest(session, id, request, { ...defaults, ...values })
    return one === null ? [] : [{ ...one, ...(describeResponse && { describeResponse }) }]
  })
  return sent.length > 0 && sent
}

function shortened(name: string): string {
  const { read } = new TextEncoder().encodeInto(name, new Uint8Array(userBytesMax))
  return name.slice(0, read)
}

/**
 * A simulation skips ahead until some node qualifies, for example to the end of an election. If a one-shot protocol has
 * finished, it rewinds instead.
 */
function waitForTargets(action: MainAction, session: LabSession): readonly PeerId[] {
  const { position, run, isLive } = session
  const mayWait = !isLive && !('fault' in action && action.fault === 'restart')
  const endMs = run.endMs ?? 0
  for (;;) {
    const targets = targetsOf(action, session)
    if (targets.length > 0) return targets
    if (!mayWait || session.atMs >= endMs || !session.play(waitStepMs)) break
  }
  while (mayWait && session.lab.isOneShot && 'request' in action && session.atMs > 0) {
    session.goToTime(session.atMs - waitStepMs)
    const targets = targetsOf(action, session)
    if (targets.length > 0) return targets
  }
  if (mayWait) session.goTo(position)
  return []
}

/** The nodes that qualify, with the best one first. */
export function targetsOf(action: MainAction, session: LabSession): readonly PeerId[] {
  const fault = 'fault' in action ? action.fault : null
  const own = session.ownNode()
  const cluster = clusterStateOf(session)
  const isPersonal = session.isLive && 'request' in action && action.isPersonal
  const candidates = hostedMembersOf(session).flatMap(id => {
    const { status, node, isHonest } = session.replayedNode(id)
    if (status !== (fault === 'restart' ? 'down' : 'up') || (fault === 'traitor' && !isHonest)) return []
    if (isPersonal && id !== own) return []
    // A crashed node has no state to judge.
    const rank = fault === 'restart' || (node !== undefined && (action.target?.(node, id, cluster) ?? true))
    const isPreferred = (id === own) !== (fault === 'crash' || fault === 'pause')
    // A traitor may never pass a request on.
    return rank === false ? [] : [{ id, rank: Number(rank), preference: 2 * Number(isHonest) + Number(isPreferred) }]
  })
  return candidates
    .sort((left, right) => right.rank - left.rank || right.preference - left.preference)
    .map(({ id }) => id)
}

function clusterStateOf(session: LabSession): ClusterState {
  const { members } = session
  const states = members.map(id => [id, session.replayedNode(id).node] as const)
  return { members, nodes: new Map(states.filter(([, node]) => node !== undefined)) }
}

/** A node whose tab is closed can neither be asked nor restarted. */
const hostedMembersOf = (session: LabSession): readonly PeerId[] =>
  session.members.filter(id => (session.hostOf(id)?.presence ?? 'present') === 'present')
