// A named channel for requests, messages and broadcasts, which schemas encode and validate.

import { assert } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Schema } from '../../engine/core/schema.ts'
import { decodeIfValid, encodeWithSchema } from '../encoding/schema-codec.ts'
import { RequestError, type RequestOptions } from './request-response.ts'

/** What a channel needs from its room. */
export interface ChannelTransport {
  charge<Result>(member: PeerId, work: () => Result): Promise<Result>
  request(to: PeerId, question: Uint8Array, options: RequestOptions): Promise<Uint8Array>
  setRequestHandler(handler: PeerRequestHandler): () => void
  send(to: PeerId, message: Uint8Array): Promise<void> | undefined
  broadcast(message: Uint8Array): Promise<void>
  addMessageListener(listener: PeerMessageListener): () => void
}

/** Each of the three schemas defaults to any JSON value or bytes. */
export interface ChannelOptions<Request, Response, Message> {
  readonly request?: Schema<Request>
  readonly response?: Schema<Response>
  readonly message?: Schema<Message>
  /**
   * By default, every message may be broadcast. Exclude messages that trigger a reply, or one broadcast would make
   * every member connect to its sender.
   */
  readonly mayBeBroadcast?: (message: Message) => boolean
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

export class Channel<Request, Response, Message = Uint8Array> {
  readonly #transport: ChannelTransport
  readonly #options: Required<ChannelOptions<Request, Response, Message>>

  constructor(transport: ChannelTransport, options: Required<ChannelOptions<Request, Response, Message>>) {
    this.#transport = transport
    this.#options = options
  }

  /** Rejects with a `RequestError`, whose outcome tells whether the request may have been processed. */
  async request(to: PeerId, request: Request, options: RequestOptions = {}): Promise<Response> {
    const response = await this.#transport.request(to, this.#encode('request', request), options).catch(error => {
      if (error instanceof RequestError) errorsOfQuestions.add(error)
      throw error
    })
    const decoded = decodeIfValid(this.#options.response, response, 'response')
    if (decoded === null) throw new RequestError('unknown', `${to} sent a malformed answer`)
    return decoded.value
  }

  /**
   * Sets the channel's only request handler, and returns a function that removes it. If the handler returns a promise,
   * its value may be encoded in a later task, so do not mutate it.
   */
  onRequest(handler: (request: Request, context: RequestContext) => Response | Promise<Response>): () => void {
    return this.#transport.setRequestHandler(async (from, question, signal) => {
      const request = decodeIfValid(this.#options.request, question, 'request')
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

  /** Sends a one-way message. Resolves when the connection can take more, not when the message has arrived. */
  send(to: PeerId, message: Message): Promise<void> {
    // Not `async`, because each call suspended on a stalled member would take far more memory than a small message.
    try {
      return Promise.resolve(this.#transport.send(to, this.#encode('message', message)))
    } catch (error) {
      return Promise.reject(error)
    }
  }

  /** Sends the message to every member. Resolves when the slowest next hop can take more. */
  async broadcast(message: Message): Promise<void> {
    const bytes = this.#encode('message', message)
    assert(this.#options.mayBeBroadcast(message), 'the channel allows this message to be broadcast')
    await this.#transport.broadcast(bytes)
  }

  /** Throws a `MalformedError` that names the invalid field. */
  #encode<Type extends 'request' | 'response' | 'message'>(type: Type, value: unknown): Uint8Array {
    const schema = this.#options[type] as Schema<unknown>
    return encodeWithSchema(schema, schema.check(value, type))
  }

  /**
   * Listens for messages and broadcasts, and returns a function that stops listening. Each sender's messages arrive in
   * order. Its broadcasts do too, unless they travel by gossip, as in a room of more than 13.
   */
  onMessage(listener: (from: PeerId, message: Message) => void): () => void {
    return this.#transport.addMessageListener((from, bytes, isBroadcast) => {
      const message = decodeIfValid(this.#options.message, bytes, 'message')
      if (message === null) return // The sender uses different schemas.
      if (!isBroadcast || this.#options.mayBeBroadcast(message.value)) listener(from, message.value)
    })
  }
}

/** We avoid `instanceof Promise`, because frames and some frameworks have their own promise classes. */
const isThenable = (value: unknown): boolean => typeof (value as PromiseLike<unknown> | null)?.then === 'function'
