// Reads a board from a yjs document, validating everything because any peer can write arbitrary data to it.

import { type Doc, Map as SharedMap, Text } from 'yjs'
import { plainTextOf } from '../../../services/documents/plain-text.ts'
import { isFractionalIndex } from './fractional-index.ts'
import { cardLengthMax, cardsMax, columnsMax, columnTitleLengthMax, defaultColumns } from './limits.ts'

/** The two yjs maps of the document: cards and columns by id. */
export const cardsMapName = 'cards'
export const columnsMapName = 'columns'

const idLengthMax = 64

export interface Card {
  readonly id: string
  readonly text: string
  readonly order: string
}

export interface Column {
  readonly id: string
  /** Empty for a default column, whose title is translated. */
  readonly title: string
  readonly order: string
  readonly cards: readonly Card[]
}

export interface Board {
  readonly columns: readonly Column[]
  /** Number of cards beyond `cardsMax`. */
  readonly hiddenCardCount: number
}

/** Cards of a missing column are shown in the first one, so that concurrent edits lose no card. */
export function readBoard(doc: Doc): Board {
  const stored = readStoredColumns(doc)
  const columns =
    stored.length > 0 ? stored : defaultColumns.map((id, index) => ({ id, title: '', order: `${index + 1}` }))
  const cards = readCards(doc)
  const known = new Set(columns.map(({ id }) => id))
  const columnOf = ({ column }: PlacedCard) => (known.has(column) ? column : columns[0]!.id)
  const shown = cards.slice(0, cardsMax)
  return {
    columns: columns.map(column => ({ ...column, cards: shown.filter(card => columnOf(card) === column.id) })),
    hiddenCardCount: cards.length - shown.length,
  }
}

interface PlacedCard extends Card {
  readonly column: string
}

function readCards(doc: Doc): PlacedCard[] {
  const cards: PlacedCard[] = []
  doc.getMap(cardsMapName).forEach((card, id) => {
    if (!isId(id) || !(card instanceof SharedMap)) return
    const text: unknown = card.get('text')
    const { column, order } = fieldsOf(card.get('place'))
    cards.push({
      id,
      text: text instanceof Text ? plainTextOf(text).slice(0, cardLengthMax) : '',
      column: typeof column === 'string' ? column : '',
      order: isFractionalIndex(order) ? order : '',
    })
  })
  return cards.sort(byOrder)
}

/** Skips invalid columns. */
export function readStoredColumns(doc: Doc): Omit<Column, 'cards'>[] {
  const columns: Omit<Column, 'cards'>[] = []
  doc.getMap(columnsMapName).forEach((column, id) => {
    const { title, order } = fieldsOf(column)
    if (!isId(id) || typeof title !== 'string') return
    columns.push({ id, title: title.slice(0, columnTitleLengthMax), order: isFractionalIndex(order) ? order : '' })
  })
  return columns.sort(byOrder).slice(0, columnsMax)
}

const isId = (id: string): boolean => id !== '' && id.length <= idLengthMax

const byOrder = (one: { order: string; id: string }, other: { order: string; id: string }): number =>
  compareText(one.order, other.order) || compareText(one.id, other.id)

const compareText = (one: string, other: string): number => (one < other ? -1 : Number(one > other))

const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !(value instanceof SharedMap) ? (value as Record<string, unknown>) : {}
