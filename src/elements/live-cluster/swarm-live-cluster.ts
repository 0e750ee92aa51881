// The <swarm-live-cluster> element.

import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import type { PeerId } from '../../engine/core/ids.ts'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Room } from '../../network/room/room.ts'
import { baseStyles } from '../base-styles.ts'
import { loadElement } from '../element-loaders.ts'
import { LiveSessionClosedEvent, LiveSessionOpenedEvent } from '../lab/events.ts'
import { loadLab } from '../lab/protocol-loaders.ts'
import type { LabAttributes } from '../lab/session/experiment-from-attributes.ts'
import type { OpenedSession } from '../lab/session/open-from-attributes.ts'
import { LocalizeController } from '../localize-controller.ts'
import { ConnectionNotice } from '../room/connection-notice.ts'
import type { LiveLabSession } from './live-lab-session.ts'
import { lostQuorumText, nodeLabel } from './node-labels.ts'
import { backendStyles } from './styles.ts'
import { liveNodesMax, TooManyNodesError } from './too-many-nodes-error.ts'

type ClusterOperation = 'join' | 'restart'

type LiveSessionState = 'outside' | 'opening' | 'inside' | 'over'

const tooManyNodeMessages = {
  join: msg(
    'Could not join the cluster: real peers run at most {nodesMax} nodes. Choose fewer nodes, then leave the room and join it again.',
  ),
  restart: msg('Could not restart the cluster: real peers run at most {nodesMax} nodes. Choose fewer nodes.'),
}

const failedMessages = {
  join: msg(
    'Could not join the cluster. Reload the page, or use another room if it fails again. The console of the browser has the details.',
  ),
  restart: msg(
    'Could not restart the cluster. Try again, or reload the page. The console of the browser has the details.',
  ),
}

/**
 * Runs a lab on the peers of a room and shows who hosts each node. The network code loads when the user joins.
 *
 * @tag swarm-live-cluster
 * @fires {CustomEvent} swarm-live - The lab joined a live cluster.
 * @fires {CustomEvent} swarm-live-left - The lab left the live cluster.
 * @fires {CustomEvent} swarm-joined - The room was joined.
 * @fires {CustomEvent} swarm-leaving - The user is leaving. Pass a promise to `waitUntil` to finish work first.
 * @fires {CustomEvent} swarm-left - The room was left.
 * @csspart live-cluster
 */
export class SwarmLiveCluster extends LitElement {
  static override readonly styles = [baseStyles, backendStyles]
  static override readonly properties = {
    protocol: { type: String },
    room: { type: String },
    name: { type: String },
    password: { type: String },
    relays: { type: String },
    meet: { type: String },
    labAttributes: { attribute: false },
    sessionState: { state: true },
    isConfirmingRestart: { state: true },
    error: { state: true },
  }

  /** The name of the lab to run. */
  declare protocol: string
  /** The name of the room to join. */
  declare room: string
  /** The user's display name. */
  declare name: string
  /** The room's password, if it has one. */
  declare password: string
  /** Space-separated relay addresses. Defaults to the relay that serves the page. */
  declare relays: string
  /** Set to `anywhere` to find peers on other networks through public third-party servers. */
  declare meet: string
  /** The setup of the runs that this page starts. */
  declare labAttributes: LabAttributes
  declare private sessionState: LiveSessionState
  declare private error: ((t: Translator) => string) | null
  declare private isConfirmingRestart: boolean
  readonly #language = new LocalizeController(this)
  readonly #connectionNotice = new ConnectionNotice(this, () => this.#liveSession?.room)
  #liveSession: LiveLabSession | null = null
  /** Null outside of a room. A cluster that finishes opening in any other room is discarded. */
  #joinedRoom: Room | null = null
  #onRestartCancelled: (() => void) | null = null

