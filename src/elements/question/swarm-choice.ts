// The <swarm-choice> element. It draws itself, because a host such as MDX may wrap it in a paragraph, where no slot of
// its question could reach it.

import { css, html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import { baseStyles } from '../shared/base-styles.ts'
import { textAttribute } from '../shared/text-attribute.ts'

/** What a question tells each of its choices. */
export interface ChoiceView {
  readonly position: number
  readonly count: number
  readonly isSelected: boolean
  readonly isTabStop: boolean
  readonly isLocked: boolean
  readonly isPrintedAsCorrect: boolean
  select(): void
  /** Selects the choice that is this many places further on. */
  move(step: number): void
}

const stepOfKey: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }

const choiceStyles = css`
  :host { margin-block-start: calc(10 * var(--px)) !important; }
  label {
    display: flex;
    gap: var(--space-2);
    align-items: start;
    padding: calc(9 * var(--px)) calc(12 * var(--px));
    border: 1px solid var(--field);
    border-radius: var(--radius-control);
    font-weight: 600;
    cursor: pointer;
  }
  label:hover:not(.locked) { background: var(--raised); }
  label:has(:checked) { border-color: var(--ink); box-shadow: inset 0 0 0 1px var(--ink); }
  label:has(:focus-visible) { outline: 3px solid var(--accent); outline-offset: 2px; }
  .locked { cursor: default; }
  .locked:not(:has(:checked)) { border-color: var(--line); color: var(--quiet); }
  input { flex: none; inline-size: 1em; block-size: 1em; margin: 0.25em 0 0; accent-color: var(--ink); cursor: inherit; }
  input:focus-visible { outline: 0; }
  slot { display: block; flex: 1; min-inline-size: 0; overflow-wrap: anywhere; }
  ::slotted(p) { margin: 0 !important; }
  @media print {
    .solution::after { content: '✓'; }
  }
`

/**
 * One of the answers to a `<swarm-question>`.
 *
 * @tag swarm-choice
 * @slot - The answer, as text or any other markup.
 * @csspart choice
 */
export class SwarmChoice extends LitElement {
  static override readonly styles = [baseStyles, choiceStyles]
  static override readonly properties = {
    // React 18 writes `correct={false}` as an attribute with the text "false".
    correct: { converter: (text: string | null) => text !== null && text !== 'false' },
    value: textAttribute,
    view: { state: true },
  }

  /** Marks a correct answer. A prediction has none. */
  declare correct: boolean
  /** Identifies the choice in events and saved answers. In a prediction, it is the result that makes this choice correct, or `*` for any other result. */
  declare value: string
  declare view: ChoiceView | null

  constructor() {
    super()
    this.correct = false
    this.value = ''
    this.view = null
  }

  override focus(options?: FocusOptions): void {
    this.renderRoot.querySelector('input')?.focus(options)
  }

  protected override updated(changed: PropertyValues): void {
    // React sets properties, which the question cannot observe.
    if (changed.has('correct') || changed.has('value'))
      this.closest<LitElement>('swarm-question:defined')?.requestUpdate()
  }

  /** Radio buttons in separate shadow trees form no group, so the arrow keys and positions are ours to provide. */
  protected override render(): TemplateResult {
    const { view } = this
    return html`<label part="choice" class="${view?.isLocked ? 'locked' : ''} ${view?.isPrintedAsCorrect ? 'solution' : ''}">
      <input
        type="radio"
        tabindex=${view?.isTabStop ? 0 : -1}
        aria-posinset=${view?.position ?? nothing}
        aria-setsize=${view?.count ?? nothing}
        ?disabled=${view === null || view.isLocked}
        .checked=${live(view?.isSelected ?? false)}
        @change=${() => view?.select()}
        @keydown=${this.#onKey}
      />
      <slot></slot>
    </label>`
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    const step = stepOfKey[event.key]
    if (step === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    this.view?.move(step)
  }
}
