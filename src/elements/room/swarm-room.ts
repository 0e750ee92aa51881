// The <swarm-room> element.

import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import type { RoomAddress } from '../../network/room/link.ts'
import type { RoomPeer } from '../../network/room/room.ts'
import { Chat, type ChatMessage, chatMessageLengthMax } from '../../services/chat.ts'
import type { RoomWithServices } from '../../services/join-room.ts'
import { connectionStatusOf } from '../../services/page/connection-status.ts'
import { Joiner, type JoinState } from '../../services/page/joiner.ts'
import { onPageLinkChange, pageLinkFor } from '../../services/page/page-link.ts'
import { pageRoomOf } from '../../services/page/page-room.ts'
import { profileIn, rename } from '../../services/page/person.ts'
import { animalsIn } from '../shared/animal-names.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { LocalizeController } from '../shared/localize-controller.ts'
import { textAttribute } from '../shared/text-attribute.ts'
import { ConnectionNotice } from './connection-notice.ts'
import { connectivitySteps, type RelayState, routeMessages, stepOfPeerConnection } from './connectivity-steps.ts'
import { announceLeaving, dispatchRoomEvent } from './events.ts'
import { InvitationController, takeInvitationFromLink } from './invitation-controller.ts'
import { joinErrorText } from './join-error.ts'
import { reachabilityAnnouncement } from './reachability-announcement.ts'
import { joinRoomOfElement, showUserIn } from './room-from-attributes.ts'
import { roomStyles } from './styles.ts'

interface Joined {
  readonly room: RoomWithServices
  readonly roomName: string
  readonly roomKey: string
  readonly password: string
}

const connectionMethodMessages = {
  tabs: msg('Tabs of this browser'),
  relay: msg('Relay'),
  invitation: msg('Manual invitation'),
  direct: msg('Direct connection'),
}

/**
 * Lets the user join a room, see how its peers are connected, chat and invite others.
 *
 * @tag swarm-room
 * @fires {CustomEvent} swarm-error - Something failed; `message` says why.
 * @fires {CustomEvent} swarm-leaving - The user is leaving. Pass a promise to `waitUntil` to finish work first.
 * @fires {CustomEvent} swarm-joined - The room was joined.
 * @fires {CustomEvent} swarm-left - The room was left.
 * @fires {CustomEvent} swarm-peer - A peer joined or left.
 * @fires {CustomEvent} swarm-status - The relay connection or the list of peers changed.
 * @slot - Shown above the chat while the room is joined.
 * @csspart button
 * @csspart card
 * @csspart dialog
 * @csspart ladder
 * @csspart peers
 * @csspart qr
 */
export class SwarmRoom extends LitElement {
  static override readonly styles = [baseStyles, roomStyles]
  static override readonly properties = {
    room: textAttribute,
    name: textAttribute,
    roomKey: { converter: textAttribute.converter, attribute: 'room-key' },
    password: textAttribute,
    relays: textAttribute,
    meet: textAttribute,
    linkError: { state: true },
    peers: { state: true },
    chatMessages: { state: true },
    relayState: { state: true },
    announcement: { state: true },
  }

  /** The room's name. Defaults to the room in the page's link. */
  declare room: string
  /** The name that other peers see. Defaults to the user's saved name, or a generated one. */
  declare name: string
  /** The room's key, from `newRoomKey()`. It protects the room like a `password`, and invitation links contain it. */
  declare roomKey: string
  /** The room's password, which is needed to join it and to decrypt its messages. */
  declare password: string
  /** Space-separated relay addresses. Defaults to the relay that serves the page. */
  declare relays: string
  /** Set to `anywhere` to find peers on other networks through public third-party servers. */
  declare meet: string
  declare private linkError: unknown
  declare private peers: readonly RoomPeer[]
  declare private chatMessages: readonly ChatMessage[]
  declare private relayState: RelayState
  declare private announcement: string
  readonly #language = new LocalizeController(this)
  readonly #invitation = new InvitationController(this)
  readonly #joiner = new Joiner<Joined>(state => this.#stateChanged(state))
  readonly #notice = new ConnectionNotice(this, () => this.#joiner.value?.room, { omitsDetails: true })
  #chat: Chat | null = null
  #link: RoomAddress | null = null
  #connection = new AbortController()

