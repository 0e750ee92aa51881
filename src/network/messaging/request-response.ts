// Concurrent requests between two members. Each one succeeds, is refused, or has an unknown outcome.

import { raceWithSignal } from '../base/async/deadline.ts'
import { Semaphore } from '../base/async/semaphore.ts'
import { callIsolated } from '../base/async/throw-later.ts'
import { startTimeout } from '../base/async/unthrottled-timers.ts'
import { MultipartPayload, partBytesMax, splitPayload } from '../base/encoding/multipart-payload.ts'
import { randomInteger } from '../base/identity/random-id.ts'
import type { Account } from '../base/limits/budget.ts'
import type { SessionStatus } from '../connections/sessions/peer-session.ts'
import { type RoomMessage, reasonBytesMax, truncateText } from './messages.ts'

const responseTimeoutMs = 10_000
/** The other member can make the network look slow, so there is a limit to what that excuses. */
const networkDelayMsMax = 120_000
/** Shared by all responses to one peer. If each of them queued a part, even a fast reader's write buffer would overflow. */
const unsentPartsMax = 32
/** A handler may keep running after its request is canceled. It counts as concurrent until it ends, or for this long. */
const abortedHandlerTimeoutMs = 30_000

/** Reports a failed request. A handler can also throw one to refuse a request before acting on it. */
export class RequestError extends Error {
  override readonly name = 'RequestError'
  /** `refused` means that the request has had no effect and never will. `unknown` means that it may have taken effect. */
  readonly outcome: 'refused' | 'unknown'

  constructor(outcome: 'refused' | 'unknown', message: string) {
    super(message)
    this.outcome = outcome
  }
}

/** How much of the request has been sent, or of the response received. */
export interface RequestProgress {
  readonly direction: 'request' | 'response'
  readonly bytes: number
  readonly size: number
}

/** Options for `channel.request`. */
export interface RequestOptions {
  /**
   * Fails the request after this long without progress, not counting the round trip or time spent behind other data. By
   * default, a request gets 10 seconds, and also waits for an unreachable member to return.
   */
  readonly timeoutMs?: number
  /**
   * Fails the request if the response is larger than this. Without a limit, a member can keep a request open by sending
   * a large response slowly.
   */
  readonly responseBytesMax?: number
  /** Cancels the request. If it has already been sent, its outcome is unknown. */
  readonly signal?: AbortSignal
  /** Called as the parts of a large request or response are transferred. */
  readonly onProgress?: (progress: RequestProgress) => void
}

/** Answers a request. Throwing `RequestError('refused', ...)` guarantees that nothing happened. */
export type RequestHandler = (bytes: Uint8Array, signal: AbortSignal) => Promise<Uint8Array>

export interface RequestResponseOptions {
  /** If it returns a promise, the caller should wait before sending more. */
  readonly send: (message: RoomMessage) => Promise<void> | undefined
  readonly account: Account
  readonly handlerOf: (channel: string) => RequestHandler | undefined
  readonly concurrentRequestsMax: number
  readonly delays: () => Pick<SessionStatus, 'roundTripMs' | 'congestedMs' | 'stalledMs'>
}

type MessageOfType<Type extends RoomMessage['type']> = Extract<RoomMessage, { type: Type }>

interface PendingRequest {
  readonly responseBytesMax: number
  readonly resolve: (bytes: Uint8Array) => void
  readonly reject: (error: Error) => void
  /** Rejects the request and notifies the other member. */
  readonly giveUp: (reason: string) => void
  /** Restarts the timeout and reports the progress. */
  readonly progressed: (progress: RequestProgress) => void
  response: MultipartPayload | null
}

interface IncomingRequest {
  readonly channel: string
  readonly question: MultipartPayload
  readonly controller: AbortController
  /** Cancels an aborted handler's timeout, which would otherwise keep the request in memory. */
  stopWaiting: () => void
}

export class RequestResponse {
  readonly #options: RequestResponseOptions
  readonly #pendingRequests = new Map<number, PendingRequest>()
  readonly #incomingRequests = new Map<number, IncomingRequest>()
  readonly #unsentParts = new Semaphore(unsentPartsMax)
  /** Starts at random, as in TCP, because responses from an earlier session on this connection can still arrive. */
  #nextCall = randomInteger(32)

  constructor(options: RequestResponseOptions) {
    this.#options = options
  }