  constructor() {
    super()
    this.protocol = this.room = this.name = this.password = this.relays = this.meet = ''
    this.labAttributes = {}
    this.sessionState = 'outside'
    this.error = null
    this.isConfirmingRestart = false
    this.addEventListener('swarm-joined', event => void this.#open(event.detail.room))
    this.addEventListener('swarm-leaving', ({ detail }) => {
      if (this.#liveSession !== null) detail.waitUntil(this.#liveSession.close()) // so that the others see a crash
    })
    this.addEventListener('swarm-left', () => this.#leave())
  }

  override connectedCallback(): void {
    super.connectedCallback()
    void loadElement('swarm-room')
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#leave() // the room element inside leaves the room itself
  }

  /**
   * Restarts the cluster with the current attributes: if others take part, only after the user has confirmed it. Calls `onCancelled` if
   * the user declines, or the restart fails.
   */
  async requestRestart(onCancelled: () => void): Promise<void> {
    this.#onRestartCancelled = onCancelled
    if (this.#liveSession?.cluster.otherParticipants.length === 0) return await this.#restartCluster()
    this.isConfirmingRestart = true
    await this.updateComplete
    this.renderRoot.querySelector<HTMLElement>('.confirmation')?.focus()
  }

  async #restartCluster(): Promise<void> {
    const onCancelled = this.#onRestartCancelled
    this.#onRestartCancelled = null
    this.isConfirmingRestart = false
    const hasRestarted = await this.#attempt(
      'restart',
      async () => await this.#liveSession?.restart(this.labAttributes),
    )
    if (!hasRestarted) onCancelled?.()
  }

  #cancelRestart(): void {
    this.isConfirmingRestart = false
    this.#onRestartCancelled?.()
    this.#onRestartCancelled = null
  }

  #toggleConfirmation(): void {
    if (this.isConfirmingRestart) this.#cancelRestart()
    else this.isConfirmingRestart = true
    this.renderRoot.querySelector<HTMLElement>('.restart')?.focus()
  }

