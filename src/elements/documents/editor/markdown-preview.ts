// The rendered copy of an editor's text: keeps it up to date, lets its checkboxes edit the text, and locates source lines.

import { type ChangeDesc, MapMode, StateEffect, type Text } from '@codemirror/state'
import { EditorView, type ViewUpdate } from '@codemirror/view'
import { librariesSettled, noteDialect } from './markdown-note-dialect.ts'
import { type RenderedMarkdown, renderMarkdown } from './markdown-renderer.ts'
import { setTask } from './markdown-task-box.ts'

/** About 400 printed pages. The rest is omitted, with a notice. */
const previewLengthMax = 1_000_000
/** The pause between renders, as a multiple of the render time. This caps rendering at a fifth of the main thread. */
const pausePerRenderTime = 4
/** A render that takes longer could delay the next keystroke, so it waits for a pause in the typing. */
const quickRenderMs = 4
const typingPauseMs = 300

/** An element of the preview, and the source line (from 0) at which it starts. */
export type LineAnchor = readonly [element: Element, line: number]

export class MarkdownPreview {
  readonly #view: EditorView
  readonly #page: Element
  readonly #rendered: () => void
  #shown: { readonly text: Text; readonly drawn: RenderedMarkdown } | null = null
  /** The edits since the last render. They are tracked only while the preview is live. */
  #changes: ChangeDesc | null = null
  #isLive = false
  #timer: ReturnType<typeof setTimeout> | undefined
  #costMs = 0

  constructor(view: EditorView, page: Element, signal: AbortSignal, rendered: () => void) {
    this.#view = view
    this.#page = page
    this.#rendered = rendered
    view.dispatch({ effects: StateEffect.appendConfig.of(EditorView.updateListener.of(this.#onEditorUpdate)) })
    page.addEventListener('change', ({ target }) => this.#onCheck(target as HTMLInputElement), { signal })
    signal.addEventListener('abort', () => this.setLive(false))
  }

  get isTruncated(): boolean {
    return this.#shown !== null && (this.#shown.drawn.isTruncated || this.#shown.text.length > previewLengthMax)
  }

  /** A live preview follows the edits. Any other does no work. */
  setLive(isLive: boolean): void {
    if (isLive === this.#isLive) return
    this.#isLive = isLive
    this.#changes = null
    this.#cancelTimer()
    if (isLive) this.render()
  }

  render(): void {
    this.#cancelTimer()
    const { state, root } = this.#view
    const focused = this.#checkboxes().find(checkbox => checkbox === root.activeElement)
    const focusedAt = focused === undefined ? null : this.#positionOf(focused)
    if (state.doc !== this.#shown?.text) {
      const beganMs = performance.now()
      // The parser would count a carriage return as a line break, but the editor does not.
      const source = state.sliceDoc(0, previewLengthMax).replaceAll('\r', ' ')
      const drawn = renderMarkdown(this.#page, source, this.#shown?.drawn ?? null, noteDialect)
      this.#shown = { text: state.doc, drawn }
      this.#page.getBoundingClientRect() // forces layout, which can dominate the cost
      this.#costMs = performance.now() - beganMs
    }
    this.#changes = this.#isLive ? state.changes().desc : null
    for (const checkbox of this.#checkboxes())
      Object.assign(checkbox, { checked: checkbox.defaultChecked, disabled: state.readOnly })
    if (focusedAt !== null && !focused!.isConnected) this.#focusTaskAt(focusedAt)
    this.#rendered()
  }

  /** Also waits until code and math have their final form. */
  async renderCompletely(): Promise<void> {
    this.render()
    await librariesSettled()
  }

  blockAnchors(): LineAnchor[] {
    return [...this.#page.children].map((block, index) => [block, this.#shown!.drawn.lines[index]!])
  }

  /** The list items and table rows of a block. */
  anchorsIn([block, line]: LineAnchor, selector = 'li, tr'): LineAnchor[] {
    return [...block.querySelectorAll<HTMLElement>(selector)].map(one => [one, line + Number(one.dataset.line)])
  }

  readonly #onEditorUpdate = ({ docChanged, changes, transactions, startState, state }: ViewUpdate): void => {
    if (!this.#isLive || (!docChanged && startState.readOnly === state.readOnly)) return
    this.#changes = this.#changes!.composeDesc(changes)
    const isTyped = transactions.some(one => one.isUserEvent('input') || one.isUserEvent('delete'))
    const waitsForPause = isTyped && this.#costMs > quickRenderMs
    if (waitsForPause) this.#cancelTimer()
    const delayMs = Math.max(waitsForPause ? typingPauseMs : 0, pausePerRenderTime * this.#costMs)
    this.#timer ??= setTimeout(() => this.render(), delayMs)
  }

  #cancelTimer(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }

  #onCheck(checkbox: HTMLInputElement): void {
    const position = this.#positionOf(checkbox)
    if (position !== null) this.#view.dispatch(setTask(this.#view.state, position, checkbox.checked))
  }

  #checkboxes(): HTMLInputElement[] {
    return [...this.#page.querySelectorAll('input')]
  }

  #taskAnchors(): LineAnchor[] {
    return this.blockAnchors().flatMap(block => this.anchorsIn(block, 'input'))
  }

  /** Where a task's box is in the current text, or null if it was deleted after the last render. */
  #positionOf(checkbox: Element): number | null {
    const [, line] = this.#taskAnchors().find(([element]) => element === checkbox)!
    const { from, text } = this.#shown!.text.line(line + 1)
    return this.#changes?.mapPos(from + text.indexOf('['), 1, MapMode.TrackAfter) ?? null
  }

  #focusTaskAt(position: number): void {
    const { number } = this.#view.state.doc.lineAt(position)
    const [checkbox] = this.#taskAnchors().find(([, line]) => line + 1 === number) ?? []
    ;(checkbox as HTMLElement | undefined)?.focus({ preventScroll: true })
  }
}
