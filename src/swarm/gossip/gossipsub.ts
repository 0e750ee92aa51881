// Gossipsub over the connections of a room: members forward broadcasts, signed by their authors. The libp2p connections
// and streams that gossipsub expects are emulated by room messages, so the room's encryption applies, and a member can
// change its route at any time.

import {
  type GossipSub,
  type GossipSubComponents,
  gossipsub,
  type Message,
  StrictSign,
  TopicValidatorResult,
} from '@chainsafe/libp2p-gossipsub'
import { createTopicScoreParams } from '@chainsafe/libp2p-gossipsub/score'
import { publicKeyFromProtobuf } from '@libp2p/crypto/keys'
import type { Connection, PrivateKey, Startable, StreamHandler, Topology } from '@libp2p/interface'
import { peerIdFromPrivateKey, peerIdFromPublicKey, peerIdFromString } from '@libp2p/peer-id'
import { multiaddr } from '@multiformats/multiaddr'
import { assert } from '../../core/assert.ts'
import { toHex } from '../../core/bytes.ts'
import { type PeerId, peerId } from '../../core/ids.ts'
import { peerUnsentBytesMax } from '../connections/peer-stream.ts'
import { noopLogger } from '../libp2p/noop-logger.ts'
import { StreamAdapter } from '../libp2p/stream-adapter.ts'
import { streamChunkBytesMax } from '../messaging/messages.ts'
import { adapterMessageBytesMax } from '../network-adapters/network-adapter.ts'
import { WriteCoalescer } from './write-coalescer.ts'

/** Part of the byte stream that one member's gossipsub writes to another's. The first chunk opens the stream. */
export interface GossipChunk {
  readonly isFirst: boolean
  readonly bytes: Uint8Array
}

export interface GossipListener {
  /** A returned promise asks to wait before more is sent to this member. */
  send(to: PeerId, chunk: GossipChunk): Promise<void> | undefined
  /** Messages of other authors are dropped before their signature is verified. */
  hasMet(author: PeerId): boolean
  /** Whether the message is forwarded. Its signature has been verified. */
  shouldForward(author: PeerId, bytes: Uint8Array): boolean
  received(author: PeerId, bytes: Uint8Array, copies: BroadcastCopies): void
}

/** The neighbours that sent one broadcast to this peer. */
export interface BroadcastCopies {
  readonly firstFrom: PeerId
  /** Those that sent it again. Grows while further copies arrive. */
  readonly duplicatesFrom: ReadonlySet<PeerId>
}

/** The broadcasts of a large room, as one member takes part in them. */
export interface GossipNetwork {
  /** A member is connected; called again when its previous streams are lost. */
  connected(peer: PeerId): void
  disconnected(peer: PeerId): void
  receive(from: PeerId, chunk: GossipChunk): void
  /** Resolves when the slowest of the next hops can take more. */
  publish(bytes: Uint8Array): Promise<void>
  /** Subscribers to which this peer forwards what it receives. */
  meshNeighbours(): ReadonlySet<PeerId>
  /** Connected members that are subscribed to the topic. */
  subscribers(): ReadonlySet<PeerId>
  close(): Promise<void>
}

export interface GossipNetworkOptions {
  readonly privateKey: PrivateKey
  /** Unique per room. */
  readonly topic: string
  readonly listener: GossipListener
}

/**
 * Mesh degree: four of the eight connections. Each message arrives about four times; a missed one is requested within a
 * second.
 */
const mesh = { D: 4, Dlo: 3, Dhi: 5, Dscore: 2, Dout: 1 } as const

/** A neighbour that passes on invalid signatures is ignored from the next second on, until ten seconds after the last one. */
const topicScore = createTopicScoreParams({
  timeInMeshWeight: 0,
  firstMessageDeliveriesWeight: 0,
  meshMessageDeliveriesWeight: 0,
  meshFailurePenaltyWeight: 0,
  invalidMessageDeliveriesDecay: 0.9,
})

/** Parts of gossipsub that its interface leaves out. The peer score records who sent a message again. */
type Gossipsub = GossipSub &
  Startable & {
    getMeshPeers(topic: string): PeerId[]
    readonly score: {
      readonly deliveryRecords: { ensureRecord(messageId: string): { readonly peers: ReadonlySet<PeerId> } }
    }
  }

