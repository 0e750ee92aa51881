// Renders the board: columns with titles and cards, the inline edit form, and the dragged card.

import { html, nothing, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { BoardTexts } from '../../locales/board/texts.ts'
import type { Collaborator } from '../document/collaborators.ts'
import type { DraggedCard } from './card-drag-controller.ts'
import { type CardActions, renderCard } from './card-view.ts'
import type { Board, Card, Column } from './document-reader.ts'
import { renderInlineEditForm } from './inline-edit-form.ts'
import { cardLengthMax, columnTitleLengthMax } from './limits.ts'

/** Which text is being edited inline. The form starts with `original`, and ignores what others write meanwhile. */
export type InlineEdit =
  | { readonly type: 'nothing' | 'newColumn' }
  | { readonly type: 'card'; readonly card: string; readonly original: string }
  | { readonly type: 'title'; readonly column: string; readonly original: string }
  | { readonly type: 'newCard'; readonly column: string }

export interface BoardViewOptions {
  readonly board: Board
  readonly inlineEdit: InlineEdit
  /** Id of the card whose menu is open. */
  readonly openMenuCard: string | null
  readonly draggedCard: DraggedCard | null
  readonly collaborators: readonly Collaborator[]
  readonly isReadOnly: boolean
  readonly texts: BoardTexts
  readonly actions: BoardActions
}

export interface BoardActions extends CardActions {
  readonly startInlineEdit: (edit: InlineEdit) => void
  /** Null if the edit was cancelled. */
  readonly finishInlineEdit: (typed: string | null) => void
  readonly removeColumn: (column: Column) => void
}

export function renderBoard(view: BoardViewOptions): TemplateResult {
  const { board, isReadOnly, texts } = view
  return html`<div class="columns" part="columns">
      ${repeat(
        board.columns,
        ({ id }) => id,
        column => renderColumn(column, view),
      )}
      ${isReadOnly ? nothing : renderAddColumn(view)}
    </div>
    ${board.hiddenCardCount > 0 ? html`<p class="more-cards quiet">${texts.hiddenCards(board.hiddenCardCount)}</p>` : nothing}
    ${renderDraggedCard(view)}`
}

/** Default columns have translated titles until someone renames them. */
export function columnTitleOf({ id, title }: Column, { defaultColumnTitles, untitledColumn }: BoardTexts): string {
  if (title !== '') return title
  return Object.hasOwn(defaultColumnTitles, id)
    ? defaultColumnTitles[id as keyof typeof defaultColumnTitles]
    : untitledColumn
}

function renderColumn(column: Column, view: BoardViewOptions): TemplateResult {
  const { board, draggedCard, isReadOnly, texts, inlineEdit, openMenuCard, collaborators, actions } = view
  const isTarget = draggedCard?.dropPosition.column === column.id
  const still = column.cards.filter(({ id }) => id !== draggedCard?.card)
  const before = isTarget ? still[draggedCard.dropPosition.index]?.id : undefined
  const cardOf = (card: Card) =>
    inlineEdit.type === 'card' && inlineEdit.card === card.id
      ? html`<li class="card" data-card=${card.id}>${renderInlineEdit(texts.cardText, inlineEdit.original, cardLengthMax, view)}</li>`
      : renderCard({
          card,
          column,
          columns: board.columns,
          titleOf: column => columnTitleOf(column, texts),
          collaborators,
          isMenuOpen: openMenuCard === card.id,
          isDragged: draggedCard?.card === card.id,
          isReadOnly,
          texts,
          actions,
        })
  const label = texts.columnLabel(columnTitleOf(column, texts), column.cards.length)
  return html`<section class="column" data-column=${column.id} part="column" aria-label=${label}>
    ${renderColumnTitle(column, view)}
    <ol class="cards">
      ${repeat(
        column.cards,
        ({ id }) => id,
        card => html`${card.id === before ? dropIndicator : nothing}${cardOf(card)}`,
      )}
      ${isTarget && before === undefined ? dropIndicator : nothing}
    </ol>
    ${isReadOnly ? nothing : renderAddCard(column, view)}
  </section>`
}

const dropIndicator = html`<li class="drop" aria-hidden="true"></li>`

function renderColumnTitle(column: Column, view: BoardViewOptions): TemplateResult {
  const { board, isReadOnly, texts, inlineEdit, actions } = view
  const title = columnTitleOf(column, texts)
  if (inlineEdit.type === 'title' && inlineEdit.column === column.id)
    return renderInlineEdit(texts.columnTitle, inlineEdit.original, columnTitleLengthMax, view)
  const count = html`<span class="number quiet" aria-hidden="true">${column.cards.length}</span>`
  if (isReadOnly) return html`<header><strong class="column-title">${title}</strong>${count}</header>`
  const canGo = column.cards.length === 0 && board.columns.length > 1
  return html`<header>
    <button
      type="button"
      class="column-title"
      aria-label=${texts.rename(title)}
      title=${texts.rename(title)}
      @click=${() => actions.startInlineEdit({ type: 'title', column: column.id, original: title })}
    >${title}</button>${count}
    ${
      canGo
        ? html`<button
            type="button"
            class="more"
            aria-label=${texts.deleteColumn(title)}
            title=${texts.deleteColumn(title)}
            @click=${() => actions.removeColumn(column)}
          ><svg viewBox="0 0 24 24" aria-hidden="true"><path d="M7 7l10 10M17 7 7 17"></path></svg></button>`
        : nothing
    }
  </header>`
}

function renderAddCard({ id }: Column, view: BoardViewOptions): TemplateResult {
  const { texts, inlineEdit, actions } = view
  if (inlineEdit.type === 'newCard' && inlineEdit.column === id)
    return renderInlineEdit(texts.cardText, '', cardLengthMax, view)
  return html`<button type="button" class="add" @click=${() => actions.startInlineEdit({ type: 'newCard', column: id })}>
    + ${texts.addCard}
  </button>`
}

function renderAddColumn(view: BoardViewOptions): TemplateResult {
  const { texts, inlineEdit, actions } = view
  if (inlineEdit.type === 'newColumn') return renderInlineEdit(texts.columnTitle, '', columnTitleLengthMax, view)
  return html`<button type="button" class="add" @click=${() => actions.startInlineEdit({ type: 'newColumn' })}>
    + ${texts.addColumn}
  </button>`
}

const renderInlineEdit = (
  label: string,
  value: string,
  lengthMax: number,
  { texts, actions }: BoardViewOptions,
): TemplateResult => renderInlineEditForm({ label, value, lengthMax, texts, finish: actions.finishInlineEdit })

function renderDraggedCard({ board, draggedCard, texts }: BoardViewOptions): TemplateResult | typeof nothing {
  const card = board.columns.flatMap(({ cards }) => cards).find(({ id }) => id === draggedCard?.card)
  if (draggedCard === null || card === undefined) return nothing
  const { x, y, width } = draggedCard
  // Set as a property: a style attribute would violate a strict Content Security Policy.
  const style = `transform: translate(${x}px, ${y}px); inline-size: ${width}px`
  return html`<div class="card ghost" aria-hidden="true" .style=${style}>
    <span class="grip"></span><span class="words">${card.text || texts.emptyCard}</span>
  </div>`
}
