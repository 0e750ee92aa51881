// One peer's part in `<swarm-dht>`: a node of a separate Kademlia table with tiny buckets, which records the calls of each lookup.

import { utf8Encode } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, uintMax } from '../../engine/core/schema.ts'
import type { StepTraceEvent } from '../../engine/trace/event.ts'
import { fromBase64Url } from '../../network/encoding/base64url.ts'
import { truncateText } from '../../network/messaging/messages.ts'
import type { Room } from '../../network/room/room.ts'
import type { KademliaNode } from '../../protocols/kademlia/protocol.ts'
import { xorDistance } from '../../protocols/kademlia/routing-table.ts'
import type { Kademlia } from '../../protocols/kademlia/schemas.ts'
import { idOf } from '../../protocols/shared/distributed-hash-tables/hashed-id.ts'
import { dhtWidgetOptions } from '../node/protocol-options.ts'
import { RoomGroup } from '../room-group.ts'
import { dhtMessageBytesMax } from './distributed-hash-table.ts'
import { RoomKademlia } from './kademlia.ts'
import {
  callsMax,
  type DhtCall,
  type DhtOperation,
  type DhtStatus,
  dhtStatus,
  keyBytesMax,
  listedKeysMax,
  replicaCount,
  valueBytesMax,
} from './status.ts'

export interface DhtBucket {
  /** How many leading bits its IDs share with this peer's. */
  readonly prefixLength: number
  readonly contacts: readonly PeerId[]
}

interface Trace {
  readonly key: string
  readonly calls: Map<number, { readonly sentAtMs: number; call: DhtCall }>
}

export class DhtSession {
  readonly group: RoomGroup<DhtStatus>
  readonly #table: RoomKademlia
  #node: KademliaNode | undefined
  #trace: Trace | null = null

  constructor(room: Room) {
    this.group = new RoomGroup(room, 'tabswarm dht', dhtStatus, { keys: [], operation: null })
    const channel = this.group.channel('calls', { message: bytesOf(dhtMessageBytesMax) })
    this.#table = new RoomKademlia(this.group, channel, {
      options: dhtWidgetOptions,
      onStep: (step, node) => this.#observe(step, node),
    })
    channel.onMessage((from, bytes) => this.#table.receive(from, bytes))
  }

  /** The 32-bit Kademlia ID of a peer or a key. */
  idOf(name: string): number {
    return idOf(name)
  }

  distance(peer: PeerId, key: string): number {
    return xorDistance(idOf(peer), idOf(key))
  }

  /** From the farthest to the closest. */
  get buckets(): readonly DhtBucket[] {
    return [...(this.#node?.buckets ?? [])]
      .map(([prefixLength, { contacts }]) => ({ prefixLength, contacts: contacts.map(({ peer }) => peer) }))
      .sort((left, right) => left.prefixLength - right.prefixLength)
  }

  /** This peer's replica of the value, if it has one. */
  storedValue(key: string): string | null {
    const stored = this.#node?.values.get(key)
    return stored === undefined ? null : textOf(fromBase64Url(stored.value))
  }

  /** A peer runs one operation at a time, and ignores further ones until it has ended. */
  get isBusy(): boolean {
    return this.#trace !== null
  }

  get(key: string): Promise<void> {
    return this.#run('get', key, async key => {
      const bytes = await this.#table.get(key)
      return bytes && textOf(bytes)
    })
  }

  put(key: string, fullValue: string): Promise<void> {
    const value = truncateText(fullValue, valueBytesMax)
    return this.#run('put', key, async key => {
      await this.#table.put(key, utf8Encode(value))
      return value
    })
  }

  async #run(type: DhtOperation['type'], fullKey: string, run: (key: string) => Promise<string | null>): Promise<void> {
    if (this.isBusy) return
    const key = truncateText(fullKey, keyBytesMax)
    const trace: Trace = { key, calls: new Map() }
    this.#trace = trace
    const startMs = performance.now()
    const outcome = await run(key).then(
      value => ({ value, hasFailed: false }),
      () => ({ value: null, hasFailed: true }),
    )
    const tookMs = Math.round(performance.now() - startMs)
    this.#trace = null
    const known = [...this.group.statuses.values()].map(({ operation }) => (operation?.sequence ?? 0) + 1)
    const sequence = Math.min(Math.max(Date.now(), ...known), uintMax)
    const calls = [...trace.calls.values()].map(({ call }) => call).slice(0, callsMax)
    this.group.updateStatus({ operation: { type, key, ...outcome, sequence, tookMs, calls } })
  }

  #observe(step: StepTraceEvent<Kademlia>, node: KademliaNode): void {
    this.#node = node
    if (this.#trace !== null) recordCalls(this.#trace, step, node)
    // Storing a new version sets the expiry timer, and so does storing a new key.
    const hasStored = step.effects.some(effect => effect.type === 'set' && effect.timer.type === 'expire')
    if (!hasStored && !(step.input.type === 'timer' && step.input.timer.type === 'expire')) return
    const keys = [...node.values.keys()].filter(key => truncateText(key, keyBytesMax) === key)
    this.group.updateStatus({ keys: keys.slice(-listedKeysMax) })
  }
}

function recordCalls({ key, calls }: Trace, { input, effects, atMs }: StepTraceEvent<Kademlia>, node: KademliaNode) {
  if (input.type === 'message' && (input.message.type === 'findValueReply' || input.message.type === 'storeReply')) {
    const { callId, response } = input.message
    const open = calls.get(callId)
    if (open?.call.to === input.from)
      open.call = {
        ...open.call,
        tookMs: Math.round(atMs - open.sentAtMs),
        hasValue: typeof response === 'boolean' ? response : response.copy !== null,
        referrals: typeof response === 'boolean' ? [] : response.closestPeers.slice(0, replicaCount),
      }
  }
  // Background republishing also sends STORE, but only a put sends it without having just run FIND_NODE.
  if (input.type === 'message' && input.message.type === 'findNodeReply') return
  const lookup = [...node.lookups.values()].find(({ goal }) => goal.type === 'get' || goal.type === 'put')
  for (const effect of effects) {
    if (effect.type !== 'send') continue
    const { to, message } = effect
    if ((message.type !== 'findValue' && message.type !== 'store') || message.key !== key) continue
    if (message.type === 'store' && node.handover!.inFlight.some(store => store.peer === to && store.key === key))
      continue
    const hop = lookup?.candidates.find(({ peer }) => peer === to)?.hops ?? 0
    const type = message.type === 'store' ? 'STORE' : 'FIND_VALUE'
    calls.set(message.callId, { sentAtMs: atMs, call: { type, to, hop, tookMs: null, hasValue: false, referrals: [] } })
  }
}

const textOf = (bytes: Uint8Array): string => truncateText(new TextDecoder().decode(bytes), valueBytesMax)
