// Wraps an adapter for a password-protected room. It lists only peers that have proven the password, and encrypts the
// messages between them. Anyone else sees only metadata.

import { equalBytes } from '@noble/ciphers/utils.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import { startInterval } from '../../base/async/unthrottled-timers.ts'
import { decodeOrNull, encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import {
  adapterPeersMax,
  type NetworkAdapter,
  type NetworkAdapterListener,
  sessionAdapter,
} from '../../transport/network-adapter.ts'
import type { GuessLimit } from './guess-limit.ts'
import { PairwiseCipher } from './pairwise-cipher.ts'
import { type ExchangedKeys, PasswordExchange, sessionBytes } from './password-exchange.ts'
import { type PasswordMessage, type PasswordMessageOf, passwordMessage } from './password-messages.ts'
import { RateLimitedQueue } from './rate-limited-queue.ts'

/**
 * After this long, the responder repeats its last message, and the initiator then repeats its answer. An exchange is never
 * abandoned for being slow, so it finishes at any round-trip time.
 */
export const exchangeTimeoutMs = 3000
const requestsMax = 5
/**
 * The slow retry, for requests that stay unanswered and for failed exchanges with a peer that has proven the password
 * before, since someone else may have sent in its name.
 */
const retryIntervalMs = 30_000
/** `start` allows no guess, but takes about 4 ms to compute. The burst covers a full room. */
export const startRate = { perSecond: 32, capacity: adapterPeersMax }
/** Message type, length, number, and the Poly1305 tag. */
const encryptionOverheadBytesMax = 48

export interface PasswordAdapterOptions {
  readonly adapter: NetworkAdapter
  /** The password, or a key derived from it for the exchange with this peer. */
  readonly passwordFor: (peer: PeerId) => Uint8Array
  /** Shared by all adapters of the room. */
  readonly guessLimit: GuessLimit
  /** Whether the layer above has encrypted this message end to end. */
  readonly isEncrypted?: (bytes: Uint8Array) => boolean
  readonly onWrongPassword?: (peer: PeerId) => void
  /** Called repeatedly while the exchange waits for either side's guess limit. */
  readonly onDelay?: (peer: PeerId) => void
}

export function passwordAdapter(options: PasswordAdapterOptions): NetworkAdapter {
  const { adapter } = options
  const messageBytesMax = adapter.messageBytesMax - encryptionOverheadBytesMax
  return sessionAdapter(adapter.self, messageBytesMax, listener => new PasswordSession(options, listener))
}

class PasswordSession {
  readonly #options: PasswordAdapterOptions
  readonly #adapter: NetworkAdapter
  readonly #listener: NetworkAdapterListener
  readonly #states = new Map<PeerId, ExchangeState>()
  readonly #starts = new RateLimitedQueue(startRate)
  readonly #closeAdapter: () => void
  readonly #stopTimeouts: () => void
  readonly #stopRetrying: () => void

  constructor(options: PasswordAdapterOptions, listener: NetworkAdapterListener) {
    this.#options = options
    this.#adapter = options.adapter
    this.#listener = listener
    this.#closeAdapter = options.adapter.open({
      receive: (from, bytes) => this.#receive(from, bytes),
      peersChanged: peers => this.#peersChanged(peers),
      departed: peer => listener.departed?.(peer),
    })
    this.#stopTimeouts = startInterval(exchangeTimeoutMs, () => this.#handleTimeouts())
    this.#stopRetrying = startInterval(retryIntervalMs, () => this.#retryFailedExchanges())
  }

  peers(): PeerId[] {
    return [...this.#states].filter(([, { type }]) => type === 'authenticated').map(([peer]) => peer)
  }

  send(to: PeerId, bytes: Uint8Array): Promise<void> | undefined {
    const state = this.#states.get(to)
    if (state?.type !== 'authenticated') return
    if (this.#options.isEncrypted?.(bytes)) return this.#send(to, { type: 'unchanged', bytes })
    return this.#send(to, { type: 'encrypted', ...state.cipher.encrypt(bytes) })
  }

  probe(): void {
    this.#adapter.probe?.()
  }

  close(): void {
    this.#stopTimeouts()
    this.#stopRetrying()
    this.#closeAdapter()
    for (const peer of this.#states.keys()) this.#forget(peer)
  }

  #send(to: PeerId, message: PasswordMessage): Promise<void> | undefined {
    return this.#adapter.send(to, encodeWithSchema(passwordMessage, message))
  }

  #peersChanged(peers: readonly PeerId[]): void {
    for (const peer of this.#states.keys()) if (!peers.includes(peer)) this.#forget(peer)
    for (const peer of peers) if (!this.#states.has(peer)) this.#beginExchange(peer)
    this.#listener.peersChanged(this.peers())
  }

  #beginExchange(peer: PeerId): void {
    if (this.#adapter.self < peer) this.#startInTurn(peer)
    else this.#request(peer, 1)
  }

  #retryFailedExchanges(): void {
    for (const [peer, state] of this.#states) {
      const hasProven = this.#options.guessLimit.hasProven(peer)
      if ('requestCount' in state && isOverdue(state)) this.#request(peer, hasProven ? 1 : requestsMax)
      else if (hasProven && state.type === 'wrongPassword') this.#beginExchange(peer)
      else if (hasProven && state.type === 'started') this.#handleRequest(peer)
    }
  }

  #forget(peer: PeerId): void {
    const state = this.#states.get(peer)
    this.#states.delete(peer)
    if (state?.type === 'starting') this.#starts.cancel(state.task)
    if (state?.type === 'waiting') this.#options.guessLimit.cancel(state.task)
  }

  #request(peer: PeerId, requestCount: number): void {
    const state = this.#states.get(peer)
    const kept = state?.type === 'replied' ? state : ({ type: 'requested' } as const)
    this.#states.set(peer, { ...kept, sinceMs: performance.now(), requestCount })
    this.#send(peer, kept.type === 'replied' ? kept.reply : { type: 'request' })
  }

  #handleTimeouts(): void {
    for (const [peer, state] of this.#states) {
      if (state.type === 'waiting' && performance.now() >= state.nextNoticeMs) this.#announceDelay(peer, state)
      if ('requestCount' in state && isOverdue(state) && state.requestCount < requestsMax)
        this.#request(peer, state.requestCount + 1)
    }
  }

  #announceDelay(peer: PeerId, state: Extract<ExchangeState, { type: 'waiting' }>): void {
    this.#states.set(peer, { ...state, nextNoticeMs: performance.now() + retryIntervalMs })
    this.#send(peer, { type: 'delayed' })
    this.#options.onDelay?.(peer)
  }

  #receive(from: PeerId, bytes: Uint8Array): void {
    const message = decodeOrNull(passwordMessage, bytes, 'password')
    if (message === null) return
    if (message.type === 'encrypted' || message.type === 'unchanged') return this.#handleContent(from, message)
    if (!this.#adapter.peers().includes(from)) return
    if (message.type === 'request') this.#handleRequest(from)
    else if (message.type === 'start') this.#handleStart(from, message)
    else if (!this.#states.has(from)) return
    else if (message.type === 'reply') this.#handleReply(from, message)
    else if (message.type === 'confirm') this.#handleConfirm(from, message)
    else this.#handleDelayed(from)
  }

  #startInTurn(peer: PeerId): void {
    const task = () => this.#start(peer)
    this.#setState(peer, { type: 'starting', task })
    this.#starts.add(task)
  }

  /** A share may be a guess, so nothing is computed from it before its turn. A newer share replaces a waiting one. */
  #respondInTurn(peer: PeerId, answer: () => void): void {
    const state = this.#states.get(peer)
    if (state?.type === 'waiting') return void this.#states.set(peer, { ...state, answer })
    const task = () => {
      const current = this.#states.get(peer)
      if (current?.type === 'waiting') current.answer()
    }
    this.#setState(peer, { type: 'waiting', task, answer, nextNoticeMs: performance.now() + exchangeTimeoutMs })
    this.#options.guessLimit.start(peer, task)
  }

  #start(peer: PeerId): void {
    const session = crypto.getRandomValues(new Uint8Array(sessionBytes))
    this.#sendStart(peer, this.#createExchange(peer, 'initiator', session))
  }

  #sendStart(peer: PeerId, exchange: PasswordExchange): void {
    this.#setState(peer, { type: 'started', sinceMs: performance.now(), exchange })
    this.#send(peer, { type: 'start', session: exchange.session, share: exchange.share })
  }

  #createExchange(peer: PeerId, role: 'initiator' | 'responder', session: Uint8Array): PasswordExchange {
    const { self } = this.#adapter
    const [initiator, responder] = role === 'initiator' ? [self, peer] : [peer, self]
    return new PasswordExchange({ password: this.#options.passwordFor(peer), initiator, responder, role, session })
  }

  #handleRequest(from: PeerId): void {
    const state = this.#states.get(from)
    if (this.#adapter.self > from || state?.type === 'starting' || state?.type === 'waiting') return
    if (state?.type !== 'started') this.#startInTurn(from)
    else if (isOverdue(state)) this.#sendStart(from, state.exchange)
  }

  #handleStart(from: PeerId, message: PasswordMessageOf<'start'>): void {
    const state = this.#states.get(from)
    if (state?.type === 'replied' && equalBytes(message.session, state.reply.session)) return
    if (this.#adapter.self > from) this.#respondInTurn(from, () => this.#reply(from, message)) // Only the lower ID may initiate.
  }

  #reply(to: PeerId, { session, share }: PasswordMessageOf<'start'>): void {
    const exchange = this.#createExchange(to, 'responder', session)
    const keys = exchange.keysWith(share)
    if (keys === null) return this.#setState(to, { type: 'wrongPassword' }) // The share is invalid.
    const reply = { type: 'reply', session, share: exchange.share, tag: keys.ownTag } as const
    this.#setState(to, { type: 'replied', sinceMs: performance.now(), requestCount: 0, reply, keys })
    this.#send(to, reply)
  }

  #handleReply(from: PeerId, message: PasswordMessageOf<'reply'>): void {
    const state = this.#states.get(from)
    if (state?.type === 'started' && equalBytes(message.session, state.exchange.session))
      return this.#respondInTurn(from, () => this.#confirm(from, state.exchange, message))
    // Repeating a tag allows no further guess, because nothing is computed from the repeated share.
    const confirm = state !== undefined && 'confirm' in state ? state.confirm : undefined
    if (confirm !== undefined && equalBytes(message.session, confirm.session)) this.#send(from, confirm)
    else this.#handleRequest(from)
  }

  #confirm(to: PeerId, exchange: PasswordExchange, { session, share, tag }: PasswordMessageOf<'reply'>): void {
    const keys = exchange.keysWith(share)
    if (keys === null) return this.#setState(to, { type: 'wrongPassword' }) // The share is invalid.
    const cipher = this.#verify(to, keys, tag)
    const confirm = { type: 'confirm', session, tag: keys.ownTag } as const
    this.#send(to, confirm)
    if (cipher === null) this.#reject(to, confirm)
    else this.#setState(to, { type: 'authenticated', cipher, confirm })
  }

  #handleConfirm(from: PeerId, { session, tag }: PasswordMessageOf<'confirm'>): void {
    const state = this.#states.get(from)
    if (state?.type !== 'replied' || !equalBytes(session, state.reply.session)) return
    const cipher = this.#verify(from, state.keys, tag)
    if (cipher === null) return this.#reject(from)
    this.#setState(from, { type: 'authenticated', cipher })
  }

  #handleDelayed(from: PeerId): void {
    const type = this.#states.get(from)?.type
    if (type === 'started' || type === 'replied') this.#options.onDelay?.(from)
  }

  /** Returns the cipher if the tag proves the password, and null otherwise. */
  #verify(peer: PeerId, keys: ExchangedKeys, tag: Uint8Array): PairwiseCipher | null {
    if (!equalBytes(tag, keys.expectedTag)) return null
    this.#options.guessLimit.proven(peer)
    return new PairwiseCipher(keys)
  }

  #reject(peer: PeerId, confirm?: PasswordMessageOf<'confirm'>): void {
    this.#setState(peer, { type: 'wrongPassword', confirm })
    this.#options.onWrongPassword?.(peer)
  }

  /** A peer that restarts its exchange has lost its keys, so it is unlisted until it authenticates again. */
  #setState(peer: PeerId, state: ExchangeState): void {
    const wasAuthenticated = this.#states.get(peer)?.type === 'authenticated'
    this.#states.set(peer, state)
    if (wasAuthenticated || state.type === 'authenticated') this.#listener.peersChanged(this.peers())
  }

  #handleContent(from: PeerId, message: PasswordMessageOf<'encrypted' | 'unchanged'>): void {
    const state = this.#states.get(from)
    if (state?.type !== 'authenticated') return
    if (message.type === 'encrypted') {
      const decrypted = state.cipher.decrypt(message)
      if (decrypted !== null) this.#listener.receive(from, decrypted)
    } else if (this.#options.isEncrypted?.(message.bytes)) this.#listener.receive(from, message.bytes)
  }
}

