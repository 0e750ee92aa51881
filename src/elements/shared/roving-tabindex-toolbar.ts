// Toolbar with roving focus: one tab stop, arrow keys move between the buttons.

import { html, type LitElement, type ReactiveController, type TemplateResult } from 'lit'

export interface Tool {
  readonly name: string
  readonly label: string
  /** SVG path in a viewBox of 24 by 24. */
  readonly icon: string
  /** Shown instead of the icon. */
  readonly letter?: string
  readonly isDisabled?: boolean
  readonly hasGapBefore?: boolean
  readonly run: () => void
}

export class Toolbar implements ReactiveController {
  readonly #host: LitElement
  #currentIndex = 0

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  hostConnected(): void {
    this.#currentIndex = 0
  }

  render(label: string, tools: readonly Tool[]): TemplateResult {
    const current = Math.min(this.#currentIndex, tools.length - 1)
    return html`<div class="toolbar" part="toolbar" role="toolbar" aria-label=${label} @keydown=${this.#onKeyDown}>
      ${tools.map((tool, index) => this.#renderTool(tool, index, index === current))}
    </div>`
  }

  #renderTool(
    { name, label, icon, letter, isDisabled = false, hasGapBefore, run }: Tool,
    index: number,
    isCurrent: boolean,
  ) {
    return html`<button
      type="button"
      class=${`tool ${hasGapBefore ? 'apart' : ''}`}
      part="tool"
      data-tool=${name}
      title=${label}
      aria-label=${label}
      aria-disabled=${`${isDisabled}`}
      tabindex=${isCurrent ? 0 : -1}
      @click=${() => {
        this.#setCurrent(index)
        if (!isDisabled) run()
      }}
    >
      ${letter === undefined ? html`<svg viewBox="0 0 24 24" aria-hidden="true"><path d=${icon}></path></svg>` : letter}
    </button>`
  }

  readonly #onKeyDown = (event: KeyboardEvent): void => {
    const tools = [...(event.currentTarget as HTMLElement).querySelectorAll('button')]
    const at = tools.indexOf(event.target as HTMLButtonElement)
    const indexByKey: Readonly<Record<string, number>> = {
      ArrowRight: (at + 1) % tools.length,
      ArrowLeft: (at + tools.length - 1) % tools.length,
      Home: 0,
      End: tools.length - 1,
    }
    const index = indexByKey[event.key]
    if (at < 0 || index === undefined) return
    event.preventDefault()
    this.#setCurrent(index)
    tools[index]!.focus()
  }

  #setCurrent(index: number): void {
    this.#currentIndex = index
    this.#host.requestUpdate()
  }
}

/** Icons of the tools that all document elements have. */
export const toolIcons = {
  undo: 'M9 7 4 12l5 5M4 12h10a6 6 0 0 1 6 6',
  redo: 'M15 7l5 5-5 5M20 12H10a6 6 0 0 0-6 6',
} as const
