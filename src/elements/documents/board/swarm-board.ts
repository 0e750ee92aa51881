// The <swarm-board> element.

import { html, nothing, type PropertyDeclarations, type PropertyValues, type TemplateResult } from 'lit'
import type { Doc, UndoManager } from 'yjs'
import type { Translator } from '../../../locales/translator.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { Lazy } from '../../shared/lazy-loading.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { personColorStyles } from '../../shared/person-colors.ts'
import type { Tool } from '../../shared/roving-tabindex-toolbar.ts'
import { DocumentElement } from '../base-element.ts'
import type { Collaborator } from '../collaborators.ts'
import type { DocumentHandle } from '../connection-controller.ts'
import { documentStyles } from '../styles.ts'
import type { ShownVersion } from '../version-history-panel.ts'
import type { BoardEdits, CardPosition } from './card-and-column-edits.ts'
import { CardDragController } from './card-drag-controller.ts'
import { accessibleCardName, hasFocusOnCard } from './card-view.ts'
import { type BoardActions, columnTitleOf, type InlineEdit, renderBoard } from './columns-view.ts'
import type { Card, Column } from './document-reader.ts'
import { DraftController } from './draft-controller.ts'
import { boardStyles } from './styles.ts'
import { mergeTexts } from './text-change.ts'

const yjsBundle = new Lazy(() => import('./yjs-bundle.ts'))

const noInlineEdit: InlineEdit = { type: 'nothing' }

/**
 * A shared board with columns of cards that everyone in a room can edit.
 *
 * @tag swarm-board
 * @csspart board
 * @csspart card
 * @csspart column
 * @csspart columns
 */
export class SwarmBoard extends DocumentElement {
  static override readonly styles = [baseStyles, documentStyles, personColorStyles, boardStyles]
  static override readonly properties: PropertyDeclarations = {
    inlineEdit: { state: true },
    openMenuCard: { state: true },
  }

