// A network adapter that reaches peers through a relay, and reconnects whenever the connection drops.

import type { Connection, Stream, StreamMessageEvent } from '@libp2p/interface'
import { concatBytes } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { backoffMs } from '../base/async/backoff.ts'
import { Semaphore } from '../base/async/semaphore.ts'
import { sleep } from '../base/async/sleep.ts'
import { startTimeout } from '../base/async/unthrottled-timers.ts'
import { LengthPrefixDecoder, withLengthPrefix } from '../base/encoding/length-prefix-framing.ts'
import { decodeOrNull, encodeWithSchema } from '../base/encoding/schema-codec.ts'
import { decodeGreeting, encodeGreeting } from '../base/versions/greeting.ts'
import { type IncompatibleParty, VersionTracker } from '../base/versions/version-tracker.ts'
import { relayProtocol } from '../transport/libp2p/relay-transport.ts'
import { sendWithBackpressure } from '../transport/libp2p/when-writable.ts'
import {
  adapterMessageBytesMax,
  directAudienceMax,
  type NetworkAdapter,
  type NetworkAdapterListener,
  roomMembersMax,
  sessionAdapter,
} from '../transport/network-adapter.ts'
import { type ConnectToRelay, RelayDialer, RelayLiveness } from './relay-liveness.ts'
import {
  duplicateIdentityErrors,
  type RelayClientMessage,
  reclaimFlag,
  relayClientMessage,
  relayMessageBytesMax,
  relayServerMessage,
} from './relay-protocol.ts'
import { failedStatus, joinedStatus, RelayError, type RelayStatus, statusOfError } from './relay-status.ts'

/** The low maximum lets a class reconnect within seconds of a relay's restart. */
const reconnectBackoff = { firstMs: 100, maxMs: 2000 }
/** Keeps a whole class from reconnecting at the same instant. */
const reconnectJitter = 0.25
/** Larger than a room, because join notices can overtake leave notices in the relay's queue. */
const knownPeersMax = 8 * roomMembersMax
/** Any message ends this delay, so a busy peer such as the room's owner learns of newcomers at once. */
const joinReportDelayMsPerPeer = 5

interface SessionEnd {
  hasJoined: boolean
  /** The relay has said why it is closing the connection. */
  refusal?: RelayStatus
}

export interface RelayAdapterOptions {
  readonly self: PeerId
  /** Dials the relay. The URL names the room; see `urlOfRoom`. */
  readonly connect: ConnectToRelay
  readonly versions?: VersionTracker
  /** Names the relay if it turns out to be incompatible. */
  readonly url?: string
  /** Awaited before each attempt to connect. By default, the adapter always tries to stay connected. */
  readonly whenNeeded?: () => Promise<void>
  /** Locks by relay ID, shared by all of a room's relay adapters. */
  readonly relayLocks?: Map<string, Semaphore>
  /** Called after joining, and after each failure. */
  readonly onStatus?: (status: RelayStatus) => void
}

export function relayAdapter(options: RelayAdapterOptions): NetworkAdapter {
  return sessionAdapter(options.self, adapterMessageBytesMax, listener => new RelaySession(options, listener))
}

class RelaySession {
  readonly #options: RelayAdapterOptions
  readonly #listener: NetworkAdapterListener
  readonly #closed = new AbortController()
  readonly #peers = new Set<PeerId>()
  readonly #versions: VersionTracker
  /** Null until the relay has greeted us on the current connection. */
  #relayVersion: number | null = null
  #relayId = ''
  /** The relay itself, or else its clients of other versions. */
  readonly #incompatible = new Map<string, IncompatibleParty>()
  /** The peers that the listener was last told of. */
  #listed: readonly PeerId[] = []
  #cancelReport: (() => void) | null = null
  /** The latest notice, if the listener has not been told of it yet. */
  #unreported: 'members' | 'joined' | 'left' | null = null
  #stream: Stream | null = null
  readonly #dialer: RelayDialer
  #liveness: RelayLiveness | null = null
  /** A connection that has opened while the current one was silent, and is about to take over. */
  #replacement: Connection | null = null
  #reconnectDelay = new AbortController()
  /** Set while another running peer has this identity's place at the relay. */
  #conflict: keyof typeof duplicateIdentityErrors | null = null

  constructor(options: RelayAdapterOptions, listener: NetworkAdapterListener) {
    this.#options = options
    this.#listener = listener
    this.#versions = options.versions ?? new VersionTracker()
    this.#dialer = new RelayDialer(options.connect)
    void this.#reconnectForever()
  }

  peers(): readonly PeerId[] {
    return this.#listed
  }

  send(to: PeerId, bytes: Uint8Array): Promise<void> | undefined {
    return this.#peers.has(to) ? this.#sendToRelay({ type: 'message', to, bytes }) : undefined
  }

