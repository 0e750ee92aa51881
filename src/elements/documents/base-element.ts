// Base class of elements that show a shared document: attributes, status, collaborators, toolbar and panels.

import { html, LitElement, nothing, type PropertyDeclarations, type TemplateResult } from 'lit'
import type { Doc, UndoManager } from 'yjs'
import { randomId } from '../../network/identity/random-id.ts'
import type { WritePermit } from '../../services/documents/write-permission.ts'
import { rename } from '../../services/page/person.ts'
import { openEmbedDialog } from '../embed/embed-button.ts'
import type { LocalizeController } from '../shared/localize-controller.ts'
import { type Tool, Toolbar, toolIcons } from '../shared/roving-tabindex-toolbar.ts'
import { isSingleFile } from '../shared/site-url.ts'
import { textAttribute } from '../shared/text-attribute.ts'
import { renderCollaboratorList } from './collaborator-list.ts'
import { sanitizeDisplayName } from './collaborators.ts'
import {
  DocumentConnectionController,
  type DocumentConnectionHost,
  type DocumentHandle,
} from './connection-controller.ts'
import { InvitationPanel } from './invitation-panel.ts'
import { renderSyncStatusBadge } from './sync-status-badge.ts'
import { VersionHistoryPanel } from './version-history-panel.ts'

type OpenPanel = 'none' | 'versions' | 'invite'

/**
 * @fires {CustomEvent} swarm-document-opened - The document was opened. `detail` has the shared `document` and its `room`.
 * @fires {CustomEvent} swarm-document-status - The sync or storage status changed. `detail` is the `DocumentStatus`.
 * @fires {CustomEvent} swarm-document-warning - A problem occurred, such as a full disk or a rejected edit. `detail` is the `DocumentWarning`.
 * @fires {CustomEvent} swarm-document-closed - The document was closed. `detail.document` is its name.
 * @fires {CustomEvent} swarm-error - The document could not be opened. `detail.message` explains why.
 * @slot title - Replaces the document's name.
 * @slot footer - Content below the document.
 * @csspart bar
 * @csspart invite
 * @csspart people
 * @csspart qr
 * @csspart sheet
 * @csspart status
 * @csspart tool
 * @csspart toolbar
 * @csspart version
 * @csspart versions
 */
export abstract class DocumentElement extends LitElement implements DocumentConnectionHost {
  static override readonly properties: PropertyDeclarations = {
    room: textAttribute,
    name: textAttribute,
    password: textAttribute,
    relays: textAttribute,
    meet: textAttribute,
    document: textAttribute,
    owner: textAttribute,
    permit: { attribute: false },
    readonly: { type: Boolean, reflect: true },
    panel: { state: true },
    isNameFormOpen: { state: true },
  }

