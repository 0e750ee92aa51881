// Cameras, microphones and screens that members share with the room. The implementation is loaded when one is shared.

import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, type Infer, type Schema, uint, variantOf } from '../../engine/core/schema.ts'
import { CleanupStack } from '../../network/async/cleanup-stack.ts'
import { loadOnce } from '../../network/async/load-once.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { RoomPeer } from '../../network/messaging/room-peer.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import type { IceOptions } from '../../network/webrtc/prepared-peer-connection.ts'
import type { MediaConnections } from './media-connections.ts'

/** A camera, microphone or screen that another member shares. */
export interface IncomingMedia {
  readonly from: PeerId
  readonly stream: MediaStream
  /** Aborted when the member stops sharing, or the connection is lost. */
  readonly ended: AbortSignal
}

/** Decoded by `media-description.ts`, which most pages never load. */
const description = bytesOf(16_384)
const mediaRequest = variantOf({
  /** Refused by a page that shows no media, before a connection is made. */
  invite: { share: uint },
  /** Answered with a session description. */
  offer: { share: uint, description },
})
export type MediaRequest = Infer<typeof mediaRequest>

interface MediaRoom {
  readonly peers: ReadonlyMap<PeerId, RoomPeer>
  on(name: 'peer-join' | 'peer-leave', listener: (peer: RoomPeer) => void): () => void
  channel(
    name: string,
    schemas: { request: Schema<MediaRequest>; answer: Schema<Uint8Array> },
  ): Channel<MediaRequest, Uint8Array>
}

export interface SharedMediaOptions {
  readonly room: MediaRoom
  readonly ice: IceOptions
  readonly hasListener: () => boolean
  readonly received: (media: IncomingMedia) => void
}

export class SharedMedia {
  readonly #closeHandlers = new CleanupStack()
  readonly #open: () => Promise<MediaConnections>

  constructor(options: SharedMediaOptions) {
    const channel = options.room.channel('tabswarm media', { request: mediaRequest, answer: description })
    this.#open = loadOnce(async () => {
      const { MediaConnections } = await import('./media-connections.ts')
      return new MediaConnections(options, channel, this.#closeHandlers)
    })
    channel.onRequest(async (request, { from }) => {
      if (!options.hasListener()) throw new RequestError('refused', 'the page has no listener for media')
      return request.type === 'invite'
        ? new Uint8Array()
        : await (await this.#open()).accept(from, request.share, request.description)
    })
  }

  async share(stream: MediaStream): Promise<() => void> {
    return (await this.#open()).share(stream)
  }

  /** Not in a handler of `onLeave`: those of the application run before, and a camera would be sent meanwhile. */
  close(): void {
    void this.#closeHandlers.run()
  }
}
