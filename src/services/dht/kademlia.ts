// Runs the Kademlia protocol over a channel of a room: one node for each member. Members know each other already, so a node
// need not search for them, and the messages of hostile ones are checked before it gets them.

import { MemberList } from '../../engine/core/cluster-members.ts'
import { encode } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Input, Message, Request, Timer } from '../../engine/core/protocol.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import { text } from '../../engine/core/schema.ts'
import { healthyNetwork, networkLatency } from '../../engine/faults/network-conditions.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import { fromBase64Url, toBase64Url } from '../../network/encoding/base64url.ts'
import { decodeOrNull } from '../../network/encoding/schema-codec.ts'
import { randomInteger } from '../../network/identity/random-id.ts'
import { evictable } from '../../network/limits/eviction.ts'
import { RateLimiter } from '../../network/limits/rate-limiter.ts'
import { Throttle } from '../../network/limits/throttle.ts'
import { kademliaDecisions } from '../../protocols/kademlia/decision-functions.ts'
import { type KademliaNode, valuesMax } from '../../protocols/kademlia/protocol.ts'
import { type Contact, closestPeers } from '../../protocols/kademlia/routing-table.ts'
import type { Kademlia } from '../../protocols/kademlia/schemas.ts'
import { idOf } from '../../protocols/shared/distributed-hash-tables/hashed-id.ts'
import type { ValueVersion } from '../../protocols/shared/distributed-hash-tables/versioned-values.ts'
import { type ForwardingResult, LiveHostEnvironment } from '../cluster/hosting/host-environment.ts'
import type { DhtChannel, DhtRoom } from './distributed-hash-table.ts'
import { OpenPut, type StoreMessage } from './open-put.ts'
import { callTimeoutMs, messageSchema, replicationFactor, roomProtocol, valueLifetimeMs } from './room-protocol.ts'

export const dhtKeyBytesMax = 128
export const dhtValueBytesMax = 32_768

/** Tolerated clock difference, enough for a wrong time zone. A version from the far future could never be replaced. */
const clockSkewMsMax = 24 * 3_600_000
/** On members that are not among the closest to the key. A `put` does not find their versions, and wins by its time alone. */
const distantClockSkewMsMax = 60_000
/** Of one member. When another leaves, it may send copies of all its values at once. Others are ignored, as if they were lost. */
export const messageRate = { perSecond: 200, capacity: 2000 } as const
/** Values that one member can store here, of the thousand that a node holds. */
export const valuesPerMemberMax = 100
/** Any member can cause hand-overs, by joining with further ids. */
const handOversPerSecondMax = 20

interface ValueOrigin {
  readonly member: PeerId
  readonly isRepublished: boolean
}

export class RoomKademlia {
  readonly #room: DhtRoom
  readonly #channel: DhtChannel
  readonly #environment: LiveHostEnvironment<Kademlia, KademliaNode>
  #members = new MemberList([])
  /** Kept, as any member can have them searched with each message, and fill the cache of `idOf` with keys. */
  #contacts: readonly Contact[] = []
  /** Who stored each value here first. */
  readonly #storedBy = new Map<string, ValueOrigin>()
  readonly #handedOver = new WeakSet<ValueOrigin>()
  readonly #handOvers = new Throttle<'values', true>(1000, () => this.#handOverValues())
  readonly #openPuts = new Set<OpenPut>()
  readonly #messageRate = new RateLimiter<PeerId>(messageRate)

