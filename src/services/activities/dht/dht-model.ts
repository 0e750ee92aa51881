// One peer's part in the DHT activity: a node of a separate Kademlia table with tiny buckets, which records the calls of each lookup.

import { utf8Encode } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Durable } from '../../../engine/core/protocol.ts'
import { bytesOf, record } from '../../../engine/core/schema.ts'
import { deepEqual } from '../../../engine/core/state-value.ts'
import type { StepTraceEvent } from '../../../engine/trace/event.ts'
import { fromBase64Url, toBase64Url } from '../../../network/base/encoding/base64url.ts'
import { truncateText } from '../../../network/messaging/messages.ts'
import type { KademliaNode } from '../../../protocols/kademlia/protocol.ts'
import { type Kademlia, schema } from '../../../protocols/kademlia/schemas.ts'
import { SavedFormat } from '../../../storage/format.ts'
import { dhtMessageBytesMax } from '../../dht/distributed-hash-table.ts'
import { RoomKademlia } from '../../dht/kademlia.ts'
import { dhtWidgetOptions } from '../../node/protocol-options.ts'
import { reachableMembers } from '../../node/run-node.ts'
import { reachablePeers, watchReachability } from '../../reachability.ts'
import { RoomGroup } from '../../room-group.ts'
import type { ActivityModel, ModelOptions } from '../activity-model.ts'
import { defaultSettingsOf, type SettingsOf } from '../definition.ts'
import { type ModelDisk, noDisk, openModelDisk } from '../model-disk.ts'
import { dhtActivity, keyBytesMax, replicasMax, valueBytesMax } from './definition.ts'
import {
  byDistance,
  callsMax,
  type DhtCall,
  type DhtOperation,
  type DhtReport,
  dhtReport,
  listedReplicasMax,
} from './report.ts'

/** How many members that have gone away a peer remembers. */
const absentMax = 64

/** @public */
export const replicasFormat = new SavedFormat('list of stored values', 1, schema.durable)

interface DhtBucket {
  /** How many leading bits its IDs share with this peer's. */
  readonly prefixLength: number
  readonly contacts: readonly PeerId[]
}

/** Another peer's lookup that passed through this node, and how the node answered. */
interface DhtVisit extends Pick<DhtCall, 'hasValue' | 'referrals'> {
  readonly caller: PeerId
  readonly key: string
}

interface Trace {
  readonly key: string
  readonly calls: Map<number, { readonly sentAtMs: number; call: DhtCall }>
  foundAtHop: number | null
}

type Settings = SettingsOf<typeof dhtActivity>

type Step = StepTraceEvent<Kademlia>

export class DhtModel implements ActivityModel<DhtReport> {
  readonly reportSchema = dhtReport
  readonly self: PeerId
  report: DhtReport = { contacts: [], replicas: [], operation: null }
  latestVisit: DhtVisit | null = null
  readonly #group: RoomGroup<object>
  readonly #channel
  readonly #disk: ModelDisk<Durable<Kademlia>>
  readonly #settings: Settings
  readonly #onChange: () => void
  readonly #isInClass: boolean
  #table: RoomKademlia
  #durable: Durable<Kademlia>
  #absent: readonly PeerId[] = []
  #node: KademliaNode | undefined
  #trace: Trace | null = null
  /** The latest value that this peer has stored, and the other peers that confirmed it. */
  #published: { readonly key: string; readonly value: string; holders: readonly PeerId[] } | null = null

  static async open(options: ModelOptions, settings?: Settings): Promise<DhtModel> {
    return new DhtModel(options, await openModelDisk(options, replicasFormat), settings)
  }

  constructor(
    { room, includesEveryone, signal, onChange }: ModelOptions,
    disk: ModelDisk<Durable<Kademlia>> = noDisk,
    settings = defaultSettingsOf(dhtActivity, 'page'),
  ) {
    this.self = room.self
    this.#disk = disk
    this.#durable = disk.saved ?? { values: [] }
    this.#settings = settings
    this.#onChange = onChange
    this.#isInClass = includesEveryone ?? false
    this.#group = new RoomGroup(room, 'tabswarm dht', record({}), {}, includesEveryone)
    this.#channel = this.#group.channel('calls', { message: bytesOf(dhtMessageBytesMax) })
    this.#table = this.#openTable()
    this.#channel.onMessage((from, bytes) => this.#table.receive(from, bytes))
    watchReachability(this.#group, (peer, isReachable) => {
      const others = this.#absent.filter(other => other !== peer)
      this.#absent = isReachable ? others : [...others, peer].slice(-absentMax)
      if (!isReachable && includesEveryone) this.#republishIfLost()
      onChange()
    })
    signal.addEventListener('abort', () => void this.#group.leave())
  }

