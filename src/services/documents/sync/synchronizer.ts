// Keeps one document in sync with the peers that have it open. The overlay carries edits as they are made. Linked peers exchange
// heartbeats with a digest of their state, and a peer that sees a different digest fetches the edits it lacks.

import { diffUpdate, encodeStateVector } from 'yjs'
import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { fromHex, toHex } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { backoffMs } from '../../../network/base/async/backoff.ts'
import { sleep, waitAtMost } from '../../../network/base/async/sleep.ts'
import { startInterval, startTimeout } from '../../../network/base/async/unthrottled-timers.ts'
import { randomElement } from '../../../network/base/identity/random-id.ts'
import { documentHeartbeatIntervalMs, drainTimeoutMs, failoverDelayMs, quietPeriodMs } from '../limits.ts'
import type { DocumentSender } from '../network/document-mux.ts'
import type {
  DocumentMessage,
  DocumentRequest,
  DocumentResponse,
  DocumentRole,
  SaveRequest,
  SaveResult,
  WriterProof,
} from '../network/messages.ts'
import type { DocumentEvents, DocumentStatus, DocumentWarning } from '../public-types.ts'
import { AlwaysOnSaves } from './always-on-saves.ts'
import { DiffPages, downloadDiff, knownPartOf } from './diff-transfer.ts'
import { isTooLargeToShare } from './document-size.ts'
import { EncodedStateCache, emptyStateDigest } from './encoded-state-cache.ts'
import { IncomingUpdates, type Rejection } from './incoming-updates.ts'
import { Overlay } from './overlay.ts'
import type { DocumentUpdates } from './update-origins.ts'

const fetchBackoff = { firstMs: 1000, maxMs: 30_000 } as const
/** How long we expect a peer to take to fetch a large edit over a slow link. */
const catchUpTimeoutMs = 60_000
/** Per peer. The request that a peer sends when it closes the document can overlap with an earlier one. */
const concurrentSavesMax = 2

export interface DocumentSynchronizerOptions {
  readonly self: PeerId
  readonly updates: DocumentUpdates
  readonly channel: DocumentSender
  readonly isAlwaysOn: boolean
  readonly canWrite: () => boolean
  readonly writerProof: () => WriterProof | null
  readonly verifyWriter: (peer: PeerId, writerProof: WriterProof | null) => boolean
  /** Runs work on behalf of a peer, and charges the time to its budget. */
  readonly charge: <Result>(peer: PeerId, work: () => Result) => Promise<Result>
  /** `sync`, `progress`, `alwaysOn` or `peers` may have changed. */
  readonly onStatusChange: () => void
  /** A linked peer has just opened the document, has just found us, or is reachable again. */
  readonly onPeerFound: (peer: PeerId) => void
  readonly onTransfer: (transfer: DocumentEvents['transfer']) => void
  readonly onWarning: (warning: DocumentWarning) => void
  readonly onMisbehavingPeer: (peer: PeerId, reason: string) => void
}

/** A peer that has the document open. */
class DocumentPeer {
  readonly id: PeerId
  isWriter = false
  isReachable: boolean
  /** False as long as we know it only from its listing. */
  hasSentDigest = false
  /** From its latest heartbeat. Null if we have since learned that it has edits we lack. */
  digest: string | null = null
  /** Its digest when we last had all of its edits. There is nothing more to fetch until that changes. */
  fetchedDigest: string | null = null
  /** Whether we have had all of its edits at least once. */
  hasSynced = false
  /** Whether it has reported the same state as ours since our last edit. */
  hasOurEdits = false
  /** Consecutive fetches or updates that we could not complete or apply. */
  failures = 0
  /** Whether it relied on others to pass on its latest update. */
  isFlooding = false
  hasWarned = false
  /** A fetch that is waiting for its turn. */
  queuedFetch: Promise<void> | null = null
  fetchCount = 0
  /** The number of `save` requests for which we are fetching its edits. */
  saveCount = 0

