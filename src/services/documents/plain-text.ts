// Treats a yjs text as plain text with exactly one character per yjs position. A peer can insert arbitrary content,
// which some `Text` methods count and others skip, so edits would otherwise land at the wrong position.

import { ContentString, createID, getItemCleanStart, type Item, type Text, type YTextEvent } from 'yjs'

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
