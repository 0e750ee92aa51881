// The "Play the node" panel asks the student what their node should do, and reports what came of each answer.

import { css, html, type LitElement, nothing, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import { deepEqual } from '../../../engine/core/state-value.ts'
import type { Lab } from '../../../lab/define-lab.ts'
import type { AnyExercises, Exercise } from '../../../lab/exercise.ts'
import { protocolOptionsOf } from '../../../lab/experiment.ts'
import type { OpenedSession } from '../../../lab/experiment-from-attributes.ts'
import { experimentFromAttributes } from '../../../lab/experiment-from-attributes.ts'
import {
  currentQuestion,
  type JudgedAnswer,
  judge,
  type PosedQuestion,
  playOn,
  retry,
  submitAnswer,
  type Turn,
  takeOver,
  turnsOf,
} from '../../../lab/interactive/play-the-node.ts'
import { LabSession } from '../../../lab/interactive/session.ts'
import { withNodeNames } from '../../../lab/localized-formatter.ts'
import { isOver, violationsOf } from '../../../lab/player-moments.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import { type LabTexts, translatedEvidence } from '../../../lab/texts.ts'
import type { Translator } from '../../../locales/translator.ts'
import { adoptStyles } from '../../shared/lazy-loading.ts'
import { nodeNamesOf } from '../node-owners.ts'
import type { PlaybackController } from '../playback/controller.ts'
import { questionStyles, renderFeedback, renderQuestion } from './question-view.ts'
import { reveal } from './sections.ts'

interface PlayHost extends LitElement {
  readonly session: LabSession | null
  readonly playback: PlaybackController
  openSession(opening: Promise<OpenedSession>): Promise<void>
}

interface PlayView {
  readonly session: LabSession
  readonly labTexts: LabTexts
  readonly t: Translator
}

export class PlayTheNodePanel {
  readonly #host: PlayHost
  readonly #exercises = new WeakMap<Lab, AnyExercises>()
  /** Where the student last answered. The feedback stays up there, even if the next question is already waiting. */
  #answeredAt: { readonly run: object; readonly position: number } | null = null
  /** A live run records an answer only after a delay, so the feedback does not wait for that. */
  #latestAnswer: JudgedAnswer | null = null
  /** The student goes on playing when a live run restarts. */
  #isPlayingLive = false

  constructor(host: PlayHost) {
    this.#host = host
    adoptStyles(host, styles)
    host.addEventListener('swarm-run', () => {
      const session = host.session!
      this.#latestAnswer = null
      if (session.run.backend === 'simulated') this.#isPlayingLive = false
      if (this.#isPlayingLive) this.#playLive(session, true)
    })
  }

  /** Takes over the student's own node. Returns the options that would pace the run, or null if it has them already. */
  async startLive(session: LabSession): Promise<object | null> {
    const { liveOptions } = await this.#load(session.lab)
    this.#playLive(session, true)
    const options = protocolOptionsOf(session.lab, session.run.header)
    return deepEqual({ ...options, ...liveOptions }, options) ? null : liveOptions
  }

  #playLive(session: LabSession, isPlaying: boolean): void {
    this.#isPlayingLive = isPlaying
    const node = session.ownNode()
    const decisions = isPlaying ? Object.keys(this.#exercises.get(session.lab)?.questions ?? {}) : []
    if (node !== null) session.perform({ type: 'play', node, decisions })
  }

  /** Replaces the lab's run with an exercise, by default the first. */
  async start(lab: Lab, exercise?: Exercise): Promise<void> {
    await this.#host.openSession(this.#load(lab).then(all => open(lab, all, exercise ?? all.exercises[0]!)))
  }

  /** Moves the focus to the question, or else to the next thing to do. */
  async focus(): Promise<void> {
    await this.#host.updateComplete
    const panel = this.#host.renderRoot.querySelector<HTMLElement>('.play-node')
    const target = panel?.querySelector<HTMLElement>('.question, .moves button') ?? panel
    target?.focus({ preventScroll: true })
    reveal(panel)
  }

  render({ session, labTexts, t }: PlayView, stop: () => void): TemplateResult | typeof nothing {
    const names = nodeNamesOf(session, session.members, t)
    const view = { session, labTexts: { ...labTexts, t: withNodeNames(labTexts.t, names) }, t }
    const { lab, run } = session
    const all = this.#exercises.get(lab)
    if (all === undefined) {
      void this.#load(lab).then(() => this.#host.requestUpdate())
      return nothing
    }
    const turns = turnsOf(session, all)
    const right = turns.filter(({ isCorrect }) => isCorrect).length
    const onStop = () => {
      if (session.isLive) this.#playLive(session, false)
      stop()
    }
    return html`<section class="play-node" tabindex="-1" aria-label=${t('Play the node')}>
      <div class="bar">
        <h3>${t('You are {node}', { node: run.playedNode })}</h3>
        <span class="quiet number">${turns.length > 0 ? t('{right} of {count} correct', { right, count: turns.length }) : nothing}</span>
        <button type="button" class="quiet-button" @click=${onStop}>${t('Stop playing')}</button>
      </div>
      ${session.isLive ? this.#renderLive(view, all) : this.#renderExercise(view, all, turns)}
    </section>`
  }

  #renderExercise(view: PlayView, all: AnyExercises, turns: readonly Turn[]): TemplateResult {
    const { session, labTexts, t } = view
    const { lab, run } = session
    const index = all.exercises.findIndex(one => one.node === run.playedNode && one.scenario === run.header.scenario)
    const isAnswered = this.#answeredAt?.run === run && this.#answeredAt.position === session.position
    const question = isAnswered ? null : currentQuestion(session, all)
    const next = all.exercises[(index + 1) % all.exercises.length]!
    const choose = ({ target }: Event) => this.start(lab, all.exercises[(target as HTMLSelectElement).selectedIndex])
    return html`<select aria-label=${t('Exercise')} @change=${choose}>
        ${all.exercises.map(({ title }, at) => html`<option .selected=${live(at === index)}>${labTexts.t(title)}</option>`)}
      </select>
      <div class="result" role="status">${question === null ? renderResult(view, turns) : nothing}</div>
      ${question === null ? this.#renderMoves(view, turns, next) : this.#renderQuestion(view, question)}`
  }

  /** Questions arrive at any time, so each one is announced instead of taking the focus. */
  #renderLive(view: PlayView, all: AnyExercises): TemplateResult {
    const { session, labTexts, t } = view
    const question = currentQuestion(session, all)
    const idle = t('Your node has nothing to decide right now. The buttons below the diagram make things happen.')
    return html`<div aria-live="polite">${question === null ? html`<p class="quiet">${idle}</p>` : this.#renderQuestion(view, question)}</div>
      ${question && this.#latestAnswer && html`<p class="quiet">${t('Your answer to the previous question:')}</p>`}
      <div class="result" role="status">${this.#latestAnswer && renderFeedback(this.#latestAnswer, labTexts, t)} ${renderViolation(view)}</div>`
  }

  #renderQuestion({ session, labTexts }: PlayView, question: PosedQuestion): TemplateResult {
    return renderQuestion(question, labTexts, answer =>
      this.#act(() => {
        submitAnswer(session, question, answer)
        this.#latestAnswer = judge(question, answer)
        this.#answeredAt = { run: session.run, position: session.position }
      }),
    )
  }

  #renderMoves({ session, t }: PlayView, turns: readonly Turn[], next: Exercise): TemplateResult {
    const mistake = turns.find(({ isCorrect }) => !isCorrect)
    return html`<div class="moves">
      ${
        isFinished(session)
          ? this.#renderButton(t('Next exercise'), () => this.start(session.lab, next), 'primary')
          : this.#renderButton(t('Continue'), () => playOn(session), 'primary')
      }
      ${mistake === undefined ? nothing : this.#renderButton(t('Go back to my mistake'), () => retry(session, mistake))}
    </div>`
  }

  #renderButton(label: string, act: () => unknown, kind = ''): TemplateResult {
    return html`<button type="button" class=${kind} @click=${() => this.#act(act)}>${label}</button>`
  }

  async #act(act: () => unknown): Promise<void> {
    if (!this.#host.session?.isLive) this.#host.playback.pause()
    this.#answeredAt = null
    await act()
    this.#host.requestUpdate()
    await this.focus()
  }

  async #load(lab: Lab): Promise<AnyExercises> {
    const { default: exercises } = await lab.exercises!()
    this.#exercises.set(lab, exercises)
    return exercises
  }
}

