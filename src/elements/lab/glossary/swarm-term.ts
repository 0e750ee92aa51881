// A glossary term in running text, which shows its definition on hover, focus or tap.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import { scaleOf } from '../../shared/surroundings.ts'

/** Minimum distance between the tooltip and the edges of the window. */
const marginPx = 8

export class SwarmTerm extends LitElement {
  static override properties = { definition: {}, isOpen: { state: true } }

  // The design tokens are inherited from the surrounding lab or page.
  static override styles = css`
    dfn { font-style: inherit; text-decoration: underline dotted var(--quiet); text-underline-offset: 0.2em; cursor: help; }
    dfn:focus-visible { outline: 3px solid var(--accent); outline-offset: 2px; }
    [popover] {
      box-sizing: border-box;
      inset: auto;
      inline-size: max-content;
      max-inline-size: min(22rem, 100vw - ${2 * marginPx}px);
      margin: 0;
      padding: var(--space-2) var(--space-3);
      border: 1px solid var(--field);
      border-radius: var(--radius-cell);
      background: var(--raised);
      color: var(--ink);
      font-size: var(--text);
      font-style: normal;
      font-weight: 400;
      line-height: 1.4;
    }
  `

  declare definition: string
  declare isOpen: boolean

  constructor() {
    super()
    this.addEventListener('pointerenter', () => this.#open())
    this.addEventListener('click', () => this.#open())
    this.addEventListener('focusin', () => this.#open())
    this.addEventListener('focusout', this.#close)
    this.addEventListener('pointerleave', ({ pointerType }) => pointerType === 'mouse' && this.#close())
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#close()
  }

  #open(): void {
    this.isOpen = true
    addEventListener('keydown', this.#closeOnEscape, true) // A key that a lab handles does not bubble this far.
    addEventListener('scroll', this.#place, true)
  }

  readonly #close = (): void => {
    this.isOpen = false
    removeEventListener('keydown', this.#closeOnEscape, true)
    removeEventListener('scroll', this.#place, true)
  }

  readonly #closeOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return
    if (this.matches(':focus-within')) event.stopPropagation() // Otherwise the lab would also take the focus away.
    this.#close()
  }

  /** Prefers the space above the term, since the player's buttons are below a caption. */
  readonly #place = (): void => {
    const tooltip = this.renderRoot.querySelector<HTMLElement>('[popover]')
    if (tooltip === null || !this.isConnected) return
    tooltip.togglePopover(true)
    const { left, top, bottom } = this.getBoundingClientRect()
    const { width, height } = tooltip.getBoundingClientRect()
    const zoom = scaleOf(tooltip)
    const leftMax = document.documentElement.clientWidth - width - marginPx
    tooltip.style.left = `${Math.max(marginPx, Math.min(left, leftMax)) / zoom}px`
    tooltip.style.top = `${(top - height > marginPx ? top - height : bottom) / zoom}px`
  }

  protected override updated(): void {
    this.#place()
  }

  protected override render(): TemplateResult {
    const tooltip = html`<span id="definition" role="tooltip" popover="manual" aria-live="off">${this.definition}</span>`
    return html`<dfn tabindex="0" aria-describedby=${this.isOpen ? 'definition' : nothing}><slot></slot></dfn>${this.isOpen ? tooltip : nothing}`
  }
}
