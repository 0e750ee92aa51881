// The <swarm-live-cluster> element connects a lab to a room and lists the participants.

import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import { toError } from '../../../engine/core/to-error.ts'
import type { LabAttributes, OpenedSession } from '../../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { MainAction } from '../../../lab/main-action.ts'
import type { Translator } from '../../../locales/translator.ts'
import { RoomLinkError } from '../../../network/room/link.ts'
import type { InspectorSource } from '../../../services/inspector/source.ts'
import type { ActionReport } from '../../../services/live-lab/action-feed.ts'
import { type LiveActionOptions, performLiveAction } from '../../../services/live-lab/live-action.ts'
import type { LiveLabSession } from '../../../services/live-lab/live-lab-session.ts'
import { liveNodesMax, TooManyNodesError } from '../../../services/live-lab/too-many-nodes-error.ts'
import { openTab } from '../../../services/page/browser-tabs.ts'
import { type JoinAttempt, Joiner, type JoinState } from '../../../services/page/joiner.ts'
import { KnownNames, nameLengthMax } from '../../../services/page/known-names.ts'
import { onPageLinkChange, pageLinkFields } from '../../../services/page/page-link.ts'
import type { PageRoom } from '../../../services/page/page-room.ts'
import { claimTabName, onProfileChange, profileOfTabIn, rename, showNameIn } from '../../../services/page/person.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { loadElement } from '../../element-loaders.ts'
import { ConnectionNotice } from '../../room/connection-notice.ts'
import {
  renderAnotherTab,
  renderInvitation,
  renderOpenWindow,
  renderPublicServerConsent,
} from '../../room/invitation-view.ts'
import { joinErrorText, RoomSettingError } from '../../room/join-error.ts'
import { openPageRoom } from '../../room/room-from-attributes.ts'
import { animalsIn } from '../../shared/animal-names.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { LiveLinkEvent, LiveSessionOpenedEvent } from '../events.ts'
import { requireLab } from '../session/open-from-attributes.ts'
import { hostedNodesText, missingNodesText, restartText } from './node-labels.ts'
import { renderParticipants } from './participants.ts'
import { liveClusterStyles } from './styles.ts'

type ClusterOperation = 'join' | 'restart'

interface Joined {
  readonly live: LiveLabSession
  readonly names: { nameOf(peer: PeerId): string }
  readonly pageRoom: PageRoom
  /** Knows where the participants run. */
  readonly swarm: PageSwarm
  readonly network: InspectorSource
}

const tooManyNodeMessages = {
  join: msg('Could not join the cluster: real peers run at most {nodesMax} nodes. Choose fewer nodes and try again.'),
  restart: msg('Could not restart the cluster: real peers run at most {nodesMax} nodes. Choose fewer nodes.'),
}

const failedMessages = {
  join: msg(
    'Could not join the cluster. Reload the page, or use another room if it fails again. See the browser console for details.',
  ),
  restart: msg('Could not restart the cluster. Try again, or reload the page. See the browser console for details.'),
}

const runFailedMessage = msg(
  'Part of the run failed, so this view may be incomplete. See the browser console for details.',
)

/**
 * Runs a lab on the peers of a room for as long as it is on the page, shows who hosts each node, and invites others.
 *
 * @tag swarm-live-cluster
 * @fires {CustomEvent} swarm-live - The lab joined a live run.
 * @fires {Event} change - `runOn` changed, because another tab of this browser did so.
 * @fires {CustomEvent} swarm-link - The link to the live run changed.
 * @csspart live-cluster
 * @csspart qr
 * @csspart window
 */
export class SwarmLiveCluster extends LitElement {
  static override readonly styles = [baseStyles, liveClusterStyles]
  static override readonly properties = {
    protocol: { type: String },
    runOn: { type: String, attribute: 'run-on' },
    room: { type: String },
    name: { type: String },
    password: { type: String },
    relays: { type: String },
    meet: { type: String },
    links: { type: String },
    labAttributes: { attribute: false },
    shownSession: { attribute: false },
    isConfirmingRestart: { state: true },
    error: { state: true },
  }

