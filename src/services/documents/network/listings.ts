// In a room that is not a full mesh, each member lists its open documents in a record. Greeting every member instead would take
// a broadcast from each of them for every newcomer.

import type { PeerId } from '../../../engine/core/ids.ts'
import { startTimeout } from '../../../network/base/async/unthrottled-timers.ts'
import { encodeWithSchema } from '../../../network/base/encoding/schema-codec.ts'
import type { Records } from '../../../network/room/records/records.ts'
import { hashOf } from '../../../network/room/records/store.ts'
import type { RoomLike } from '../../../network/room/room-like.ts'
import { type ListedDocument, type Listing, listing, listingsTopic } from './messages.ts'

/** Lets a page open its documents and set their awareness states in one record. */
const publishDelayMs = 50
/** Every member verifies every record. Scaling the interval with the room bounds that work, even if all cursors move at once. */
const publishIntervalPerMemberMs = 20
/** Leaves room in a record for the other fields of every document. */
const awarenessTotalBytesMax = 160_000

export interface ListingsOptions {
  readonly room: RoomLike
  readonly isLinkedToAll: () => boolean
  readonly ownDocuments: () => ListedDocument[]
  /** May be called again with the same documents. */
  readonly onListing: (member: PeerId, documents: readonly ListedDocument[]) => void
}

export class Listings {
  readonly #options: ListingsOptions
  readonly #records: Records<Listing>
  readonly #unsubscribe: () => void
  #published: { readonly hash: string; readonly atMs: number } | null = null
  #cancelPublishing: (() => void) | null = null

  constructor(options: ListingsOptions) {
    this.#options = options
    this.#records = options.room.records(listingsTopic, listing)
    this.#unsubscribe = this.#records.subscribe(member => this.read(member))
  }

  /** Reports the member's listing, if its current page load has published one. */
  read(member: PeerId): void {
    const { room, onListing } = this.#options
    if (this.#documentsOf(member) === null) return
    void room.charge(member, () => {
      const documents = this.#documentsOf(member)
      if (documents !== null) onListing(member, documents)
    })
  }

  readAll(): void {
    for (const member of this.#options.room.peers.keys()) this.read(member)
  }

  /** Publishes our listing soon, if it has changed. A page that has always had a link to everyone needs none. */
  update(): void {
    const { peers, signal } = this.#options.room
    if (this.#cancelPublishing !== null || signal.aborted) return
    if (this.#published === null && this.#options.isLinkedToAll()) return
    const dueMs = (this.#published?.atMs ?? Number.NEGATIVE_INFINITY) + publishIntervalPerMemberMs * peers.size
    this.#cancelPublishing = startTimeout(Math.max(publishDelayMs, dueMs - performance.now()), () => this.#publish())
  }

  close(): void {
    this.#unsubscribe()
    this.#cancelPublishing?.()
  }

  #documentsOf(member: PeerId): readonly ListedDocument[] | null {
    const { room } = this.#options
    const value = room.peers.has(member) ? this.#records.get(member) : undefined
    return value !== undefined && value.session === room.sessionOf(member) ? value.documents : null
  }

  #publish(): void {
    const { room, ownDocuments } = this.#options
    this.#cancelPublishing = null
    let awarenessBytes = 0
    const documents = ownDocuments().map(document => {
      awarenessBytes += document.awareness.length
      return awarenessBytes > awarenessTotalBytesMax ? { ...document, awareness: new Uint8Array() } : document
    })
    const value = { session: room.sessionOf(room.self)!, documents }
    const hash = hashOf(encodeWithSchema(listing, value))
    if (hash === this.#published?.hash) return
    try {
      this.#records.publish(value)
      this.#published = { hash, atMs: performance.now() }
    } catch (error) {
      room.reportConnectionProblem('documents', (error as Error).message) // The application's records have filled our allowance.
    }
  }
}
