// `room.media`: the cameras, microphones and screens that members share. The WebRTC code loads with the first stream.

import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, type Infer, uint, variantOf } from '../../engine/core/schema.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import { loadOnce } from '../../network/base/async/load-once.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { Room } from '../../network/room/room.ts'
import type { MediaConnections } from './media-connections.ts'

/** A camera, microphone or screen that another member shares. */
export interface IncomingMedia {
  readonly from: PeerId
  readonly stream: MediaStream
  /** Aborted when the member stops sharing or the connection is lost. */
  readonly ended: AbortSignal
}

/** Opaque here, so that pages without media never load the decoder in `media-description.ts`. */
const description = bytesOf(16_384)
const mediaRequest = variantOf({
  /** Lets a page without subscribers decline before either side creates a peer connection. */
  invite: { share: uint },
  /** The response is the SDP answer. */
  offer: { share: uint, description },
})
export type MediaRequest = Infer<typeof mediaRequest>

/** Shares audio and video among the members of a room. It is available as `room.media`. */
export class RoomMedia {
  readonly #events = new EventEmitter<{ stream: IncomingMedia }>()
  readonly #open: () => Promise<MediaConnections>
  #connections: MediaConnections | null = null

  /** @internal */
  constructor(room: Room) {
    const channel = room.channel('tabswarm media', {
      request: mediaRequest,
      response: description,
      inspection: { secretFields: 'all' }, // A session description has ICE passwords and IP addresses.
    })
    this.#open = loadOnce(async () => {
      const { MediaConnections } = await import('./media-connections.ts')
      this.#connections = new MediaConnections(room, channel, media => this.#events.emit('stream', media))
      return this.#connections
    })
    channel.onRequest(async (request, { from }) => {
      this.#refuseUnlessSubscribed()
      if (request.type === 'invite') return new Uint8Array()
      const connections = await this.#open()
      this.#refuseUnlessSubscribed() // The last listener may have unsubscribed while the module loaded.
      return await connections.accept(from, request.share, request.description)
    })
  }

  /**
   * Sends a stream to all current and future members until you call the returned function. Relays carry no media, so
   * each viewer needs a direct connection or a TURN server.
   */
  async share(stream: MediaStream): Promise<() => void> {
    return (await this.#open()).share(stream)
  }

  /**
   * Calls the listener with each stream that another member shares. Returns a function that unsubscribes. The incoming
   * streams end when the last listener does so.
   */
  readonly subscribe = (listener: (media: IncomingMedia) => void): (() => void) => {
    const unsubscribe = this.#events.on('stream', listener)
    return () => {
      unsubscribe()
      if (!this.#events.has('stream')) this.#connections?.stopReceiving()
    }
  }

  #refuseUnlessSubscribed(): void {
    if (!this.#events.has('stream')) throw new RequestError('refused', 'the page has not subscribed to media')
  }
}
