// Lets a peer reach its neighbors' neighbors. Each message is forwarded at most once.

import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, type Infer, list, peer, variantOf } from '../../engine/core/schema.ts'
import { startTimeout } from '../base/async/unthrottled-timers.ts'
import { decodeOrNull, encodeWithSchema } from '../base/encoding/schema-codec.ts'
import { TokenBucket } from '../base/limits/rate-limiter.ts'
import { adapterMessageBytesMax, adapterPeersMax, type NetworkAdapterListener } from '../transport/network-adapter.ts'

/** `neighbors` lists the peers that the sender can forward to, and `requestNeighbors` asks for that list. */
const forwardingMessage = variantOf({
  neighbors: { peers: list(peer, adapterPeersMax) },
  message: { from: peer, to: peer, bytes: bytesOf(adapterMessageBytesMax) },
  requestNeighbors: {},
})
type ForwardedMessage = Extract<Infer<typeof forwardingMessage>, { type: 'message' }>

/** Matches the dial timeout. */
export const responseTimeoutMs = 8000
/** When a class joins at once, changes beyond this rate are announced together, later. */
const announcementRate = { perSecond: 9, capacity: 64 } as const
/** Every neighbor is told about every other, so announcements are charged by size. This many IDs take about 25 kB. */
const idsPerAnnouncement = 512

interface Route {
  readonly neighbor: PeerId
  readonly unansweredSinceMs?: number
}

export interface NeighborLink {
  send(bytes: Uint8Array): Promise<void> | undefined
  /** Sends another peer's message. That peer gets no backpressure, so this may drop it. */
  forward(bytes: Uint8Array, from: PeerId): void
}

export class MessageForwarder {
  readonly #self: PeerId
  readonly #listener: NetworkAdapterListener
  readonly #links = new Map<PeerId, NeighborLink>()
  /** Each neighbor's list. It can arrive before we know that its sender is a neighbor. */
  readonly #announced = new Map<PeerId, readonly PeerId[]>()
  readonly #announcementRate = new TokenBucket({ ...announcementRate, nowMs: performance.now() })
  readonly #routes = new Map<PeerId, Route>()
  #peers: PeerId[] = []
  #isAnnouncementDue = false

  constructor(self: PeerId, listener: NetworkAdapterListener) {
    this.#self = self
    this.#listener = listener
  }

  /** Our neighbors, and the peers that they can forward to. */
  peers(): PeerId[] {
    return this.#peers
  }

  addNeighbor(id: PeerId, link: NeighborLink): void {
    this.#links.set(id, link)
    // A neighbor that we dropped while it was suspended has seen no change, so it would not announce by itself.
    if (!this.#announced.has(id)) void link.send(encodeWithSchema(forwardingMessage, { type: 'requestNeighbors' }))
    this.#neighborsChanged()
  }

  removeNeighbor(id: PeerId): void {
    this.#announced.delete(id)
    if (this.#links.delete(id)) this.#neighborsChanged()
  }

  send(to: PeerId, bytes: Uint8Array): Promise<void> | undefined {
    const link = this.#links.get(to) ?? this.#linkThrough(to)
    return link?.send(encodeWithSchema(forwardingMessage, { type: 'message', from: this.#self, to, bytes }))
  }

  /** Returns false if the message is malformed. */
  receive(id: PeerId, bytes: Uint8Array): boolean {
    const message = decodeOrNull(forwardingMessage, bytes, 'forwarding')
    if (message === null) return false
    if (message.type === 'message') this.#forwardOrReceive(id, message)
    else if (message.type === 'neighbors') this.#setAnnounced(id, message.peers)
    else this.#announceTo(id)
    return true
  }

  #setAnnounced(id: PeerId, peers: readonly PeerId[]): void {
    this.#announced.set(id, peers)
    // `removeNeighbor` is never called for a sender that does not become a neighbor.
    const strangers = [...this.#announced.keys()].filter(sender => !this.#links.has(sender))
    if (strangers.length > adapterPeersMax) this.#announced.delete(strangers[0]!)
    this.#peersChanged()
  }

  /** Switches to the next neighbor when the current one brings no response. */
  #linkThrough(to: PeerId): NeighborLink | undefined {
    const neighbors = [...this.#links.keys()].filter(id => this.#announced.get(id)?.includes(to))
    const nowMs = performance.now()
    let { neighbor, unansweredSinceMs = nowMs } = this.#routes.get(to) ?? {}
    const at = neighbors.indexOf(neighbor!)
    if (at < 0 || nowMs - unansweredSinceMs > responseTimeoutMs) {
      neighbor = neighbors[(at + 1) % neighbors.length]
      unansweredSinceMs = nowMs
    }
    if (neighbor === undefined) return
    this.#routes.set(to, { neighbor, unansweredSinceMs })
    return this.#links.get(neighbor)
  }

  /** The peer with the lower ID picks the neighbor, so that both directions use the same one. */
  #updateRoute(from: PeerId, neighbor: PeerId): void {
    if (this.#self > from || this.#routes.get(from)?.neighbor === neighbor) this.#routes.set(from, { neighbor })
  }

  #forwardOrReceive(id: PeerId, message: ForwardedMessage): void {
    const { from, to, bytes } = message
    const isFromNeighbor = from === id
    if (from === this.#self) return // A neighbor can announce any ID, including ours.
    if (to === this.#self && (isFromNeighbor || this.#announced.get(id)?.includes(from))) {
      if (!isFromNeighbor) this.#updateRoute(from, id)
      this.#listener.receive(from, bytes)
    } else if (isFromNeighbor && to !== id)
      this.#links.get(to)?.forward(encodeWithSchema(forwardingMessage, message), from)
  }

  #neighborsChanged(): void {
    if (!this.#isAnnouncementDue) {
      const cost = Math.ceil(this.#links.size ** 2 / idsPerAnnouncement)
      const waitMs = this.#announcementRate.overdraw(cost, performance.now())
      this.#isAnnouncementDue = true
      if (waitMs === 0) this.#announce()
      else startTimeout(waitMs, () => this.#announce())
    }
    this.#peersChanged()
  }

  #announce(): void {
    this.#isAnnouncementDue = false
    for (const id of this.#links.keys()) this.#announceTo(id)
  }

  #announceTo(id: PeerId): void {
    const peers = [...this.#links.keys()].filter(other => other !== id).slice(0, adapterPeersMax)
    void this.#links.get(id)?.send(encodeWithSchema(forwardingMessage, { type: 'neighbors', peers }))
  }

  #peersChanged(): void {
    const neighbors = [...this.#links.keys()]
    const peers = new Set([...neighbors, ...neighbors.flatMap(id => this.#announced.get(id) ?? [])])
    peers.delete(this.#self)
    this.#peers = [...peers].slice(0, adapterPeersMax)
    for (const peer of this.#routes.keys()) if (!peers.has(peer)) this.#routes.delete(peer)
    this.#listener.peersChanged(this.#peers)
  }
}
