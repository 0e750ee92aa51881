// Reactive controller that connects an element to its shared document: joins the room and opens the document when the
// element becomes visible, reports status, errors and collaborators, and closes it. Independent of the type of
// document.

import type { LitElement, ReactiveController } from 'lit'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import type { DocumentStatus, DocumentWarning } from '../../services/documents/public-types.ts'
import type { WritePermit } from '../../services/documents/write-permission.ts'
import { connectionStatusOf } from '../../services/page/connection-status.ts'
import { Joiner, type JoinState } from '../../services/page/joiner.ts'
import { authorIn, onProfileChange } from '../../services/page/person.ts'
import { hasUnsentEdits, trackUnsentEdits } from '../../services/page/unsent-edits.ts'
import { ConnectionNotice } from '../room/connection-notice.ts'
import { dispatchRoomEvent } from '../room/events.ts'
import { takeInvitationFromLink } from '../room/invitation-controller.ts'
import { joinErrorText, RoomSettingError } from '../room/join-error.ts'
import { reachabilityAnnouncement } from '../room/reachability-announcement.ts'
import { animalsIn } from '../shared/animal-names.ts'
import type { LocalizeController } from '../shared/localize-controller.ts'
import { VisibilityController } from '../shared/visibility-controller.ts'
import { type Collaborator, Collaborators, displayNameOf, sanitizeDisplayName } from './collaborators.ts'
import { dispatchDocumentEvent } from './events.ts'
import type { DocumentReference, OpenedDocument } from './reference-counted-documents.ts'

const roomAttributeLengthMax = 64
const documentAttributeLengthMax = 256
const passwordAttributeLengthMax = 256

export interface DocumentHandle extends OpenedDocument {
  readonly collaborators: Collaborators
}

/** The element that shows the document. */
export interface DocumentConnectionHost extends LitElement {
  readonly room: string
  readonly name: string
  readonly roomKey: string
  readonly password: string
  readonly relays: string
  readonly meet: string
  readonly document: string
  readonly owner: string
  readonly permit: WritePermit | null
  readonly storageKey: string
  readonly loading: string
  readonly language: LocalizeController
  /** Loads the code for this type of document. */
  loadModules(): Promise<void>
  bindDocument(handle: DocumentHandle): void
  /** Shows an invitation from the URL of the page. */
  offerInvitation(handed: string): void
  unbindDocument(): void
}

/** The share of main-thread time that reader-triggered updates may use, not counting layout. */
const updateTimeShareMax = 1 / 20
const updateIntervalMsMax = 1000
/** Each keystroke is saved within milliseconds. Saying so only after a pause keeps the status from flickering. */
const savedStatusDelayMs = 600
/** Finding a peer through a relay rarely takes longer. */
const searchMs = 5000

export class DocumentConnectionController implements ReactiveController {
  readonly notice: ConnectionNotice
  readonly #host: DocumentConnectionHost
  readonly #visibility: VisibilityController
  readonly #joiner = new Joiner<DocumentHandle>(state => this.#stateChanged(state))
  #reference: DocumentReference | null = null
  #addressKey = ''
  #permitKey = ''
  #publishedName = ''
  #collaboratorsById: ReadonlyMap<number, Collaborator> = new Map()
  #requestedFrame: number | null = null
  #nextUpdateMs = 0
  #isAway = false
  #savingTimer: ReturnType<typeof setTimeout> | undefined
  /** The document was opened so recently that its peers may not have been found yet. */
  isSearching = false
  /** Text of the live region for screen readers. */
  announcement = ''

  constructor(host: DocumentConnectionHost) {
    this.#host = host
    this.#visibility = new VisibilityController(host)
    host.addController(this)
    this.notice = new ConnectionNotice(host, () => this.handle?.room, { hasOwnCopy: () => host.storageKey !== '' })
  }

  get handle(): DocumentHandle | null {
    return this.#joiner.value
  }

  /** The status to show, while the document is open. */
  get status(): DocumentStatus {
    const { status } = this.handle!.document
    return status.storage === 'saved' && this.#savingTimer !== undefined ? { ...status, storage: 'saving' } : status
  }

  /** Whether this browser has edits that no other device is known to have. */
  get hasUnsentEdits(): boolean {
    return hasUnsentEdits(this.#unsentKey)
  }

  get #unsentKey(): string {
    const { storageKey, document, owner } = this.#host
    return storageKey || JSON.stringify([this.handle?.room?.id, document, owner])
  }

  get reach(): 'browser' | 'offline' | 'online' {
    const room = this.handle?.room
    if (!room) return 'browser'
    return navigator.onLine && connectionStatusOf(room).servers !== 'failed' ? 'online' : 'offline'
  }

