// Reactive controller of the Markdown preview: renders after changes, and less often if rendering is slow.

import type { Text } from '@codemirror/state'
import type { LitElement, ReactiveController } from 'lit'
import { Lazy } from '../../shared/lazy-loading.ts'
import type { RenderedMarkdown } from './markdown-renderer.ts'

const markdownRenderer = new Lazy(() => import('./markdown-renderer.ts'))

/** The pause between renders, as a multiple of the render time. This caps rendering at a fifth of the main thread. */
const pausePerRenderTime = 4

export class PreviewController implements ReactiveController {
  readonly #host: LitElement
  #shown: { readonly text: Text; readonly page: Element; readonly drawn: RenderedMarkdown } | null = null
  #wanted: Text | null = null
  #timer: ReturnType<typeof setTimeout> | null = null
  #costMs = 0
  isTruncated = false

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  hostDisconnected(): void {
    this.reset()
  }

  reset(): void {
    if (this.#timer !== null) clearTimeout(this.#timer)
    this.#timer = null
    this.#shown = null
    this.#wanted = null
  }

  update(text: Text): void {
    this.#wanted = text
    const page = this.#host.renderRoot.querySelector('.preview-page')
    if (this.#timer !== null || page === null || (text === this.#shown?.text && page === this.#shown.page)) return
    this.#timer = setTimeout(() => void this.#renderPreview(), pausePerRenderTime * this.#costMs)
  }

  async #renderPreview(): Promise<void> {
    const { renderMarkdown, previewLengthMax } = await markdownRenderer.load()
    const page = this.#host.renderRoot.querySelector('.preview-page')
    const text = this.#wanted
    this.#timer = null
    if (page === null || text === null) return // closed while loading
    const beganMs = performance.now()
    const before = this.#shown?.page === page ? this.#shown.drawn : null
    const drawn = renderMarkdown(page, text.sliceString(0, previewLengthMax), before)
    page.getBoundingClientRect() // forces layout, which can dominate the cost
    this.#costMs = performance.now() - beganMs
    this.#shown = { text, page, drawn }
    this.isTruncated = drawn.isTruncated || text.length > previewLengthMax
    this.#host.requestUpdate()
  }
}
