// Runs this member's Kademlia node over a room channel. The room already knows its members, so the node does not have to
// discover them.

import { encode, schemasOf } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Message } from '../../engine/core/protocol.ts'
import { text } from '../../engine/core/schema.ts'
import type { StepTraceEvent } from '../../engine/trace/event.ts'
import { waitAtMost } from '../../network/base/async/sleep.ts'
import { fromBase64Url, toBase64Url } from '../../network/base/encoding/base64url.ts'
import { decodeOrNull } from '../../network/base/encoding/schema-codec.ts'
import { kademliaDecisions } from '../../protocols/kademlia/decision-functions.ts'
import { type KademliaNode, kademlia } from '../../protocols/kademlia/protocol.ts'
import { closestPeers } from '../../protocols/kademlia/routing-table.ts'
import type { Kademlia } from '../../protocols/kademlia/schemas.ts'
import { idOf } from '../../protocols/shared/distributed-hash-tables/hashed-id.ts'
import type { ValueVersion } from '../../protocols/shared/distributed-hash-tables/versioned-values.ts'
import { dhtOptions, type dhtWidgetOptions } from '../node/protocol-options.ts'
import { type NodeMembers, type NodeStorage, type RunningNode, reachableMembers, runNode } from '../node/run-node.ts'
import { canReach, type NodeMembership, reachablePeers, slowestRoundTripMs } from '../reachability.ts'
import type { DhtChannel } from './distributed-hash-table.ts'

export const messageSchema = schemasOf(kademlia().schema).message

export const dhtKeyBytesMax = 128
export const dhtValueBytesMax = 32_768

/** The handover skips members that do not answer, so only a very slow one can take this long. */
const handOverMsMax = 30_000

type TableOptions = typeof dhtOptions | (Omit<typeof dhtWidgetOptions, 'bucketSize'> & { readonly bucketSize: number })

export interface RoomKademliaOptions {
  readonly options?: TableOptions
  /** By default, those that the room can reach. Each bucket takes the first ones that belong in it. */
  readonly members?: NodeMembers
  readonly storage?: NodeStorage<Kademlia>
  /** Called after each step of the node, for views that trace its lookups. */
  readonly onStep?: (step: StepTraceEvent<Kademlia>, node: KademliaNode) => void
}

export class RoomKademlia {
  readonly #room: NodeMembership
  readonly #channel: DhtChannel
  readonly #options: TableOptions
  readonly #node: RunningNode<Kademlia, KademliaNode>
  readonly #openPuts = new Set<OpenPut>()

  constructor(room: NodeMembership, channel: DhtChannel, { options = dhtOptions, ...rest }: RoomKademliaOptions = {}) {
    this.#room = room
    this.#channel = channel
    channel.describePayload?.(messageSchema)
    this.#options = options
    this.#node = runNode({
      protocol: kademlia(options),
      members: reachableMembers(room),
      send: (to, message) => this.#send(to, message),
      ...rest,
    })
    room.onLeave(() => this.#node.close())
  }

  /** Resolves with the other members that confirmed their copy. If none is reachable, this member must have stored it. */
  async put(key: string, bytes: Uint8Array): Promise<readonly PeerId[]> {
    if (bytes.length > dhtValueBytesMax)
      throw new Error(`value: expected at most ${dhtValueBytesMax} bytes, got ${bytes.length}`)
    const copy = { key: checkedKey(key), value: toBase64Url(bytes) }
    const put = new OpenPut(copy)
    this.#openPuts.add(put)
    await this.#node.request({ type: 'put', ...copy })
    await put.repliesReceived(this.#options.timeoutMs + slowestRoundTripMs(this.#room))
    this.#openPuts.delete(put)
    const isStoredAlone = reachablePeers(this.#room).length === 0 && this.#node.state?.values.has(key) === true
    if (put.holders.size === 0 && !isStoredAlone) throw new Error(`${key}: no peer stored the value`)
    return [...put.holders]
  }

  async get(key: string): Promise<Uint8Array | null> {
    const outcome = await this.#node.request({ type: 'get', key: checkedKey(key) })
    if (outcome.type !== 'answered') throw new Error(`${key}: ${outcome.reason}`)
    return outcome.response === null ? null : fromBase64Url(outcome.response as string)
  }

  async closestPeers(key: string): Promise<readonly PeerId[]> {
    const { self } = this.#room
    const members = [self, ...reachablePeers(this.#room)].map(peer => ({ peer, id: idOf(peer) }))
    const closest = closestPeers(members, idOf(checkedKey(key)), this.#options.bucketSize, kademliaDecisions)
    return closest.filter(peer => peer !== self)
  }

  /** Passes this member's values on before it leaves. Returns null if it has none, or if there is nobody to take them. */
  handOver(): Promise<void> | null {
    if (!this.#node.state?.values.size || reachablePeers(this.#room).length === 0) return null
    return waitAtMost(handOverMsMax, this.#node.request({ type: 'leave' }))
  }

  close(): void {
    this.#node.close()
  }

  receive(from: PeerId, bytes: Uint8Array): void {
    const message = decodeOrNull(messageSchema, bytes, 'message')
    if (message === null || !this.#isValid(message)) return // the sender treats it as lost
    if (message.type === 'storeReply') for (const put of this.#openPuts) put.handleReply(from, message)
    this.#node.receive(from, message)
  }

  #send(to: PeerId, message: Message<Kademlia>): void {
    if (message.type === 'store' && canReach(this.#room, to))
      for (const put of this.#openPuts) put.handleStore(to, message)
    void this.#channel.send(to, encode(messageSchema, message))
  }

  #isValid(message: Message<Kademlia>): boolean {
    if (message.type === 'store') return isAcceptable(message.version) && message.lifetimeMs <= this.#options.lifetimeMs
    return message.type !== 'findValueReply' || message.response.copy === null || isAcceptable(message.response.copy)
  }
}

/** Any sequence number will do, whatever our clock says. They wrap around, so a later write can always replace it. */
const isAcceptable = ({ value }: ValueVersion): boolean => /^[\w-]*$/.test(value)

function checkedKey(key: string): string {
  const { length } = new TextEncoder().encode(key)
  if (length > 0 && length <= dhtKeyBytesMax) return text.check(key, 'key')
  throw new Error(`key: expected 1 to ${dhtKeyBytesMax} bytes, got ${length}`)
}

export type StoreMessage = Extract<Message<Kademlia>, { type: 'store' }>

/** Collects the confirmations of all of a value's replicas. The protocol itself waits only for the first. */
class OpenPut {
  readonly holders = new Set<PeerId>()
  readonly #copy: { readonly key: string; readonly value: string }
  readonly #openCalls = new Map<number, PeerId>()
  #allReplied = () => {}

  constructor(copy: { readonly key: string; readonly value: string }) {
    this.#copy = copy
  }

  handleStore(to: PeerId, { key, version, callId }: StoreMessage): void {
    if (key === this.#copy.key && version.value === this.#copy.value) this.#openCalls.set(callId, to)
  }

  handleReply(from: PeerId, { callId, response }: Extract<Message<Kademlia>, { type: 'storeReply' }>): void {
    if (this.#openCalls.get(callId) !== from) return
    this.#openCalls.delete(callId)
    if (response) this.holders.add(from)
    if (this.#openCalls.size === 0) this.#allReplied()
  }

  async repliesReceived(timeoutMs: number): Promise<void> {
    if (this.#openCalls.size === 0) return
    await waitAtMost(timeoutMs, new Promise<void>(resolve => (this.#allReplied = resolve)))
  }
}
