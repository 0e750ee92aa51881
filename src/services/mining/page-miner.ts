// The miner of a page: searches nonces for all nodes that the page hosts. It takes less of the processor while the page is
// hidden or the computer runs on its battery, and nothing while it is stopped.

import type { BlockHeader } from '../../algorithms/blockchain/block-header.ts'
import { MiningPool } from './mining-pool.ts'

/** In the background, a worker rests for three quarters of the time. */
const restFactorInBackground = 3

/** Kept apart, so that the instructor of a class cannot undo the choice of the user. */
type MinerStopReason = 'user' | 'role' | 'hidden'

interface CurrentSearch {
  readonly header: BlockHeader
  readonly resolve: (header: BlockHeader) => void
  readonly stop: AbortController
}

/** Part of the Battery Status API, which only Chromium has. */
interface Battery {
  readonly charging: boolean
}

export class PageMiner {
  /** By node. */
  readonly #searches = new Map<object, CurrentSearch>()
  #pool: MiningPool | null = null
  #battery: Battery | null = null
  readonly #stopReasons = new Set<MinerStopReason>()
  /** Whether each element that shows the mining is hidden. */
  readonly #views = new Map<object, boolean>()
  #triedNonces = 0

  /** Since the page was loaded. */
  get triedNonces(): number {
    return this.#triedNonces
  }

  /** Also while it is stopped. */
  get hasSearches(): boolean {
    return this.#searches.size > 0
  }

  get isStopped(): boolean {
    return this.#stopReasons.size > 0
  }

  get isThrottled(): boolean {
    return document.hidden || this.#battery?.charging === false
  }

  /**
   * The header with a nonce whose hash meets the target, or as it was if there is none. Another search of the same node ends
   * this one, which then has no result.
   */
  findNonce(node: object, header: BlockHeader): Promise<BlockHeader> {
    this.#searches.get(node)?.stop.abort()
    return new Promise(resolve => {
      this.#search(node, { header, resolve, stop: new AbortController() })
    })
  }

  /** The node no longer mines here. */
  abandon(node: object): void {
    this.#searches.get(node)?.stop.abort()
    this.#searches.delete(node)
    if (this.#searches.size === 0) this.#closePool()
  }

  stop(reason: MinerStopReason): void {
    this.#stopReasons.add(reason)
    this.#closePool()
  }

  /** Unless it is stopped for another reason, too. Searches are as likely to end as if they had not been interrupted. */
  resume(reason: MinerStopReason): void {
    if (!this.#stopReasons.delete(reason)) return
    for (const [node, search] of this.#searches) this.#search(node, { ...search, stop: new AbortController() })
  }

  /** Mining pauses while all the elements that show it are hidden, as on another slide. Null removes the view. */
  setViewHidden(view: object, isHidden: boolean | null): void {
    if (isHidden === null) this.#views.delete(view)
    else this.#views.set(view, isHidden)
    if (this.#views.size > 0 && [...this.#views.values()].every(Boolean)) this.stop('hidden')
    else this.resume('hidden')
  }

  #search(node: object, search: CurrentSearch): void {
    this.#searches.set(node, search)
    if (this.isStopped) return
    const { header, resolve, stop } = search
    let triedBefore = 0
    const onProgress = (tried: number) => {
      this.#triedNonces += tried - triedBefore
      triedBefore = tried
    }
    if (this.#pool === null) void this.#findBattery()
    this.#pool ??= new MiningPool(undefined, () => (this.isThrottled ? restFactorInBackground : 0))
    void this.#pool.mine(header, { signal: stop.signal, onProgress }).then(found => {
      if (!stop.signal.aborted) resolve(found ?? header)
    })
  }

  async #findBattery(): Promise<void> {
    const { getBattery } = navigator as { readonly getBattery?: () => Promise<Battery> }
    try {
      this.#battery = (await getBattery?.call(navigator)) ?? null
    } catch {
      // The page may not ask.
    }
  }

  #closePool(): void {
    this.#pool?.close()
    this.#pool = null
  }
}

/** One for all clusters of the page, as they share its processor. */
export const pageMiner = new PageMiner()
