// Routes a document's edits. A peer that has a link to all others sends them directly. Otherwise the writers flood them over
// the links that are open anyway. Each writer also keeps a link to the next one on a ring, so the writers stay connected however few
// of the room's members they are. Readers cannot vouch for an edit, so the first writer on the ring broadcasts for them.

import type { PeerId } from '../../../engine/core/ids.ts'
import { startTimeout } from '../../../network/base/async/unthrottled-timers.ts'
import { ringOf } from '../../../network/connections/topology.ts'
import { fullMeshNeighborsMax } from '../../../network/transport/network-adapter.ts'
import type { DocumentSender } from '../network/document-mux.ts'
import { updateBytesMax } from '../network/messages.ts'
import { mergeManyUpdates } from './merge-updates.ts'
import { UpdateBatcher } from './update-batcher.ts'

/** One frame at 60 Hz. */
export const batchIntervalMs = 16
/** A flooded batch holds everyone's edits, and goes to about eight peers. */
const floodIntervalMs = 50
/** Most neighbors already have what we pass on, so they fetch anything larger if they need it. */
const floodBytesMax = 16_384
/** A newcomer learns about the writers in no particular order, and the right successor is usually a neighbor already. */
const successorDelayMs = 500

interface OverlayPeer {
  readonly id: PeerId
  readonly isWriter: boolean
  readonly isReachable: boolean
  readonly hasSentDigest: boolean
}

export interface OverlayOptions {
  readonly self: PeerId
  readonly channel: DocumentSender
  readonly peers: ReadonlyMap<PeerId, OverlayPeer>
  readonly canWrite: () => boolean
  readonly onSent: (to: PeerId, update: Uint8Array) => void
  /** The update for these peers is too large to send, so they have to fetch it. */
  readonly onTooLarge: (peers: readonly PeerId[]) => void
}

interface OutgoingUpdate {
  readonly bytes: Uint8Array
  readonly isMerge: boolean
  /** Peers that need not be sent it. Null for our own edits. */
  readonly skipped: ReadonlySet<PeerId> | null
}

export class Overlay {
  readonly #options: OverlayOptions
  readonly #batcher = new UpdateBatcher<OutgoingUpdate>(
    () => (this.#isSmallMesh ? batchIntervalMs : floodIntervalMs),
    updates => this.#send(updates),
  )
  #successor: PeerId | null = null
  #cancelLinking: (() => void) | null = null

  constructor(options: OverlayOptions) {
    this.#options = options
  }

  /** Whether we have a link to every peer that has the document open. */
  get isFullyLinked(): boolean {
    const { channel, peers } = this.#options
    return [...peers.keys()].every(peer => channel.isLinked(peer))
  }

  get linkedPeers(): PeerId[] {
    const { channel, peers } = this.#options
    return [...peers.keys()].filter(peer => channel.isLinked(peer))
  }

  /** The next reachable writer on the ring. */
  get successor(): PeerId | null {
    const ring = this.#ring()
    return ring.length === 1 ? null : ring[(ring.indexOf(this.#options.self) + 1) % ring.length]!
  }

  /** Whether it falls to us to broadcast edits and digests for readers. */
  get isBroadcaster(): boolean {
    const { self, channel, peers, canWrite } = this.#options
    const isNeeded = [...peers.values()].some(({ id, isWriter }) => !isWriter && !channel.isLinked(id))
    return isNeeded && canWrite() && this.#ring()[0] === self
  }

  sendEdit(bytes: Uint8Array): void {
    this.#batcher.push({ bytes, isMerge: false, skipped: null })
  }

  /** Passes on what was new to us in a peer's update. */
  forward(bytes: Uint8Array, isMerge: boolean, skipped: readonly PeerId[]): void {
    if (this.#options.canWrite()) this.#batcher.push({ bytes, isMerge, skipped: new Set(skipped) })
  }

  flush(): void {
    this.#batcher.flush()
  }

  /** Call this when the peers, their roles or their links have changed. */
  update(): void {
    if (!this.isFullyLinked) this.#options.channel.updateListing()
    const { successor } = this
    if (successor === this.#successor) return
    this.#successor = successor
    this.#cancelLinking?.()
    this.#cancelLinking = successor && startTimeout(successorDelayMs, () => this.keepLinked())
  }

  /** Call this more often than an idle link is closed. A reader needs the link only until it has heard from some writer. */
  keepLinked(): void {
    const { channel, peers, canWrite } = this.#options
    const hasHeard = [...peers.values()].some(peer => peer.isWriter && peer.isReachable && peer.hasSentDigest)
    if (this.#successor !== null && (canWrite() || !hasHeard)) channel.send(this.#successor, { type: 'link' })
  }

  close(): void {
    this.#cancelLinking?.()
  }

  get #isSmallMesh(): boolean {
    return this.#options.peers.size <= fullMeshNeighborsMax && this.isFullyLinked
  }

  /** The reachable writers and this peer. */
  #ring(): PeerId[] {
    const { self, peers } = this.#options
    const writers = [...peers.values()].filter(({ isWriter, isReachable }) => isWriter && isReachable)
    return ringOf([self, ...writers.map(({ id }) => id)]).map(({ peer }) => peer)
  }

  #send(updates: readonly OutgoingUpdate[]): void {
    for (const isMerge of [true, false]) {
      const batch = updates.filter(update => update.isMerge === isMerge)
      if (batch.length > 0) this.#sendBatch(batch, isMerge)
    }
  }

  #sendBatch(batch: readonly OutgoingUpdate[], isMerge: boolean): void {
    const { channel, onSent, onTooLarge } = this.#options
    const mergeIfSmall = (updates: readonly OutgoingUpdate[]) => {
      const bytes = mergeManyUpdates(updates.map(({ bytes }) => bytes))
      return bytes.length <= (updates.some(({ skipped }) => skipped === null) ? updateBytesMax : floodBytesMax)
        ? bytes
        : null
    }
    const whole = mergeIfSmall(batch)
    const [isDirect, isSmallMesh] = [!isMerge && this.isFullyLinked, this.#isSmallMesh]
    const mustFetch: PeerId[] = []
    for (const peer of this.linkedPeers) {
      const needed = batch.filter(({ skipped }) => !skipped?.has(peer))
      if (needed.length === 0) continue
      const bytes = needed.length === batch.length ? whole : mergeIfSmall(needed)
      if (bytes === null) mustFetch.push(peer)
      else if (!isDirect) channel.send(peer, { type: 'flood', bytes, isMerge })
      else if (isSmallMesh) channel.sendCompactUpdate(peer, bytes)
      else channel.send(peer, { type: 'update', bytes })
      if (bytes !== null) onSent(peer, bytes)
    }
    if (mustFetch.length > 0) onTooLarge(mustFetch)
    if (whole !== null && this.isBroadcaster) channel.broadcast({ type: 'flood', bytes: whole, isMerge })
  }
}
