// What one player sees of a game, in a class or alone: the rules, a card for each round, and the announcements for a screen reader.

import { css, html, type LitElement, nothing, type ReactiveController, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import type { Card, Choice, Code, Fact, Field } from '../../services/challenges/card.ts'
import type { Briefing, GameNumber } from '../../services/challenges/challenge.ts'
import type { Step } from '../../services/challenges/schedule.ts'

/** Longer labels get a row each. */
const shortLabelMax = 14

export const playerStyles = css`
  .stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); align-content: start; overflow-wrap: anywhere; }
  .small { font-size: var(--small); }
  h3 { font-size: var(--large); line-height: 1.25; }
  h3:focus-visible { outline-offset: 0; }
  .round { display: flex; gap: var(--space-2); justify-content: space-between; font-size: var(--small); font-weight: 600; }
  .rules { display: grid; gap: var(--space-2); padding-inline-start: 1.2em; list-style: disc; line-height: 1.35; }
  .rules.changed > :first-child { font-weight: 700; }
  .box { padding: var(--space-2) 0.75em; border-radius: var(--radius-control); background: var(--raised); line-height: 1.35; }
  .box.good { background: var(--good-ground); }
  .box.bad { background: var(--bad-ground); }
  .label { display: block; color: var(--quiet); font-size: var(--small); text-align: start; }
  code { font-family: var(--mono); }
  mark { background: var(--info-ground); color: inherit; font-weight: 700; text-decoration: underline; }
  .blocks { display: flex; flex-wrap: wrap; gap: var(--space-1); }
  .blocks > li { padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-cell); font-weight: 600; }
  table { inline-size: 100%; border-collapse: collapse; line-height: 1.3; }
  caption.label { display: table-caption; }
  th, td { padding: 0.25em 0.5em 0.25em 0; border-block-start: 1px solid var(--line); text-align: start; }
  thead th { border: 0; color: var(--quiet); font-size: var(--small); font-weight: 400; }
  .choices { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); }
  .choices.short { grid-template-columns: repeat(2, minmax(0, 1fr)); }
  .choice { display: flex; flex-wrap: wrap; gap: 0 var(--space-2); align-items: center; align-content: center; justify-content: space-between; min-block-size: 3rem; padding: var(--space-1) 0.75em; border-color: var(--field); font-weight: 600; line-height: 1.2; text-align: start; }
  .choices.short > .choice:not(.secondary) { flex-direction: column; flex-wrap: nowrap; align-items: start; justify-content: center; }
  .choice.secondary { grid-column: 1 / -1; justify-content: center; font-weight: 400; }
  .choice > .hint { font-size: var(--small); font-weight: 400; }
  .choice > .hint > code { font-size: var(--text); }
  .choice[aria-disabled='true'], .choice[aria-disabled='true']:hover:not(:disabled) { border-color: var(--line); background: none; color: var(--quiet); cursor: default; }
  .choice.choice[aria-pressed='true'], .choice.choice[aria-pressed='true']:hover:not(:disabled) { border-color: var(--ink); background: var(--ink); color: var(--ground); }
  .choice[aria-pressed='true'] mark { background: none; }
  .field { display: flex; gap: var(--space-2); align-items: end; }
  .field > label { flex: 1; min-inline-size: 0; }
  .field input { inline-size: 100%; min-block-size: 2.75rem; padding-inline: var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); }
  .field > button { min-block-size: 2.75rem; }
  @media (forced-colors: active) { .choice[aria-pressed='true'] { border-width: 4px; } }
`

export const gameTitleOf = (game: GameNumber, t: Translator): string => t('Game {game} of 2', { game })

export const roundTitleOf = (step: Step | null, count: number, t: Translator): string =>
  step !== null && 'round' in step ? t('Round {number} of {count}', { number: step.round + 1, count }) : ''

export const renderRules = (game: GameNumber, { rules }: Briefing): TemplateResult =>
  html`<ul class="rules ${game === 2 ? 'changed' : ''}">${rules.map(rule => html`<li>${rule}</li>`)}</ul>`

export const renderBriefing = (game: GameNumber, briefing: Briefing, t: Translator): TemplateResult =>
  html`<p class="round">${gameTitleOf(game, t)}</p><h3 tabindex="-1">${briefing.title}</h3>
    <p>${briefing.goal}</p>${renderRules(game, briefing)}`

export interface CardOptions<Move> {
  readonly t: Translator
  readonly card: Card<Move>
  readonly step: Step | null
  /** The game may end sooner. */
  readonly roundCount: number
  /** Goes between the round's number and the goal. */
  readonly timer?: unknown
  readonly isEnabled: boolean
  readonly mayType: boolean
  /** Why the player cannot move right now, or what became of their last turn. */
  readonly notice: string
  move(move: Move): void
}

/** Buttons are reused from round to round and are never `disabled`, so that they keep the focus. */
export function renderCard<Move>(options: CardOptions<Move>): TemplateResult {
  const { t, card, step, roundCount, timer, mayType, notice } = options
  const { role, goal, facts = [], question, choices = [], field, feedback, notes = [] } = card
  const isShort = choices.length > 3 && choices.every(one => one.isSecondary || one.label.length <= shortLabelMax)
  return html`<p class="round"><span>${roundTitleOf(step, roundCount, t)}</span><span class="role">${role}</span></p>
    ${timer}
    ${step?.type === 'over' ? nothing : html`<p class="quiet">${goal}</p>`}
    ${facts.map(renderFact)}
    <h3 id="question" tabindex="-1">${question}</h3>
    ${field && mayType ? renderField(field, options) : nothing}
    ${choices.length === 0 ? nothing : html`<div class="choices ${isShort ? 'short' : ''}" role="group" aria-labelledby="question">${choices.map(choice => renderChoice(choice, options))}</div>`}
    ${feedback ? html`<p class="feedback box ${feedback.tone}">${feedback.text}</p>` : nothing}
    ${notice === '' ? nothing : html`<p class="notice">${notice}</p>`}
    ${notes.map(note => html`<p class="quiet small">${note}</p>`)}`
}

function renderChoice<Move>(choice: Choice<Move>, { isEnabled, move }: CardOptions<Move>): TemplateResult {
  const { label, hint, isChosen = false, isSecondary } = choice
  // The second click of a double click would answer the next question unread.
  const press = ({ detail }: MouseEvent) => isEnabled && detail < 2 && move(choice.move)
  return html`<button type="button" class="choice ${isSecondary ? 'secondary' : ''}" aria-pressed=${isChosen} aria-disabled=${!isEnabled} @click=${press}>
    <span>${label}</span> ${hint ? html`<span class="hint">${typeof hint === 'string' ? hint : renderCode(hint)}</span>` : nothing}</button>`
}

function renderField<Move>(field: Field<Move>, { isEnabled, move }: CardOptions<Move>): TemplateResult {
  const submit = (event: SubmitEvent) => {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    const text = String(new FormData(form).get('text')).trim()
    if (!isEnabled || text === '') return
    form.reset()
    move(field.moveOf(text))
  }
  return html`<form class="field" @submit=${submit}>
    <label><span class="label">${field.label}</span><input name="text" required maxlength=${field.lengthMax} autocomplete="off"></label>
    <button class="primary" aria-disabled=${!isEnabled}>${field.button}</button></form>`
}

const renderCode = ({ text, marked = 0 }: Code): TemplateResult =>
  html`<code>${marked === 0 ? nothing : html`<mark>${text.slice(0, marked)}</mark>`}${text.slice(marked)}</code>`

function renderFact(fact: Fact): TemplateResult {
  const label = fact.label ? html`<span class="label">${fact.label}</span>` : nothing
  switch (fact.type) {
    case 'text':
      return html`<div>${label}<p class=${fact.tone ? `box ${fact.tone}` : ''}>${fact.text}</p></div>`
    case 'code':
      return html`<div>${label}${fact.lines.map(line => html`<p>${renderCode(line)}</p>`)}</div>`
    case 'blocks':
      return html`<div>${label}<ol class="blocks" aria-label=${fact.label}>${fact.blocks.map(block => html`<li>${block}</li>`)}</ol></div>`
    case 'table':
      return html`<table><caption class="label">${fact.label}</caption>
        ${fact.columns ? html`<thead><tr>${fact.columns.map(column => html`<th scope="col">${column}</th>`)}</tr></thead>` : nothing}
        <tbody>${fact.rows.map(([header, ...cells]) => html`<tr><th scope="row">${header}</th>${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody></table>`
  }
}

/** What a screen reader says about a card. The round is named only with a turn, so that waiting players are left in peace. */
export function announcementsOf<Move>({ t, card, step, roundCount, isEnabled, notice }: CardOptions<Move>): string[] {
  const { role = '', feedback, announcement = '', question, choices = [] } = card
  const hasTurn = isEnabled || choices.some(({ isChosen }) => isChosen)
  return [
    role,
    feedback?.text ?? '',
    announcement,
    hasTurn ? `${roundTitleOf(step, roundCount, t)}: ${question}` : question,
    notice,
  ]
}

/** Render this in one place for the whole game. Only the parts that change are read out. */
export const renderAnnouncements = (parts: readonly string[]): TemplateResult =>
  html`<div class="unseen announcements" aria-live="polite">${parts.map(part => html`<p>${part}</p>`)}</div>`

/** When an update removes the focused control, this moves the focus to the heading, from which Tab leads to the next choices. */
export class FocusKeeper implements ReactiveController {
  readonly #host: LitElement
  #hadFocus = false

  constructor(host: LitElement) {
    this.#host = host
    host.addController(this)
  }

  hostUpdate(): void {
    this.#hadFocus = this.#host.shadowRoot?.activeElement != null
  }

  hostUpdated(): void {
    const root = this.#host.shadowRoot
    if (this.#hadFocus && root?.activeElement === null)
      root.querySelector<HTMLElement>('[tabindex="-1"]')?.focus({ preventScroll: true })
  }
}
