// Replicates records over a room's open links. An author pushes its changes. Peers announce what they receive and fetch
// what they lack, which spreads a record across a room that is not a full mesh. Anti-entropy repairs the rest: peers
// exchange headers or a digest when a link opens, and compare digests at a slow interval.

import { utf8Encode } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { type Infer, list, textOf, variantOf } from '../../engine/core/schema.ts'
import { startInterval, startTimeout } from '../base/async/unthrottled-timers.ts'
import { encodeWithSchema } from '../base/encoding/schema-codec.ts'
import { randomElement } from '../base/identity/random-id.ts'
import { recordsChannelName } from '../messaging/messages.ts'
import type { Channel } from '../messaging/typed-channel.ts'
import type { LastMessage } from '../room/membership.ts'
import type { Room } from '../room/room.ts'
import { viaOtherPeers } from '../transport/network-adapter.ts'
import {
  absentBytesMax,
  ageOf,
  costOf,
  hashOf,
  ownerAuthor,
  type RecordChange,
  type RecordHeader,
  type RecordName,
  type RecordStore,
  recordHeader,
  recordName,
  type SentRecord,
  type StoredRecord,
  sentRecord,
} from './records/store.ts'
import type { RoomLike } from './room-like.ts'

export const reconcileIntervalMs = 5000
/** The audience's only link is to the author of its records, so it rarely has anything to repair. */
const audienceReconcileIntervals = 3
/** Changes within this time leave together. */
const coalesceMs = 20
/** Several neighbors usually announce the same record. We ask a second one only after this time plus two round trips. */
const refetchMsMin = 1000
const headersPerMessage = 512
/** Every join or leave replaces links of a large room, mostly between peers that hold the same records. */
const headersOnNewLinkMax = 16

export const recordsMessage = variantOf({
  record: sentRecord,
  have: { headers: list(recordHeader, headersPerMessage) },
  want: { names: list(recordName, headersPerMessage) },
  digest: { digest: textOf(32) },
  /** The reply to a digest that does not match. It asks for all headers. */
  differs: {},
})
type RecordsMessage = Infer<typeof recordsMessage>

/** The queues hold names rather than values, so a slow link gets only the latest version of each record. */
class Link {
  readonly toPush = new Map<string, RecordName>()
  readonly toAnnounce = new Map<string, RecordName>()
  readonly toVerify: SentRecord[] = []
  /** The record that has left its queue and is being signed or sent. */
  pushing: StoredRecord | null = null
  isSending = false
}

/** A version of a record that we have asked for. */
interface Fetch {
  readonly header: RecordHeader
  /** The neighbor that we asked last. */
  source: PeerId
  deadlineMs: number
  /** The neighbors that have announced it, to whom we need not announce it in turn. */
  readonly holders: Set<PeerId>
}

type ReplicatedRoom = Pick<RoomLike, 'self' | 'peers' | 'on' | 'channel' | 'charge'> & Partial<Pick<Room, 'roster'>>

export class RecordReplication {
  readonly #room: ReplicatedRoom
  readonly #store: RecordStore
  readonly #channel: Channel<never, never, RecordsMessage>
  readonly #links = new Map<PeerId, Link>()
  readonly #fetches = new Map<string, Fetch>()
  /** Cancels each pending `#refetchFromAuthor`. */
  readonly #refetches = new Map<string, () => void>()
  readonly #stopReconciling = startInterval(reconcileIntervalMs, () => this.#reconcile())
  #cancelFlush: (() => void) | null = null
  #flushedMs = Number.NEGATIVE_INFINITY
  #intervalCount = 0

