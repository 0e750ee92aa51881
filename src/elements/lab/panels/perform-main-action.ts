// Performs a lab's main action: finds the right node, and sends it the request or injects the fault.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { MainAction } from '../../../lab/main-action.ts'
import { injectFaults, traitorFaults } from '../../faults/node-fault-actions.ts'
import { requestFormsOf, type SentRequest, sendRequest } from '../../faults/send-request.ts'

export interface ActionContext {
  readonly session: LabSession
  readonly user: string
  /** Starts the next live run, optionally with a traitor. */
  restartLive(traitor: PeerId | null): void
}

/** Returns the request that was sent, true for a fault, or false if no node qualifies. */
export function performMainAction(action: MainAction, context: ActionContext): SentRequest | boolean {
  const { session, user } = context
  // Real peers have moved on while the reader was looking at their past.
  if (session.isLive) session.goTo(session.history.length)
  const target = targetOf(action, session)
  if (target === undefined) return false
  if ('request' in action) {
    const { defaults } = requestFormsOf(session)[action.request]!
    const values = action.values?.({ node: session.replayedNode(target).node, user })
    return sendRequest(session, target, action.request, { ...defaults, ...values }) ?? false
  }
  if (action.fault === 'crash')
    return injectFaults(session, { faults: [{ type: 'crash', node: target, disk: 'synced' }] })
  if (action.fault === 'restart') return injectFaults(session, { faults: [{ type: 'restart', node: target }] })
  if (session.isLive) {
    context.restartLive(target)
    return true
  }
  const faults = traitorFaults(session, target)
  session.goTo(0)
  return injectFaults(session, { faults })
}

export function runAgain({ session, restartLive }: ActionContext): void {
  if (session.isLive) restartLive(null)
  else session.goTo(0)
}

function targetOf(action: MainAction, session: LabSession): PeerId | undefined {
  const fault = 'fault' in action ? action.fault : null
  const own = session.ownNode()
  const candidates = session.members.flatMap(id => {
    const { status, node, isHonest } = session.replayedNode(id)
    const isHosted = (session.hostOf(id)?.presence ?? 'present') === 'present'
    if (!isHosted || status !== (fault === 'restart' ? 'down' : 'up') || (fault === 'traitor' && !isHonest)) return []
    // A crashed node has no state to judge.
    const rank = fault === 'restart' || (node !== undefined && (action.target?.(node, id) ?? true))
    return rank === false ? [] : [{ id, rank: Number(rank), isPreferred: (id === own) !== (fault === 'crash') }]
  })
  candidates.sort((left, right) => right.rank - left.rank || Number(right.isPreferred) - Number(left.isPreferred))
  return candidates[0]?.id
}
