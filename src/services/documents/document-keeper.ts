// The document side of an always-on peer. It opens every document that a member announces, and closes it again when nobody uses
// it, so a room can have more documents than fit in memory.

import { toHex } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import type { Room } from '../../network/room/room.ts'
import { openDocumentsPerPeerMax } from './limits.ts'
import { documentMuxOf } from './network/document-mux.ts'
import { openAlwaysOnDocument } from './open-document.ts'
import type { SharedDocument } from './public-types.ts'
import { type DocumentIdentity, documentIdOf, PermissionError, type WritePermit } from './write-permission.ts'

export const idleDocumentTimeoutMs = 60_000
const identifyTimeoutMs = 10_000

export interface DocumentKeeperOptions {
  /** Each is tried on every document that has an owner. */
  readonly permits: readonly WritePermit[]
  readonly onOpened: (document: SharedDocument) => void
  readonly onError: (name: string, error: Error) => void
}

interface KeptDocument {
  readonly document: SharedDocument
  usedMs: number
  /** The application holds it, so it stays open. */
  isPinned: boolean
}

export class DocumentKeeper {
  readonly #room: Room
  readonly #options: DocumentKeeperOptions
  readonly #open = new Map<string, KeptDocument>()
  /** Pairs of a member and a document. Asking each member separately keeps a silent one from blocking the document. */
  readonly #identifying = new Map<string, Promise<void>>()
  readonly #stopSweeping = startInterval(idleDocumentTimeoutMs, () => this.#sweep())
  #isClosed = false

  constructor(room: Room, options: DocumentKeeperOptions) {
    this.#room = room
    this.#options = options
    documentMuxOf(room).onUnknownDocument = (from, id) => this.#identifyOnce(from, id)
    documentMuxOf(room).listings.readAll()
  }

  /** Opens a document until `close` is called. */
  pin(identity: DocumentIdentity): SharedDocument {
    if (this.#isClosed) throw new Error('The always-on peer has stopped.')
    const kept = this.#keep(identity)
    kept.isPinned = true
    return kept.document
  }

  /** Saves and closes all documents, and returns the names of those that could not be saved. */
  async close(): Promise<string[]> {
    this.#isClosed = true
    this.#stopSweeping()
    const documents = [...this.#open.values()].map(({ document }) => document)
    await Promise.all(documents.map(document => document.close()))
    return documents.filter(({ status }) => status.storage !== 'saved').map(({ name }) => name)
  }

  #identifyOnce(from: PeerId, document: Uint8Array): Promise<void> {
    const key = `${from} ${toHex(document)}`
    const identified =
      this.#identifying.get(key) ?? this.#identify(from, document).finally(() => this.#identifying.delete(key))
    this.#identifying.set(key, identified)
    return identified
  }

  async #identify(from: PeerId, document: Uint8Array): Promise<void> {
    const response = await documentMuxOf(this.#room)
      .alwaysOn.request(from, { document, request: { type: 'identify' } }, { timeoutMs: identifyTimeoutMs })
      .catch(() => null)
    if (response?.type !== 'identity' || this.#isClosed) return
    // The ID is derived from the answer, so a member cannot claim another owner's document as its own.
    const { name, owner } = response
    try {
      await this.#room.charge(
        from,
        () => this.#isClosed || this.#keep({ name, owner: owner ? toHex(owner) : undefined }),
      )
    } catch (error) {
      this.#options.onError(name, error as Error)
    }
  }

  #keep(identity: DocumentIdentity): KeptDocument {
    const id = toHex(documentIdOf(identity))
    const existing = this.#open.get(id)
    if (existing !== undefined) return existing
    if (this.#open.size >= openDocumentsPerPeerMax) this.#evict(this.#idle().slice(0, 1))
    const { name, owner } = identity
    const document = openAlwaysOnDocument(this.#room, name, owner === undefined ? {} : { owner })
    document.awareness.setLocalState(null) // Nobody is editing here.
    for (const permit of this.#options.permits) if (!document.status.canWrite) tryPermit(document, permit)
    const kept = { document, usedMs: performance.now(), isPinned: false }
    document.on('status-change', () => (kept.usedMs = performance.now()))
    this.#open.set(id, kept)
    this.#options.onOpened(document)
    return kept
  }

  /** The least recently used first. A document with unsaved edits is never idle, since this may be their only copy. */
  #idle(): [string, KeptDocument][] {
    return [...this.#open]
      .filter(([, { isPinned, document }]) => !isPinned && document.status.sync === 'alone')
      .filter(([, { document }]) => document.status.storage === 'saved')
      .sort(([, a], [, b]) => a.usedMs - b.usedMs)
  }

  #sweep(): void {
    this.#evict(this.#idle().filter(([, { usedMs }]) => performance.now() - usedMs >= idleDocumentTimeoutMs))
    documentMuxOf(this.#room).listings.readAll() // Retries the documents that we could not identify or had no place for.
  }

  #evict(documents: readonly [string, KeptDocument][]): void {
    for (const [id, { document }] of documents) {
      this.#open.delete(id)
      void document.close()
      documentMuxOf(this.#room).documents.get(id)?.closeNow() // Frees its place right away.
    }
  }
}

function tryPermit(document: SharedDocument, permit: WritePermit): void {
  try {
    document.setPermit(permit)
  } catch (error) {
    if (!(error instanceof PermissionError)) throw error // It is for another document.
  }
}
