// What we keep about one other member: its profile, the handshake, and the requests and streams in progress.

import type { PeerId } from '../../engine/core/ids.ts'
import { controlCharacters } from '../base/encoding/control-characters.ts'
import { encodeWithSchema } from '../base/encoding/schema-codec.ts'
import { parseUntrustedJson } from '../base/encoding/untrusted-json.ts'
import { type Validator, validate } from '../base/encoding/validator.ts'
import { randomInteger } from '../base/identity/random-id.ts'
import type { Account } from '../base/limits/budget.ts'
import type { SessionStatus } from '../connections/sessions/peer-session.ts'
import type { Delivery } from '../connections/sessions/resend-buffer.ts'
import { ByteStreams, type IncomingStream } from '../messaging/byte-streams.ts'
import type { SequenceNumber } from '../messaging/gossip/author-sessions.ts'
import { type RoomMessage, roomMessage } from '../messaging/messages.ts'
import { Outbox } from '../messaging/outbox.ts'
import { type RequestHandler, RequestResponse } from '../messaging/request-response.ts'
import type { MemberProfile, RoomPeer } from '../messaging/room-peer.ts'
import { type PeerRoute, viaOtherPeers } from '../transport/network-adapter.ts'
import type { RoomLimits } from './limits.ts'

export interface MemberSessionOptions {
  readonly id: PeerId
  /** What this peer sends in its hello. */
  readonly ownHello: () => MemberProfile & SequenceNumber
  readonly presenceSchema: Validator<unknown>
  readonly limits: RoomLimits
  readonly account: Account
  readonly now: () => number
  readonly route: () => PeerRoute
  readonly status: () => SessionStatus | undefined
  /** Applies while we have no connection to the member. */
  readonly isReachableByOthers: () => boolean
  readonly send: (bytes: Uint8Array, delivery?: Delivery) => Promise<void> | undefined
  /** Opens a connection, and keeps it while messages flow. */
  readonly keepConnected: () => void
  /** Called when messages can wait no longer for a connection. It must close this object. */
  readonly connectFailed: (reason: 'timeout' | 'overflow') => void
  readonly peerReplaced: () => void
  readonly requestHandlerOf: (channel: string) => RequestHandler | undefined
  readonly streamOpened: (stream: IncomingStream) => void
}

export class MemberSession {
  readonly account: Account
  readonly requests: RequestResponse
  readonly streams: ByteStreams
  /** The random number that identifies its page load. */
  session: number | null = null
  /** From its latest hello. */
  epoch: number | null = null
  isConnected = false
  /** Refers to the current connection. */
  hasReceivedHello = false
  /** Set once its session has ended, with the messages that it did not acknowledge. */
  unacknowledged: readonly Uint8Array[] | null = null
  readonly #options: MemberSessionOptions
  readonly #ownEpoch = randomInteger(32)
  readonly #outbox: Outbox
  #peer: RoomPeer | null = null
  #presence = ''

  constructor(options: MemberSessionOptions) {
    this.#options = options
    const { limits, account, requestHandlerOf } = options
    this.account = account
    this.#outbox = new Outbox(options.connectFailed)
    const send = (message: RoomMessage) => this.send(message)
    this.requests = new RequestResponse({
      send,
      account,
      handlerOf: requestHandlerOf,
      concurrentRequestsMax: limits.concurrentRequestsMax,
      delays: () => {
        const { roundTripMs = null, congestedMs = 0, stalledMs = 0 } = options.status() ?? {}
        return { roundTripMs, congestedMs, stalledMs: stalledMs + this.#outbox.waitedMs }
      },
    })
    this.streams = new ByteStreams({
      send,
      account,
      opened: options.streamOpened,
      concurrentStreamsMax: limits.concurrentStreamsMax,
    })
  }

  /** Null until the member has sent its name. */
  get peer(): RoomPeer | null {
    return this.#peer
  }

  set peer(peer: RoomPeer | null) {
    if (peer !== this.#peer) this.#options.peerReplaced()
    this.#peer = peer
  }

  /** Sends a message to this member, or queues it until a connection opens. */
  send(message: RoomMessage, delivery: Delivery = {}): Promise<void> | undefined {
    const isBackground = message.type === 'background'
    if (!isBackground) this.#options.keepConnected()
    const bytes = encodeWithSchema(roomMessage, message)
    const isOpen = isBackground ? this.isConnected : this.hasReceivedHello
    if (isOpen && !this.#options.status()?.isClosing) return this.#options.send(bytes, delivery)
    return isBackground ? undefined : this.#outbox.enqueue(bytes, delivery, this.peer?.isReachable ?? true)
  }

  connected(): void {
    this.isConnected = true
    this.#sendHello(true)
  }

  /** The member is still present through gossip. Its requests and streams continue on the next connection. */
  disconnected(): void {
    this.isConnected = false
    this.hasReceivedHello = false
    if (!this.#outbox.isEmpty) this.#options.keepConnected()
    this.updateConnection()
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
    if (expectsReply) this.#sendHello(false)
    // Only the hello shows whether this is still the page that the queued messages were meant for.
    if (!this.#options.status()?.isClosing) this.#outbox.flush(this.#options.send)
    return isReconnection || isFirst
  }

  /** Returns whether the profile differs from the last one. */
  setProfile({ name: sentName, presence }: MemberProfile): boolean {
    const { id, now } = this.#options
    const name = sentName.replace(controlCharacters, '')
    if (this.peer?.name === name && this.#presence === presence) return false
    const peer = this.peer ?? { id, ...this.#connection, firstSeenMs: now() }
    this.#presence = presence
    this.peer = { ...peer, name, presence: parsePresence(presence, this.#options.presenceSchema) }
    return true
  }

  /** Returns whether this changed `peer`. */
  updateConnection(): boolean {
    const [peer, { route, isReachable, roundTripMs }] = [this.peer, this.#connection]
    if (peer === null) return false
    if (peer.route === route && peer.isReachable === isReachable && peer.roundTripMs === roundTripMs) return false
    this.peer = { ...peer, route, isReachable, roundTripMs }
    return true
  }

  receive(message: RoomMessage): void {
    if (message.type === 'background') return
    this.#options.keepConnected() // Traffic keeps the connection open.
    this.requests.receive(message)
    this.streams.receive(message)
  }

  /** Fails all requests and streams in progress. Returns the messages that were waiting for a connection. */
  close(reason: string): Uint8Array[] {
    this.requests.close(reason)
    this.streams.close(reason)
    return this.#outbox.clear()
  }

  get #connection(): Pick<RoomPeer, 'route' | 'isReachable' | 'roundTripMs'> {
    if (!this.isConnected)
      return { route: viaOtherPeers, isReachable: this.#options.isReachableByOthers(), roundTripMs: null }
    const { isReachable = true, roundTripMs = null } = this.#options.status() ?? {}
    return { route: this.#options.route(), isReachable, roundTripMs }
  }

  #sendHello(expectsReply: boolean): void {
    void this.#options.send(
      encodeWithSchema(roomMessage, {
        type: 'hello',
        ...this.#options.ownHello(),
        epoch: this.#ownEpoch,
        expectsReply,
      }),
    )
  }
}

function parsePresence(text: string, schema: Validator<unknown>): unknown {
  try {
    return text === '' || text === 'null' ? null : validate(schema, parseUntrustedJson(text), 'presence')
  } catch {
    return null
  }
}
