// The <swarm-editor> element.

import { html, nothing, type PropertyDeclarations, type PropertyValues, type TemplateResult } from 'lit'
import type { UndoManager } from 'yjs'
import { msg } from '../../../engine/core/text.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { Lazy } from '../../shared/lazy-loading.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { personColorStyles } from '../../shared/person-colors.ts'
import type { Tool } from '../../shared/roving-tabindex-toolbar.ts'
import { DocumentElement } from '../base-element.ts'
import type { Author, Collaborator } from '../collaborators.ts'
import type { DocumentHandle } from '../connection-controller.ts'
import { documentStyles } from '../styles.ts'
import type { ShownVersion } from '../version-history-panel.ts'
import type { AuthorLookOf } from './author-colors.ts'
import type { CodeMirrorEditor, showChanges } from './codemirror-editor.ts'
import type { MarkdownFormat } from './markdown-formatting-commands.ts'
import { loadRenderer, PreviewController } from './preview-controller.ts'
import { editorStyles } from './styles.ts'

const codeMirrorEditor = new Lazy(() => import('./codemirror-editor.ts'))

const formatLabels = {
  link: msg('Link'),
  code: msg('Code'),
  strong: msg('Bold'),
  emphasis: msg('Italic'),
  heading: msg('Heading'),
  list: msg('List'),
  task: msg('Task'),
  quote: msg('Quote'),
}

const viewLabels = {
  write: msg('Write', undefined, 'editor view'),
  split: msg('Split', undefined, 'editor view'),
  read: msg('Read', undefined, 'editor view'),
}
type EditorViewName = keyof typeof viewLabels

/**
 * A collaborative Markdown editor with a live preview.
 *
 * @tag swarm-editor
 * @fires {CustomEvent} swarm-editor-view - The user has changed `view` or `authors`.
 * @csspart preview
 * @csspart text
 */
export class SwarmEditor extends DocumentElement {
  static override readonly styles = [baseStyles, documentStyles, personColorStyles, editorStyles]
  static override readonly properties: PropertyDeclarations = {
    view: { converter: (value: string | null) => value ?? 'write' },
    authors: { type: Boolean },
  }

  /** `write` shows the Markdown source, `read` the rendered text and `split` both. */
  declare view: 'write' | 'split' | 'read'
  /** Colors the text by who inserted it, once there is more than one person. The names are not authenticated. */
  declare authors: boolean
  readonly language: LocalizeController = new LocalizeController(this)
  #editor: CodeMirrorEditor | null = null
  #changes: (ReturnType<typeof showChanges> & { readonly shown: ShownVersion }) | null = null
  /** The authors whose colors the text has. */
  #legend: readonly Author[] = []
  readonly #previewController = new PreviewController(this)

  constructor() {
    super()
    this.view = 'write'
    this.authors = false
  }

  /** Puts the caret in the text, or focuses the rendered text if only that is shown. */
  override focus(): void {
    void this.updateComplete.then(() => {
      if (this.view === 'read') this.renderRoot.querySelector<HTMLElement>('.preview')?.focus()
      else this.#editor?.focus()
    })
  }

  protected override get undoManager(): UndoManager | null {
    return this.#editor?.undoManager ?? null
  }

  /** Opens the browser's print dialog, once the text's code and math have been rendered. */
  async print(): Promise<void> {
    await this.#previewController.prepareForPrint()
    window.print()
  }

