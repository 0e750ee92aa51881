// A session with one peer. It delivers messages once and in order over a series of links, each of which may stall or lose
// its last messages. On every new link both sides say how many messages they have received, and resend the rest.

import { randomInteger } from '../../base/identity/random-id.ts'
import { unsentBytesMax } from '../../base/limits/unsent-bytes.ts'
import { sessionTimeoutMs } from '../../transport/network-adapter.ts'
import { encodeFrame, type SessionFrame } from './frames.ts'
import { Liveness, pingIntervalsMs, tickMs } from './liveness.ts'
import { type Delivery, ResendBuffer, sendWindowBytes, sizeOf } from './resend-buffer.ts'

/** A stalled session gets this long to find another route before its peer counts as unreachable. */
const unreachableAfterMs = 1500
/** A bulk transfer is acknowledged in steps of this size, without waiting for the next tick. */
const ackThresholdBytes = sendWindowBytes / 8

/**
 * Why a session ended. `restarted` means that the peer no longer knows the session, because it reloaded or gave up on us.
 * `released` means that both peers stay in the room, and no longer need a connection.
 */
export type SessionEndReason = 'left' | 'restarted' | 'timeout' | 'overflow' | 'released' | 'closed'

export interface SessionEnd {
  readonly reason: SessionEndReason
  /** The messages that the peer has not acknowledged, oldest first. */
  readonly undelivered: readonly Uint8Array[]
}

export interface SessionStatus {
  readonly isReachable: boolean
  readonly roundTripMs: number | null
  /** The size of the messages that the peer has not acknowledged. */
  readonly bufferedBytes: number
  /** A closing session still receives messages, but drops new ones. */
  readonly isClosing: boolean
  /** The total time for which messages were held up by other data. Deadlines do not count it. */
  readonly congestedMs: number
  /** The total time without a working link. */
  readonly stalledMs: number
}

export interface PeerSessionOptions {
  /** Set on exactly one side. */
  readonly pingsFirst: boolean
  readonly pingIntervalMs: () => number
  readonly write: (bytes: Uint8Array) => void
  /** Called on every tick of a stall with its duration, and with null when it is over. */
  readonly stalled: (stalledMs: number | null) => void
  /** The reachability or the round-trip time has changed. */
  readonly changed: () => void
  readonly ended: (end: SessionEnd) => void
}

export class PeerSession implements SessionStatus {
  isReachable = true
  congestedMs = 0
  stalledMs = 0
  readonly #options: PeerSessionOptions
  readonly #liveness: Liveness
  readonly #buffer = new ResendBuffer()
  readonly #id = randomInteger(32)
  #peerSessionId: number | null = null
  #state: 'unlinked' | 'resuming' | 'open' | 'ended' = 'unlinked'
  #isStalled = false
  #receivedCount = 0
  #unacknowledgedBytes = 0
  /** How long we have owed the peer an acknowledgment. */
  #ackOwedMs: number | null = null
  #pausedUntilMs = 0
  #peerIntervalMs: number = pingIntervalsMs.few
  /** The frame that follows our last message. */
  #lastFrame: 'release' | 'goodbye' | null = null
  #hasPeerReleased = false
  #isReportedGone = false

  constructor(options: PeerSessionOptions) {
    this.#options = options
    this.#liveness = new Liveness(options.pingsFirst)
  }

  get roundTripMs(): number | null {
    return this.#liveness.roundTripMs
  }

  get bufferedBytes(): number {
    return this.#buffer.size
  }

  get isClosing(): boolean {
    return this.#lastFrame !== null
  }

  /** Whether the peer has ever answered. */
  get isEstablished(): boolean {
    return this.#peerSessionId !== null
  }

  /** From this call on, nothing that arrives on an earlier link may be passed in. */
  linkOpened(): void {
    this.#state = 'resuming'
    this.#liveness.linkChanged(true)
    this.#write({ type: 'resume', received: this.#receivedCount, id: this.#id, peerSessionId: this.#peerSessionId })
  }

  linkClosed(): void {
    this.#state = 'unlinked'
    this.#liveness.linkChanged(false)
    this.#checkStall()
  }

