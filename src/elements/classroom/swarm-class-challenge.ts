// A challenge in a class: a student's seat, or the stage with the rules, the timer and the result.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { loadChallenge } from '../../services/challenges/catalog.ts'
import { type Challenge, type Result, verdictFor } from '../../services/challenges/challenge.ts'
import { extensionMs } from '../../services/challenges/referee.ts'
import { type ClassChallenge, placeOf } from '../../services/classroom/challenges/class-challenge.ts'
import { namesFor, resultFor, type Viewer } from '../../services/classroom/challenges/class-result.ts'
import type { Countdown } from '../../services/classroom/challenges/messages.ts'
import type { StudentGame } from '../../services/classroom/challenges/student-game.ts'
import type { JoinedClass } from '../../services/classroom/joined-class.ts'
import type { Lesson } from '../../services/classroom/lesson.ts'
import type { StageCommand, StageState } from '../../services/classroom/projector-link.ts'
import {
  announcementsOf,
  type CardOptions,
  FocusKeeper,
  gameTitleOf,
  playerStyles,
  renderAnnouncements,
  renderBriefing,
  renderCard,
  renderRules,
  roundTitleOf,
} from '../challenges/player-view.ts'
import { loadElement } from '../element-loaders.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { ClassController } from './class-controller.ts'

const timerIntervalMs = 250

const styles = css`
  :host { display: flex; flex-direction: column; gap: var(--space-2); min-block-size: 0; }
  .problem { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--vermillion); }
  .notice { font-weight: 600; }
  .timer { display: flex; gap: var(--space-2); align-items: center; font-size: var(--small); font-variant-numeric: tabular-nums; }
  .timer > progress { flex: 1; block-size: 0.6em; overflow: hidden; border: 0; border-radius: var(--radius-round); background: var(--line); appearance: none; }
  .timer > span { min-inline-size: 2.5em; text-align: end; }
  progress::-webkit-progress-bar { background: var(--line); }
  progress::-webkit-progress-value { background: var(--accent); }
  progress::-moz-progress-bar { background: var(--accent); }
  .seat > swarm-challenge-result { block-size: 34em; padding-block-start: var(--space-2); border-block-start: 1px solid var(--line); }

  .board { --small: var(--text); flex: 1; display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr); gap: var(--space-2) var(--space-5); min-block-size: 0; overflow-y: auto; }
  .board:has(> .state) { grid-template-rows: auto 1fr; }
  .board .goal { font-size: var(--large); font-weight: 600; line-height: 1.25; }
  .state { padding: var(--space-3); border-radius: var(--radius-surface); background: var(--raised); align-self: start; }
  .state h3 { font-size: var(--title); }
  .state .timer { font-size: var(--large); font-weight: 700; }
  .controls { display: flex; flex-wrap: wrap; gap: var(--space-2); align-items: center; }
  .controls > button { border-color: var(--field); }
  .controls > [aria-disabled='true'] { color: var(--quiet); cursor: default; }
  .controls > label { display: flex; gap: var(--space-2); align-items: center; min-block-size: 2.25rem; }
  .controls input { inline-size: 1em; block-size: 1em; margin: 0; accent-color: var(--accent); }
  @container (inline-size >= 44em) {
    .board:has(> .state) { grid-template: minmax(0, 1fr) / minmax(0, 3fr) minmax(0, 2fr); }
    .board > .state { order: 1; }
  }
  @container (inline-size >= 60em) {
    .board :is(.rules, .state) { font-size: var(--large); }
  }
`

interface Screen {
  readonly content: unknown
  readonly announcements: readonly string[]
}

export class SwarmClassChallenge extends LitElement {
  static override readonly styles = [baseStyles, playerStyles, styles]
  static override readonly properties = {
    joined: { attribute: false },
    stage: { attribute: false },
    t: { attribute: false },
  }

  /** Set this for a student's seat. */
  declare joined: JoinedClass | undefined
  /** Set this and `command` for the stage. */
  declare stage: StageState | undefined
  declare command: (command: StageCommand) => void
  declare t: Translator
  /** Another kind needs a new element. */
  #challenge: Challenge | null = null
  #hasFailed = false
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor() {
    super()
    new FocusKeeper(this)
    new ClassController(this, () => this.joined ?? null)
  }

