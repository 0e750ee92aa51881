// Draws operations as bars on a time axis, with one lane per client. Users can drag them, click them or use the
// keyboard.

import { html, type TemplateResult } from 'lit'
import { styled } from '../../../diagrams/style-map.ts'
import { msg } from '../../../engine/core/text.ts'
import type { Translator } from '../../../locales/translator.ts'
import { moved, resized } from './operation-changes.ts'
import { clients, type TimedOperation, timeMax } from './timed-operation.ts'

interface Drag<Operation> {
  readonly index: number
  readonly fromX: number
  readonly operations: readonly Operation[]
}

const operationMessages = {
  read: msg('read {values}'),
  write: msg('write {values}'),
}

export class OperationLanes<Operation extends TimedOperation & { readonly type: 'read' | 'write' }> {
  readonly #changed: (operations: readonly Operation[]) => void
  readonly #clicked: (operations: readonly Operation[], index: number) => readonly Operation[]
  #operations: readonly Operation[] = []
  #drag: Drag<Operation> | null = null
  /** Keeps the click that ends a drag from changing the value. */
  #hasMoved = false

  /** `clicked` returns the operations after a click on one of them. */
  constructor(
    changed: (operations: readonly Operation[]) => void,
    clicked: (operations: readonly Operation[], index: number) => readonly Operation[],
  ) {
    this.#changed = changed
    this.#clicked = clicked
  }

  /** `valuesOf` returns the values that an operation reads or writes, keyed by register. */
  render(
    t: Translator,
    operations: readonly Operation[],
    valuesOf: (operation: Operation) => Readonly<Record<string, number>>,
  ): TemplateResult {
    this.#operations = operations
    const renderBar = (operation: Operation, index: number) => {
      const sign = operation.type === 'write' ? ' = ' : ': '
      const values = Object.entries(valuesOf(operation)).map(([key, value]) => `${key}${sign}${value}`)
      return this.#renderBar(operation, index, t(operationMessages[operation.type], { values: values.join(', ') }))
    }
    return html`<div class="clients" role="group" aria-label=${t('Operations over time')} aria-describedby="keys">
        ${clients.map(client => html`<b>${client}</b><ul>${operations.map((operation, index) => (operation.client === client ? renderBar(operation, index) : ''))}</ul>`)}
      </div>
      <p class="quiet" id="keys">${t('Time runs from left to right. Drag a bar or use the arrow keys to move it, and hold Shift with the arrow keys to resize it. Click a read to change the value it returns.')}</p>`
  }

  #renderBar({ type, start, end }: Operation, index: number, name: string): TemplateResult {
    const percent = (time: number) => `${(100 * time) / timeMax}%`
    return html`<li ${styled({ left: percent(start), width: percent(end - start) })}>
      <button type="button" class=${type} data-hue="blue"
        @click=${() => this.#click(index)}
        @keydown=${(event: KeyboardEvent) => this.#moveByKey(event, index)}
        @pointerdown=${(event: PointerEvent) => this.#startDrag(event, index)}
        @pointermove=${(event: PointerEvent) => this.#moveByPointer(event)}
        @pointerup=${() => void ((this.#drag = null))}
        @pointercancel=${() => void ((this.#drag = null))}
      >${name}</button></li>`
  }

  #click(index: number): void {
    if (!this.#hasMoved) this.#changed(this.#clicked(this.#operations, index))
    this.#hasMoved = false
  }

  #moveByKey(event: KeyboardEvent, index: number): void {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
    if (by === undefined) return
    event.preventDefault()
    this.#changed((event.shiftKey ? resized : moved)(this.#operations, index, by))
  }

  #startDrag(event: PointerEvent, index: number): void {
    ;(event.target as Element).setPointerCapture(event.pointerId)
    this.#drag = { index, fromX: event.clientX, operations: this.#operations }
    this.#hasMoved = false
  }

  #moveByPointer(event: PointerEvent): void {
    if (this.#drag === null) return
    const { index, fromX, operations } = this.#drag
    const lane = (event.target as Element).closest('ul')!.getBoundingClientRect()
    const by = Math.round((timeMax * (event.clientX - fromX)) / lane.width)
    if (by !== 0) this.#hasMoved = true
    this.#changed(moved(operations, index, by))
  }
}
