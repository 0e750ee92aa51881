// Validates and applies updates from writers. An edit that depends on edits still in transit waits here rather than in yjs, which would
// keep it forever and merge it again with every later update.

import type { PeerId } from '../../../engine/core/ids.ts'
import { startTimeout } from '../../../network/base/async/unthrottled-timers.ts'
import { transitTimeoutMs, waitingUpdatesMax } from '../limits.ts'
import { DocumentSize, type UpdateKind } from './document-size.ts'
import type { DocumentUpdates } from './update-origins.ts'
import { OversizedUpdate, UnsupportedUpdate } from './update-scanner.ts'
import { type UpdateSummary, validateUpdate } from './update-validator.ts'

export type Rejection = 'incompatible' | 'too-large'

export interface IncomingUpdatesOptions {
  readonly updates: DocumentUpdates
  /** An edit was dropped because its dependencies did not arrive, so it has to be fetched. */
  readonly onMissing: (peer: PeerId) => void
  readonly onRejected: (peer: PeerId, rejection: Rejection) => void
  readonly onMisbehavingPeer: (peer: PeerId, reason: string) => void
}

interface ReceivedUpdate {
  readonly from: PeerId
  readonly update: Uint8Array
  readonly summary: UpdateSummary
  readonly kind: UpdateKind
}

export class IncomingUpdates {
  readonly #options: IncomingUpdatesOptions
  /** Each with the function that cancels its timeout. */
  readonly #waiting = new Map<ReceivedUpdate, () => void>()
  readonly #size: DocumentSize
  readonly #stopListening: () => void

  constructor(options: IncomingUpdatesOptions) {
    this.#options = options
    const size = new DocumentSize(options.updates.doc)
    this.#size = size
    this.#stopListening = options.updates.listen({
      onLocalUpdate: update => size.add(update),
      onIncomingUpdate: update => size.add(update),
      onUnreportedChange: () => size.count(),
    })
  }

  /** `kind` is `diff` for a diff that the sender passes on. */
  receiveEdit(from: PeerId, update: Uint8Array, kind: 'edit' | 'diff'): void {
    const { updates, onRejected, onMisbehavingPeer } = this.#options
    let summary: UpdateSummary
    try {
      summary = validateUpdate(update)
    } catch (error) {
      const isHonest = error instanceof OversizedUpdate || error instanceof UnsupportedUpdate
      return isHonest ? onRejected(from, rejectionFor(error)) : onMisbehavingPeer(from, (error as Error).message)
    }
    if (!updates.canApply(summary)) return this.#wait({ from, update, summary, kind })
    this.#applyEdit({ from, update, summary, kind })
    this.#applyWaiting()
  }

  /** A diff contains other people's edits, so an invalid one is not held against its sender. */
  receiveDiff(from: PeerId, update: Uint8Array): 'applied' | Rejection {
    const { updates } = this.#options
    let summary: UpdateSummary
    try {
      summary = validateUpdate(update)
    } catch (error) {
      return rejectionFor(error)
    }
    if (!updates.canApply(summary)) return 'incompatible'
    const result = this.#apply({
      from,
      update,
      summary,
      kind: updates.doc.store.clients.size === 0 ? 'firstDiff' : 'diff',
    })
    this.#applyWaiting()
    return result
  }

  close(): void {
    this.#stopListening()
    for (const cancelTimeout of this.#waiting.values()) cancelTimeout()
    this.#waiting.clear()
  }

  #apply({ from, update, summary, kind }: ReceivedUpdate): 'applied' | Rejection {
    if (!this.#size.fits(summary, kind)) return 'too-large'
    return this.#options.updates.applyRemote(update, from, kind !== 'edit') ? 'applied' : 'incompatible'
  }

  #applyEdit(edit: ReceivedUpdate): void {
    const result = this.#apply(edit)
    if (result !== 'applied') this.#options.onRejected(edit.from, result)
  }

  #applyWaiting(): void {
    // Applying one edit can unblock another that arrived before it.
    for (let before = Number.POSITIVE_INFINITY; this.#waiting.size < before; ) {
      before = this.#waiting.size
      for (const [edit, cancelTimeout] of this.#waiting) {
        if (!this.#options.updates.canApply(edit.summary)) continue
        cancelTimeout()
        this.#waiting.delete(edit)
        this.#applyEdit(edit)
      }
    }
  }

  #wait(edit: ReceivedUpdate): void {
    const giveUp = () => {
      this.#waiting.delete(edit)
      this.#options.onMissing(edit.from)
    }
    if ([...this.#waiting.keys()].filter(({ from }) => from === edit.from).length === waitingUpdatesMax) giveUp()
    else this.#waiting.set(edit, startTimeout(transitTimeoutMs, giveUp))
  }
}

const rejectionFor = (error: unknown): Rejection => (error instanceof OversizedUpdate ? 'too-large' : 'incompatible')