  protected override firstUpdated(): void {
    const run = this.#lesson?.challenge
    if (!run) return
    Promise.all([loadChallenge(run.kind), loadElement('swarm-challenge-result')])
      .then(([challenge]) => (this.#challenge = challenge))
      .catch(error => {
        console.error(error)
        this.#hasFailed = true
      })
      .finally(() => this.requestUpdate())
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    clearTimeout(this.#timer)
  }

  protected override updated(): void {
    clearTimeout(this.#timer)
    if (this.isConnected && this.renderRoot.querySelector('.timer') !== null)
      this.#timer = setTimeout(() => this.requestUpdate(), timerIntervalMs)
  }

  get #lesson(): Lesson | undefined {
    return (this.stage ?? this.joined?.session)?.lesson
  }

  protected override render(): TemplateResult {
    const { t, stage, joined } = this
    const run = this.#lesson?.challenge
    const challenge = this.#challenge
    const hasFailed = this.#hasFailed || joined?.challenge?.hasFailed
    const screen =
      run &&
      challenge &&
      (stage ? this.#stageScreen(challenge, run, stage) : joined && this.#seatScreen(challenge, run, joined))
    return html`${hasFailed ? html`<p class="problem" role="alert">${t('This game could not run. Reload the page to try again.')}</p>` : nothing}
      ${screen ? screen.content : html`<p class="quiet" tabindex="-1">${t('Loading…')}</p>`}${renderAnnouncements(screen ? screen.announcements : [])}`
  }

  #seatScreen(challenge: Challenge, run: ClassChallenge, joined: JoinedClass): Screen {
    const { t } = this
    const { lesson } = joined.session
    const place = placeOf(run, joined.room.self)
    const viewer = { t, lesson, group: place?.group ?? run.projected, nameOf: joined.nameOf }
    const game = joined.challenge?.game
    const card = game && run.phase !== 'rules' ? this.#cardOptionsOf(game, run, viewer, joined) : null
    const result = resultFor(challenge, viewer)
    if (result !== null && place === null) {
      // A latecomer is not connected to the players, and so could not name them in the drawing.
      const { headline, caption } = verdictFor(challenge, result)
      const content = html`<div class="seat stack"><h3 tabindex="-1">${headline}</h3><p>${caption}</p></div>`
      return { content, announcements: [headline, caption] }
    }
    if (result !== null) {
      const { content, announcements } = this.#resultScreen(challenge, run, result)
      return {
        content: html`<div class="seat stack">${card ? renderCard(card) : html`<h3 tabindex="-1">${gameTitleOf(run.game, t)}</h3>`}${content}</div>`,
        announcements: [...(card ? announcementsOf(card) : []), ...announcements],
      }
    }
    if (card)
      return { content: html`<div class="seat stack">${renderCard(card)}</div>`, announcements: announcementsOf(card) }
    const briefing = challenge.briefingOf(run.game, t)
    const waiting = place === null ? t('This game began without you. You will play in the next one.') : t('Starting…')
    const notice = run.phase === 'rules' ? t('The instructor will start the game.') : waiting
    return {
      content: html`<div class="seat stack">${renderBriefing(run.game, briefing, t)}<p class="notice box">${notice}</p></div>`,
      announcements: [gameTitleOf(run.game, t), briefing.title, briefing.goal, notice],
    }
  }

  #cardOptionsOf(
    game: StudentGame,
    run: ClassChallenge,
    viewer: Viewer,
    joined: JoinedClass,
  ): CardOptions<unknown> | null {
    const { t, lesson } = viewer
    const { seat } = game
    const card = seat?.table.seat(seat.number)?.card(namesFor(viewer), resultFor(game.challenge, viewer))
    if (!seat || !card) return null
    const { table, number } = seat
    const isPlaying = run.phase === 'playing'
    const notices = [
      run.isPaused && t('The instructor has paused the game.'),
      joined.session.instructor === null && t('The game continues when the instructor is back.'),
      table.isSilent(number) &&
        lesson.hasTimers &&
        t('You have missed two turns, so rounds may end without you. Choose to rejoin.'),
      table.hasMissedTurn(number) && t('Your last turn ran out, so your node chose for you.'),
    ]
    return {
      t,
      card,
      step: table.step,
      roundCount: game.challenge.rounds.length,
      timer: isPlaying && lesson.hasTimers ? renderTimer(game.countdown, t) : nothing,
      isEnabled: game.mayMove,
      mayType: lesson.mayType,
      notice: (isPlaying && notices.find(Boolean)) || '',
      move: move => game.move(move),
    }
  }

  #resultScreen(challenge: Challenge, run: ClassChallenge, result: Result<unknown>): Screen {
    const verdict = verdictFor(challenge, result)
    return {
      content: html`<swarm-challenge-result .kind=${run.kind} .result=${result} .verdict=${verdict}></swarm-challenge-result>`,
      announcements: [verdict.headline, verdict.caption],
    }
  }

  #stageScreen(challenge: Challenge, run: ClassChallenge, stage: StageState): Screen {
    const { t } = this
    const { lesson, students } = stage
    const nameOf = (student: string) => students.find(({ id }) => id === student)?.name ?? t('Guest')
    const result = resultFor(challenge, { t, lesson, group: run.projected, nameOf })
    if (result !== null) {
      const { content, announcements } = this.#resultScreen(challenge, run, result)
      const groups = challenge.showsOneGroup ? html`<slot name="groups"></slot>` : nothing
      return { content: html`${groups}<div class="board" tabindex="-1">${content}</div>`, announcements }
    }
    const briefing = challenge.briefingOf(run.game, t)
    const { title, details } = this.#stateOf(challenge, run, stage)
    return {
      content: html`<div class="board">
          <div class="state stack"><h3 tabindex="-1">${title}</h3>${details}</div>
          <div class="stack"><p class="goal">${briefing.goal}</p>${renderRules(run.game, briefing)}</div>
        </div>${this.#renderControls(run, lesson)}`,
      announcements: [title],
    }
  }

