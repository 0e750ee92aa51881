// Decides when a document's state becomes a version. A merge or a large deletion gets one version before it and one after, so that
// it can be inspected and reverted on its own. We notice those only once yjs has discarded the deleted text, so the earlier state is
// rebuilt from a log of updates.

import { ContentType, Item, iterateDeletedStructs, type Transaction } from 'yjs'
import { startTimeout } from '../../../network/base/async/unthrottled-timers.ts'
import type { DocumentVersion } from '../public-types.ts'
import { encodeWholeDocument } from '../sync/document-encoding.ts'
import { mergeManyUpdates } from '../sync/merge-updates.ts'
import type { DocumentUpdates } from '../sync/update-origins.ts'

/** A few words. Consecutive deletions add up, so holding Backspace counts too. */
export const largeDeletionLength = 20
/** A selection counts as large sooner, because it may be a whole line. */
export const largeSelectionLength = 10
/** Ordinary edits are saved this long after the first of them, at the next pause. */
export const versionIntervalMs = 60_000
/** Encoding a long document takes more than a frame, so it waits until nobody is typing. */
export const typingPauseMs = 2000
/** In a busy room, there may never be a pause. */
export const versionDelayMsMax = 5 * versionIntervalMs

export interface NewVersion {
  readonly kind: DocumentVersion['kind']
  /** Null for the state that was loaded from storage. */
  readonly editedMs: number | null
  readonly encode: () => Uint8Array
}

export class AutomaticVersions {
  readonly #updates: DocumentUpdates
  readonly #save: (version: NewVersion) => void
  readonly #stopListening: () => void
  /** Together, these are the whole document. */
  #log: Uint8Array[] = []
  #editedMs: number | null = null
  /** When the first edit that no version has yet was made. */
  #unsavedSinceMs: number | null = null
  /** The deletions since the last plain insertion, and the state before them. */
  #deletion: { readonly before: NewVersion; length: number } | null = null
  /** By the transaction whose update comes next. */
  #deletedLength = 0
  #isIgnoring = false
  #stopTimer: (() => void) | null = null

  constructor(updates: DocumentUpdates, save: (version: NewVersion) => void) {
    this.#updates = updates
    this.#save = save
    updates.doc.on('afterTransaction', this.#measureDeletion)
    this.#stopListening = updates.listen({
      onLocalUpdate: update => this.#record(update, false),
      onIncomingUpdate: (update, from, isDiff) => (from === null ? this.#load(update) : this.#record(update, isDiff)),
      onUnreportedChange: () => (this.#log = [encodeWholeDocument(updates.doc)]),
    })
  }

  /** Saves the edits that no version has yet, or the loaded state if there have been none. */
  flush(): void {
    if (this.#log.length === 0) return
    if (this.#editedMs === null) return this.#save(this.#loggedState('edit'))
    if (this.#unsavedSinceMs === null) return
    const kind = this.#hasLargeDeletion ? 'deletion' : 'edit'
    this.#startOver()
    this.#save(this.#loggedState(kind))
  }

  /** Runs an edit whose version the caller saves. */
  ignore(edit: () => void): void {
    this.#isIgnoring = true
    try {
      edit()
    } finally {
      this.#isIgnoring = false
      this.#editedMs = Date.now()
      this.#startOver()
    }
  }

  close(): void {
    if (this.#unsavedSinceMs !== null) this.flush()
    this.#stopTimer?.()
    this.#stopListening()
    this.#updates.doc.off('afterTransaction', this.#measureDeletion)
  }

  get #hasLargeDeletion(): boolean {
    return (this.#deletion?.length ?? 0) >= largeDeletionLength
  }

  #startOver(): void {
    this.#log = [encodeWholeDocument(this.#updates.doc)]
    this.#unsavedSinceMs = null
    this.#deletion = null
  }

  #load(update: Uint8Array): void {
    this.#log.push(update)
    this.#deletedLength = 0
  }

  #record(update: Uint8Array, isDiff: boolean): void {
    const isMerge = isDiff && this.#log.length > 0
    const deletedLength = isDiff ? 0 : this.#deletedLength
    this.#deletedLength = 0
    if (this.#isIgnoring) return
    if (this.#editedMs === null) this.flush() // The previous visit may have ended before its last version was due.
    if (deletedLength > 0) this.#extendDeletion(deletedLength)
    else {
      if (this.#hasLargeDeletion) this.#save(this.#loggedState('deletion'))
      else if (isMerge) this.#save(this.#loggedState('edit'))
      this.#deletion = null
    }
    this.#log.push(update)
    this.#editedMs = Date.now()
    this.#unsavedSinceMs ??= this.#editedMs
    if (isMerge) this.#save(this.#loggedState('merge'))
    this.#stopTimer ??= startTimeout(typingPauseMs, () => this.#saveIfDue())
  }

  #extendDeletion(length: number): void {
    const wasLarge = this.#hasLargeDeletion
    this.#deletion ??= { before: this.#loggedState('edit'), length: 0 }
    this.#deletion.length += length >= largeSelectionLength ? largeDeletionLength : length
    if (this.#hasLargeDeletion && !wasLarge) this.#save(this.#deletion.before)
  }

  #saveIfDue(): void {
    this.#stopTimer = null
    if (this.#unsavedSinceMs === null) return
    const waitedMs = Date.now() - this.#unsavedSinceMs
    const isPaused = Date.now() - this.#editedMs! >= typingPauseMs
    const isDue = isPaused ? this.#hasLargeDeletion || waitedMs >= versionIntervalMs : waitedMs >= versionDelayMsMax
    if (isDue) this.flush()
    else this.#stopTimer = startTimeout(typingPauseMs, () => this.#saveIfDue())
  }

  /** The log only grows, so its current length is enough to rebuild this state later. */
  #loggedState(kind: NewVersion['kind']): NewVersion {
    const [log, { length }] = [this.#log, this.#log]
    return { kind, editedMs: this.#editedMs, encode: () => mergeManyUpdates(log.slice(0, length)) }
  }

  readonly #measureDeletion = (transaction: Transaction): void => {
    iterateDeletedStructs(transaction, transaction.deleteSet, struct => {
      // A nested type, such as a card on a board, is worth a version however short it is.
      const isType = struct instanceof Item && struct.content instanceof ContentType
      this.#deletedLength += isType ? largeDeletionLength : struct.length
    })
  }
}
