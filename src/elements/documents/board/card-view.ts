// Renders a card with its text, the avatars of the people editing it, and its pointer and keyboard actions.

import { html, nothing, type TemplateResult } from 'lit'
import { ellipsize } from '../../../engine/core/ellipsize.ts'
import type { Translator } from '../../../locales/translator.ts'
import { renderAvatar } from '../collaborator-list.ts'
import { type Collaborator, displayNameOf } from '../collaborators.ts'
import type { CardPosition } from './card-and-column-edits.ts'
import type { Card, Column } from './document-reader.ts'

export interface CardActions {
  readonly edit: (card: Card) => void
  readonly remove: (card: Card) => void
  readonly move: (card: Card, position: CardPosition) => void
  readonly toggleMenu: (card: Card) => void
  readonly startDrag: (event: PointerEvent, card: Card) => void
}

interface CardViewOptions {
  readonly card: Card
  readonly column: Column
  readonly columns: readonly Column[]
  readonly titleOf: (column: Column) => string
  readonly collaborators: readonly Collaborator[]
  readonly isMenuOpen: boolean
  readonly isDragged: boolean
  readonly isReadOnly: boolean
  readonly t: Translator
  readonly actions: CardActions
}

const accessibleCardNameLengthMax = 40

/** Shortened for announcements and labels. */
export const accessibleCardName = ({ text }: Card, t: Translator): string =>
  ellipsize(text, accessibleCardNameLengthMax) || t('(empty)')

export function renderCard(view: CardViewOptions): TemplateResult {
  const { card, collaborators, isDragged, isReadOnly, t, actions } = view
  const focused = collaborators.filter(collaborator => hasFocusOnCard(collaborator, card.id))
  const text = card.text || t('(empty)')
  if (isReadOnly)
    return html`<li class="card" data-card=${card.id} part="card"><p class="words">${text}</p>${renderFocusedCollaborators(focused, t)}</li>`
  return html`<li
    class=${`card ${isDragged ? 'carried' : ''}`}
    data-card=${card.id}
    part="card"
    @pointerdown=${(event: PointerEvent) => actions.startDrag(event, card)}
  >
    <span class="grip" aria-hidden="true"></span>
    <button
      type="button"
      class="words"
      aria-describedby="keys"
      @click=${() => actions.edit(card)}
      @keydown=${(event: KeyboardEvent) => handleCardKey(event, view)}
    ><span>${text}</span></button>
    ${renderFocusedCollaborators(focused, t)}
    <button
      type="button"
      class="more"
      aria-label=${t('Actions for “{text}”', { text: accessibleCardName(card, t) })}
      aria-expanded=${`${view.isMenuOpen}`}
      @click=${() => actions.toggleMenu(card)}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M5 12h.01M12 12h.01M19 12h.01"></path></svg>
    </button>
    ${view.isMenuOpen && !isDragged ? renderCardMenu(view) : nothing}
  </li>`
}

/** A peer's awareness state is untrusted and can have any shape. */
export const hasFocusOnCard = ({ awarenessState, isSelf }: Collaborator, id: string): boolean =>
  !isSelf && (awarenessState.board as { card?: unknown } | null | undefined)?.card === id

function renderFocusedCollaborators(focused: readonly Collaborator[], t: Translator): TemplateResult | typeof nothing {
  if (focused.length === 0) return nothing
  return html`<span class="faces">
    ${focused.slice(0, 3).map(collaborator => renderAvatar(collaborator))}
    <span class="unseen">${t('Being edited by {names}', { names: focused.map(collaborator => displayNameOf(collaborator, t('Guest'))).join(', ') })}</span>
  </span>`
}

function renderCardMenu({ card, column, columns, titleOf, t, actions }: CardViewOptions): TemplateResult {
  const index = column.cards.indexOf(card)
  const within = (to: number) => actions.move(card, { column: column.id, index: to })
  const others = columns.filter(other => other !== column)
  return html`<div class="menu" role="group" aria-label=${t('Actions for “{text}”', { text: accessibleCardName(card, t) })}>
    ${others.map(
      other => html`<button type="button" @click=${() => actions.move(card, { column: other.id, index: other.cards.length })}>
        ${t('Move to “{title}”', { title: titleOf(other) })}</button>`,
    )}
    ${index > 0 ? html`<button type="button" @click=${() => within(index - 1)}>${t('Move up')}</button>` : nothing}
    ${
      index < column.cards.length - 1
        ? html`<button type="button" @click=${() => within(index + 1)}>${t('Move down')}</button>`
        : nothing
    }
    <button type="button" @click=${() => actions.edit(card)}>${t('Edit')}</button>
    <button type="button" @click=${() => actions.remove(card)}>${t('Delete')}</button>
  </div>`
}

function handleCardKey(event: KeyboardEvent, { card, column, columns, actions }: CardViewOptions): void {
  if (event.key === 'Delete' || event.key === 'Backspace') {
    event.preventDefault()
    return actions.remove(card)
  }
  if (!event.altKey || !event.key.startsWith('Arrow')) return
  event.preventDefault() // Alt and an arrow key also navigates the browser's history
  const at = column.cards.indexOf(card)
  const beside = columns[columns.indexOf(column) + (event.key === 'ArrowRight' ? 1 : -1)]
  const within = event.key === 'ArrowUp' ? at - 1 : at + 1
  if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
    if (within >= 0 && within < column.cards.length) actions.move(card, { column: column.id, index: within })
  } else if (beside !== undefined) actions.move(card, { column: beside.id, index: Math.min(at, beside.cards.length) })
}