  /** The room in which to share the document. Without a room, it is shared only among this browser's tabs. */
  declare room: string
  /** The name that other collaborators see. Defaults to the user's saved name, or a generated one. */
  declare name: string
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
  declare private panel: OpenPanel
  declare private isNameFormOpen: boolean
  protected readonly connection = new DocumentConnectionController(this)
  readonly #toolbar = new Toolbar(this)
  readonly #invitationPanel = new InvitationPanel(this)
  readonly #versionHistoryPanel = new VersionHistoryPanel(this, {
    translator: () => this.language.t,
    renderVersion: doc => this.renderVersion(doc),
    announce: announcement => this.connection.announce(announcement),
  })

  abstract readonly language: LocalizeController
  /** Loads the code for this type of document. */
  abstract loadModules(): Promise<void>
  abstract bindDocument(handle: DocumentHandle): void
  abstract unbindDocument(): void
  protected abstract readonly undoManager: UndoManager | null
  protected abstract renderDocument(handle: DocumentHandle): TemplateResult
  /** An older version, compared with the current one. */
  protected abstract renderVersion(doc: Doc): TemplateResult
  /** Toolbar buttons for editing. */
  protected abstract editingTools(): readonly Tool[]
  /** Toolbar buttons that are also available without write permission. */
  protected abstract readerTools(): readonly Tool[]

  constructor() {
    super()
    this.room = ''
    this.name = ''
    this.password = ''
    this.relays = ''
    this.meet = ''
    this.document = ''
    this.owner = ''
    this.permit = null
    this.readonly = false
    this.panel = 'none'
    this.isNameFormOpen = false
  }

  protected get isReadOnly(): boolean {
    return this.#readOnlyReason !== null
  }

  get #readOnlyReason(): string | null {
    const { t } = this.language
    if (this.connection.handle?.document.status.canWrite === false)
      return t('Read only: the owner has not given you write permission')
    return this.readonly ? t('Read only') : null
  }

  offerInvitation(handed: string): void {
    this.panel = 'invite'
    void this.#invitationPanel.offer(handed)
  }

  /** Closes the panels when the document is closed. */
  protected override willUpdate(): void {
    if (this.connection.handle !== null) return
    this.panel = 'none'
    this.isNameFormOpen = false
    this.#invitationPanel.reset()
  }

  protected override render(): TemplateResult {
    const { state, announcement } = this.connection
    return html`<section class="sheet" part="sheet" aria-label=${this.document}>
      ${state.type === 'open' ? this.#renderOpenDocument(state.handle) : this.#renderOpeningOrError()}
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

  #renderOpenDocument(handle: DocumentHandle): TemplateResult {
    const { t } = this.language
    const { warning } = this.connection
    return html`<header class="bar" part="bar">
        <div><slot name="title"><strong class="title">${this.document}</strong></slot>
          ${renderSyncStatusBadge({
            status: handle.document.status,
            isInRoom: handle.room !== null,
            readOnlyReason: this.#readOnlyReason,
            t,
          })}</div>
        <div class="company">${renderCollaboratorList({
          collaborators: handle.collaborators.list,
          mayWrite: this.owner === '' ? null : ({ clientId }) => handle.document.mayWrite(clientId),
          t,
          isNameFormOpen: this.isNameFormOpen,
          toggleNameForm: () => void (this.isNameFormOpen = !this.isNameFormOpen),
          rename: name => this.#rename(handle, name),
        })}</div>
      </header>
      ${this.connection.notice.render()}
      ${this.#toolbar.render(t('Tools'), [
        ...(this.isReadOnly ? [] : [...this.editingTools(), ...this.#undoTools()]),
        ...this.readerTools(),
        ...this.#commonTools(handle),
      ])}
      ${warning === '' ? nothing : html`<p class="error" role="alert">${warning}</p>`}
      ${this.panel === 'versions' ? this.#versionHistoryPanel.render(this.isReadOnly) : nothing}
      ${
        this.panel === 'invite' && handle.room !== null
          ? this.#invitationPanel.render(handle.room, this.language.t)
          : nothing
      }
      ${this.renderDocument(handle)}
      <slot name="footer"></slot>`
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

  #commonTools({ document, room }: DocumentHandle): readonly Tool[] {
    const { t } = this.language
    const versions: Tool = {
      name: 'versions',
      label: t('Versions'),
      icon: toolIcons.versions,
      hasGapBefore: true,
      isPressed: this.panel === 'versions',
      run: () => {
        this.#togglePanel('versions')
        void this.#versionHistoryPanel.open(document.versions)
      },
    }
    const invite: Tool = {
      name: 'invite',
      label: t('Invite'),
      icon: toolIcons.invite,
      isPressed: this.panel === 'invite',
      run: () => this.#togglePanel('invite'),
    }
    const embed: Tool = {
      name: 'embed',
      label: t('Embed'),
      icon: toolIcons.embed,
      // The readers get a new room, because the name of this one may be all that protects it.
      run: () =>
        void openEmbedDialog(this, {
          title: this.document,
          attributes: { document: this.document, room: randomId() + randomId() },
        }),
    }
    return [versions, ...(room === null ? [] : [invite]), ...(isSingleFile ? [] : [embed])]
  }

  #togglePanel(panel: OpenPanel): void {
    this.panel = this.panel === panel ? 'none' : panel
  }

  #rename(handle: DocumentHandle, typed: string): void {
    this.name = ''
    rename(handle, sanitizeDisplayName(typed))
    this.isNameFormOpen = false
    this.renderRoot.querySelector<HTMLElement>('button.person')?.focus()
  }
}
