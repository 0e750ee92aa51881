// A failure detector for members without a direct connection, with heartbeats, suspicion and refutation as in SWIM. The
// caller passes in the time.

import type { PeerId } from '../../engine/core/ids.ts'
import { adapterPeersMax } from '../network-adapters/network-adapter.ts'

/** Every heartbeat reaches every member, so their total cost grows quadratically with the size of the room. */
export const heartbeatIntervalMs = 8000
/** The interval while members are joining or leaving, so that a newcomer soon knows everyone. */
export const churnHeartbeatIntervalMs = 3000
export const churnPeriodMs = 10_000
/** A suspected member refutes at once, and then at most this often. */
export const refutationIntervalMs = 1000
/** Two and a half missed heartbeats. A member that is suspected fails much sooner. */
export const failureTimeoutMs = 20_000
/** The time for a refutation to cross a busy room. It may wait a second at its author, and again at each hop. */
export const suspicionTimeoutMs = 2500
/**
 * A member could hide a false suspicion from its victim. So if no refutation arrives within this time, we probe the
 * suspect ourselves, and start the timeout only then.
 */
export const probeDelayMs = 1000
/** In a busy room many refutations are late, and each probe adds to the load. */
export const probeIntervalMs = 3000

/** Tracks when each member without a connection was last heard. */
export class FailureDetector {
  readonly #deadlinesMs = new Map<PeerId, number>()
  /** Peers that others suspect, and that we have neither heard nor probed since. */
  readonly #reported = new Set<PeerId>()
  #nextProbeMs = Number.NEGATIVE_INFINITY

  /** Also called when the direct connection to the peer closes. */
  heartbeatReceived(peer: PeerId, nowMs: number): void {
    this.#deadlinesMs.set(peer, nowMs + failureTimeoutMs)
    this.#reported.delete(peer)
  }

  /** Another member reports that the peer has failed. */
  suspicionReceived(peer: PeerId, nowMs: number): void {
    if (!this.has(peer)) return
    if (this.#reported.size === 0) this.#nextProbeMs = Math.max(this.#nextProbeMs, nowMs + probeDelayMs)
    this.#reported.add(peer)
  }

  /** Returns the members to probe now, and starts their suspicion timeouts. */
  takeReported(nowMs: number): PeerId[] {
    if (this.#reported.size === 0 || nowMs < this.#nextProbeMs) return []
    const peers = [...this.#reported].slice(0, adapterPeersMax)
    this.#reported.clear()
    this.#nextProbeMs = nowMs + probeIntervalMs
    for (const peer of peers) this.suspect(peer, nowMs)
    return peers
  }

  /** Shortens the deadline of a peer that was probed or has left a signaling adapter. */
  suspect(peer: PeerId, nowMs: number): void {
    const untilMs = this.#deadlinesMs.get(peer)
    if (untilMs !== undefined) this.#deadlinesMs.set(peer, Math.min(untilMs, nowMs + suspicionTimeoutMs))
  }

  /** Call this after the page was suspended for `byMs`, because heartbeats may be waiting in its queue. */
  extendDeadlines(byMs: number): void {
    for (const [peer, untilMs] of this.#deadlinesMs) this.#deadlinesMs.set(peer, untilMs + byMs)
  }

  /** Call this when the peer connects directly or leaves. */
  remove(peer: PeerId): void {
    this.#deadlinesMs.delete(peer)
    this.#reported.delete(peer)
  }

  /** Removes and returns the members whose deadline has passed. */
  takeFailed(nowMs: number): PeerId[] {
    const failed = [...this.#deadlinesMs].filter(([, untilMs]) => untilMs <= nowMs).map(([peer]) => peer)
    for (const peer of failed) this.remove(peer)
    return failed
  }

  has(peer: PeerId): boolean {
    return this.#deadlinesMs.has(peer)
  }

  get size(): number {
    return this.#deadlinesMs.size
  }
}

/** Decides when this peer sends its next heartbeat. */
export class HeartbeatSchedule {
  #sentMs = Number.NEGATIVE_INFINITY
  #churnUntilMs = Number.NEGATIVE_INFINITY
  #isSuspected = false

  /** A new member may not know this peer. */
  peerJoined(nowMs: number): void {
    this.#churnUntilMs = nowMs + churnPeriodMs
  }

  /** Another member may suspect this peer. */
  suspected(nowMs: number): void {
    this.#isSuspected = true
    this.peerJoined(nowMs)
  }

  isDue(nowMs: number): boolean {
    const intervalMs = nowMs < this.#churnUntilMs ? churnHeartbeatIntervalMs : heartbeatIntervalMs
    return nowMs - this.#sentMs >= (this.#isSuspected ? refutationIntervalMs : intervalMs)
  }

  heartbeatSent(nowMs: number): void {
    this.#sentMs = nowMs
    this.#isSuspected = false
  }
}