  constructor(room: DhtRoom, channel: DhtChannel) {
    const { self } = room
    this.#room = room
    this.#channel = channel
    this.#environment = new LiveHostEnvironment(roomProtocol(), immediateDelivery, {
      nowUs: () => Math.round((performance.timeOrigin + performance.now()) * 1000),
      seed: randomInteger(32),
      firstRequestId: 1,
      members: () => this.#members,
      appendToLog: event => this.#recordStoredValues(event),
      forwardMessage: (_, to, message) => this.#send(to, message),
      saveDisk: () => null,
      failed: (_, error) => {
        globalThis.reportError?.(error) // missing in Node 20
        queueMicrotask(() => this.#start())
      },
      callbackFailed: error => globalThis.reportError?.(error),
    })
    this.#start()
    const stopListening = [
      room.on('peer-join', () => this.#membersChanged()),
      room.on('peer-leave', () => this.#membersChanged()),
    ]
    room.onLeave(() => {
      for (const stop of stopListening) stop()
      this.#handOvers.clear()
      this.#environment.removeNode(self)
    })
  }

  /** Returns the other members that have confirmed their copy. */
  async put(key: string, bytes: Uint8Array): Promise<readonly PeerId[]> {
    if (bytes.length > dhtValueBytesMax)
      throw new Error(`value: expected at most ${dhtValueBytesMax} bytes, got ${bytes.length}`)
    const copy = { key: checkedKey(key), value: toBase64Url(bytes) }
    const put = new OpenPut(copy)
    this.#openPuts.add(put)
    await this.#request({ type: 'put', ...copy })
    await put.repliesReceived(callTimeoutMs)
    this.#openPuts.delete(put)
    if (put.holders.length === 0 && this.#room.peers.size > 0) throw new Error(`${key}: no peer stored the value`)
    return put.holders
  }

  async get(key: string): Promise<Uint8Array | null> {
    const outcome = await this.#request({ type: 'get', key: checkedKey(key) })
    if (outcome.type !== 'answered') throw new Error(`${key}: ${outcome.reason}`)
    return outcome.response === null ? null : fromBase64Url(outcome.response as string)
  }

  async closestPeers(key: string): Promise<readonly PeerId[]> {
    return this.#closestMembers(checkedKey(key)).filter(peer => peer !== this.#room.self)
  }

  receive(from: PeerId, bytes: Uint8Array): void {
    if (!this.#messageRate.take(from, 1, performance.now())) return
    const decoded = decodeOrNull(messageSchema, bytes, 'message')
    const message = decoded && this.#checkMessage(from, decoded)
    if (message === null) return // as if it was lost: its sender is not asked again
    if (message.type === 'storeReply') for (const put of this.#openPuts) put.handleReply(from, message)
    this.#environment.deliverMessage(from, this.#room.self, message, 0)
  }

  /** Without peers at first, or it would search for those that it is about to learn of. */
  #start(): void {
    this.#members = new MemberList([this.#room.self])
    this.#storedBy.clear()
    this.#environment.startNode(this.#room.self, undefined, null)
    this.#membersChanged()
  }

  #request(request: Request<Kademlia>): Promise<Outcome> {
    return new Promise(resolve => this.#environment.request(this.#room.self, request, resolve, null))
  }

  #send(to: PeerId, message: Message<Kademlia>): ForwardingResult {
    if (!this.#room.peers.has(to)) return 'gone'
    if (message.type === 'store') for (const put of this.#openPuts) put.handleStore(to, message)
    void this.#channel.send(to, encode(messageSchema, message))
    return 'sent'
  }

  #membersChanged(): void {
    this.#members = new MemberList([this.#room.self, ...this.#room.peers.keys()])
    this.#contacts = this.#members.all.map(peer => ({ peer, id: idOf(peer), failures: 0 }))
    this.#environment.sendPeersToNodes(0)
    if (this.#storedBy.size > 0) this.#handOvers.receive('values', true)
  }

  /** Lookups end at the closest members. A page that is no longer among them republishes the value ahead of time, once. */
  #handOverValues(): void {
    const due = [...this.#storedBy].filter(
      ([key, origin]) => !this.#handedOver.has(origin) && !this.#closestMembers(key).includes(this.#room.self),
    )
    for (const [key, origin] of due.slice(0, handOversPerSecondMax)) {
      this.#handedOver.add(origin)
      this.#fireTimer({ type: 'republish', key })
    }
    if (due.length > handOversPerSecondMax) this.#handOvers.receive('values', true)
  }

  #fireTimer(timer: Timer<Kademlia>): void {
    this.#environment.hosts.get(this.#room.self)!.receive({ type: 'timer', timer }, null)
  }

  /** Returns what the node may learn from a member that may lie, or null. */
  #checkMessage(from: PeerId, message: Message<Kademlia>): Message<Kademlia> | null {
    // A lookup would wait for each invented peer.
    const membersIn = (peers: readonly PeerId[]) => peers.filter(peer => this.#members.indexOf(peer) >= 0)
    switch (message.type) {
      case 'store':
        if (!this.#mayStore(message.key, message.version) || !this.#makePlaceFor(from, message)) return null
        return { ...message, lifetimeMs: Math.min(message.lifetimeMs, valueLifetimeMs) }
      case 'findNodeReply':
        return { ...message, response: membersIn(message.response) }
      case 'findValueReply': {
        const { copy, closestPeers } = message.response
        if (copy !== null && !isAcceptable(copy)) return null
        return { ...message, response: { copy, closestPeers: membersIn(closestPeers) } }
      }
      default:
        return message
    }
  }

  #mayStore(key: string, version: ValueVersion): boolean {
    const isAhead = version.sequence > Date.now() + distantClockSkewMsMax
    return isAcceptable(version) && (!isAhead || this.#closestMembers(key).includes(this.#room.self))
  }

  #closestMembers(key: string): readonly PeerId[] {
    return closestPeers(this.#contacts, idOf(key), replicationFactor, kademliaDecisions)
  }

  /**
   * One person can be many members: a value for which there is no place replaces one of the member that has stored the most.
   * Others choose what a member republishes, so those values are replaced first, and make place for its own.
   */
  #makePlaceFor(from: PeerId, store: StoreMessage): boolean {
    if (this.#storedBy.has(store.key)) return true
    const stored = [...this.#storedBy].map(([key, origin]) => ({ key, ...origin }))
    const ofSender = stored.filter(({ member }) => member === from)
    const isBelowQuota = ofSender.length < valuesPerMemberMax
    if (isBelowQuota && stored.length < valuesMax) return true
    const ofOthers = isBelowQuota ? evictable(stored, ({ member }) => member, from) : []
    const candidates = ofOthers.length > 0 || isRepublished(store) ? ofOthers : ofSender
    const replaced = candidates.findLast(value => value.isRepublished) ?? ofOthers[0]
    if (replaced === undefined) return false
    this.#fireTimer({ type: 'expire', key: replaced.key })
    return true
  }

  #recordStoredValues(event: TraceEvent<Kademlia>): void {
    if (event.type !== 'step') return
    const { input, effects } = event
    for (const effect of effects) {
      if (effect.type !== 'emit') continue
      if (effect.event.type === 'expired') this.#storedBy.delete(effect.event.key)
      if (effect.event.type === 'stored') this.#storedBy.set(effect.event.key, this.#originOf(input))
    }
  }

  /** A value of this page is stored in the step that ends its lookup, which is mostly a reply. */
  #originOf(input: Input<Kademlia>): ValueOrigin {
    return input.type === 'message' && input.message.type === 'store'
      ? { member: input.from, isRepublished: isRepublished(input.message) }
      : { member: this.#room.self, isRepublished: false }
  }
}

/** The room's connections add their own delays. */
const immediateDelivery = { ...healthyNetwork, ...networkLatency(0, 0) }

const isRepublished = ({ lifetimeMs }: StoreMessage): boolean => lifetimeMs < valueLifetimeMs

const isAcceptable = ({ value, sequence }: ValueVersion): boolean =>
  /^[\w-]*$/.test(value) && sequence <= Date.now() + clockSkewMsMax

function checkedKey(key: string): string {
  const { length } = new TextEncoder().encode(key)
  if (length > 0 && length <= dhtKeyBytesMax) return text.check(key, 'key')
  throw new Error(`key: expected 1 to ${dhtKeyBytesMax} bytes, got ${length}`)
}
