// Version history of a document: a slider selects a saved version, which can be restored or deleted.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import type { Doc } from 'yjs'
import type { Translator } from '../../locales/translator.ts'
import type { DocumentVersion, VersionHistory } from '../../services/documents/public-types.ts'

const versionNameInputLengthMax = 80

interface ShownVersion {
  readonly version: DocumentVersion
  readonly doc: Doc
}

interface VersionHistoryPanelOptions {
  readonly translator: () => Translator
  /** Renders an older version, compared with the current one. */
  readonly renderVersion: (doc: Doc) => TemplateResult
  readonly announce: (announcement: string) => void
}

export class VersionHistoryPanel {
  readonly #host: LitElement
  readonly #options: VersionHistoryPanelOptions
  #versions: VersionHistory | null = null
  #list: readonly DocumentVersion[] = []
  /** Null while the current state is shown. */
  #shown: ShownVersion | null = null
  /** Latest index of the slider; earlier loads are discarded. */
  #requestedIndex = 0
  #warning = ''

  constructor(host: LitElement, options: VersionHistoryPanelOptions) {
    this.#host = host
    this.#options = options
  }

  async open(versions: VersionHistory): Promise<void> {
    this.#versions = versions
    this.#shown = null
    await this.#attempt(async () => {})
  }

  render(isReadOnly: boolean): TemplateResult {
    const t = this.#options.translator()
    const last = this.#list.length
    const shown = this.#shown
    const at = shown === null ? last : this.#list.findIndex(({ id }) => id === shown.version.id)
    const label = shown === null ? t('Current version') : this.#labelOf(shown.version)
    return html`<section class="panel versions" part="versions" aria-label=${t('Versions')}>
      <p class="quiet">${last === 0 ? t('No versions have been saved yet.') : t('Versions are saved in this browser. Restoring one is a new edit, and keeps what others write meanwhile.')}</p>
      ${
        last === 0
          ? nothing
          : html`<label class="slider"><span class="unseen">${t('Versions')}</span>
            <input type="range" min="0" .max=${`${last}`} .value=${`${at}`} aria-valuetext=${label}
              @input=${(event: Event) => void this.#showVersionAt(Number((event.target as HTMLInputElement).value))} />
            <span class="number">${label}</span></label>`
      }
      ${shown === null ? this.#renderSaveForm(t) : this.#renderShownVersion(shown, t, isReadOnly)}
      ${this.#warning === '' ? nothing : html`<p class="error" role="alert">${this.#warning}</p>`}
    </section>`
  }

  #renderSaveForm(t: Translator): TemplateResult {
    return html`<form class="keeping" @submit=${(event: SubmitEvent) => void this.#saveVersion(event)}>
      <label>${t('Version name')}<input name="version" required maxlength=${versionNameInputLengthMax} autocomplete="off" /></label>
      <button>${t('Save this version')}</button>
    </form>`
  }

  #renderShownVersion({ version, doc }: ShownVersion, t: Translator, isReadOnly: boolean): TemplateResult {
    return html`<div class="older" part="version">${this.#options.renderVersion(doc)}</div>
      <div class="row">
        ${
          isReadOnly
            ? nothing
            : html`<button type="button" class="primary" @click=${() => void this.#restoreVersion(version)}>${t('Restore')}</button>`
        }
        <button type="button" @click=${() => void this.#removeVersion(version)}>${t('Delete')}</button>
      </div>`
  }

  #labelOf({ name, kind, savedMs }: DocumentVersion): string {
    const t = this.#options.translator()
    const when = new Date(savedMs).toLocaleString(t.language, { dateStyle: 'medium', timeStyle: 'short' })
    return `${kind === 'replaced' ? t('Before restoring “{name}”', { name }) : name} · ${when}`
  }

  async #showVersionAt(at: number): Promise<void> {
    const version = this.#list[at]
    this.#requestedIndex = at
    await this.#attempt(async versions => {
      const doc = version && (await versions.read(version.id))
      if (this.#requestedIndex === at) this.#shown = version && doc ? { version, doc } : null // the slider has moved since
    })
  }

  async #saveVersion(event: SubmitEvent): Promise<void> {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    const name = String(new FormData(form).get('version') ?? '').trim()
    if (name === '') return
    await this.#attempt(async versions => {
      await versions.save(name)
      form.reset()
      const t = this.#options.translator()
      this.#options.announce(t('Version “{name}” saved.', { name }))
    })
  }

  async #restoreVersion({ id, name }: DocumentVersion): Promise<void> {
    await this.#attempt(async versions => {
      await versions.restore(id)
      this.#shown = null
      const t = this.#options.translator()
      this.#options.announce(t('Version “{name}” restored.', { name }))
    })
  }

  async #removeVersion({ id }: DocumentVersion): Promise<void> {
    await this.#attempt(async versions => {
      await versions.remove(id)
      this.#shown = null
    })
  }

  async #attempt(run: (versions: VersionHistory) => Promise<void>): Promise<void> {
    const versions = this.#versions!
    try {
      await run(versions)
      this.#list = await versions.list()
      this.#warning = ''
    } catch (error) {
      this.#warning = (error as Error).message
    }
    this.#host.requestUpdate()
  }
}
