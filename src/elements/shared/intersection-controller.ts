// Tracks whether an element is in the viewport. The element can skip rendering while it is outside, and is updated when
// it enters.

import type { LitElement, ReactiveController } from 'lit'

export class IntersectionController implements ReactiveController {
  readonly #host: LitElement
  readonly #observer = new IntersectionObserver(entries => this.#setVisible(entries.at(-1)!.isIntersecting))
  #isVisible = false

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  get isVisible(): boolean {
    return this.#isVisible
  }

  hostConnected(): void {
    this.#observer.observe(this.#host)
  }

  hostDisconnected(): void {
    this.#observer.disconnect()
    this.#isVisible = false
  }

  #setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible
    if (isVisible) this.#host.requestUpdate()
  }
}
