// The <swarm-editor> element.

import { html, nothing, type PropertyDeclarations, type PropertyValues, type TemplateResult } from 'lit'
import { guard } from 'lit/directives/guard.js'
import type { Doc, UndoManager } from 'yjs'
import { msg } from '../../../engine/core/text.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { Lazy } from '../../shared/lazy-loading.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { personColorStyles } from '../../shared/person-colors.ts'
import type { Tool } from '../../shared/roving-tabindex-toolbar.ts'
import { DocumentElement } from '../base-element.ts'
import type { DocumentHandle } from '../connection-controller.ts'
import { documentStyles } from '../styles.ts'
import type { CodeMirrorEditor } from './codemirror-editor.ts'
import { type DiffHunk, diffLines, shownTextsOf } from './line-diff.ts'
import type { MarkdownFormat } from './markdown-formatting-commands.ts'
import { PreviewController } from './preview-controller.ts'
import { splitLongParagraph, splitLongWords } from './split-long-text.ts'
import { editorStyles } from './styles.ts'

const codeMirrorEditor = new Lazy(() => import('./codemirror-editor.ts'))

const formatLabels = {
  link: msg('Link'),
  code: msg('Code'),
  strong: msg('Bold'),
  emphasis: msg('Italic'),
  heading: msg('Heading'),
  list: msg('List'),
  quote: msg('Quote'),
}

/**
 * A collaborative Markdown editor with a live preview.
 *
 * @tag swarm-editor
 * @csspart preview
 * @csspart text
 */
export class SwarmEditor extends DocumentElement {
  static override readonly styles = [baseStyles, documentStyles, personColorStyles, editorStyles]
  static override readonly properties: PropertyDeclarations = { preview: { type: Boolean, reflect: true } }

  /** Shows the rendered Markdown beside the text. */
  declare preview: boolean
  readonly language: LocalizeController = new LocalizeController(this)
  #editor: CodeMirrorEditor | null = null
  readonly #previewController = new PreviewController(this)

  constructor() {
    super()
    this.preview = false
  }

  protected override get undoManager(): UndoManager | null {
    return this.#editor?.undoManager ?? null
  }

  override async loadModules(): Promise<void> {
    await codeMirrorEditor.load()
  }

  override bindDocument(handle: DocumentHandle): void {
    const { CodeMirrorEditor } = codeMirrorEditor.value!
    this.#editor = new CodeMirrorEditor({
      handle,
      root: this.renderRoot as ShadowRoot,
      t: this.language.t,
      isReadOnly: this.isReadOnly,
      doesTabIndent: true,
      changed: () => this.requestUpdate(),
    })
  }

  override unbindDocument(): void {
    this.#editor?.close()
    this.#editor = null
    this.#previewController.reset()
  }

  protected override updated(changed: PropertyValues): void {
    super.updated(changed)
    this.#editor?.configure(this.language.t, this.isReadOnly)
    if (this.preview && this.#editor !== null) this.#previewController.update(this.#editor.content)
  }

  protected override editingTools(): readonly Tool[] {
    const { t } = this.language
    const tool = (name: MarkdownFormat, icon: string, letter?: string): Tool => ({
      name,
      label: t(formatLabels[name]),
      icon,
      ...(letter !== undefined && { letter }),
      run: () => this.#editor?.toggleFormat(name),
    })
    return [
      tool('heading', icons.heading),
      tool('strong', '', 'B'),
      tool('emphasis', icons.emphasis),
      tool('list', icons.list),
      tool('quote', icons.quote),
      tool('code', icons.code),
      tool('link', icons.link),
    ]
  }

  protected override readerTools(): readonly Tool[] {
    return [
      {
        name: 'preview',
        label: this.language.t('Preview'),
        icon: icons.preview,
        hasGapBefore: true,
        isPressed: this.preview,
        run: () => {
          this.preview = !this.preview
        },
      },
    ]
  }

  protected override renderDocument(): TemplateResult {
    const { t } = this.language
    return html`<div class="work">
        <div class="text" part="text">${this.#editor?.element}</div>
        ${
          this.preview
            ? html`<section class="preview" part="preview" tabindex="0" aria-label=${t('Preview')}>
          <div class="preview-page"></div>
          ${this.#previewController.isTruncated ? html`<p class="quiet">${t('The text is too long: the preview shows only its beginning.')}</p>` : nothing}</section>`
            : nothing
        }
      </div>
      ${this.isReadOnly ? nothing : html`<p class="keys quiet" id="keys">${t('Tab indents. To leave the text, press Escape, then Tab.')}</p>`}`
  }

  /** Cached because every presence update renders the element, and diffing long texts takes tens of milliseconds. */
  protected override renderVersion(doc: Doc): TemplateResult {
    return html`${guard([doc, this.#editor?.content, this.language.t], () => this.#renderDifferences(doc))}`
  }

  #renderDifferences(doc: Doc): TemplateResult {
    const hunks = diffLines(doc.getText('text').toString(), `${this.#editor?.content ?? ''}`)
    const isSame = hunks.every(({ type }) => type === 'same')
    const { t } = this.language
    const parts = shownTextsOf(hunks).flatMap((text, index) =>
      splitLongParagraph(text).map(part => this.#renderHunk(hunks[index]!, part)),
    )
    return html`${isSame ? html`<p class="quiet">${t('This version is identical to the current one.')}</p>` : nothing}${parts}`
  }

  #renderHunk({ type }: DiffHunk, shown: string): TemplateResult {
    const { t } = this.language
    const text = splitLongWords([shown])[0]!.map((part, index) => (index === 0 ? part : html`<wbr />${part}`))
    if (type === 'same') return html`<pre>${text}</pre>`
    if (type === 'older')
      return html`<pre class="then"><ins title=${t('Deleted since this version')}>${text}</ins></pre>`
    return html`<pre class="since"><del title=${t('Added since this version')}>${text}</del></pre>`
  }
}

const icons = {
  heading: 'M6 5v14M18 5v14M6 12h12',
  emphasis: 'M10 5h8M6 19h8M14 5l-4 14',
  list: 'M9 6h11M9 12h11M9 18h11M4.5 6h.01M4.5 12h.01M4.5 18h.01',
  quote: 'M5 5v14M10 8h9M10 12h9M10 16h6',
  code: 'M8 7l-5 5 5 5M16 7l5 5-5 5',
  link: 'M10 14a4 4 0 0 0 6 .5l3-3a4 4 0 0 0-6-6l-1 1M14 10a4 4 0 0 0-6-.5l-3 3a4 4 0 0 0 6 6l1-1',
  preview:
    'M2.5 12S6 5.5 12 5.5 21.5 12 21.5 12 18 18.5 12 18.5 2.5 12 2.5 12M12 9.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5',
} as const
