// Handles dragging cards. A mouse can grab a card anywhere, but touch must use the handle so that the page can still
// scroll.

import type { LitElement, ReactiveController } from 'lit'
import { scaleOf } from '../../shared/surroundings.ts'
import type { CardPosition } from './card-and-column-edits.ts'

/** Smaller movements are clicks. */
const dragThresholdPx = 6
/** Distance from an edge at which the board scrolls. */
const autoScrollEdgePx = 48
const scrollPxPerFrame = 12

export interface DraggedCard {
  readonly card: string
  /** Where the card is dropped when the pointer is released. */
  readonly dropPosition: CardPosition
  /** Position relative to the board. */
  readonly x: number
  readonly y: number
  readonly width: number
}

interface PointerGrab {
  readonly card: string
  readonly pointerId: number
  readonly start: { readonly x: number; readonly y: number }
  /** From the card's upper left corner to the pointer. */
  readonly pointerOffset: { readonly x: number; readonly y: number }
  readonly width: number
}

interface CardDragOptions {
  readonly onDrop: (card: string, position: CardPosition) => void
  readonly onCancel: (card: string) => void
}

export class CardDragController implements ReactiveController {
  readonly #host: LitElement
  readonly #options: CardDragOptions
  #grab: PointerGrab | null = null
  #draggedCard: DraggedCard | null = null
  #pointer = { x: 0, y: 0 }

  constructor(host: LitElement, options: CardDragOptions) {
    this.#host = host
    this.#options = options
    host.addController(this)
  }

  get draggedCard(): DraggedCard | null {
    return this.#draggedCard
  }

  hostDisconnected(): void {
    this.#end()
  }

  start(event: PointerEvent, card: string): void {
    const element = event.currentTarget as HTMLElement
    const isOnGrip = (event.target as Element).closest('.grip') !== null
    if (event.button !== 0 || !event.isPrimary || (event.pointerType !== 'mouse' && !isOnGrip)) return
    const { x, y, width } = element.getBoundingClientRect()
    this.#grab = {
      card,
      pointerId: event.pointerId,
      start: { x: event.clientX, y: event.clientY },
      pointerOffset: { x: event.clientX - x, y: event.clientY - y },
      width,
    }
    addEventListener('pointermove', this.#onPointerMove)
    addEventListener('pointerup', this.#onPointerUp)
    addEventListener('pointercancel', this.#cancel)
    addEventListener('keydown', this.#onKeyDown, { capture: true })
  }

  readonly #onPointerMove = (event: PointerEvent): void => {
    const grab = this.#grab
    if (grab === null || event.pointerId !== grab.pointerId) return
    this.#pointer = { x: event.clientX, y: event.clientY }
    const { start } = grab
    const isFar = Math.hypot(event.clientX - start.x, event.clientY - start.y) >= dragThresholdPx
    if (this.#draggedCard === null && !isFar) return
    event.preventDefault()
    if (this.#draggedCard === null) requestAnimationFrame(this.#autoScroll)
    this.#updateDrag(grab)
  }

  readonly #onPointerUp = (event: PointerEvent): void => {
    if (event.pointerId !== this.#grab?.pointerId) return
    const draggedCard = this.#draggedCard
    this.#end()
    if (draggedCard === null) return
    suppressNextClick()
    this.#options.onDrop(draggedCard.card, draggedCard.dropPosition)
  }

  readonly #cancel = (): void => {
    const draggedCard = this.#draggedCard
    this.#end()
    if (draggedCard !== null) this.#options.onCancel(draggedCard.card)
  }

  readonly #onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || this.#draggedCard === null) return
    event.preventDefault()
    event.stopPropagation()
    addEventListener('pointerup', suppressNextClick, { once: true })
    this.#cancel()
  }

  #end(): void {
    this.#grab = null
    this.#draggedCard = null
    removeEventListener('pointermove', this.#onPointerMove)
    removeEventListener('pointerup', this.#onPointerUp)
    removeEventListener('pointercancel', this.#cancel)
    removeEventListener('keydown', this.#onKeyDown, { capture: true })
    this.#host.requestUpdate()
  }

  #updateDrag({ card, pointerOffset, width }: PointerGrab): void {
    const board = this.#host.renderRoot.querySelector('.board')!.getBoundingClientRect()
    const { x, y } = this.#pointer
    const scale = scaleOf(this.#host)
    const target = this.#dropPositionAt(card, x, y) ?? this.#draggedCard?.dropPosition
    if (target !== undefined)
      this.#draggedCard = {
        card,
        dropPosition: target,
        x: (x - board.x - pointerOffset.x) / scale,
        y: (y - board.y - pointerOffset.y) / scale,
        width: width / scale,
      }
    this.#host.requestUpdate()
  }

  /** Picks the column nearest the pointer, and the position before the first card whose center is below the pointer. */
  #dropPositionAt(draggedId: string, x: number, y: number): CardPosition | null {
    const columns = [...this.#host.renderRoot.querySelectorAll<HTMLElement>('[data-column]')]
    const away = (column: HTMLElement) => distanceTo(column.getBoundingClientRect(), x, y)
    const column = columns.toSorted((one, other) => away(one) - away(other))[0]
    if (column === undefined) return null
    const cards = [...column.querySelectorAll<HTMLElement>('[data-card]')].filter(
      ({ dataset }) => dataset.card !== draggedId,
    )
    const index = cards.findIndex(card => {
      const { top, height } = card.getBoundingClientRect()
      return y < top + height / 2
    })
    return { column: column.dataset.column!, index: index < 0 ? cards.length : index }
  }

  /** Runs on each frame during a drag. */
  readonly #autoScroll = (): void => {
    const grab = this.#grab
    if (grab === null || this.#draggedCard === null) return
    const { x, y } = this.#pointer
    const columns = this.#host.renderRoot.querySelector('.columns')!
    const { left, right } = columns.getBoundingClientRect()
    columns.scrollBy({ left: autoScrollStep(x - left, right - x) })
    // The content scrolls if the page has given the element a height.
    const content = columns.closest('.content')!
    const { top, bottom } = content.getBoundingClientRect()
    content.scrollBy({ top: autoScrollStep(y - top, bottom - y) })
    window.scrollBy({ top: autoScrollStep(y, innerHeight - y) })
    this.#updateDrag(grab)
    requestAnimationFrame(this.#autoScroll)
  }
}

/** The browser fires a click right after a drag, unless the pointer has left the card. */
function suppressNextClick(): void {
  const swallow = (click: Event) => click.stopPropagation()
  addEventListener('click', swallow, { capture: true })
  setTimeout(() => removeEventListener('click', swallow, { capture: true }))
}

const autoScrollStep = (toStart: number, toEnd: number): number => {
  if (toStart < autoScrollEdgePx) return -scrollPxPerFrame
  return toEnd < autoScrollEdgePx ? scrollPxPerFrame : 0
}

function distanceTo({ left, right, top, bottom }: DOMRect, x: number, y: number): number {
  return Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom))
}