  #show(opened: OpenedSession): void {
    this.#cancelRestart()
    this.dispatchEvent(new LiveSessionOpenedEvent(opened))
  }

  async #open(room: Room): Promise<void> {
    this.#joinedRoom = room
    this.sessionState = 'opening'
    await this.#attempt('join', async () => {
      const [lab, { LiveLabSession }] = await Promise.all([loadLab(this.protocol), import('./live-lab-session.ts')])
      if (this.#joinedRoom !== room) return
      if (lab === null) throw new Error(`protocol: no lab is called ${this.protocol.slice(0, 40)}`)
      const session = await LiveLabSession.open({
        lab,
        room,
        attributes: this.labAttributes,
        onRun: opened => {
          this.error = null
          this.#show(opened)
        },
        onChange: () => this.requestUpdate(),
        onError: why =>
          this.#showError(
            t =>
              t(
                'A part of the run has failed, so what is shown may be incomplete. The console of the browser has the details.',
              ),
            why,
          ),
      })
      if (this.#joinedRoom !== room) return await session.close()
      this.#liveSession = session
      this.sessionState = 'inside'
      this.#show(session.current)
    })
    if (this.#joinedRoom === room && this.#liveSession === null) this.sessionState = 'outside'
  }

  #leave(): void {
    this.#joinedRoom = null
    if (this.sessionState === 'opening') this.sessionState = 'outside'
    if (this.#liveSession === null) return
    this.#liveSession = null
    this.#cancelRestart()
    this.sessionState = 'over'
    this.dispatchEvent(new LiveSessionClosedEvent())
  }

  async #attempt(operation: ClusterOperation, run: () => Promise<void>): Promise<boolean> {
    const room = this.#joinedRoom
    this.error = null
    try {
      await run()
      return true
    } catch (error) {
      if (this.#joinedRoom !== room) return false // cancelled by leaving
      const sentence = (t: Translator) =>
        error instanceof TooManyNodesError
          ? t(tooManyNodeMessages[operation], { nodesMax: liveNodesMax })
          : t(failedMessages[operation])
      this.#showError(sentence, (error as Error).message)
      return false
    }
  }

  /** `details` are for developers: they are in English, and may quote other peers. */
  #showError(sentence: (t: Translator) => string, details: string): void {
    console.warn(details.slice(0, errorLengthMax))
    this.error = sentence
  }

  protected override updated(changed: PropertyValues): void {
    if (changed.has('sessionState') && this.sessionState === 'inside')
      this.renderRoot.querySelector('details')?.removeAttribute('open')
  }

  protected override render(): TemplateResult {
    const { t } = this.#language
    const { sessionState, error } = this
    const live = this.#liveSession
    return html`<section class="live-cluster" part="live-cluster" aria-label=${t('Run on real peers')}>
      <h3>${t('Run on real peers')}</h3>
      ${live === null ? html`<p class="quiet">${sessionState === 'over' ? t('You have left the cluster. Its recording stays here, and can be run again in the simulator under “Share”.') : t('Join this room to run the protocol in several browsers. Each participant runs one node, and every page shows the whole cluster. Participants can see each other’s network address.')}</p>` : this.#renderLive(live, t)}
      ${sessionState === 'opening' ? html`<p role="status">${t('Joining the cluster…')}</p>` : nothing}
      ${error === null ? nothing : html`<p class="error" role="alert">${t('An error occurred')}. ${error(t)}</p>`}
      <details class=${sessionState === 'outside' || sessionState === 'over' ? 'door' : ''} open>
        <summary>${t('Room and invitation')}</summary>
        <swarm-room .room=${this.room} .name=${this.name} .password=${this.password} .relays=${this.relays} .meet=${this.meet}></swarm-room>
      </details>
      ${this.#connectionNotice.render()}
    </section>`
  }

  #renderLive(live: LiveLabSession, t: Translator): TemplateResult {
    const { cluster, current, previous } = live
    const everyone = [cluster.self, ...cluster.otherParticipants]
    return html`<p role="status">${t('{participants, plural, one {You are the only participant} other {{participants} participants}}', { participants: everyone.length })}</p>
      ${this.#renderWallet(live, t) ?? this.#renderHosts(live, t)}
      <div role="status">${this.#renderNotice(live, t)}</div>
      <p class="quiet">${t('Press play to follow the live run. You can look at earlier events while it continues.')}</p>
      <p class="row">
        ${this.#renderShow(current, t('Show the live run'))}
        ${previous === null ? nothing : this.#renderShow(previous, t('Show the previous run'))}
        <button type="button" class="restart" aria-expanded=${this.isConfirmingRestart}
          @click=${() => this.#toggleConfirmation()}>${t('Restart for everyone…')}</button></p>
      ${
        this.isConfirmingRestart
          ? html`<p class="row confirmation" role="alert" tabindex="-1"><span>${t('All nodes start again with empty disks and the current set-up of this lab. The recording of the present run stays on every page.')}</span>
            <button type="button" class="primary" @click=${() => void this.#restartCluster()}>${t('{participants, plural, one {Restart} other {Restart for all {participants} participants}}', { participants: everyone.length })}</button>
            <button type="button" @click=${() => this.#toggleConfirmation()}>${t('Cancel')}</button></p>`
          : nothing
      }`
  }

  /** Says why the run cannot continue, why this page has no node, or why the run was replaced. */
  #renderNotice(live: LiveLabSession, t: Translator): TemplateResult | typeof nothing {
    const { cluster, room } = live
    const startNextRun = () => void this.#attempt('restart', () => live.restart())
    const notice = (text: string, action?: string) =>
      html`<p class="row notice">${text}
        ${action === undefined ? nothing : html`<button type="button" class="primary" @click=${startNextRun}>${action}</button>`}</p>`
    if (!cluster.hasQuorum) return notice(lostQuorumText(cluster, t), t('Restart with those who are here'))
    if (live.needsNextRun)
      return notice(t('This run started without you, so you are a client.'), t('Start the next run with everyone'))
    if (live.isAutomaticRun) return notice(t('Another tab joined, so the lab started a new run that includes it.'))
    const { author } = cluster.manifest
    return live.previous === null || author === cluster.self
      ? nothing
      : notice(t('The lab switched to a run that {name} started.', { name: participantNameOf(author, room, t) }))
  }

  #renderHosts({ cluster, room }: LiveLabSession, t: Translator): TemplateResult {
    const labelsOf = (nodes: typeof cluster.nodes) => nodes.map(node => nodeLabel(node, t))
    const nodesOf = (peer: PeerId) => labelsOf(cluster.nodes.filter(node => node.peer === peer && node.isReachable))
    const away = labelsOf(cluster.nodes.filter(node => !node.isReachable))
    return html`<ul class="hosts" aria-label=${t('Nodes by participant')}>
      ${[cluster.self, ...cluster.otherParticipants].map(peer => this.#renderHost(participantNameOf(peer, room, t), nodesOf(peer), t))}
      ${away.length === 0 ? nothing : this.#renderHost(t('Unreachable'), away, t)}
    </ul>`
  }

  /** Shows the participants, too. Null for labs without money. */
  #renderWallet({ cluster, room, session }: LiveLabSession, t: Translator): TemplateResult | null {
    const wallet = session.lab.onRealPeers?.wallet
    if (wallet === undefined) return null
    void loadElement('swarm-wallet')
    const names = new Map(
      cluster.nodes.filter(node => node.isReachable).map(({ id, peer }) => [id, participantNameOf(peer, room, t)]),
    )
    return html`<swarm-wallet .cluster=${cluster} .wallet=${wallet} .names=${names}></swarm-wallet>`
  }

  #renderShow(opened: OpenedSession, label: string): TemplateResult {
    return html`<button type="button" @click=${() => this.#show(opened)}>${label}</button>`
  }

  #renderHost(name: string, nodes: readonly string[], t: Translator): TemplateResult {
    return html`<li><span class="who">${name}</span>
      ${nodes.length === 0 ? html`<span class="quiet">${t('client')}</span>` : nodes.map(node => html`<span class="node">${node}</span>`)}
    </li>`
  }
}

/** Limits the error texts of other peers. */
const errorLengthMax = 300

function participantNameOf(peer: PeerId, room: Room, t: Translator): string {
  if (peer === room.self) return room.name === '' ? t('you') : `${room.name} (${t('you')})`
  return room.peers.get(peer)?.name.trim() || `${t('Guest')} ${peer.slice(-4)}`
}