  constructor() {
    super()
    this.room = this.name = this.roomKey = this.password = this.relays = this.meet = ''
    this.linkError = null
    this.peers = []
    this.chatMessages = []
    this.relayState = 'none'
    this.announcement = ''
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.#connection = new AbortController()
    onPageLinkChange(() => this.#readLink(!this.hasAttribute('room')), this.#connection.signal)
    this.#readLink(this.room === '')
  }

  /** A link only fills in the form. The user decides whether to join. */
  #readLink(mayChooseRoom: boolean): void {
    try {
      this.#link = pageLinkFor('room')
      if (mayChooseRoom && this.#link !== null) this.room = this.#link.room
      this.requestUpdate()
    } catch (error) {
      if (mayChooseRoom) this.linkError = error
    }
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#connection.abort()
    this.#leave()
  }

  private get t(): Translator {
    return this.#language.t
  }

  #join(event: SubmitEvent): void {
    event.preventDefault()
    const typed = new FormData(event.target as HTMLFormElement)
    const field = (name: string) => String(typed.get(name) ?? '').trim()
    const [room, name, password] = [field('room'), field('name'), field('password')]
    const isRenamed = name !== this.#suggestedName
    const ignoresLink = room !== this.#link?.room
    this.room = room
    this.password = password
    void this.#joiner.join(async (attempt, arrive) => {
      const { roomKey, relays, meet } = this
      const settings = { room, roomKey, password, relays, meet, ignoresLink }
      const joined = await joinRoomOfElement(attempt, { purpose: 'room', ...settings })
      if (isRenamed) {
        this.name = ''
        rename(joined, name)
      }
      showUserIn(joined, this, this.t)
      this.relayState = pageRoomOf(joined).servers === 'none' ? 'none' : 'sought'
      this.#subscribe(joined)
      arrive({ room: joined, roomName: room, roomKey, password })
      dispatchRoomEvent(this, 'swarm-joined', { room: joined })
      await this.#offerInvitationFromUrl()
    })
  }

  #stateChanged(state: JoinState<Joined>): void {
    this.linkError = null
    this.requestUpdate()
    if (state.type !== 'failed') return
    console.warn(state.error)
    dispatchRoomEvent(this, 'swarm-error', { message: state.error.message })
  }

  get #suggestedName(): string {
    return this.name || profileIn({ tabIndex: 0 }, animalsIn(this.t)).name
  }

  async #offerInvitationFromUrl(): Promise<void> {
    const handed = takeInvitationFromLink()
    if (handed === null) return
    await this.updateComplete
    // The dialog is inside this section, and could not be seen while it is collapsed.
    this.renderRoot.querySelector('.invite')?.setAttribute('open', '')
    this.#invitation.offer(handed)
  }

  #subscribe(room: RoomWithServices): void {
    const updatePeers = () => {
      const { peers } = room
      const changed = this.peers.filter(({ id, isReachable }) => peers.get(id)?.isReachable === !isReachable)
      const announcements = changed.map(was => reachabilityAnnouncement(this.#nameOf(was), !was.isReachable, this.t))
      if (changed.length > 0) this.announcement = announcements.join(' ')
      this.peers = [...peers.values()]
      dispatchRoomEvent(this, 'swarm-status', { relay: this.relayState, peers: this.peers })
    }
    room.on('peer-join', peer => {
      updatePeers()
      this.announcement = this.t('{name} has joined.', { name: this.#nameOf(peer) })
      dispatchRoomEvent(this, 'swarm-peer', { peer, isHere: true })
    })
    room.on('peer-leave', peer => {
      updatePeers()
      this.announcement = this.t('{name} has left.', { name: this.#nameOf(peer) })
      dispatchRoomEvent(this, 'swarm-peer', { peer, isHere: false })
    })
    room.on('peer-change', updatePeers)
    const status = connectionStatusOf(room)
    status.addEventListener('change', () => this.requestUpdate())
    room.on('relay-change', () => {
      this.relayState = status.servers === 'joined' ? 'joined' : 'sought'
      updatePeers()
    })
    this.#chat = new Chat(room, {
      nameOf: peer => this.#nameOf(peer),
      onChange: messages => (this.chatMessages = messages),
    })
    updatePeers()
  }

  #leave(): void {
    const joined = this.#joiner.value
    this.#joiner.leave()
    if (joined !== null) dispatchRoomEvent(this, 'swarm-left', { name: joined.roomName })
    this.peers = []
    this.chatMessages = []
    this.#chat = null
    this.#invitation.reset()
  }

  #sendChatMessage(event: SubmitEvent): void {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    const text = String(new FormData(form).get('line') ?? '').trim()
    if (text === '') return
    this.#chat?.send(text)
    form.reset()
  }

  #nameOf(peer: RoomPeer): string {
    return peer.name.trim() || `${this.t('Guest')} ${peer.id.slice(-4)}`
  }

  /** Leaves if the page changes the room, its key or its password, since the user has not agreed to join the new room. */
  protected override willUpdate(): void {
    const joined = this.#joiner.value
    if (joined === null) return
    if (joined.roomName !== this.room || joined.roomKey !== this.roomKey || joined.password !== this.password)
      this.#leave()
  }

  protected override updated(changed: PropertyValues): void {
    const talk = this.renderRoot.querySelector('.talk ol')
    if (changed.has('chatMessages') && talk) talk.scrollTop = talk.scrollHeight
  }

  protected override render(): TemplateResult {
    const joined = this.#joiner.value
    return html`<section class="card" part="card">
      ${joined === null ? this.#renderJoinForm() : this.#renderRoom(joined)}
      <p class="unseen" aria-live="polite">${this.announcement}</p>
    </section>`
  }

  #renderJoinForm(): TemplateResult {
    const { t } = this
    const { state } = this.#joiner
    const error = this.linkError ?? (state.type === 'failed' ? state.error : null)
    const isJoining = state.type === 'joining'
    const link = this.#link?.room === this.room.trim() ? this.#link : null
    const needsPassword = link?.hasPassword === true && link.password === undefined
    const usesKey = this.password === '' && (this.roomKey !== '' || link?.key !== undefined)
    const passwordField = html`<label><span>${t('Password')} <small>${needsPassword ? t('required') : t('optional')}</small></span>
      <input name="password" type="password" autocomplete="off" .value=${this.password}
        ?required=${needsPassword} pattern=${needsPassword ? '.*\\S.*' : nothing} /></label>`
    return html`<form @submit=${(event: SubmitEvent) => this.#join(event)}>
      <div class="fields">
        <label>${t('Room')}<input name="room" required maxlength="64" autocomplete="off" .value=${this.room} ?readonly=${isJoining}
          @input=${(event: InputEvent) => void ((this.room = (event.target as HTMLInputElement).value))} /></label>
        <label>${t('Your name')}<input name="name" maxlength="40" autocomplete="nickname" .value=${this.#suggestedName} /></label>
        ${usesKey ? nothing : passwordField}
      </div>
      <button class="join" part="button" ?disabled=${isJoining}>${isJoining ? t('Joining…') : t('Join')}</button>
      ${error === null ? nothing : html`<p class="error" role="alert">${t('Could not join')}: ${joinErrorText(error, t)}</p>`}
    </form>`
  }

  #renderRoom({ room }: Joined): TemplateResult {
    const { t } = this
    const hasPassword = room.address?.hasPassword
    const withoutPassword = room.address?.key === undefined ? t('Open room, no password') : t('Protected by a key')
    const access = hasPassword
      ? t('The link does not contain the password. Share it separately.')
      : t('Anyone with the link can join this room and see what its members share.')
    return html`<header>
        <div><h2>${this.room}</h2>
          <p class="quiet-text">${hasPassword ? t('Protected by a password') : withoutPassword} · ${t('{others, plural, =0 {No one else is here} one {1 other is here} other {{others} others are here}}', { others: this.peers.length })}</p></div>
        <button class="quiet" part="button" @click=${() => void announceLeaving(this).then(() => this.#leave())}>${t('Leave')}</button>
      </header>
      ${this.#notice.render()}
      <slot></slot>
      <div class="columns">
        <div class="talk">${renderChat(this.chatMessages, t, event => this.#sendChatMessage(event))}</div>
        <div class="column">
          <div>${this.#renderPeers(room)}</div>
          <details class="invite"><summary>${t('Invite')}</summary><div>${this.#invitation.render(room, access, t)}</div></details>
          ${this.#renderConnectivity(room)}
        </div>
      </div>`
  }

  #renderPeers(room: RoomWithServices): TemplateResult {
    const { t } = this
    return html`<h3>${t('People in this room')}</h3>
      <ul class="peers" part="peers">
        <li class="direct"><span class="dot"></span><span class="name">${room.name || t('Guest')}</span>
          <span class="quiet-text">${t('you')}</span></li>
        ${this.peers.map(
          peer => html`<li class=${peer.isReachable ? stepOfPeerConnection(peer.route) : 'reconnecting'}><span class="dot"></span>
            <span class="name">${this.#nameOf(peer)}</span>
            <span class="quiet-text">${this.#connectionText(peer)}</span></li>`,
        )}
      </ul>
      ${this.peers.length === 0 ? html`<p class="quiet-text">${t('Open this page in another tab, or invite others.')}</p>` : nothing}`
  }

  #connectionText(peer: RoomPeer): string {
    const { t } = this
    if (!peer.isReachable) return t('Reconnecting')
    return `${t(routeMessages[stepOfPeerConnection(peer.route)])} · ${this.#roundTripText(peer)}`
  }

  #roundTripText({ roundTripMs }: RoomPeer): string {
    if (roundTripMs === null) return this.t('measuring')
    return this.t('{ms} ms', { ms: roundTripMs < 10 ? roundTripMs.toFixed(1) : roundTripMs.toFixed(0) })
  }

  #renderConnectivity(room: RoomWithServices): TemplateResult {
    const { t, relayState } = this
    const { meetsAnywhere, problem, isPolling, hasRelay, failures } = connectionStatusOf(room)
    const steps = connectivitySteps(
      {
        relay: relayState,
        problem,
        isPolling,
        hasRelay,
        meetsAnywhere,
        hasAcceptedInvitation: this.#invitation.hasAcceptedInvitation,
        routes: this.peers.filter(({ isReachable }) => isReachable).map(({ route }) => route),
        failures,
      },
      t,
    )
    // A failure explains why someone is missing, so it must not stay hidden.
    return html`<details ?open=${failures.unreachedCount > 0 || room.incompatibilities.length > 0}><summary>${t('Connections of this tab')}</summary>
      <ol class="ladder" part="ladder">
        ${steps.map(
          ({ step, isReached, explanation }) => html`<li class=${isReached ? 'reached' : ''}>
            <span class="mark" aria-hidden="true">${isReached ? '✓' : '–'}</span><strong>${t(connectionMethodMessages[step])}</strong>
            <p class="quiet-text">${explanation}</p></li>`,
        )}
      </ol></details>`
  }
}

function renderChat(
  messages: readonly ChatMessage[],
  t: Translator,
  send: (event: SubmitEvent) => void,
): TemplateResult {
  const renderMessage = ({ sender, text }: ChatMessage) =>
    html`<li class=${sender === null ? 'own' : ''}><strong>${sender ?? t('you')}</strong> ${text}</li>`
  return html`<h3>${t('Messages')}</h3>
    <ol aria-label=${t('Messages')} aria-live="polite" tabindex="0">
      ${repeat(messages, message => message, renderMessage)}
    </ol>
    <form @submit=${send}>
      <input name="line" aria-label=${t('Message to everyone')} placeholder=${t('Message to everyone')}
        maxlength=${chatMessageLengthMax} autocomplete="off" />
      <button class="quiet" part="button">${t('Send')}</button>
    </form>`
}
