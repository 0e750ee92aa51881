// Failure detector for members without a direct connection: heartbeats, suspicion and refutation, as in SWIM. Time is
// an input.

import type { PeerId } from '../../engine/core/ids.ts'
import { adapterPeersMax } from '../network-adapters/network-adapter.ts'

/**
 * Every heartbeat reaches every member: a room of thirty receives ninety times as many per second as a room of ten
 * would with three.
 */
export const heartbeatIntervalMs = 8000
/** Interval while members join and leave, so that a new member soon knows all others. */
export const churnHeartbeatIntervalMs = 3000
export const churnPeriodMs = 10_000
/** A suspected member refutes at once, and then at most this often. */
export const refutationIntervalMs = 1000
/**
 * Two and a half missed heartbeats. Members that a signaling adapter or another member reports are suspected, and fail
 * much sooner.
 */
export const failureTimeoutMs = 20_000
/** Time for a refutation to arrive from the far side of the room, on a busy machine: it may wait for a second, and at each hop. */
export const suspicionTimeoutMs = 2500
/**
 * A member can hide a false suspicion from the suspected one. So a page that gets no refutation within this time asks for one itself,
 * by a probe, and waits for the timeout only from then on.
 */
export const probeDelayMs = 1000
/** In a busy room, many refutations are late, and each probe adds to the load. */
export const probeIntervalMs = 3000

/** Tracks when each member without a connection was last heard. */
export class FailureDetector {
  readonly #deadlinesMs = new Map<PeerId, number>()
  /** Reported by others, and neither heard nor probed since. */
  readonly #reported = new Set<PeerId>()
  #nextProbeMs = Number.NEGATIVE_INFINITY

  /** A heartbeat arrived, or the direct connection to the peer was closed. */
  heartbeatReceived(peer: PeerId, nowMs: number): void {
    this.#deadlinesMs.set(peer, nowMs + failureTimeoutMs)
    this.#reported.delete(peer)
  }

  /** Another member reports the peer as failed. */
  suspicionReceived(peer: PeerId, nowMs: number): void {
    if (!this.has(peer)) return
    if (this.#reported.size === 0) this.#nextProbeMs = Math.max(this.#nextProbeMs, nowMs + probeDelayMs)
    this.#reported.add(peer)
  }

  /** The members that have to be probed now. They are suspected from here on. */
  takeReported(nowMs: number): PeerId[] {
    if (this.#reported.size === 0 || nowMs < this.#nextProbeMs) return []
    const peers = [...this.#reported].slice(0, adapterPeersMax)
    this.#reported.clear()
    this.#nextProbeMs = nowMs + probeIntervalMs
    for (const peer of peers) this.suspect(peer, nowMs)
    return peers
  }

  /** The peer was probed, or it left a signaling adapter: without a heartbeat within the timeout it has failed. */
  suspect(peer: PeerId, nowMs: number): void {
    const untilMs = this.#deadlinesMs.get(peer)
    if (untilMs !== undefined) this.#deadlinesMs.set(peer, Math.min(untilMs, nowMs + suspicionTimeoutMs))
  }

  /** Extends all deadlines when this page itself was suspended for `byMs`: heartbeats may be waiting in its queue. */
  extendDeadlines(byMs: number): void {
    for (const [peer, untilMs] of this.#deadlinesMs) this.#deadlinesMs.set(peer, untilMs + byMs)
  }

  /** The peer has a direct connection, or left. */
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
