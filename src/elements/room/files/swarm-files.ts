// The <swarm-files> element.

import { css, html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { Translator } from '../../../locales/translator.ts'
import { offersMax } from '../../../services/files/messages.ts'
import { fileBytesMax } from '../../../services/files/pieces.ts'
import { FileError, type RoomFile } from '../../../services/files/room-files.ts'
import type { RoomWithServices } from '../../../services/join-room.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { downloadFile } from '../../shared/download-file.ts'
import { formatBytes } from '../../shared/format-bytes.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { JoinedRoomController } from '../joined-room-controller.ts'
import { AutomaticDownloads } from './automatic-downloads.ts'
import { ForgerNames } from './forger-names.ts'

const filesStyles = css`
  .card {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    padding: var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-surface);
  }
  .card.dropping { outline: 3px dashed var(--accent); outline-offset: -6px; }
  h3 { font-size: var(--text); font-weight: 700; }
  li { display: grid; gap: var(--space-1) var(--space-3); padding-block: var(--space-3); border-block-start: 1px solid var(--line); }
  li:last-child { padding-block-end: 0; }
  .name { font-weight: 600; overflow-wrap: anywhere; }
  .size { color: var(--quiet); font-size: var(--small); font-variant-numeric: tabular-nums; }
  progress { inline-size: 100%; accent-color: var(--accent); }
  .choose, .actions { display: flex; flex-wrap: wrap; gap: var(--space-2); }
  [role='alert'] { overflow-wrap: anywhere; }
  [role='status']:empty { display: none; }
  @container (min-width: 32rem) {
    li { grid-template-columns: minmax(0, 1fr) auto; align-items: center; }
    .actions { grid-column: 2; grid-row: 1 / span 2; }
    progress, .warning { grid-column: 1 / -1; }
  }
`

/**
 * Shares dropped files with a room. Members pass on the pieces they already have.
 *
 * @tag swarm-files
 * @csspart button
 * @csspart card
 * @csspart file
 */
export class SwarmFiles extends LitElement {
  static override readonly styles = [baseStyles, filesStyles]
  static override readonly properties = {
    joinedRoom: { attribute: false },
    files: { state: true },
    message: { state: true },
    readingCount: { state: true },
    problems: { state: true },
    isDropping: { state: true },
  }

  /** The room whose files are shown. Defaults to the room of a `<swarm-room>` in the same document or shadow root. */
  declare joinedRoom: RoomWithServices | null
  declare private files: readonly RoomFile[]
  declare private message: string
  declare private readingCount: number
  /** At most one per chosen file. They are cleared when the user chooses files again. */
  declare private problems: readonly ((t: Translator) => string)[]
  declare private isDropping: boolean
  readonly #language = new LocalizeController(this)
  readonly #automaticDownloads = new AutomaticDownloads()
  readonly #forgerNames = new ForgerNames()
  /** Aborts reading the chosen files, which were meant only for the room that was joined at the time. */
  #reading = new AbortController()
  #stopWatching = () => {}

  constructor() {
    super()
    this.joinedRoom = null
    this.files = []
    this.message = ''
    this.readingCount = 0
    this.problems = []
    this.isDropping = false
    new JoinedRoomController(this, 'joinedRoom')
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#stopWatching()
  }

  protected override willUpdate(changes: PropertyValues<this>): void {
    if (!changes.has('joinedRoom')) return
    this.#stopWatching()
    this.#cancelReading()
    this.problems = []
    const room = this.joinedRoom
    const stops = room && [
      room.files.subscribe(files => this.#show(files, room)),
      room.on('peer-leave', peer => this.#forgerNames.recordDeparture(peer)),
      ...(['peer-join', 'peer-leave'] as const).map(name => room.on(name, () => this.requestUpdate())),
    ]
    this.#stopWatching = () => {
      for (const stop of stops ?? []) stop()
    }
  }

  #show(files: readonly RoomFile[], room: RoomWithServices): void {
    this.#forgerNames.update(files, room.peers)
    for (const file of files) {
      const { name, status } = file
      const before = this.files.find(({ id }) => id === file.id)
      if (status === 'downloading' && before === undefined) this.#automaticDownloads.countResumed(file)
      if (status === 'complete' && before?.status === 'downloading')
        this.message = this.#language.t('{name} is complete.', { name })
    }
    this.files = files
    const focused = this.shadowRoot!.activeElement
    void this.updateComplete.then(() => {
      if (focused?.isConnected === false) this.renderRoot.querySelector('button')?.focus() // the focused file was removed
    })
    for (const file of files)
      if (file.status === 'offered' && this.#automaticDownloads.begin(file)) this.#download(file.id)
  }

  protected override render(): TemplateResult | typeof nothing {
    if (this.joinedRoom === null) return nothing
    const { t } = this.#language
    return html`<section
      class=${this.isDropping ? 'card dropping' : 'card'} part="card" aria-labelledby="title"
      @dragover=${this.#dragOver} @dragleave=${this.#dragLeave} @drop=${this.#drop}
    >
      <h3 id="title">${t('Files')}</h3>
      <p>${t('Drop files here for everybody in the room. You can leave as soon as one other person has them.')}</p>
      <input type="file" multiple hidden @change=${this.#choose} />
      <div class="choose">
        <button type="button" class="primary" part="button" @click=${this.#openChooser}>${t('Choose files')}</button>
        ${this.readingCount > 0 ? html`<button type="button" part="button" @click=${this.#cancel}>${t('Cancel')}</button>` : nothing}
      </div>
      <p role="status">${this.message}</p>
      ${this.problems.map(problem => html`<p class="warning" role="alert">${problem(t)}</p>`)}
      ${
        this.files.length === 0
          ? html`<p class="quiet">${t('Nobody has shared a file yet.')}</p>`
          : html`<ul>${repeat(
              this.files,
              ({ id }) => id,
              file => this.#renderFile(file),
            )}</ul>`
      }
    </section>`
  }

  #renderFile(file: RoomFile): TemplateResult {
    const { t, code } = this.#language
    const { id, name, size, bytes, status, forgers } = file
    const nameOf = (peer: (typeof forgers)[number]) => this.#forgerNames.nameOf(peer) || t('a guest')
    return html`<li part="file">
      <span class="name">${name}</span>
      <span class="size">${status === 'downloading' ? `${formatBytes(bytes, code)} / ` : ''}${formatBytes(size, code)} · ${this.#copiesText(file)}</span>
      ${
        status === 'downloading'
          ? html`<progress max=${size} .value=${bytes} aria-label=${t('Progress of {name}', { name })}></progress>`
          : nothing
      }
      <span class="actions">
        ${status === 'complete' ? this.#renderAction(t('Save'), name, () => this.#save(file)) : nothing}
        ${
          status === 'offered'
            ? this.#renderAction(t('Download'), name, () => this.#download(id))
            : this.#renderAction(status === 'complete' ? t('Remove') : t('Cancel'), name, () => this.#remove(id))
        }
      </span>
      ${
        forgers.length === 0
          ? nothing
          : html`<p class="warning">${t('Forged parts were rejected. They came from {names}.', { names: new Intl.ListFormat(code).format(forgers.map(nameOf)) })}</p>`
      }
    </li>`
  }

  /** Tells the person sharing a file whether it is safe to leave. */
  #copiesText({ status, copies }: RoomFile): string {
    const { t } = this.#language
    const memberCount = this.joinedRoom!.peers.size + 1
    if (copies === 0) return t('nobody here has all of it')
    if (copies === 1 && status === 'complete') return t('only you have it')
    return copies === memberCount
      ? t('everybody has it')
      : t('{count} of {memberCount} people have it', { count: copies, memberCount })
  }

  #renderAction(text: string, fileName: string, run: () => void): TemplateResult {
    return html`<button type="button" part="button" aria-label="${text}: ${fileName}" @click=${run}>${text}</button>`
  }

  /** Errors are ignored: a download ends early only if it was removed or the page left the room. */
  #download(id: string): void {
    this.joinedRoom?.files.download(id).catch(() => {})
  }

  /** Other members may still offer the file, so it is excluded from automatic downloads. */
  async #remove(id: string): Promise<void> {
    this.#automaticDownloads.exclude(id)
    this.message = ''
    await this.joinedRoom?.files.remove(id)
  }

  async #save({ id, name }: RoomFile): Promise<void> {
    downloadFile(name, await this.joinedRoom!.files.download(id))
  }

  readonly #openChooser = (): void => {
    this.renderRoot.querySelector('input')!.click()
  }

  readonly #choose = ({ target }: Event): void => {
    const input = target as HTMLInputElement
    void this.#share([...(input.files ?? [])])
    input.value = '' // so that the same file can be chosen again
  }

  readonly #dragOver = (event: DragEvent): void => {
    if (!event.dataTransfer?.types.includes('Files')) return
    event.preventDefault() // otherwise the browser would open the file
    this.isDropping = true
  }

  readonly #dragLeave = (): void => {
    this.isDropping = false
  }

  readonly #drop = (event: DragEvent): void => {
    event.preventDefault()
    this.isDropping = false
    void this.#share([...(event.dataTransfer?.files ?? [])])
  }

  readonly #cancel = (): void => {
    this.#cancelReading()
    this.renderRoot.querySelector('button')!.focus()
  }

  #cancelReading(): void {
    this.#reading.abort()
    this.#reading = new AbortController()
    this.readingCount = 0
    this.message = ''
  }

  async #share(files: readonly File[]): Promise<void> {
    const [room, { signal }] = [this.joinedRoom, this.#reading]
    if (room === null) return
    this.problems = []
    this.readingCount += files.length
    for (const file of files) {
      await this.#shareFile(room, file, signal)
      if (signal.aborted) return
      this.readingCount--
      this.message = ''
    }
  }

  async #shareFile(room: RoomWithServices, file: File, signal: AbortSignal): Promise<void> {
    const { t, code } = this.#language
    const percent = new Intl.NumberFormat(code, { style: 'percent' })
    const progress = ({ bytes, size }: { bytes: number; size: number }) => {
      this.message = t('Reading {name}: {percent}', {
        name: file.name,
        percent: percent.format(size === 0 ? 1 : bytes / size),
      })
    }
    const unreadable = (id: string) => {
      this.#automaticDownloads.exclude(id)
      this.problems = [
        ...this.problems,
        t => t('You no longer share {name}: it was changed, moved or deleted. Choose it again.', { name: file.name }),
      ]
    }
    try {
      await room.files.share(file, { signal, onProgress: progress, onUnreadable: unreadable })
    } catch (error) {
      const problem = (t: Translator) =>
        error instanceof RangeError
          ? t('{name} is too large. A file can have up to {sizeMax}.', {
              name: file.name,
              sizeMax: formatBytes(fileBytesMax, this.#language.code),
            })
          : error instanceof FileError
            ? t('You can share up to {countMax} files. Remove one before you add {name}.', {
                countMax: offersMax,
                name: file.name,
              })
            : t('{name} could not be read. Choose it again.', { name: file.name })
      if (!signal.aborted) this.problems = [...this.problems, problem]
    }
  }
}