  constructor(room: ReplicatedRoom, store: RecordStore) {
    this.#room = room
    this.#store = store
    this.#channel = room.channel(recordsChannelName, {
      message: recordsMessage,
      mayBeBroadcast: () => false,
      isBackground: () => true,
      isTransient: ({ type }) => type === 'digest' || type === 'differs',
      reportsUndelivered: false,
      // Only its topic's schema could tell whether a value holds a secret. The roster's backup does.
      inspection: { isUpkeep: true, secretFields: ['value'] },
    })
    this.#channel.onMessage((from, message) => this.#receive(from, message))
    store.isPresent = author => room.peers.has(author)
    store.subscribe(change => this.#spread(change))
    for (const name of ['peer-join', 'peer-change'] as const)
      room.on(name, ({ id, route }) => (route === viaOtherPeers ? this.#unlink(id) : this.#linkTo(id)))
    room.on('peer-leave', ({ id }) => {
      this.#unlink(id)
      store.evict()
    })
  }

  /** Asks every neighbor what it holds, without waiting for anti-entropy. */
  requestHeaders(): void {
    for (const peer of this.#links.keys()) void this.#channel.send(peer, { type: 'differs' })
  }

  /** Returns the messages with this peer's unsent records, which may take a moment to sign. */
  close(): Promise<LastMessage>[] {
    this.#stopReconciling()
    this.#cancelFlush?.()
    for (const cancel of this.#refetches.values()) cancel()
    const unsent = [...this.#links].flatMap(([to, { pushing, toPush }]) =>
      [...(pushing ? [pushing] : []), ...this.#take(to, toPush, Infinity)]
        .filter(({ author }) => author === this.#room.self || author === ownerAuthor)
        .map(async stored => {
          const record = await this.#store.sign(stored)
          const bytes = encodeWithSchema(recordsMessage, { type: 'record', record, ageMs: ageOf(stored) })
          return { to, message: { type: 'background', channel: recordsChannelName, bytes } as const }
        }),
    )
    this.#links.clear()
    return unsent
  }

  /** Null unless the peer is connected. A link that has just opened learns everything we hold. */
  #linkTo(peer: PeerId): Link | null {
    if ((this.#room.peers.get(peer)?.route ?? viaOtherPeers) === viaOtherPeers) {
      this.#unlink(peer)
      return null
    }
    const known = this.#links.get(peer)
    if (known !== undefined) return known
    const link = new Link()
    this.#links.set(peer, link)
    if (this.#sharedWith(peer).length <= headersOnNewLinkMax) this.#announceAll(peer, link)
    else this.#sendDigest(peer)
    return link
  }

  /** The other holders will not announce a record again, so one of them takes over what we asked of this peer. */
  #unlink(peer: PeerId): void {
    if (!this.#links.delete(peer)) return
    const interrupted = [...this.#fetches.values()].filter(({ source }) => source === peer)
    for (const fetch of interrupted) fetch.deadlineMs = performance.now()
    for (const holder of this.#links.keys()) {
      const held = interrupted.filter(({ source, holders }) => source === peer && holders.has(holder))
      this.#fetchMissing(
        holder,
        held.map(({ header }) => header),
      )
    }
  }

  #receive(from: PeerId, message: RecordsMessage): void {
    const link = this.#linkTo(from)
    if (link === null) return
    switch (message.type) {
      case 'record':
        if (this.#store.mayExchange(from, message.record)) void this.#verify(from, link, message)
        return
      case 'have':
        return this.#fetchMissing(
          from,
          message.headers.filter(header => this.#store.mayExchange(from, header)),
        )
      case 'want':
        for (const name of message.names) if (this.#store.get(name)) link.toPush.set(keyOf(name), name)
        return void this.#drain(from, link)
      case 'digest':
        if (message.digest !== this.#digest(from)) void this.#channel.send(from, { type: 'differs' })
        return
      case 'differs':
        return this.#announceAll(from, link)
    }
  }

  /** Verifies one record per link at a time. Anti-entropy fetches again whatever overflows the queue. */
  async #verify(from: PeerId, { toVerify }: Link, sent: SentRecord): Promise<void> {
    if (costOf(toVerify.map(({ record }) => record)) > absentBytesMax / 4 || toVerify.push(sent) > 1) return
    for (; toVerify.length > 0; toVerify.shift())
      await this.#room.charge(from, () => this.#store.receive(toVerify[0]!.record, toVerify[0]!.ageMs))
  }

  #fetchMissing(from: PeerId, headers: readonly RecordHeader[]): void {
    const nowMs = performance.now()
    const deadlineMs = nowMs + refetchMsMin + 2 * (this.#room.peers.get(from)?.roundTripMs ?? 0)
    const names: RecordName[] = []
    for (const header of headers) {
      const key = versionKeyOf(header)
      if (!this.#store.wants(header)) {
        const held = this.#store.get(header)
        if (held !== undefined && versionKeyOf(held) === key) this.#links.get(from)?.toAnnounce.delete(keyOf(header))
        continue
      }
      const fetch = this.#fetches.get(key) ?? { header, source: from, deadlineMs: nowMs, holders: new Set() }
      fetch.holders.add(from)
      const waitMs = fetch.deadlineMs - nowMs
      if (waitMs > 0) {
        if (from === header.author) this.#refetchFromAuthor(key, header, waitMs)
        continue
      }
      fetch.source = from
      fetch.deadlineMs = deadlineMs
      if (this.#fetches.size < headersPerMessage) this.#fetches.set(key, fetch)
      names.push({ author: header.author, topic: header.topic })
    }
    if (names.length > 0) void this.#channel.send(from, { type: 'want', names })
  }

  /** The neighbor that we asked first may have dropped the record, and the author will not announce it again. */
  #refetchFromAuthor(key: string, header: RecordHeader, waitMs: number): void {
    if (this.#refetches.has(key)) return
    const cancel = startTimeout(waitMs, () => {
      this.#refetches.delete(key)
      if (this.#links.has(header.author)) this.#fetchMissing(header.author, [header])
    })
    this.#refetches.set(key, cancel)
  }

  #spread({ cause, ...name }: RecordChange): void {
    if (cause === 'evicted' || this.#links.size === 0) return
    const stored = this.#store.get(name)
    const holders = stored && this.#fetches.get(versionKeyOf(stored))?.holders
    for (const [peer, link] of this.#links)
      if (cause === 'published') link.toPush.set(keyOf(name), name)
      else if (peer !== name.author && !holders?.has(peer)) link.toAnnounce.set(keyOf(name), name)
    // An announcement always waits, so that it rarely overtakes the author's own push.
    const delayMs = cause === 'published' ? this.#flushedMs + coalesceMs - performance.now() : coalesceMs
    this.#cancelFlush ??= startTimeout(Math.max(0, delayMs), () => this.#flush())
  }

  #flush(): void {
    this.#cancelFlush = null
    this.#flushedMs = performance.now()
    for (const [peer, link] of this.#links) void this.#drain(peer, link)
  }

  #announceAll(peer: PeerId, link: Link): void {
    for (const { author, topic } of this.#store.all()) link.toAnnounce.set(keyOf({ author, topic }), { author, topic })
    void this.#drain(peer, link)
  }

  async #drain(peer: PeerId, link: Link): Promise<void> {
    if (link.isSending) return
    link.isSending = true
    while (this.#links.get(peer) === link && link.toPush.size + link.toAnnounce.size > 0) {
      for (const stored of this.#take(peer, link.toPush, 1)) {
        link.pushing = stored
        const record = await this.#store.sign(stored)
        // A peer can ask for the same records again and again, so they count as replies to it.
        await this.#room.charge(peer, () => this.#channel.send(peer, { type: 'record', record, ageMs: ageOf(stored) }))
        link.pushing = null
      }
      const headers = this.#take(peer, link.toAnnounce, headersPerMessage).map(headerOf)
      if (headers.length > 0) await this.#channel.send(peer, { type: 'have', headers })
    }
    link.isSending = false
  }

  #take(peer: PeerId, queue: Map<string, RecordName>, count: number): StoredRecord[] {
    return [...queue].slice(0, count).flatMap(([key, name]) => {
      queue.delete(key)
      return (this.#store.mayExchange(peer, name) && this.#store.get(name)) || []
    })
  }

  #reconcile(): void {
    for (const [key, { deadlineMs }] of this.#fetches) if (deadlineMs <= performance.now()) this.#fetches.delete(key)
    if (++this.#intervalCount % audienceReconcileIntervals !== 0 && this.#room.roster?.standing === 'audience') return
    const { peers } = this.#room
    const peer = randomElement([...this.#links.keys()].filter(id => peers.get(id)?.isReachable))
    if (peer !== undefined && this.#store.all().length > 0) this.#sendDigest(peer)
  }

  #sendDigest(peer: PeerId): void {
    void this.#channel.send(peer, { type: 'digest', digest: this.#digest(peer) })
  }

  #digest(peer: PeerId): string {
    return hashOf(utf8Encode(this.#sharedWith(peer).map(versionKeyOf).sort().join('\n')))
  }

  #sharedWith(peer: PeerId): StoredRecord[] {
    return this.#store.all().filter(stored => this.#store.mayExchange(peer, stored))
  }
}

const keyOf = ({ author, topic }: RecordName): string => JSON.stringify([author, topic])

const versionKeyOf = (header: RecordHeader): string => `${keyOf(header)} ${header.version} ${header.hash}`

const headerOf = ({ author, topic, version, hash }: StoredRecord): RecordHeader => ({ author, topic, version, hash })
