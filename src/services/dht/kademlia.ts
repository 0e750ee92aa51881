// Runs this member's Kademlia node over a room channel. The room already knows its members, so the node does not have to
// discover them.

import { encode } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Message } from '../../engine/core/protocol.ts'
import { text } from '../../engine/core/schema.ts'
import type { StepTraceEvent } from '../../engine/trace/event.ts'
import { startTimeout } from '../../network/async/unthrottled-timers.ts'
import { fromBase64Url, toBase64Url } from '../../network/encoding/base64url.ts'
import { decodeOrNull } from '../../network/encoding/schema-codec.ts'
import { kademliaDecisions } from '../../protocols/kademlia/decision-functions.ts'
import type { KademliaNode } from '../../protocols/kademlia/protocol.ts'
import { closestPeers } from '../../protocols/kademlia/routing-table.ts'
import type { Kademlia } from '../../protocols/kademlia/schemas.ts'
import { idOf } from '../../protocols/shared/distributed-hash-tables/hashed-id.ts'
import type { ValueVersion } from '../../protocols/shared/distributed-hash-tables/versioned-values.ts'
import { type RunningNode, reachableMembers, runNode } from '../node/run-node.ts'
import {
  canReach,
  type NodeMembership,
  reachablePeers,
  slowestRoundTripMs,
  watchReachability,
} from '../reachability.ts'
import type { DhtChannel } from './distributed-hash-table.ts'
import { OpenPut } from './open-put.ts'
import {
  callTimeoutMs,
  defaultTableSettings,
  messageSchema,
  roomProtocol,
  type TableSettings,
  valueLifetimeMs,
} from './room-protocol.ts'

export const dhtKeyBytesMax = 128
export const dhtValueBytesMax = 32_768

/** Allows for a wrong time zone. A version from further in the future could never be replaced. */
const clockSkewMsMax = 24 * 3_600_000
/** Spreads out the lookups when many members join at once. */
const handOversPerSecondMax = 20
/** A lookup only finds a newcomer once the other members know about it too. */
const handOverDelayMs = 400

export interface RoomKademliaOptions {
  readonly settings?: TableSettings
  /** Called after each step of the node, for views that trace its lookups. */
  readonly stepped?: (step: StepTraceEvent<Kademlia>, node: KademliaNode) => void
}

export class RoomKademlia {
  readonly #room: NodeMembership
  readonly #channel: DhtChannel
  readonly #settings: TableSettings
  readonly #node: RunningNode<Kademlia, KademliaNode>
  /** For each stored key, the members that should already have a copy. */
  readonly #holders = new Map<string, readonly PeerId[]>()
  readonly #openPuts = new Set<OpenPut>()
  #cancelHandOver: (() => void) | null = null

  constructor(
    room: NodeMembership,
    channel: DhtChannel,
    { settings = defaultTableSettings, stepped }: RoomKademliaOptions = {},
  ) {
    this.#room = room
    this.#channel = channel
    this.#settings = settings
    this.#node = runNode({
      protocol: roomProtocol(settings),
      members: reachableMembers(room),
      send: (to, message) => this.#send(to, message),
      onStep: (step, node) => {
        this.#recordStoredValues(step)
        stepped?.(step, node)
      },
    })
    room.onLeave(watchReachability(room, () => this.#membersChanged()))
    room.onLeave(() => this.#node.close())
    room.onLeave(() => this.#cancelHandOver?.())
  }

  /** Resolves with the other members that confirmed their copy. */
  async put(key: string, bytes: Uint8Array): Promise<readonly PeerId[]> {
    if (bytes.length > dhtValueBytesMax)
      throw new Error(`value: expected at most ${dhtValueBytesMax} bytes, got ${bytes.length}`)
    const copy = { key: checkedKey(key), value: toBase64Url(bytes) }
    const put = new OpenPut(copy)
    this.#openPuts.add(put)
    await this.#node.request({ type: 'put', ...copy })
    await put.repliesReceived(callTimeoutMs + slowestRoundTripMs(this.#room))
    this.#openPuts.delete(put)
    if (put.holders.length === 0 && this.#room.peers.size > 0) throw new Error(`${key}: no peer stored the value`)
    return put.holders
  }

  async get(key: string): Promise<Uint8Array | null> {
    const outcome = await this.#node.request({ type: 'get', key: checkedKey(key) })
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
    this.#node.receive(from, message)
  }

  #send(to: PeerId, message: Message<Kademlia>): void {
    if (message.type === 'store' && canReach(this.#room, to))
      for (const put of this.#openPuts) put.handleStore(to, message)
    void this.#channel.send(to, encode(messageSchema, message))
  }

  #membersChanged(): void {
    // A member that comes back may have missed a put, or reloaded and lost its copies.
    for (const [key, holders] of this.#holders)
      this.#holders.set(
        key,
        holders.filter(peer => canReach(this.#room, peer)),
      )
    if (this.#holders.size > 0) this.#cancelHandOver ??= startTimeout(handOverDelayMs, () => this.#handOverValues())
  }

  /** Lookups end at the closest members, so a value is republished early when those change. */
  #handOverValues(): void {
    this.#cancelHandOver = null
    let count = 0
    for (const [key, holders] of this.#holders) {
      const closest = this.#closestMembers(key)
      const isDue = isHandOverDue(this.#room.self, holders, closest)
      if (isDue && ++count > handOversPerSecondMax) {
        this.#cancelHandOver = startTimeout(1000, () => this.#handOverValues())
        return
      }
      this.#holders.set(key, closest)
      if (isDue) this.#node.fireTimer({ type: 'republish', key })
    }
  }

  /** Returns the message without anything that the node should not believe, or null to drop it. */
  #checkMessage(message: Message<Kademlia>): Message<Kademlia> | null {
    // A lookup would wait for every peer that is unreachable or never existed.
    const membersIn = (peers: readonly PeerId[]) => peers.filter(peer => canReach(this.#room, peer))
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
    const contacts = [this.#room.self, ...reachablePeers(this.#room)].map(peer => ({
      peer,
      id: idOf(peer),
      failures: 0,
    }))
    return closestPeers(contacts, idOf(key), this.#settings.replicationFactor, kademliaDecisions)
  }

  #recordStoredValues({ input, effects }: StepTraceEvent<Kademlia>): void {
    if (input.type === 'start') this.#holders.clear()
    for (const effect of effects) {
      if (effect.type !== 'emit') continue
      const { event } = effect
      if (event.type === 'expired') this.#holders.delete(event.key)
      if (event.type === 'stored') this.#holders.set(event.key, [this.#room.self, ...this.#closestMembers(event.key)])
    }
  }
}

/** A holder that closer members have displaced passes the value on. If a copy is missing, the closest remaining holder does. */
function isHandOverDue(self: PeerId, holders: readonly PeerId[], closest: readonly PeerId[]): boolean {
  if (!closest.includes(self)) return holders.includes(self)
  const remaining = closest.filter(peer => holders.includes(peer))
  return remaining.length < closest.length && (remaining[0] ?? self) === self
}

const isAcceptable = ({ value, sequence }: ValueVersion): boolean =>
  /^[\w-]*$/.test(value) && sequence <= Date.now() + clockSkewMsMax

function checkedKey(key: string): string {
  const { length } = new TextEncoder().encode(key)
  if (length > 0 && length <= dhtKeyBytesMax) return text.check(key, 'key')
  throw new Error(`key: expected 1 to ${dhtKeyBytesMax} bytes, got ${length}`)
}
