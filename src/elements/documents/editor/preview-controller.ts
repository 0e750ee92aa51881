// Reactive controller of the Markdown preview. It loads and runs the renderer only while the host's styles show
// `.preview`, or for printing.

import type { Text } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { LitElement, ReactiveController } from 'lit'
import { Lazy } from '../../shared/lazy-loading.ts'
import type { MarkdownPreview } from './markdown-preview.ts'
import { editorPane, previewPane, ScrollSync } from './scroll-sync.ts'

const markdownPreview = new Lazy(() => import('./markdown-preview.ts'))

/** Leaves the first moments after the focus to the typing. */
const prefetchDelayMs = 1000

interface Binding {
  readonly view: EditorView
  readonly page: Element
  readonly lifetime: AbortController
  readonly scrollSync: ScrollSync
  text: Text
  preview: MarkdownPreview | null
}

export class PreviewController implements ReactiveController {
  readonly #host: LitElement
  #binding: Binding | null = null
  isTruncated = false

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  hostDisconnected(): void {
    this.reset()
  }

  reset(): void {
    this.#binding?.lifetime.abort()
    this.#binding?.page.replaceChildren()
    this.#binding = null
    this.isTruncated = false
  }

  /** Call this after each update of the host, in every view. */
  update(view: EditorView): void {
    const page = this.#host.renderRoot.querySelector('.preview-page')
    if (view !== this.#binding?.view || page !== this.#binding.page) this.reset()
    if (page === null || !this.#host.isConnected) return
    const binding = (this.#binding ??= this.#bind(view, page))
    if (binding.text === view.state.doc) return
    binding.text = view.state.doc
    binding.scrollSync.textChanged()
    const isShowingSource = binding.preview === null && page.hasChildNodes()
    if (isShowingSource) void this.#refresh()
  }

  /** Renders the whole text, with its highlighted code and math. Whatever fails to load is printed as source. */
  async prepareForPrint(): Promise<void> {
    await loadRenderer()
    await this.#preview()?.renderCompletely()
  }

  #bind(view: EditorView, page: Element): Binding {
    const lifetime = new AbortController()
    const { signal } = lifetime
    const scrollSync = new ScrollSync(signal)
    scrollSync.add(editorPane(view))
    const resizes = new ResizeObserver(() => void this.#refresh())
    resizes.observe(page.closest('.preview')!, { box: 'border-box' })
    signal.addEventListener('abort', () => resizes.disconnect())
    // Printing cannot wait for a download.
    addEventListener('beforeprint', () => this.#renderNow(), { signal })
    const prefetch = () => setTimeout(loadRenderer, prefetchDelayMs)
    if (view.hasFocus) prefetch()
    else view.dom.addEventListener('focusin', prefetch, { signal, once: true })
    return { view, page, lifetime, scrollSync, text: view.state.doc, preview: null }
  }

  get #isShown(): boolean {
    return (this.#binding?.page.clientWidth ?? 0) > 0
  }

  async #refresh(): Promise<void> {
    if (this.#isShown) await loadRenderer()
    const preview = this.#preview()
    if (preview !== null) preview.setLive(this.#isShown)
    else if (this.#isShown) this.#renderNow()
    this.#binding?.scrollSync.align()
  }

  /** Without the renderer, shows the source. */
  #renderNow(): void {
    const preview = this.#preview()
    if (preview !== null) preview.render()
    else if (this.#binding !== null) {
      const { page, view } = this.#binding
      page.replaceChildren(Object.assign(document.createElement('pre'), { textContent: view.state.sliceDoc() }))
    }
  }

  /** Null until the renderer has loaded. */
  #preview(): MarkdownPreview | null {
    const binding = this.#binding
    if (binding === null || markdownPreview.value === null) return null
    if (binding.preview !== null) return binding.preview
    const { view, page, lifetime, scrollSync } = binding
    page.replaceChildren()
    const preview = new markdownPreview.value.MarkdownPreview(view, page, lifetime.signal, () => {
      scrollSync.align()
      if (this.isTruncated === preview.isTruncated) return
      this.isTruncated = preview.isTruncated
      this.#host.requestUpdate()
    })
    scrollSync.add(previewPane(view, preview, page))
    return (binding.preview = preview)
  }
}

export const loadRenderer = (): Promise<unknown> => markdownPreview.load().catch(() => {})
