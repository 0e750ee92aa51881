// Network adapter for the members of a room with a password: wraps another one, lists only peers that have proven that
// they know the password, and encrypts the messages between them. Without the password, only who talks to whom, when and
// how much is visible.

import { equalBytes } from '@noble/ciphers/utils.js'
import type { PeerId } from '../../core/ids.ts'
import { bytesOf, type Infer, uint, variantOf } from '../../core/schema.ts'
import { startInterval } from '../async/unthrottled-timers.ts'
import { decodeOrNull, encodeWithSchema } from '../encoding/schema-codec.ts'
import {
  adapterMessageBytesMax,
  type NetworkAdapter,
  type NetworkAdapterListener,
} from '../network-adapters/network-adapter.ts'
import { sessionAdapter } from '../network-adapters/session-adapter.ts'
import { shareBytes, tagBytes } from './cpace.ts'
import type { GuessLimit } from './guess-limit.ts'
import { PairwiseCipher } from './pairwise-cipher.ts'
import { type ExchangedKeys, PasswordExchange, sessionBytes } from './password-exchange.ts'

/** An exchange that takes longer has lost a message or a page: the responder then asks for another one. */
export const exchangeTimeoutMs = 3000
export const requestsMax = 5
/**
 * An unanswered request is repeated so often after the first ones, which a flood may have crowded out. So is a failed exchange with a
 * peer that has proven the password before: others can send in its name.
 */
const retryIntervalMs = 30_000
/** Message type, length, number, and the Poly1305 tag. */
const encryptionOverheadBytesMax = 48

/**
 * The peer with the lower id is the initiator. `request` asks it to start, `start` and `reply` exchange the shares, and
 * each side accepts messages after the other's tag. `unchanged` carries a message that is encrypted end to end already.
 * Over an adapter that has `accept`, the initiator also waits for `accepted`: what it sent before could be dropped.
 */
const passwordMessage = variantOf({
  request: {},
  start: { session: bytesOf(sessionBytes), share: bytesOf(shareBytes) },
  reply: { session: bytesOf(sessionBytes), share: bytesOf(shareBytes), tag: bytesOf(tagBytes) },
  confirm: { session: bytesOf(sessionBytes), tag: bytesOf(tagBytes) },
  encrypted: { number: uint, bytes: bytesOf(adapterMessageBytesMax) },
  unchanged: { bytes: bytesOf(adapterMessageBytesMax) },
  accepted: {},
})
type PasswordMessage = Infer<typeof passwordMessage>
type MessageOf<Type extends PasswordMessage['type']> = Extract<PasswordMessage, { type: Type }>

export interface PasswordAdapterOptions {
  readonly adapter: NetworkAdapter
  /** The password, or a key derived from it. */
  readonly password: Uint8Array
  /** Shared by all adapters of the room. */
  readonly guessLimit: GuessLimit
  /** Whether the layer above has encrypted this message end to end. */
  readonly isEncrypted?: (bytes: Uint8Array) => boolean
  readonly onWrongPassword?: (peer: PeerId) => void
}

export function passwordAdapter(options: PasswordAdapterOptions): NetworkAdapter {
  const { adapter } = options
  const messageBytesMax = adapter.messageBytesMax - encryptionOverheadBytesMax
  return sessionAdapter(adapter.self, messageBytesMax, listener => new PasswordSession(options, listener))
}

type PeerState =
  /** The exchange waits for its turn. `start` is the message of the remote side, if that is the initiator. */
  | { readonly type: 'waiting'; readonly start: MessageOf<'start'> | null; readonly exchange: () => void }
  /** This side has sent `request`. */
  | { readonly type: 'requested'; readonly sinceMs: number; readonly requestCount: number }
  /** This side has sent `start`. */
  | { readonly type: 'started'; readonly sinceMs: number; readonly exchange: PasswordExchange }
  /** This side has sent `reply`. */
  | { readonly type: 'replied'; readonly sinceMs: number; readonly session: Uint8Array; readonly keys: ExchangedKeys }
  /** This side has sent `confirm`, and waits for `accepted`. */
  | { readonly type: 'confirmed'; readonly sinceMs: number; readonly cipher: PairwiseCipher }
  | { readonly type: 'authenticated'; readonly cipher: PairwiseCipher }
  | { readonly type: 'wrongPassword' }

