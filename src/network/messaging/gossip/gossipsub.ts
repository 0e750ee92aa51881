// Gossipsub for large rooms: members forward each other's signed broadcasts. Its RPCs travel as room messages rather than
// on libp2p streams, so they are encrypted and budgeted like any other message, and they survive a change of route.

import { type Message, StrictSign, TopicValidatorResult } from '@chainsafe/libp2p-gossipsub'
import { RPC } from '@chainsafe/libp2p-gossipsub/message'
import { publicKeyFromProtobuf } from '@libp2p/crypto/keys'
import type { PeerId as Libp2pPeerId, PrivateKey } from '@libp2p/interface'
import { peerIdFromPublicKey, peerIdFromString } from '@libp2p/peer-id'
import { sha256 } from '@noble/hashes/sha2.js'
import { assert } from '../../../engine/core/assert.ts'
import { toHex, utf8Encode } from '../../../engine/core/bytes.ts'
import { FifoQueue } from '../../../engine/core/fifo-queue.ts'
import { type PeerId, peerId } from '../../../engine/core/ids.ts'
import { record, text } from '../../../engine/core/schema.ts'
import { isSignedBy, peerIdOfKey } from '../../base/identity/ed25519-key-pair.ts'
import { signedFormat } from '../../base/identity/signed-format.ts'
import { arrayOverheadBytes } from '../../base/limits/array-overhead.ts'
import { TimeSlice } from '../../base/limits/time-slice.ts'
import { DetachedGossipsub } from '../../transport/libp2p/internals/detached-gossipsub.ts'
import { type Announcement, announcement, gossipRpcBytesMax } from '../messages.ts'
import { FailureDetector, type FailureDetectorOptions } from './failure-detector.ts'
import { OutboundLink } from './outbound-link.ts'

export interface GossipBatch {
  /** Opens gossip on a connection, and asks the neighbor to repeat its subscription, which we may have missed while loading. */
  readonly isFirst: boolean
  readonly rpcs: readonly Uint8Array[]
}

export interface GossipListener {
  /** If it returns a promise, the caller should wait before sending more to this member. */
  send(to: PeerId, batch: GossipBatch): Promise<void> | undefined
  /** Messages from unknown authors are dropped before their signature is verified. */
  hasMet(author: PeerId): boolean
  /** Decides whether a verified message is delivered and forwarded. */
  shouldForward(author: PeerId, bytes: Uint8Array): boolean
  /** Decides whether one neighbor goes without a message. */
  shouldSkip?(to: PeerId, bytes: Uint8Array): boolean
  received(author: PeerId, bytes: Uint8Array, copies: BroadcastCopies): void
  /** The mesh or the duplicates of a message may have changed. */
  changed?(): void
}

/** The neighbors that sent us one broadcast. */
export interface BroadcastCopies {
  readonly firstFrom: PeerId
  /** Keeps growing as more copies arrive. */
  readonly duplicatesFrom: ReadonlySet<PeerId>
}

export interface GossipNetwork {
  /** Call this again when the member has lost its connection state. */
  connected(peer: PeerId): void
  disconnected(peer: PeerId): void
  receive(from: PeerId, batch: GossipBatch): void
  /** If RPCs from this neighbor await verification, resolves once they have been handled. */
  backlogOf(peer: PeerId): Promise<void> | undefined
  /** Resolves when the slowest next hop can take more. */
  publish(bytes: Uint8Array): Promise<void>
  /** The subscribers to which we forward what we receive. */
  meshNeighbors(): ReadonlySet<PeerId>
  /** The connected members that take part in gossip. */
  subscribers(): ReadonlySet<PeerId>
  /** Starts tracking the room's members. It is here because it needs the key, and is loaded along with gossipsub. */
  trackMembers(options: FailureDetectorOptions): FailureDetector
  close(): Promise<void>
}

export interface GossipNetworkOptions {
  readonly privateKey: PrivateKey
  /** Unique per room. */
  readonly topic: string
  readonly listener: GossipListener
  /** Gossipsub's D, for a topic whose own messages should also follow the mesh. By default, they go to every neighbor. */
  readonly meshDegree?: number | undefined
}

/** Four of the eight connections form the mesh. Each message arrives about four times, and a missed one is requested within a second. */
const mesh = { D: 4, Dlo: 3, Dhi: 5, Dscore: 2, Dout: 1 } as const
const meshOfDegree = (D: number) => ({ D, Dlo: D, Dhi: 2 * D, Dscore: 0, Dout: 0, floodPublish: false })

/**
 * What may wait for verification from one neighbor. The excess is dropped rather than blamed on the neighbor, which may
 * only be forwarding someone else's flood.
 */
export const unverifiedBytesMax = 16_777_216

const encodeStatement = signedFormat('announcement', record({ topic: text, announcement }))

export async function openGossipNetwork(options: GossipNetworkOptions): Promise<GossipNetwork> {
  const gossip = new GossipsubNetwork(options)
  await gossip.start()
  return gossip
}

