// A document's history on this device: a timeline with a lane for each author, and actions for the selected version. The element
// shows that version's changes in place of the document.

import { css, html, type LitElement, nothing, type ReactiveController, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import type { Doc } from 'yjs'
import type { Translator } from '../../locales/translator.ts'
import type { DocumentVersion, VersionHistory } from '../../services/documents/public-types.ts'
import { StorageError } from '../../storage/storage.ts'
import type { Author } from './collaborators.ts'
import type { DocumentHandle } from './connection-controller.ts'
import { listNames } from './sync-status-badge.ts'

const versionNameInputLengthMax = 80
/** Further authors appear only in the list of versions. */
const lanesMax = 5
/** A shorter deletion is usually a corrected word. */
const notableDeletionLength = 10

export interface ShownVersion {
  readonly doc: Doc
  /** Null for the first version. */
  readonly previous: Doc | null
}

interface DocumentState {
  readonly isReadOnly: boolean
  readonly isDeletionUndone: boolean
}

export const historyStyles = css`
  .history { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); padding: var(--space-2) var(--space-3); border-block-start: 1px solid var(--line); background: var(--raised); }
  .history .row { align-items: center; }
  .history :is(select, input) { flex: 1 1 12rem; min-inline-size: 0; inline-size: 0; }
  .history .row > :is(button, select, input, p), .restored { font-size: var(--small); }
  .history .error { margin: 0; }
  .history .actions > :first-child { margin-inline-end: auto; }
  .history .close { margin-inline-start: auto; }
  .timeline { display: flex; gap: var(--space-2); font-size: var(--small); line-height: 1.25rem; }
  .lane-names { max-inline-size: 6rem; }
  .lane-names > * { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; unicode-bidi: isolate; }
  .moments { position: relative; display: flex; flex: 1; overflow-x: auto; }
  .moment { flex: 1 0 1.5rem; min-inline-size: 0; max-inline-size: 5rem; border-radius: var(--radius-cell); cursor: pointer; }
  .moment.new-day { flex-basis: 3.5rem; }
  .moment:hover, .moment.selected { background: color-mix(in oklab, var(--ink) 12%, transparent); }
  .moment > * { display: grid; place-items: center; block-size: 1.25rem; white-space: nowrap; }
  .moment .lane { background: linear-gradient(var(--line) 0 0) center / 100% 1px no-repeat; }
  .moment .marked::before { content: ''; inline-size: 0.7rem; block-size: 0.7rem; border-radius: 50%; background: var(--hue, var(--field)); forced-color-adjust: none; }
  .moment[data-kind='merge'] .marked::before { outline: 2px solid var(--hue, var(--field)); outline-offset: 2px; }
  .moment .lane.deletions.marked::before { rotate: 45deg; outline: 0; border-radius: 0; background: var(--vermillion); }
  .restored { display: flex; align-items: center; gap: var(--space-2); padding: var(--space-2) var(--space-3); border-block-start: 1px solid var(--line); background: var(--good-ground); }
  .restored p { flex: 1; }
  @container (max-width: 34rem) {
    .history strong { order: -2; flex: 1 0 calc(100% - 5.5rem); }
    .history .close { order: -1; }
    .history .step { flex: 0 0 2.75rem; }
    .history select { flex-basis: calc(100% - 7rem); }
    .history .row > button { padding-inline: var(--space-2); }
    .history .row { gap: var(--space-1); }
    .history .actions > :first-child { margin-inline-end: 0; }
    .timeline { display: none; }
  }
`

export class VersionHistoryPanel implements ReactiveController {
  /** Null while the panel is closed, or has no version to show. */
  shown: ShownVersion | null = null
  readonly #host: LitElement
  readonly #translator: () => Translator
  #open: { readonly handle: DocumentHandle; readonly stopListening: () => void } | null = null
  #list: readonly DocumentVersion[] | null = null
  /** Loads of earlier selections are discarded. */
  #selectedId: number | null = null
  #isNaming = false
  #isBusy = false
  #error: unknown = null
  /** The latest restore, for as long as the user is offered to undo it. */
  #restored: { readonly versions: VersionHistory; readonly id: number; readonly text: string } | null = null
  /** A selector of what to focus after the next update. */
  #nextFocus: string | null = null
  #scrolledId: number | null = null

  constructor(host: LitElement, translator: () => Translator) {
    this.#host = host
    this.#translator = translator
    host.addController(this)
  }

  get isOpen(): boolean {
    return this.#open !== null
  }

  async open(handle: DocumentHandle): Promise<void> {
    this.close()
    const { document } = handle
    this.#open = {
      handle,
      stopListening: document.on('versions-change', () => void this.#attempt(() => this.#refresh())),
    }
    // The earlier versions matter all the more if there is no space for another one.
    this.#host.requestUpdate()
    await this.#attempt(async () => document.doc.store.clients.size > 0 && (await document.versions.save()))
    const saveError = this.#error
    await this.#attempt(async () => {
      await this.#refresh()
      await this.#select(this.#list?.at(-1))
      this.#nextFocus = '.history select'
    })
    this.#error ??= saveError
  }

  close(): void {
    if (this.#open === null && this.#restored === null) return
    this.#open?.stopListening()
    this.#open = this.#list = this.shown = this.#selectedId = this.#scrolledId = this.#restored = this.#error = null
    this.#isNaming = false
    this.#host.requestUpdate()
  }

  hostUpdated(): void {
    const { renderRoot } = this.#host
    if (this.#nextFocus !== null) renderRoot.querySelector<HTMLElement>(this.#nextFocus)?.focus()
    this.#nextFocus = null
    const moment =
      this.#scrolledId === this.#selectedId ? null : renderRoot.querySelector<HTMLElement>('.moment.selected')
    if (moment === null) return
    this.#scrolledId = this.#selectedId
    moment.parentElement!.scrollLeft = moment.offsetLeft - moment.parentElement!.clientWidth / 2
  }

  render(state: DocumentState): TemplateResult | typeof nothing {
    const t = this.#translator()
    if (this.#open === null) return this.#renderRestored(t)
    const authorOf = this.#open.handle.collaborators.authorsByClient()
    const authorsOf = ({ kind, clients }: DocumentVersion) =>
      kind === 'deletion' ? [] : [...new Set(clients.flatMap(client => authorOf(client) ?? []))]
    const closeOnEscape = (event: KeyboardEvent) => event.key === 'Escape' && this.#dismiss()
    return html`<section class="history" part="history" aria-labelledby="history-title" @keydown=${closeOnEscape}>
      <div class="row">
        <strong id="history-title">${t('History on this device')}</strong>
        ${this.#renderSelection(authorsOf, t)}
        <button type="button" class="close" @click=${() => this.#dismiss()}>${t('Close')}</button>
      </div>
      ${this.#list?.length === 0 ? html`<p class="quiet">${t('Versions are saved automatically as you write.')}</p>` : this.#renderTimeline(authorsOf, t)}
      ${this.#isNaming ? this.#renderNameForm(t) : this.#renderActions(state, t)}
      ${this.#renderError(t)}
    </section>`
  }

  #renderSelection(authorsOf: AuthorsOf, t: Translator): TemplateResult | typeof nothing {
    const list = this.#list ?? []
    const index = list.findIndex(({ id }) => id === this.#selectedId)
    const version = list[index]
    if (version === undefined) return nothing
    const step = (to: DocumentVersion | undefined, label: string, arrow: string) =>
      html`<button type="button" class="step" aria-label=${label} title=${label} aria-disabled=${to === undefined} @click=${() => this.#show(to)}>${arrow}</button>`
    return html`${step(list[index - 1], t('Earlier version'), '‹')}
      <select aria-label=${t('Version')} @change=${({ target }: Event) => this.#show(list.at(-1 - (target as HTMLSelectElement).selectedIndex))}>
        ${list.toReversed().map(one => html`<option .selected=${live(one === version)}>${timeOf(one, t)} · ${describe(one, authorsOf(one), t)}</option>`)}
      </select>
      ${step(list[index + 1], t('Later version'), '›')}`
  }

  #renderActions({ isReadOnly, isDeletionUndone }: DocumentState, t: Translator): TemplateResult | typeof nothing {
    const list = this.#list ?? []
    const version = list.find(({ id }) => id === this.#selectedId)
    if (version === undefined) return nothing
    const startNaming = () => {
      this.#isNaming = true
      this.#nextFocus = '.history input'
      this.#host.requestUpdate()
    }
    const isLatest = version === list.at(-1)
    const restore = () =>
      this.#undo(
        versions => versions.restore(version.id),
        t('The version of {time} was restored.', { time: timeOf(version, t) }),
      )
    const undoing = isDeletionUndone
      ? html`<p class="quiet">${t('The deleted text is back.')}</p>`
      : this.#renderUndoing(version, version === list[0], t)
    return html`<div class="row actions">
      <button type="button" @click=${startNaming}>${t('Name this version')}</button>
      ${
        isReadOnly
          ? nothing
          : html`${undoing}<button type="button" title=${t('Removes all later edits, for everyone')} aria-disabled=${isLatest}
              @click=${() => isLatest || restore()}>${t('Go back to this version')}</button>`
      }
    </div>`
  }

  #renderUndoing({ id, clients, deletedLength }: DocumentVersion, isFirst: boolean, t: Translator): TemplateResult {
    const bringBack = () =>
      this.#undo(versions => versions.revert(id, { keepsInsertions: true }), t('The deleted text is back.'))
    const revert = () => this.#undo(versions => versions.revert(id), t('The changes were undone.'))
    // Without insertions, the two actions would be the same.
    return html`${deletedLength > 0 ? html`<button type="button" class="primary" title=${t('Keeps everything that was added')} @click=${bringBack}>${t('Bring back deleted text')}</button>` : nothing}
      ${!isFirst && (clients.length > 0 || deletedLength === 0) ? html`<button type="button" title=${t('Undo only the changes shown above, and keep later edits')} @click=${revert}>${t('Undo these changes')}</button>` : nothing}`
  }

  #renderNameForm(t: Translator): TemplateResult {
    const submit = async (event: SubmitEvent) => {
      event.preventDefault()
      const name = `${new FormData(event.target as HTMLFormElement).get('name')}`.trim()
      await this.#attempt(async () => {
        await this.#versions.rename(this.#selectedId!, name)
        this.#isNaming = false
        this.#nextFocus = '.history select'
      })
    }
    const name = this.#list?.find(({ id }) => id === this.#selectedId)?.name ?? ''
    return html`<form class="row" @submit=${submit}>
      <input name="name" aria-label=${t('Version name')} placeholder=${t('A version with a name is never removed')}
        maxlength=${versionNameInputLengthMax} autocomplete="off" .value=${name} />
      <button class="primary">${t('Save')}</button>
    </form>`
  }

  /** The list above offers the same choices to keyboards and screen readers. */
  #renderTimeline(authorsOf: AuthorsOf, t: Translator): TemplateResult {
    const list = this.#list ?? []
    const lanes = [...new Set(list.flatMap(authorsOf))].slice(-lanesMax).map(author => ({
      name: author.name,
      hue: `hue-${author.colorIndex}`,
      has: (version: DocumentVersion) => authorsOf(version).includes(author),
    }))
    const unplaced = list.filter(version => !hasDeletion(version) && !lanes.some(({ has }) => has(version)))
    if (unplaced.length > 0) lanes.push({ name: t('Other edits'), hue: '', has: version => unplaced.includes(version) })
    if (list.some(hasDeletion)) lanes.push({ name: t('Deletions'), hue: 'deletions', has: hasDeletion })
    const dayOf = (version?: DocumentVersion) =>
      version && new Date(version.savedMs).toLocaleDateString(t.language, { month: 'short', day: 'numeric' })
    return html`<div class="timeline" aria-hidden="true">
      <div class="lane-names">${lanes.map(({ name }) => html`<div>${name}</div>`)}</div>
      <div class="moments" tabindex="-1">${list.map((version, index) => {
        const isNewDay = dayOf(version) !== dayOf(list[index - 1])
        return html`<div class="moment ${isNewDay ? 'new-day' : ''} ${version.id === this.#selectedId ? 'selected' : ''}" data-kind=${version.kind}
          title="${timeOf(version, t)} · ${describe(version, authorsOf(version), t)}" @click=${() => this.#show(version)}>
          ${lanes.map(({ hue, has }) => html`<div class="lane ${hue} ${has(version) ? 'marked' : ''}"></div>`)}
          <div class="quiet">${isNewDay ? dayOf(version) : version.name === '' ? '' : '★'}</div>
        </div>`
      })}</div>
    </div>`
  }

  #renderRestored(t: Translator): TemplateResult | typeof nothing {
    const restored = this.#restored
    if (restored === null) return nothing
    const undo = () =>
      this.#attempt(async () => {
        if (this.#restored !== restored) return // It was a double click.
        this.#dismiss()
        await restored.versions.revert(restored.id).catch(error => {
          this.#restored = restored
          throw error
        })
      })
    return html`<div class="restored">
      <p role="status">${restored.text}</p>
      <button type="button" class="undo" aria-label=${t('Undo the restore')} @click=${undo}>${t('Undo')}</button>
      <button type="button" @click=${() => this.#dismiss()}>${t('Close')}</button>
    </div>${this.#renderError(t)}`
  }

  #renderError(t: Translator): TemplateResult | typeof nothing {
    const error = this.#error
    if (error === null) return nothing
    const isFull = error instanceof StorageError && error.code === 'full'
    const text = isFull
      ? t('There is no storage space left for another version. Free some space and try again.')
      : (error as Error).message
    return html`<p class="error" role="alert">${text}</p>`
  }

  get #versions(): VersionHistory {
    return this.#open!.handle.document.versions
  }

  #dismiss(): void {
    this.close()
    this.#nextFocus = '.history-button'
  }

  #show(version: DocumentVersion | undefined): void {
    if (version !== undefined) void this.#attempt(() => this.#select(version))
  }

  async #refresh(): Promise<void> {
    const open = this.#open
    const list = await open?.handle.document.versions.list()
    if (list === undefined || open !== this.#open) return
    this.#list = list
    if (this.#selectedId !== null && !list.some(({ id }) => id === this.#selectedId)) await this.#select(list.at(-1))
  }

  async #select(version: DocumentVersion | undefined): Promise<void> {
    if (version === undefined || this.#list === null) return
    this.#selectedId = version.id
    this.#isNaming = false
    this.#host.requestUpdate()
    const before = this.#list[this.#list.indexOf(version) - 1]
    const [doc, previous = null] = await Promise.all([
      this.#versions.read(version.id),
      before && this.#versions.read(before.id),
    ])
    if (this.#selectedId === version.id) this.shown = { doc, previous }
  }

  async #undo(run: (versions: VersionHistory) => Promise<DocumentVersion>, text: string): Promise<void> {
    if (this.#isBusy) return
    this.#isBusy = true
    await this.#attempt(async () => {
      const versions = this.#versions
      const { id } = await run(versions)
      this.close()
      this.#restored = { versions, id, text }
      this.#nextFocus = '.restored .undo'
    })
    this.#isBusy = false
  }

  async #attempt(run: () => Promise<unknown>): Promise<void> {
    this.#error = await run().then(
      () => null,
      error => error,
    )
    this.#host.requestUpdate()
  }
}

