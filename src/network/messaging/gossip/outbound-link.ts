// The sending side of gossip with one neighbor. It batches RPCs, because a broadcast takes over a hundred of them in a
// room of thirty, and each message costs more than its content. It also sheds load, because gossipsub has no
// backpressure and a connection is closed when too much is queued on it.

import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { messageBudgetBytes } from '../../base/limits/unsent-bytes.ts'
import { gossipRpcsMax, streamChunkBytesMax } from '../messages.ts'

/** After a quiet period an RPC is sent at once. Those that follow within this time leave together. */
export const batchIntervalMs = 20

const backlogBytesMax = (5 / 8) * messageBudgetBytes
/** Small RPCs get extra room, so that large broadcasts on a slow link do not crowd out small ones. */
const smallRpcBacklogBytesMax = (6 / 8) * messageBudgetBytes
const smallRpcBytesMax = 4096

export class OutboundLink {
  /** Resolves when the neighbor can take more. */
  drained: Promise<void> | undefined
  readonly #send: (rpcs: readonly Uint8Array[]) => Promise<void> | undefined
  readonly #batch: Uint8Array[] = []
  #batchBytes = 0
  #unsentBytes = 0
  #cancelInterval: (() => void) | null = null

  constructor(send: (rpcs: readonly Uint8Array[]) => Promise<void> | undefined) {
    this.#send = send
  }

  hasRoomFor({ length }: Uint8Array): boolean {
    return this.#unsentBytes + length <= (length <= smallRpcBytesMax ? smallRpcBacklogBytesMax : backlogBytesMax)
  }

  write(rpc: Uint8Array): void {
    if (this.#batchBytes + rpc.length > streamChunkBytesMax || this.#batch.length === gossipRpcsMax) this.flush()
    this.#batch.push(rpc)
    this.#batchBytes += rpc.length
    if (this.#cancelInterval === null || this.#batchBytes >= streamChunkBytesMax) this.#startInterval()
  }

  flush(): void {
    if (this.#batch.length === 0) return
    const bytes = this.#batchBytes
    this.#batchBytes = 0
    this.drained = this.#send(this.#batch.splice(0))
    if (this.drained === undefined) return
    this.#unsentBytes += bytes
    void this.drained.then(() => (this.#unsentBytes -= bytes))
  }

  /** Drops the current batch. */
  close(): void {
    this.#cancelInterval?.()
  }

  #startInterval(): void {
    this.#cancelInterval?.()
    this.#cancelInterval = this.#batch.length > 0 ? startTimeout(batchIntervalMs, () => this.#startInterval()) : null
    this.flush()
  }
}
