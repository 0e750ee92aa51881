// The delay of one message that a scenario offers to the reader, where the order of two messages decides how it ends.

import { keyMomentsOf } from '../key-moments.ts'
import type { Run } from '../run-interface.ts'
import type { OfferedDelay } from '../scenario.ts'
import type { LabSession } from './session.ts'

/** Only while the run is the scenario as it was written, for which the caption of the outcome is true. */
export function offeredDelayOf(run: Run): OfferedDelay | undefined {
  const { scenario, describedLength } = keyMomentsOf(run)
  return describedLength === Infinity && !run.isEnded ? scenario?.offeredDelay : undefined
}

/** From any position of the session. It then is at the end of the changed run. */
export function applyDelay(session: LabSession, delay: OfferedDelay): void {
  const { from, to, message, atMs, byMs } = delay
  keyMomentsOf(session.run).findAll()
  session.goToTime(atMs)
  const pending = session
    .pendingEvents()
    .find(one => one.type === 'message' && one.from === from && one.to === to && one.message.type === message)
  if (pending === undefined || !session.perform({ type: 'delay', pendingId: pending.id, byMs })) return
  session.playToEnd(() => false)
}

/** The offered delay, if it is all that the reader has changed. Found in the run, so that it also holds for a shared link. */
export function appliedDelayOf(run: Run): OfferedDelay | undefined {
  const { scenario, describedLength } = keyMomentsOf(run)
  const delay = scenario?.offeredDelay
  const [first, ...others] = run.actions
  if (delay === undefined || describedLength === 0 || first?.action.type !== 'delay' || others.length > 0)
    return undefined
  const event = run.history.events[first.position]
  const isOfMessage =
    event?.type === 'intervention' &&
    event.from === delay.from &&
    event.node === delay.to &&
    event.target.type === delay.message
  return isOfMessage && first.action.byMs === delay.byMs ? delay : undefined
}