  override async loadModules(): Promise<void> {
    if (this.view !== 'write') void loadRenderer() // The preview would ask for it only once the document has arrived.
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
      isNote: true,
      changed: () => this.requestUpdate(),
      authorLooks: () => (this.#legend.length > 0 ? authorLooksIn(handle) : null),
    })
  }

  override unbindDocument(): void {
    this.#editor?.close()
    this.#editor = null
    this.#legend = []
    this.#previewController.reset()
  }

  protected override willUpdate(): void {
    super.willUpdate()
    const { handle } = this.connection
    const legend =
      this.authors && handle !== null && hasSeveralPeople(handle) ? [...handle.collaborators.authors.values()] : []
    if (JSON.stringify(legend) === JSON.stringify(this.#legend)) return
    this.#legend = legend
    this.#editor?.redraw()
  }

  protected override updated(changed: PropertyValues): void {
    super.updated(changed)
    this.#editor?.configure(this.language.t, this.isReadOnly)
    if (this.#editor !== null) this.#previewController.update(this.#editor.view)
    this.#updateChanges()
  }

  protected override editingTools(): readonly Tool[] {
    const { t } = this.language
    const tool = (name: MarkdownFormat, icon: string, letter?: string): Tool => ({
      name,
      label: t(formatLabels[name]),
      icon,
      ...(letter !== undefined && { letter }),
      isDisabled: this.view === 'read',
      run: () => this.#editor?.toggleFormat(name),
    })
    return [
      tool('heading', icons.heading),
      tool('strong', '', 'B'),
      tool('emphasis', icons.emphasis),
      tool('list', icons.list),
      tool('task', icons.task),
      tool('quote', icons.quote),
      tool('code', icons.code),
      tool('link', icons.link),
    ]
  }

  protected override renderViewControls(): TemplateResult {
    const { t } = this.language
    const button = (view: EditorViewName) =>
      html`<button type="button" data-view=${view} aria-pressed=${this.view === view} @click=${() => this.#changeView({ view })}>${view === 'write' && this.isReadOnly ? t('Source') : t(viewLabels[view])}</button>`
    return html`<div class="views" role="group" aria-label=${t('View')}>${(['write', 'split', 'read'] as const).map(button)}</div>`
  }

  protected override renderDocument(handle: DocumentHandle): TemplateResult {
    const { t } = this.language
    return html`<div class="work" data-view=${this.view}>
        <div class="text" part="text">${this.#editor?.element}</div>
        <section class="preview" part="preview" tabindex="0" aria-label=${t('Preview')}>
          <div class="preview-page"></div>
          ${this.#previewController.isTruncated ? html`<p class="quiet">${t('The text is too long: the preview shows only its beginning.')}</p>` : nothing}
        </section>
      </div>
      <footer class="below" ?hidden=${this.view === 'read'}>
        ${hasSeveralPeople(handle) ? this.#renderAuthors() : nothing}
        ${this.isReadOnly ? nothing : html`<p class="keys quiet" id="keys">${t('Tab indents. To leave the text, press Escape, then Tab.')}</p>`}
      </footer>`
  }

  #renderAuthors(): TemplateResult {
    const { t } = this.language
    return html`<label><input type="checkbox" .checked=${this.authors} @change=${() => this.#changeView({ authors: !this.authors })} /> ${t('Show authors')}</label>
      ${this.#legend.map(({ name, colorIndex }) => html`<bdi class="author hue-${colorIndex}">${name}</bdi>`)}`
  }

  protected override renderVersion(): TemplateResult {
    const { t } = this.language
    return html`<p class="key quiet">${
      this.#changes?.hasChanges === false
        ? t('This version does not change the text.')
        : html`${t('Changes in this version')}: <ins>${t('added')}</ins> <del>${t('deleted')}</del>`
    }</p>
      <div class="work"><div class="text changes"></div></div>`
  }

  protected override get isDeletionUndone(): boolean {
    return this.#changes?.isRemovedTextBack(`${this.#editor?.view.state.doc}`) ?? false
  }

  protected override reveal({ clientId }: Collaborator): boolean {
    if (this.view === 'read') {
      this.view = 'write'
      this.performUpdate()
    }
    return this.#editor?.revealCursor(clientId) ?? false
  }

  #changeView(change: Partial<Pick<SwarmEditor, 'view' | 'authors'>>): void {
    Object.assign(this, change)
    this.dispatchEvent(new CustomEvent('swarm-editor-view', { bubbles: true, composed: true }))
  }

  #updateChanges(): void {
    const { shown } = this.history
    if (shown === (this.#changes?.shown ?? null)) return
    this.#changes?.close()
    const parent = this.renderRoot.querySelector('.changes')!
    const { showChanges } = codeMirrorEditor.value!
    this.#changes = shown && {
      shown,
      ...showChanges(parent, [shown.previous, shown.doc], authorLooksIn(this.connection.handle!), this.language.t),
    }
    this.requestUpdate()
  }
}

const hasSeveralPeople = ({ collaborators: { authors, people } }: DocumentHandle): boolean =>
  authors.size > 0 && new Set([...authors.keys(), ...people.map(({ personId }) => personId)]).size > 1

function authorLooksIn({ collaborators }: DocumentHandle): AuthorLookOf {
  const authorOf = collaborators.authorsByClient()
  return client => {
    const author = authorOf(client)
    return author && { name: author.name, hue: `hue-${author.colorIndex}` }
  }
}

const icons = {
  heading: 'M6 5v14M18 5v14M6 12h12',
  emphasis: 'M10 5h8M6 19h8M14 5l-4 14',
  list: 'M9 6h11M9 12h11M9 18h11M4.5 6h.01M4.5 12h.01M4.5 18h.01',
  task: 'M5 5h14v14H5zM8.5 12l2.5 2.5 4.5-5',
  quote: 'M5 5v14M10 8h9M10 12h9M10 16h6',
  code: 'M8 7l-5 5 5 5M16 7l5 5-5 5',
  link: 'M10 14a4 4 0 0 0 6 .5l3-3a4 4 0 0 0-6-6l-1 1M14 10a4 4 0 0 0-6-.5l-3 3a4 4 0 0 0 6 6l1-1',
} as const