  /** The current error in the user's language; empty if there is none. */
  get warning(): string {
    const { state } = this.#joiner
    if (state.type === 'failed') return this.#openingErrorText(state.error)
    const warning = this.handle?.shownWarning()
    return warning ? warningText(warning, this.#host.language.t) : ''
  }

  hostDisconnected(): void {
    this.#joiner.leave()
  }

  hostUpdate(): void {
    const { room, roomKey, password, relays, meet, document, owner, storageKey } = this.#host
    const addressKey = JSON.stringify([room, roomKey, password, relays, meet, document, owner, storageKey])
    if (addressKey !== this.#addressKey && this.#joiner.state.type !== 'outside') this.#joiner.leave()
    this.#addressKey = addressKey
    if (this.#host.name !== this.#publishedName && this.handle !== null) this.#publishProfile(this.handle)
    this.#publishedName = this.#host.name
    if (this.#isAway === this.#visibility.isHidden) return
    this.#isAway = this.#visibility.isHidden
    this.handle?.collaborators.publishField('isAway', this.#isAway)
  }

  hostUpdated(): void {
    const permitKey = JSON.stringify(this.#host.permit)
    if (permitKey !== this.#permitKey && this.#joiner.state.type !== 'outside') this.#changePermit()
    this.#permitKey = permitKey
    const isWanted = this.#visibility.isVisible || (this.#host.loading === 'eager' && this.#host.isConnected)
    if (this.#joiner.state.type === 'outside' && isWanted) void this.#open()
  }

  /** Announces a text once to screen readers. */
  announce(announcement: string): void {
    this.announcement = announcement
    this.#host.requestUpdate()
  }

  /** Changes the permit in place, which preserves the room, the undo history and unsaved edits. */
  #changePermit(): void {
    if (this.#reference === null) return this.#joiner.leave()
    try {
      this.#reference.setPermit(this.#host.permit ?? null)
    } catch {
      this.#joiner.leave() // the next attempt to open reports the invalid permit
    }
  }

  #open(): Promise<void> {
    return this.#joiner.join(async (attempt, arrive) => {
      // Joining takes several round trips, during which the editor's code can download.
      const [reference] = await Promise.all([
        attempt.hold(this.#acquireReference(), ({ release }) => release()),
        this.#host.loadModules(),
      ])
      attempt.signal.throwIfAborted()
      this.#reference = reference
      await reference.opened.document.loaded
      attempt.signal.throwIfAborted()
      this.#start(reference.opened, arrive, attempt.signal)
    })
  }

  #stateChanged(state: JoinState<DocumentHandle>): void {
    this.#host.requestUpdate()
    if (state.type === 'joined') return
    this.#reference = null
    this.announcement = ''
    if (state.type !== 'failed') return
    console.warn(state.error)
    dispatchRoomEvent(this.#host, 'swarm-error', { message: state.error.message })
  }

  /**
   * Matches `PermissionError` by name, because the class loads with the document. Its message starts with the invalid
   * field.
   */
  #openingErrorText(error: Error): string {
    if (error.name !== 'PermissionError') return joinErrorText(error, this.notice.language.t)
    const { t } = this.#host.language
    return error.message.startsWith('owner:')
      ? t('owner: expected a public key of 64 hexadecimal digits')
      : t('permit: the write permission is not valid for this document')
  }

  async #acquireReference(): Promise<DocumentReference> {
    const { room, roomKey, password, relays, meet, document, owner, permit = null, storageKey, language } = this.#host
    await Promise.all([language.loaded, this.notice.language.loaded])
    this.#checkLength('document', document, 1, documentAttributeLengthMax)
    this.#checkLength('room', room, 0, roomAttributeLengthMax)
    this.#checkLength('password', password, 0, passwordAttributeLengthMax)
    const { acquireDocument } = await import('./reference-counted-documents.ts')
    return acquireDocument({ room, roomKey, password, relays, meet, document, owner, permit, storageKey })
  }

  #publishProfile(handle: DocumentHandle): void {
    const author = authorIn(animalsIn(this.notice.language.t), sanitizeDisplayName(this.#host.name))
    const name = sanitizeDisplayName(author.name)
    handle.collaborators.publishProfile(author)
    handle.document.authors.identify({ ...author, name })
    if (handle.room !== null && handle.room.name !== name) handle.room.setName(name)
  }

  #checkLength(field: string, text: string, least: number, most: number): void {
    if (text.length < least || text.length > most)
      throw new RoomSettingError(() =>
        this.#host.language.t('{field}: expected {least} to {most} characters, got {got}', {
          field,
          least,
          most,
          got: text.length,
        }),
      )
  }

  #start(opened: OpenedDocument, arrive: (handle: DocumentHandle) => void, signal: AbortSignal): void {
    const { document, room } = opened
    const collaborators = new Collaborators(document, () => this.#updateThrottled())
    const handle = { ...opened, collaborators }
    const network = () => this.#host.requestUpdate()
    addEventListener('online', network, { signal })
    addEventListener('offline', network, { signal })
    this.isSearching = true
    const searchTimer = setTimeout(() => {
      this.isSearching = false
      this.#host.requestUpdate()
    }, searchMs)
    const unsubscribers = [
      () => clearTimeout(searchTimer),
      ...(room === null ? [] : [room.on('relay-change', () => this.#updateThrottled())]),
      document.on('authors-change', () => this.#updateThrottled()),
      document.on('status-change', status => this.#statusChanged(status)),
      document.on('warning', warning => {
        this.#updateThrottled()
        dispatchDocumentEvent(this.#host, 'swarm-document-warning', warning)
      }),
      onProfileChange(() => this.#publishProfile(handle)),
    ]
    signal.addEventListener('abort', () => {
      this.#host.unbindDocument()
      for (const stop of unsubscribers) stop()
      collaborators.close()
      dispatchDocumentEvent(this.#host, 'swarm-document-closed', { document: document.name })
    })
    this.#publishProfile(handle)
    if (this.#isAway) collaborators.publishField('isAway', true)
    this.#collaboratorsById = byClientId(collaborators)
    arrive(handle)
    const otherClients = () => {
      const [self, ...others] = collaborators.list
      return others.filter(({ personId }) => personId !== self!.personId).map(({ clientId }) => clientId)
    }
    unsubscribers.push(trackUnsentEdits(this.#unsentKey, document, otherClients))
    this.#host.bindDocument(handle)
    dispatchDocumentEvent(this.#host, 'swarm-document-opened', { document, room })
    this.#statusChanged(document.status)
    const handed = room && takeInvitationFromLink()
    if (handed !== null) this.#host.offerInvitation(handed)
  }

  #statusChanged(status: DocumentStatus): void {
    if (status.storage === 'saving') {
      clearTimeout(this.#savingTimer)
      this.#savingTimer = setTimeout(() => {
        this.#savingTimer = undefined
        this.#updateThrottled()
      }, savedStatusDelayMs)
    }
    this.#updateThrottled()
    dispatchDocumentEvent(this.#host, 'swarm-document-status', status)
  }

  #announceCollaborators(): void {
    const { handle } = this
    if (handle === null) return
    const { t } = this.#host.language
    const before = this.#collaboratorsById
    this.#collaboratorsById = byClientId(handle.collaborators)
    const gone = [...before.values()].filter(({ clientId }) => !this.#collaboratorsById.has(clientId))
    const arrived = [...this.#collaboratorsById.values()].filter(({ clientId }) => !before.has(clientId))
    const changed = [...this.#collaboratorsById.values()].filter(
      ({ clientId, isReachable }) => before.get(clientId)?.isReachable === !isReachable,
    )
    const announcements = [
      ...changed.map(one => reachabilityAnnouncement(displayNameOf(one, t('Guest')), one.isReachable, t)),
      ...arrived.map(one => t('{name} has joined.', { name: displayNameOf(one, t('Guest')) })),
      ...gone.map(one => t('{name} has left.', { name: displayNameOf(one, t('Guest')) })),
    ]
    if (announcements.length > 0) this.announcement = announcements.join(' ')
  }

  /**
   * Throttles changes that any reader can trigger hundreds of times a second, since an update may render the whole
   * document.
   */
  #updateThrottled(): void {
    this.#requestedFrame ??= requestAnimationFrame(async () => {
      this.#requestedFrame = null
      const startMs = performance.now()
      if (startMs < this.#nextUpdateMs) return this.#updateThrottled()
      this.#announceCollaborators()
      this.#host.requestUpdate()
      await this.#host.updateComplete
      this.#nextUpdateMs = startMs + Math.min((performance.now() - startMs) / updateTimeShareMax, updateIntervalMsMax)
    })
  }
}

const byClientId = ({ people }: Collaborators): ReadonlyMap<number, Collaborator> =>
  new Map(people.map(one => [one.clientId, one]))

const storageErrorMessages = {
  missing: msg('This browser cannot store data for this page. Save a copy before you close the tab.'),
  blocked: msg('Another tab prevents this document from being saved. Saving will be tried again.'),
  full: msg(
    'There is no storage space left. New changes exist only in this tab, so keep it open until you have freed some.',
  ),
  damaged: msg('Some of the stored data is damaged and could not be read. The rest was loaded.'),
  newer: msg('A newer version of this page saved this document. Reload the page to open it.'),
  failed: msg('Saving failed and will be tried again.'),
}

function warningText(warning: DocumentWarning, t: Translator): string {
  if (warning.type === 'storage') return t(storageErrorMessages[warning.code])
  if (warning.type === 'security')
    return t('A peer sent invalid data and was disconnected. The document was not changed.')
  if (warning.type === 'incompatible')
    return t('A peer uses a newer version of this page, and its edits cannot be read here. Reload the page.')
  if (warning.type === 'too-large')
    return t('The document has reached its maximum size: some edits of others could not be added.')
  if (warning.type === 'edit-too-large')
    return t('Your edit is too large to be shared. Undo it and reload the page, so that others get your edits again.')
  return warning.type === 'reader'
    ? t('An edit by someone without write permission was rejected.')
    : t('You do not have write permission: your changes are not shared.')
}