  /** The other members that this peer can reach. */
  get peers(): readonly PeerId[] {
    return reachablePeers(this.#group)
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
      const bytes = await (this.#isInClass ? this.#getWithRetry(key) : this.#table.get(key))
      return bytes && textOf(bytes)
    })
  }

  async put(key: string, fullValue: string): Promise<void> {
    const value = truncateText(fullValue, valueBytesMax)
    await this.#run('put', key, async key => {
      this.#published = { key, value, holders: await this.#table.put(key, utf8Encode(value)) }
      return value
    })
  }

  /**
   * Takes a replica of each of the author's entries that belongs on this peer, without a message. It has the oldest possible
   * version, so it never replaces a value that somebody has stored.
   */
  preload(keys: readonly string[]): void {
    const { entries, replicas } = this.#settings
    const belongsHere = (key: string) => byDistance([this.self, ...this.peers], key).indexOf(this.self) < replicas
    const values = Object.entries(entries)
      .filter(([key]) => keys.includes(key) && belongsHere(key) && this.storedValue(key) === null)
      .map(([key, value]) => ({
        key,
        version: { value: toBase64Url(utf8Encode(value)), sequence: 0, signature: null },
        expiresAtMs: Date.now() + dhtWidgetOptions.lifetimeMs,
      }))
    if (values.length === 0) return
    this.#table.close()
    void this.#save({ values: [...this.#durable.values, ...values] })
    this.#table = this.#openTable()
  }

  #openTable(): RoomKademlia {
    const { entries, replicas } = this.#settings
    const [firstKey] = Object.keys(entries)
    const members = reachableMembers(this.#group)
    // Any peer in a bucket's range is a valid contact. The one farthest from the key shows the most hops that the IDs allow.
    const all = () => (firstKey === undefined ? members.all() : byDistance(members.all(), firstKey).reverse())
    return new RoomKademlia(this.#group, this.#channel, {
      options: { ...dhtWidgetOptions, bucketSize: replicas },
      members: { ...members, all },
      storage: { durable: this.#durable, save: durable => this.#save(durable) },
      onStep: (step, node) => this.#observe(step, node),
    })
  }

  #save(durable: Durable<Kademlia>): Promise<void> | null {
    this.#durable = durable
    return this.#disk.save(() => durable)
  }

  /** A large room takes seconds to notice a departure. With such small buckets, a lookup can meanwhile run into a dead end. */
  async #getWithRetry(key: string): Promise<Uint8Array | null> {
    const first = this.#table.get(key)
    const bytes = await first.catch(() => null)
    const hasTimedOut = [...this.#trace!.calls.values()].some(({ call }) => call.tookMs === null)
    return await (bytes === null && hasTimedOut ? this.#table.get(key) : first)
  }

  /** In a class, many peers leave at once, and a key can lose both replicas before either has been copied. */
  #republishIfLost(): void {
    const [published, { peers }] = [this.#published, this]
    if (!published?.holders.length || published.holders.some(holder => peers.includes(holder))) return
    published.holders = []
    this.#table.put(published.key, utf8Encode(published.value)).then(
      holders => (published.holders = holders),
      () => {}, // No other peer is reachable.
    )
  }

  async #run(type: DhtOperation['type'], fullKey: string, run: (key: string) => Promise<string | null>): Promise<void> {
    if (this.isBusy) return
    const key = truncateText(fullKey, keyBytesMax)
    const trace: Trace = { key, calls: new Map(), foundAtHop: null }
    this.#trace = trace
    this.#onChange()
    const { contacts } = this.report
    const startMs = performance.now()
    const outcome = await run(key).then(
      value => ({ value, hasFailed: false }),
      () => ({ value: null, hasFailed: true }),
    )
    const tookMs = Math.round(performance.now() - startMs)
    this.#trace = null
    const calls = [...trace.calls.values()].map(({ call }) => call).slice(0, callsMax)
    const hops = trace.foundAtHop
    const peer = calls.find(({ hop, hasValue }) => hasValue && hop === hops)?.to ?? this.self
    const source = hops === null ? null : { peer, hops }
    const endedAtMs = Math.max(Date.now(), (this.report.operation?.endedAtMs ?? 0) + 1)
    const placement = this.#placementOf(key, calls)
    this.#updateReport({
      operation: { type, key, ...outcome, contacts, source, ...placement, endedAtMs, tookMs, calls },
    })
  }

  #placementOf(key: string, calls: readonly DhtCall[]): Pick<DhtOperation, 'closest' | 'missing'> {
    const { replicas } = this.#settings
    const away = new Set([...this.#absent, ...calls.filter(({ tookMs }) => tookMs === null).map(({ to }) => to)])
    const all = byDistance([...new Set([this.self, ...this.peers, ...away])], key)
    const closest = all.filter(peer => !away.has(peer)).slice(0, replicas)
    const closer = all.slice(0, all.indexOf(closest.at(-1)!))
    return { closest, missing: closer.filter(peer => away.has(peer)).slice(0, replicas) }
  }

  #observe(step: Step, node: KademliaNode): void {
    this.#node = node
    if (this.#trace !== null) recordCalls(this.#trace, step, node)
    const visit = visitIn(step)
    if (visit !== null) {
      this.latestVisit = visit
      this.#onChange()
    }
    const { input } = step
    const from = input.type === 'message' && input.message.type === 'store' ? input.from : this.self
    // Storing a new version sets the expiry timer, and so does storing a new key.
    const stored = step.effects.flatMap(effect =>
      effect.type === 'set' && effect.timer.type === 'expire' ? [effect.timer.key] : [],
    )
    const replicas = [
      ...this.report.replicas.filter(({ key }) => node.values.has(key) && !stored.includes(key)),
      ...stored.filter(isReportable).map(key => ({ key, from })),
    ]
    const contacts = this.buckets.flatMap(({ contacts }) => contacts)
    this.#updateReport({ contacts, replicas: replicas.slice(-listedReplicasMax) })
    // The card shows the value, which the report leaves out.
    if (stored.length > 0) this.#onChange()
  }

  #updateReport(changes: Partial<DhtReport>): void {
    const report = { ...this.report, ...changes }
    if (deepEqual(report, this.report)) return
    this.report = report
    this.#onChange()
  }
}

