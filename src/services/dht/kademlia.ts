// Runs this member's Kademlia node over a room channel. The room already knows its members, so the node does not have to
// discover them.

import { MemberList } from '../../engine/core/cluster-members.ts'
import { encode } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Message, Request } from '../../engine/core/protocol.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import { text } from '../../engine/core/schema.ts'
import { healthyNetwork, networkLatency } from '../../engine/faults/network-conditions.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import { fromBase64Url, toBase64Url } from '../../network/encoding/base64url.ts'
import { decodeOrNull } from '../../network/encoding/schema-codec.ts'
import { randomInteger } from '../../network/identity/random-id.ts'
import { Throttle } from '../../network/limits/throttle.ts'
import { kademliaDecisions } from '../../protocols/kademlia/decision-functions.ts'
import type { KademliaNode } from '../../protocols/kademlia/protocol.ts'
import { type Contact, closestPeers } from '../../protocols/kademlia/routing-table.ts'
import type { Kademlia } from '../../protocols/kademlia/schemas.ts'
import { idOf } from '../../protocols/shared/distributed-hash-tables/hashed-id.ts'
import type { ValueVersion } from '../../protocols/shared/distributed-hash-tables/versioned-values.ts'
import { type ForwardingResult, LiveHostEnvironment } from '../cluster/hosting/host-environment.ts'
import type { DhtChannel, DhtRoom } from './distributed-hash-table.ts'
import { OpenPut } from './open-put.ts'
import { callTimeoutMs, messageSchema, replicationFactor, roomProtocol, valueLifetimeMs } from './room-protocol.ts'

export const dhtKeyBytesMax = 128
export const dhtValueBytesMax = 32_768

/** Allows for a wrong time zone. A version from further in the future could never be replaced. */
const clockSkewMsMax = 24 * 3_600_000
/** Spreads out the lookups when many members join at once. */
const handOversPerSecondMax = 20

export class RoomKademlia {
  readonly #room: DhtRoom
  readonly #channel: DhtChannel
  readonly #environment: LiveHostEnvironment<Kademlia, KademliaNode>
  #members = new MemberList([])
  #contacts: readonly Contact[] = []
  /** The stored keys that this node has not yet handed over to closer members. */
  readonly #heldKeys = new Set<string>()
  readonly #handOvers = new Throttle<'values', true>(1000, () => this.#handOverValues())
  readonly #openPuts = new Set<OpenPut>()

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

  /** Resolves with the other members that confirmed their copy. */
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
    const decoded = decodeOrNull(messageSchema, bytes, 'message')
    const message = decoded && this.#checkMessage(decoded)
    if (message === null) return // the sender treats it as lost
    if (message.type === 'storeReply') for (const put of this.#openPuts) put.handleReply(from, message)
    this.#environment.deliverMessage(from, this.#room.self, message, 0)
  }

  /** Starts the node without peers, so that it skips the bootstrap lookup. */
  #start(): void {
    this.#members = new MemberList([this.#room.self])
    this.#heldKeys.clear()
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
    if (this.#heldKeys.size > 0) this.#handOvers.receive('values', true)
  }

  /** Lookups end at the closest members, so a node that is no longer one of them republishes the value early. */
  #handOverValues(): void {
    const due = [...this.#heldKeys].filter(key => !this.#closestMembers(key).includes(this.#room.self))
    for (const key of due.slice(0, handOversPerSecondMax)) {
      this.#heldKeys.delete(key)
      this.#environment.hosts.get(this.#room.self)!.receive({ type: 'timer', timer: { type: 'republish', key } }, null)
    }
    if (due.length > handOversPerSecondMax) this.#handOvers.receive('values', true)
  }

  /** Returns the message without anything that the node should not believe, or null to drop it. */
  #checkMessage(message: Message<Kademlia>): Message<Kademlia> | null {
    // A lookup would wait for every peer that has left or never existed.
    const membersIn = (peers: readonly PeerId[]) => peers.filter(peer => this.#members.indexOf(peer) >= 0)
    switch (message.type) {
      case 'store':
        if (!isAcceptable(message.version)) return null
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

  #closestMembers(key: string): readonly PeerId[] {
    return closestPeers(this.#contacts, idOf(key), replicationFactor, kademliaDecisions)
  }

  #recordStoredValues(event: TraceEvent<Kademlia>): void {
    if (event.type !== 'step') return
    for (const effect of event.effects) {
      if (effect.type !== 'emit') continue
      if (effect.event.type === 'expired') this.#heldKeys.delete(effect.event.key)
      if (effect.event.type === 'stored') this.#heldKeys.add(effect.event.key)
    }
  }
}

/** The room's connections add their own delays. */
const immediateDelivery = { ...healthyNetwork, ...networkLatency(0, 0) }

const isAcceptable = ({ value, sequence }: ValueVersion): boolean =>
  /^[\w-]*$/.test(value) && sequence <= Date.now() + clockSkewMsMax

function checkedKey(key: string): string {
  const { length } = new TextEncoder().encode(key)
  if (length > 0 && length <= dhtKeyBytesMax) return text.check(key, 'key')
  throw new Error(`key: expected 1 to ${dhtKeyBytesMax} bytes, got ${length}`)
}
