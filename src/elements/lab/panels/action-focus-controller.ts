// Moves the keyboard focus to the play button when the button above the caption that had it disappears, as "Undo" does.

import type { LitElement, ReactiveController } from 'lit'

export class ActionFocusController implements ReactiveController {
  readonly #host: LitElement
  #focused: Element | null = null

  constructor(host: LitElement) {
    this.#host = host
  }

  hostUpdate(): void {
    this.#focused = this.#host.renderRoot.querySelector('.about button:focus')
  }

  hostUpdated(): void {
    if (this.#focused?.isConnected === false)
      this.#host.renderRoot.querySelector<HTMLElement>('.play')?.focus({ preventScroll: true })
  }
}