const isOverdue = ({ sinceMs }: { readonly sinceMs: number }): boolean =>
  performance.now() - sinceMs >= exchangeTimeoutMs

// State of the key exchange with one peer.

type ExchangeState =
  /** This side is about to send `start`. */
  | { readonly type: 'starting'; readonly task: () => void }
  /** This side has sent `request`. */
  | { readonly type: 'requested'; readonly sinceMs: number; readonly requestCount: number }
  /** This side has sent `start`. */
  | { readonly type: 'started'; readonly sinceMs: number; readonly exchange: PasswordExchange }
  /** The peer's share is waiting for the guess limit, where `task` holds its place. */
  | { readonly type: 'waiting'; readonly task: () => void; readonly answer: () => void; readonly nextNoticeMs: number }
  /** This side has sent `reply`. */
  | {
      readonly type: 'replied'
      readonly sinceMs: number
      readonly requestCount: number
      readonly reply: PasswordMessageOf<'reply'>
      readonly keys: ExchangedKeys
    }
  /** The initiator keeps its `confirm`, in case the responder has missed it. */
  | { readonly type: 'authenticated'; readonly cipher: PairwiseCipher; readonly confirm?: PasswordMessageOf<'confirm'> }
  | { readonly type: 'wrongPassword'; readonly confirm?: PasswordMessageOf<'confirm'> | undefined }
