// The Notes app: a list of notes next to a <swarm-editor> or a <swarm-board>. A note that syncs in the background is simply one
// more of those elements, hidden, so it also keeps its caret and its undo history.

import { html, LitElement, nothing, type TemplateResult } from 'lit'
import { guard } from 'lit/directives/guard.js'
import { live } from 'lit/directives/live.js'
import { literal, html as staticHtml } from 'lit/static-html.js'
import { displayNameLengthMax, sanitizeDisplayName } from '../../src/elements/documents/collaborators.ts'
import type { SwarmEditor } from '../../src/elements/documents/editor/swarm-editor.ts'
import type { DocumentEventMap } from '../../src/elements/documents/events.ts'
import { loadElement } from '../../src/elements/element-loaders.ts'
import { animalsIn } from '../../src/elements/shared/animal-names.ts'
import { baseStyles } from '../../src/elements/shared/base-styles.ts'
import { downloadFile } from '../../src/elements/shared/download-file.ts'
import { LocalizeController } from '../../src/elements/shared/localize-controller.ts'
import { bool, enumOf, record } from '../../src/engine/core/schema.ts'
import { msg } from '../../src/engine/core/text.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { linkFields, RoomLinkError } from '../../src/network/room/link.ts'
import { authorIn, chosenName, onProfileChange, rename } from '../../src/services/page/person.ts'
import { load, loadText, save, saveText } from '../../src/services/page/web-storage.ts'
import { memoryStorage } from '../../src/storage/memory.ts'
import { openStorage } from '../../src/storage/open-storage.ts'
import { StorageError } from '../../src/storage/storage.ts'
import { type OfflineStatus, watchOfflineStatus } from '../offline/offline-status.ts'
import { replacePageUrl } from '../shared/page-url.ts'
import { canEdit, type NoteAccess, type NoteKind, parseNoteLink, permitOf } from './access.ts'
import { displayedTitle, fieldsOf, fileNameOf, markdownOf, titleLengthMax } from './content.ts'
import { copyEarlierDocuments, followEarlierLink } from './earlier-documents.ts'
import type { ImportError, Job } from './files.ts'
import { type Note, NoteLibrary, storageKeyOf } from './library.ts'
import { renderNoteList, renderTrash } from './note-list.ts'
import { OpenNotes } from './open-notes.ts'
import { NoteSearch } from './search.ts'
import { publicServersText, ShareDialog } from './share-dialog.ts'
import { notesStyles } from './styles.ts'

const preferencesKey = 'tabswarm notes view'
const namePromptKey = 'tabswarm notes name prompt'
const preferences = record({ view: enumOf('write', 'split', 'read'), authors: bool })

const tags = { text: literal`swarm-editor`, board: literal`swarm-board` }

const offlineMessages = {
  preparing: msg('Preparing for offline use…'),
  ready: msg('Available offline.'),
  unavailable: msg('This page uses plain HTTP, so it cannot reopen offline.'),
  failed: msg('This page could not be saved for offline use.'),
}

/** Shown above the note until it is closed or replaced. */
interface Notice {
  readonly text: string
  readonly isError?: boolean
  readonly action?: { readonly label: string; readonly run: () => void }
}

export class NotesApp extends LitElement {
  static override readonly styles = [baseStyles, notesStyles]
  static override readonly properties = {
    query: { state: true },
    notice: { state: true },
    isPersisted: { state: true },
    offline: { state: true },
  }

  declare private query: string
  declare private notice: Notice | null
  /** Whether the browser has promised not to evict this site's data. */
  declare private isPersisted: boolean
  declare private offline: OfflineStatus
  readonly #language = new LocalizeController(this, 'site')
  readonly #shareDialog = new ShareDialog(this)
  #library!: NoteLibrary
  #open!: OpenNotes
  #search!: NoteSearch
  #isStarted = false
  #statusTimer: ReturnType<typeof setTimeout> | undefined
  #hasAskedToPersist = false
  /** Every note that has had an element. Each keeps its place, because moving an element would close its document. */
  readonly #mountedIds = new Set<string>()
  /** The prompts that the user has closed, for browsers that block storage. */
  readonly #dismissed = new Set<string>()
  #preferences = load('localStorage', preferencesKey, preferences) ?? { view: 'write', authors: true }
  /** The note that gets the focus as soon as it is open. */
  #idToFocus: string | null = null

  constructor() {
    super()
    this.query = ''
    this.notice = null
    this.isPersisted = false
    watchOfflineStatus(status => (this.offline = status))
  }

