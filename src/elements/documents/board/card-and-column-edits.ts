// Applies edits to a board document, each as one undo step. A card's column and order are stored as a single value, so
// concurrent moves leave it in exactly one place.

import {
  applyUpdate,
  createAbsolutePositionFromRelativePosition,
  createRelativePositionFromTypeIndex,
  Doc,
  encodeStateAsUpdate,
  encodeStateVector,
  Map as SharedMap,
  Text,
  UndoManager,
} from 'yjs'
import { toHex } from '../../../engine/core/bytes.ts'
import { deletePlainText, plainTextOf } from '../../../services/documents/plain-text.ts'
import {
  type Card,
  type Column,
  cardsMapName,
  columnsMapName,
  readBoard,
  readStoredColumns,
} from './document-reader.ts'
import { evenFractionalIndices, fractionalIndexBetween } from './fractional-index.ts'
import { cardLengthMax, columnsMax, columnTitleLengthMax } from './limits.ts'
import { changeBetween, mergeTexts } from './text-change.ts'

const idBytes = 8

export interface CardPosition {
  readonly column: string
  /** The number of other cards before it in the column. */
  readonly index: number
}

export class BoardEdits {
  readonly undoManager: UndoManager
  readonly #doc: Doc

  constructor(doc: Doc) {
    this.#doc = doc
    this.undoManager = new UndoManager([this.#cards, this.#columns], {
      trackedOrigins: new Set([this]),
      captureTimeout: Number.POSITIVE_INFINITY, // until the next edit begins
    })
  }

  /** Returns the card's id. */
  addCard(text: string, position: CardPosition): string {
    const id = newId()
    this.#transact(() => {
      this.#cards.set(id, new SharedMap([['text', new Text(text.slice(0, cardLengthMax))]]))
      this.#placeCard(id, position)
    })
    return id
  }

  moveCard(id: string, position: CardPosition): void {
    this.#transact(() => {
      if (this.#cards.has(id)) this.#placeCard(id, position) // it may have been removed concurrently
    })
  }

  removeCard(id: string): void {
    this.#transact(() => this.#cards.delete(id))
  }

  /**
   * Forks the card's current text. The returned function merges the typed text with edits that others made in the
   * meantime.
   */
  startCardTextEdit(id: string): (typed: string) => void {
    const original = cardTextOf(this.#doc, id)
    const fork = new Doc()
    applyUpdate(fork, encodeStateAsUpdate(this.#doc))
    const before = encodeStateVector(fork)
    return typed => {
      const text = cardTextOf(fork, id)
      const current = cardTextOf(this.#doc, id)
      if (text === null || current === null) return
      if (plainTextOf(current) === typed) return // another member made the same edit, and merging would duplicate it
      // Undoing a removal replaces the card with a copy, which the fork does not contain.
      if (current !== original)
        return this.startCardTextEdit(id)(
          mergeTexts({ original: plainTextOf(text), current: plainTextOf(current), typed }),
        )
      const { from, to, insert } = changeBetween(plainTextOf(text), typed.slice(0, cardLengthMax))
      const position = createRelativePositionFromTypeIndex(text, to, -1) // stays before text that others appended
      deletePlainText(text, from, to - from)
      this.undoManager.stopCapturing()
      applyUpdate(this.#doc, encodeStateAsUpdate(fork, before), this)
      // Insert into the real document, because only insertions by the page's own yjs client are sent immediately.
      const place = createAbsolutePositionFromRelativePosition(position, this.#doc, false)
      if (place?.type === current) this.#doc.transact(() => current.insert(place.index, insert), this)
    }
  }

  addColumn(title: string): void {
    this.#transactColumns(() => {
      const { columns } = readBoard(this.#doc)
      if (columns.length === columnsMax) return
      const added = { id: newId(), title: title.slice(0, columnTitleLengthMax) }
      const order = fractionalIndexBetween(columns.at(-1)!.order, null)
      if (order !== null) return this.#writeColumn({ ...added, order })
      const orders = evenFractionalIndices(columns.length + 1)
      for (const [index, column] of [...columns, added].entries())
        this.#writeColumn({ ...column, order: orders[index]! })
    })
  }

  renameColumn(id: string, title: string): void {
    this.#transactColumns(() => {
      const column = readBoard(this.#doc).columns.find(column => column.id === id)
      if (column !== undefined) this.#writeColumn({ ...column, title: title.slice(0, columnTitleLengthMax) })
    })
  }

  /** Cards of a removed column are shown in the first one. */
  removeColumn(id: string): void {
    this.#transactColumns(() => {
      if (readStoredColumns(this.#doc).length > 1) this.#columns.delete(id)
    })
  }

  close(): void {
    this.undoManager.destroy()
  }

  get #cards(): SharedMap<unknown> {
    return this.#doc.getMap(cardsMapName)
  }

  get #columns(): SharedMap<unknown> {
    return this.#doc.getMap(columnsMapName)
  }

  #transact(run: () => void): void {
    this.undoManager.stopCapturing()
    this.#doc.transact(run, this)
  }

  /** The default columns have fixed ids, so that two peers who write them concurrently do not duplicate them. */
  #transactColumns(run: () => void): void {
    this.#transact(() => {
      if (readStoredColumns(this.#doc).length === 0)
        for (const column of readBoard(this.#doc).columns) this.#writeColumn(column)
      run()
    })
  }

  #writeColumn({ id, title, order }: Omit<Column, 'cards'>): void {
    this.#columns.set(id, { title, order })
  }

  #placeCard(id: string, { column, index }: CardPosition): void {
    const cards =
      readBoard(this.#doc)
        .columns.find(({ id }) => id === column)
        ?.cards.filter(card => card.id !== id) ?? []
    const order = fractionalIndexBetween(cards[index - 1]?.order ?? '', cards[index]?.order ?? null)
    if (order !== null) return this.#writePlace(id, column, order)
    this.#rebalanceColumn([...cards.slice(0, index).map(idOf), id, ...cards.slice(index).map(idOf)], column)
  }

  /** Assigns new indices to all cards of a column that has no room for another one. */
  #rebalanceColumn(ids: readonly string[], column: string): void {
    const orders = evenFractionalIndices(ids.length)
    for (const [index, id] of ids.entries()) this.#writePlace(id, column, orders[index]!)
  }

  #writePlace(id: string, column: string, order: string): void {
    const card = this.#cards.get(id)
    if (card instanceof SharedMap) card.set('place', { column, order })
  }
}

const idOf = ({ id }: Card): string => id

const newId = (): string => toHex(crypto.getRandomValues(new Uint8Array(idBytes)))

function cardTextOf(doc: Doc, id: string): Text | null {
  const card = doc.getMap(cardsMapName).get(id)
  const text: unknown = card instanceof SharedMap ? card.get('text') : null
  return text instanceof Text ? text : null
}
