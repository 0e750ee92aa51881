// A named channel for requests, messages and broadcasts, which schemas encode and validate.

import { assert } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Schema } from '../../engine/core/schema.ts'
import { decodeValue, encodeValue, type Validator } from '../base/encoding/validator.ts'
import type { InspectionHints } from '../transport/traffic-tap.ts'
import { RequestError, type RequestOptions } from './request-response.ts'

export interface MessageDelivery {
  readonly isTransient: boolean
  readonly isBackground: boolean
}

/** What a channel needs from its room. */
export interface ChannelTransport {
  charge<Result>(member: PeerId, work: () => Result): Promise<Result>
  request(to: PeerId, question: Uint8Array, options: RequestOptions): Promise<Uint8Array>
  setRequestHandler(handler: PeerRequestHandler): () => void
  send(to: PeerId, message: Uint8Array, delivery: MessageDelivery): Promise<void> | undefined
  broadcast(message: Uint8Array, isTransient: boolean): Promise<void>
  addMessageListener(listener: PeerMessageListener): () => void
  describePayload(schema: Schema<unknown>): void
  reportDropped(to: PeerId, encode: () => Uint8Array, droppedBy: 'cut' | 'loss'): void
}

/**
 * Options for `room.channel`. Each schema is a built-in one or a Standard Schema validator. If you omit one, any JSON value or
 * `Uint8Array` is accepted.
 */
export interface ChannelOptions<
  Request,
  Response,
  Message,
  RequestInput = Request,
  ResponseInput = Response,
  MessageInput = Message,
> {
  /** Validates requests. */
  readonly request?: Validator<Request, RequestInput>
  /** Validates responses. */
  readonly response?: Validator<Response, ResponseInput>
  /** Validates messages and broadcasts. Invalid incoming ones are dropped. */
  readonly message?: Validator<Message, MessageInput>
  /**
   * Decides which messages may be broadcast. By default, all of them may. Exclude messages that trigger a reply, because
   * broadcasting one would make every member connect to the sender. Both the sender and the receivers call it.
   */
  readonly mayBeBroadcast?: (message: Message | MessageInput) => boolean
  /**
   * Decides which messages are dropped rather than kept for an unreachable member. By default, none is. Use it for messages
   * that the next one supersedes, or that your protocol retries by itself.
   */
  readonly isTransient?: (message: MessageInput) => boolean
  /** Decides which messages are dropped unless a link is open anyway, and do not keep it open. @internal */
  readonly isBackground?: (message: MessageInput) => boolean
  /** Built-in features set this to false, so that an application gets `undelivered` events only for its own channels. @internal */
  readonly reportsUndelivered?: boolean
  /** How an inspector treats the channel. Null hides one that only wraps other channels, which report for themselves. @internal */
  readonly inspection?: InspectionHints | null
}

export type PeerRequestHandler = (from: PeerId, question: Uint8Array, signal: AbortSignal) => Promise<Uint8Array>
export type PeerMessageListener = (from: PeerId, message: Uint8Array, isBroadcast: boolean) => void

export interface RequestContext {
  readonly from: PeerId
  /** Aborts when the caller stops waiting. */
  readonly signal: AbortSignal
}

/**
 * Errors from our own outgoing requests. If a handler rethrows such a refusal, it may already have acted, so its caller
 * must not see a refusal.
 */
const errorsOfQuestions = new WeakSet<RequestError>()

/**
 * A named channel for messages and requests between members. Open one with `room.channel`. You receive values of the first
 * three types and send values of the last three, which differ only if a validator has defaults or transforms.
 */
export class Channel<
  Request,
  Response,
  Message = Uint8Array,
  RequestInput = Request,
  ResponseInput = Response,
  MessageInput = Message,
