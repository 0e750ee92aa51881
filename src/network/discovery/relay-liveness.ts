// Decides when a client replaces its connection to a relay. After an address change a socket is silently dead, and after
// a blackout TCP may wait half a minute before it retransmits. Both look like congestion, so the old connection is kept
// unless a new one completes its handshake while the old one is still silent.

import type { Connection } from '@libp2p/interface'
import { HandshakeAttempts, type HandshakeDeadline, type HandshakeSignal } from '../base/async/handshake-deadline.ts'
import { sleep } from '../base/async/sleep.ts'
import { startTimeout } from '../base/async/unthrottled-timers.ts'
import { relaySilenceMsMax } from './relay-protocol.ts'

/** A relay that has been silent for this long is probed. */
export const keepAliveIntervalMs = 4000
/** Beyond this, the relay is reported as unresponsive. */
export const unansweredKeepAlivesMax = 2
/** A probe waits this long for an answer, plus a round trip. */
const probeTimeoutMs = 500
/** A congested connection still delivers a piece of data or a pong this often. */
const congestedSilenceMsMax = 2000
/** TCP repeats a SYN after 1, 3, 7 and 15 seconds, so from about this age a new socket connects sooner. */
const staleDialMs = 2500
/** After this many unanswered dials, one is left to run longer, in case the network has only become much slower. */
const dialsBeforeSlowDial = 2
const slowDialMs = 7500
/** TCP, TLS and the WebSocket upgrade take one each. */
const roundTripsToOpen = 3

export type ConnectToRelay = (signal: HandshakeSignal) => Promise<Connection>

/** Dials one at a time, because browsers queue WebSockets to a host until the previous one has opened. */
export class RelayDialer {
  readonly #connect: ConnectToRelay
  readonly #attempts = new HandshakeAttempts()
  #pending: HandshakeDeadline | null = null
  /** The time until the relay answered our latest greeting. Until then, the duration of a dial is an upper bound. */
  roundTripMs = Number.POSITIVE_INFINITY

  constructor(connect: ConnectToRelay) {
    this.#connect = connect
  }

  async dial(signal: AbortSignal): Promise<Connection> {
    const deadline = this.#attempts.start(signal)
    this.#pending = deadline
    try {
      const connection = await deadline.run(this.#connect)
      this.roundTripMs = Math.min(this.roundTripMs, performance.now() - deadline.startedMs)
      return connection
    } finally {
      if (this.#pending === deadline) this.#pending = null
    }
  }

  /** Fails the pending dial if a new one is likely to get through sooner. */
  expireStaleDial(): void {
    if (this.#pending === null || this.#pending.isAnswered) return
    const ageMsMax = this.#attempts.unansweredCount === dialsBeforeSlowDial ? slowDialMs : staleDialMs
    if (performance.now() - this.#pending.startedMs >= ageMsMax + roundTripsToOpen * this.roundTripMs)
      this.#pending.expire()
  }
}

interface RelayLivenessListener {
  ping(): void
  responsivenessChanged(isResponsive: boolean): void
  /** The connection should be abandoned, in favor of the replacement if there is one. */
  lost(replacement: Connection | null): void
}

/** Watches one connection. */
export class RelayLiveness {
  readonly #dialer: RelayDialer
  readonly #listener: RelayLivenessListener
  #heardMs = performance.now()
  /** Counts checks rather than elapsed time, because a page that was suspended has not read the pongs yet. */
  #silentCount = 0
  #isResponsive = true
  #probe: AbortController | null = null
  #cancelCheck = startTimeout(keepAliveIntervalMs, () => this.#check())

  constructor(dialer: RelayDialer, listener: RelayLivenessListener) {
    this.#dialer = dialer
    this.#listener = listener
  }

  /** Call this for any bytes from the relay. */
  heard(): void {
    this.#heardMs = performance.now()
    this.#silentCount = 0
    this.#probe?.abort('answered')
    this.#probe = null
    this.#setResponsive(true)
  }

  probe(): void {
    if (this.#probe !== null) return
    this.#probe = new AbortController()
    void this.#replaceUnless(this.#probe.signal)
    this.#listener.ping()
  }

  stop(): void {
    this.#cancelCheck()
    this.#probe?.abort('stopped')
  }

  #check(): void {
    this.#cancelCheck = startTimeout(keepAliveIntervalMs, () => this.#check()) // A late interval could fire twice in a row.
    if (this.#silentCount * keepAliveIntervalMs >= relaySilenceMsMax) return this.#listener.lost(null)
    if (this.#silentCount > unansweredKeepAlivesMax) this.#setResponsive(false)
    if (this.#silentCount++ > 0) this.probe()
  }

  #setResponsive(isResponsive: boolean): void {
    if (isResponsive === this.#isResponsive) return
    this.#isResponsive = isResponsive
    this.#listener.responsivenessChanged(isResponsive)
  }

  async #replaceUnless(answered: AbortSignal): Promise<void> {
    const silentMs = performance.now() - this.#heardMs
    await sleep(Math.max(probeTimeoutMs + this.#dialer.roundTripMs, congestedSilenceMsMax - silentMs), answered)
    while (!answered.aborted) {
      const pause = sleep(staleDialMs, answered) // A dial fails at once while the device has no network.
      const replacement = await this.#dialer.dial(answered).catch(() => null)
      if (answered.aborted) return replacement?.abort(new Error('it is no longer needed'))
      if (replacement !== null) return this.#listener.lost(replacement)
      await pause
    }
  }
}
