// A bounded table of the pages seen on the Nostr relays, by Nostr key.

import type { PeerId } from '../../../engine/core/ids.ts'
import { addAsLatest } from '../../base/limits/least-recently-used.ts'
import { adapterPeersMax } from '../../transport/network-adapter.ts'
import { peerExpiryMs } from './announcement-times.ts'
import type { RemotePage } from './remote-page.ts'

const pagesMax = 2 * adapterPeersMax

export class KnownPages {
  /** Least recently heard first. */
  readonly #pages = new Map<string, RemotePage>()
  /** Pages that have left. Relays reorder events, so their announcements can still arrive. */
  readonly #left = new Set<string>()
  readonly #changed: () => void
  /** Higher than any batch number sent to an evicted page, which would ignore a repeated number if it came back. */
  #firstBatchNumber = 0

  constructor(changed: () => void) {
    this.#changed = changed
  }

  has(publicKey: string): boolean {
    return this.#pages.has(publicKey)
  }

  /** Includes expired pages. */
  hasPageOf(peer: PeerId): boolean {
    return [...this.#pages.values()].some(page => page.peer === peer)
  }

  recent(): RemotePage[] {
    return [...this.#pages.values()].filter(isRecent)
  }

  recentPeers(): PeerId[] {
    return [...new Set(this.recent().map(({ peer }) => peer))]
  }

  /** Call this for each event. Returns null if the page has left, or has used another peer ID before. */
  record(publicKey: string, peer: PeerId, create: (firstBatchNumber: number) => RemotePage): RemotePage | null {
    const known = this.#pages.get(publicKey)
    if (this.#left.has(publicKey) || (known !== undefined && known.peer !== peer)) return null
    const wasRecent = known !== undefined && isRecent(known)
    const page = known ?? create(this.#firstBatchNumber)
    page.heardMs = performance.now()
    this.#pages.delete(publicKey)
    if (this.#pages.size === pagesMax) this.#evictOldest()
    this.#pages.set(publicKey, page)
    if (!wasRecent) this.#changed()
    return page
  }

  recordLeaving(publicKey: string): void {
    addAsLatest(this.#left, publicKey, pagesMax)
    this.#remove(publicKey)
  }

  removeAll(isRemoved: (page: RemotePage) => boolean): void {
    for (const [publicKey, page] of this.#pages) if (isRemoved(page)) this.#remove(publicKey)
  }

  /** Does not call `changed`. */
  clear(): void {
    for (const page of this.#pages.values()) page.close()
    this.#pages.clear()
  }

  #evictOldest(): void {
    const [publicKey, { nextNumber }] = this.#pages.entries().next().value!
    this.#firstBatchNumber = Math.max(this.#firstBatchNumber, nextNumber)
    this.#remove(publicKey)
  }

  #remove(publicKey: string): void {
    this.#pages.get(publicKey)?.close()
    if (this.#pages.delete(publicKey)) this.#changed()
  }
}

const isRecent = ({ heardMs }: RemotePage): boolean => heardMs >= performance.now() - peerExpiryMs