  /** The name of the lab to run. */
  declare protocol: string
  /** `tabs` stays inside this browser, and `devices` also uses the relays. */
  declare runOn: 'tabs' | 'devices'
  /** The room in which the peers meet. Defaults to the one in the page's link, or a new one. */
  declare room: string
  /** The user's display name. Defaults to their saved name, or a generated one. */
  declare name: string
  /** The room's password, if it has one. */
  declare password: string
  /** Space-separated relay addresses. Defaults to the relay that serves the page. */
  declare relays: string
  /** Set to `anywhere` to find devices through public third-party servers, once the user agrees. */
  declare meet: string
  /** Set to `off` to ignore the page's link. */
  declare links: string
  /** The setup of the runs that this page starts. @internal */
  declare labAttributes: LabAttributes
  /** What the lab is showing, which may be an earlier run or a simulation. @internal */
  declare shownSession: LabSession | null
  declare private error: ((t: Translator) => string) | null
  declare private isConfirmingRestart: boolean
  readonly #language = new LocalizeController(this)
  readonly #connectionNotice = new ConnectionNotice(this, () => this.#joined?.live.room)
  readonly #joiner = new Joiner<Joined>(state => this.#stateChanged(state))
  /** Stays open while this page is in its room or waiting to enter it. */
  #pageRoom: PageRoom | null = null
  /** Null if the user asked for the restart with this element's own button. */
  #restartRequest: { readonly onCancelled: () => void; readonly reason: string | undefined } | null = null

  constructor() {
    super()
    this.protocol = this.room = this.name = this.password = this.relays = this.meet = this.links = ''
    this.runOn = 'tabs'
    this.labAttributes = {}
    this.shownSession = this.error = null
    this.isConfirmingRestart = false
  }

  override connectedCallback(): void {
    super.connectedCallback()
    // Properties that were set before the element was defined are applied only by its first update.
    void this.updateComplete.then(() => (this.isConnected ? this.#join() : undefined))
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#joiner.leave()
  }

  get #joined(): Joined | null {
    return this.#joiner.value
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('runOn')) this.#applyRunOn()
  }

