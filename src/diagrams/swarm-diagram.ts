// The element that displays a diagram. It highlights the selected node in every part, and animates nodes to their new
// positions.

import { css, html, LitElement, type PropertyValues } from 'lit'
import type { Translator } from '../locales/translator.ts'
import { english } from '../locales/translator.ts'
import { isMotionReduced } from './message-layer.ts'
import type { Diagram } from './model/parts.ts'
import type { DiagramLabels } from './render-context.ts'
import { diagramStyles, hasLazyPart, loadLazyParts, renderDiagram } from './render-diagram.ts'
import { styleSheetOf } from './style-sheet.ts'
import { tokens } from './tokens.ts'

/** Fired when the reader selects a node with the pointer or keyboard. */
export class NodeSelected extends CustomEvent<{ readonly id: string; readonly place: DOMRect }> {
  /** `place` is in viewport coordinates. */
  constructor(id: string, place: DOMRect) {
    super('swarm-node', { detail: { id, place }, bubbles: true, composed: true })
  }
}

const moveMs = 400

/**
 * @fires swarm-node - The reader selected a node.
 * @fires swarm-option - The reader dragged a chart's threshold.
 * @fires swarm-reconnect - The reader asked to heal the network partition.
 */
export class SwarmDiagram extends LitElement {
  static override readonly properties = {
    diagram: { attribute: false },
    selected: {},
    size: { reflect: true },
    t: { attribute: false },
    labels: { attribute: false },
    pointed: { state: true },
  }

  declare diagram: Diagram | null
  /** The ID of a node to highlight wherever it appears. */
  declare selected: string | null
  /** `card` shows only shapes and is not interactive. */
  declare size: 'card' | null
  declare t: Translator
  declare labels: DiagramLabels
  /** The hovered or focused node. */
  declare protected pointed: string | null
  #places: ReadonlyMap<string, DOMRect> = new Map()
  #width = 0
  /** The node to refocus after the diagram changes: the one that had focus, or a newly selected one. */
  #focused: string | null = null
  #hasLazyParts = false

  constructor() {
    super()
    this.diagram = null
    this.selected = null
    this.size = null
    this.t = english
    this.labels = {}
    this.pointed = null
    this.addEventListener('pointerleave', () => this.#point(null))
  }

  /** Listens on the render root, because focus changes within a shadow tree are not visible outside it. */
  protected override createRenderRoot(): HTMLElement | DocumentFragment {
    const root = super.createRenderRoot()
    for (const type of ['pointerover', 'pointermove', 'focusin', 'input']) {
      root.addEventListener(type, event => this.#point(signOf(event)?.dataset.node ?? null))
    }
    root.addEventListener('focusout', () => this.#point(null))
    root.addEventListener('click', event => void this.#select(signOf(event)))
    root.addEventListener('keydown', event => {
      const isOnSlider = event.target instanceof HTMLInputElement
      if (isOnSlider && (event as KeyboardEvent).key === 'Enter') void this.#select(signOf(event))
    })
    return root
  }

  #point(id: string | null): void {
    this.pointed = id
  }

  async #select(sign: HTMLElement | null): Promise<void> {
    const id = sign?.dataset.node
    if (!id || this.size === 'card') return
    this.#point(id)
    await this.updateComplete
    const dot = sign.matches('.swarm *') ? this.renderRoot.querySelector('.pointed-dot') : null
    this.dispatchEvent(new NodeSelected(id, (dot ?? sign).getBoundingClientRect()))
  }

  /** Delays rendering until all of the diagram's parts have loaded. */
  protected override async scheduleUpdate(): Promise<void> {
    if (this.#lacksLazyParts) await this.loadLazyParts()
    await super.scheduleUpdate()
    // A diagram that was set before the element was upgraded becomes visible only after the first update.
    if (this.#lacksLazyParts) this.requestUpdate('diagram', null)
  }

  get #lacksLazyParts(): boolean {
    return !this.#hasLazyParts && hasLazyPart(this.diagram)
  }

  /** Call this ahead of time so that the next diagram renders without waiting. */
  async loadLazyParts(): Promise<void> {
    const styles = await loadLazyParts()
    if (this.#hasLazyParts) return
    this.#hasLazyParts = true
    this.shadowRoot!.adoptedStyleSheets.push(...styles.map(styleSheetOf))
  }

  protected override willUpdate(changes: PropertyValues<this>): void {
    const isSelected = changes.has('selected') && this.selected !== null
    if (isSelected) this.pointed = null
    if (!changes.has('diagram')) return
    const focused = this.shadowRoot!.activeElement?.closest<HTMLElement>('.node')?.dataset.node ?? null
    this.#focused = focused !== null && isSelected ? this.selected : focused
    this.#places = this.hasUpdated && !isMotionReduced() ? this.#measure() : new Map()
    this.#width = this.offsetWidth
  }

  protected override render() {
    if (this.diagram === null) return html``
    return renderDiagram(this.diagram, {
      selected: this.pointed ?? this.selected,
      isStatic: this.size === 'card',
      t: this.t,
      labels: this.labels,
    })
  }

  /** Animates each node that moved to its new position, even if it is now in a different part. */
  protected override updated(changes: PropertyValues<this>): void {
    if (!changes.has('diagram')) return
    this.#keepFocus()
    if (this.#places.size === 0) return
    if (this.offsetWidth !== this.#width) return
    const places = this.#measure()
    const scale = this.getBoundingClientRect().width / this.#width || 1 // A slide or a lab may have scaled the diagram.
    for (const [key, node] of this.#nodes()) {
      const [before, now] = [this.#places.get(key), places.get(key)!]
      if (before === undefined) continue
      const [x, y] = [(before.x - now.x) / scale, (before.y - now.y) / scale]
      if (Math.hypot(x, y) < 2) continue
      node.animate([{ translate: `${x}px ${y}px` }, { translate: '0 0' }], { duration: moveMs, easing: 'ease-in-out' })
    }
  }

  /** Restores focus, since Lit may have reused the focused element for a different node. */
  #keepFocus(): void {
    const focused = this.shadowRoot!.activeElement as HTMLElement | null
    if (this.#focused === null || focused?.dataset.node === this.#focused) return
    this.renderRoot
      .querySelector<HTMLElement>(`.node[data-node="${CSS.escape(this.#focused)}"]`)
      ?.focus({ preventScroll: true })
  }

  #nodes(): ReadonlyMap<string, HTMLElement> {
    const counts = new Map<string, number>()
    const nodes = new Map<string, HTMLElement>()
    for (const node of this.renderRoot.querySelectorAll<HTMLElement>('.node')) {
      const id = node.dataset.node!
      const count = counts.get(id) ?? 0
      counts.set(id, count + 1)
      nodes.set(`${count} ${id}`, node)
    }
    return nodes
  }

  #measure(): ReadonlyMap<string, DOMRect> {
    return new Map([...this.#nodes()].map(([key, node]) => [key, node.getBoundingClientRect()]))
  }

  static override readonly styles = [
    tokens,
    ...diagramStyles,
    css`
      :host { display: block; container: part / inline-size; color: var(--ink); font: 400 var(--text) / 1.5 var(--font); }
      :host([hidden]) { display: none; }
      :host([size='card']) { pointer-events: none; }
      @media (prefers-reduced-motion: reduce) {
        *, ::before, ::after { transition: none !important; }
      }
    `,
  ]
}

const signOf = ({ target }: Event): HTMLElement | null =>
  target instanceof Element ? target.closest<HTMLElement>('[data-node]') : null

declare global {
  interface HTMLElementEventMap {
    'swarm-node': NodeSelected
  }
}
