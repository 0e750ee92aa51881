// A room's typed channels. Dispatches incoming requests and messages to their handlers.

import { assert } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, type Schema } from '../../engine/core/schema.ts'
import { EventEmitter } from '../base/async/event-emitter.ts'
import { multipartBytesMax } from '../base/encoding/multipart-payload.ts'
import { jsonOrBytes } from '../base/encoding/value-schemas.ts'
import { channelPayloadBytesMax, nameBytesMax, truncateText } from './messages.ts'
import type { RequestOptions } from './request-response.ts'
import {
  Channel,
  type ChannelOptions,
  type ChannelTransport,
  type MessageDelivery,
  type PeerMessageListener,
  type PeerRequestHandler,
} from './typed-channel.ts'

export interface ChannelRegistryOptions {
  readonly charge: ChannelTransport['charge']
  readonly request: (to: PeerId, channel: string, question: Uint8Array, options: RequestOptions) => Promise<Uint8Array>
  readonly send: (
    to: PeerId,
    channel: string,
    message: Uint8Array,
    delivery: MessageDelivery,
  ) => Promise<void> | undefined
  readonly broadcast: (channel: string, message: Uint8Array, isTransient: boolean) => Promise<void>
}

export const untypedMessage = jsonOrBytesUpTo(channelPayloadBytesMax - 1)

export class ChannelRegistry {
  readonly #options: ChannelRegistryOptions
  readonly #requestHandlers = new Map<string, PeerRequestHandler>()
  readonly #messageListeners = new EventEmitter<Record<string, Parameters<PeerMessageListener>>>()
  readonly #unreportedChannels = new Set<string>()

  constructor(options: ChannelRegistryOptions) {
    this.#options = options
  }

  open<Request, Response, Message, RequestInput, ResponseInput, MessageInput>(
    name: string,
    options: ChannelOptions<Request, Response, Message, RequestInput, ResponseInput, MessageInput>,
  ): Channel<Request, Response, Message, RequestInput, ResponseInput, MessageInput> {
    assert(truncateText(name, nameBytesMax) === name, `a channel name has at most ${nameBytesMax} bytes`)
    const { reportsUndelivered = true } = options
    if (!reportsUndelivered) this.#unreportedChannels.add(name)
    const { charge, request, send, broadcast } = this.#options
    return new Channel(
      {
        charge,
        request: (to, question, options) => request(to, name, question, options),
        setRequestHandler: handler => this.#setRequestHandler(name, handler),
        send: (to, message, delivery) => send(to, name, message, delivery),
        broadcast: (message, isTransient) => broadcast(name, message, isTransient),
        addMessageListener: listener => this.#messageListeners.on(name, received => listener(...received)),
      },
      {
        request: options.request ?? jsonOrBytesUpTo(multipartBytesMax - 8),
        response: options.response ?? jsonOrBytesUpTo(multipartBytesMax - 8),
        message: options.message ?? untypedMessage,
        mayBeBroadcast: options.mayBeBroadcast ?? (() => true),
        isTransient: options.isTransient ?? (() => false),
        isBackground: options.isBackground ?? (() => false),
        reportsUndelivered,
      },
    )
  }

  reportsUndelivered(channel: string): boolean {
    return !this.#unreportedChannels.has(channel)
  }

  requestHandlerOf(channel: string): PeerRequestHandler | undefined {
    return this.#requestHandlers.get(channel)
  }

  deliver(from: PeerId, channel: string, message: Uint8Array, isBroadcast: boolean): void {
    this.#messageListeners.emit(channel, [from, message, isBroadcast])
  }

  #setRequestHandler(channel: string, handler: PeerRequestHandler): () => void {
    assert(!this.#requestHandlers.has(channel), `a channel has one handler for questions: ${channel}`)
    this.#requestHandlers.set(channel, handler)
    return () => {
      if (this.#requestHandlers.get(channel) === handler) this.#requestHandlers.delete(channel)
    }
  }
}

/** The default schema of a channel. */
function jsonOrBytesUpTo(max: number): Schema<any> {
  const bytes = bytesOf(max)
  const bytesWithHint: Schema<Uint8Array> = {
    ...bytes,
    check(value, path) {
      if (!(value instanceof Uint8Array) || value.length <= max) return bytes.check(value, path)
      throw new RangeError(`${path}: expected at most ${max} bytes, got ${value.length}; use a stream, or a file`)
    },
  }
  return jsonOrBytes(bytesWithHint)
}