  /** The bytes are kept rather than copied. */
  send(bytes: Uint8Array, { isTransient = false, isBroadcast = false }: Delivery): Promise<void> | undefined {
    if (this.isClosing || (isTransient && !this.isReachable)) return
    this.#buffer.add(bytes, isTransient)
    // The sender may be in the middle of a broadcast, and does not expect a callback.
    if (this.#buffer.size > unsentBytesMax) return Promise.resolve().then(() => this.end('overflow'))
    if (this.isReachable) this.#flush()
    return isBroadcast && !this.isReachable ? undefined : this.#buffer.backpressure(isBroadcast || isTransient)
  }

  discard(shouldDiscard: (bytes: Uint8Array) => boolean): void {
    this.#buffer.drop(shouldDiscard)
  }

  /** Counts a message, and returns whether to deliver it. */
  receiveMessage(bytes: Uint8Array): boolean {
    // Once we are leaving, nobody reads messages, so they must stay unacknowledged.
    if (this.#state !== 'open' || this.#lastFrame === 'goodbye') return false
    this.#receivedCount++
    this.#unacknowledgedBytes += sizeOf(bytes)
    this.receiveFragment()
    if (this.#unacknowledgedBytes >= ackThresholdBytes) this.#acknowledge()
    return true
  }

  /** Part of a large message has arrived. We answer, or its sender would hear nothing for as long as the rest takes. */
  receiveFragment(): void {
    if (this.#state !== 'open') return
    this.#ackOwedMs ??= 0
    this.#heard(true)
  }

  /** Whether the frame shows that the peer has started another session. */
  isSupersededBy(frame: SessionFrame): boolean {
    return frame.type === 'resume' && this.#state === 'resuming' && (this.#peerSessionId ?? frame.id) !== frame.id
  }

  /** Returns whether the frame acknowledged any messages. */
  receiveFrame(frame: SessionFrame): boolean {
    if (frame.type === 'resume') this.#resume(frame)
    if (frame.type === 'resume' || this.#state !== 'open') return false
    const hasAcknowledged = this.#buffer.acknowledge(frame.received)
    if ('intervalMs' in frame) this.#peerIntervalMs = frame.intervalMs
    if (frame.type === 'ping') this.#handlePing()
    else if (frame.type === 'pong') this.#handlePong()
    else if (frame.type === 'release') this.#handleRelease()
    else if (frame.type === 'goodbye') this.end('left')
    if (this.#hasPeerReleased && this.#buffer.size === 0) this.end('released')
    if (frame.type !== 'ping' || !frame.isStalled) this.#heard(false)
    return hasAcknowledged
  }

  /** While we are not reading, the peer's silence means nothing. */
  readingPaused(delayMs: number): void {
    this.#pausedUntilMs = performance.now() + delayMs
  }

  /** A signaling server says that the peer has left. We believe it unless the link still works. */
  reportedGone(): void {
    this.#isReportedGone = true
    if (this.#state === 'open') this.#ping()
    this.#checkStall()
  }

  tick(): void {
    const liveness = this.#liveness
    liveness.tick()
    liveness.intervalMs = Math.max(this.#options.pingIntervalMs(), this.#peerIntervalMs)
    if (performance.now() < this.#pausedUntilMs) this.receiveFragment()
    if (liveness.silentMs >= sessionTimeoutMs) return this.end('timeout')
    this.#checkStall()
    if (this.#isStalled) this.stalledMs += tickMs
    else if (liveness.isCongested) this.congestedMs += tickMs
    if (this.#state !== 'open') return
    if (liveness.isPingDue(this.#buffer.size > 0)) this.#ping()
    if (this.#ackOwedMs === null) return
    this.#ackOwedMs += tickMs
    if (this.#ackOwedMs >= liveness.ackDelayMs) this.#acknowledge()
  }

  /** Stops taking messages. The session ends once the peer has read those sent so far, and has answered. */
  close(lastFrame: 'release' | 'goodbye'): void {
    if (this.#lastFrame === lastFrame || this.#lastFrame === 'goodbye') return
    this.#lastFrame = lastFrame
    this.#flush()
  }

  /** Ends the session at once. */
  end(reason: SessionEndReason): void {
    if (this.#state === 'ended') return
    if (this.#state === 'open' && (reason === 'left' || reason === 'closed'))
      this.#write({ type: 'goodbye', received: this.#receivedCount })
    this.#state = 'ended'
    if (this.#isStalled) this.#options.stalled(null)
    // If the last frame of a release is lost, the peer has forgotten the session by the time we reach it again.
    const isReleased = reason === 'restarted' && this.#lastFrame === 'release'
    this.#options.ended({ reason: isReleased ? 'released' : reason, undelivered: this.#buffer.close() })
  }

  #resume({ id, peerSessionId, received }: Extract<SessionFrame, { type: 'resume' }>): void {
    // A peer that names an earlier session of ours will start a new one when it reads our own frame.
    if (this.#state !== 'resuming' || (peerSessionId ?? this.#id) !== this.#id) return
    this.#state = 'open'
    this.#peerSessionId = id
    this.#buffer.acknowledge(received)
    this.#buffer.rewind()
    this.#ping()
    this.#flush()
    this.#heard(false)
  }

  #handlePing(): void {
    this.#liveness.pingReceived()
    this.#write({ type: 'pong', received: this.#receivedCount, intervalMs: this.#options.pingIntervalMs() })
  }

  #handlePong(): void {
    const { roundTripMs } = this
    if (this.#liveness.pongReceived()) this.#isReportedGone = false
    if (this.roundTripMs !== roundTripMs) this.#options.changed()
  }

  #handleRelease(): void {
    this.#hasPeerReleased = true
    if (this.isClosing) this.#acknowledge()
    else this.close('release')
  }

  #heard(isMessage: boolean): void {
    if (this.#state !== 'open') return
    this.#liveness.heard(isMessage)
    if (!this.#isStalled) return
    this.#isStalled = false
    this.#options.stalled(null)
    if (this.isReachable) return
    this.isReachable = true
    this.#flush()
    this.#options.changed()
  }

  #checkStall(): void {
    const { stalledMs } = this.#liveness
    if (stalledMs === null || this.#state === 'ended') return
    if (this.#isReportedGone) return this.end('left')
    this.#isStalled = true
    this.#options.stalled(stalledMs)
    if (!this.isReachable || stalledMs < unreachableAfterMs) return
    this.isReachable = false
    this.#buffer.peerUnreachable()
    this.#options.changed()
  }

  #flush(): void {
    if (this.#state !== 'open') return
    this.#buffer.flush(this.#options.write)
    if (this.#lastFrame !== null) this.#write({ type: this.#lastFrame, received: this.#receivedCount })
    if (this.#buffer.size > 0) this.#liveness.expectAnswer()
  }

  #ping(): void {
    const isStalled = this.#liveness.stalledMs !== null
    this.#liveness.pingSent()
    this.#write({ type: 'ping', received: this.#receivedCount, intervalMs: this.#options.pingIntervalMs(), isStalled })
  }

  #acknowledge(): void {
    this.#write({ type: 'ack', received: this.#receivedCount })
  }

  #write(frame: SessionFrame): void {
    this.#ackOwedMs = null
    this.#unacknowledgedBytes = 0
    this.#options.write(encodeFrame(frame))
  }
}