> {
  readonly #transport: ChannelTransport
  readonly #options: Required<ChannelOptions<Request, Response, Message, RequestInput, ResponseInput, MessageInput>>

  /** @internal */
  constructor(
    transport: ChannelTransport,
    options: Required<ChannelOptions<Request, Response, Message, RequestInput, ResponseInput, MessageInput>>,
  ) {
    this.#transport = transport
    this.#options = options
  }

  /** Sends a request and resolves with the response. On failure, it rejects with a `RequestError`. */
  async request(to: PeerId, request: RequestInput, options: RequestOptions = {}): Promise<Response> {
    const response = await this.#transport.request(to, this.#encode('request', request), options).catch(error => {
      if (error instanceof RequestError) errorsOfQuestions.add(error)
      throw error
    })
    const decoded = decodeValue(this.#options.response, response, 'response')
    if (decoded === null) throw new RequestError('unknown', `${to} sent a malformed answer`)
    return decoded.value
  }

  /**
   * Sets the channel's only request handler. An asynchronous handler's result may be encoded in a later task, so do not
   * mutate that result. Returns a function that removes the handler.
   */
  onRequest(
    handler: (request: Request, context: RequestContext) => ResponseInput | Promise<ResponseInput>,
  ): () => void {
    return this.#transport.setRequestHandler(async (from, question, signal) => {
      const request = decodeValue(this.#options.request, question, 'request')
      if (request === null) throw new RequestError('refused', 'malformed question')
      try {
        const result = handler(request.value, { from, signal })
        if (!isThenable(result)) return this.#encode('response', result)
        const response = await result
        return await this.#transport.charge(from, () => {
          signal.throwIfAborted()
          return this.#encode('response', response)
        })
      } catch (error) {
        throw error instanceof RequestError && errorsOfQuestions.has(error)
          ? new RequestError('unknown', error.message)
          : error
      }
    })
  }

  /** Sends a one-way message. Resolves when the connection is ready for more data, which can be before the message arrives. */
  send(to: PeerId, message: MessageInput): Promise<void> {
    // Not `async`, because each call suspended on a stalled member would take far more memory than a small message.
    try {
      const bytes = this.#encode('message', message)
      const { isTransient, isBackground } = this.#options
      const delivery = { isTransient: isTransient(message), isBackground: isBackground(message) }
      return Promise.resolve(this.#transport.send(to, bytes, delivery))
    } catch (error) {
      return Promise.reject(error)
    }
  }

  /** Sends a message to every other member. Resolves when all connections are ready for more data. */
  async broadcast(message: MessageInput): Promise<void> {
    const bytes = this.#encode('message', message)
    assert(this.#options.mayBeBroadcast(message), 'the channel allows this message to be broadcast')
    await this.#transport.broadcast(bytes, this.#options.isTransient(message))
  }

  /** Tells an inspector how to decode the protocol messages that this channel carries as bytes. @internal */
  describePayload(schema: Schema<unknown>): void {
    this.#transport.describePayload(schema)
  }

  /** Shows an inspector a message that an injected fault has stopped before it reached the channel. @internal */
  reportDropped(to: PeerId, message: () => MessageInput, droppedBy: 'cut' | 'loss'): void {
    this.#transport.reportDropped(to, () => this.#encode('message', message()), droppedBy)
  }

  /** Throws a `MalformedError` that names the invalid field. */
  #encode(type: 'request' | 'response' | 'message', value: unknown): Uint8Array {
    return encodeValue(this.#options[type], value, type)
  }

  /**
   * Listens for messages and broadcasts. They arrive in the order in which each sender sent them, except for broadcasts
   * in a room of more than 13 members. Returns a function that removes the listener.
   */
  onMessage(listener: (from: PeerId, message: Message) => void): () => void {
    return this.#transport.addMessageListener((from, bytes, isBroadcast) => {
      const message = decodeValue(this.#options.message, bytes, 'message')
      if (message === null) return // The sender uses different schemas.
      if (!isBroadcast || this.#options.mayBeBroadcast(message.value)) listener(from, message.value)
    })
  }
}

/** We avoid `instanceof Promise`, because frames and some frameworks have their own promise classes. */
const isThenable = (value: unknown): boolean => typeof (value as PromiseLike<unknown> | null)?.then === 'function'
