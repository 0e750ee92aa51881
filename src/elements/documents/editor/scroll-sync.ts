// Keeps the editor and its preview at the same source line, whether they are shown side by side or in turn.

import type { EditorView } from '@codemirror/view'
import type { LineAnchor, MarkdownPreview } from './markdown-preview.ts'

/** Lines count from 0 and have fractions. Offsets are pixels from the top of the scrolled content. */
interface Pane {
  readonly scroller: HTMLElement
  readonly content: Element
  lineAt(offset: number): number
  offsetOf(line: number): number
}

/** For this long after a pane was aligned or resized, its scroll events do not count as the reader's. */
const echoMs = 250

/** The pane that the reader used last leads, and only the other one is ever moved, so there can be no feedback. */
export class ScrollSync {
  readonly #panes: Pane[] = []
  readonly #signal: AbortSignal
  readonly #resizes = new ResizeObserver(() => {
    this.align()
    this.#expectEcho()
  })
  #leader: Pane | null = null
  /** The reader's line, and how far down the pane it is, from 0 to 1. */
  #place = { line: 0, depth: 0 }
  #pendingEchoes = 0

  constructor(signal: AbortSignal) {
    this.#signal = signal
    signal.addEventListener('abort', () => this.#resizes.disconnect())
  }

  add(pane: Pane): void {
    const options = { signal: this.#signal, passive: true, capture: true }
    this.#panes.push(pane)
    // Both panes estimate the height of what is off screen, and correct it once it comes into view.
    this.#resizes.observe(pane.content)
    for (const type of ['wheel', 'pointerdown', 'keydown', 'beforeinput', 'focusin'])
      pane.scroller.addEventListener(type, () => this.#offerLead(pane, type !== 'focusin'), options)
    pane.scroller.addEventListener('scroll', () => this.#onScroll(pane), options)
  }

  /** An edit may have renumbered the lines, so a remembered place yields to what is on screen. */
  textChanged(): void {
    this.#leader ??= this.#panes.find(isShown) ?? null
  }

  align(): void {
    if (this.#leader !== null && !isShown(this.#leader)) this.#leader = null
    if (this.#leader !== null) {
      const { scrollTop, scrollHeight, clientHeight } = this.#leader.scroller
      // The panes agree at their top edge. Over the last screen that point slides down, so that both reach their end.
      const range = scrollHeight - clientHeight
      const depth = range > 0 ? Math.max(0, 1 - (range - scrollTop) / Math.min(range, clientHeight)) : 0
      this.#place = { line: scrollTop > 0 ? this.#leader.lineAt(scrollTop + depth * clientHeight) : 0, depth }
    }
    const { line, depth } = this.#place
    for (const pane of this.#panes.filter(pane => pane !== this.#leader && isShown(pane))) {
      const before = pane.scroller.scrollTop
      pane.scroller.scrollTop = line > 0 ? pane.offsetOf(line) - depth * pane.scroller.clientHeight : 0
      if (pane.scroller.scrollTop !== before) this.#expectEcho()
    }
  }

  /** Scroll events arrive with the next frame, which can take longer than `echoMs` on a slow device. */
  #expectEcho(): void {
    this.#pendingEchoes++
    requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(() => this.#pendingEchoes--, echoMs)))
  }

  #offerLead(pane: Pane, isByReader: boolean): void {
    if (isByReader || this.#pendingEchoes === 0) this.#leader = pane
  }

  #onScroll(pane: Pane): void {
    if (!isShown(pane)) return
    this.#offerLead(pane, false)
    if (pane === this.#leader) this.align()
  }
}

const isShown = ({ scroller }: Pane): boolean => scroller.clientHeight > 0

export function editorPane(view: EditorView): Pane {
  return {
    scroller: view.scrollDOM,
    content: view.contentDOM,
    lineAt(offset) {
      const y = offset * view.scaleY - view.documentPadding.top
      const { from, top, height } = view.lineBlockAtHeight(y)
      return view.state.doc.lineAt(from).number - 1 + Math.min(1, Math.max(0, (y - top) / height))
    },
    offsetOf(line) {
      const { doc } = view.state
      const index = Math.min(Math.floor(line), doc.lines - 1)
      const { top, height } = view.lineBlockAt(doc.line(index + 1).from)
      return (view.documentPadding.top + top + (line - index) * height) / view.scaleY
    },
  }
}

type Point = Readonly<Record<'line' | 'offset', number>>

export function previewPane(view: EditorView, preview: MarkdownPreview, page: Element): Pane {
  const scroller = page.closest<HTMLElement>('.preview')!

  /** Interpolates between the nearest anchors: first among the blocks, then among the items or rows of one block. */
  function convert(value: number, from: keyof Point, to: keyof Point): number {
    const { top, height } = scroller.getBoundingClientRect()
    const scale = height / scroller.offsetHeight
    const pointOf = ([element, line]: LineAnchor): Point => ({
      line,
      offset: (element.getBoundingClientRect().top - top) / scale + scroller.scrollTop,
    })
    let before: Point = { line: 0, offset: 0 }
    let after: Point = { line: view.state.doc.lines, offset: scroller.scrollHeight }
    const narrow = (anchors: readonly LineAnchor[]): LineAnchor | undefined => {
      let [low, high] = [0, anchors.length]
      while (low < high) {
        const middle = (low + high) >> 1
        const point = pointOf(anchors[middle]!)
        if (point[from] <= value) [before, low] = [point, middle + 1]
        else [after, high] = [point, middle]
      }
      return anchors[low - 1]
    }
    const block = narrow(preview.blockAnchors())
    if (block !== undefined) narrow(preview.anchorsIn(block))
    return before[to] + ((after[to] - before[to]) * (value - before[from])) / (after[from] - before[from] || 1)
  }

  return {
    scroller,
    content: page,
    lineAt: offset => convert(offset, 'offset', 'line'),
    offsetOf: line => convert(line, 'line', 'offset'),
  }
}