class PasswordSession {
  readonly #options: PasswordAdapterOptions
  readonly #adapter: NetworkAdapter
  readonly #listener: NetworkAdapterListener
  readonly #states = new Map<PeerId, PeerState>()
  readonly #closeAdapter: () => void
  readonly #stopRequesting: () => void
  readonly #stopRetrying: () => void

  constructor(options: PasswordAdapterOptions, listener: NetworkAdapterListener) {
    this.#options = options
    this.#adapter = options.adapter
    this.#listener = listener
    this.#closeAdapter = options.adapter.open({
      receive: (from, bytes) => this.#receive(from, bytes),
      peersChanged: peers => this.#peersChanged(peers),
      requiresAcceptance: true,
    })
    this.#stopRequesting = startInterval(exchangeTimeoutMs, () => this.#repeatRequests())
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

  close(): void {
    this.#stopRequesting()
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
    if (this.#adapter.self < peer) this.#exchangeInTurn(peer, null)
    else this.#request(peer, 1)
  }

  #retryFailedExchanges(): void {
    for (const [peer, state] of this.#states) {
      const hasFailed = state.type === 'wrongPassword' || ('sinceMs' in state && isOverdue(state))
      if (hasFailed && this.#options.guessLimit.hasProven(peer)) this.#beginExchange(peer)
      else if (hasFailed && state.type === 'requested') this.#request(peer, requestsMax)
    }
  }

  #forget(peer: PeerId): void {
    const state = this.#states.get(peer)
    this.#states.delete(peer)
    if (state?.type === 'waiting') this.#options.guessLimit.cancel(state.exchange)
  }

  #request(peer: PeerId, requestCount: number): void {
    this.#states.set(peer, { type: 'requested', sinceMs: performance.now(), requestCount })
    this.#send(peer, { type: 'request' })
  }

  #repeatRequests(): void {
    for (const [peer, state] of this.#states) {
      if (state.type === 'confirmed' && isOverdue(state)) this.#beginExchange(peer)
      if (state.type !== 'requested' && state.type !== 'replied') continue
      const requestCount = state.type === 'requested' ? state.requestCount : 0
      if (isOverdue(state) && requestCount < requestsMax) this.#request(peer, requestCount + 1)
    }
  }

  #receive(from: PeerId, bytes: Uint8Array): void {
    const message = decodeOrNull(passwordMessage, bytes, 'password')
    if (message === null) return // from a peer of another version, or without a password
    if (message.type === 'encrypted' || message.type === 'unchanged') return this.#handleContent(from, message)
    if (!this.#adapter.peers().includes(from)) return
    if (message.type === 'request') this.#handleRequest(from)
    else if (message.type === 'start') this.#handleStart(from, message)
    else if (message.type === 'reply') this.#handleReply(from, message)
    else if (message.type === 'confirm') this.#handleConfirm(from, message)
    else this.#handleAccepted(from)
  }

  /** Every exchange costs computing time, and may be a guess. */
  #exchangeInTurn(peer: PeerId, start: MessageOf<'start'> | null): void {
    const state = this.#states.get(peer)
    if (state?.type === 'waiting') return void this.#states.set(peer, { ...state, start })
    const exchange = () => {
      const current = this.#states.get(peer)
      if (current?.type !== 'waiting') return
      if (current.start === null) this.#start(peer)
      else this.#reply(peer, current.start)
    }
    this.#setState(peer, { type: 'waiting', start, exchange })
    this.#options.guessLimit.start(peer, exchange)
  }

  #start(peer: PeerId): void {
    const session = crypto.getRandomValues(new Uint8Array(sessionBytes))
    const exchange = this.#createExchange(peer, 'initiator', session)
    this.#setState(peer, { type: 'started', sinceMs: performance.now(), exchange })
    this.#send(peer, { type: 'start', session, share: exchange.share })
  }

  #createExchange(peer: PeerId, role: 'initiator' | 'responder', session: Uint8Array): PasswordExchange {
    const { self } = this.#adapter
    const [initiator, responder] = role === 'initiator' ? [self, peer] : [peer, self]
    return new PasswordExchange({ password: this.#options.password, initiator, responder, role, session })
  }

  #handleRequest(from: PeerId): void {
    const state = this.#states.get(from)
    if (this.#adapter.self > from || (state?.type === 'started' && !isOverdue(state))) return // a reply may be in transit
    this.#exchangeInTurn(from, null)
  }

  #handleStart(from: PeerId, message: MessageOf<'start'>): void {
    if (this.#adapter.self > from) this.#exchangeInTurn(from, message) // otherwise this side is the initiator
  }

  #reply(to: PeerId, { session, share }: MessageOf<'start'>): void {
    const exchange = this.#createExchange(to, 'responder', session)
    const keys = exchange.keysWith(share)
    if (keys === null) return this.#setState(to, { type: 'wrongPassword' }) // an invalid share
    this.#setState(to, { type: 'replied', sinceMs: performance.now(), session, keys })
    this.#send(to, { type: 'reply', session, share: exchange.share, tag: keys.ownTag })
  }

  #handleReply(from: PeerId, { session, share, tag }: MessageOf<'reply'>): void {
    const state = this.#states.get(from)
    if (state?.type !== 'started' || !equalBytes(session, state.exchange.session)) return // of an earlier exchange
    const keys = state.exchange.keysWith(share)
    if (keys === null) return this.#setState(from, { type: 'wrongPassword' }) // an invalid share
    const cipher = this.#verify(from, keys, tag)
    this.#send(from, { type: 'confirm', session, tag: keys.ownTag })
    if (cipher === null) this.#reject(from)
    else if (this.#adapter.accept) this.#setState(from, { type: 'confirmed', sinceMs: performance.now(), cipher })
    else this.#setState(from, { type: 'authenticated', cipher })
  }

  #handleConfirm(from: PeerId, { session, tag }: MessageOf<'confirm'>): void {
    const state = this.#states.get(from)
    if (state?.type !== 'replied' || !equalBytes(session, state.session)) return // of an earlier exchange
    const cipher = this.#verify(from, state.keys, tag)
    if (cipher === null) return this.#reject(from)
    if (this.#adapter.accept) this.#send(from, { type: 'accepted' })
    this.#setState(from, { type: 'authenticated', cipher })
  }

  #handleAccepted(from: PeerId): void {
    const state = this.#states.get(from)
    if (state?.type === 'confirmed') this.#setState(from, { type: 'authenticated', cipher: state.cipher })
  }

  /** Accepts a peer whose tag proves the password; otherwise returns null. */
  #verify(peer: PeerId, keys: ExchangedKeys, tag: Uint8Array): PairwiseCipher | null {
    if (!equalBytes(tag, keys.expectedTag)) return null
    this.#options.guessLimit.proven(peer)
    this.#adapter.accept?.(peer)
    return new PairwiseCipher(keys)
  }

  #reject(peer: PeerId): void {
    this.#setState(peer, { type: 'wrongPassword' })
    this.#options.onWrongPassword?.(peer)
  }

  /** Reports a peer that was authenticated as absent until it is again: it has lost its state. */
  #setState(peer: PeerId, state: PeerState): void {
    const wasAuthenticated = this.#states.get(peer)?.type === 'authenticated'
    this.#states.set(peer, state)
    if (wasAuthenticated || state.type === 'authenticated') this.#listener.peersChanged(this.peers())
  }

  #handleContent(from: PeerId, message: MessageOf<'encrypted' | 'unchanged'>): void {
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
