// The delay between attempts to dial one peer. An event during an attempt also shortens the delay after it, because the
// attempt may fail for a reason that no longer holds.

import { backoffMs } from '../base/async/backoff.ts'
import { sleep } from '../base/async/sleep.ts'
import type { PeerRoute } from '../transport/network-adapter.ts'

const unreachedBackoff = { firstMs: 500, maxMs: 30_000 }
/** A tunnel works, and a network that blocks WebRTC rarely stops doing so. Each retry costs both peers an ICE run. */
const tunneledBackoff = { firstMs: 500, maxMs: 30 * 60_000 }
/** The owner of a large room has dozens of tunnels, and would spend a minute on nothing but their retries. */
const crowdBackoff = { ...tunneledBackoff, firstMs: 60_000 }
const backoffs = { unreached: unreachedBackoff, tunneled: tunneledBackoff, crowd: crowdBackoff }
/** The floor for a shortened delay, since a remote peer can trigger shortening at will. */
const shortenedBackoff = { firstMs: 500, maxMs: 2000 }

export class DialBackoff {
  #delay = new AbortController()
  #minimumDelay = new AbortController()
  #routes = ''
  #failures = 0

  startAttempt(): void {
    this.#delay = new AbortController()
    this.#minimumDelay = new AbortController()
  }

  /** Counts a failed attempt, and waits until the next one is due. */
  async wait(kind: keyof typeof backoffs): Promise<void> {
    const failures = ++this.#failures
    await Promise.all([
      sleep(backoffMs(failures, backoffs[kind]), this.#delay.signal),
      sleep(failures === 1 ? 0 : backoffMs(failures - 1, shortenedBackoff), this.#minimumDelay.signal),
    ])
  }

  /** Shortens the delay unless a tunnel is up and the routes are unchanged: large rooms call this every few seconds. */
  routesChecked(routes: readonly PeerRoute[], isConnected: boolean): void {
    if (!isConnected || `${routes}` !== this.#routes) this.shorten()
    this.#routes = `${routes}`
  }

  shorten(): void {
    this.#delay.abort('shortened') // The default reason would capture a stack trace.
  }

  /** Ends the current delay and starts over from the shortest one. */
  reset(): void {
    this.#failures = 0
    this.#delay.abort('reset')
    this.#minimumDelay.abort('reset')
  }
}
