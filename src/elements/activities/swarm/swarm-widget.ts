// The base class of the swarm widgets. It draws the graph and one card per local peer, and keeps a session open for each
// of those peers. A subclass supplies the session and what to show of it.

import { type CSSResultGroup, html, LitElement, nothing, type PropertyDeclarations, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { RoomWithServices } from '../../../services/join-room.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import type { LocalPeer, SwarmMember } from '../../../services/page/swarm-members.ts'
import { loadElement } from '../../element-loaders.ts'
import { joinErrorText } from '../../room/join-error.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { textAttribute } from '../../shared/text-attribute.ts'
import { PageSwarmController } from '../frame/page-swarm-controller.ts'
import { type Annotation, type LinkStyle, renderGraph } from './graph.ts'
import { MessageReplay, type MessageStep } from './message-replay.ts'
import { widgetStyles } from './styles.ts'

type Content = TemplateResult | string | typeof nothing

interface SessionSlot<Session> {
  readonly closed: AbortController
  session?: Session
  error?: unknown
}

export abstract class SwarmWidget<Session> extends LitElement {
  static override readonly styles: CSSResultGroup = [baseStyles, widgetStyles]
  static override readonly properties: PropertyDeclarations = {
    room: textAttribute,
    joinedRoom: { attribute: false },
    noInvite: { type: Boolean, attribute: 'no-invite' },
  }

  /** Puts all visitors with the same room name into one swarm. By default, the swarm is private to the browser. */
  declare room: string
  /** A room from `joinRoom` to use instead of the page's swarm. */
  declare joinedRoom: RoomWithServices | null
  /** Hides the "Open another tab" and "Invite a device" buttons. Use it if the page has its own `<swarm-invite>`. */
  declare noInvite: boolean
  /** Identifies the widget to the other members. */
  protected abstract readonly kind: string
  protected readonly language = new LocalizeController(this)
  readonly #connection = new PageSwarmController(this, this.language, () => this.#syncSessions())
  readonly #slots = new Map<LocalPeer, SessionSlot<Session>>()
  readonly #replay = new MessageReplay(() => this.requestUpdate())
  readonly #resizeObserver = new ResizeObserver(([entry]) => this.#setGraphWidth(entry!.contentRect.width))
  #announced: { readonly swarm: PageSwarm; withdraw(): void } | null = null
  #graphWidthPx = 0

  constructor() {
    super()
    this.room = ''
    this.joinedRoom = null
    this.noInvite = false
  }

  /** Called once per local peer. The signal aborts when the peer closes or the element is removed. */
  protected abstract openSession(peer: LocalPeer, signal: AbortSignal): Promise<Session>
  /** Renders the body of a local peer's card. */
  protected abstract renderPeer(session: Session, peer: LocalPeer): Content
  /** Says what has just happened, or what to try. */
  protected abstract renderCaption(): Content

  /** Renders settings above the graph. */
  protected renderControls(): Content {
    return nothing
  }

  /** Renders results, which follow the caption. A wide widget that has them shows both next to the graph. */
  protected renderOverview?(): Content

  /** Renders anything that needs more width, below the graph and the caption. */
  protected renderDetails(): Content {
    return nothing
  }

  protected annotate(_member: SwarmMember): Annotation {
    return {}
  }

  protected showsLink(_a: PeerId, _b: PeerId): LinkStyle {
    return 'normal'
  }

  protected get t(): Translator {
    return this.language.t
  }

  /** Null until the swarm's code has loaded. */
  protected get swarm(): PageSwarm | null {
    return this.#connection.swarm
  }

  /** The open sessions, the visitor's first. */
  protected get sessions(): ReadonlyMap<LocalPeer, Session> {
    const sessions = new Map<LocalPeer, Session>()
    for (const peer of this.swarm?.peers ?? []) {
      const session = this.#slots.get(peer)?.session
      if (session !== undefined) sessions.set(peer, session)
    }
    return sessions
  }

  protected get members(): readonly SwarmMember[] {
    return this.swarm?.view.members ?? []
  }

  /** The members whose page has this kind of widget open. */
  protected get participants(): readonly SwarmMember[] {
    return this.members.filter(({ widgets }) => widgets.includes(this.kind))
  }

  protected nameOf(id: PeerId): string {
    return this.swarm?.nameOf(id) || this.t('Guest')
  }

  protected listOf(names: readonly string[]): string {
    return new Intl.ListFormat(this.language.code).format(names)
  }

  protected namesOf(ids: readonly PeerId[]): string {
    return this.listOf(ids.map(id => this.nameOf(id)))
  }

  protected hasLeft(peer: PeerId): boolean {
    return !this.members.some(({ id }) => id === peer)
  }

  /** A caption about a past event can name peers that the graph no longer shows. This sentence says so, or is empty. */
  protected departuresText(peers: Iterable<PeerId>): string {
    const left = [...new Set(peers)].filter(peer => this.hasLeft(peer))
    if (left.length === 0) return ''
    return this.t('{count, plural, one {{names} has since left.} other {{names} have since left.}}', {
      count: left.length,
      names: this.namesOf(left),
    })
  }

  /** Replays recorded messages on the graph. `append` queues them behind the current ones instead of replacing those. */
  protected showMessages(steps: readonly MessageStep[], { append = false } = {}): void {
    if (append) this.#replay.append(steps)
    else this.#replay.show(steps)
  }

  /** The steps that the replay has not finished yet, starting with the one that is playing. */
  protected get pendingSteps(): readonly MessageStep[] {
    return this.#replay.steps.slice(this.#replay.position)
  }

  /** Call this when an attribute that the sessions depend on has changed. */
  protected reopenSessions(): void {
    for (const { closed } of this.#slots.values()) closed.abort()
    this.#slots.clear()
    this.#syncSessions()
  }

  override connectedCallback(): void {
    super.connectedCallback()
    void loadElement('swarm-invite')
    void this.updateComplete.then(() => this.#resizeObserver.observe(this.renderRoot.querySelector('.picture')!))
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#resizeObserver.disconnect()
    this.#replay.show([])
  }

  protected override render(): TemplateResult {
    const { swarm, t } = this
    const hasSessions = this.sessions.size > 0
    const graph = renderGraph({
      members: this.members,
      links: swarm?.view.links ?? [],
      widthPx: this.#graphWidthPx || 640,
      replay: this.#replay,
      t,
      annotate: member => (hasSessions ? this.annotate(member) : {}),
      showsLink: (a, b) => (hasSessions ? this.showsLink(a, b) : 'normal'),
    })
    return html`<div class="widget" part="widget">
      <div class="top row">
        ${hasSessions ? this.renderControls() : nothing}${this.#renderStatus()}
        ${this.noInvite || this.joinedRoom ? nothing : html`<swarm-invite .room=${this.room}></swarm-invite>`}
      </div>
      ${this.#renderNotices()}
      <div class="columns ${this.renderOverview ? 'split' : ''}">
        <div class="picture">${graph}${this.#renderLegend()}</div>
        <div class="summary">
          <div class="caption" part="caption" aria-live="polite">${hasSessions ? this.renderCaption() : nothing}</div>
          ${hasSessions ? this.renderOverview?.() : nothing}
        </div>
        <div class="peers">
          ${repeat(
            swarm?.peers ?? [],
            peer => peer,
            peer => this.#renderCard(peer),
          )}
          <button type="button" class="add" ?hidden=${swarm?.pageRoom === null} ?disabled=${!swarm?.canAddPeer} @click=${() => swarm?.addPeer()}>${t('Add a peer')}</button>
        </div>
        <div class="below">${hasSessions ? this.renderDetails() : nothing}<slot></slot></div>
      </div>
    </div>`
  }

  #renderStatus(): TemplateResult {
    const { swarm, t } = this
    const count = this.members.filter(({ isOnline }) => isOnline).length
    const isLive = swarm !== null && swarm.peers.length > 0
    const texts = {
      none: t('{count, plural, one {Live: # peer} other {Live: # peers}}, no server', { count }),
      relay: t('{count, plural, one {Live: # peer} other {Live: # peers}}, discovery through the relay', { count }),
      public: t('{count, plural, one {Live: # peer} other {Live: # peers}}, discovery through public servers', {
        count,
      }),
    }
    const borrowed = t('{count, plural, one {Live: # peer} other {Live: # peers}}', { count })
    const waiting = this.#connection.error === null ? t('Starting peers…') : t('Not connected')
    return html`<p class="status ${isLive ? 'live' : ''}" part="status"><i class="dot"></i>${!isLive ? waiting : swarm.pageRoom === null ? borrowed : texts[swarm.pageRoom.servers]}</p>`
  }

  #renderNotices(): Content {
    const { swarm, t } = this
    const { error } = this.#connection
    if (error !== null) return this.#renderError(error)
    const links = swarm?.view.links ?? []
    const notices = [
      links.length > 0 && links.every(({ route }) => route === 'tabs')
        ? t('WebRTC is not connecting, so the peers in this browser use a BroadcastChannel instead.')
        : '',
      swarm?.pageRoom?.hasStorage === false
        ? t('Storage is blocked, so the peers keep everything in memory until you reload.')
        : '',
    ]
    return notices.some(Boolean) ? html`<p class="fallback small quiet">${notices.join(' ')}</p>` : nothing
  }

  #renderError(error: unknown): TemplateResult {
    const { t } = this
    return html`<p class="problem" role="alert">${t('Could not start: {reason}', { reason: joinErrorText(error, t) })}</p>`
  }

  #renderLegend(): TemplateResult {
    const { t } = this
    const { steps, position, isPlaying, restart } = this.#replay
    const recorded = isPlaying ? steps[position]! : steps.flat()
    const messages = recorded.filter(({ from, to }) => !this.hasLeft(from) && !this.hasLeft(to))
    if (messages.length === 0) return html`<div class="legend"></div>`
    const timings = messages.flatMap(({ tookMs }) => tookMs ?? [])
    const labels = [...new Set(messages.map(({ label }) => label))].slice(0, 3).join(', ')
    const parts = [
      isPlaying
        ? t('Slow motion, step {step} of {count}: {labels}', { step: position + 1, count: steps.length, labels })
        : t('{count, plural, one {# message} other {# messages}}', { count: messages.length }),
      timings.length === 0
        ? ''
        : t('the slowest really took {duration} ms', { duration: Math.max(1, Math.round(Math.max(...timings))) }),
    ]
    return html`<div class="legend row">
      <span>${parts.filter(Boolean).join(' · ')}</span>
      <button type="button" class="plain" @click=${restart}>${t('Replay')}</button>
    </div>`
  }

  #renderCard(peer: LocalPeer): TemplateResult {
    const { swarm, t } = this
    const { isVisitor, isOnline, color } = peer
    const name = peer.name || t('Guest')
    const title = isVisitor ? t('{name} (you)', { name }) : name
    const { session, error } = this.#slots.get(peer) ?? {}
    const waiting = error === undefined ? html`<p class="quiet">${t('Starting…')}</p>` : this.#renderError(error)
    const close = () => {
      swarm!.closePeer(peer)
      void this.updateComplete.then(() =>
        this.renderRoot.querySelector<HTMLElement>('.add')!.focus({ preventScroll: true }),
      )
    }
    return html`<div class="peer hue-${color} ${isOnline ? '' : 'offline'}" part="peer" role="group" aria-label=${title}>
      <div class="head row">
        <i class="dot"></i><b>${title}</b>
        <span class="grow quiet">${!isOnline ? t('offline') : isVisitor ? t('this tab') : t('on this page')}</span>
        <button type="button" class="plain" @click=${() => swarm!.setOnline(peer, !isOnline)}>${isOnline ? t('Go offline') : t('Reconnect')}</button>
        ${isVisitor ? nothing : html`<button type="button" class="plain" aria-label=${t('Close {name}', { name })} @click=${close}>✕</button>`}
      </div>
      <div class="body">${session === undefined ? waiting : this.renderPeer(session, peer)}</div>
    </div>`
  }

  #setGraphWidth(widthPx: number): void {
    if (widthPx === this.#graphWidthPx) return
    this.#graphWidthPx = widthPx
    this.requestUpdate()
  }

  #syncSessions(): void {
    const { swarm } = this
    if (this.#announced?.swarm !== swarm) {
      this.#announced?.withdraw()
      this.#announced = swarm && { swarm, withdraw: swarm.announceWidget(this.kind) }
    }
    const peers = swarm?.peers ?? []
    for (const [peer, { closed }] of this.#slots) {
      if (peers.includes(peer)) continue
      this.#slots.delete(peer)
      closed.abort()
    }
    for (const peer of peers) if (!this.#slots.has(peer)) void this.#open(peer)
  }

  async #open(peer: LocalPeer): Promise<void> {
    const slot: SessionSlot<Session> = { closed: new AbortController() }
    this.#slots.set(peer, slot)
    try {
      slot.session = await this.openSession(peer, slot.closed.signal)
    } catch (error) {
      if (slot.closed.signal.aborted) return
      console.error(error)
      slot.error = error
    }
    this.requestUpdate()
  }
}
