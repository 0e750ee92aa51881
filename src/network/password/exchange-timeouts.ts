// The key exchange timeout for each peer. A late response doubles it, or no exchange over a slow link would ever
// finish. A lost response does not, since that would only delay the retry.

import type { PeerId } from '../../engine/core/ids.ts'
import { backoffMs } from '../async/backoff.ts'

/** After this long, the responder assumes that a message was lost and requests a new exchange. */
export const exchangeTimeoutMs = 3000
/** The maximum is low because a relay can forge late responses. */
const timeoutBackoff = { firstMs: exchangeTimeoutMs, maxMs: 4 * exchangeTimeoutMs }

export class ExchangeTimeouts {
  readonly #lateCounts = new Map<PeerId, number>()

  isOverdue(peer: PeerId, { sinceMs }: { readonly sinceMs: number }): boolean {
    return performance.now() - sinceMs >= backoffMs((this.#lateCounts.get(peer) ?? 0) + 1, timeoutBackoff)
  }

  /** Call this for a response to an exchange that has already timed out. */
  handleLateResponse(peer: PeerId): void {
    this.#lateCounts.set(peer, (this.#lateCounts.get(peer) ?? 0) + 1)
  }

  forget(peer: PeerId): void {
    this.#lateCounts.delete(peer)
  }
}