  probe(): void {
    this.#reconnectDelay.abort('probed')
    this.#dialer.expireStaleDial()
    this.#liveness?.probe()
  }

  close(): void {
    this.#closed.abort()
    this.#reconnectDelay.abort('closed')
    this.#liveness?.stop()
    this.#replacement?.abort(new Error('this peer left the room'))
    this.#forgetPeers()
    this.#stream?.close().catch(() => {}) // The relay may have closed it first.
    this.#stream = null
  }

  #sendToRelay(message: RelayClientMessage): Promise<void> | undefined {
    if (this.#stream === null) return // While disconnected, messages are lost.
    return sendWithBackpressure(this.#stream, withLengthPrefix(encodeWithSchema(relayClientMessage, message)))
  }

  #greet(stream: Stream): void {
    const greeting = encodeGreeting({ type: 'hello', version: this.#versions.own, from: this.#options.self })
    const flags = Uint8Array.from(this.#conflict === 'replaced' ? [reclaimFlag] : [])
    void sendWithBackpressure(stream, withLengthPrefix(concatBytes(greeting, flags)))
  }

  /** Why the relay is of no use, even though it answers. */
  get #versionError(): RelayStatus | null {
    const { own } = this.#versions
    const relay = this.#relayVersion
    if (relay === null || relay === own) return null
    return failedStatus('incompatible', `the relay has wire version ${relay}, and this peer has ${own}`)
  }

  async #reconnectForever(): Promise<void> {
    for (let failures = 1; !this.#closed.signal.aborted; failures++) {
      if (this.#options.whenNeeded !== undefined && this.#replacement === null) await this.#options.whenNeeded()
      if (this.#closed.signal.aborted) return
      try {
        const { hasJoined, refusal } = await this.#joinOnce()
        if (hasJoined) failures = 1
        if (this.#replacement !== null) continue
        this.#options.onStatus?.(refusal ?? failedStatus('lost', 'the relay closed the connection'))
      } catch (error) {
        if (!this.#closed.signal.aborted) this.#options.onStatus?.(statusOfError(error))
      }
      if (this.#closed.signal.aborted || this.#conflict === 'yielded') return
      this.#reconnectDelay = new AbortController()
      const baseMs = backoffMs(failures, reconnectBackoff)
      await sleep(baseMs * (1 + reconnectJitter * Math.random()), this.#reconnectDelay.signal)
    }
  }

  /**
   * Runs one connection until it ends. URLs that lead to the same relay take
   * turns, because their sessions would otherwise keep replacing each other.
   */
  async #joinOnce(): Promise<SessionEnd> {
    const { relayLocks } = this.#options
    let connection = this.#replacement ?? (await this.#dialer.dial(this.#closed.signal))
    this.#replacement = null
    const relayId = String(connection.remotePeer)
    const heldLock = relayLocks?.get(relayId)
    const lock = heldLock ?? new Semaphore(1)
    relayLocks?.set(relayId, lock)
    const release = await lock.acquire()
    try {
      if (heldLock !== undefined) {
        connection.abort(new Error('the relay closes unused connections'))
        connection = await this.#dialer.dial(this.#closed.signal)
        if (String(connection.remotePeer) !== relayId) throw new RelayError('lost', 'the relay has changed its key')
      }
      return await this.#runSession(connection, lock)
    } finally {
      connection.abort(new Error('the session has ended'))
      if (lock.waitingCount === 0) relayLocks?.delete(relayId)
      release()
    }
  }

  async #runSession(connection: Connection, lock: Semaphore): Promise<SessionEnd> {
    const stream = await connection.newStream(relayProtocol, { signal: this.#closed.signal })
    const result: SessionEnd = { hasJoined: false }
    if (this.#closed.signal.aborted) return result
    if (stream.status !== 'open') return result // It has already closed, and will fire no event.
    const decoder = new LengthPrefixDecoder(relayMessageBytesMax)
    const ended = new Promise<void>(resolve => {
      const end = () => resolve()
      stream.addEventListener('close', end)
      stream.addEventListener('remoteCloseWrite', end)
    })
    stream.addEventListener('message', ({ data }: StreamMessageEvent) => {
      this.#liveness?.heard()
      try {
        for (const message of decoder.push(data)) if (this.#handleMessage(stream, message)) result.hasJoined = true
        this.#reportPeersSoon()
      } catch (error) {
        if (error instanceof RelayError) result.refusal = statusOfError(error)
        stream.abort(error as Error)
      }
    })
    this.#stream = stream
    this.#relayVersion = null
    this.#relayId = String(connection.remotePeer)
    this.#greet(stream)
    const greetedMs = performance.now()
    stream.addEventListener('message', () => (this.#dialer.roundTripMs = performance.now() - greetedMs), { once: true })
    this.#liveness = this.#watch(stream, lock)
    await ended
    this.#liveness.stop()
    this.#liveness = null
    if (this.#closed.signal.aborted) return result
    this.#stream = null
    this.#forgetPeers()
    this.#listener.peersChanged([])
    return result
  }

  #watch(stream: Stream, lock: Semaphore): RelayLiveness {
    const reason = 'the relay does not answer'
    return new RelayLiveness(this.#dialer, {
      ping: () => (this.#versionError === null ? void this.#sendToRelay({ type: 'ping' }) : this.#greet(stream)),
      responsivenessChanged: isResponsive => {
        const answering = this.#versionError ?? joinedStatus(this.#relayId)
        this.#options.onStatus?.(isResponsive ? answering : failedStatus('lost', reason))
        if (!isResponsive && lock.waitingCount > 0) stream.abort(new Error(reason)) // Another URL may still work.
      },
      lost: replacement => {
        this.#replacement = replacement
        stream.abort(new Error(reason))
      },
    })
  }

  /** Returns true if the message confirms the join. */
  #handleMessage(stream: Stream, bytes: Uint8Array): boolean {
    if (stream !== this.#stream) return false
    if (this.#relayVersion === null) this.#handleGreeting(bytes)
    else if (this.#versionError === null) return this.#handleRelayMessage(bytes)
    return false
  }

  #handleGreeting(bytes: Uint8Array): void {
    const greeting = decodeGreeting(bytes)
    if (greeting === null) throw new Error('the relay did not send a greeting')
    this.#relayVersion = greeting.version
    if (this.#versionError === null) return
    this.#addIncompatible({ kind: 'relay', id: this.#options.url ?? greeting.from, version: greeting.version })
    this.#options.onStatus?.(this.#versionError)
  }

  #handleRelayMessage(bytes: Uint8Array): boolean {
    const message = decodeOrNull(relayServerMessage, bytes, 'relay')
    if (message === null) throw new Error('malformed message from the relay')
    if (message.type === 'full') throw new RelayError('room-full', 'the room is full')
    if (message.type === 'replaced') {
      this.#conflict = message.isReclaim ? 'yielded' : 'replaced'
      throw new RelayError('duplicate-identity', duplicateIdentityErrors[this.#conflict])
    }
    if (message.type === 'pong') return false
    if (message.type === 'incompatible') {
      this.#addIncompatible({ kind: 'peer', id: message.peer, version: message.version })
      return false
    }
    if ('peer' in message && this.#incompatible.delete(message.peer)) this.#reportIncompatible()
    // The listener must know of a message's sender, and must see a peer leave even if it returns at once.
    if (message.type === 'message' || (message.type === 'joined' && this.#unreported === 'left')) this.#reportPeers()
    if (message.type === 'message') {
      this.#listener.receive(message.from, message.bytes)
      return false
    }
    if (message.type === 'departed') this.#listener.departed?.(message.peer)
    if (message.type === 'joined') this.#addPeer(message.peer)
    else if (message.type === 'members') for (const peer of message.peers) this.#addPeer(peer)
    else this.#peers.delete(message.peer)
    this.#unreported = message.type === 'departed' ? 'left' : message.type
    if (message.type !== 'members') return false
    this.#conflict = null
    this.#reportPeers()
    this.#options.onStatus?.(joinedStatus(this.#relayId))
    return true
  }

  /** While a crowd arrives, each member would otherwise go through the whole room once per newcomer. */
  #reportPeersSoon(): void {
    if (this.#unreported !== 'joined' || this.#peers.size <= directAudienceMax) this.#reportPeers()
    else this.#cancelReport ??= startTimeout(joinReportDelayMsPerPeer * this.#peers.size, () => this.#reportPeers())
  }

  /** Reports a run of notices as one change, because each report takes time proportional to the size of the room. */
  #reportPeers(): void {
    if (this.#unreported === null || this.#closed.signal.aborted) return
    this.#unreported = null
    this.#cancelReport?.()
    this.#cancelReport = null
    this.#listed = [...this.#peers].slice(0, roomMembersMax)
    this.#listener.peersChanged(this.#listed)
  }

  #addIncompatible(party: IncompatibleParty): void {
    if (this.#incompatible.size < roomMembersMax) this.#incompatible.set(party.id, party)
    this.#reportIncompatible()
  }

  #reportIncompatible(): void {
    this.#versions.report(this, [...this.#incompatible.values()])
  }

  #forgetPeers(): void {
    this.#peers.clear()
    this.#listed = []
    this.#unreported = null
    this.#cancelReport?.()
    this.#cancelReport = null
    this.#incompatible.clear()
    this.#reportIncompatible()
  }

  #addPeer(peer: PeerId): void {
    if (peer !== this.#options.self && this.#peers.size < knownPeersMax) this.#peers.add(peer)
  }
}
