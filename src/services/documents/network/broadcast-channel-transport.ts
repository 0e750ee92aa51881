// A shortcut between tabs of the same browser, which is faster than their WebRTC connection. Senders need no authentication: only
// same-origin scripts can post to a BroadcastChannel, and they can write to the stored documents anyway.

import type { PeerId } from '../../../engine/core/ids.ts'
import { type Infer, uint, variantOf } from '../../../engine/core/schema.ts'
import { waitAtMost } from '../../../network/async/sleep.ts'
import { decodeOrNull, encodeWithSchema } from '../../../network/encoding/schema-codec.ts'
import { randomInteger } from '../../../network/identity/random-id.ts'
import { pairwiseChannelName } from '../../../network/network-adapters/pairwise-channel-name.ts'
import {
  type DocumentResponse,
  documentResponse,
  type MuxedMessage,
  type MuxedRequest,
  muxedMessage,
  muxedRequest,
} from './messages.ts'

const tabMessage = variantOf({
  hello: {},
  message: { muxed: muxedMessage },
  request: { call: uint, muxed: muxedRequest },
  response: { call: uint, response: documentResponse },
})

export interface BroadcastChannelTransportOptions {
  /** The same for all tabs in a room. */
  readonly name: string
  readonly self: PeerId
  /** Called when a peer turns out to be a tab of this browser. */
  readonly onTabFound: (peer: PeerId) => void
  readonly onMessage: (from: PeerId, message: MuxedMessage) => void
  readonly onRequest: (from: PeerId, request: MuxedRequest) => DocumentResponse | Promise<DocumentResponse>
}

interface PeerChannel {
  readonly channel: BroadcastChannel
  readonly calls: Map<number, (response: DocumentResponse) => void>
  isTab: boolean
}

/** Each pair of peers has its own channel, because a message on a shared one would wake every tab. */
export class BroadcastChannelTransport {
  readonly #options: BroadcastChannelTransportOptions
  readonly #peers = new Map<PeerId, PeerChannel>()
  /** Starts at random, because a response to the page before a reload can still arrive. */
  #nextCall = randomInteger(32)

  constructor(options: BroadcastChannelTransportOptions) {
    this.#options = options
  }

  has(peer: PeerId): boolean {
    return this.#peers.get(peer)?.isTab === true
  }

  /** Only a peer in this browser will answer the greeting. */
  addPeer(peer: PeerId): void {
    const { name, self } = this.#options
    const channel = new BroadcastChannel(pairwiseChannelName(name, self, peer))
    const state: PeerChannel = { channel, calls: new Map(), isTab: false }
    channel.onmessage = ({ data }: MessageEvent) => void this.#receive(peer, state, data)
    this.#peers.set(peer, state)
    this.#post([peer], { type: 'hello' })
  }

  removePeer(peer: PeerId): void {
    const state = this.#peers.get(peer)
    this.#peers.delete(peer)
    state?.channel.close()
    for (const respond of state?.calls.values() ?? []) respond(null)
  }

  send(peers: readonly PeerId[], muxed: MuxedMessage): void {
    if (peers.length > 0) this.#post(peers, { type: 'message', muxed })
  }

  /** Resolves to null if the tab leaves or does not respond in time. */
  async request(to: PeerId, muxed: MuxedRequest, timeoutMs: number): Promise<DocumentResponse> {
    const { calls } = this.#peers.get(to)!
    const call = this.#nextCall++
    const response = new Promise<DocumentResponse>(resolve => calls.set(call, resolve))
    this.#post([to], { type: 'request', call, muxed })
    await waitAtMost(timeoutMs, response)
    calls.get(call)!(null)
    calls.delete(call)
    return await response
  }

  close(): void {
    for (const peer of [...this.#peers.keys()]) this.removePeer(peer)
  }

  #post(peers: readonly PeerId[], message: Infer<typeof tabMessage>): void {
    const bytes = encodeWithSchema(tabMessage, message)
    for (const peer of peers) this.#peers.get(peer)?.channel.postMessage(bytes)
  }

  async #receive(from: PeerId, state: PeerChannel, data: unknown): Promise<void> {
    const { onTabFound, onMessage, onRequest } = this.#options
    const message = data instanceof Uint8Array ? decodeOrNull(tabMessage, data, 'tab') : null
    if (message === null) return // Another script posted it.
    if (!state.isTab) {
      state.isTab = true
      this.#post([from], { type: 'hello' })
      onTabFound(from)
    }
    if (message.type === 'message') onMessage(from, message.muxed)
    else if (message.type === 'response') state.calls.get(message.call)?.(message.response)
    else if (message.type === 'request')
      this.#post([from], { type: 'response', call: message.call, response: await onRequest(from, message.muxed) })
  }
}