  protected override async firstUpdated(): Promise<void> {
    const [storage] = await Promise.all([openStorage().catch(() => memoryStorage()), this.#language.loaded])
    const library = new NoteLibrary(storage)
    this.#library = library
    this.#open = new OpenNotes(library, () => void this.#askToPersist())
    this.#search = new NoteSearch(library, () => this.requestUpdate())
    await library.refresh()
    await this.#attempt(() => copyEarlierDocuments(library))
    if (library.loadError !== null)
      this.notice = {
        text: this.#t('Some notes could not be read, and were left untouched. {reason}', {
          reason: library.loadError.message,
        }),
        isError: true,
      }
    await this.#followUrl()
    this.#isStarted = true
    this.requestUpdate()

    library.subscribe(() => {
      // It may have been deleted here or in another tab.
      if (this.#open.currentId !== null && this.#current === undefined) void this.#showLatest()
      this.requestUpdate()
    })
    addEventListener('hashchange', () => {
      if (this.notice?.isError) this.notice = null
      void this.#followUrl()
    })
    // A frozen page misses the other tabs' messages.
    addEventListener('pageshow', ({ persisted }) => persisted && void library.refresh())
    addEventListener('beforeunload', event => this.#open.hasUnsavedEdits && event.preventDefault())
    addEventListener('keydown', event => {
      if (event.key !== 'p' || !(event.ctrlKey || event.metaKey) || event.altKey || event.defaultPrevented) return
      event.preventDefault()
      this.#print()
    })
    addEventListener('site-search', event => {
      event.preventDefault()
      const sidebar = this.renderRoot.querySelector<HTMLElement>('#sidebar')!
      if (sidebar.clientWidth === 0) sidebar.showPopover()
      sidebar.querySelector('input')!.select()
    })
    onProfileChange(() => this.requestUpdate())
    setInterval(() => this.requestUpdate(), 60_000) // The list says how long ago each note was edited.
    this.isPersisted = (await navigator.storage?.persisted().catch(() => false)) ?? false
    await this.#attempt(() => library.purgeExpired())
  }

  get #t(): Translator {
    return this.#language.t
  }

  get #notes(): Note[] {
    return this.#library.notes.filter(({ deletedMs }) => deletedMs === null)
  }