  #stateOf(
    { rounds }: Challenge,
    run: ClassChallenge,
    { lesson, students, game }: StageState,
  ): { title: string; details: TemplateResult } {
    const { t } = this
    if (run.phase === 'rules') {
      const count = students.filter(({ isPresent }) => isPresent).length
      const text = t(
        '{count, plural, =0 {No students are here yet.} one {# student is here.} other {# students are here.}} Bots fill the empty seats.',
        { count },
      )
      return {
        title: gameTitleOf(run.game, t),
        details: html`<p>${text}</p><p class="quiet">${t('Press Next to start the game.')}</p>`,
      }
    }
    const count = game?.decidingCount ?? null
    const between = game === null || game.step.type === 'opening' ? t('Starting…') : t('Finishing…')
    return {
      title: run.isPaused ? t('Paused') : roundTitleOf(game?.step ?? null, rounds.length, t) || between,
      details: html`${lesson.hasTimers ? renderTimer(game?.countdown ?? null, t) : nothing}
        <p>${count === null ? t('Decide on your device.') : t('{count, plural, =0 {Everyone has decided.} one {# student is deciding.} other {# students are deciding.}}', { count })}</p>
        ${game?.text ? html`<p>${t(game.text)}</p>` : nothing}`,
    }
  }

  #renderControls({ phase, isPaused }: ClassChallenge, { hasTimers }: Lesson): TemplateResult {
    const { t } = this
    const button = (command: StageCommand, label: string, isEnabled = true) =>
      html`<button type="button" aria-disabled=${!isEnabled} @click=${() => isEnabled && this.command(command)}>${label}</button>`
    const seconds = extensionMs / 1000
    return html`<div class="controls" role="group" aria-label=${t('Game')}>
      <label><input type="checkbox" .checked=${hasTimers} @change=${() => this.command('toggleTimers')}>${t('Timers')}</label>
      ${
        phase === 'playing'
          ? [
              button('togglePause', isPaused ? t('Resume') : t('Pause')),
              button('extendRound', t('+{seconds} s', { seconds }), hasTimers),
              button('endGame', t('End the game')),
            ]
          : nothing
      }</div>`
  }
}

/** Between rounds the timer is empty rather than gone, so that the buttons below it do not move. */
function renderTimer(countdown: Countdown | null, t: Translator): TemplateResult {
  const { remainingMs = 0, durationMs = 0, sinceMs = null } = countdown ?? {}
  const leftMs = Math.max(0, remainingMs - (sinceMs === null ? 0 : Date.now() - sinceMs))
  return html`<p class="timer" role="timer"><progress aria-hidden="true" max=${durationMs || 1} .value=${leftMs}></progress>
    <span>${durationMs === 0 ? '\u00a0' : t('{seconds} s', { seconds: Math.ceil(leftMs / 1000) })}</span></p>`
}
