// What an overview knows about one replica. However long the text is, a report holds only a window around its latest change.

import { bool, type Infer, list, nullable, peer, record, textOf, uint } from '../../../engine/core/schema.ts'
import { controlCharacters } from '../../../network/base/encoding/control-characters.ts'

/** In UTF-16 code units, each of which takes up to three bytes. */
export const excerptLengthMax = 96
export const itemLengthMax = 24
export const itemsMax = 7
const runsMax = 12

/** Null for the starter text. */
const author = nullable(peer)
/** Consecutive characters by one author. */
const run = record({ author, text: textOf(3 * excerptLengthMax) })

/** One state of the text. */
const version = record({
  /** Equal for replicas that have applied the same edits. */
  digest: textOf(16),
  /** The number of characters that were ever inserted or deleted, so it grows with every edit. */
  editCount: uint,
  runs: list(run, runsMax),
  /** Where in `runs` the latest change is. */
  focus: uint,
})

/** A yjs item. Its ID is its client and its clock. */
const item = record({
  author,
  client: uint,
  clock: uint,
  /** The beginning of its content, or null for a tombstone. */
  text: nullable(textOf(3 * itemLengthMax)),
  isTied: bool,
})

export const documentReport = record({
  current: version,
  previous: version,
  /** The latest change, unless it came from storage or in a diff. Only the receivers know the size of its update. */
  edit: nullable(record({ author: peer, bytes: uint })),
  /** Set while the replica is cut off, and afterward until the next edit. `own` is `base` plus the replica's offline edits. */
  fork: nullable(record({ base: version, own: version, isOver: bool })),
  /** Two concurrent inserts at one position that the latest change brought together, in the order of the text. */
  tie: list(record({ author, client: uint }), 2),
  /** A window of the replica's `count` items, starting at `start`. The one at `focus` in the window holds the latest change. */
  stored: record({ items: list(item, itemsMax), start: uint, focus: uint, count: uint }),
})

/** A position that every replica understands: after the character with this ID, or else at the start. */
export const place = record({ after: nullable(record({ client: uint, clock: uint })) })

export type Place = Infer<typeof place>
export type Run = Infer<typeof run>
export type Version = Infer<typeof version>
export type StoredItem = Infer<typeof item>
export type DocumentReport = Infer<typeof documentReport>
export type Excerpt = Pick<Version, 'runs' | 'focus'>

/** Where a window of `size` out of `count` things starts. A change extends to the right, so the focus is left of the middle. */
export const windowStart = (focus: number, size: number, count: number): number =>
  Math.max(0, Math.min(focus - Math.floor(size / 3), count - size))

/** Slicing can split a surrogate pair, and a schema rejects the halves. */
export const sliceText = (text: string, start: number, end: number): string =>
  text.slice(start, end).replace(/\p{Surrogate}/gu, '')

export const printable = (text: string): string => text.replaceAll('\n', '↵').replace(controlCharacters, ' ')

/** Keeps up to `length` characters around the focus, and marks each cut with an ellipsis. */
export function shorten(excerpt: Excerpt, length: number): Excerpt {
  const total = excerpt.runs.reduce((sum, { text }) => sum + text.length, 0)
  const focus = Math.min(excerpt.focus, total)
  const start = windowStart(focus, length, total)
  const ellipsis = (isCut: boolean): Run[] => (isCut ? [{ author: null, text: '…' }] : [])
  const runs = ellipsis(start > 0)
  let offset = 0
  for (const { author, text } of excerpt.runs) {
    const kept = sliceText(text, Math.max(0, start - offset), Math.max(0, start + length - offset))
    if (kept !== '') runs.push({ author, text: kept })
    offset += text.length
  }
  runs.push(...ellipsis(start + length < total))
  if (runs.length > runsMax) return shorten(excerpt, Math.floor(length * 0.75))
  return { runs, focus: focus - start + Math.sign(start) }
}
