// Preserves the inline form's text, caret and focus when an update moves or recreates the form. Another member can move
// its card at any time.

import type { LitElement, ReactiveController } from 'lit'

export class DraftController implements ReactiveController {
  readonly #host: LitElement
  /** Holds the draft even after the field has been removed from the DOM. */
  #field: HTMLTextAreaElement | null = null
  /** Which control of the form had the focus before the update; -1 for none. */
  #focusedIndex = -1

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  discard(): void {
    this.#field = null
  }

  hostUpdate(): void {
    this.#focusedIndex = [...(this.#field?.form?.elements ?? [])].indexOf(this.#host.shadowRoot!.activeElement!)
  }

  hostUpdated(): void {
    const field = this.#host.renderRoot.querySelector<HTMLTextAreaElement>('.board textarea')
    if (field === null) return
    const previous = this.#field
    this.#field = field
    if (previous !== null && previous !== field) {
      field.value = previous.value
      field.setSelectionRange(previous.selectionStart, previous.selectionEnd, previous.selectionDirection)
    }
    const focused = field.form!.elements[this.#focusedIndex]
    if (focused instanceof HTMLElement && focused !== this.#host.shadowRoot!.activeElement) focused.focus()
  }
}