function recordCalls(trace: Trace, { input, effects, atMs }: Step, node: KademliaNode): void {
  const { key, calls } = trace
  if (input.type === 'message' && (input.message.type === 'findValueReply' || input.message.type === 'storeReply')) {
    const { callId, response } = input.message
    const open = calls.get(callId)
    if (open?.call.to === input.from)
      open.call = {
        ...open.call,
        tookMs: Math.round(atMs - open.sentAtMs),
        hasValue: typeof response === 'boolean' ? response : response.copy !== null,
        referrals: typeof response === 'boolean' ? [] : response.closestPeers.slice(0, replicasMax),
      }
  }
  // Background republishing also sends STORE, but only a put sends it without having just run FIND_NODE.
  if (input.type === 'message' && input.message.type === 'findNodeReply') return
  const lookup = [...node.lookups.values()].find(({ goal }) => goal.type === 'get' || goal.type === 'put')
  for (const effect of effects) {
    if (effect.type === 'emit' && effect.event.type === 'found') trace.foundAtHop = effect.event.hops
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

function visitIn({ input, effects }: Step): DhtVisit | null {
  if (input.type !== 'message' || input.message.type !== 'findValue') return null
  for (const effect of effects) {
    if (effect.type !== 'send' || effect.message.type !== 'findValueReply') continue
    const { copy, closestPeers } = effect.message.response
    const key = truncateText(input.message.key, keyBytesMax)
    return { caller: input.from, key, hasValue: copy !== null, referrals: closestPeers }
  }
  return null
}

const isReportable = (key: string): boolean => truncateText(key, keyBytesMax) === key

const textOf = (bytes: Uint8Array): string => truncateText(new TextDecoder().decode(bytes), valueBytesMax)
