// Lazy loading of code that the first paint does not need.

import type { CSSResult, LitElement } from 'lit'
import { styleSheetOf } from '../../diagrams/style-sheet.ts'

export class Lazy<T> {
  readonly #load: () => Promise<T>
  #promise: Promise<T> | null = null
  #value: T | null = null

  constructor(load: () => Promise<T>) {
    this.#load = load
  }

  /** Null until loaded. */
  get value(): T | null {
    return this.#value
  }

  /** A failed load is retried by the next call. */
  load(): Promise<T> {
    this.#promise ??= this.#load().then(
      value => (this.#value = value),
      error => {
        this.#promise = null
        throw error
      },
    )
    return this.#promise
  }
}

/** Resolves after the next paint: the second frame begins once the first was painted. */
export async function nextPaint(): Promise<void> {
  await nextFrame()
  await nextFrame()
}

const nextFrame = () => new Promise(requestAnimationFrame)

/** Adds a stylesheet to a rendered element. An inline style would violate a strict Content Security Policy. */
export function adoptStyles({ shadowRoot }: LitElement, styles: CSSResult): void {
  const styleSheet = styleSheetOf(styles)
  if (shadowRoot !== null && !shadowRoot.adoptedStyleSheets.includes(styleSheet))
    shadowRoot.adoptedStyleSheets.push(styleSheet)
}
