// A network adapter between the tabs of one browser. Tabs of one origin trust each other, and the transport above this
// adapter authenticates peers.

import { type PeerId, peerIdBytesMax } from '../../engine/core/ids.ts'
import { isRecord } from '../../engine/core/schema.ts'
import { startTimeout } from '../async/unthrottled-timers.ts'
import { randomInteger } from '../identity/random-id.ts'
import {
  adapterMessageBytesMax,
  adapterPeersMax,
  type NetworkAdapter,
  type NetworkAdapterListener,
  sessionAdapter,
} from './network-adapter.ts'
import { pairwiseChannelName } from './pairwise-channel-name.ts'

/**
 * A hidden tab's timers can be delayed by a minute, but its messages are not, so any tab's request makes all respond.
 */
export const discoveryIntervalMs = 2000
/** Random delay, so that usually only one tab sends the request. */
export const discoveryJitterMs = 500
/** Requests closer together than this count as one round. */
const discoveryRoundMsMin = 0.9 * discoveryIntervalMs
export const unansweredRoundsMax = 2

/**
 * `hello` asks for a `here` on the same channel. `here.to` names the requester if the sender is already listening on
 * their pair channel. `bye` announces that a tab is closing.
 */
type TabMessage = { readonly from: PeerId } & (
  | { readonly type: 'hello' | 'bye' }
  | { readonly type: 'here'; readonly to: PeerId | null }
  | { readonly type: 'message'; readonly bytes: Uint8Array }
)

export interface BroadcastChannelAdapterOptions {
  /** Tabs that use the same channel name are connected. */
  readonly channel: string
  readonly self: PeerId
}

export function broadcastChannelAdapter({ channel, self }: BroadcastChannelAdapterOptions): NetworkAdapter {
  return sessionAdapter(self, adapterMessageBytesMax, listener => new BroadcastChannelSession(channel, self, listener))
}

interface DiscoveredTab {
  /** Data uses a channel per pair, because a message on the shared channel would wake every tab. */
  readonly pairChannel: BroadcastChannel
  /** The other tab is known to listen on the pair channel. */
  isReachable: boolean
  unansweredRounds: number
}

/** Uses a shared channel for discovery, and one more for each other tab. */
class BroadcastChannelSession {
  readonly #channelName: string
  readonly #self: PeerId
  readonly #listener: NetworkAdapterListener
  readonly #sharedChannel: BroadcastChannel
  readonly #otherTabs = new Map<PeerId, DiscoveredTab>()
  #cancelNextRound: () => void = () => {}
  #roundStartedMs = Number.NEGATIVE_INFINITY
  #isOpen = true

  constructor(channel: string, self: PeerId, listener: NetworkAdapterListener) {
    this.#channelName = channel
    this.#self = self
    this.#listener = listener
    this.#sharedChannel = this.#openChannel(channel, message => this.#handleSharedMessage(message))
    globalThis.addEventListener?.('pagehide', this.close)
    this.#discoverTabs()
  }