function open(lab: Lab, exercises: AnyExercises, exercise: Exercise): OpenedSession {
  const { scenario } = exercise
  const options = exercise.options === undefined ? null : JSON.stringify(exercise.options)
  const attributes = { scenario, options, seed: null, nodes: null, mutant: null, hasRandomFaults: false }
  const manualActions = [takeOver(exercises, exercise)]
  const session = new LabSession(new SimulatedRun({ ...experimentFromAttributes(lab, attributes), manualActions }))
  playOn(session)
  return { session, attributes }
}

const isFinished = ({ run, isAtEnd }: LabSession): boolean => isAtEnd && isOver(run) && !run.heldInput

function renderResult(view: PlayView, turns: readonly Turn[]): TemplateResult {
  const { session, labTexts, t } = view
  const violation = renderViolation(view)
  const isEnd = isFinished(session)
  const [latest, mistake] = [turns.at(-1), turns.findLast(({ isCorrect }) => !isCorrect)]
  // Once a property fails or the run ends, the mistake that led there matters more than the latest answer.
  const isLookingBack = isEnd || (violation !== null && latest?.position !== session.position - 1)
  const shown = isLookingBack ? mistake : latest
  const summary = mistake
    ? t('No property was violated in this run, but you departed from the protocol.')
    : t('You followed the protocol, and every property held.')
  return html`${shown && renderFeedback(shown, labTexts, t)} ${violation ?? (isEnd ? html`<p><b>${summary}</b></p>` : nothing)}`
}

function renderViolation({ session, labTexts, t }: PlayView): TemplateResult | null {
  const violation = violationsOf(session.run).findLast(({ position }) => position <= session.position)
  if (violation === undefined) return null
  const title = t('{property} violated', { property: labTexts.propertyTitles[violation.property]! })
  return html`<p class="wrong"><b>${title}:</b> ${translatedEvidence(labTexts, violation.evidence)}</p>`
}

const styles = css`
  ${questionStyles}
  .play-node { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); padding: 0 var(--space-3) var(--space-3); border: 2px solid var(--accent); border-radius: var(--radius-surface); scroll-margin-block: var(--space-3); overflow-wrap: anywhere; }
  .play-node h3 { font-size: var(--text); }
  .play-node > .bar { margin-block-end: calc(-1 * var(--space-2)); font-size: var(--small); }
  .play-node .quiet-button { margin-inline-start: auto; }
  .play-node select { min-block-size: 2.25rem; padding-inline: var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-control); background: var(--ground); font-size: var(--control); }
  .play-node { order: -1; }
  /* In a single column, the student's own node comes before the cluster. */
  @container (inline-size < 68rem) {
    .side:has(.play-node) { display: contents; }
  }
`