  request(channel: string, bytes: Uint8Array, options: RequestOptions): Promise<Uint8Array> {
    const { timeoutMs = responseTimeoutMs, responseBytesMax = Infinity, signal, onProgress = () => {} } = options
    if (signal?.aborted) return Promise.reject(new RequestError('refused', 'aborted before the question was sent'))
    const { send, concurrentRequestsMax } = this.#options
    if (this.#pendingRequests.size >= concurrentRequestsMax) {
      return Promise.reject(new RequestError('refused', `${concurrentRequestsMax} questions to this peer are pending`))
    }
    const call = this.#nextCall++
    return new Promise<Uint8Array>((resolve, reject) => {
      const [first, ...rest] = splitPayload(bytes)
      const giveUp = (reason: string) => {
        settle()
        void send({ type: 'cancel', call })
        reject(new RequestError('unknown', reason))
      }
      const wait = () =>
        this.#startDeadline(timeoutMs, options.timeoutMs === undefined, () =>
          giveUp(`${channel}: no answer within ${timeoutMs} ms`),
        )
      let stopWaiting = wait()
      const abort = () => giveUp(`${channel}: aborted while waiting for the answer`)
      signal?.addEventListener('abort', abort)
      const settle = () => {
        stopWaiting()
        signal?.removeEventListener('abort', abort)
        this.#release(this.#pendingRequests.get(call)?.response?.size ?? 0)
        this.#pendingRequests.delete(call)
        rest.length = 0 // Unsent parts are neither sent nor kept.
      }
      this.#pendingRequests.set(call, {
        response: null,
        responseBytesMax,
        giveUp,
        progressed: update => {
          stopWaiting()
          stopWaiting = wait()
          callIsolated(onProgress, update)
        },
        resolve: response => {
          settle()
          resolve(response)
        },
        reject: error => {
          settle()
          reject(error)
        },
      })
      const firstPartSent = send({ type: 'request', call, channel, size: bytes.length, bytes: first })
      void this.#sendRemainingParts(call, rest, bytes.length, firstPartSent)
    })
  }

  receive(message: RoomMessage): void {
    if (message.type === 'request') this.#handleQuestion(message)
    else if (message.type === 'cancel') this.#incomingRequests.get(message.call)?.controller.abort()
    else if (message.type === 'response') this.#handleResponse(message)
    else if (message.type === 'part') this.#handlePart(message)
    else if (message.type === 'refuse') {
      this.#pendingRequests
        .get(message.call)
        ?.reject(new RequestError(message.isDefinite ? 'refused' : 'unknown', message.reason))
    }
  }

  /** Fails pending requests with an unknown outcome, and aborts the handlers of incoming ones. */
  close(reason: string): void {
    for (const { reject } of [...this.#pendingRequests.values()]) reject(new RequestError('unknown', reason))
    for (const { controller } of this.#incomingRequests.values()) controller.abort()
  }

  /** A timeout that does not count the time lost in the network. Returns a cancel function. */
  #startDeadline(timeoutMs: number, waitsOutStalls: boolean, expired: () => void): () => void {
    const { delays } = this.#options
    const lostMs = () => delays().congestedMs + (waitsOutStalls ? delays().stalledMs : 0)
    const lostBeforeMs = lostMs()
    let grantedMs = 0
    const check = () => {
      const owedMs = Math.min(lostMs() - lostBeforeMs + (delays().roundTripMs ?? 0), networkDelayMsMax) - grantedMs
      if (owedMs < 1) return expired()
      grantedMs += owedMs
      cancel = startTimeout(owedMs, check)
    }
    let cancel = startTimeout(timeoutMs, check)
    return () => cancel()
  }

  async #sendRemainingParts(
    call: number,
    parts: Uint8Array[],
    size: number,
    firstPartSent: Promise<void> | undefined,
  ): Promise<void> {
    await firstPartSent
    let sent = size - parts.reduce((sum, part) => sum + part.length, 0)
    for (const bytes of parts) {
      await this.#options.send({ type: 'part', call, isResponse: false, bytes })
      sent += bytes.length
      this.#pendingRequests.get(call)?.progressed({ direction: 'request', bytes: sent, size })
    }
  }

  #handleQuestion({ call, channel, size, bytes }: MessageOfType<'request'>): void {
    const { handlerOf, concurrentRequestsMax } = this.#options
    const question = new MultipartPayload(size)
    const reason =
      handlerOf(channel) === undefined
        ? 'no handler on this channel'
        : !question.add(bytes)
          ? 'the question does not have its announced size'
          : this.#incomingRequests.size >= concurrentRequestsMax ||
              this.#incomingRequests.has(call) ||
              !this.#retain(size)
            ? 'too many questions at once'
            : null
    if (reason !== null) return this.#refuse(call, reason, true)
    const incoming = { channel, question, controller: new AbortController(), stopWaiting: () => {} }
    this.#incomingRequests.set(call, incoming)
    incoming.controller.signal.addEventListener('abort', () => {
      const forget = () => this.#forget(call, incoming)
      if (question.isComplete) incoming.stopWaiting = startTimeout(abortedHandlerTimeoutMs, forget)
      else forget()
    })
    if (question.isComplete) void this.#runHandler(call, incoming)
  }

  #handleResponse({ call, size, bytes }: MessageOfType<'response'>): void {
    const pending = this.#pendingRequests.get(call)
    if (pending === undefined || pending.response !== null) return // It is late or a duplicate.
    if (size > pending.responseBytesMax) return pending.giveUp(`the answer exceeds ${pending.responseBytesMax} bytes`)
    if (!this.#retain(size)) return pending.giveUp('too many large answers at once')
    pending.response = new MultipartPayload(size)
    this.#addResponsePart(pending, pending.response, bytes)
  }

  #handlePart({ call, isResponse, bytes }: MessageOfType<'part'>): void {
    if (isResponse) {
      const pending = this.#pendingRequests.get(call)
      if (pending?.response != null) this.#addResponsePart(pending, pending.response, bytes)
      return
    }
    const incoming = this.#incomingRequests.get(call)
    if (incoming === undefined || incoming.question.isComplete) return
    if (!incoming.question.add(bytes)) {
      incoming.controller.abort()
      return this.#refuse(call, 'the question does not have its announced size', true)
    }
    if (incoming.question.isComplete) void this.#runHandler(call, incoming)
  }

  #addResponsePart(pending: PendingRequest, response: MultipartPayload, bytes: Uint8Array): void {
    if (!response.add(bytes))
      return pending.reject(new RequestError('unknown', 'the answer does not have its announced size'))
    if (bytes.length < response.size)
      pending.progressed({ direction: 'response', bytes: response.receivedBytes, size: response.size })
    if (response.isComplete) pending.resolve(response.bytes)
  }

  async #runHandler(call: number, incoming: IncomingRequest): Promise<void> {
    const { channel, question, controller } = incoming
    const { send, account, handlerOf } = this.#options
    const { signal } = controller
    const sendUnlessAborted = (message: RoomMessage) =>
      this.#unsentParts.run(() => raceWithSignal(signal, Promise.resolve(send(message))), signal)
    let responseBytes = 0
    try {
      const response = await handlerOf(channel)!(question.bytes, signal)
      const [first, ...rest] = splitPayload(response)
      if (!this.#retain(response.length)) throw new RequestError('unknown', 'too many answers are unread')
      responseBytes = response.length
      account.chargeReply(responseBytes)
      await sendUnlessAborted({ type: 'response', call, size: response.length, bytes: first })
      for (const bytes of rest) await sendUnlessAborted({ type: 'part', call, isResponse: true, bytes })
    } catch (error) {
      const isDefinite = error instanceof RequestError && error.outcome === 'refused'
      if (!signal.aborted) this.#refuse(call, error instanceof Error ? error.message : String(error), isDefinite)
    } finally {
      this.#release(responseBytes)
      this.#forget(call, incoming)
    }
  }

  #forget(call: number, incoming: IncomingRequest): void {
    incoming.stopWaiting()
    if (this.#incomingRequests.get(call) !== incoming) return
    this.#incomingRequests.delete(call)
    this.#release(incoming.question.size)
  }

  /** Single-part payloads are already bounded by the number of requests, so they get through even when the account is full. */
  #retain(size: number): boolean {
    return size <= partBytesMax || this.#options.account.retain(size)
  }

  #release(size: number): void {
    if (size > partBytesMax) this.#options.account.release(size)
  }

  #refuse(call: number, reason: string, isDefinite: boolean): void {
    void this.#options.send({ type: 'refuse', call, reason: truncateText(reason, reasonBytesMax), isDefinite })
  }
}