  peers(): PeerId[] {
    return [...this.#otherTabs].filter(([, { isReachable }]) => isReachable).map(([peer]) => peer)
  }

  send(to: PeerId, bytes: Uint8Array): undefined {
    const other = this.#otherTabs.get(to)
    // A view would be cloned with its whole buffer.
    if (other?.isReachable)
      this.#post(other.pairChannel, { type: 'message', from: this.#self, bytes: new Uint8Array(bytes) })
  }

  readonly close = (): void => {
    if (!this.#isOpen) return
    this.#post(this.#sharedChannel, { type: 'bye', from: this.#self })
    this.#isOpen = false
    this.#cancelNextRound()
    globalThis.removeEventListener?.('pagehide', this.close)
    this.#sharedChannel.close()
    for (const { pairChannel } of this.#otherTabs.values()) pairChannel.close()
  }

  #openChannel(name: string, onMessage: (message: TabMessage) => void): BroadcastChannel {
    const channel = new BroadcastChannel(name)
    channel.onmessage = ({ data: message }) => {
      if (!this.#isOpen) return
      if (!isTabMessage(message) || message.from === this.#self) return // Another script's message, or a tab with our ID.
      onMessage(message)
      if (message.type !== 'hello' || !this.#isOpen) return
      this.#post(channel, {
        type: 'here',
        from: this.#self,
        to: this.#otherTabs.has(message.from) ? message.from : null,
      })
    }
    return channel
  }

  #post(channel: BroadcastChannel, message: TabMessage): void {
    if (this.#isOpen) channel.postMessage(message)
  }

  #handleSharedMessage(message: TabMessage): void {
    if (message.type === 'bye') {
      this.#listener.departed?.(message.from)
      return this.#removeTab(message.from)
    }
    if (message.type === 'message') return // Data belongs on pair channels.
    const other = this.#otherTabs.get(message.from) ?? this.#openPairChannel(message.from)
    if (other !== null) other.unansweredRounds = 0
    if (other !== null && message.type === 'here' && message.to === this.#self) this.#markReachable(other)
    if (message.type === 'hello') this.#startDiscoveryRound()
  }

  /** Opens the pair channel. The other tab confirms on either channel that it listens there. */
  #openPairChannel(peer: PeerId): DiscoveredTab | null {
    if (this.#otherTabs.size === adapterPeersMax) return null
    const pairChannel = this.#openChannel(pairwiseChannelName(this.#channelName, this.#self, peer), message => {
      if (message.from === peer) this.#handlePairMessage(peer, message)
    })
    const other: DiscoveredTab = { pairChannel, isReachable: false, unansweredRounds: 0 }
    this.#otherTabs.set(peer, other)
    this.#post(pairChannel, { type: 'hello', from: this.#self })
    return other
  }

  #handlePairMessage(peer: PeerId, message: TabMessage): void {
    const other = this.#otherTabs.get(peer)
    if (other === undefined) return
    other.unansweredRounds = 0
    this.#markReachable(other)
    if (message.type === 'message' && this.#isOpen) this.#listener.receive(peer, message.bytes)
  }

  #markReachable(other: DiscoveredTab): void {
    if (other.isReachable) return
    other.isReachable = true
    this.#listener.peersChanged(this.peers())
  }

  #removeTab(peer: PeerId): void {
    const other = this.#otherTabs.get(peer)
    if (other === undefined) return
    other.pairChannel.close()
    this.#otherTabs.delete(peer)
    if (other.isReachable) this.#listener.peersChanged(this.peers())
  }

  #discoverTabs(): void {
    this.#post(this.#sharedChannel, { type: 'hello', from: this.#self })
    this.#startDiscoveryRound()
  }

  /**
   * Runs whenever any tab sends a discovery request, and drops tabs that have missed too many rounds. Counting rounds
   * instead of time keeps a throttled tab from dropping live peers.
   */
  #startDiscoveryRound(): void {
    const nowMs = performance.now()
    if (nowMs - this.#roundStartedMs < discoveryRoundMsMin) return
    this.#roundStartedMs = nowMs
    this.#cancelNextRound()
    this.#cancelNextRound = startTimeout(discoveryIntervalMs + (discoveryJitterMs * randomInteger(16)) / 2 ** 16, () =>
      this.#discoverTabs(),
    )
    for (const [peer, other] of this.#otherTabs)
      if (other.unansweredRounds++ >= unansweredRoundsMax) this.#removeTab(peer)
  }
}

function isTabMessage(value: unknown): value is TabMessage {
  if (!isRecord(value) || typeof value.from !== 'string') return false
  const { type, from, bytes } = value
  if (from === '' || from.length > peerIdBytesMax) return false
  if (type === 'message') return bytes instanceof Uint8Array && bytes.length <= adapterMessageBytesMax
  return type === 'hello' || type === 'here' || type === 'bye'
}
