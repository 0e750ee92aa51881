// Collects the document transfers that the peers on this page report, and groups them into steps for the graph.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { DocumentEvents } from '../../../services/documents/public-types.ts'
import { stepDurationMs } from '../swarm/message-replay.ts'

type Transfer = DocumentEvents['transfer']

export interface RecordedTransfer extends Transfer {
  /** Known only if both ends are on this page. */
  readonly tookMs: number | undefined
}

/** Long enough for an update to reach every peer, and short enough to feel like a response to the keystroke. */
export const collectionMs = 100

export class TransferRecorder {
  readonly #show: (step: readonly RecordedTransfer[]) => void
  readonly #isLocal: (peer: PeerId) => boolean
  readonly #sentMs = new Map<string, number>()
  readonly #step = new Map<string, RecordedTransfer>()
  #shownMs = Number.NEGATIVE_INFINITY

  constructor(isLocal: (peer: PeerId) => boolean, show: (step: readonly RecordedTransfer[]) => void) {
    this.#isLocal = isLocal
    this.#show = show
  }

  /** Both ends report a transfer within the page, and it counts when it arrives. Fast typing adds up to one arrow per link. */
  add(reporter: PeerId, transfer: Transfer): void {
    const { from, to, kind, bytes } = transfer
    const key = `${from} ${to} ${kind}`
    const nowMs = performance.now()
    if (reporter === from && this.#isLocal(to)) return void this.#sentMs.set(key, nowMs)
    const sentMs = this.#sentMs.get(key)
    this.#sentMs.delete(key)
    if (this.#step.size === 0) setTimeout(this.#flush, Math.max(collectionMs, this.#shownMs + stepDurationMs - nowMs))
    const earlier = this.#step.get(key)
    const tookMs = earlier?.tookMs ?? (sentMs === undefined ? undefined : nowMs - sentMs)
    this.#step.set(key, { ...transfer, bytes: bytes + (earlier?.bytes ?? 0), tookMs })
  }

  readonly #flush = (): void => {
    this.#shownMs = performance.now()
    this.#show([...this.#step.values()])
    this.#step.clear()
  }
}
