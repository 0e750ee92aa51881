// A network that has only the links that real devices would dial: those that the roster pins, those of the room's topology,
// and those that a message needs. Opening a link and crossing it both take time.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { maintenanceIntervalMs, onDemandIdleTimeoutMs } from '../../../../src/network/connections/connection-manager.ts'
import type {
  RoomAdapterListener,
  RoomNetworkAdapter,
} from '../../../../src/network/connections/sessions/room-network-adapter.ts'
import { neighborsOf } from '../../../../src/network/connections/topology.ts'
import type { OpenGossipNetwork } from '../../../../src/network/messaging/gossip/broadcast.ts'
import { FailureDetector } from '../../../../src/network/messaging/gossip/failure-detector.ts'
import { adapterMessageBytesMax, type DialRule } from '../../../../src/network/transport/network-adapter.ts'
import { SimulatedPipe } from '../../network/simulated-pipe.ts'

/** One way, so a round trip takes a little longer than on a poor mobile connection. */
const latencyMs = 80
/** Three round trips. */
const dialMs = 6 * latencyMs
/** What a slow device adds to each message that it sends or receives. */
const slowLink = { delayMs: 150, bytesPerSecond: 200_000 }

export interface NetworkObserver {
  sent(from: PeerId, to: PeerId, bytes: Uint8Array): void
  linked(one: PeerId, other: PeerId): void
}

class Device {
  listener: RoomAdapterListener | null = null
  isAsleep = false
  /** Only a slow device has a queue. */
  queue: SimulatedPipe | null = null
  rule: (peer: PeerId) => DialRule = () => 'topology'
  neighbors: readonly PeerId[] = []
  topology = { candidates: '', neighbors: new Set() as ReadonlySet<PeerId> }
  readonly usedMs = new Map<PeerId, number>()
  /** Both ends share a link's symbol, so that a message cannot cross a later link than the one it was sent on. */
  readonly links = new Map<PeerId, symbol>()

  get isOnline(): boolean {
    return this.listener !== null && !this.isAsleep
  }
}

export class OverlayNetwork {
  observer: NetworkObserver | null = null
  readonly #devices = new Map<PeerId, Device>()
  /** The devices whose dial rule or discovered peers have changed. */
  readonly #outdated = new Set<PeerId>()
  #isPlanning = false

  constructor() {
    setInterval(() => this.#planSoon([]), maintenanceIntervalMs)
  }

  linkCountOf(id: PeerId): number {
    return this.#devices.get(id)!.links.size
  }

  slowDown(id: PeerId): void {
    this.#devices.get(id)!.queue = new SimulatedPipe(
      () => slowLink,
      () => true,
    )
  }

  /** A sleeping phone loses its links, but keeps its page. */
  setAsleep(id: PeerId, isAsleep: boolean): void {
    this.#devices.get(id)!.isAsleep = isAsleep
    this.#presenceChanged(id)
  }

