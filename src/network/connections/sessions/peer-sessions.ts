// Wraps an adapter whose links come and go, and lists a peer for as long as the session with it lasts.

import { assert } from '../../../engine/core/assert.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { HandshakeDeadline } from '../../base/async/handshake-deadline.ts'
import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { RateLimiter } from '../../base/limits/rate-limiter.ts'
import { withResolvers } from '../../transport/libp2p/promise-with-resolvers-polyfill.ts'
import {
  assertMessageFits,
  directAudienceMax,
  type NetworkAdapterListener,
  type PeerRoute,
} from '../../transport/network-adapter.ts'
import { TrafficTap } from '../../transport/traffic-tap.ts'
import { decodeFrame, frameFormat, frameTag } from './frames.ts'
import { pingIntervalsMs, tickMs } from './liveness.ts'
import { PeerSession, type SessionEnd } from './peer-session.ts'
import type { RoomAdapterListener, RoomNetworkAdapter } from './room-network-adapter.ts'

/** How long a link stays open for its last frames. A peer that does not answer delays leaving by this much. */
export const lingerTimeoutMs = 2000
const fewSessionsMax = 6
/** For frames that acknowledge nothing new, which the room's budget never sees. */
const frameRate = { perSecond: 20, capacity: 200 } as const

export interface LinkListener extends NetworkAdapterListener {
  /** A new link has taken over. What was in flight on the old one is lost. */
  replaced?(peer: PeerId): void
  /** Part of a message has arrived. */
  receiving?(peer: PeerId): void
  /** The link is no longer needed. A listener with this method takes on the duty to hang up. */
  unneeded?(peer: PeerId): void
}

/** Each link delivers a prefix of what was sent on it. */
export interface LinkAdapter extends RoomNetworkAdapter {
  open(listener: LinkListener): () => void
  /** Looks for another route to the peer. Call it periodically during a stall, and with null when that is over. */
  setStalled(peer: PeerId, stalledMs: number | null): void
  /** Closes the link. A peer that is still needed is dialed again. */
  hangUp(peer: PeerId): void
}

export interface PeerSessionAdapter extends RoomNetworkAdapter {
  /** Resolves once the links have been closed, which waits for the peers to read what was sent to them. */
  readonly closed: Promise<void>
  suspend(): void
}

/** The adapter can be opened only once. */
export function peerSessions(links: LinkAdapter): PeerSessionAdapter {
  const table = new SessionTable(links)
  const { sessions } = table
  return {
    ...links,
    closed: table.closed,
    tap: table.tap,
    open: listener => table.open(listener),
    peers: () => table.peers(),
    unconnectedPeers: () => links.unconnectedPeers?.().filter(peer => !sessions.get(peer)?.isEstablished) ?? [],
    routeTo: peer => table.routeTo(peer),
    statusOf: peer => sessions.get(peer),
    send(to, bytes, delivery = {}) {
      assertMessageFits(bytes, links.messageBytesMax)
      assert(bytes[0] !== frameTag, 'a message does not look like a control frame')
      return sessions.get(to)?.send(bytes, delivery)
    },
    discard: (peer, shouldDiscard) => sessions.get(peer)?.discard(shouldDiscard),
    pauseReading: (peer, delayMs) => table.pauseReading(peer, delayMs),
    ban(peer) {
      sessions.get(peer)?.end('closed')
      queueMicrotask(() => links.ban?.(peer)) // The link flushes our goodbye first.
    },
    suspend() {
      table.endAll()
      links.suspend?.()
    },
  }
}

class SessionTable {
  readonly sessions = new Map<PeerId, PeerSession>()
  readonly tap = new TrafficTap()
  readonly #drained = withResolvers<void>()
  readonly closed = this.#drained.promise.then(() => this.#closeNow())
  readonly #links: LinkAdapter
  readonly #linked = new Set<PeerId>()
  /** Links whose session has ended. Each value cancels the timeout that closes the link. */
  readonly #lingering = new Map<PeerId, () => void>()
  readonly #lastRoutes = new WeakMap<PeerSession, PeerRoute>()
  readonly #frameRate = new RateLimiter<PeerId>(frameRate)
  /** Null once the adapter is closing. */
  #listener: RoomAdapterListener | null = null
  /** All sessions share it, because their last messages may be taking turns on one uplink. */
  #goodbyeDeadline: HandshakeDeadline | null = null
  #closeLinks: (() => void) | null = null
  #cancelTick: (() => void) | null = null

  constructor(links: LinkAdapter) {
    this.#links = links
  }