  declare private inlineEdit: InlineEdit
  /** Id of the card whose menu is open. */
  declare private openMenuCard: string | null
  readonly language: LocalizeController = new LocalizeController(this)
  #doc: Doc | null = null
  #edits: BoardEdits | null = null
  /** Writes the typed text into the card that is being edited. */
  #commitCardText: ((typed: string) => void) | null = null
  /** Selector of the element to focus after the next update. */
  #focusAfterUpdate: string | null = null
  readonly #draft = new DraftController(this)
  readonly #cardDrag = new CardDragController(this, {
    onDrop: (id, position) => this.#moveCard(this.#cardOf(id), position),
    onCancel: id => this.#announce(this.#cardOf(id), (text, t) => t('“{text}” was not moved.', { text })),
  })
  readonly #actions: BoardActions = {
    startInlineEdit: edit => this.#startInlineEdit(edit),
    finishInlineEdit: typed => this.#finishInlineEdit(typed),
    removeColumn: ({ id }) => this.#edits?.removeColumn(id),
    edit: ({ id, text }) => this.#startInlineEdit({ type: 'card', card: id, original: text }),
    remove: card => this.#removeCard(card),
    move: (card, position) => this.#moveCard(card, position),
    toggleMenu: ({ id }) => {
      this.openMenuCard = this.openMenuCard === id ? null : id
    },
    startDrag: (event, { id }) => this.#cardDrag.start(event, id),
  }

  constructor() {
    super()
    this.inlineEdit = noInlineEdit
    this.openMenuCard = null
  }

  protected override get undoManager(): UndoManager | null {
    return this.#edits?.undoManager ?? null
  }

  override async loadModules(): Promise<void> {
    await yjsBundle.load()
  }

  override bindDocument({ document: { doc } }: DocumentHandle): void {
    this.#doc = doc
    this.#edits = new yjsBundle.value!.BoardEdits(doc)
    doc.on('update', this.#onDocumentUpdate)
  }

  override unbindDocument(): void {
    this.#doc?.off('update', this.#onDocumentUpdate)
    this.#edits?.close()
    this.#doc = null
    this.#edits = null
    this.inlineEdit = noInlineEdit
    this.openMenuCard = null
  }

  readonly #onDocumentUpdate = (): void => this.requestUpdate()

  protected override editingTools(): readonly Tool[] {
    return []
  }

  protected override renderViewControls(): typeof nothing {
    return nothing
  }

  protected override reveal(collaborator: Collaborator): boolean {
    const card = this.#columns.flatMap(({ cards }) => cards).find(({ id }) => hasFocusOnCard(collaborator, id))
    if (card !== undefined)
      this.renderRoot
        .querySelector(`[data-card=${CSS.escape(card.id)}]`)
        ?.scrollIntoView({ block: 'center', inline: 'center' })
    return card !== undefined
  }

  protected override updated(changed: PropertyValues): void {
    super.updated(changed)
    const next = this.#focusAfterUpdate
    this.#focusAfterUpdate = null
    if (next !== null) this.renderRoot.querySelector<HTMLElement>(next)?.focus()
  }

  protected override renderDocument({ collaborators, document: { doc } }: DocumentHandle): TemplateResult {
    const { isReadOnly } = this
    const { t } = this.language
    return html`<div class="board" part="board" @focusin=${this.#publishFocusedCard} @focusout=${this.#publishFocusedCard}>
        ${renderBoard({
          board: yjsBundle.value!.readBoard(doc),
          inlineEdit: isReadOnly ? noInlineEdit : this.inlineEdit,
          openMenuCard: this.openMenuCard,
          draggedCard: this.#cardDrag.draggedCard,
          collaborators: collaborators.list,
          isReadOnly,
          t,
          actions: this.#actions,
        })}
      </div>
      <p class="keys quiet" id="keys" ?hidden=${isReadOnly}>${t('Drag a card to move it, or press Alt and an arrow key. Enter edits it, Delete deletes it.')}</p>`
  }

  /** A card that was edited or moved appears twice: as it was, and as it is. */
  protected override renderVersion({ doc, previous }: ShownVersion): TemplateResult {
    const { t } = this.language
    const { readBoard } = yjsBundle.value!
    const [after, before] = [readBoard(doc).columns, previous === null ? [] : readBoard(previous).columns]
    const cardsIn = (columns: readonly Column[], column: Column) =>
      columns.find(({ id }) => id === column.id)?.cards ?? []
    const isAmong = (cards: readonly Card[], card: Card) =>
      cards.some(({ id, text }) => id === card.id && text === card.text)
    const renderCard = (text: unknown) => html`<li class="card"><p class="words">${text}</p></li>`
    const renderColumn = (column: Column) => {
      const [now, earlier] = [cardsIn(after, column), cardsIn(before, column)]
      return html`<section class="column"><strong class="column-title">${columnTitleOf(column, t)}</strong>
        <ol class="cards">
          ${now.map(card => renderCard(isAmong(earlier, card) ? card.text : html`<ins>${card.text}</ins>`))}
          ${earlier.filter(card => !isAmong(now, card)).map(card => renderCard(html`<del>${card.text}</del>`))}
        </ol>
      </section>`
    }
    const removed = before.filter(column => !after.some(({ id }) => id === column.id))
    return html`<div class="board" tabindex="0"><div class="columns">${[...after, ...removed].map(renderColumn)}</div></div>`
  }

  get #columns(): readonly Column[] {
    return this.#doc === null ? [] : yjsBundle.value!.readBoard(this.#doc).columns
  }

  #cardOf(id: string): Card | null {
    return this.#columns.flatMap(({ cards }) => cards).find(card => card.id === id) ?? null
  }

  /** Announces nothing if the card was removed concurrently. */
  #announce(card: Card | null, say: (text: string, t: Translator) => string): void {
    const { t } = this.language
    if (card !== null) this.connection.announce(say(accessibleCardName(card, t), t))
  }

  #startInlineEdit(edit: InlineEdit): void {
    this.#commitCardText = edit.type === 'card' ? (this.#edits?.startCardTextEdit(edit.card) ?? null) : null
    this.#draft.discard()
    this.inlineEdit = edit
    this.openMenuCard = null
    this.#focusAfterUpdate = edit.type === 'nothing' ? null : 'textarea'
  }

  #finishInlineEdit(typed: string | null): void {
    const { inlineEdit } = this
    const write = this.#commitCardText
    this.#startInlineEdit(noInlineEdit)
    if (inlineEdit.type === 'card') {
      if (typed !== null) write?.(typed)
      this.#focusCard(inlineEdit.card)
    } else if (typed !== null) this.#applyNewText(inlineEdit, typed)
    if (typed === null && inlineEdit.type === 'newCard')
      this.#focusAfterUpdate = selectorInColumn(inlineEdit.column, '.add')
    if (inlineEdit.type === 'title') this.#focusAfterUpdate = selectorInColumn(inlineEdit.column, '.column-title')
  }

  #applyNewText(edit: InlineEdit, typed: string): void {
    if (edit.type === 'newColumn') this.#edits?.addColumn(typed)
    else if (edit.type === 'title') this.#renameColumn(edit, typed)
    else if (edit.type === 'newCard') {
      const { column } = edit
      const count = this.#columns.find(({ id }) => id === column)?.cards.length ?? 0
      const id = this.#edits?.addCard(typed, { column, index: count })
      this.#announce(this.#cardOf(id ?? ''), (text, t) => t('“{text}” added.', { text }))
      this.#startInlineEdit(edit) // to type the next card
    }
  }

  #renameColumn({ column: id, original }: Extract<InlineEdit, { type: 'title' }>, typed: string): void {
    const column = this.#columns.find(column => column.id === id)
    if (column === undefined) return // removed concurrently
    this.#edits?.renameColumn(id, mergeTexts({ original, current: columnTitleOf(column, this.language.t), typed }))
  }

  #moveCard(card: Card | null, position: CardPosition): void {
    if (card === null) return // removed concurrently
    this.#edits?.moveCard(card.id, position)
    this.openMenuCard = null
    this.#focusCard(card.id)
    const column = this.#columns.find(({ cards }) => cards.some(({ id }) => id === card.id))
    if (column === undefined) return
    const { cards } = column
    const at = cards.findIndex(({ id }) => id === card.id) + 1
    this.#announce(card, (text, t) =>
      t('“{text}” is now in {column}, {place} of {count}.', {
        text,
        column: columnTitleOf(column, t),
        place: at,
        count: cards.length,
      }),
    )
  }

  #removeCard(card: Card): void {
    const column = this.#columns.find(({ cards }) => cards.some(({ id }) => id === card.id))
    const at = column?.cards.findIndex(({ id }) => id === card.id) ?? 0
    const neighbor = column?.cards[at + 1] ?? column?.cards[at - 1]
    this.#edits?.removeCard(card.id)
    this.openMenuCard = null
    if (neighbor !== undefined) this.#focusCard(neighbor.id)
    else if (column !== undefined) this.#focusAfterUpdate = selectorInColumn(column.id, '.add')
    this.#announce(card, (text, t) => t('“{text}” deleted. You can undo this.', { text }))
  }

  #focusCard(card: string): void {
    this.#focusAfterUpdate = `[data-card=${CSS.escape(card)}] .words`
  }

  /** Tells the other collaborators which card has this user's focus. */
  readonly #publishFocusedCard = (event: FocusEvent): void => {
    const at = event.type === 'focusin' ? event.target : event.relatedTarget
    const card = at instanceof Element ? at.closest<HTMLElement>('[data-card]')?.dataset.card : undefined
    this.connection.handle?.collaborators.publishField('board', card === undefined ? null : { card })
  }
}

/** Ids come from other peers and may hold any text. */
const selectorInColumn = (column: string, what: string): string => `[data-column=${CSS.escape(column)}] ${what}`
