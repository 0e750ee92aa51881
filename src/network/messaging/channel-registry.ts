// A room's typed channels. Dispatches incoming requests and messages to their handlers.

import { assert } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, type Schema } from '../../engine/core/schema.ts'
import { EventEmitter } from '../base/async/event-emitter.ts'
import { multipartBytesMax } from '../base/encoding/multipart-payload.ts'
import { encodingOf, type Validator } from '../base/encoding/validator.ts'
import { jsonOrBytes } from '../base/encoding/value-schemas.ts'
import { setAsLatest } from '../base/limits/least-recently-used.ts'
import type { InspectionHints, TappedMessage, TrafficTap } from '../transport/traffic-tap.ts'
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

/** Channels are never closed, and an app may keep opening new ones. */
const formatsMax = 1024

interface ChannelFormat {
  readonly validators: Readonly<Record<TappedMessage['kind'], Validator<unknown>>>
  readonly inspection: InspectionHints | null
  payload?: Schema<unknown>
}

export interface ChannelRegistryOptions {
  readonly tap: TrafficTap
  /** Whether an injected fault stops whatever is sent to the peer. */
  readonly isCut?: (peer: PeerId) => boolean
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
  readonly #formats = new Map<string, ChannelFormat>()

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
    const validators = {
      request: options.request ?? jsonOrBytesUpTo(multipartBytesMax - 8),
      response: options.response ?? jsonOrBytesUpTo(multipartBytesMax - 8),
      message: options.message ?? untypedMessage,
    }
    const { inspection = {} } = options
    const format: ChannelFormat = { validators, inspection }
    setAsLatest(this.#formats, name, format, formatsMax)
    const { charge, send, broadcast, tap } = this.#options
    return new Channel(
      {
        charge,
        request: (to, question, options) => this.#request(to, name, question, options),
        setRequestHandler: handler => this.#setRequestHandler(name, this.#tapped(name, handler)),
        send: (to, message, delivery) => {
          this.report('out', to, name, 'message', message)
          return send(to, name, message, delivery)
        },
        broadcast: (message, isTransient) => {
          this.report('out', null, name, 'message', message)
          return broadcast(name, message, isTransient)
        },
        addMessageListener: listener => this.#messageListeners.on(name, received => listener(...received)),
        describePayload: schema => (format.payload = schema),
        reportDropped: (to, encode, droppedBy) =>
          tap.report && this.report('out', to, name, 'message', encode(), droppedBy),
      },
      {
        ...validators,
        inspection,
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
    this.report('in', from, channel, 'message', message)
    this.#messageListeners.emit(channel, [from, message, isBroadcast])
  }

  /** Passes a message to the tap, if somebody is watching. */
  report(
    direction: TappedMessage['direction'],
    peer: PeerId | null,
    channel: string,
    kind: TappedMessage['kind'],
    bytes: Uint8Array,
    droppedBy?: TappedMessage['droppedBy'],
  ): void {
    const { tap, isCut } = this.#options
    if (tap.report === null) return
    const { validators, inspection, payload } = this.#formats.get(channel) ?? {}
    if (inspection === null) return
    const format = { ...inspection, schema: validators ? encodingOf(validators[kind]) : null, payload }
    const isStopped = direction === 'out' && peer !== null && isCut?.(peer)
    tap.report({ direction, peer, channel, kind, bytes, format, droppedBy: isStopped ? 'cut' : droppedBy })
  }

  #request(to: PeerId, channel: string, question: Uint8Array, options: RequestOptions): Promise<Uint8Array> {
    this.report('out', to, channel, 'request', question)
    return this.#reportResponse('in', to, channel, this.#options.request(to, channel, question, options))
  }

  #tapped(channel: string, handler: PeerRequestHandler): PeerRequestHandler {
    return (from, question, signal) => {
      this.report('in', from, channel, 'request', question)
      return this.#reportResponse('out', from, channel, handler(from, question, signal))
    }
  }

  /** Returns the same promise, so that watching does not change when a response is handled. */
  #reportResponse(direction: TappedMessage['direction'], peer: PeerId, channel: string, response: Promise<Uint8Array>) {
    if (this.#options.tap.report !== null)
      response.then(
        bytes => this.report(direction, peer, channel, 'response', bytes),
        () => {}, // The caller handles the error.
      )
    return response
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
