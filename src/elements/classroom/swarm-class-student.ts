// What a student sees: the step's task, then its question, activity card or lab. The action fits on a phone without scrolling.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import { formatCode } from '../../network/room/roster/owner-key.ts'
import type { Standing } from '../../network/room/roster/roster-state.ts'
import type { ClassChallenge } from '../../services/classroom/challenges/class-challenge.ts'
import { type ClassActivity, groupIndexOf } from '../../services/classroom/class-activity.ts'
import type { JoinedClass } from '../../services/classroom/joined-class.ts'
import { isInLobby, isStepQuestion, sideIndexOf } from '../../services/classroom/lesson.ts'
import {
  generatedNameOf,
  imposedNameOf,
  nameLengthMax,
  replacementNameOf,
} from '../../services/classroom/student-names.ts'
import { connectionStatusOf } from '../../services/page/connection-status.ts'
import { pageRoomOf } from '../../services/page/page-room.ts'
import { setClientAlias } from '../../services/page/person.ts'
import { reachablePeers } from '../../services/reachability.ts'
import { loadElement } from '../element-loaders.ts'
import { routeMessages, stepOfPeerConnection } from '../room/connectivity-steps.ts'
import { pollingMessage, serverProblems, serverProblemText } from '../room/server-problems.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { Lazy } from '../shared/lazy-loading.ts'
import { ClassController } from './class-controller.ts'
import { runningTitleOf } from './class-words.ts'
import { markdown, markdownStyles } from './markdown.ts'
import { pollStyles, renderBallot } from './prediction-poll-view.ts'
import { classLabStyles, classroomStyles, runSummaryStyles } from './styles.ts'

/** The labs download in the background, once the student has had time to appear on the instructor's screen. */
const preloadDelayMs = 2000
/** A larger group is only counted. */
const namedMembersMax = 7

const fullMessage = msg(
  'This class is full. Keep this page open to join when someone leaves, or share a device with a classmate.',
)

const refusalMessages: Partial<Record<Standing, ReturnType<typeof msg>>> = {
  waiting: msg('Waiting for the instructor to admit you. Keep this page open.'),
  'locked-out': msg('This class is locked. Ask the instructor to let you in.'),
  removed: msg('The instructor has removed you from this class.'),
}

const styles = css`
  :host { display: flex; flex-direction: column; }
  header { position: relative; display: flex; gap: var(--space-2); align-items: center; padding-inline: var(--space-2) 0; border-block-end: 1px solid var(--line); }
  header input:not([type='checkbox']) { flex: 1; max-inline-size: 16rem; min-block-size: 2.25rem; border-color: var(--line); background: none; font-weight: 700; text-overflow: ellipsis; }
  header input:not([readonly]):is(:hover, :focus) { border-color: var(--field); }
  .connection { display: flex; gap: var(--space-2); align-items: center; margin-inline-start: auto; font-size: var(--small); white-space: nowrap; }
  .connection::before { content: ''; inline-size: 0.7em; block-size: 0.7em; border-radius: 50%; background: var(--vermillion); }
  .connection.live::before { background: var(--green); }
  .menu > summary { min-inline-size: 2.75rem; min-block-size: 2.75rem; list-style: none; font-weight: 700; text-align: center; }
  .menu > div { position: absolute; z-index: 2; inset-inline-end: var(--space-2); display: grid; gap: var(--space-2); inline-size: min(18rem, 90cqi); margin: 0; padding: var(--space-3); border: 1px solid var(--field); border-radius: var(--radius-surface); background: var(--ground); box-shadow: 0 8px 30px #0003; }
  .screen { flex: 1; display: flex; flex-direction: column; gap: var(--space-2); inline-size: 100%; max-inline-size: 36rem; margin-inline: auto; padding: var(--space-2) var(--space-3); }
  .screen:has(.followed > *) { max-inline-size: 80rem; }
  h2 { font-size: var(--large); line-height: 1.25; overflow-wrap: anywhere; }
  .task { color: var(--quiet); line-height: 1.35; }
  .task:has(~ :is(swarm-class-activity, .ballot), ~ .followed > swarm-own-node) { flex: none; max-block-size: 5.5lh; overflow-y: auto; }
  .task.alone { color: inherit; font-size: var(--large); }
  swarm-class-activity { flex: 1; margin-block-start: var(--space-1); }
  .welcome { gap: var(--space-4); padding-block-start: var(--space-4); }
  swarm-lab[keys='off']::part(player) { display: none; }
  .ballot { gap: var(--space-2); }
  .followed { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  @container (min-width: 64rem) {
    .followed:has(> swarm-own-node + .run-summary) { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); align-items: start; gap: var(--space-5); }
  }
`

