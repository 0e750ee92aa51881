// Applies updates to a document, and tells listeners where each came from: this page, a peer or the store.

import { applyUpdate, type Doc, getState, type Transaction } from 'yjs'
import type { PeerId } from '../../../engine/core/ids.ts'
import { throwLater } from '../../../network/base/async/throw-later.ts'
import type { UpdateSummary } from './update-validator.ts'

/** The yjs transaction origin of updates that were not made locally. */
class IncomingOrigin {
  /** Null for updates from storage. */
  readonly from: PeerId | null

  constructor(from: PeerId | null) {
    this.from = from
  }
}

export interface UpdateListener {
  onLocalUpdate(update: Uint8Array): void
  /** A diff holds the edits that this copy had missed, rather than one that was just made. */
  onIncomingUpdate(update: Uint8Array, from: PeerId | null, isDiff: boolean): void
  /** A transaction failed halfway, so the document may have changed without an update. */
  onUnreportedChange?(): void
}

export class DocumentUpdates {
  readonly doc: Doc
  readonly #listeners = new Set<UpdateListener>()
  /** The encoding of the current incoming transaction, if we already have it. */
  #verbatim: readonly Uint8Array[] | null = null
  /** What the current incoming transaction changed. */
  #applied: readonly Uint8Array[] = []

  constructor(doc: Doc) {
    this.doc = doc
    doc.on('update', this.#onUpdate)
    doc.on('afterTransactionCleanup', this.#beforeUpdateEvent)
    doc.on('beforeAllTransactions', this.#watchTransactions)
  }

  listen(listener: UpdateListener): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** Whether the document contains all edits that the update refers to. */
  canApply({ requiredClocks }: UpdateSummary): boolean {
    for (const [client, clock] of requiredClocks) if (getState(this.doc.store, client) < clock) return false
    return true
  }

  /** Applies stored updates in one transaction, and returns how many could not be decoded. */
  applyStored(updates: readonly Uint8Array[]): number {
    if (updates.length === 0) return 0
    let damagedCount = 0
    this.#transact(null, false, () => {
      this.#verbatim = updates
      for (const update of updates) {
        try {
          applyUpdate(this.doc, update)
        } catch {
          damagedCount++
        }
      }
      // Updates that wait for earlier ones are not part of the document yet, and no later event will contain them.
      if (this.doc.store.pendingStructs !== null) this.#applied = updates
    })
    return damagedCount
  }

  /** Returns false if yjs could not apply all of the update, although it is well formed. */
  applyRemote(update: Uint8Array, from: PeerId, isDiff: boolean): boolean {
    const { store } = this.doc
    const hasPending = () => store.pendingStructs !== null || store.pendingDs !== null
    const wasEmpty = store.clients.size === 0 && !hasPending()
    let isApplied = true
    this.#transact(from, isDiff, () => {
      try {
        applyUpdate(this.doc, update)
        if (wasEmpty && !hasPending()) this.#verbatim = [update]
      } catch {
        isApplied = false
      }
      // Whatever still waits for other edits would slow down every later update. If a peer has it, we will fetch it.
      store.pendingStructs = null
      store.pendingDs = null
    })
    return isApplied
  }

  close(): void {
    this.doc.off('update', this.#onUpdate)
    this.doc.off('afterTransactionCleanup', this.#beforeUpdateEvent)
    this.doc.off('beforeAllTransactions', this.#watchTransactions)
  }

  #transact(from: PeerId | null, isDiff: boolean, apply: () => void): void {
    try {
      this.doc.transact(apply, new IncomingOrigin(from))
    } catch (error) {
      throwLater(error) // One of the page's observers threw. The update was applied anyway.
    }
    const applied = this.#applied
    this.#applied = []
    this.#verbatim = null
    for (const { onIncomingUpdate } of [...this.#listeners])
      for (const update of applied) onIncomingUpdate(update, from, isDiff)
  }

  readonly #onUpdate = (update: Uint8Array, origin: unknown): void => {
    if (origin instanceof IncomingOrigin) this.#applied = [update]
    else for (const { onLocalUpdate } of [...this.#listeners]) onLocalUpdate(update)
  }

  /**
   * yjs is about to encode the transaction for its `update` listeners, which takes a third of the time to load a large document. If we
   * already have the encoding, we skip that by removing our listener. Edits made by observers are separate transactions.
   */
  readonly #beforeUpdateEvent = (transaction: Transaction): void => {
    if (!(transaction.origin instanceof IncomingOrigin) || this.#verbatim === null)
      return void this.doc.on('update', this.#onUpdate)
    this.doc.off('update', this.#onUpdate)
    if (hasContent(transaction)) this.#applied = this.#verbatim
  }

  /** If a listener throws while yjs cleans up a transaction, yjs never reports a change again, and later edits would go unsaved. */
  readonly #watchTransactions = (): void =>
    queueMicrotask(() => {
      if (this.doc._transactionCleanups.length === 0) return
      this.doc._transactionCleanups = []
      for (const { onUnreportedChange } of [...this.#listeners]) onUnreportedChange?.()
    })
}

function hasContent({ deleteSet, beforeState, afterState }: Transaction): boolean {
  return deleteSet.clients.size > 0 || [...afterState].some(([client, clock]) => beforeState.get(client) !== clock)
}