  get #current(): Note | undefined {
    const note = this.#library.get(this.#open.currentId ?? '')
    return note?.deletedMs === null ? note : undefined
  }

  get #currentElement(): HTMLElement | null {
    return this.renderRoot.querySelector('.note:not([hidden])')
  }

  protected override updated(): void {
    const note = this.#isStarted ? this.#current : undefined
    if (note === undefined) return
    document.title = `${displayedTitle(note, this.#t)} · Tabswarm`
    if (this.#idToFocus !== note.id || this.#open.docOf(note.id) === undefined) return
    this.#idToFocus = null
    const element = this.#currentElement!
    const emptyTitleField = note.title === '' ? element.querySelector('input') : null
    ;(emptyTitleField ?? element).focus()
  }

  protected override render(): TemplateResult | typeof nothing {
    if (!this.#isStarted) return nothing
    const t = this.#t
    const current = this.#current
    const wanted = this.#open.wantedIds
    for (const id of wanted) this.#mountedIds.add(id)
    return html`${this.#renderSidebar(t)}
      <main>
        <h1 class="unseen">${t('Notes')}</h1>
        ${this.#renderNotice(t)}
        ${[...this.#mountedIds].map(id => (wanted.has(id) ? this.#renderNote(this.#library.get(id)!, t) : nothing))}
      </main>
      ${current && this.#shareDialog.render({ note: current, notes: this.#notes, setAccess: access => this.#setAccess(current, access), t })}`
  }

  /** On a phone, this is a drawer. */
  #renderSidebar(t: Translator): TemplateResult {
    const { matches, isComplete } = this.#search.find(this.query, this.#notes, t)
    const trashActions = {
      restore: (note: Note) => this.#undelete(note),
      purge: (note: Note) => this.#purge(note),
    }
    const openFirstMatch = (event: SubmitEvent) => {
      event.preventDefault()
      if (matches[0] !== undefined) this.#navigate(matches[0].note.id)
    }
    return html`<nav id="sidebar" popover aria-label=${t('Your notes')}>
      <div class="row">
        <button type="button" class="primary" @click=${() => this.#create('text')}>${t('New note')}</button>
        <button type="button" @click=${() => this.#create('board')}>${t('New board')}</button>
      </div>
      <form role="search" @submit=${openFirstMatch}>
        <input type="search" aria-label=${t('Search your notes')} placeholder=${t('Search your notes')} .value=${this.query}
          @input=${({ target }: Event) => (this.query = (target as HTMLInputElement).value)} />
      </form>
      <div class="list" @click=${({ target }: Event) => (target as Element).closest('a[aria-current]') && this.#show(this.#current!)}>
        ${renderNoteList(matches, this.#open, t)}
        <p class="quiet" role="status">${!isComplete ? t('Searching…') : matches.length === 0 ? t('No notes match.') : nothing}</p>
        ${renderTrash(
          this.#library.notes.filter(({ deletedMs }) => deletedMs !== null),
          trashActions,
          t,
        )}
      </div>
      <footer>
        <p class="quiet">${t(offlineMessages[this.offline.state])}
          ${this.offline.install && html`<button type="button" class="link" @click=${this.offline.install}>${t('Install')}</button>`}</p>
        <p class="quiet">${this.isPersisted ? t('Notes are stored in this browser.') : t('Notes are stored in this browser, which may clear them. Keep a backup.')}</p>
        <p>
          <button type="button" class="link" @click=${() => this.renderRoot.querySelector<HTMLElement>('[type=file]')!.click()}>${t('Import or restore')}</button> ·
          <button type="button" class="link" @click=${() => this.#backUp()}>${t('Back up all')}</button>
        </p>
        <input type="file" hidden multiple accept=".md,.markdown,.txt,.zip" @change=${({ target }: Event) => this.#import(target as HTMLInputElement)} />
      </footer>
    </nav>`
  }

  #renderNotice(t: Translator): TemplateResult {
    const { notice } = this
    return html`<div class="notice ${notice?.isError ? 'bad' : ''}" ?hidden=${notice === null}>
        <p role=${notice?.isError ? 'alert' : 'status'}>${notice?.text}</p>
        ${notice?.action && html`<button type="button" class="action" @click=${notice.action.run}>${notice.action.label}</button>`}
        <button type="button" @click=${() => (this.notice = null)}>${t('Close')}</button>
      </div>
      ${this.#current && this.#renderSharingPrompt(this.#current, t)}`
  }

  /** The most urgent thing that a shared note needs from the user, if any. */
  #renderSharingPrompt({ id, access }: Note, t: Translator): TemplateResult | typeof nothing {
    if (access === null) return nothing
    if (access.publicServers === 'ask') {
      const allow = () =>
        this.#attempt(() => this.#library.change(id, { access: { ...access, publicServers: 'allowed' } }))
      return html`<div class="notice"><p>${publicServersText(t)}</p>
        <button type="button" class="primary" @click=${allow}>${t('Use public servers')}</button></div>`
    }
    const doc = this.#open.docOf(id)
    if (!doc?.store.clients.size) return nothing
    const closeButton = (key: string, value: string) => {
      const close = () => {
        this.#dismissed.add(key + value)
        saveText('localStorage', key, value)
        this.requestUpdate()
      }
      return html`<button type="button" @click=${close}>${t('Close')}</button>`
    }
    const isDismissed = (key: string, value: string) =>
      this.#dismissed.has(key + value) || loadText('localStorage', key) === value
    const leaver = fieldsOf(doc).get(`left ${access.room}`)
    if (typeof leaver === 'string' && !isDismissed(`tabswarm notes left ${id}`, leaver))
      return html`<div class="notice bad">
        <p role="alert">${t('{name} has stopped using this link, and no longer gets your edits. If the note continues under a new link, ask for it.', { name: sanitizeDisplayName(leaver) })}</p>
        ${closeButton(`tabswarm notes left ${id}`, leaver)}</div>`
    if (chosenName() !== '' || !canEdit(access) || isDismissed(namePromptKey, 'closed')) return nothing
    const submit = (event: SubmitEvent) => {
      event.preventDefault()
      rename({ tabIndex: 0 }, sanitizeDisplayName(`${new FormData(event.target as HTMLFormElement).get('name')}`))
      this.#currentElement?.focus()
    }
    return html`<form class="notice" @submit=${submit}>
      <p>${t('Others see you as {name}.', { name: authorIn(animalsIn(t)).name })}</p>
      <input name="name" required aria-label=${t('Your name')} placeholder=${t('Your name')} maxlength=${displayNameLengthMax} autocomplete="nickname" />
      <button class="primary">${t('Save')}</button>${closeButton(namePromptKey, 'closed')}</form>`
  }

  #renderNote(note: Note, t: Translator): TemplateResult {
    const { id, kind, access } = note
    if (kind === 'board') void loadElement('swarm-board')
    const isCurrent = id === this.#open.currentId
    const onOpened = ({ detail }: DocumentEventMap['swarm-document-opened']) => {
      this.#open.handleOpened(note, detail.document)
      this.requestUpdate()
    }
    return staticHtml`<${tags[kind]} class="note" role="group" aria-label=${displayedTitle(note, t)} loading="eager" ?hidden=${!isCurrent}
      storage-key=${storageKeyOf(id)} document=${access?.document ?? storageKeyOf(id)}
      room=${access?.room ?? ''} .roomKey=${access?.roomKey ?? ''} password=${access?.password ?? ''} owner=${access?.owner ?? ''} .permit=${guard([access], () => access && permitOf(access))}
      meet=${access?.publicServers === 'allowed' ? 'anywhere' : ''} ?expect-content=${Boolean(access?.owner)}
      view=${guard([canEdit(access)], () => this.#firstViewOf(note))} .authors=${this.#preferences.authors}
      @swarm-document-opened=${onOpened} @swarm-document-closed=${() => this.#open.handleClosed(id)} @swarm-document-status=${this.#handleStatus} @swarm-editor-view=${this.#savePreferences}>
      ${isCurrent ? this.#renderNoteControls(note, t) : nothing}
    </${tags[kind]}>`
  }

  #renderNoteControls(note: Note, t: Translator): TemplateResult {
    const doc = this.#open.docOf(note.id)
    const boardTitle = note.kind === 'board' && doc !== undefined ? fieldsOf(doc).get('title') : ''
    const item = (label: string, run: () => unknown) =>
      html`<button type="button" popovertarget="actions" popovertargetaction="hide" @click=${run}>${label}</button>`
    return html`<div slot="title" class="title">
        <button type="button" class="icon drawer" popovertarget="sidebar" aria-label=${t('Your notes')}>
          <svg viewBox="0 0 16 16" aria-hidden="true"><rect x="1.5" y="2.5" width="13" height="11" rx="2" /><path d="M6 2.5v11" /></svg>
          <span>${t('Notes')}</span>
        </button>
        ${
          note.kind === 'board' &&
          doc !== undefined &&
          (note.access === null || doc.store.clients.size > 0 || note.access.owner === '')
            ? html`<input aria-label=${t('Title of the board')} placeholder=${t('Untitled board')} maxlength=${titleLengthMax} ?readonly=${!canEdit(note.access)}
              .value=${live(typeof boardTitle === 'string' ? boardTitle : '')} @input=${({ target }: Event) => fieldsOf(doc).set('title', (target as HTMLInputElement).value)} />`
            : nothing
        }
      </div>
      <div slot="actions" class="row">
        <button type="button" class="primary" aria-haspopup="dialog" @click=${() => this.#shareDialog.open()}>${t('Share')}</button>
        <button type="button" class="icon more" popovertarget="actions" aria-label=${t('More actions')}>
          <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M3 8h.01M8 8h.01M13 8h.01" /></svg>
        </button>
        <div id="actions" popover>
          ${doc && item(t('Download Markdown'), () => downloadFile(`${fileNameOf(displayedTitle(note, t))}.md`, new Blob([markdownOf(note.kind, doc, t)], { type: 'text/markdown' })))}
          ${doc && note.kind === 'text' ? item(t('Make a private copy'), () => this.#duplicate(markdownOf('text', doc, t))) : nothing}
          ${doc && item(t('Print'), () => this.#print())}
          ${item(note.access === null ? t('Delete') : t('Delete from this device'), () => this.#delete(note))}
        </div>
      </div>`
  }

  /** The browser's own command would not wait for code and math to be rendered. */
  #print(): void {
    if (this.#current?.kind === 'text') void (this.#currentElement as SwarmEditor).print()
    else print()
  }

  #firstViewOf({ access, title }: Note): SwarmEditor['view'] {
    const { view } = this.#preferences
    if (!canEdit(access)) return 'read'
    return view === 'read' && title === '' ? 'write' : view
  }

  /** The list says which notes have unsent edits. Every keystroke changes the status, so this waits for a pause. */
  readonly #handleStatus = (): void => {
    clearTimeout(this.#statusTimer)
    this.#statusTimer = setTimeout(() => this.requestUpdate(), 500)
  }

  readonly #savePreferences = ({ target }: Event): void => {
    const { view, authors } = target as SwarmEditor
    this.#preferences = { view: canEdit(this.#current!.access) ? view : this.#preferences.view, authors }
    save('localStorage', preferencesKey, this.#preferences)
    this.requestUpdate()
  }

  /** The URL holds either a link from the Share dialog, or the ID of a note on this device. */
  async #followUrl(): Promise<void> {
    const library = this.#library
    const id = linkFields(location.href).get('note')
    const linked = await this.#attempt(async () => {
      const link = parseNoteLink(location.href)
      if (link === null) return undefined
      await library.refresh()
      await followEarlierLink(library, link.access, link.site)
      return await library.follow(link.kind, link.access)
    })
    const note = linked ?? this.#notes.find(one => one.id === id)
    if (note !== undefined) return this.#show(note)
    if (id !== null && !library.isTaken(id))
      this.notice = {
        text: this.#t(
          'That note is not on this device. To open someone else’s note, ask them for a link from its Share dialog.',
        ),
        isError: true,
      }
    await this.#showLatest()
  }

  async #showLatest(): Promise<void> {
    this.#open.currentId = null
    const [latest] = this.#notes.sort((one, other) => other.openedMs - one.openedMs)
    this.#show(latest ?? (await this.#library.create('text')))
  }

  #navigate(id: string): void {
    if (id !== this.#open.currentId) history.pushState(null, '', `#note=${id}`)
    this.#show(this.#library.get(id)!)
  }

  /** A link's secrets leave the address bar once they are saved, so that copying the address never grants access by accident. */
  #show({ id, access }: Note): void {
    if (this.#library.isSaved(id) || access === null) replacePageUrl(`#note=${id}`)
    if (id !== this.#open.currentId) this.#shareDialog.close()
    this.#open.currentId = this.#idToFocus = id
    this.renderRoot.querySelector<HTMLElement>('#sidebar:popover-open')?.hidePopover()
    void this.#library.summarize(id, { openedMs: Date.now() })
    this.requestUpdate()
  }

  async #create(kind: NoteKind): Promise<void> {
    const current = this.#current
    const isBlank = current?.kind === kind && this.#open.isBlank(current)
    this.query = ''
    this.#navigate((isBlank ? current : await this.#library.create(kind)).id)
  }

  async #duplicate(markdown: string): Promise<void> {
    await this.#attempt(async () => {
      const { addMarkdown } = await import('./files.ts')
      this.#navigate(await addMarkdown(this.#library, markdown))
    })
  }

  async #delete(note: Note): Promise<void> {
    const t = this.#t
    const title = displayedTitle(note, t)
    const text =
      note.access === null
        ? t('“{title}” was deleted.', { title })
        : t('“{title}” was deleted from this device. Others keep their copies.', { title })
    this.notice = await this.#library.change(note.id, { deletedMs: Date.now() }).then(
      () => ({ text, action: { label: t('Undo'), run: () => void this.#undelete(note) } }),
      // Even marking a note as deleted needs space, and deleting one may be how the user frees some.
      error => ({
        text: errorText(error, t),
        isError: true,
        action: { label: t('Delete permanently'), run: () => void this.#purge(note) },
      }),
    )
  }

  async #purge(note: Note): Promise<void> {
    const t = this.#t
    if (!confirm(t('Delete “{title}” and its history permanently?', { title: displayedTitle(note, t) }))) return
    this.notice = null
    await this.#attempt(() => this.#library.purge(note.id))
  }

  async #undelete({ id }: Note): Promise<void> {
    this.notice = null
    await this.#attempt(async () => {
      await this.#library.change(id, { deletedMs: null })
      this.#navigate(id)
    })
  }

  async #setAccess({ id, kind }: Note, access: NoteAccess | null): Promise<string | null> {
    const doc = this.#open.docOf(id)
    const before = this.#library.get(id)!.access
    const leftKey = `left ${before?.room}`
    // The old room's members receive this last edit when the document closes.
    if (before !== null && doc !== undefined) fieldsOf(doc).set(leftKey, authorIn(animalsIn(this.#t)).name)
    // Other devices take a document without any edit for one that has not arrived yet.
    else if (doc?.store.clients.size === 0) fieldsOf(doc).set('kind', kind)
    try {
      await this.#library.change(id, { access })
      return null
    } catch (error) {
      if (doc !== undefined) fieldsOf(doc).delete(leftKey)
      return errorText(error, this.#t)
    }
  }

  async #backUp(): Promise<void> {
    const t = this.#t
    await this.#runJob(async job => {
      const { backUp } = await import('./files.ts')
      const { file, count, damaged } = await backUp(job, t)
      downloadFile(`notes-${new Date().toLocaleDateString('sv')}.zip`, file) // Swedish dates are ISO dates in local time.
      const sentences = [
        t(
          '{count, plural, one {Backed up # note.} other {Backed up # notes.}} The file also contains history and links, so keep it private.',
          { count },
        ),
        ...damaged.map(note => t('Part of “{title}” is damaged and was left out.', { title: displayedTitle(note, t) })),
        ...(this.#library.loadError === null
          ? []
          : [
              t('Some notes could not be read, and were left untouched. {reason}', {
                reason: this.#library.loadError.message,
              }),
            ]),
      ]
      return { text: sentences.join(' '), isError: sentences.length > 1 }
    })
  }

  async #import(input: HTMLInputElement): Promise<void> {
    const t = this.#t
    const files = [...input.files!]
    input.value = '' // Choosing the same file again counts as a change.
    await this.#runJob(async job => {
      const { importFile } = await import('./files.ts')
      const countBefore = this.#library.notes.length
      const problems: string[] = []
      let [presentCount, copyCount] = [0, 0]
      for (const file of files) {
        try {
          const imported = await importFile(file, job)
          presentCount += imported.presentCount
          copyCount += imported.copyCount
          if (imported.added[0] !== undefined && file === files.at(-1)) this.#navigate(imported.added[0])
        } catch (error) {
          job.signal.throwIfAborted()
          problems.push(`${file.name}: ${errorText(error, t)}`)
        }
      }
      const count = this.#library.notes.length - countBefore
      const sentences = [
        ...problems,
        t('{count, plural, =0 {No notes were added.} one {Added # note.} other {Added # notes.}}', { count }),
        presentCount > 0 &&
          t('{count, plural, one {# note was already here.} other {# notes were already here.}}', {
            count: presentCount,
          }),
        copyCount > 0 &&
          t(
            '{count, plural, one {# note differs from the one here, so it was added as a private copy.} other {# notes differ from the ones here, so they were added as private copies.}}',
            { count: copyCount },
          ),
      ]
      return { text: sentences.filter(Boolean).join(' '), isError: problems.length > 0 }
    })
  }

  async #runJob(run: (job: Job) => Promise<Notice>): Promise<void> {
    const t = this.#t
    const canceled = new AbortController()
    const action = { label: t('Cancel'), run: () => canceled.abort() }
    this.renderRoot.querySelector<HTMLElement>('#sidebar:popover-open')?.hidePopover()
    this.query = ''
    this.notice = await run({
      library: this.#library,
      openDocOf: id => this.#open.docOf(id),
      signal: canceled.signal,
      onProgress: (done, total) =>
        (this.notice = { text: t('Working on note {number} of {total}…', { number: done + 1, total }), action }),
    }).catch(error =>
      canceled.signal.aborted ? { text: t('Canceled.') } : { text: errorText(error, t), isError: true },
    )
  }

  /** Firefox asks the user, so this waits until there is something to keep. */
  async #askToPersist(): Promise<void> {
    if (this.#hasAskedToPersist || this.isPersisted) return
    this.#hasAskedToPersist = true
    this.isPersisted = (await navigator.storage?.persist().catch(() => false)) ?? false
  }

  async #attempt<Result>(run: () => Promise<Result>): Promise<Result | undefined> {
    try {
      return await run()
    } catch (error) {
      this.notice = { text: errorText(error, this.#t), isError: true }
      return undefined
    }
  }
}

function errorText(error: unknown, t: Translator): string {
  if (error instanceof RoomLinkError)
    return t('This link is incomplete or damaged. Ask for it again, and copy all of it.')
  if (error instanceof StorageError && error.code === 'full')
    return t('There is no storage space left. Your notes are unchanged. Free some space and try again.')
  const { name, message, reason } = error as ImportError
  if (name !== 'ImportError') return t('Something went wrong: {reason}', { reason: message })
  if (reason === 'notText') return t('This is neither a Markdown file in UTF-8 nor a backup.')
  if (reason === 'tooLarge') return t('This file is larger than 16 MB.')
  return reason === 'newer'
    ? t('A newer version of Notes made this backup. Reload the page to update.')
    : t('This file is damaged, or is not a backup of Notes.')
}