export async function openGossipNetwork(options: GossipNetworkOptions): Promise<GossipNetwork> {
  const gossip = new GossipsubNetwork(options)
  await gossip.start()
  return gossip
}

class GossipsubNetwork implements GossipNetwork {
  readonly #topic: string
  readonly #listener: GossipListener
  readonly #registrar = new GossipsubRegistrar()
  readonly #connections = new Map<PeerId, GossipConnection>()
  readonly #gossipsub: Gossipsub

  constructor({ privateKey, topic, listener }: GossipNetworkOptions) {
    this.#topic = topic
    this.#listener = listener
    this.#gossipsub = gossipsub({
      globalSignaturePolicy: StrictSign,
      fallbackToFloodsub: false,
      allowPublishToZeroTopicPeers: true,
      allowedTopics: [topic],
      tagMeshPeers: false,
      ...mesh,
      maxInboundDataLength: 2 * adapterMessageBytesMax,
      // A whole class may share one IP address; the room's own limits disconnect peers that flood.
      scoreParams: { IPColocationFactorWeight: 0, behaviourPenaltyWeight: 0, topics: { [topic]: topicScore } },
      // One message of each neighbour at a time: the rest of a flood waits, until the neighbour is ignored.
      awaitRpcHandler: true,
      awaitRpcMessageHandler: true,
      // Signature in the id: a copy of a verified message is recognised without verifying it again.
      fastMsgIdFn: ({ from = noBytes, seqno = noBytes, signature = noBytes }) => {
        if (!listener.hasMet(peerIdOfMultihash(from))) throw new Error('unknown author') // gossipsub drops the message
        return [from, seqno, signature].map(toHex).join()
      },
    })({
      privateKey,
      peerId: peerIdFromPrivateKey(privateKey),
      logger: noopLogger,
      registrar: this.#registrar,
      // Gossipsub asks it only to dial peers, which the room does itself.
      connectionManager: {
        openConnection: async () => await Promise.reject(new Error('a room chooses its connections')),
      },
      peerStore: { consumePeerRecord: async () => false },
    } as unknown as GossipSubComponents) as Gossipsub // declares whole services, uses only these parts
  }

  async start(): Promise<void> {
    const { topicValidators } = this.#gossipsub
    topicValidators.set(this.#topic, (_, message) => {
      const shouldForward = this.#listener.shouldForward(authorOf(message), message.data)
      return shouldForward ? TopicValidatorResult.Accept : TopicValidatorResult.Ignore
    })
    this.#gossipsub.addEventListener('gossipsub:message', ({ detail: { msg, msgId, propagationSource } }) =>
      this.#listener.received(authorOf(msg), msg.data, {
        firstFrom: peerId(propagationSource.toString()),
        duplicatesFrom: this.#gossipsub.score.deliveryRecords.ensureRecord(msgId).peers,
      }),
    )
    await this.#gossipsub.start()
    this.#gossipsub.subscribe(this.#topic)
  }

  async close(): Promise<void> {
    for (const peer of [...this.#connections.keys()]) this.disconnected(peer)
    await this.#gossipsub.stop()
  }

  connected(peer: PeerId): void {
    this.disconnected(peer)
    const gossipConnection = new GossipConnection(peer, chunk => this.#listener.send(peer, chunk))
    this.#connections.set(peer, gossipConnection)
    this.#registrar.topology?.onConnect?.(gossipConnection.remotePeer, gossipConnection.connection)
  }

  disconnected(peer: PeerId): void {
    const gossipConnection = this.#connections.get(peer)
    if (gossipConnection === undefined) return
    this.#connections.delete(peer)
    gossipConnection.writes.clear() // they would corrupt the next stream
    this.#registrar.topology?.onDisconnect?.(gossipConnection.remotePeer)
  }

  receive(from: PeerId, { isFirst, bytes }: GossipChunk): void {
    const gossipConnection = this.#connections.get(from)
    if (gossipConnection === undefined) return // its connection was lost meanwhile
    if (isFirst) void this.#registrar.handler?.(gossipConnection.openInboundStream(), gossipConnection.connection)
    else gossipConnection.receive(bytes)
  }

  async publish(bytes: Uint8Array): Promise<void> {
    await this.#gossipsub.publish(this.#topic, bytes)
    await Promise.all([...this.#connections.values()].map(gossipConnection => gossipConnection.drained))
  }

  meshNeighbours(): ReadonlySet<PeerId> {
    return new Set(this.#gossipsub.getMeshPeers(this.#topic))
  }

  subscribers(): ReadonlySet<PeerId> {
    return new Set(this.#gossipsub.getSubscribers(this.#topic).map(peer => peerId(peer.toString())))
  }
}

/**
 * Registrar stub: stores the handler and topology that gossipsub registers, which are the same for each protocol
 * version.
 */
class GossipsubRegistrar {
  handler: StreamHandler | null = null
  topology: Topology | null = null

  async handle(_protocol: string, handler: StreamHandler): Promise<void> {
    this.handler = handler
  }

  async unhandle(): Promise<void> {
    this.handler = null
  }

  async register(protocol: string, topology: Topology): Promise<string> {
    this.topology = topology
    return protocol
  }

  unregister(): void {
    this.topology = null
  }
}

/** Emulated connection to one member: an outbound and an inbound stream. */
class GossipConnection {
  readonly remotePeer
  readonly connection: Connection
  readonly writes = new WriteCoalescer(bytes => this.#sendAndTrackDrain({ isFirst: false, bytes }))
  readonly #sendChunk: (chunk: GossipChunk) => Promise<void> | undefined
  #inboundStream: StreamAdapter | null = null
  /** Pending backpressure of the member. */
  drained: Promise<void> | undefined

  constructor(peer: PeerId, sendChunk: (chunk: GossipChunk) => Promise<void> | undefined) {
    this.#sendChunk = sendChunk
    this.remotePeer = peerIdFromString(peer)
    this.connection = {
      remotePeer: this.remotePeer,
      remoteAddr: multiaddr(`/memory/room/p2p/${peer}`),
      direction: 'outbound',
      status: 'open',
      newStream: async (protocols: string | string[]) => {
        const [protocol] = [protocols].flat()
        assert(protocol !== undefined, 'gossipsub names its protocol')
        this.writes.clear()
        this.#sendAndTrackDrain({ isFirst: true, bytes: noBytes })
        return gossipStream(protocol, bytes => this.writes.write(bytes))
      },
    } as unknown as Connection // the part of a connection that gossipsub uses
  }

  /** The member opened a stream, or opened it again. */
  openInboundStream(): StreamAdapter {
    this.#inboundStream = gossipStream('gossip', () => {})
    return this.#inboundStream
  }

  receive(bytes: Uint8Array): void {
    if (this.#inboundStream?.readStatus === 'readable' || this.#inboundStream?.readStatus === 'paused')
      this.#inboundStream.onData(bytes)
  }

  #sendAndTrackDrain(chunk: GossipChunk): void {
    this.drained = this.#sendChunk(chunk)
  }
}

const gossipStream = (protocol: string, write: (bytes: Uint8Array) => void): StreamAdapter =>
  new StreamAdapter({ protocol, write, maxMessageSize: streamChunkBytesMax, maxReadBufferLength: peerUnsentBytesMax })

/** Each message arrives several times, and encoding an id takes a sixth of the time of verifying a signature. */
const peerIdsByMultihash = new Map<string, PeerId>()
const cachedPeerIdsMax = 1024

/** The multihash of an Ed25519 peer is its public key after two bytes. */
function peerIdOfMultihash(bytes: Uint8Array): PeerId {
  const key = toHex(bytes)
  const cached = peerIdsByMultihash.get(key)
  if (cached !== undefined) return cached
  const id = peerId(peerIdFromPublicKey(publicKeyFromProtobuf(bytes.subarray(2))).toString())
  if (peerIdsByMultihash.size === cachedPeerIdsMax) peerIdsByMultihash.clear()
  peerIdsByMultihash.set(key, id)
  return id
}

function authorOf(message: Message): PeerId {
  assert(message.type === 'signed', 'gossipsub messages are signed')
  return peerId(message.from.toString())
}

const noBytes = new Uint8Array(0)