  open(listener: RoomAdapterListener): () => void {
    assert(this.#closeLinks === null, 'peer sessions can only be opened once')
    this.#listener = listener
    this.#closeLinks = this.#links.open({
      receive: (from, bytes) => this.#receive(from, bytes),
      peersChanged: peers => this.#linksChanged(peers),
      replaced: peer => this.#linkOpened(peer),
      receiving: peer => this.sessions.get(peer)?.receiveFragment(),
      unneeded: peer => this.sessions.get(peer)?.close('release'),
      departed: peer => {
        this.sessions.get(peer)?.reportedGone()
        this.#listener?.departed?.(peer)
      },
    })
    return () => this.#close()
  }

  peers(): PeerId[] {
    return [...this.sessions].filter(([, { isEstablished }]) => isEstablished).map(([peer]) => peer)
  }

  /** A session without a link keeps its last route. */
  routeTo(peer: PeerId): PeerRoute | null {
    const session = this.sessions.get(peer)
    if (session === undefined) return null
    const route = this.#links.routeTo?.(peer) ?? this.#lastRoutes.get(session) ?? null
    if (route !== null) this.#lastRoutes.set(session, route)
    return route
  }

  pauseReading(peer: PeerId, delayMs: number): void {
    this.sessions.get(peer)?.readingPaused(delayMs)
    this.#links.pauseReading?.(peer, delayMs)
  }

  endAll(): void {
    for (const session of [...this.sessions.values()]) session.end('closed')
  }

  #close(): void {
    this.#listener = null
    for (const session of [...this.sessions.values()])
      if (session.isEstablished) session.close('goodbye')
      else session.end('closed')
    if (this.sessions.size === 0) return this.#drained.resolve()
    this.#goodbyeDeadline ??= new HandshakeDeadline(lingerTimeoutMs)
    this.#goodbyeDeadline.signal.addEventListener('abort', () => this.#drained.resolve())
  }

  #closeNow(): void {
    this.#goodbyeDeadline?.clear()
    this.endAll()
    this.#cancelTick?.()
    for (const peer of this.#lingering.keys()) this.#stopLingering(peer)
    this.#closeLinks?.()
  }

  #linksChanged(peers: readonly PeerId[]): void {
    const remaining = new Set(peers)
    const lost = [...this.#linked].filter(peer => !remaining.has(peer))
    for (const peer of peers) if (!this.#linked.has(peer)) this.#linkOpened(peer)
    for (const peer of lost) {
      this.#linked.delete(peer)
      this.#stopLingering(peer)
      this.sessions.get(peer)?.linkClosed()
    }
    this.#listener?.peersChanged(this.peers())
  }

  #linkOpened(peer: PeerId): void {
    this.#linked.add(peer)
    this.#stopLingering(peer)
    if (!this.sessions.has(peer) && this.#listener !== null) this.#startSession(peer)
    this.sessions.get(peer)?.linkOpened()
  }

  #startSession(peer: PeerId): void {
    const session = new PeerSession({
      pingsFirst: this.#links.self < peer,
      pingIntervalMs: () => pingIntervalMsFor(this.sessions.size),
      write: bytes => {
        this.#reportFrame('out', peer, bytes)
        void this.#links.send(peer, bytes)
      },
      stalled: stalledMs => this.#links.setStalled(peer, stalledMs),
      changed: () => this.#listener?.statusChanged?.(peer),
      ended: end => this.#sessionEnded(peer, session, end),
    })
    this.sessions.set(peer, session)
    this.#cancelTick ??= startTimeout(tickMs, this.#tick)
  }

  #sessionEnded(peer: PeerId, { isEstablished }: PeerSession, end: SessionEnd): void {
    this.sessions.delete(peer)
    const lingerMs = end.reason === 'timeout' || end.reason === 'overflow' ? 0 : lingerTimeoutMs
    const hangUp = () => this.#links.hangUp(peer)
    if (this.#linked.has(peer)) this.#lingering.set(peer, startTimeout(lingerMs, hangUp))
    if (this.#listener === null && this.sessions.size === 0) this.#drained.resolve()
    if (!isEstablished) return
    this.#listener?.sessionEnded?.(peer, end)
    this.#listener?.peersChanged(this.peers())
  }

  #stopLingering(peer: PeerId): void {
    this.#lingering.get(peer)?.()
    this.#lingering.delete(peer)
  }

  #reportFrame(direction: 'in' | 'out', peer: PeerId, bytes: Uint8Array): void {
    if (bytes[0] === frameTag)
      this.tap.report?.({
        direction,
        peer,
        channel: null,
        kind: 'message',
        bytes: bytes.subarray(1),
        format: frameFormat,
      })
  }

  #receive(from: PeerId, bytes: Uint8Array): void {
    this.#reportFrame('in', from, bytes)
    const isFrame = bytes[0] === frameTag
    if (!isFrame && this.sessions.get(from)?.receiveMessage(bytes)) return this.#listener?.receive(from, bytes)
    if (isFrame && this.#receiveFrame(from, bytes)) return
    if (this.#listener === null) return // The answer to our goodbye is behind whatever the peer was sending.
    const delayMs = this.#frameRate.overdraw(from, 1, performance.now())
    if (delayMs > 0) this.pauseReading(from, delayMs)
  }

  /** Returns whether the frame acknowledged any messages. */
  #receiveFrame(from: PeerId, bytes: Uint8Array): boolean {
    const frame = decodeFrame(bytes)
    if (frame === null) return false
    if (this.sessions.get(from)?.isSupersededBy(frame)) {
      this.sessions.get(from)!.end('restarted')
      if (this.#linked.has(from)) this.#linkOpened(from)
    }
    const session = this.sessions.get(from)
    if (session === undefined) return false
    if (frame.type === 'ack') this.#goodbyeDeadline?.signal.progress?.()
    const wasEstablished = session.isEstablished
    const hasAcknowledged = session.receiveFrame(frame)
    if (session.isEstablished !== wasEstablished) this.#listener?.peersChanged(this.peers())
    return hasAcknowledged
  }

  /** An interval could fire twice in a row after the page was busy. */
  readonly #tick = (): void => {
    this.#cancelTick = this.sessions.size > 0 ? startTimeout(tickMs, this.#tick) : null
    for (const session of this.sessions.values()) session.tick()
  }
}

const pingIntervalMsFor = (sessionCount: number): number =>
  pingIntervalsMs[sessionCount <= fewSessionsMax ? 'few' : sessionCount <= directAudienceMax ? 'many' : 'crowd']
