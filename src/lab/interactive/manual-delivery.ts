// Lets the user deliver or drop each message by hand. The mode is built from a delay fault and ordinary manual actions,
// so share links and traces restore it automatically.

import type { PropertyReport } from '../../engine/checkers/properties/property-monitor.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { PendingEvent } from '../../engine/simulator/pending-events.ts'
import type { InterventionVerb } from '../../engine/trace/manual-actions.ts'
import { isKeyEvent } from '../recording/run-history.ts'
import { manualDeliveryDelayMs } from './manual-delivery-mode.ts'
import { type OperationCost, operationCostOf } from './operation-cost.ts'
import type { LabSession } from './session.ts'

export type MessageInFlight = Extract<PendingEvent, { type: 'message' }>

/** Bounds the stepping, since many events may precede a delivery and a run may stay idle for a long time. */
const stepsPerAdvanceMax = 1_000

/** Holds back all current and future messages. Returns false if the run cannot be changed. */
export function startManualDelivery(session: LabSession): boolean {
  if (!delayAllMessages(session, manualDeliveryDelayMs, manualDeliveryDelayMs)) return false
  for (const { id, dueMs } of messagesInFlight(session))
    if (dueMs - session.atMs < manualDeliveryDelayMs)
      session.perform({ type: 'delay', pendingId: id, byMs: manualDeliveryDelayMs })
  return true
}

/** Restores the scenario's latency and delivers the held messages in the order they were sent. */
export function stopManualDelivery(session: LabSession): boolean {
  const { lowMs, highMs } = session.history.networkConditionsAt(0).everywhere
  if (!delayAllMessages(session, lowMs, highMs)) return false
  for (const { id, dueMs } of messagesInFlight(session))
    if (dueMs - session.atMs > manualDeliveryDelayMs / 2) session.perform({ type: 'deliver', pendingId: id })
  return true
}

const delayAllMessages = (session: LabSession, lowMs: number, highMs: number): boolean =>
  session.perform({ type: 'fault', fault: { type: 'delay', lowMs, highMs, from: null, to: null } })

/** Returns the messages in the order they were sent. */
export function messagesInFlight(session: LabSession): readonly MessageInFlight[] {
  return session
    .pendingEvents()
    .filter((one): one is MessageInFlight => one.type === 'message')
    .sort((left, right) => left.cause - right.cause || left.id - right.id)
}

/** Delivers a message and steps until it arrives. Returns false if it is no longer pending or gets lost. */
export function deliverMessage(session: LabSession, { id, from, to }: MessageInFlight): boolean {
  if (!session.perform({ type: 'deliver', pendingId: id })) return false
  for (let steps = 0; steps < stepsPerAdvanceMax && session.step(); steps++) {
    const { currentEvent } = session
    if (currentEvent?.type === 'lost' && currentEvent.from === from && currentEvent.to === to) return false
    if (currentEvent?.type !== 'step' || currentEvent.node !== to || currentEvent.input.type !== 'message') continue
    if (currentEvent.input.from === from) return true
  }
  return false
}

/** Steps until a new message is in flight or a key event occurs. Returns false if the run is over. */
export function advanceToNextMessage(session: LabSession): boolean {
  const before = messagesInFlight(session).length
  for (let steps = 0; steps < stepsPerAdvanceMax; steps++) {
    if (!session.step()) return false
    if (
      messagesInFlight(session).length > before ||
      (session.currentEvent !== null && isKeyEvent(session.currentEvent))
    )
      return true
  }
  return true
}

/** A tally of a run's manual actions, together with its operation cost. */
export interface InterventionCounts extends OperationCost {
  readonly interventions: Readonly<Record<InterventionVerb, number>>
  readonly crashes: number
}

export function countInterventions(session: Pick<LabSession, 'history' | 'position'>): InterventionCounts {
  const { history, position } = session
  const interventions = { deliver: 0, drop: 0, duplicate: 0, delay: 0, corrupt: 0 }
  let crashes = 0
  for (let index = 0; index < position; index++) {
    const event = history.events[index]!
    if (event.type === 'intervention' && event.from !== null) interventions[event.verb]++
    else if (event.type === 'fault' && event.fault.type === 'crash') crashes++
  }
  return { ...operationCostOf(session), interventions, crashes }
}

export function violatedSafetyProperties({
  propertyReports,
}: Pick<LabSession, 'propertyReports'>): readonly PropertyReport[] {
  return propertyReports.filter(({ type, verdict }) => type === 'safety' && verdict.type === 'violated')
}

export const isSentOrReceivedBy = ({ from, to }: MessageInFlight, peer: PeerId): boolean => from === peer || to === peer
