// Limit of what one member of a room with a password gets from those that it has not accepted: enough for key exchanges, and
// too little to fill its link. It is counted for each network, since new ids cost nothing.

import { RateLimiter } from '../swarm/limits/rate-limiter.ts'
import type { Sender } from './fair-queue.ts'
import type { RelayLimits } from './limits.ts'

/** The id of the sender, and the headers of yamux, noise and the WebSocket. */
export const forwardingOverheadBytes = 90

export class UnauthenticatedLimit {
  /** Sessions, not ids: a peer that joins again has to be accepted again, and one that has left is forgotten. */
  readonly #accepted = new WeakSet<Sender>()
  readonly #rate: RateLimiter<string>

  constructor({ unauthenticatedBytesPerSecondMax, unauthenticatedByteBurstMax }: RelayLimits) {
    this.#rate = new RateLimiter({ perSecond: unauthenticatedBytesPerSecondMax, capacity: unauthenticatedByteBurstMax })
  }

  accept(sender: Sender): void {
    this.#accepted.add(sender)
  }

  /** Counts a message; false, without counting it, when that is too much. */
  take(sender: Sender, bytes: number, nowMs: number): boolean {
    return this.#accepted.has(sender) || this.#rate.take(sender.network, bytes + forwardingOverheadBytes, nowMs)
  }
}
