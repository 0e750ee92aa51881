// The WebRTC connections that carry media, one per viewer. They are negotiated over the room's authenticated connections.

import type { PeerId } from '../../engine/core/ids.ts'
import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import { encodeWithSchema } from '../../network/base/encoding/schema-codec.ts'
import { randomInteger } from '../../network/base/identity/random-id.ts'
import { RateLimiter } from '../../network/base/limits/rate-limiter.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import type { Room } from '../../network/room/room.ts'
import { closePeerConnection } from '../../network/transport/webrtc/close-peer-connection.ts'
import { iceGatheringCompleted } from '../../network/transport/webrtc/ice-gathering.ts'
import { PreparedPeerConnection } from '../../network/transport/webrtc/prepared-peer-connection.ts'
import { reachablePeers, watchReachability } from '../reachability.ts'
import {
  compactAnswer,
  compactOffer,
  decodeOffer,
  decodeResponse,
  expandAnswer,
  expandOffer,
  hasDistinctKinds,
  type MediaAnswer,
  type MediaOffer,
  mediaAnswer,
  mediaOffer,
} from './media-description.ts'
import type { IncomingMedia, MediaRequest } from './room-media.ts'

/** A camera and a screen. */
const sharesPerMemberMax = 2
/** Per member. Each offer costs a peer connection, and Chromium allows a page only 500, counting uncollected closed ones. */
export const offerRate = { perSecond: 0.5, capacity: 10 }
/** How often to invite members that have not subscribed yet or have lost their connection. */
export const inviteIntervalMs = 3000

export class MediaConnections {
  readonly #room: Room
  readonly #channel: Channel<MediaRequest, Uint8Array, unknown>
  readonly #received: (media: IncomingMedia) => void
  /** By sender and share. */
  readonly #incoming = new Map<string, MediaConnection>()
  readonly #incomingOfferRate = new RateLimiter<PeerId>(offerRate)

