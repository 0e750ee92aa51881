// Gossipsub without a libp2p node. The caller says who its neighbors are, and carries its RPCs.

import { type GossipSub, type GossipSubComponents, type GossipsubOpts, gossipsub } from '@chainsafe/libp2p-gossipsub'
import { RPC } from '@chainsafe/libp2p-gossipsub/message'
import type { Connection, PeerId as Libp2pPeerId, PrivateKey, Startable, Topology } from '@libp2p/interface'
import { peerIdFromPrivateKey } from '@libp2p/peer-id'
import { multiaddr } from '@multiformats/multiaddr'
import type { Uint8ArrayList } from 'uint8arraylist'
import type { PeerId } from '../../../../engine/core/ids.ts'
import { noopLogger } from '../noop-logger.ts'

/** The members of gossipsub's class that its exported interface leaves out. */
interface HiddenMembers {
  graftOnSubscribe(peer: PeerId, topic: string): boolean
  getMeshPeers(topic: string): PeerId[]
  handleReceivedRpc(from: Libp2pPeerId, rpc: RPC): Promise<void>
  readonly score: {
    readonly deliveryRecords: { ensureRecord(messageId: string): { readonly peers: ReadonlySet<PeerId> } }
  }
}

export class DetachedGossipsub {
  readonly service: GossipSub & Startable
  readonly #hidden: HiddenMembers
  /** How gossipsub learns of connections. It registers this when it starts. */
  #topology: Topology | undefined

  constructor(privateKey: PrivateKey, options: Partial<GossipsubOpts>) {
    const ignore = async () => {}
    const register = async (_protocol: string, topology: Topology) => void (this.#topology = topology)
    const service = gossipsub(options)({
      privateKey,
      peerId: peerIdFromPrivateKey(privateKey),
      logger: noopLogger,
      registrar: { handle: ignore, unhandle: ignore, register, unregister: ignore },
      connectionManager: { openConnection: () => Promise.reject(new Error('a room chooses its connections')) },
      peerStore: { consumePeerRecord: async () => false },
    } as unknown as GossipSubComponents) as GossipSub & Startable & HiddenMembers
    this.service = service
    this.#hidden = service
  }

  graftOnlyInHeartbeats(): void {
    this.#hidden.graftOnSubscribe = () => false
  }

  /** `send` returns false if the neighbor has left. */
  connect(neighbor: Libp2pPeerId, send: (rpc: RPC) => boolean): void {
    void this.#topology?.onConnect?.(neighbor, virtualConnection(send))
  }

  disconnect(neighbor: Libp2pPeerId): void {
    void this.#topology?.onDisconnect?.(neighbor)
  }

  /** Unlike an inbound stream, this tells the caller when an RPC has been verified, so it can bound and pace the backlog. */
  receive(from: Libp2pPeerId, rpc: RPC): Promise<void> {
    return this.#hidden.handleReceivedRpc(from, rpc)
  }

  meshOf(topic: string): PeerId[] {
    return this.#hidden.getMeshPeers(topic)
  }

  /** The set keeps growing as more copies of the message arrive. */
  duplicatesOf(messageId: string): ReadonlySet<PeerId> {
    return this.#hidden.score.deliveryRecords.ensureRecord(messageId).peers
  }
}

/** Stands in for the connection on which gossipsub opens its outbound stream. It implements only what gossipsub uses. */
function virtualConnection(send: (rpc: RPC) => boolean): Connection {
  const newStream = async ([protocol]: readonly string[]) => {
    const stream = Object.assign(new EventTarget(), {
      protocol,
      /** Gossipsub writes one length-prefixed RPC at a time. */
      send(data: Uint8ArrayList) {
        const bytes = data.subarray()
        const prefixLength = bytes.findIndex(byte => byte < 0x80) + 1
        if (!send(RPC.decode(bytes.subarray(prefixLength)))) stream.dispatchEvent(new Event('close'))
      },
      async close() {},
    })
    return stream
  }
  const remoteAddr = multiaddr('/memory/room')
  return { status: 'open', direction: 'outbound', remoteAddr, newStream } as unknown as Connection
}
