// The log of this peer's nodes: a sliding window of two segments, each of which begins with a checkpoint.

import { durableBytesMax } from '../../../engine/core/codec.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { LogBatch, LogCursor } from '../messages.ts'

/** A new reader replays up to two segments from every peer before it is up to date. */
export const segmentEntriesMax = 2000
const segmentLengthMax = 2 * 2 ** 20
/** In characters, each of which takes up to three bytes, so that a batch fits into one message. */
const batchLengthMax = 65_536

interface Segment {
  readonly position: number
  /** Empty at the start of the log. */
  readonly checkpoint: readonly string[]
  readonly entries: string[]
  length: number
}

export interface EventLogOptions {
  readonly id: number
  readonly nowMs: () => number
  /** Returns entries that restore the current state. It is never called during a step. */
  readonly checkpoint: () => string[]
}

export class EventLog {
  readonly #options: EventLogOptions
  /** Where each peer that records this log last asked to continue. */
  readonly #readers = new Map<PeerId, LogCursor | null>()
  #segments: Segment[] = [{ position: 0, checkpoint: [], entries: [], length: 0 }]

  constructor(options: EventLogOptions) {
    this.#options = options
  }

  append(entry: string): void {
    const segment = this.#segments.at(-1)!
    const wasFull = isFull(segment)
    segment.entries.push(entry)
    segment.length += entry.length
    if (wasFull || !isFull(segment)) return
    queueMicrotask(() => {
      const position = segment.position + segment.entries.length
      this.#segments = [segment, { position, checkpoint: this.#options.checkpoint(), entries: [], length: 0 }]
    })
  }

  readFor(reader: PeerId, cursor: LogCursor | null): LogBatch {
    this.#readers.set(reader, cursor)
    return this.read(cursor)
  }

  /** The entries from the cursor on, or the oldest checkpoint if the window has moved past the cursor. */
  read(cursor: LogCursor | null): LogBatch {
    const { id: logId, nowMs } = this.#options
    const position = cursor?.logId === logId ? cursor.position : 0
    const segment = this.#segments.findLast(segment => segment.position <= position)
    if (segment === undefined) {
      const { position, checkpoint } = this.#segments[0]!
      return { logId, position, isCheckpoint: true, entries: encodeLines(checkpoint), watermarkMs: null }
    }
    const lines: string[] = []
    let index = position - segment.position
    for (let length = 0; index < segment.entries.length; index++) {
      length += segment.entries[index]!.length + 1
      if (length > batchLengthMax && lines.length > 0) break
      lines.push(segment.entries[index]!)
    }
    const isLast = segment === this.#segments.at(-1) && index >= segment.entries.length
    const watermarkMs = isLast ? Math.floor(nowMs()) : null
    return { logId, position, isCheckpoint: false, entries: encodeLines(lines), watermarkMs }
  }

  /** Returns what each reader still lacks, where that fits into one message. */
  close(): (readonly [PeerId, LogBatch])[] {
    const batches = [...this.#readers].map(([reader, cursor]) => [reader, this.read(cursor)] as const)
    return batches.filter(
      ([, { watermarkMs, entries }]) => watermarkMs !== null && entries.length <= 3 * batchLengthMax,
    )
  }
}

const isFull = ({ entries, length }: Segment): boolean =>
  entries.length >= segmentEntriesMax || length >= segmentLengthMax

/** An entry or checkpoint that is too large to send becomes an invalid entry, which readers record as a gap. */
function encodeLines(lines: readonly string[]): Uint8Array {
  const bytes = new TextEncoder().encode(lines.join('\n'))
  return bytes.length <= durableBytesMax ? bytes : encodeLines(['"too large to record"'])
}

export const decodeLines = (bytes: Uint8Array): string[] =>
  bytes.length === 0 ? [] : new TextDecoder().decode(bytes).split('\n')