  adapter(self: PeerId): RoomNetworkAdapter {
    const own = new Device()
    this.#devices.set(self, own)
    return {
      self,
      messageBytesMax: adapterMessageBytesMax,
      peers: () => [...own.links.keys()],
      routeTo: peer => (own.links.has(peer) ? 'relay' : null),
      unconnectedPeers: () =>
        own.topology.neighbors.size === own.topology.candidates.split(',').length
          ? [] // A full mesh is about to include its newcomers.
          : this.#discoveredBy(self).filter(peer => !own.links.has(peer)),
      send: (to, bytes) => {
        const [link, other, copy] = [own.links.get(to), this.#devices.get(to)!, bytes.slice()]
        if (link === undefined) return undefined
        this.observer?.sent(self, to, copy)
        const cross = () =>
          setTimeout(() => other.links.get(self) === link && other.listener!.receive(self, copy), latencyMs)
        const queue = own.queue ?? other.queue
        if (queue === null) cross()
        else queue.send(copy.length, cross)
        return undefined
      },
      keepConnected: peer => {
        own.usedMs.set(peer, performance.now())
        if (!own.links.has(peer)) setTimeout(() => this.#link(self, peer) && this.#notify([self, peer]), dialMs)
        return true
      },
      setDialRule: rule => {
        own.rule = rule
        this.#planSoon([self])
      },
      open: listener => {
        own.listener = listener
        this.#presenceChanged(self)
        return () => {
          own.listener = null
          this.#presenceChanged(self)
        }
      },
    }
  }

  #discoveredBy(self: PeerId): PeerId[] {
    if (!this.#devices.get(self)!.isOnline) return []
    return [...this.#devices.keys()].filter(id => id !== self && this.#devices.get(id)!.isOnline)
  }

  #presenceChanged(id: PeerId): void {
    const lost = [...this.#devices.get(id)!.links.keys()]
    for (const peer of lost) this.#unlink(id, peer)
    if (lost.length > 0) queueMicrotask(() => this.#notify([id, ...lost]))
    this.#planSoon(this.#devices.keys())
  }

  #planSoon(outdated: Iterable<PeerId>): void {
    for (const id of outdated) this.#outdated.add(id)
    if (!this.#isPlanning) setTimeout(() => this.#plan(), dialMs)
    this.#isPlanning = true
  }

  #plan(): void {
    this.#isPlanning = false
    const changed = new Set(this.#outdated)
    this.#outdated.clear()
    for (const id of changed) this.#selectNeighbors(id)
    for (const [id, device] of this.#devices) {
      for (const peer of device.neighbors) if (this.#link(id, peer)) changed.add(id).add(peer)
      for (const peer of device.links.keys()) {
        if (this.#needs(id, peer) || this.#needs(peer, id)) continue
        this.#unlink(id, peer)
        changed.add(id).add(peer)
      }
    }
    this.#notify(changed)
  }

  #selectNeighbors(id: PeerId): void {
    const device = this.#devices.get(id)!
    const byRule: Record<DialRule, PeerId[]> = { always: [], topology: [], never: [] }
    for (const peer of this.#discoveredBy(id)) byRule[device.rule(peer)].push(peer)
    const { always, topology } = byRule
    if (topology.join() !== device.topology.candidates)
      device.topology = { candidates: topology.join(), neighbors: neighborsOf(id, topology) }
    device.neighbors = [...always, ...device.topology.neighbors]
  }

  #needs(id: PeerId, peer: PeerId): boolean {
    const { neighbors, usedMs, rule } = this.#devices.get(id)!
    const isInUse = performance.now() - (usedMs.get(peer) ?? -Infinity) < onDemandIdleTimeoutMs
    return neighbors.includes(peer) || (isInUse && rule(peer) !== 'never')
  }

  /** Returns whether the link is new. */
  #link(left: PeerId, right: PeerId): boolean {
    const [one, other] = [this.#devices.get(left)!, this.#devices.get(right)!]
    if (one.links.has(right) || !one.isOnline || !other.isOnline) return false
    const link = Symbol()
    one.links.set(right, link)
    other.links.set(left, link)
    this.observer?.linked(left, right)
    return true
  }

  #unlink(left: PeerId, right: PeerId): void {
    this.#devices.get(left)!.links.delete(right)
    this.#devices.get(right)!.links.delete(left)
  }

  #notify(ids: Iterable<PeerId>): void {
    for (const id of ids) {
      const { listener, links } = this.#devices.get(id)!
      listener?.peersChanged([...links.keys()])
    }
  }
}

/** The room's real member list, without signatures. It leaves out gossipsub, because an activity broadcasts nothing. */
export const openMemberList: OpenGossipNetwork = async () => ({
  connected() {},
  disconnected() {},
  receive() {},
  backlogOf: () => undefined,
  publish: async () => {},
  meshNeighbors: () => new Set(),
  subscribers: () => new Set(),
  trackMembers: options => new FailureDetector(options, { sign: () => new Uint8Array(64), verify: () => true }),
  close: async () => {},
})
