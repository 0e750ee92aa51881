// Rooms too large for a full mesh, in memory, with the real topology and gossipsub.

import type { PrivateKey } from '@libp2p/interface'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import type { RoomNetworkAdapter } from '../../../../src/network/connections/sessions/room-network-adapter.ts'
import { neighborsOf } from '../../../../src/network/connections/topology.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import {
  type GossipListener,
  type GossipNetwork,
  openGossipNetwork,
} from '../../../../src/network/messaging/gossip/gossipsub.ts'
import { Room, type RoomOptions } from '../../../../src/network/room/room.ts'
import type { NetworkAdapterListener } from '../../../../src/network/transport/network-adapter.ts'
import { type RoomWithServices, withServices } from '../../../../src/services/join-room.ts'

export interface Guest {
  readonly room: RoomWithServices
  readonly broadcasts: string[]
  gossips: number
  /** The gossipsub instance that carries the room's broadcasts, once it has loaded. */
  gossip?: GossipNetwork
  /** Called for each message that gossipsub delivers. */
  onGossip?: GossipListener['received']
}

const guests: Guest[] = []

export async function leaveLargeRooms(): Promise<void> {
  await Promise.all(guests.splice(0).map(({ room }) => room.leave()))
}

/** Network in which each member is connected with its topology neighbors, and on demand with others. */
export class PartialMeshNetwork {
  readonly #hub = new InMemoryNetwork()
  readonly onDemandLinks = new Set<string>()
  readonly #adapters = new Map<PeerId, { tell: () => void }>()
  #isBroken: (ends: readonly PeerId[]) => boolean = () => false

  /** These links drop their messages, and their ends see each other as unreachable. */
  breakLinks(isBroken: (ends: readonly PeerId[]) => boolean): void {
    this.#isBroken = isBroken
    for (const { tell } of this.#adapters.values()) tell()
  }

  /** Stands in for the idle timeout. */
  closeOnDemandLinks(isIdle: (ends: readonly string[]) => boolean): void {
    for (const link of this.onDemandLinks) if (isIdle(link.split(','))) this.onDemandLinks.delete(link)
    for (const { tell } of this.#adapters.values()) tell()
  }

  adapter(self: PeerId): RoomNetworkAdapter {
    const inner = this.#hub.adapter(self)
    let [neighbors, members] = [new Set<PeerId>() as ReadonlySet<PeerId>, '']
    const isLinked = (peer: PeerId) => {
      const present = inner.peers()
      if (present.join() !== members) [neighbors, members] = [neighborsOf(self, present), present.join()]
      return neighbors.has(peer) || this.onDemandLinks.has([self, peer].sort().join())
    }
    const isReachable = (peer: PeerId) => !this.#isBroken([self, peer])
    const status = { roundTripMs: null, bufferedBytes: 0, isClosing: false, congestedMs: 0, stalledMs: 0 }
    return {
      ...inner,
      routeTo: peer => (isLinked(peer) ? 'memory' : null),
      peers: () => inner.peers().filter(isLinked),
      unconnectedPeers: () => inner.peers().filter(peer => !isLinked(peer)),
      statusOf: peer => ({ ...status, isReachable: isReachable(peer) }),
      send: (to, bytes) => (isLinked(to) && isReachable(to) ? inner.send(to, bytes) : undefined),
      keepConnected: peer => {
        this.onDemandLinks.add([self, peer].sort().join())
        for (const id of [self, peer]) this.#adapters.get(id)?.tell()
        return inner.peers().includes(peer)
      },
      open: (listener: NetworkAdapterListener) => {
        const tell = () => listener.peersChanged(inner.peers().filter(isLinked))
        this.#adapters.set(self, { tell })
        return inner.open({
          receive: (from, bytes) => listener.receive(from, bytes),
          peersChanged: tell,
        })
      },
    }
  }
}

export async function enter(
  place: PartialMeshNetwork,
  count: number,
  options: Partial<RoomOptions> = {},
): Promise<Guest[]> {
  // Everyone enters in one turn. A link that moved before gossipsub had loaded would count as a departure at one end.
  const keys = await Promise.all(Array.from({ length: count }, () => generateKeyPair()))
  for (const [number, key] of keys.entries()) enterWithKey(place, key, { name: `guest ${number}`, ...options })
  return guests
}

export function enterWithKey(
  place: PartialMeshNetwork,
  privateKey: PrivateKey,
  options: Partial<RoomOptions> = {},
): Guest {
  const self = peerIdOfKey(privateKey)
  const room = new Room({
    adapter: place.adapter(self),
    name: 'guest',
    openGossip: async (listener, topic) => {
      guest.gossips++
      const network = await openGossipNetwork({
        privateKey,
        topic: topic?.name ?? 'large',
        meshDegree: topic?.meshDegree,
        listener: {
          ...listener,
          received: (...message) => {
            guest.onGossip?.(...message)
            listener.received(...message)
          },
        },
      })
      if (topic === undefined) guest.gossip = network
      return network
    },
    ...options,
  })
  const guest: Guest = {
    room: withServices(room),
    broadcasts: [],
    gossips: 0,
  }
  room.on('broadcast', ({ from, message }) => guest.broadcasts.push(`${from} ${message}`))
  guests.push(guest)
  return guest
}
