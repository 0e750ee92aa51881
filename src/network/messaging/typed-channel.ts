// Typed channel of a room: requests, answers, messages and broadcasts under one name, encoded and validated by
// schemas.

import { assert } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Schema } from '../../engine/core/schema.ts'
import { decodeIfValid, encodeWithSchema } from '../encoding/schema-codec.ts'
import { RequestError, type RequestOptions } from './request-response.ts'

/** What a channel needs of its room. */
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
   * By default all messages. Exclude those that their receiver replies to: one broadcast would make all members reply,
   * and connect with its sender.
   */
  readonly mayBeBroadcast?: (message: Message) => boolean
}

export type PeerRequestHandler = (from: PeerId, question: Uint8Array, signal: AbortSignal) => Promise<Uint8Array>
export type PeerMessageListener = (from: PeerId, message: Uint8Array, isBroadcast: boolean) => void

export interface RequestContext {
  readonly from: PeerId
  /** Aborted when the response is no longer awaited. */
  readonly signal: AbortSignal
}

/** A handler may have acted before a request of its own was refused: that is no refusal of the request that it handles. */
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
   * Sets the only handler of requests, until the returned function is called. The value of a promise may be encoded in a later task:
   * do not change it.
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

  /** Sends a message without a response. Resolves when the peer can take more, not when it has received it. */
  send(to: PeerId, message: Message): Promise<void> {
    // Not `async`: for a member that does not read, each suspended call would take many times the memory of a small message.
    try {
      return Promise.resolve(this.#transport.send(to, this.#encode('message', message)))
    } catch (error) {
      return Promise.reject(error)
    }
  }

  /** Sends to all members, once each. Resolves when the slowest can take more. */
  async broadcast(message: Message): Promise<void> {
    const bytes = this.#encode('message', message)
    assert(this.#options.mayBeBroadcast(message), 'the channel allows this message to be broadcast')
    await this.#transport.broadcast(bytes)
  }

  /** Throws `MalformedError`, which names the field, if the value is not valid. */
  #encode<Type extends 'request' | 'response' | 'message'>(type: Type, value: unknown): Uint8Array {
    const schema = this.#options[type] as Schema<unknown>
    return encodeWithSchema(schema, schema.check(value, type))
  }

  /**
   * Receives messages and broadcasts until the returned function is called. Those of one sender arrive in order, except for
   * broadcasts while it has no connection with some member, as in a room of more than 13.
   */
  onMessage(listener: (from: PeerId, message: Message) => void): () => void {
    return this.#transport.addMessageListener((from, bytes, isBroadcast) => {
      const message = decodeIfValid(this.#options.message, bytes, 'message')
      if (message === null) return // its page uses other schemas
      if (!isBroadcast || this.#options.mayBeBroadcast(message.value)) listener(from, message.value)
    })
  }
}

/** Not `instanceof Promise`: frames and some frameworks have classes of their own. */
const isThenable = (value: unknown): boolean => typeof (value as PromiseLike<unknown> | null)?.then === 'function'
