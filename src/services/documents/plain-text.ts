// Treats a yjs text as plain text with exactly one character per yjs position. A peer can insert arbitrary content,
// which some `Text` methods count and others skip, so edits would otherwise land at the wrong position.

import {
  applyUpdate,
  ContentString,
  createID,
  Doc,
  encodeStateAsUpdate,
  getItemCleanStart,
  type ID,
  type Item,
  snapshot,
  type Text,
  type YTextEvent,
} from 'yjs'

/** The name of the yjs text that editors show. */
export const yjsTextName = 'text'

/** Stands in for non-text content, such as an embedded image. */
const objectCharacter = '\ufffc'

/** An insertion or deletion. Positions refer to the text before any of the changes. */
export interface PlainTextChange {
  readonly from: number
  to: number
  insert: string
}

export function plainTextOf(text: Text): string {
  let plain = ''
  for (let item = text._start; item !== null; item = item.right)
    if (item.countable && !item.deleted) plain += charactersOf(item)
  return plain
}

/** Must be called from one of the text's observers. */
export function plainTextChangesOf(event: YTextEvent): readonly PlainTextChange[] {
  const changes: PlainTextChange[] = []
  let at = 0
  const add = (to: number, insert: string): void => {
    const last = changes.at(-1)
    const isContinued = last?.to === at && (last.insert === '') === (insert === '')
    if (isContinued) Object.assign(last, { to, insert: last.insert + insert })
    else changes.push({ from: at, to, insert })
    at = to
  }
  for (let item = event.target._start; item !== null; item = item.right) {
    if (!item.countable) continue
    if (event.adds(item)) {
      if (!item.deleted) add(at, charactersOf(item))
    } else if (!item.deleted) at += item.length
    else if (event.deletes(item)) add(at + item.length, '')
  }
  return changes
}

/** A piece of text that two versions have in common, or that the later one has `added` or `removed`. */
export interface ComparedText {
  readonly text: string
  readonly change: { readonly type: 'added' | 'removed'; readonly client: number } | null
}

/** Every character has an ID, so unlike a diff algorithm, this never has to guess what changed. */
export function compareTexts(earlier: Doc, later: Doc): ComparedText[] {
  const both = new Doc({ gc: false })
  const [before, after] = [earlier, later].map(version => {
    applyUpdate(both, encodeStateAsUpdate(version))
    return snapshot(both)
  })
  const parts: { insert: unknown; attributes?: { ychange?: ComparedText['change'] } }[] = both
    .getText(yjsTextName)
    .toDelta(after, before, (type, { client }: ID) => ({ type, client }))
  const compared: ComparedText[] = []
  for (const { insert, attributes } of parts) {
    const [change, last] = [attributes?.ychange ?? null, compared.at(-1)]
    const isContinued =
      last !== undefined && last.change?.type === change?.type && last.change?.client === change?.client
    const text = typeof insert === 'string' ? insert : objectCharacter
    compared.push({ text: isContinued ? compared.pop()!.text + text : text, change })
  }
  return compared
}

/**
 * Whether everything that a version removed is in the current text again. Recovered text gets new IDs, so only its content can
 * tell. A passage that occurs elsewhere too is back once it occurs more often than that version left it.
 */
export function isRemovedTextBack(compared: readonly ComparedText[], current: string): boolean {
  const removed = compared.filter(({ change }) => change?.type === 'removed')
  const left = compared.flatMap(({ text, change }) => (change?.type === 'removed' ? [] : text)).join('')
  return removed.length > 0 && removed.every(({ text }) => current.split(text).length > left.split(text).length)
}

/** `Text.delete` would skip the values of an array, and `Array.delete` would count formats as characters. */
export function deletePlainText(text: Text, index: number, length: number): void {
  const end = index + length
  text.doc!.transact(transaction => {
    for (let item = text._start, at = 0; item !== null && index < end && at < end; item = item.right) {
      if (!item.countable || item.deleted) continue
      const splitOffset = (at < index ? index : end) - at
      if (splitOffset < item.length)
        getItemCleanStart(transaction, createID(item.id.client, item.id.clock + splitOffset))
      if (at >= index) item.delete(transaction)
      at += item.length
    }
    text._searchMarker?.splice(0) // cached positions
  })
}

export const charactersOf = ({ content, length }: Item): string =>
  content instanceof ContentString ? content.str : objectCharacter.repeat(length)