class GossipsubNetwork implements GossipNetwork {
  readonly #self: PeerId
  readonly #privateKey: PrivateKey
  readonly #topic: string
  readonly #listener: GossipListener
  readonly #neighbors = new Map<PeerId, { readonly id: Libp2pPeerId; readonly link: OutboundLink }>()
  /** A queue exists while it is being read. It outlives its connection, because it may hold a member's last broadcasts. */
  readonly #unverified = new Map<
    PeerId,
    { readonly rpcs: FifoQueue<Uint8Array>; bytes: number; read?: Promise<void> }
  >()
  readonly #timeSlice = new TimeSlice()
  readonly #detached: DetachedGossipsub
  readonly #gossipsub: DetachedGossipsub['service']
  #isClosed = false

  constructor({ privateKey, topic, listener, meshDegree }: GossipNetworkOptions) {
    this.#self = peerIdOfKey(privateKey)
    this.#privateKey = privateKey
    // Every message repeats the topic. With a short one, the largest broadcast still fits into one room message.
    this.#topic = toHex(sha256(utf8Encode(topic)).subarray(0, 16))
    this.#listener = listener
    this.#detached = new DetachedGossipsub(privateKey, {
      globalSignaturePolicy: StrictSign,
      fallbackToFloodsub: false,
      allowPublishToZeroTopicPeers: true,
      allowedTopics: [this.#topic],
      tagMeshPeers: false,
      ...(meshDegree === undefined ? mesh : meshOfDegree(meshDegree)),
      idontwantMinDataSize: 16_384,
      // The room's budget takes the place of peer scoring.
      scoreParams: { IPColocationFactorWeight: 0, behaviourPenaltyWeight: 0 },
      awaitRpcMessageHandler: true,
      // With the signature in the ID, a copy of a verified message is recognized without verifying it again.
      fastMsgIdFn: ({ from = noBytes, seqno = noBytes, signature = noBytes }) => {
        if (!listener.hasMet(peerIdOfMultihash(from))) throw new Error('unknown author') // Gossipsub drops the message.
        return [from, seqno, signature].map(toHex).join()
      },
    })
    // In a small room, everyone would graft the first subscribers and turn them into hubs. Heartbeats graft at random.
    // No option separates the two, because both fill the mesh when it is below `Dlo`.
    if (meshDegree !== undefined) this.#detached.graftOnlyInHeartbeats()
    this.#gossipsub = this.#detached.service
  }

  async start(): Promise<void> {
    this.#gossipsub.topicValidators.set(this.#topic, (_, message) =>
      this.#listener.shouldForward(authorOf(message), message.data)
        ? TopicValidatorResult.Accept
        : TopicValidatorResult.Ignore,
    )
    this.#gossipsub.addEventListener('gossipsub:message', ({ detail: { msg, msgId, propagationSource } }) =>
      this.#listener.received(authorOf(msg), msg.data, {
        firstFrom: peerId(propagationSource.toString()),
        duplicatesFrom: this.#detached.duplicatesOf(msgId),
      }),
    )
    this.#gossipsub.addEventListener('gossipsub:heartbeat', () => this.#listener.changed?.())
    await this.#gossipsub.start()
    this.#gossipsub.subscribe(this.#topic)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    for (const [peer, { link }] of this.#neighbors) {
      link.flush()
      this.disconnected(peer)
    }
    await this.#gossipsub.stop()
  }

  connected(peer: PeerId): void {
    this.disconnected(peer)
    const id = peerIdFromString(peer)
    const link = new OutboundLink(rpcs => this.#listener.send(peer, { isFirst: false, rpcs }))
    this.#neighbors.set(peer, { id, link })
    this.#detached.connect(id, rpc => this.#sendRpc(peer, rpc))
  }

  disconnected(peer: PeerId): void {
    const neighbor = this.#neighbors.get(peer)
    if (neighbor === undefined) return
    this.#neighbors.delete(peer)
    neighbor.link.close()
    this.#detached.disconnect(neighbor.id)
  }

  receive(from: PeerId, { isFirst, rpcs }: GossipBatch): void {
    const neighbor = this.#neighbors.get(from)
    if (neighbor === undefined) return
    if (isFirst) this.#sendSubscription(from, false)
    const queue = this.#unverified.get(from) ?? { rpcs: new FifoQueue<Uint8Array>(), bytes: 0 }
    for (const rpc of rpcs) {
      if (queue.bytes > unverifiedBytesMax) break
      queue.rpcs.push(rpc)
      queue.bytes += rpc.length + arrayOverheadBytes
    }
    if (this.#unverified.has(from)) return
    this.#unverified.set(from, queue)
    queue.read = this.#readQueue(from, neighbor.id)
  }

  backlogOf(peer: PeerId): Promise<void> | undefined {
    return this.#unverified.get(peer)?.read
  }

  async publish(bytes: Uint8Array): Promise<void> {
    await this.#gossipsub.publish(this.#topic, bytes)
    await Promise.all([...this.#neighbors.values()].map(({ link }) => link.drained))
  }

  meshNeighbors(): ReadonlySet<PeerId> {
    return new Set(this.#detached.meshOf(this.#topic))
  }

  subscribers(): ReadonlySet<PeerId> {
    return new Set(this.#gossipsub.getSubscribers(this.#topic).map(peer => peerId(peer.toString())))
  }

  trackMembers(options: FailureDetectorOptions): FailureDetector {
    const statementOf = (announcement: Announcement) => encodeStatement({ topic: this.#topic, announcement })
    return new FailureDetector(options, {
      sign: own => this.#privateKey.sign(statementOf(own)),
      verify: (received, signature) => isSignedBy(received.member, statementOf(received), signature),
    })
  }

  /** Verifies one message per neighbor at a time. Pages without Web Crypto do that in JavaScript, which takes milliseconds. */
  async #readQueue(from: PeerId, id: Libp2pPeerId): Promise<void> {
    const queue = this.#unverified.get(from)!
    for (let rpc = queue.rpcs.shift(); rpc !== undefined && !this.#isClosed; rpc = queue.rpcs.shift()) {
      queue.bytes -= rpc.length + arrayOverheadBytes
      const startMs = performance.now()
      await this.#handleRpc(from, id, rpc).catch(() => {}) // It was malformed.
      this.#listener.changed?.()
      this.#timeSlice.spend(performance.now() - startMs)
      await this.#timeSlice.pause
    }
    this.#unverified.delete(from)
  }

  async #handleRpc(from: PeerId, id: Libp2pPeerId, bytes: Uint8Array): Promise<void> {
    const rpc = RPC.decode(bytes, { limits: { messages: 1, subscriptions: 1 } })
    // Gossipsub would keep a neighbor that has left as a subscriber, and in its mesh.
    if (rpc.messages.length === 0 && !this.#neighbors.has(from)) return
    const messages = rpc.messages.map(withoutKey)
    await this.#detached.receive(id, messages.length > 0 ? { subscriptions: [], messages } : rpc)
  }

  #sendSubscription(to: PeerId, isFirst: boolean): void {
    const rpc = RPC.encode({ subscriptions: [{ subscribe: true, topic: this.#topic }], messages: [] })
    void this.#listener.send(to, { isFirst, rpcs: [rpc] })
  }

  /**
   * Sends each message in an RPC of its own. Only our own messages are sent over a full link, because their sender can
   * wait. Returns false if the neighbor has left.
   */
  #sendRpc(to: PeerId, { subscriptions, messages, control }: RPC): boolean {
    const link = this.#neighbors.get(to)?.link
    if (link === undefined) return false
    const write = (rpc: Partial<RPC>, isOwn: boolean) => {
      const bytes = RPC.encode(rpc)
      if (bytes.length <= gossipRpcBytesMax && (isOwn || link.hasRoomFor(bytes))) link.write(bytes)
    }
    if (subscriptions.length > 0) this.#sendSubscription(to, true) // Gossipsub sends it once, on a new stream.
    for (const message of messages.filter(({ data = noBytes }) => !this.#listener.shouldSkip?.(to, data)))
      write({ messages: [withoutKey(message)] }, peerIdOfMultihash(message.from!) === this.#self)
    if (control !== undefined) write({ control }, false)
    return true
  }
}

/** An Ed25519 peer ID already contains the key. The signature does not cover this field, so a forwarder could pad it. */
const withoutKey = ({ key: _, ...message }: RPC.Message): RPC.Message => message

function authorOf(message: Message): PeerId {
  assert(message.type === 'signed', 'gossipsub messages are signed')
  return peerId(message.from.toString())
}

const noBytes = new Uint8Array(0)

/** Each message arrives several times, and encoding an ID takes a sixth as long as verifying a signature. */
const peerIdsByMultihash = new Map<string, PeerId>()
const cachedPeerIdsMax = 1024
/** Any other encoding of a key would give its owner a second ID, and parsing an RSA key can take seconds. */
const ed25519Multihash = /^002408011220.{64}$/

/**
 * Reads a message's author, before its signature is verified. An Ed25519 peer's multihash is a two-byte prefix followed
 * by its public key.
 */
export function peerIdOfMultihash(bytes: Uint8Array): PeerId {
  const key = toHex(bytes)
  const cached = peerIdsByMultihash.get(key)
  if (cached !== undefined) return cached
  if (!ed25519Multihash.test(key)) throw new Error('author: expected an Ed25519 key')
  const author = peerIdFromPublicKey(publicKeyFromProtobuf(bytes.subarray(2)))
  const id = peerId(author.toString())
  if (peerIdsByMultihash.size === cachedPeerIdsMax) peerIdsByMultihash.clear()
  peerIdsByMultihash.set(key, id)
  return id
}
