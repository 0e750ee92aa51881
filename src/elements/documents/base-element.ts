// Base class of elements that show a shared document: attributes, status, collaborators, toolbar and panels.

import { html, LitElement, nothing, type PropertyDeclarations, type TemplateResult } from 'lit'
import type { UndoManager } from 'yjs'
import { randomId } from '../../network/base/identity/random-id.ts'
import type { WritePermit } from '../../services/documents/write-permission.ts'
import { rename } from '../../services/page/person.ts'
import { openEmbedDialog } from '../embed/embed-button.ts'
import type { LocalizeController } from '../shared/localize-controller.ts'
import { type Tool, Toolbar, toolIcons } from '../shared/roving-tabindex-toolbar.ts'
import { isSingleFile } from '../shared/site-url.ts'
import { textAttribute } from '../shared/text-attribute.ts'
import { renderCollaboratorList } from './collaborator-list.ts'
import { type Collaborator, displayNameOf, sanitizeDisplayName } from './collaborators.ts'
import {
  DocumentConnectionController,
  type DocumentConnectionHost,
  type DocumentHandle,
} from './connection-controller.ts'
import { InvitationPanel } from './invitation-panel.ts'
import { renderSyncStatusBadge } from './sync-status-badge.ts'
import { type ShownVersion, VersionHistoryPanel } from './version-history-panel.ts'

/**
 * @fires {CustomEvent} swarm-document-opened - The document was opened. `detail` has the shared `document` and its `room`.
 * @fires {CustomEvent} swarm-document-status - The sync or storage status changed. `detail` is the `DocumentStatus`.
 * @fires {CustomEvent} swarm-document-warning - A problem occurred, such as a full disk or a rejected edit. `detail` is the `DocumentWarning`.
 * @fires {CustomEvent} swarm-document-closed - The document was closed. `detail.document` is its name.
 * @fires {CustomEvent} swarm-error - The document could not be opened. `detail.message` explains why.
 * @slot title - Replaces the document's name.
 * @slot actions - Replaces the Invite and Embed buttons.
 * @slot footer - Content below the document.
 * @csspart bar
 * @csspart history
 * @csspart invite
 * @csspart people
 * @csspart qr
 * @csspart sheet
 * @csspart status
 * @csspart tool
 * @csspart toolbar
 * @csspart version
 */
export abstract class DocumentElement extends LitElement implements DocumentConnectionHost {
  static override readonly properties: PropertyDeclarations = {
    room: textAttribute,
    name: textAttribute,
    roomKey: { converter: textAttribute.converter, attribute: 'room-key' },
    password: textAttribute,
    relays: textAttribute,
    meet: textAttribute,
    document: textAttribute,
    owner: textAttribute,
    permit: { attribute: false },
    readonly: { type: Boolean, reflect: true },
    storageKey: { converter: textAttribute.converter, attribute: 'storage-key' },
    expectContent: { type: Boolean, attribute: 'expect-content' },
    loading: textAttribute,
    noEmbed: { type: Boolean, attribute: 'no-embed' },
    isInviting: { state: true },
    isNameFormOpen: { state: true },
  }

  /** The room in which to share the document. Without a room, it is shared only among this browser's tabs. */
  declare room: string
  /** The name that other collaborators see. Defaults to the user's saved name, or a generated one. */
  declare name: string
  /** The room's key, from `newRoomKey()`. It protects the room like a `password`, and invitation links contain it. */
  declare roomKey: string
  /** The room's password, which is needed to join it and to decrypt its messages. */
  declare password: string
  /** Space-separated relay addresses. Defaults to the relay that serves the page. */
  declare relays: string
  /** Set to `anywhere` to find peers on other networks through public third-party servers. */
  declare meet: string
  /** The document's name within the room. */
  declare document: string
  /** The public key of the document's owner, who grants write access. Without an owner, everyone in the room can write. */
  declare owner: string
  /** This user's write permission. There is no matching attribute because the permit contains a secret key. */
  declare permit: WritePermit | null
  /** Disables editing in this element. */
  declare readonly: boolean
  /** Saves the document under this key, so that it keeps its content and history if you change `room`, `room-key`, `password` or `owner`. */
  declare storageKey: string
  /** For a document that someone else has created. Until it arrives, the element says so and offers no empty editor. */
  declare expectContent: boolean
  /** Set to `eager` to open and synchronize the document even while the element is not visible. */
  declare loading: string
  /** Hides the Embed button. */
  declare noEmbed: boolean
  declare private isInviting: boolean
  declare private isNameFormOpen: boolean
  protected readonly connection = new DocumentConnectionController(this)
  readonly #toolbar = new Toolbar(this)
  readonly #invitationPanel = new InvitationPanel(this)
  protected readonly history = new VersionHistoryPanel(this, () => this.language.t)