  constructor(id: PeerId, isReachable: boolean) {
    this.id = id
    this.isReachable = isReachable
  }
}

interface Download {
  readonly source: DocumentPeer
  readonly canceled: AbortController
  progress: DocumentStatus['progress']
  stopFailover: (() => void) | null
}

export class DocumentSynchronizer {
  readonly peers = new Map<PeerId, DocumentPeer>()
  readonly #options: DocumentSynchronizerOptions
  readonly #encoded: EncodedStateCache
  readonly #incoming: IncomingUpdates
  readonly #overlay: Overlay
  readonly #pages = new DiffPages()
  readonly #saves = new AlwaysOnSaves({
    requestSave: peer => this.#requestSave(peer),
    onStatusChange: () => this.#options.onStatusChange(),
  })
  /** A proof counts until its peer leaves the room, because a writer's last edits can arrive after it has closed the document. */
  readonly #provenWriters = new Set<PeerId>()
  readonly #closed = new AbortController()
  readonly #unsubscribes: (() => void)[]
  #isStarted = false
  /** Fetches run one at a time, so that a newcomer downloads the document only once. */
  #lastFetch: Promise<unknown> = Promise.resolve()
  #currentDownload: Download | null = null
  #changedMs = Number.NEGATIVE_INFINITY
  #stopQuietTimer: (() => void) | null = null
  #stopRecheckTimer: (() => void) | null = null
  /** The number of large edits that peers are still fetching. */
  #largeEditCount = 0
  /** What we serve while draining: edits made after closing, or after giving up the permit, must stay private. */
  #finalState: Uint8Array | null = null
  #hasReportedDamage = false

  constructor(options: DocumentSynchronizerOptions) {
    this.#options = options
    const { self, updates, channel, canWrite } = options
    this.#encoded = new EncodedStateCache(updates.doc)
    this.#overlay = new Overlay({
      self,
      channel,
      peers: this.peers,
      canWrite,
      onSent: (to, update) => this.#reportSent(to, 'update', update),
      onTooLarge: peers => void this.#askToCatchUp(peers),
    })
    this.#incoming = new IncomingUpdates({
      updates,
      onMissing: peer => void this.#fetchMissing(peer),
      onRejected: (peer, rejection) => this.#reject(peer, rejection),
      onMisbehavingPeer: options.onMisbehavingPeer,
    })
    this.#unsubscribes = [
      updates.listen({
        onLocalUpdate: update => this.#onLocalUpdate(update),
        onIncomingUpdate: (update, from, isDiff) => this.#onIncomingUpdate(update, from, isDiff),
        onUnreportedChange: () => {
          this.#onChange(null)
          this.#saves.handleEdit()
        },
      }),
    ]
  }

  get sync(): DocumentStatus['sync'] {
    if (this.peers.size === 0) return 'alone'
    if (this.reachablePeers.length === 0) return 'reconnecting'
    if (this.progress !== null) return 'syncing'
    const writers = this.#writers()
    if (writers.some(({ failures }) => failures > 0)) return 'syncing'
    if (writers.length === 0 || writers.some(({ hasSynced }) => hasSynced)) return 'synced'
    const isEmpty =
      writers.some(({ hasSentDigest }) => hasSentDigest) && writers.every(({ fetchCount }) => fetchCount === 0)
    return isEmpty ? 'synced' : 'syncing'
  }

  get progress(): DocumentStatus['progress'] {
    return this.#currentDownload?.progress ?? null
  }

  get reachablePeers(): DocumentPeer[] {
    return [...this.peers.values()].filter(({ isReachable }) => isReachable)
  }

  get alwaysOn(): DocumentStatus['alwaysOn'] {
    return this.#saves.status
  }

  get isActive(): boolean {
    return this.#isStarted && !this.#closed.signal.aborted
  }

  get role(): DocumentRole {
    return { writerProof: this.#options.writerProof(), isAlwaysOn: this.#options.isAlwaysOn }
  }

  /** Call this once the stored document is loaded, so that we fetch only what it lacks. */
  start(): void {
    if (this.#isStarted || this.#closed.signal.aborted) return
    this.#isStarted = true
    const { canWrite, isAlwaysOn } = this.#options
    // The stored copy may hold edits that were made offline.
    if (canWrite() && !isAlwaysOn && this.#encoded.digest !== emptyStateDigest) this.#saves.handleEdit()
    this.#unsubscribes.push(startInterval(documentHeartbeatIntervalMs, () => this.#onHeartbeatTimer()))
    this.#greetEveryone()
    this.#options.channel.readListings()
  }

  handlePermitChange(): void {
    if (this.#options.canWrite()) this.#saves.handleEdit() // Our copy may hold edits that we could not share before.
    if (!this.isActive) return
    this.#greetEveryone()
    this.#overlay.keepLinked()
  }

  /** Peers that have no link to us find the new state in our listing, and then so can the others. */
  shareAwareness(bytes: Uint8Array): void {
    const { channel } = this.#options
    if (!this.#overlay.isFullyLinked) return channel.updateListing()
    for (const peer of this.peers.keys()) channel.send(peer, { type: 'awareness', bytes })
  }

  handlePeerReachable(id: PeerId): void {
    const { channel, onPeerFound } = this.#options
    const isLinked = channel.isLinked(id)
    if (this.isActive && isLinked) channel.send(id, this.#heartbeat(true))
    const peer = this.peers.get(id)
    if (peer === undefined) return
    if (!peer.isReachable) {
      peer.isReachable = true
      if (isLinked) onPeerFound(id)
      if (peer.hasSentDigest) this.#fetchIfNeeded(peer)
      this.#scheduleFailover()
    }
    this.#onPeersChange()
  }

  /** We keep sending it our edits, which the room delivers if it returns. */
  handlePeerUnreachable(id: PeerId): void {
    const peer = this.peers.get(id)
    if (peer === undefined) return
    peer.isReachable = false
    this.#saves.remove(id)
    this.#scheduleFailover()
    this.#onPeersChange()
  }

  handlePeerLeft(peer: PeerId): void {
    this.#provenWriters.delete(peer)
    this.#removePeer(peer)
  }

  handleListed(member: PeerId, role: DocumentRole): void {
    this.#setRole(member, role)
    this.#options.onStatusChange()
  }

  handleMessage(from: PeerId, message: DocumentMessage): void {
    switch (message.type) {
      case 'heartbeat':
        return this.#handleHeartbeat(from, message)
      case 'digest':
        return this.#handleDigest(from, message.stateDigest, false)
      case 'link':
        return this.#options.channel.send(from, this.#heartbeat(false))
      case 'closed':
        return this.#removePeer(from)
      case 'update':
      case 'flood':
        return this.#receiveUpdate(from, message)
    }
  }

  handleRequest(from: PeerId, request: DocumentRequest): DocumentResponse | Promise<DocumentResponse> {
    if (request.type === 'catchUp') return this.#fetchMissing(from).then(() => null)
    return this.#pages.pageFor(from, request.offset, () => {
      const diff = this.#encodeDiff(from, request.stateVector)
      if (diff !== undefined) this.#reportSent(from, 'diff', diff)
      return diff
    })
  }

  /**
   * Resolves to true once we have everything that a writer had when it sent this digest. An ordinary fetch would not prove that,
   * because a late heartbeat can cancel it.
   */
  async catchUpWith(id: PeerId, { stateDigest, writerProof }: SaveRequest): Promise<boolean> {
    if (this.isActive && !this.peers.has(id))
      this.#handleHeartbeat(id, { type: 'heartbeat', stateDigest, writerProof, expectsReply: false, isAlwaysOn: false })
    const peer = this.peers.get(id)
    if (peer === undefined || !peer.isWriter || peer.saveCount >= concurrentSavesMax) return false
    const isEqual = () => toHex(stateDigest) === this.#encoded.digest
    if (isEqual()) return true
    peer.saveCount++
    this.#scheduleFailover()
    const fetched = this.#lastFetch.then(() => isEqual() || this.#download(peer))
    this.#lastFetch = fetched
    return await fetched.finally(() => peer.saveCount--)
  }

  #receiveUpdate(from: PeerId, message: Extract<DocumentMessage, { type: 'update' | 'flood' }>): void {
    if (!this.#provenWriters.has(from)) return this.#warnOnce({ type: 'reader', peer: from })
    const peer = this.peers.get(from)
    if (peer !== undefined) peer.isFlooding = message.type === 'flood'
    const isMerge = message.type === 'flood' && message.isMerge
    this.#incoming.receiveEdit(from, message.bytes, isMerge ? 'diff' : 'edit')
    this.#reportReceived(from, isMerge ? 'diff' : 'update', message.bytes)
  }

  #reportSent(to: PeerId, kind: 'update' | 'diff', { length }: Uint8Array): void {
    this.#options.onTransfer({ from: this.#options.self, to, kind, bytes: length })
  }

  #reportReceived(from: PeerId, kind: 'update' | 'diff', { length }: Uint8Array): void {
    this.#options.onTransfer({ from, to: this.#options.self, kind, bytes: length })
  }

  /** Sends the remaining edits. If peers are still fetching a large one, waits until they have everything up to now. */
  async drain(): Promise<void> {
    this.#overlay.flush()
    if (this.#largeEditCount === 0) return
    const state = this.#encoded.diffFor(encodeStateVector(new Map()))
    this.#finalState = state
    await waitAtMost(drainTimeoutMs, this.#askToCatchUp(this.#overlay.linkedPeers))
    if (this.#finalState === state) this.#finalState = null
  }

  /**
   * Call this right before `close`. Resolves once the connected peers have our edits, and always-on peers have saved them. It asks
   * even the members that we have not heard from, because the document may have been opened only a moment ago.
   */
  async deliverEdits(): Promise<void> {
    const { channel, canWrite } = this.#options
    if (!canWrite()) return await this.drain()
    this.#overlay.flush()
    const { hasEdits, unconfirmedPeers } = this.#saves
    if (!hasEdits && unconfirmedPeers.length === 0) return
    try {
      this.#finalState = this.#encoded.diffFor(encodeStateVector(new Map()))
    } catch (error) {
      return this.#reportDamage(error as Error)
    }
    const { successor } = this.#overlay
    const needsLink = hasEdits && successor !== null && !this.#writers().some(({ id }) => channel.isLinked(id))
    await channel.requestLastSaves(
      [...unconfirmedPeers, ...(needsLink ? [successor] : [])],
      hasEdits,
      this.#saveRequest(),
    )
    this.#finalState = null
  }

  close(): void {
    this.#closed.abort()
    this.#currentDownload?.canceled.abort()
    for (const stop of this.#unsubscribes) stop()
    this.#stopQuietTimer?.()
    this.#stopRecheckTimer?.()
    this.#incoming.close()
    this.#overlay.close()
    for (const peer of this.peers.keys()) this.#saves.remove(peer)
    this.peers.clear()
    this.#options.onStatusChange()
  }

  // Sending

  #onLocalUpdate(update: Uint8Array): void {
    const { canWrite, onWarning } = this.#options
    this.#onChange(update)
    this.#saves.handleEdit()
    for (const peer of this.peers.values()) peer.hasOurEdits = false
    if (!canWrite()) return onWarning({ type: 'unshared' })
    if (isTooLargeToShare(update)) onWarning({ type: 'edit-too-large' })
    this.#overlay.sendEdit(update)
  }

  #onIncomingUpdate(update: Uint8Array, from: PeerId | null, isDiff: boolean): void {
    // While people type, a diff mostly holds edits that were on their way anyway. Not everyone should save a version for that.
    const isMerge = isDiff && !this.#isChanging
    this.#onChange(update)
    if (from === null) return
    const source = this.peers.get(from)
    const isFetched = isDiff && this.#currentDownload?.source.id === from
    const mayBeMissed = isFetched ? this.#options.channel.isLargeRoom : source?.isFlooding
    if (!mayBeMissed && this.#overlay.isFullyLinked) return
    // A peer that agreed with the source has the diff already, and one that we have not heard from is about to compare digests.
    const isCovered = ({ hasSentDigest, digest }: DocumentPeer) =>
      !hasSentDigest || (digest !== null && digest === source?.digest)
    const covered = isFetched ? [...this.peers.values()].filter(isCovered) : []
    this.#overlay.forward(update, isMerge, [from, ...covered.map(({ id }) => id)])
  }

  async #askToCatchUp(peers: readonly PeerId[]): Promise<void> {
    const { channel } = this.#options
    this.#largeEditCount++
    await Promise.all(peers.map(peer => channel.request(peer, { type: 'catchUp' }, { timeoutMs: catchUpTimeoutMs })))
    this.#largeEditCount--
  }

  async #requestSave(peer: PeerId): Promise<SaveResult | null> {
    const { channel, canWrite } = this.#options
    if (!canWrite()) return 'failed'
    this.#overlay.flush() // If the edits arrive first, the digests match and the peer has nothing to fetch.
    const options = { timeoutMs: catchUpTimeoutMs, signal: this.#closed.signal }
    return await channel.requestSave(peer, this.#saveRequest(), options)
  }

  #saveRequest(): SaveRequest {
    return { type: 'save', stateDigest: fromHex(this.#encoded.digest), writerProof: this.#options.writerProof() }
  }

  #encodeDiff(peer: PeerId, stateVector: Uint8Array): Uint8Array | undefined {
    const { updates, canWrite, onMisbehavingPeer } = this.#options
    try {
      const known = knownPartOf(stateVector, updates.doc)
      if (this.isActive && canWrite()) return this.#encoded.diffFor(known)
      if (this.#finalState !== null) return diffUpdate(this.#finalState, known)
    } catch (error) {
      if (error instanceof MalformedError) onMisbehavingPeer(peer, error.message)
      else this.#reportDamage(error as Error)
    }
    return undefined
  }

  #reportDamage({ message }: Error): void {
    if (this.#hasReportedDamage) return
    this.#hasReportedDamage = true
    this.#options.onWarning({ type: 'storage', code: 'damaged', message: `the document cannot be encoded: ${message}` })
  }

  // Heartbeats

  #heartbeat(expectsReply: boolean): DocumentMessage {
    return { type: 'heartbeat', stateDigest: fromHex(this.#encoded.digest), expectsReply, ...this.role }
  }

  #greetEveryone(): void {
    const { channel } = this.#options
    channel.sendToLinked(this.#heartbeat(true))
    channel.updateListing()
  }

  #sendHeartbeats(): void {
    const { channel } = this.#options
    if (!this.isActive) return
    channel.sendToLinked(this.#heartbeat(false))
    if (this.#overlay.isBroadcaster) channel.broadcast({ type: 'digest', stateDigest: fromHex(this.#encoded.digest) })
  }

  #onChange(update: Uint8Array | null): void {
    this.#encoded.handleUpdate(update)
    this.#changedMs = performance.now()
    if (this.#stopQuietTimer === null) this.#announceWhenQuiet()
  }

  /** A heartbeat at each pause reveals a lost update long before the periodic one would. */
  #announceWhenQuiet(): void {
    const waitMs = this.#changedMs + quietPeriodMs - performance.now()
    this.#stopQuietTimer = waitMs > 0 ? startTimeout(waitMs, () => this.#announceWhenQuiet()) : null
    if (waitMs > 0) return
    if (this.#options.canWrite()) this.#sendHeartbeats()
    // A heartbeat that arrived among edits proved nothing. If its sender has not changed since, it will not send another soon.
    this.#stopRecheckTimer?.()
    this.#stopRecheckTimer = startTimeout(quietPeriodMs / 2, () => {
      for (const peer of this.#writers()) if (peer.hasSentDigest && !this.#isChanging) this.#fetchIfNeeded(peer)
    })
  }

  /** While edits are in transit, digests differ even though nothing was lost. */
  get #isChanging(): boolean {
    return performance.now() - this.#changedMs < quietPeriodMs / 2
  }

  #onHeartbeatTimer(): void {
    this.#sendHeartbeats()
    this.#overlay.keepLinked()
    // If edits never pause, we cannot compare digests, so we fall back on anti-entropy with a random writer.
    const writer = this.#isChanging ? randomElement(this.#sources()) : undefined
    if (writer !== undefined) void this.#fetchMissing(writer.id)
  }

  #handleHeartbeat(from: PeerId, heartbeat: Extract<DocumentMessage, { type: 'heartbeat' }>): void {
    const { channel, onPeerFound } = this.#options
    const isNew = !this.peers.has(from)
    const isGreeting = heartbeat.expectsReply || !this.peers.get(from)?.hasSentDigest
    if (heartbeat.expectsReply) this.#saves.remove(from) // It may have restarted with another disk.
    this.#setRole(from, heartbeat)
    if (heartbeat.expectsReply || isNew) channel.send(from, this.#heartbeat(false))
    if (isGreeting) onPeerFound(from)
    this.#handleDigest(from, heartbeat.stateDigest, isGreeting)
  }

  #handleDigest(from: PeerId, stateDigest: Uint8Array, isGreeting: boolean): void {
    const peer = this.peers.get(from)
    if (peer === undefined) return
    peer.digest = toHex(stateDigest)
    peer.hasSentDigest = true
    if (isGreeting || !this.#isChanging) this.#fetchIfNeeded(peer)
    this.#options.onStatusChange()
  }

  /** Adds the peer if it is new. */
  #setRole(id: PeerId, { writerProof, isAlwaysOn }: DocumentRole): void {
    const { channel, canWrite, verifyWriter } = this.#options
    const wasWriter = this.peers.get(id)?.isWriter
    const peer = this.peers.get(id) ?? new DocumentPeer(id, channel.isReachable(id))
    this.peers.set(id, peer)
    // Verifying a proof takes milliseconds, so we do it only once.
    peer.isWriter = (writerProof !== null && this.#provenWriters.has(id)) || verifyWriter(id, writerProof)
    if (peer.isWriter) this.#provenWriters.add(id)
    // A peer that may not write cannot serve what it saves.
    if (!peer.isWriter) this.#saves.remove(id)
    else if (isAlwaysOn && peer.isReachable) this.#saves.add(id, canWrite())
    if (peer.isWriter !== wasWriter) this.#overlay.update()
  }

  #removePeer(peer: PeerId): void {
    this.#pages.forget(peer)
    this.#saves.remove(peer)
    if (this.peers.delete(peer)) this.#onPeersChange()
  }

  #onPeersChange(): void {
    this.#overlay.update()
    this.#options.onStatusChange()
  }

  #writers(): DocumentPeer[] {
    return this.reachablePeers.filter(({ isWriter }) => isWriter)
  }

  // Fetching

  /** The writers to fetch from. We open a link for that only if we have none to any writer. */
  #sources(): DocumentPeer[] {
    const writers = this.#writers()
    const linked = writers.filter(({ id }) => this.#options.channel.isLinked(id))
    return linked.length > 0 ? linked : writers
  }

  #fetchIfNeeded(peer: DocumentPeer): void {
    if (!peer.isWriter || !this.#mayHaveNews(peer)) return
    if (this.#options.channel.isLinked(peer.id) || this.#sources().includes(peer)) void this.#fetch(peer)
  }

  /** Also records when the peer turns out to have nothing that we lack. */
  #mayHaveNews(peer: DocumentPeer): boolean {
    if (peer.digest === null) return true
    peer.hasOurEdits ||= peer.digest === this.#encoded.digest
    if (peer.digest !== emptyStateDigest && peer.digest !== this.#encoded.digest)
      return peer.digest !== peer.fetchedDigest
    peer.fetchedDigest = peer.digest
    peer.hasSynced ||= peer.digest !== emptyStateDigest
    peer.failures = 0
    return false
  }

  /** Fetches from a writer regardless of its digest. */
  async #fetchMissing(id: PeerId): Promise<void> {
    const peer = this.peers.get(id)
    if (peer === undefined || !this.#provenWriters.has(id)) return
    peer.digest = null
    await this.#fetch(peer)
  }

  /** The first writer to answer our heartbeat is usually the nearest, so a newcomer downloads from that one. */
  #fetch(peer: DocumentPeer): Promise<void> {
    peer.queuedFetch ??= this.#fetchInTurn(peer)
    return peer.queuedFetch
  }

  async #fetchInTurn(peer: DocumentPeer): Promise<void> {
    peer.fetchCount++
    this.#scheduleFailover()
    if (peer.failures > 0) await sleep(backoffMs(peer.failures, fetchBackoff), this.#closed.signal)
    const fetched = this.#lastFetch.then(() => {
      peer.queuedFetch = null
      return this.peers.get(peer.id) === peer && peer.isReachable && this.#mayHaveNews(peer)
        ? this.#download(peer)
        : undefined
    })
    this.#lastFetch = fetched
    await fetched
    peer.fetchCount--
    this.#options.onStatusChange()
  }

  /** A download waits for an unreachable source only as long as nobody else has edits for us. */
  #scheduleFailover(): void {
    const download = this.#currentDownload
    if (download === null) return
    if (!download.source.isReachable && this.reachablePeers.some(peer => peer.fetchCount > 0 || peer.saveCount > 0)) {
      download.stopFailover ??= startTimeout(failoverDelayMs, () => download.canceled.abort())
    } else {
      download.stopFailover?.()
      download.stopFailover = null
    }
  }

  /** Resolves to whether the diff was applied. */
  async #download(source: DocumentPeer): Promise<boolean> {
    if (this.#closed.signal.aborted) return false
    const download: Download = { source, canceled: new AbortController(), progress: null, stopFailover: null }
    this.#currentDownload = download
    this.#scheduleFailover()
    const isApplied = await this.#transfer(download)
    download.stopFailover?.()
    this.#currentDownload = null
    this.#options.onStatusChange()
    return isApplied
  }

  async #transfer(download: Download): Promise<boolean> {
    const { channel, updates, charge, onStatusChange } = this.#options
    const peer = download.source
    const { id: from, digest } = peer
    const { signal } = download.canceled
    const diff = await downloadDiff({
      channel,
      from,
      stateVector: encodeStateVector(updates.doc),
      signal,
      onProgress(progress) {
        download.progress = progress
        onStatusChange()
      },
    })
    const apply = (update: Uint8Array) => (signal.aborted ? 'failed' : this.#incoming.receiveDiff(from, update))
    const result = typeof diff === 'string' ? diff : await charge(from, () => apply(diff))
    if (result === 'failed') {
      peer.failures++
      if (peer.isWriter) void this.#fetch(peer)
      return false
    }
    if (typeof diff !== 'string') this.#reportReceived(from, 'diff', diff)
    peer.fetchedDigest = digest
    if (result !== 'applied') {
      this.#reject(from, result)
      return false
    }
    peer.hasSynced = true
    peer.hasOurEdits ||= peer.digest === this.#encoded.digest
    peer.failures = 0
    return true
  }

  /** Nobody is disconnected for this: the peer may run a newer yjs, or someone else may have filled the document. */
  #reject(id: PeerId, rejection: Rejection): void {
    const peer = this.peers.get(id)
    if (peer !== undefined) peer.failures++
    this.#warnOnce({ type: rejection, peer: id })
    this.#options.onStatusChange()
  }

  #warnOnce(warning: DocumentWarning & { readonly peer: PeerId }): void {
    const peer = this.peers.get(warning.peer)
    if (peer === undefined || peer.hasWarned) return
    peer.hasWarned = true
    this.#options.onWarning(warning)
  }
}
