// A network adapter between the tabs of one browser. Tabs of one origin trust each other, and the transport above this
// adapter authenticates peers. Discovery consists of greetings, so it also finds tabs of other versions.

import type { PeerId } from '../../engine/core/ids.ts'
import { isRecord } from '../../engine/core/schema.ts'
import { startTimeout } from '../base/async/unthrottled-timers.ts'
import { randomInteger } from '../base/identity/random-id.ts'
import { decodeGreeting, encodeGreeting, type Greeting } from '../base/versions/greeting.ts'
import { VersionTracker } from '../base/versions/version-tracker.ts'
import {
  adapterMessageBytesMax,
  adapterPeersMax,
  type NetworkAdapter,
  type NetworkAdapterListener,
  sessionAdapter,
} from '../transport/network-adapter.ts'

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
 * Every version posts a greeting as `{ greeting: bytes }`, and answers `hello` on the same channel. In a `here`, `to` names
 * the requester if the sender is already listening on their pair channel.
 */
type TabMessage =
  | (Greeting & { readonly to: unknown })
  | { readonly type: 'message'; readonly from: string; readonly bytes: Uint8Array }

export interface BroadcastChannelAdapterOptions {
  /** Tabs that use the same channel name are connected. */
  readonly channel: string
  readonly self: PeerId
  readonly versions?: VersionTracker
}

export function broadcastChannelAdapter({
  channel,
  self,
  versions = new VersionTracker(),
}: BroadcastChannelAdapterOptions): NetworkAdapter {
  return sessionAdapter(
    self,
    adapterMessageBytesMax,
    listener => new BroadcastChannelSession(channel, self, versions, listener),
  )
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
  readonly #versions: VersionTracker
  readonly #listener: NetworkAdapterListener
  readonly #sharedChannel: BroadcastChannel
  readonly #otherTabs = new Map<PeerId, DiscoveredTab>()
  readonly #incompatibleTabs = new Map<PeerId, { readonly version: number; unansweredRounds: number }>()
  #cancelNextRound: () => void = () => {}
  #roundStartedMs = Number.NEGATIVE_INFINITY
  #isOpen = true

  constructor(channel: string, self: PeerId, versions: VersionTracker, listener: NetworkAdapterListener) {
    this.#channelName = channel
    this.#self = self
    this.#versions = versions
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
    if (other?.isReachable && this.#isOpen)
      other.pairChannel.postMessage({ type: 'message', from: this.#self, bytes: new Uint8Array(bytes) })
  }

  readonly close = (): void => {
    if (!this.#isOpen) return
    this.#greet(this.#sharedChannel, 'bye')
    this.#isOpen = false
    this.#cancelNextRound()
    globalThis.removeEventListener?.('pagehide', this.close)
    this.#sharedChannel.close()
    for (const { pairChannel } of this.#otherTabs.values()) pairChannel.close()
    this.#versions.report(this, [])
  }

  #openChannel(name: string, onMessage: (message: TabMessage) => void): BroadcastChannel {
    const channel = new BroadcastChannel(name)
    channel.onmessage = ({ data }) => {
      if (!this.#isOpen) return
      const message = parseTabMessage(data)
      if (message === null || message.from === this.#self) return // Another script's message, or a tab with our ID.
      onMessage(message)
      if (message.type === 'hello')
        this.#greet(channel, 'here', this.#otherTabs.has(message.from) ? message.from : null)
    }
    return channel
  }

  #greet(channel: BroadcastChannel, type: Greeting['type'], to: PeerId | null = null): void {
    if (!this.#isOpen) return
    channel.postMessage({ greeting: encodeGreeting({ type, version: this.#versions.own, from: this.#self }), to })
  }

  #handleSharedMessage(message: TabMessage): void {
    if (message.type === 'message') return // Data belongs on pair channels.
    const { type, from, version, to } = message
    if (type === 'bye') {
      this.#listener.departed?.(from)
      this.#removeTab(from)
      return this.#removeIncompatibleTab(from)
    }
    if (version === this.#versions.own) {
      const other = this.#otherTabs.get(from) ?? this.#openPairChannel(from)
      if (other !== null) other.unansweredRounds = 0
      if (other !== null && type === 'here' && to === this.#self) this.#markReachable(other)
      this.#removeIncompatibleTab(from)
    } else this.#addIncompatibleTab(from, version)
    if (type === 'hello' && this.#isOpen) this.#startDiscoveryRound()
  }

  #addIncompatibleTab(peer: PeerId, version: number): void {
    if (!this.#incompatibleTabs.has(peer) && this.#incompatibleTabs.size === adapterPeersMax) return
    this.#incompatibleTabs.set(peer, { version, unansweredRounds: 0 })
    this.#reportIncompatibleTabs()
  }

  #removeIncompatibleTab(peer: PeerId): void {
    if (this.#incompatibleTabs.delete(peer)) this.#reportIncompatibleTabs()
  }

  #reportIncompatibleTabs(): void {
    const tabs = this.#isOpen ? [...this.#incompatibleTabs] : []
    this.#versions.report(
      this,
      tabs.map(([id, { version }]) => ({ kind: 'peer', id, version })),
    )
  }

  /** Opens the pair channel. The other tab confirms on either channel that it listens there. */
  #openPairChannel(peer: PeerId): DiscoveredTab | null {
    if (this.#otherTabs.size === adapterPeersMax) return null
    const pairChannel = this.#openChannel(pairwiseChannelName(this.#channelName, this.#self, peer), message => {
      if (message.from === peer) this.#handlePairMessage(peer, message)
    })
    const other: DiscoveredTab = { pairChannel, isReachable: false, unansweredRounds: 0 }
    this.#otherTabs.set(peer, other)
    this.#greet(pairChannel, 'hello')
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
    this.#greet(this.#sharedChannel, 'hello')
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
    for (const [peer, other] of this.#incompatibleTabs)
      if (other.unansweredRounds++ >= unansweredRoundsMax) this.#removeIncompatibleTab(peer)
  }
}

function parseTabMessage(value: unknown): TabMessage | null {
  if (!isRecord(value)) return null
  const { greeting, to, type, from, bytes } = value
  if (greeting instanceof Uint8Array) {
    const decoded = decodeGreeting(greeting)
    return decoded && { ...decoded, to }
  }
  const isValid = type === 'message' && typeof from === 'string' && bytes instanceof Uint8Array
  return isValid && bytes.length <= adapterMessageBytesMax ? { type, from, bytes } : null
}

/** The name of the BroadcastChannel between two tabs. Both sides compute the same one. */
export const pairwiseChannelName = (channel: string, one: PeerId, other: PeerId): string =>
  `${channel} ${[one, other].sort().join(' ')}`