  constructor(
    room: Room,
    channel: Channel<MediaRequest, Uint8Array, unknown>,
    received: (media: IncomingMedia) => void,
  ) {
    this.#room = room
    this.#channel = channel
    this.#received = received
    room.on('peer-leave', ({ id }) => this.#closeIncoming(key => key.startsWith(`${id} `)))
    room.signal.addEventListener('abort', () => this.stopReceiving())
  }

  /** Sends the stream to all members until the returned function is called or all of its tracks have ended. */
  share(stream: MediaStream): () => void {
    const tracks = stream.getTracks()
    if (!hasDistinctKinds(tracks))
      throw new RangeError(
        'stream: expected at most one track of video and one of audio; share further ones separately',
      )
    const room = this.#room
    const share = randomInteger(32)
    let isSharing = true
    /** Null while an invitation is pending. */
    const connections = new Map<PeerId, MediaConnection | null>()
    const connect = async (peer: PeerId) => {
      if (connections.has(peer)) return
      connections.set(peer, null)
      let connection: MediaConnection | null = null
      try {
        await this.#channel.request(peer, { type: 'invite', share })
        if (!isSharing) return
        connection = new MediaConnection(this.#room.ice, () => connections.delete(peer))
        connections.set(peer, connection)
        const offer = await connection.offer(stream)
        const description = encodeWithSchema(mediaOffer, offer)
        const answer = await this.#channel.request(peer, { type: 'offer', share, description })
        await connection.acceptAnswer(decodeResponse(answer), offer)
      } catch {
        // The next update invites it again. If this connection was already closed, the entry belongs to a later attempt.
        if (connection === null) connections.delete(peer)
        else connection.close()
      }
    }
    // This also runs periodically, because `track.stop()` fires no event.
    const update = () => {
      if (room.signal.aborted || (tracks.length > 0 && tracks.every(({ readyState }) => readyState === 'ended'))) stop()
      if (isSharing) for (const peer of reachablePeers(room)) void connect(peer)
    }
    const stopListening = [
      // Media has its own connection, which may outlast a stall of the room's.
      watchReachability(room, (id, isReachable) => isReachable && void connect(id)),
      room.on('peer-leave', ({ id }) => connections.get(id)?.close()),
      startInterval(inviteIntervalMs, update),
    ]
    const stop = () => {
      isSharing = false
      for (const stopOne of stopListening.splice(0)) stopOne()
      for (const connection of [...connections.values()]) connection?.close()
    }
    for (const track of tracks) track.addEventListener('ended', update)
    // An `onLeave` handler would keep the camera on until the application's own handlers have finished.
    room.signal.addEventListener('abort', stop)
    stopListening.push(() => room.signal.removeEventListener('abort', stop))
    update()
    return stop
  }

  /** Returns the answer to an offer. */
  async accept(from: PeerId, share: number, description: Uint8Array): Promise<Uint8Array> {
    if (!this.#room.peers.has(from)) throw new RequestError('refused', 'its sender has left') // while this module loaded
    const offer = decodeOffer(description)
    const key = `${from} ${share}`
    this.#incoming.get(key)?.close() // its sender has lost it
    const count = [...this.#incoming.keys()].filter(other => other.startsWith(`${from} `)).length
    if (count >= sharesPerMemberMax || !this.#incomingOfferRate.take(from, 1, performance.now()))
      throw new RequestError('refused', 'too many offers of media')
    const ended = new AbortController()
    const connection = new MediaConnection(this.#room.ice, () => {
      this.#incoming.delete(key)
      ended.abort()
    })
    this.#incoming.set(key, connection)
    try {
      const received = (stream: MediaStream) => this.#received({ from, stream, ended: ended.signal })
      return encodeWithSchema(mediaAnswer, await connection.answer(offer, received))
    } catch (error) {
      connection.close()
      throw error
    }
  }

  /** The senders keep inviting this page, so their streams come back if it subscribes again. */
  stopReceiving(): void {
    this.#closeIncoming(() => true)
  }

  #closeIncoming(isClosed: (key: string) => boolean): void {
    for (const [key, connection] of [...this.#incoming]) if (isClosed(key)) connection.close()
  }
}

/** The data channel carries no messages. It exists so that we notice at once when the other side closes. */
class MediaConnection {
  readonly #prepared: PreparedPeerConnection
  readonly #closed: () => void
  #isClosed = false

  constructor(ice: Room['ice'], closed: () => void) {
    this.#closed = closed
    this.#prepared = new PreparedPeerConnection(ice)
    const { connection, channel } = this.#prepared
    channel.onclose = channel.onmessage = () => this.close()
    connection.ondatachannel = () => this.close() // each further one would take memory
    connection.onconnectionstatechange = () => {
      if (connection.connectionState === 'failed') this.close()
    }
  }

  async offer(stream: MediaStream): Promise<MediaOffer> {
    for (const track of stream.getTracks()) this.#prepared.connection.addTransceiver(track, { direction: 'sendonly' })
    return compactOffer(await this.#describe(await this.#prepared.offer()))
  }

  /** Calls `received` once the connection is open. */
  async answer(offer: MediaOffer, received: (stream: MediaStream) => void): Promise<MediaAnswer> {
    const { connection, channel } = this.#prepared
    connection.ontrack = ({ streams: [stream] }) => {
      if (stream !== undefined) channel.onopen = () => received(stream) // all tracks belong to one stream
    }
    await this.#setRemote({ type: 'offer', sdp: expandOffer(offer) }, offer.candidates)
    return compactAnswer(await this.#describe(await connection.createAnswer()))
  }

  async acceptAnswer(answer: MediaAnswer, offer: MediaOffer): Promise<void> {
    await this.#setRemote({ type: 'answer', sdp: expandAnswer(answer, offer) }, answer.candidates)
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    const { connection, channel } = this.#prepared
    // Stop sending now, because a busy page may close the connection much later.
    for (const sender of connection.getSenders()) sender.replaceTrack(null).catch(() => {}) // the browser has closed it
    closePeerConnection(connection, channel)
    this.#closed()
  }

  async #setRemote(description: RTCSessionDescriptionInit, candidates: readonly string[]): Promise<void> {
    await this.#prepared.connection.setRemoteDescription(description)
    for (const candidate of candidates) this.#prepared.addRemoteCandidate(candidate)
  }

  async #describe(own: RTCSessionDescriptionInit): Promise<string> {
    const { connection } = this.#prepared
    await this.#prepared.setLocalDescription(own)
    await iceGatheringCompleted(connection)
    return connection.localDescription!.sdp
  }
}
