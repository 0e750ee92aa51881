// The records a peer holds. A record is a signed, versioned value with one author, and the highest version wins.

import { sha256 } from '@noble/hashes/sha2.js'
import { toHex } from '../../../engine/core/bytes.ts'
import { type PeerId, peerId } from '../../../engine/core/ids.ts'
import {
  bytesOf,
  type Infer,
  peer,
  type RecordOf,
  record,
  text,
  textOf,
  uint,
  uintMax,
} from '../../../engine/core/schema.ts'
import { EventEmitter } from '../../base/async/event-emitter.ts'
import { signedFormat } from '../../base/identity/signed-format.ts'
import { nameBytesMax } from '../../messaging/messages.ts'

export const recordBytesMax = 200_000
/** Every record counts as this much more than its value, so one byte limit also bounds the number of records. */
const overheadBytes = 4096
const authorBytesMax = 1_310_720
/** Shared by all authors that are not in the room. */
export const absentBytesMax = 8_388_608

/** The author of records signed with the owner's key, which belongs to no particular tab. */
export const ownerAuthor = peerId('owner')

const identity = { author: peer, topic: textOf(nameBytesMax) }
export const recordName = record(identity)
export type RecordName = Infer<typeof recordName>

/** Enough to tell which of two copies of a record is newer. */
export const recordHeader = record({ ...identity, version: uint, hash: textOf(32) })
export type RecordHeader = Infer<typeof recordHeader>

export const signedRecord = record({
  ...identity,
  version: uint,
  value: bytesOf(recordBytesMax),
  signature: bytesOf(128),
})
export type SignedRecord = Infer<typeof signedRecord>

/** `ageMs` is a lower bound on the time since the value was published. Each holder adds to it, so it is not signed. */
export const sentRecord = { record: signedRecord, ageMs: uint }
export type SentRecord = RecordOf<typeof sentRecord>

const encodeStatement = signedFormat('record', record({ room: text, header: recordHeader }))

export interface RecordSigner {
  sign(statement: Uint8Array): Uint8Array | Promise<Uint8Array>
  verify(author: PeerId, statement: Uint8Array, signature: Uint8Array): boolean | Promise<boolean>
}

/** For in-memory rooms, whose peers have no keys and trust each other. */
const unsigned: RecordSigner = { sign: () => new Uint8Array(), verify: author => author !== ownerAuthor }

export interface StoredRecord extends RecordHeader {
  readonly value: Uint8Array
  /** Our own records are signed when they are first sent, so a burst of changes costs one signature. */
  signature: Uint8Array | Promise<Uint8Array> | null
  /** The latest time at which the value can have been published, according to `performance.now()`. */
  readonly sinceMs: number
  /** When this peer published the value, according to its wall clock. Absent if it received, restored or merged it. */
  readonly publishedAtMs?: number
}

export interface RecordChange extends RecordName {
  readonly cause: 'published' | 'received' | 'evicted'
}

export interface RecordStoreOptions {
  readonly self: PeerId
  /** Signatures cover it, so that a record cannot be replayed in another room. */
  readonly roomId: string
  readonly signer?: RecordSigner | undefined
  /** Only in a room that has an owner. */
  readonly ownerSigner?: RecordSigner | undefined
}

export class RecordStore {
  /** Authors that are present have their own allowance. The others share one. */
  isPresent: (author: PeerId) => boolean = () => false
  /** Whether a record may travel over the link to a peer, in either direction. */
  mayExchange: (peer: PeerId, name: RecordName) => boolean = () => true
  readonly #options: RecordStoreOptions
  readonly #authors = new Map<PeerId, Map<string, StoredRecord>>()
  readonly #events = new EventEmitter<{ change: RecordChange }>()

  constructor(options: RecordStoreOptions) {
    this.#options = options
  }

