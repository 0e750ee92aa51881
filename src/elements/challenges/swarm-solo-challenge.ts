// An activity's challenge, for one person against bots. It takes the place of the activity's frame, and has the same height.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { type ActivityKind, activities } from '../../services/activities/catalog.ts'
import { loadChallenge } from '../../services/challenges/catalog.ts'
import { verdictFor } from '../../services/challenges/challenge.ts'
import { SoloChallenge } from '../../services/challenges/solo-challenge.ts'
import { loadElement } from '../element-loaders.ts'
import { baseStyles } from '../shared/base-styles.ts'
import {
  announcementsOf,
  type CardOptions,
  FocusKeeper,
  gameTitleOf,
  playerStyles,
  renderAnnouncements,
  renderBriefing,
  renderCard,
} from './player-view.ts'

const styles = css`
  .frame { display: flex; flex-direction: column; block-size: 33.75em; border: 1px solid var(--line); border-radius: var(--radius-surface); background: var(--ground); }
  .top { display: flex; flex: none; gap: var(--space-2); align-items: center; min-block-size: 3em; padding-inline: var(--space-3) var(--space-2); border-block-end: 1px solid var(--line); }
  h2 { flex: 1; font-size: var(--text); line-height: 1.2; }
  .top > button { font-size: var(--small); }
  .screen { flex: 1; min-block-size: 0; padding: var(--space-3) max(var(--space-3), 50cqi - 17em); overflow-y: auto; }
  .screen > button.primary { justify-self: start; min-block-size: 2.75rem; margin-block-start: var(--space-2); }
  .screen.result { display: flex; flex-direction: column; padding: var(--space-2) var(--space-3); }
  swarm-challenge-result { flex: 1; min-block-size: 22em; }
  .own { display: flex; flex-wrap: wrap; gap: var(--space-2); align-items: center; padding-block-start: var(--space-2); border-block-start: 1px solid var(--line); }
  .own > p { flex: 1 1 16em; font-size: var(--small); line-height: 1.35; }
  .problem { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--vermillion); }
  @container (width < 37.5em) {
    .frame { block-size: 50em; }
    .top { flex-wrap: wrap; justify-content: end; padding-block: var(--space-2); }
    h2 { flex-basis: 100%; }
  }
`

/** Dispatches `close` when the player wants to go back to the activity. */
export class SwarmSoloChallenge extends LitElement {
  static override readonly styles = [baseStyles, playerStyles, styles]
  static override readonly properties = { t: { attribute: false } }

  /** Another kind needs a new element. */
  declare kind: ActivityKind
  declare t: Translator
  /** The player has just chosen it from a menu, which has gone. */
  declare takesFocus: boolean
  #solo: SoloChallenge | null = null
  #hasFailed = false
  #connection = new AbortController()

  constructor() {
    super()
    new FocusKeeper(this)
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.#connection = new AbortController()
    void this.#load(this.#connection.signal)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#connection.abort()
  }

  async #load(signal: AbortSignal): Promise<void> {
    const onError = (error: unknown) => {
      console.error(error)
      this.#hasFailed = true
      this.requestUpdate()
    }
    try {
      const [challenge] = await Promise.all([loadChallenge(this.kind), loadElement('swarm-challenge-result')])
      if (signal.aborted) return
      this.#solo = new SoloChallenge(challenge, { signal, onChange: () => this.requestUpdate(), onError })
      this.requestUpdate()
      await this.updateComplete
      if (this.takesFocus) this.renderRoot.querySelector('h3')?.focus({ preventScroll: true })
    } catch (error) {
      onError(error)
    }
  }

  protected override render(): TemplateResult {
    const { t } = this
    const solo = this.#solo
    const { screen, announcements = [] } = solo === null ? { screen: this.#renderLoading() } : this.#viewOf(solo)
    return html`<div class="frame" part="frame">
      <div class="top"><h2>${t('Challenge: {title}', { title: t(activities[this.kind].title) })}</h2>
        ${solo?.phase === 'playing' ? html`<button type="button" @click=${() => solo.endGame()}>${t('End the game')}</button>` : nothing}
        <button type="button" @click=${() => this.dispatchEvent(new Event('close'))}>${t('Open the live demo')}</button></div>
      ${this.#hasFailed ? html`<p class="problem" role="alert">${t('This game could not run. Reload the page to try again.')}</p>` : nothing}
      ${screen}${renderAnnouncements(announcements)}
    </div>`
  }

  #renderLoading(): TemplateResult {
    return html`<p class="screen quiet">${this.#hasFailed ? nothing : this.t('Loading…')}</p>`
  }

  #viewOf(solo: SoloChallenge): { readonly screen: TemplateResult; readonly announcements?: readonly string[] } {
    const { t } = this
    const { game, challenge } = solo
    const card = solo.cardIn(t)
    const result = solo.resultIn(t)
    if (card === null)
      return {
        screen: html`<div class="screen stack">${renderBriefing(game, challenge.briefingOf(game, t), t)}
          <p class="quiet small">${t('You play against bots, with no time limit.')}</p>
          <button type="button" class="primary" @click=${() => solo.start(t)}>${t('Start the game')}</button></div>`,
      }
    if (result === null) {
      const options: CardOptions<unknown> = {
        t,
        card,
        step: solo.step,
        roundCount: challenge.rounds.length,
        isEnabled: solo.hasTurn,
        mayType: true,
        notice: '',
        move: move => solo.move(move),
      }
      const screen = html`<div class="screen stack">${renderCard(options)}</div>`
      return { screen, announcements: announcementsOf(options) }
    }
    const verdict = verdictFor(challenge, result)
    const own = [card.question, card.feedback?.text ?? '', ...(card.notes ?? [])].filter(Boolean).join(' ')
    const other = game === 1 ? 2 : 1
    return {
      screen: html`<div class="screen stack result" role="group" tabindex="-1" aria-label=${gameTitleOf(game, t)}>
        <swarm-challenge-result .kind=${this.kind} .result=${result} .verdict=${verdict}></swarm-challenge-result>
        <div class="own"><p>${own}</p>
          <button type="button" @click=${() => solo.showRules(game)}>${t('Play again', {}, 'game')}</button>
          <button type="button" class=${game === 1 ? 'primary' : ''} @click=${() => solo.showRules(other)}>${t('Go to game {game}', { game: other })}</button></div>
      </div>`,
      announcements: [verdict.headline, verdict.caption, own],
    }
  }
}