type AuthorsOf = (version: DocumentVersion) => readonly Author[]

function timeOf({ savedMs }: DocumentVersion, t: Translator): string {
  const date = new Date(savedMs)
  const isToday = date.toDateString() === new Date().toDateString()
  return date.toLocaleString(t.language, { timeStyle: 'short', ...(!isToday && { dateStyle: 'medium' }) })
}

const hasDeletion = ({ kind, deletedLength }: DocumentVersion): boolean =>
  kind === 'deletion' || deletedLength >= notableDeletionLength

function describe(version: DocumentVersion, authors: readonly Author[], t: Translator): string {
  const cause = causeOf(version, authors, t)
  return hasDeletion(version) && ['edit', 'merge'].includes(version.kind)
    ? `${cause} · ${t('Text was deleted')}`
    : cause
}

function causeOf({ name, kind }: DocumentVersion, authors: readonly Author[], t: Translator): string {
  if (name !== '') return `★ ${name}`
  if (kind === 'deletion') return t('Text was deleted')
  if (kind === 'restore') return t('Restored from history')
  const names = listNames(
    authors.map(author => author.name),
    t,
  )
  if (kind === 'merge')
    return names === '' ? t('Offline edits were merged') : t('Edits by {names} were merged', { names })
  return names === '' ? t('Edited') : t('Edited by {names}', { names })
}