  abstract readonly language: LocalizeController
  /** Loads the code for this type of document. */
  abstract loadModules(): Promise<void>
  abstract bindDocument(handle: DocumentHandle): void
  abstract unbindDocument(): void
  protected abstract readonly undoManager: UndoManager | null
  protected abstract renderDocument(handle: DocumentHandle): TemplateResult
  /** What a version changed. */
  protected abstract renderVersion(shown: ShownVersion, handle: DocumentHandle): TemplateResult
  /** Toolbar buttons for editing. */
  protected abstract editingTools(): readonly Tool[]
  /** Controls next to the toolbar, which need no write permission. */
  protected abstract renderViewControls(handle: DocumentHandle): TemplateResult | typeof nothing
  /** Scrolls to where a collaborator is working. Returns false if that is unknown. */
  protected abstract reveal(collaborator: Collaborator): boolean

  constructor() {
    super()
    this.room = ''
    this.name = ''
    this.roomKey = ''
    this.password = ''
    this.relays = ''
    this.meet = ''
    this.document = ''
    this.owner = ''
    this.permit = null
    this.readonly = false
    this.storageKey = ''
    this.expectContent = this.noEmbed = false
    this.loading = ''
    this.isInviting = false
    this.isNameFormOpen = false
  }

  /** Whether what the selected version deleted is already back, so that undoing it again would duplicate it. */
  protected get isDeletionUndone(): boolean {
    return false
  }

  protected get isReadOnly(): boolean {
    return this.#readOnlyReason !== null
  }