export class SwarmClassStudent extends LitElement {
  static override readonly styles = [
    baseStyles,
    classroomStyles,
    classLabStyles,
    runSummaryStyles,
    markdownStyles,
    pollStyles,
    styles,
  ]
  static override readonly properties = { joined: { attribute: false }, t: { attribute: false } }

  /** Another class needs a new element. */
  declare joined: JoinedClass
  declare t: Translator
  declare setName: (name: string) => void
  /** Null in a rehearsal. */
  declare leave: (() => void) | null
  readonly #wakeLock = new WakeLock()
  readonly #labs = new Lazy(async () => {
    const [{ ClassLabs }, synchronizer] = await Promise.all([import('./class-labs.ts'), this.joined.loadLabs()])
    return new ClassLabs(this, this.joined, synchronizer)
  })
  #labsState: 'unwanted' | 'wanted' | 'failed' = 'unwanted'
  #preloading: ReturnType<typeof setTimeout> | undefined

  constructor() {
    super()
    new ClassController(this, () => this.joined)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    clearTimeout(this.#preloading)
    this.#wakeLock.set(false)
    setClientAlias(null)
  }

  protected override willUpdate(): void {
    const { room, session, words } = this.joined
    const { revision, shown, generatedNameStems: stems } = session.lesson
    setClientAlias(generatedNameOf(stems.length > 0 ? stems : words().nameStems, room.self))
    if (revision === 0) return
    this.#preloading ??= setTimeout(() => void this.#labs.load().catch(() => {}), preloadDelayMs)
    if (shown === null || this.#labsState !== 'unwanted') return
    this.#labsState = 'wanted'
    void this.#labs
      .load()
      .catch(() => (this.#labsState = 'failed'))
      .then(() => this.requestUpdate())
  }

  protected override updated(): void {
    const { labs, activity, challenge } = this.joined
    this.#wakeLock.set(this.isConnected && (labs?.isHosting === true || (activity?.session ?? challenge?.game) != null))
  }

  protected override render(): TemplateResult {
    const { t, leave } = this
    const { room, session } = this.joined
    const refusal = this.#refusal
    const isWelcoming = refusal !== undefined || isInLobby(session.lesson)
    const isConnected = session.instructor !== null
    const replacement = imposedNameOf(session.lesson, room.self) ? null : replacementNameOf(session.lesson, room.self)
    return html`<header>
        ${isWelcoming ? html`<b>${formatCode(this.joined.classCode)}</b>` : this.#renderNameField()}
        <span class="connection ${isConnected ? 'live' : ''}" role="status">${isConnected ? t('Connected') : t('Not connected')}</span>
        <details class="menu"><summary aria-label=${t('More')}>⋯</summary><div>
          ${isConnected ? html`<p class="small">${this.#connectionText} ${this.#relayDetail}</p>` : nothing}
          ${leave === null ? nothing : html`<button type="button" part="button" @click=${leave}>${t('Leave')}</button>`}
        </div></details>
      </header>
      <div class="screen">
        <p class="news small" role="status">${isConnected || refusal !== undefined ? nothing : this.#connectionText}</p>
        <p class="small" role="status">${replacement === null ? nothing : t('That name is taken, so you appear as {name}.', { name: replacement })}</p>
        ${isWelcoming ? this.#renderWelcome(refusal) : this.#renderStep()}
        ${refusal === undefined ? this.#labs.value?.renderForStudent() : nothing}
      </div>`
  }

  get #refusal(): ReturnType<typeof msg> | undefined {
    const { room, session, wasAdmitted } = this.joined
    if (connectionStatusOf(room).problem === 'room-full' && room.peers.size === 0) return fullMessage
    const standing = session.roster.standing ?? 'member'
    if (standing === 'removed' && !wasAdmitted)
      return msg('The instructor has declined your request to join this class.')
    return refusalMessages[standing]
  }

  #renderNameField(): TemplateResult {
    const { room, session } = this.joined
    const imposedName = imposedNameOf(session.lesson, room.self)
    return html`<input name="name" aria-label=${this.t('Your name')} maxlength=${nameLengthMax} autocomplete="nickname" .value=${imposedName ?? room.name}
      ?readonly=${imposedName !== null} title=${imposedName === null ? nothing : this.t('The instructor has set your name.')}
      @change=${({ target }: Event) => this.setName((target as HTMLInputElement).value.trim())} />`
  }

  #renderWelcome(refusal: ReturnType<typeof msg> | undefined): TemplateResult {
    const [{ t }, { room, session }] = [this, this.joined]
    const { lesson } = session
    return html`<section class="welcome">
      ${lesson.step.lesson === '' ? nothing : html`<h2>${lesson.step.lesson}</h2>`}
      ${refusal !== undefined ? html`<p class="news" role="alert">${t(refusal)}</p>` : session.instructor !== null && lesson.revision > 0 ? html`<p class="lead">${t('You are in. Keep this page open, and it will follow the instructor.')}</p>` : nothing}
      <label>${t('Your name')}${this.#renderNameField()}</label>
      ${imposedNameOf(lesson, room.self) === null ? nothing : html`<p class="quiet small">${t('The instructor has set your name.')}</p>`}
    </section>`
  }

  #renderStep(): TemplateResult {
    const [{ t }, { session }] = [this, this.joined]
    const { lesson } = session
    const { step, activity, challenge, shown } = lesson
    const title = step.title || runningTitleOf(lesson, t)
    const isAlone = shown === null && (activity ?? challenge) === null && !isStepQuestion(lesson)
    // A game's card needs the whole screen.
    const isPlaying = challenge !== null && challenge.phase !== 'rules'
    const labsText = this.#labsState === 'failed' ? t('The lab could not be loaded. Reload the page.') : t('Loading…')
    return html`<h2 class=${challenge === null ? '' : 'unseen'} aria-live="polite">${title}</h2>
      ${step.text === '' || isPlaying ? nothing : html`<div class="task ${isAlone ? 'alone' : ''}" tabindex=${isAlone ? nothing : 0}>${markdown(step.text)}</div>`}
      ${renderBallot(session, t)}
      ${activity === null ? nothing : this.#renderActivity(activity)}
      ${challenge === null ? nothing : this.#renderChallenge(challenge)}
      ${shown !== null && this.#labs.value === null ? html`<p class="quiet" role="status">${labsText}</p>` : nothing}`
  }

  #renderChallenge({ kind }: ClassChallenge): unknown {
    void loadElement('swarm-class-challenge')
    return keyed(kind, html`<swarm-class-challenge .joined=${this.joined} .t=${this.t}></swarm-class-challenge>`)
  }

  #renderActivity(activity: ClassActivity): TemplateResult {
    void loadElement('swarm-class-activity')
    const [{ t, joined }, { room, session, nameOf }] = [this, this.joined]
    const { lesson } = session
    const index = groupIndexOf(activity, room.self)
    const others = activity.groups[index]?.filter(id => id !== room.self) ?? []
    const names = new Intl.ListFormat(t.language).format([...others.map(nameOf), t('you')])
    const group =
      others.length < namedMembersMax
        ? t('Group {number}: {names}', { number: index + 1, names })
        : t('Group {number}', { number: index + 1 })
    const hasGroup = index >= 0 && activity.groups.length > 1
    const side = sideIndexOf(lesson, room.self) === 0 ? 'A' : 'B'
    return html`${hasGroup ? html`<p class="group-name small"><b>${group}</b></p>` : nothing}
      <p class="news small" role="status">${lesson.sides.length === 0 ? nothing : t('The class is split by a network partition. You are on side {name}.', { name: side })}</p>
      ${keyed(activity.runId, html`<swarm-class-activity .joined=${joined} .t=${t}></swarm-class-activity>`)}`
  }

  /** A student who is connected to the instructor has no need to know. */
  get #relayDetail(): string {
    const { problem, isPolling } = connectionStatusOf(this.joined.room)
    if (problem !== null) return this.t(serverProblems[problem].cause)
    return isPolling ? this.t(pollingMessage) : ''
  }

  get #searchText(): string {
    const { t } = this
    const { classCode, room } = this.joined
    const { servers, hasRelay } = connectionStatusOf(room)
    const code = formatCode(classCode)
    if (pageRoomOf(room).servers === 'none' && !pageRoomOf(room).needsConsent)
      return t(
        'Looking for the class {code}. This site has no relay, so only tabs of the instructor’s browser can join. Ask the instructor for another address.',
        { code },
      )
    return hasRelay && servers === 'joined'
      ? t(
          'Looking for the class {code}. Your connection works, so check the code if this takes long. To correct it, choose Leave from the ⋯ menu.',
          { code },
        )
      : t('Looking for the class {code}. If this takes long, check the code and your network.', { code })
  }

  get #connectionText(): string {
    const { t } = this
    const { room, session } = this.joined
    const { problem, servers, hasRelay } = connectionStatusOf(room)
    const { owner } = session.roster
    const instructor = owner === null ? undefined : room.peers.get(owner)
    if (instructor?.isReachable)
      return t('Connected to the instructor: {route}.', {
        route: t(routeMessages[stepOfPeerConnection(instructor.route)]),
      })
    // The browser knows this long before the relay's connection times out.
    if (instructor !== undefined && !navigator.onLine) return serverProblemText('offline', t)
    if (problem === 'no-relay')
      return `${t(serverProblems[problem].cause)} ${t('This page keeps trying. Tell the instructor, who may have a new address for you.')}`
    if (problem === 'unreachable')
      return `${t(serverProblems[problem].cause)} ${t('This page keeps trying. Check your Wi-Fi, and tell the instructor, who may have a new address for you.')}`
    if (problem !== null) return serverProblemText(problem, t)
    if (instructor !== undefined) return t('Reconnecting to the instructor…')
    if (session.lesson.instructors.length === 0) return this.#searchText
    if (reachablePeers(room).length > 0) return t('The instructor is away. You are still connected to other students.')
    return hasRelay && servers === 'joined'
      ? t('The instructor is away. You are still connected to the relay, so keep this page open.')
      : t(
          'Not connected to the instructor. This page will reconnect automatically. If the class has continued without you, check your network.',
        )
  }
}

/** Keeps the screen on while a device runs a node, because a phone that locks its screen suspends the page. */
export class WakeLock {
  #isWanted = false
  #request: Promise<WakeLockSentinel | null> | null = null

  /** Cheap enough to call after every update. */
  set(isWanted: boolean): void {
    if (isWanted === this.#isWanted) return
    this.#isWanted = isWanted
    if (isWanted) document.addEventListener('visibilitychange', this.#renew)
    else document.removeEventListener('visibilitychange', this.#renew)
    this.#renew()
  }

  /** Browsers release the lock whenever the page is hidden. They refuse it on plain HTTP and may refuse it to save power. */
  readonly #renew = (): void => {
    void this.#request?.then(lock => lock?.release())
    const mayRequest = this.#isWanted && document.visibilityState === 'visible' && 'wakeLock' in navigator
    this.#request = mayRequest ? navigator.wakeLock.request('screen').catch(() => null) : null
  }
}
