// Reads the items of a yjs text. They form a list that includes tombstones. Each item names its neighbors at the time it was
// inserted, its `origin` and `rightOrigin`, and yjs orders items with the same neighbors by client ID (the YATA algorithm).

import type { ID, Item, Text } from 'yjs'
import { sha256Hex } from '../../../algorithms/crypto/hash.ts'
import { utf8Encode } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { charactersOf } from '../../documents/plain-text.ts'
import {
  type DocumentReport,
  type Excerpt,
  excerptLengthMax,
  itemLengthMax,
  itemsMax,
  type Place,
  type Run,
  shorten,
  sliceText,
  type Version,
  windowStart,
} from './report.ts'

type AuthorOf = (client: number) => PeerId | null

/** A version before it is shortened for a report. */
export type Snapshot = Excerpt & Pick<Version, 'digest' | 'editCount'>

export interface Tie {
  /** The position of the first insert in the text. */
  readonly index: number
  readonly ids: readonly ID[]
}

/** Each item, with its position in the visible text. */
function* itemsOf(text: Text): Generator<{ item: Item; index: number; isVisible: boolean }> {
  let index = 0
  for (let item = text._start; item !== null; item = item.right) {
    const isVisible = item.countable && !item.deleted
    yield { item, index, isVisible }
    if (isVisible) index += item.length
  }
}

export function snapshotOf(text: Text, focus: number, authorOf: AuthorOf): Snapshot {
  const runs: Run[] = []
  let editCount = 0
  for (const { item, isVisible } of itemsOf(text)) {
    editCount += isVisible ? item.length : 2 * item.length
    if (!isVisible) continue
    const author = authorOf(item.id.client)
    const before = runs.at(-1)?.author === author ? runs.pop()!.text : ''
    runs.push({ author, text: before + charactersOf(item) })
  }
  const digest = sha256Hex(utf8Encode(`${editCount} ${runs.map(run => run.text).join('')}`)).slice(0, 16)
  return { digest, editCount, runs, focus }
}

export const versionOf = (snapshot: Snapshot): Version => ({ ...snapshot, ...shorten(snapshot, excerptLengthMax) })

/** Two clients can only give their items the same neighbors if neither has seen the other's item, so these are concurrent. */
export function findTie(text: Text, isNew: (item: Item) => boolean): Tie | null {
  const firstBetween = new Map<string, { item: Item; index: number }>()
  for (const { item, index, isVisible } of itemsOf(text)) {
    if (!isVisible) continue
    const neighbors = [item.origin, item.rightOrigin].map(id => `${id?.client}:${id?.clock}`).join()
    const first = firstBetween.get(neighbors)
    if (first === undefined) firstBetween.set(neighbors, { item, index })
    else if (isNew(first.item) || isNew(item)) return { index: first.index, ids: [first.item.id, item.id] }
  }
  return null
}

export function storedItemsOf(
  text: Text,
  focus: number,
  tie: Tie | null,
  authorOf: AuthorOf,
): DocumentReport['stored'] {
  const all = [...itemsOf(text)]
  const found = all.findIndex(({ item, index, isVisible }) => index + (isVisible ? item.length : 1) > focus)
  const focused = found < 0 ? Math.max(0, all.length - 1) : found
  const start = windowStart(focused, itemsMax, all.length)
  const items = all.slice(start, start + itemsMax).map(({ item }) => {
    const { client, clock } = item.id
    return {
      author: authorOf(client),
      client,
      clock,
      text: item.deleted ? null : beginningOf(charactersOf(item)),
      isTied: tie?.ids.some(id => id.client === client && id.clock >= clock && id.clock < clock + item.length) ?? false,
    }
  })
  return { items, start, focus: focused - start, count: all.length }
}

const beginningOf = (text: string): string =>
  text.length > itemLengthMax ? `${sliceText(text, 0, itemLengthMax - 1)}…` : sliceText(text, 0, itemLengthMax)

/** The place of the first insert that a replica with this state vector lacks, in terms of an item that it has. */
export function placeOfMissingInsert(text: Text, stateVector: ReadonlyMap<number, number>): Place | null {
  let after: Place['after'] = null
  for (const { item, isVisible } of itemsOf(text)) {
    const { client, clock } = item.id
    const knownLength = Math.min(item.length, (stateVector.get(client) ?? 0) - clock)
    if (knownLength > 0) after = { client, clock: clock + knownLength - 1 }
    if (isVisible && knownLength < item.length) return { after }
  }
  return null
}