  /** An empty store with the same keys and the same rules for exchanging records. Its signatures are valid only in it. */
  forSubroom(name: string): RecordStore {
    const store = new RecordStore({ ...this.#options, roomId: `${this.#options.roomId} subroom ${name}` })
    store.mayExchange = (peer, record) => this.mayExchange(peer, record)
    return store
  }

  get({ author, topic }: RecordName): StoredRecord | undefined {
    return this.#authors.get(author)?.get(topic)
  }

  all(): StoredRecord[] {
    return [...this.#authors.values()].flatMap(topics => [...topics.values()])
  }

  subscribe(listener: (change: RecordChange) => void): () => void {
    return this.#events.on('change', listener)
  }

  /**
   * Versions follow the clock, so an author that reloads usually starts above its earlier ones without having seen them.
   * A value that is given a `versionMin` instead yields to any higher version, however old.
   */
  publish(name: RecordName, value: Uint8Array, versionMin?: number): void {
    if (value.length > recordBytesMax)
      throw new RangeError(
        `record: expected at most ${recordBytesMax} bytes, got ${value.length}; share a file instead`,
      )
    if (!this.#fitsAuthor(name, value))
      throw new RangeError(`record: one peer's records may take at most ${authorBytesMax} bytes; reuse a topic`)
    const version = Math.max(versionMin ?? Date.now(), (this.get(name)?.version ?? 0) + 1)
    const times = { sinceMs: performance.now(), ...(versionMin === undefined && { publishedAtMs: Date.now() }) }
    this.#set({ ...name, ...times, version, value, hash: hashOf(value), signature: null }, 'published')
  }

  async sign(stored: StoredRecord): Promise<SignedRecord> {
    const { author, topic, version, value } = stored
    stored.signature ??= this.#signerOf(author).sign(this.#statementOf(stored))
    return { author, topic, version, value, signature: await stored.signature }
  }

  wants(header: RecordHeader): boolean {
    const held = this.get(header)
    if (held === undefined) return !this.#isAbsent(header.author) || costOf(this.#absentRecords()) < absentBytesMax
    return compareVersions(header, held) > 0
  }

  /** Keeps the record if it is authentic and newer than ours. */
  async receive(signed: SignedRecord, ageMs = 0): Promise<void> {
    const received = toStored(signed, ageMs)
    if (this.wants(received) && (await this.isAuthentic(received))) this.keep(received)
  }

  isAuthentic(received: SignedRecord & RecordHeader): boolean | Promise<boolean> {
    return this.#signerOf(received.author).verify(received.author, this.#statementOf(received), received.signature)
  }

  /** Keeps a record that has passed `isAuthentic`, if it is newer than ours. */
  keep(received: StoredRecord): void {
    if (!this.wants(received) || !this.#fitsAuthor(received, received.value)) return
    const held = this.get(received)
    if (held !== undefined && this.#wasPublishedAfter(held, received))
      this.#set({ ...held, version: received.version + 1, signature: null }, 'published')
    else this.#set(received, 'received')
  }

  /** Drops the oldest records of absent authors while there are too many. `wants` then declines to fetch them again. */
  evict(): void {
    const absent = this.#absentRecords().sort((one, other) => one.version - other.version)
    let total = costOf(absent)
    for (const oldest of absent) {
      total -= costOf([oldest])
      if (total < absentBytesMax) return
      this.delete(oldest)
    }
  }

  delete({ author, topic }: RecordName): void {
    const topics = this.#authors.get(author)
    if (!topics?.delete(topic)) return
    if (topics.size === 0) this.#authors.delete(author)
    this.#events.emit('change', { author, topic, cause: 'evicted' })
  }

  #set(stored: StoredRecord, cause: RecordChange['cause']): void {
    const { author, topic } = stored
    this.#authors.set(author, (this.#authors.get(author) ?? new Map()).set(topic, stored))
    this.#events.emit('change', { author, topic, cause })
    if (this.#isAbsent(author)) this.evict()
  }

  /** Whether we published our value later, and the other one has a higher version only because its clock was ahead of ours. */
  #wasPublishedAfter(held: StoredRecord, received: StoredRecord): boolean {
    if (held.publishedAtMs === undefined) return false
    if (held.author === this.#options.self) return true // We signed the other one before a reload.
    // The owner's other device may still be publishing, so we compare ages. A member can lie about an age, so we consult
    // it only if the version shows that the clocks disagree. The monotonic clock can stop while a device sleeps.
    const heldAgeMs = Math.max(ageOf(held), Date.now() - held.publishedAtMs)
    return received.version > Date.now() && ageOf(received) > heldAgeMs
  }

  #fitsAuthor({ author, topic }: RecordName, value: Uint8Array): boolean {
    const others = [...(this.#authors.get(author)?.values() ?? [])].filter(other => other.topic !== topic)
    return costOf([...others, { value }]) <= authorBytesMax
  }

  #isAbsent(author: PeerId): boolean {
    return author !== this.#options.self && author !== ownerAuthor && !this.isPresent(author)
  }

  #absentRecords(): StoredRecord[] {
    return [...this.#authors].flatMap(([author, topics]) => (this.#isAbsent(author) ? [...topics.values()] : []))
  }

  #signerOf(author: PeerId): RecordSigner {
    const { signer = unsigned, ownerSigner = signer } = this.#options
    return author === ownerAuthor ? ownerSigner : signer
  }

  #statementOf(header: RecordHeader): Uint8Array {
    return encodeStatement({ room: this.#options.roomId, header })
  }
}

/** Positive if the first copy of a record is newer. The hash breaks ties. */
export const compareVersions = (one: RecordHeader, other: RecordHeader): number =>
  one.version - other.version || Number(one.hash > other.hash) - Number(one.hash < other.hash)

export const toStored = (signed: SignedRecord, ageMs = 0): SignedRecord & StoredRecord => ({
  ...signed,
  hash: hashOf(signed.value),
  sinceMs: performance.now() - ageMs,
})

/** Always fits in a message, even if a member has reported the largest possible age. */
export const ageOf = ({ sinceMs }: StoredRecord): number =>
  Math.max(0, Math.min(uintMax, Math.floor(performance.now() - sinceMs)))

export const hashOf = (bytes: Uint8Array): string => toHex(sha256(bytes).subarray(0, 16))

export const costOf = (records: readonly { readonly value: Uint8Array }[]): number =>
  records.reduce((sum, { value }) => sum + value.length + overheadBytes, 0)
