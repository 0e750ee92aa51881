// Asks always-on peers to save this tab's edits, and tracks which of them they have confirmed.

import type { PeerId } from '../../../engine/core/ids.ts'
import { backoffMs } from '../../../network/base/async/backoff.ts'
import { sleep } from '../../../network/base/async/sleep.ts'
import type { SaveResult } from '../network/messages.ts'
import type { DocumentStatus } from '../public-types.ts'

/** One request covers the edits of this period. A request costs both sides a pass over the document. */
const saveDelayMs = 300
const retryBackoff = { firstMs: 1000, maxMs: 10_000 } as const
const statesBestFirst = ['saved', 'saving', 'full', 'failed'] as const

export interface AlwaysOnSavesOptions {
  /** Asks the peer to save the current state. Resolves to null if it does not answer. */
  readonly requestSave: (peer: PeerId) => Promise<SaveResult | null>
  readonly onStatusChange: () => void
}

interface AlwaysOnPeer {
  readonly gone: AbortController
  /** How many of our edits it has confirmed, or -1 if not even the state that we started with. */
  savedCount: number
  problem: Exclude<SaveResult, 'saved'> | null
  isAsking: boolean
}

export class AlwaysOnSaves {
  readonly #options: AlwaysOnSavesOptions
  readonly #peers = new Map<PeerId, AlwaysOnPeer>()
  #editCount = 0

  constructor(options: AlwaysOnSavesOptions) {
    this.#options = options
  }

  get status(): DocumentStatus['alwaysOn'] {
    const states = [...this.#peers.values()].map(({ savedCount, problem }) =>
      savedCount === this.#editCount ? 'saved' : (problem ?? 'saving'),
    )
    return statesBestFirst.find(state => states.includes(state)) ?? 'absent'
  }

  get hasEdits(): boolean {
    return this.#editCount > 0
  }

  get unconfirmedPeers(): PeerId[] {
    return [...this.#peers].filter(([, { savedCount }]) => savedCount < this.#editCount).map(([id]) => id)
  }

  /** A reader's stored copy is not its to share, so there is nothing to save until it edits. */
  add(id: PeerId, canWrite: boolean): void {
    if (this.#peers.has(id)) return
    const peer = { gone: new AbortController(), savedCount: canWrite ? -1 : 0, problem: null, isAsking: false }
    this.#peers.set(id, peer)
    void this.#askUntilSaved(id, peer)
  }

  remove(id: PeerId): void {
    this.#peers.get(id)?.gone.abort()
    this.#peers.delete(id)
  }

  handleEdit(): void {
    this.#editCount++
    for (const [id, peer] of this.#peers) void this.#askUntilSaved(id, peer)
  }

  async #askUntilSaved(id: PeerId, peer: AlwaysOnPeer): Promise<void> {
    if (peer.isAsking) return
    peer.isAsking = true
    const { signal } = peer.gone
    for (let failures = 0; peer.savedCount < this.#editCount; ) {
      await sleep(failures === 0 ? saveDelayMs : backoffMs(failures, retryBackoff), signal)
      if (signal.aborted) return
      const upTo = this.#editCount
      const result = await this.#options.requestSave(id)
      if (result === 'saved') peer.savedCount = upTo
      failures = result === 'saved' ? 0 : failures + 1
      peer.problem = result === 'saved' ? null : result
      this.#options.onStatusChange()
    }
    peer.isAsking = false
  }
}
