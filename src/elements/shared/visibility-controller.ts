// Tracks whether the reader can see an element. The element can skip work until then, and is updated when that changes.

import type { LitElement, ReactiveController } from 'lit'
import { isHidden, watchSurroundings } from './surroundings.ts'

export class VisibilityController implements ReactiveController {
  readonly #host: LitElement
  readonly #observer: IntersectionObserver
  #connection = new AbortController()
  #isInViewport = false
  #isHidden = false

  /** The element counts as in the viewport once at least the share `threshold` of it is. */
  constructor(host: LitElement, threshold = 0) {
    const isIn = (entry: IntersectionObserverEntry) => entry.isIntersecting && entry.intersectionRatio >= threshold
    this.#host = host
    this.#observer = new IntersectionObserver(entries => this.#update(isIn(entries.at(-1)!)), { threshold })
    host.addController(this)
  }

  /** The element is in the viewport and is not hidden. */
  get isVisible(): boolean {
    return this.#isInViewport && !this.#isHidden
  }

  /** The page has put the element away, for example on another slide. Scrolling past it does not count. */
  get isHidden(): boolean {
    return this.#isHidden
  }

  hostConnected(): void {
    this.#connection = new AbortController()
    this.#observer.observe(this.#host)
    watchSurroundings(this.#host, () => this.#update(this.#isInViewport), this.#connection.signal)
  }

  hostDisconnected(): void {
    this.#connection.abort()
    this.#observer.disconnect()
    this.#isInViewport = false
  }

  #update(isInViewport: boolean): void {
    const [wasVisible, wasHidden] = [this.isVisible, this.#isHidden]
    this.#isInViewport = isInViewport
    this.#isHidden = isHidden(this.#host)
    if (this.#isHidden !== wasHidden || (this.isVisible && !wasVisible)) this.#host.requestUpdate()
  }
}
