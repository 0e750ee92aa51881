// Our session with one other member: the handshake, pings, and the requests and streams in progress.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Schema } from '../../engine/core/schema.ts'
import { controlCharacters } from '../encoding/control-characters.ts'
import { encodeWithSchema } from '../encoding/schema-codec.ts'
import { parseUntrustedJson } from '../encoding/untrusted-json.ts'
import type { SequenceNumber } from '../gossip/author-sessions.ts'
import type { Account } from '../limits/budget.ts'
import { ByteStreams, type IncomingStream } from '../messaging/byte-streams.ts'
import { type RoomMessage, recordsChannelName, roomMessage } from '../messaging/messages.ts'
import { Outbox } from '../messaging/outbox.ts'
import { type RequestHandler, RequestResponse } from '../messaging/request-response.ts'
import type { MemberProfile, RoomPeer } from '../messaging/room-peer.ts'
import { type PeerRoute, viaOtherPeers } from '../network-adapters/network-adapter.ts'
import type { RoomLimits } from './limits.ts'

/** While a member is pinging us, we ping it only often enough to keep the round-trip time current. */
export const roundTripAgeMsMax = 10_000

export interface MemberSessionOptions {
  readonly id: PeerId
  /** What this peer sends in its hello. */
  readonly ownHello: () => MemberProfile & SequenceNumber
  readonly presenceSchema: Schema<unknown>
  readonly limits: RoomLimits
  readonly account: Account
  readonly now: () => number
  readonly route: () => PeerRoute
  readonly send: (bytes: Uint8Array) => Promise<void> | undefined
  /** Opens a connection, and keeps it while messages flow. Returns false if there is no route. */
  readonly keepConnected: () => boolean
  /** Called when messages queued for a connection are dropped. */
  readonly sendFailed: (reason: string) => void
  readonly requestHandlerOf: (channel: string) => RequestHandler | undefined
  readonly streamOpened: (stream: IncomingStream) => void
}

export class MemberSession {
  readonly account: Account
  readonly requests: RequestResponse
  readonly streams: ByteStreams
  /** Null until its hello arrives. */
  peer: RoomPeer | null = null
  /** The random number that identifies its page load. */
  session: number | null = null
  isConnected = false
  /** Refers to the current connection. */
  hasReceivedHello = false
  /** Ping intervals since the member's last message. Any message shows that it is present, even a late pong. */
  silentIntervalCount = 0
  /** Ping intervals for which the member has been connected. */
  intervalCount = 0
  readonly #options: MemberSessionOptions
  readonly #outbox: Outbox
  #lastPingNumber = 0
  #pingedMs: number | null = null
  /** Excludes the first ping, whose round trip includes the connection setup. */
  #periodicPingMs = Number.NEGATIVE_INFINITY
  #wasPinged = false
  #presence = ''