  get #readOnlyReason(): string | null {
    const { t } = this.language
    return this.readonly || this.connection.handle?.document.status.canWrite === false ? t('view only') : null
  }

  offerInvitation(handed: string): void {
    this.isInviting = true
    void this.#invitationPanel.offer(handed)
  }

  /** Closes the panels when the document is closed. */
  protected override willUpdate(): void {
    if (this.connection.handle !== null) return
    this.history.close()
    this.isInviting = false
    this.isNameFormOpen = false
    this.#invitationPanel.reset()
  }

  protected override render(): TemplateResult {
    const { handle, announcement } = this.connection
    return html`<section class="sheet" part="sheet" aria-label=${this.ariaLabel ?? this.document}>
      <header class="bar" part="bar">
        <slot name="title"><strong class="title">${this.document}</strong></slot>
        ${handle === null ? nothing : this.#renderStatusAndPeople(handle)}
        <slot name="actions">${handle === null ? nothing : this.#renderDefaultActions(handle)}</slot>
      </header>
      ${handle === null ? this.#renderOpeningOrError() : this.#renderOpenDocument(handle)}
      <p class="unseen" aria-live="polite">${announcement}</p>
    </section>`
  }

  #renderOpeningOrError(): TemplateResult {
    const { t } = this.language
    const { warning } = this.connection
    return warning === ''
      ? html`<p class="waiting quiet">${t('Opening…')}</p>`
      : html`<p class="error" role="alert">${t('Could not open')}: ${warning}</p>`
  }

  #renderStatusAndPeople(handle: DocumentHandle): TemplateResult {
    const { t } = this.language
    const { status, reach, hasUnsentEdits } = this.connection
    const { people } = handle.collaborators
    const isAwaited = this.#isAwaited(handle)
    const others = people.filter(one => !one.isSelf && one.isReachable).map(one => displayNameOf(one, t('Guest')))
    return html`${isAwaited ? nothing : renderSyncStatusBadge({ status, reach, others, hasUnsentEdits, readOnlyReason: this.#readOnlyReason, t })}
      <div class="company">${renderCollaboratorList({
        collaborators: people,
        // There is no need to mark the writers unless there are readers.
        mayWrite: people.every(({ clientId }) => handle.document.mayWrite(clientId))
          ? null
          : ({ clientId }) => handle.document.mayWrite(clientId),
        t,
        isNameFormOpen: this.isNameFormOpen,
        toggleNameForm: () => void this.#toggleNameForm(),
        rename: name => this.#rename(name),
        reveal: collaborator => void this.#reveal(collaborator),
      })}</div>
      <button type="button" class="history-button" aria-expanded=${this.history.isOpen} ?hidden=${isAwaited}
        @click=${() => (this.history.isOpen ? this.history.close() : this.history.open(handle))}>${t('History')}</button>`
  }

  #renderDefaultActions({ room }: DocumentHandle): TemplateResult {
    const { t } = this.language
    // The readers get a new room, because the name of this one may be all that protects it.
    const embed = () =>
      void openEmbedDialog(this, {
        kind: 'document',
        title: this.document,
        attributes: { document: this.document, room: randomId() + randomId() },
      })
    return html`${room === null ? nothing : html`<button type="button" aria-expanded=${this.isInviting} @click=${() => (this.isInviting = !this.isInviting)}>${t('Invite')}</button>`}
      ${isSingleFile || this.noEmbed ? nothing : html`<button type="button" @click=${embed}>${t('Embed')}</button>`}`
  }

  #renderOpenDocument(handle: DocumentHandle): TemplateResult {
    const { t } = this.language
    const { warning } = this.connection
    const { shown } = this.history
    const isAwaited = this.#isAwaited(handle)
    const isCovered = isAwaited || shown !== null
    return html`${this.connection.notice.render()}
      ${warning === '' ? nothing : html`<p class="error" role="alert">${warning}</p>`}
      ${this.isInviting && handle.room !== null ? this.#invitationPanel.render(handle.room, t) : nothing}
      <div class="controls" ?hidden=${isCovered}>
        ${this.isReadOnly ? nothing : this.#toolbar.render(t('Tools'), [...this.editingTools(), ...this.#undoTools()])}
        ${this.renderViewControls(handle)}
      </div>
      <div class="content" ?hidden=${isCovered}>${this.renderDocument(handle)}</div>
      ${isAwaited ? this.#renderAwaited() : nothing}
      ${shown === null ? nothing : html`<div class="content version" part="version">${this.renderVersion(shown, handle)}</div>`}
      ${this.history.render({ isReadOnly: this.isReadOnly, isDeletionUndone: this.isDeletionUndone })}
      <slot name="footer"></slot>`
  }

  /** Whether the document exists elsewhere and has not arrived yet. A reader cannot have created it. */
  #isAwaited({ document: { doc, status }, room }: DocumentHandle): boolean {
    if (room === null || doc.store.clients.size > 0) return false
    return this.expectContent || (!status.canWrite && (status.writerCount === 0 || status.sync !== 'synced'))
  }

  #renderAwaited(): TemplateResult {
    const { t } = this.language
    const { status, reach, isSearching } = this.connection
    const [title, advice] =
      status.sync === 'syncing'
        ? [
            t('Downloading…'),
            status.progress === null ? '' : t('{percent} %', { percent: Math.floor(100 * status.progress) }),
          ]
        : reach === 'offline'
          ? [
              t('You are offline'),
              t('This document is not on this device yet. It will open here once you are connected.'),
            ]
          : isSearching
            ? [t('Looking for this document…'), '']
            : [
                t('No one who has this document is online'),
                t(
                  'It is stored on its editors’ devices. It will open here as soon as an editor or an always-on peer is online.',
                ),
              ]
    return html`<div class="content awaited" role="status"><h2>${title}</h2><p class="quiet">${advice}</p></div>`
  }

  #undoTools(): readonly Tool[] {
    const { t } = this.language
    const { undoManager } = this
    return [
      {
        name: 'undo',
        label: t('Undo'),
        icon: toolIcons.undo,
        hasGapBefore: true,
        isDisabled: undoManager?.canUndo() !== true,
        run: () => void undoManager?.undo(),
      },
      {
        name: 'redo',
        label: t('Redo'),
        icon: toolIcons.redo,
        isDisabled: undoManager?.canRedo() !== true,
        run: () => void undoManager?.redo(),
      },
    ]
  }

  async #reveal(collaborator: Collaborator): Promise<void> {
    const { t } = this.language
    this.history.close()
    await this.updateComplete
    const name = displayNameOf(collaborator, t('Guest'))
    const isFound = !collaborator.isAway && this.reveal(collaborator)
    this.connection.announce(
      isFound ? t('Showing {name}’s cursor.', { name }) : t('{name} has no cursor here right now.', { name }),
    )
  }

  async #toggleNameForm(): Promise<void> {
    this.isNameFormOpen = !this.isNameFormOpen
    await this.updateComplete
    this.renderRoot.querySelector<HTMLInputElement>('.naming input')?.select()
  }

  #rename(typed: string): void {
    this.name = ''
    rename({ tabIndex: 0 }, sanitizeDisplayName(typed))
    this.isNameFormOpen = false
    this.renderRoot.querySelector<HTMLElement>('button.person')?.focus()
  }
}
