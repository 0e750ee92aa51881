// A pool of workers that search nonces, with all processor cores but one: the page keeps that. Several searches take turns.

import type { BlockHeader } from '../../algorithms/blockchain/block-header.ts'
import { allNonces, findNonce } from '../../algorithms/blockchain/nonce-search.ts'
import { sleep } from '../../network/base/async/sleep.ts'
import type { MiningWorkerRequest, MiningWorkerResponse } from './mining-worker.ts'

export interface MiningOptions {
  /** Stops the search within the time for one range. */
  readonly signal?: AbortSignal
  /** Called after each range with the number of nonces tried so far. */
  readonly onProgress?: (triedNonces: number) => void
}

interface NonceSearch extends MiningOptions {
  readonly header: BlockHeader
  readonly resolve: (found: BlockHeader | null) => void
  readonly found: BlockHeader[]
  nextNonce: number
  triedNonces: number
  rangesInProgress: number
}

/** About 60 ms for a laptop. */
const nonceRangeSize = 2 ** 16

export class MiningPool {
  readonly #workers: readonly MiningWorker[]
  readonly #idleWorkers: MiningWorker[]
  /** The next one in turn first. */
  #searches: readonly NonceSearch[] = []
  readonly #restFactor: () => number

  /** `restFactor`: after each range, a worker rests for so many times as long as the range has taken. */
  constructor(workerCount = Math.max(1, navigator.hardwareConcurrency - 1), restFactor: () => number = () => 0) {
    this.#workers = Array.from({ length: workerCount }, () => new MiningWorker())
    this.#idleWorkers = [...this.#workers]
    this.#restFactor = restFactor
  }

  /** The header with the first nonce whose hash meets the target. Null if there is none, or if the search was stopped. */
  mine(header: BlockHeader, options: MiningOptions = {}): Promise<BlockHeader | null> {
    return new Promise(resolve => {
      const progress = { found: [], nextNonce: allNonces.first, triedNonces: 0, rangesInProgress: 0 }
      this.#searches = [...this.#searches, { header, resolve, ...options, ...progress }]
      for (const worker of this.#idleWorkers.splice(0)) void this.#searchRanges(worker)
    })
  }

  /** A search that is under way never ends. */
  close(): void {
    for (const worker of this.#workers) worker.close()
  }

  async #searchRanges(worker: MiningWorker): Promise<void> {
    for (let search = this.#takeTurn(); search !== undefined; search = this.#takeTurn()) {
      const startedMs = performance.now()
      await searchRange(worker, search)
      resolveIfOver(search)
      const restMs = this.#restFactor() * (performance.now() - startedMs)
      if (restMs > 0) await sleep(restMs)
    }
    this.#idleWorkers.push(worker)
  }

  #takeTurn(): NonceSearch | undefined {
    this.#searches.forEach(resolveIfOver) // those that were stopped while they waited
    const [next, ...others] = this.#searches.filter(search => !isOver(search))
    this.#searches = next === undefined ? [] : [...others, next]
    return next
  }
}

const isOver = ({ found, nextNonce, signal }: NonceSearch): boolean =>
  found.length > 0 || nextNonce >= allNonces.count || signal?.aborted === true

function resolveIfOver(search: NonceSearch): void {
  if (search.rangesInProgress === 0 && isOver(search)) search.resolve(firstFound(search))
}

/** All ranges before that of a found nonce have been searched, too. */
const firstFound = ({ found }: NonceSearch): BlockHeader | null =>
  found.toSorted((left, right) => left.nonce - right.nonce)[0] ?? null

async function searchRange(worker: MiningWorker, search: NonceSearch): Promise<void> {
  const range = { first: search.nextNonce, count: nonceRangeSize }
  search.nextNonce += range.count
  search.rangesInProgress++
  const result = await worker.search({ header: search.header, range })
  search.rangesInProgress--
  if (result !== null) search.found.push(result)
  search.triedNonces += result === null ? range.count : result.nonce - range.first + 1
  search.onProgress?.(search.triedNonces)
}

/** Searches on the page's own thread if the browser refuses the worker, as a Content Security Policy can make it do. */
class MiningWorker {
  #worker: Worker | null = null
  #pending: (() => void) | null = null
  #isClosed = false

  constructor() {
    try {
      this.#worker = new Worker(new URL('./mining-worker.js', import.meta.url), { type: 'module' })
      this.#worker.onerror = () => {
        this.#worker = null
        this.#pending?.()
      }
    } catch {
      // Some browsers throw, and others fire `error`.
    }
  }

  /** Never resolves after `close`. */
  search(request: MiningWorkerRequest): Promise<MiningWorkerResponse> {
    return new Promise(resolve => {
      const searchHere = () => setTimeout(() => this.#isClosed || resolve(findNonce(request.header, request.range)))
      if (this.#worker === null) return void searchHere()
      this.#pending = searchHere
      this.#worker.onmessage = ({ data }: MessageEvent<MiningWorkerResponse>) => resolve(data)
      this.#worker.postMessage(request)
    })
  }

  close(): void {
    this.#isClosed = true
    this.#worker?.terminate()
  }
}