  #applyRunOn(): void {
    if (this.runOn === 'devices') this.#pageRoom?.share()
    else this.#pageRoom?.makePrivate()
  }

  /** The room's reach can also be changed by another tab of this browser. */
  #reachChanged(pageRoom: PageRoom): void {
    const runOn = pageRoom.isShared ? 'devices' : 'tabs'
    if (runOn !== this.runOn) {
      this.runOn = runOn
      this.dispatchEvent(new Event('change'))
    }
    this.dispatchEvent(new LiveLinkEvent(pageRoom.tabLink))
    this.requestUpdate()
  }

  /** Why the live run was replaced or resumed, for the lab to show above its diagram. @internal */
  get latestRestart(): { readonly text: string; readonly actionLabel: string; readonly act: () => void } | null {
    if (this.#joined === null) return null
    const { live, names } = this.#joined
    const { t } = this.#language
    const text = restartText(live, peer => names.nameOf(peer), t)
    if (text === null) return null
    return live.cluster.hasResumed
      ? { text, actionLabel: t('Start a new run'), act: () => void this.requestRestart(() => {}) }
      : { text, actionLabel: t('Review the previous run'), act: () => this.#show(live.previous!) }
  }

  /**
   * Restarts the cluster with the current attributes, asking for confirmation first if there are other participants.
   * Calls `onCancelled` if the user declines or the restart fails. The confirmation starts with `reason`.
   */
  async requestRestart(onCancelled: () => void, reason?: string): Promise<void> {
    this.#restartRequest = { onCancelled, reason }
    if (this.#joined?.live.cluster.otherParticipants.length === 0) return await this.#restartCluster()
    this.isConfirmingRestart = true
    this.requestUpdate() // The confirmation may be open already, for another reason.
    await this.updateComplete
    this.renderRoot.querySelector<HTMLElement>('.confirmation')?.focus()
  }

  /** A button that adds a tab to the run. It is empty until the room is joined. @internal */
  renderAnotherTab(): TemplateResult | typeof nothing {
    const pageRoom = this.#joined?.pageRoom
    return pageRoom === undefined ? nothing : renderAnotherTab(() => pageRoom.tabLink, this.#language.t)
  }

  /** @internal */
  get hasJoined(): boolean {
    return this.#joined !== null
  }

  /** The real connections and messages. Nothing is loaded or captured until this is rendered. @internal */
  renderNetworkView(): TemplateResult | typeof nothing {
    if (this.#joined === null) return nothing
    void loadElement('swarm-inspector')
    return html`<swarm-inspector .source=${this.#joined.network}></swarm-inspector>`
  }

  /** The name that the other participants see. It is empty until the room is joined. */
  get userName(): string {
    return this.#joined?.live.room.name ?? ''
  }

  /** @internal */
  async performAction(action: MainAction, options: Omit<LiveActionOptions, 'restart'>): Promise<void> {
    if (this.#joined === null) return
    await performLiveAction(this.#joined.live, action, { ...options, restart: traitor => this.runAgain(traitor) })
  }

  /** @internal */
  reportAction(report: ActionReport): void {
    this.#joined?.live.actionFeed.publish(report)
  }

  /** @internal */
  actionsOfOthers(): readonly (ActionReport & { readonly name: string })[] {
    if (this.#joined === null) return []
    const { live, names } = this.#joined
    return live.actionFeed.ofOthers.map(report => ({ ...report, name: names.nameOf(report.author) }))
  }

  /** Starts the next run of a one-shot protocol without asking, since a finished run has nothing to lose. */
  async runAgain(traitor: PeerId | null): Promise<void> {
    await this.#restart(live => live.restart(undefined, { traitor }))
  }

  async #restartCluster(): Promise<void> {
    const request = this.#restartRequest
    this.#restartRequest = null
    this.isConfirmingRestart = false
    const hasRestarted = await this.#restart(live => live.restart(this.labAttributes))
    if (!hasRestarted) request?.onCancelled()
  }

  #cancelRestart(): void {
    this.isConfirmingRestart = false
    this.#restartRequest?.onCancelled()
    this.#restartRequest = null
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

  #join(): Promise<void> {
    this.error = null
    return this.#joiner.join(async (attempt, arrive) => {
      const pageRoom = await this.#openRoom(attempt)
      await attempt.askUser(pageRoom)
      const joined = await this.#open(attempt, pageRoom)
      arrive(joined)
      this.#show(joined.live.current)
    })
  }

  #stateChanged(state: JoinState<Joined>): void {
    if (state.type === 'failed') this.#showFailure('join', state.error)
    this.#cancelRestart()
    this.requestUpdate()
  }

  async #openRoom(attempt: JoinAttempt): Promise<PageRoom> {
    const { protocol, room, password, relays, meet, runOn } = this
    const ignoresLink = this.links === 'off'
    const settings = {
      room,
      password,
      relays,
      meet,
      ignoresLink,
      asksForConsent: true,
      startsPrivate: runOn === 'tabs',
    }
    const pageRoom = await attempt.open(openPageRoom({ purpose: `lab ${protocol}`, ...settings }))
    attempt.signal.throwIfAborted()
    this.#pageRoom = pageRoom
    attempt.signal.addEventListener('abort', () => (this.#pageRoom = null))
    // A tab that asks for "Browser tabs" joins the other tabs' run as it is, without disconnecting their guests.
    if (this.runOn === 'devices' || this.runOn !== runOn) this.#applyRunOn()
    pageRoom.subscribe(() => this.#reachChanged(pageRoom))
    this.#reachChanged(pageRoom)
    const isForOtherRoom = (link: URLSearchParams) => link.get('lab') === protocol && link.get('room') !== pageRoom.name
    if (!ignoresLink && room === '')
      onPageLinkChange(() => isForOtherRoom(pageLinkFields()) && void this.#join(), attempt.signal)
    return pageRoom
  }

  async #open(attempt: JoinAttempt, pageRoom: PageRoom): Promise<Joined> {
    const [lab, { LiveLabSession }, { acquireSwarmOfRoom }, { sourceOfLiveLab }] = await Promise.all([
      requireLab(this.protocol),
      import('../../../services/live-lab/live-lab-session.ts'),
      import('../../../services/page/swarm.ts'),
      import('./network-source.ts'),
      claimTabName(),
    ])
    await this.#language.loaded
    const room = await attempt.enter(pageRoom)
    const profile = () => profileOfTabIn(room, animalsIn(this.#language.t), pageRoom.isOwn)
    showNameIn(room, () => this.name || profile().name)
    const acquiring = acquireSwarmOfRoom(room, animalsIn(this.#language.t), profile())
    const { value: swarm } = await attempt.hold(acquiring, ({ release }) => release())
    await attempt.hold(
      swarm.subscribe(() => this.requestUpdate()),
      stop => stop(),
    )
    const known = new KnownNames(room)
    const names = { nameOf: (peer: PeerId) => known.nameOf(peer) ?? `${this.#language.t('Guest')} ${peer.slice(-4)}` }
    const opening = LiveLabSession.open({
      lab,
      room,
      attributes: this.labAttributes,
      get isPrivate() {
        return !pageRoom.isShared
      },
      nameOf: peer => names.nameOf(peer),
      onRun: opened => {
        this.error = null
        this.#show(opened)
      },
      onChange: () => this.requestUpdate(),
      onError: details => this.#showError(t => t(runFailedMessage), details),
    })
    // The cluster closes before the room does, so that the others see a crash rather than silence.
    const live = await attempt.hold(opening, session => session.close())
    room.on('peer-change', () => this.#redraw())
    const stopFollowingName = onProfileChange(() => this.#redraw())
    await attempt.hold(stopFollowingName, stop => stop())
    return { live, names, pageRoom, swarm, network: sourceOfLiveLab(live, swarm) }
  }

  #redraw(): void {
    this.requestUpdate()
    this.#joined?.live.session.notifyListeners()
  }

  /** Returns false if the restart failed. */
  async #restart(restart: (live: LiveLabSession) => Promise<void>): Promise<boolean> {
    const joined = this.#joined
    this.error = null
    try {
      if (joined !== null) await restart(joined.live)
      return true
    } catch (error) {
      if (joined === this.#joined) this.#showFailure('restart', toError(error))
      return false
    }
  }

  #showFailure(operation: ClusterOperation, error: Error): void {
    const sentence = (t: Translator) => {
      if (error instanceof RoomSettingError || error instanceof RoomLinkError)
        return `${t('Could not join')}: ${joinErrorText(error, t)}`
      return error instanceof TooManyNodesError
        ? t(tooManyNodeMessages[operation], { nodesMax: liveNodesMax })
        : t(failedMessages[operation])
    }
    this.#showError(sentence, error.message)
  }

  /** `details` are for developers: they are in English, and may quote other peers. */
  #showError(sentence: (t: Translator) => string, details: string): void {
    console.warn(details.slice(0, errorLengthMax))
    this.error = sentence
  }

  protected override render(): TemplateResult {
    const { t } = this.#language
    const { error } = this
    return html`<section class="live-cluster" part="live-cluster" aria-labelledby="title">
      <h3 id="title">${t('Participants')}</h3>
      ${error === null ? nothing : html`<p class="error" role="alert">${t('An error occurred')}. ${error(t)}</p>`}
      ${this.#joined === null ? this.#renderJoining(t) : this.#renderLive(this.#joined, t)}
      ${this.#connectionNotice.render()}
    </section>`
  }

  #renderJoining(t: Translator): TemplateResult {
    const { state } = this.#joiner
    if (state.type === 'consent') return renderPublicServerConsent(state.pageRoom, t)
    if (state.type === 'failed')
      return html`<p><button type="button" @click=${() => void this.#join()}>${t('Try again')}</button></p>`
    if (state.type !== 'password') return html`<p role="status">${t('Joining the cluster…')}</p>`
    const submit = (event: SubmitEvent) => {
      event.preventDefault()
      this.password = String(new FormData(event.target as HTMLFormElement).get('password')).trim()
      void this.#join()
    }
    return html`<form class="row" @submit=${submit}>
      <label class="row">${t('Password')}<input name="password" type="password" autocomplete="off" required></label>
      <button class="primary">${t('Join')}</button>
    </form>`
  }

  #renderInvitation({ live, pageRoom }: Joined, t: Translator): TemplateResult | typeof nothing {
    if (!pageRoom.isShared)
      return html`<p class="quiet">${t('This run is private to this browser.')} ${hostedNodesText(live.cluster, t)}</p>`
    if (pageRoom.needsConsent) return nothing // The connection notice asks for it.
    const access = t('Anyone with the link can join this run, see its messages and restart it.')
    return html`<details ?open=${live.backend === 'tabs'}>
      <summary>${t('Invite a device')}</summary>
      ${pageRoom.servers === 'none' ? renderPublicServerConsent(pageRoom, t) : renderInvitation(pageRoom.linkTo(), access, t)}
    </details>`
  }

  #renderLive(joined: Joined, t: Translator): TemplateResult {
    const { live } = joined
    const { cluster, current, previous } = live
    const everyone = [cluster.self, ...cluster.otherParticipants]
    const onRename = ({ target }: Event) => {
      this.name = ''
      rename(live.room, (target as HTMLInputElement).value.trim().slice(0, nameLengthMax))
    }
    return html`<p class="unseen" role="status">${t('{participants, plural, one {You are the only participant} other {{participants} participants}}', { participants: everyone.length })}</p>
      ${renderParticipants(live, joined.swarm.view, joined.names.nameOf, t)} ${this.#renderWallet(joined)}
      <div role="status">${this.#renderNotice(joined, t)}</div>
      ${this.#renderWorkloadSwitch(live, t)} ${this.#renderInvitation(joined, t)}
      <p class="row">
        <span class="another-tab">${this.renderAnotherTab()} ${renderOpenWindow(() => openTab(joined.pageRoom.tabLink, { asWindow: true }), t)}</span>
        <button type="button" class="restart" aria-expanded=${this.isConfirmingRestart}
          @click=${() => this.#toggleConfirmation()}>${t('Restart for everyone…')}</button></p>
      ${
        this.isConfirmingRestart
          ? html`<p class="row confirmation" role="alert" tabindex="-1"><span><b>${this.#restartRequest?.reason}</b> ${t('All nodes restart with empty disks and this lab’s current settings. Every participant keeps the recording of the current run.')}</span>
            <button type="button" class="primary" @click=${() => void this.#restartCluster()}>${t('{participants, plural, one {Restart} other {Restart for all {participants} participants}}', { participants: everyone.length })}</button>
            <button type="button" @click=${() => this.#toggleConfirmation()}>${t('Cancel')}</button></p>`
          : nothing
      }
      <div class="row">
        <label class="row">${t('Your name')}<input name="name" maxlength=${nameLengthMax} autocomplete="nickname" .value=${live.room.name} @change=${onRename}></label>
        ${this.shownSession !== current.session ? this.#renderShow(current, t('Show the live run')) : previous && this.#renderShow(previous, t('Show the previous run'))}
      </div>`
  }

  #renderWorkloadSwitch({ workload, workloadSwitch }: LiveLabSession, t: Translator): TemplateResult | typeof nothing {
    if (workload === undefined) return nothing
    return html`<label class="row"><input type="checkbox" .checked=${workloadSwitch.isOn}
      @change=${({ target }: Event) => workloadSwitch.set((target as HTMLInputElement).checked)}>${t('Background requests')}</label>`
  }

  /** Offers the next run if this one has lost nodes, has none for this page, or depends on a single tab. */
  #renderNotice({ live }: Joined, t: Translator): TemplateResult | typeof nothing {
    const { cluster } = live
    const startNextRun = () => void this.#restart(() => live.restart())
    const notice = (text: string, action: string) =>
      html`<p class="row notice">${text}
        <button type="button" class="primary" @click=${startNextRun}>${action}</button></p>`
    if (!cluster.hasQuorum) return notice(missingNodesText(cluster, t), t('Restart with those who are here'))
    if (live.needsNextRun && live.isRestarting)
      return html`<p class="notice">${t('Restarting the run to give this tab a node…')}</p>`
    if (live.needsNextRun)
      return notice(t('This run started without you, so you are a client.'), t('Start the next run with everyone'))
    // This run may well be worth continuing, so people on other devices do not lose it to a single click.
    const restart = live.backend === 'tabs' ? startNextRun : () => void this.requestRestart(() => {})
    const offer = (text: string, action: string) =>
      html`<p class="row notice">${text} <button type="button" @click=${restart}>${action}</button></p>`
    if (live.hasLostHost) return offer(missingNodesText(cluster, t), t('Restart with those who are here'))
    if (live.isLopsided && live.backend === 'tabs')
      return offer(t('One tab runs most of the nodes.'), t('Restart and spread them evenly'))
    return nothing
  }

  #renderWallet(joined: Joined): TemplateResult | typeof nothing {
    const { cluster, session } = joined.live
    const wallet = session.lab.onRealPeers?.wallet
    if (wallet === undefined) return nothing
    void loadElement('swarm-miners')
    const names = new Map(
      cluster.nodes.filter(node => node.isReachable).map(({ id, peer }) => [id, joined.names.nameOf(peer)]),
    )
    return html`<swarm-miners .cluster=${cluster} .wallet=${wallet} .names=${names}></swarm-miners>`
  }

  #renderShow(opened: OpenedSession, label: string): TemplateResult {
    return html`<button type="button" @click=${() => this.#show(opened)}>${label}</button>`
  }
}

/** Error text can come from other peers, so it is truncated. */
const errorLengthMax = 300
