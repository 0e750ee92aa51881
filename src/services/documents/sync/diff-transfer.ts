// Both sides of a diff request. The room splits and reassembles each response, so only a diff above its size limit needs paging.

import { type Doc, encodeStateVector } from 'yjs'
import { ByteReader } from '../../../engine/core/byte-reader-writer.ts'
import { concatBytes } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { diffBytesMax, diffPageBytesMax } from '../limits.ts'
import type { DocumentSender } from '../network/document-mux.ts'
import type { DocumentResponse } from '../network/messages.ts'

export interface DownloadOptions {
  readonly channel: DocumentSender
  readonly from: PeerId
  readonly stateVector: Uint8Array
  readonly signal: AbortSignal
  readonly onProgress: (share: number) => void
}

/** The requests set no timeout of their own, so a download continues where it stopped after a stall. */
export async function downloadDiff(options: DownloadOptions): Promise<Uint8Array | 'failed' | 'too-large'> {
  const { channel, from, stateVector, signal, onProgress } = options
  const pages: Uint8Array[] = []
  let size = 0
  do {
    const offset = pages.length * diffPageBytesMax
    const page = await channel.request(
      from,
      { type: 'diff', stateVector, offset },
      {
        signal,
        onProgress({ direction, bytes, size: pageSize }) {
          if (direction === 'response') onProgress((offset + bytes) / Math.max(size, offset + pageSize))
        },
      },
    )
    if (page === null || page.bytes.length !== Math.min(diffPageBytesMax, page.size - offset)) return 'failed'
    if (page.size > diffBytesMax) return 'too-large'
    pages.push(page.bytes)
    size = page.size
  } while (pages.length * diffPageBytesMax < size)
  return pages.length === 1 ? pages[0]! : concatBytes(...pages)
}

export class DiffPages {
  /** The diff that each peer is partway through. Its pages must fit together even if the document changes meanwhile. */
  readonly #unfinished = new Map<PeerId, Uint8Array>()

  pageFor(peer: PeerId, offset: number, encodeDiff: () => Uint8Array | undefined): DocumentResponse {
    const diff = offset === 0 ? encodeDiff() : this.#unfinished.get(peer)
    if (diff === undefined) return null
    const end = offset + diffPageBytesMax
    if (end < diff.length && diff.length <= diffBytesMax) this.#unfinished.set(peer, diff)
    else this.forget(peer)
    return { size: diff.length, bytes: diff.subarray(offset, end) }
  }

  forget(peer: PeerId): void {
    this.#unfinished.delete(peer)
  }
}

/**
 * Validates a state vector and drops the clients that the document lacks. Any reader can send one, and yjs would put all its
 * clients into a `Map`, where colliding integers can block the page for minutes.
 */
export function knownPartOf(stateVector: Uint8Array, doc: Doc): Uint8Array {
  const from = new ByteReader(stateVector, 'state vector')
  const clocks = new Map<number, number>()
  for (let count = from.varUint(); count > 0; count--) {
    const [client, clock] = [from.varUint(), from.varUint()]
    if (doc.store.clients.has(client)) clocks.set(client, clock)
  }
  return encodeStateVector(clocks)
}
