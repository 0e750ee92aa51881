// Arrival times of the messages in flight at the end of the recorded run, from the simulator's pending events.

import type { PeerId } from '../../../../engine/core/ids.ts'
import { deepEqual } from '../../../../engine/core/state-value.ts'
import type { PendingEvent } from '../../../../engine/simulator/pending-events.ts'
import type { RecordedMessage } from '../../../../lab/recording/message-history.ts'
import type { Run } from '../../../../lab/run-interface.ts'

type PendingDelivery = Extract<PendingEvent, { type: 'message' }>

export class MessageArrivalTimes {
  #run: Run | null = null
  #length = -1
  readonly #byKey = new Map<string, PendingDelivery[]>()

  /** Undefined for a live run. */
  arrivalMsOf(run: Run, message: RecordedMessage): number | undefined {
    this.#refresh(run)
    return pendingDeliveryOf(message, this.#byKey.get(keyOf(message.cause, message.to)) ?? [])?.dueMs
  }

  /** Recomputes only when the run has grown, since pending events cannot change otherwise. */
  #refresh(run: Run): void {
    if (run === this.#run && run.history.length === this.#length) return
    this.#run = run
    this.#length = run.history.length
    this.#byKey.clear()
    for (const pending of run.pendingEvents()) {
      if (pending.type !== 'message') continue
      const key = keyOf(pending.cause, pending.node)
      const others = this.#byKey.get(key)
      if (others === undefined) this.#byKey.set(key, [pending])
      else others.push(pending)
    }
  }
}

/** The pending delivery of a recorded message. The body may differ after it was corrupted. */
export function pendingDeliveryOf(
  recordedMessage: RecordedMessage,
  pending: readonly PendingEvent[],
): PendingDelivery | undefined {
  const candidates = pending.filter(
    (one): one is PendingDelivery =>
      one.type === 'message' && one.cause === recordedMessage.cause && one.node === recordedMessage.to,
  )
  if (candidates.length <= 1) return candidates[0]
  return candidates.find(({ message }) => deepEqual(message, recordedMessage.body)) ?? candidates[0]
}

const keyOf = (cause: number, to: PeerId): string => `${cause}>${to}`
