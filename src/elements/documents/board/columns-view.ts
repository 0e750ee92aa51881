// Renders the board: columns with titles and cards, the inline edit form, and the dragged card.

import { html, nothing, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import { msg } from '../../../engine/core/text.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { Collaborator } from '../collaborators.ts'
import type { DraggedCard } from './card-drag-controller.ts'
import { type CardActions, renderCard } from './card-view.ts'
import type { Board, Card, Column } from './document-reader.ts'
import { renderInlineEditForm } from './inline-edit-form.ts'
import { cardLengthMax, columnTitleLengthMax } from './limits.ts'

/** The text being edited inline. The form starts from `original` and does not show concurrent edits. */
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
  readonly t: Translator
  readonly actions: BoardActions
}

export interface BoardActions extends CardActions {
  readonly startInlineEdit: (edit: InlineEdit) => void
  /** `typed` is null if the edit was canceled. */
  readonly finishInlineEdit: (typed: string | null) => void
  readonly removeColumn: (column: Column) => void
}

export function renderBoard(view: BoardViewOptions): TemplateResult {
  const { board, isReadOnly, t } = view
  return html`<div class="columns" part="columns">
      ${repeat(
        board.columns,
        ({ id }) => id,
        column => renderColumn(column, view),
      )}
      ${isReadOnly ? nothing : renderAddColumn(view)}
    </div>
    ${board.hiddenCardCount > 0 ? html`<p class="more-cards quiet">${t('{count, plural, one {1 more card is not shown.} other {{count} more cards are not shown.}}', { count: board.hiddenCardCount })}</p>` : nothing}
    ${renderDraggedCard(view)}`
}

const defaultColumnTitles = {
  todo: msg('To do'),
  doing: msg('Doing'),
  done: msg('Done'),
}

/** Default columns have translated titles until someone renames them. */
export function columnTitleOf({ id, title }: Column, t: Translator): string {
  if (title !== '') return title
  return Object.hasOwn(defaultColumnTitles, id)
    ? t(defaultColumnTitles[id as keyof typeof defaultColumnTitles])
    : t('Column')
}

function renderColumn(column: Column, view: BoardViewOptions): TemplateResult {
  const { board, draggedCard, isReadOnly, t, inlineEdit, openMenuCard, collaborators, actions } = view
  const isTarget = draggedCard?.dropPosition.column === column.id
  const still = column.cards.filter(({ id }) => id !== draggedCard?.card)
  const before = isTarget ? still[draggedCard.dropPosition.index]?.id : undefined
  const cardOf = (card: Card) =>
    inlineEdit.type === 'card' && inlineEdit.card === card.id
      ? html`<li class="card" data-card=${card.id}>${renderInlineEdit(t('Card text'), inlineEdit.original, cardLengthMax, view)}</li>`
      : renderCard({
          card,
          column,
          columns: board.columns,
          titleOf: column => columnTitleOf(column, t),
          collaborators,
          isMenuOpen: openMenuCard === card.id,
          isDragged: draggedCard?.card === card.id,
          isReadOnly,
          t,
          actions,
        })
  const label = t('{title}, {count, plural, one {1 card} other {{count} cards}}', {
    title: columnTitleOf(column, t),
    count: column.cards.length,
  })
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
  const { board, isReadOnly, t, inlineEdit, actions } = view
  const title = columnTitleOf(column, t)
  if (inlineEdit.type === 'title' && inlineEdit.column === column.id)
    return renderInlineEdit(t('Column title'), inlineEdit.original, columnTitleLengthMax, view)
  const count = html`<span class="number quiet" aria-hidden="true">${column.cards.length}</span>`
  if (isReadOnly) return html`<header><strong class="column-title">${title}</strong>${count}</header>`
  const canGo = column.cards.length === 0 && board.columns.length > 1
  return html`<header>
    <button
      type="button"
      class="column-title"
      aria-label=${t('Rename “{title}”', { title })}
      title=${t('Rename “{title}”', { title })}
      @click=${() => actions.startInlineEdit({ type: 'title', column: column.id, original: title })}
    >${title}</button>${count}
    ${
      canGo
        ? html`<button
            type="button"
            class="more"
            aria-label=${t('Delete “{title}”', { title })}
            title=${t('Delete “{title}”', { title })}
            @click=${() => actions.removeColumn(column)}
          ><svg viewBox="0 0 24 24" aria-hidden="true"><path d="M7 7l10 10M17 7 7 17"></path></svg></button>`
        : nothing
    }
  </header>`
}

function renderAddCard({ id }: Column, view: BoardViewOptions): TemplateResult {
  const { t, inlineEdit, actions } = view
  if (inlineEdit.type === 'newCard' && inlineEdit.column === id)
    return renderInlineEdit(t('Card text'), '', cardLengthMax, view)
  return html`<button type="button" class="add" @click=${() => actions.startInlineEdit({ type: 'newCard', column: id })}>
    + ${t('Add a card')}
  </button>`
}

function renderAddColumn(view: BoardViewOptions): TemplateResult {
  const { t, inlineEdit, actions } = view
  if (inlineEdit.type === 'newColumn') return renderInlineEdit(t('Column title'), '', columnTitleLengthMax, view)
  return html`<button type="button" class="add" @click=${() => actions.startInlineEdit({ type: 'newColumn' })}>
    + ${t('Add a column')}
  </button>`
}

const renderInlineEdit = (
  label: string,
  value: string,
  lengthMax: number,
  { t, actions }: BoardViewOptions,
): TemplateResult => renderInlineEditForm({ label, value, lengthMax, t, finish: actions.finishInlineEdit })

function renderDraggedCard({ board, draggedCard, t }: BoardViewOptions): TemplateResult | typeof nothing {
  const card = board.columns.flatMap(({ cards }) => cards).find(({ id }) => id === draggedCard?.card)
  if (draggedCard === null || card === undefined) return nothing
  const { x, y, width } = draggedCard
  // Set as a property: a style attribute would violate a strict Content Security Policy.
  const style = `transform: translate(${x}px, ${y}px); inline-size: ${width}px`
  return html`<div class="card ghost" aria-hidden="true" .style=${style}>
    <span class="grip"></span><span class="words">${card.text || t('(empty)')}</span>
  </div>`
}