  constructor(options: MemberSessionOptions) {
    this.#options = options
    const { limits, account, requestHandlerOf } = options
    this.account = account
    this.#outbox = new Outbox(reason => {
      this.close(reason)
      options.sendFailed(reason)
    })
    const send = (message: RoomMessage) => this.send(message)
    this.requests = new RequestResponse({
      send,
      account,
      handlerOf: requestHandlerOf,
      concurrentRequestsMax: limits.concurrentRequestsMax,
    })
    this.streams = new ByteStreams({
      send,
      account,
      opened: options.streamOpened,
      concurrentStreamsMax: limits.concurrentStreamsMax,
    })
  }

  /** Sends a message to this member, or queues it until a connection opens. */
  send(message: RoomMessage): Promise<void> | undefined {
    if (isBackground(message) && !this.isConnected) return
    const canConnect = isBackground(message) || this.#options.keepConnected()
    const bytes = encodeWithSchema(roomMessage, message)
    if (this.isConnected) return this.#options.send(bytes)
    const queued = this.#outbox.enqueue(bytes)
    if (!canConnect) queueMicrotask(() => this.#outbox.fail('no route'))
    return queued
  }

  /** Sends the hello and then the queued messages. */
  connected(): void {
    this.isConnected = true
    this.requestHello()
    this.#outbox.flush(bytes => this.#options.send(bytes))
  }

  /** Fails the requests and streams in progress. The member may still be present through gossip. */
  disconnected(reason: string): void {
    this.isConnected = false
    this.hasReceivedHello = false
    this.silentIntervalCount = 0
    this.close(reason)
    if (this.peer !== null) this.peer = { ...this.peer, route: viaOtherPeers, roundTripMs: null }
  }

  /**
   * Returns whether earlier state is lost. That is so for the first hello, and for a later one that expects a reply,
   * which means that the other side has reconnected.
   */
  handleHello(expectsReply: boolean): boolean {
    const isReconnection = expectsReply && this.hasReceivedHello
    if (isReconnection) this.close('the other side reconnected')
    const isFirst = !this.hasReceivedHello
    this.hasReceivedHello = true
    if (isFirst) this.#ping()
    if (expectsReply) this.#sendNow({ type: 'hello', ...this.#options.ownHello(), expectsReply: false })
    return isReconnection || isFirst
  }

  requestHello(): void {
    this.#sendNow({ type: 'hello', ...this.#options.ownHello(), expectsReply: true })
  }

  /** Returns whether the profile differs from the last one. */
  setProfile({ name: sentName, presence }: MemberProfile): boolean {
    const { id, now } = this.#options
    const name = sentName.replace(controlCharacters, '')
    if (this.peer?.name === name && this.#presence === presence) return false
    const peer = this.peer ?? { id, route: this.#route, isReachable: true, roundTripMs: null, firstSeenMs: now() }
    this.#presence = presence
    this.peer = { ...peer, name, presence: parsePresence(presence, this.#options.presenceSchema) }
    return true
  }

  updateRoute(): boolean {
    const route = this.#route
    if (this.peer === null || this.peer.route === route) return false
    this.peer = { ...this.peer, route }
    return true
  }

  /** Returns whether the message changed `peer`. */
  receive(message: RoomMessage): boolean {
    if (message.type === 'ping') this.#handlePing(message.number)
    else if (message.type === 'pong') return this.#handlePong(message.number)
    else if (!isBackground(message)) {
      this.#options.keepConnected() // Traffic keeps the connection open.
      this.requests.receive(message)
      this.streams.receive(message)
    }
    return false
  }

  /** Call this once per ping interval. Only one side pings, which halves the traffic on an idle connection. */
  checkLiveness(): void {
    const nowMs = this.#options.now()
    if (this.#wasPinged && nowMs - this.#periodicPingMs < roundTripAgeMsMax) this.silentIntervalCount++
    else {
      this.#periodicPingMs = nowMs
      this.#ping()
    }
    this.#wasPinged = false
  }

  #ping(): void {
    this.silentIntervalCount++
    this.#pingedMs = this.#options.now()
    this.#sendNow({ type: 'ping', number: ++this.#lastPingNumber })
  }

  /** Fails all requests and streams in progress. */
  close(reason: string): void {
    this.requests.close(reason)
    this.streams.close(reason)
    this.#outbox.clear()
  }

  get #route(): PeerRoute {
    return this.isConnected ? this.#options.route() : viaOtherPeers
  }

  #sendNow(message: RoomMessage): void {
    void this.#options.send(encodeWithSchema(roomMessage, message))
  }

  #handlePing(number: number): void {
    this.#wasPinged = true
    this.#sendNow({ type: 'pong', number })
  }

  #handlePong(number: number): boolean {
    if (number !== this.#lastPingNumber || this.#pingedMs === null) return false // It is late, a duplicate or forged.
    this.peer = { ...this.peer!, roundTripMs: this.#options.now() - this.#pingedMs }
    this.#pingedMs = null
    return true
  }
}

const isBackground = (message: RoomMessage): boolean =>
  message.type === 'message' && message.channel === recordsChannelName

function parsePresence(text: string, schema: Schema<unknown>): unknown {
  try {
    return text === '' ? null : schema.check(parseUntrustedJson(text), 'presence')
  } catch {
    return null
  }
}
