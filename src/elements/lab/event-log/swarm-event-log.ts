// The <swarm-event-log> element.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { TraceEvent } from '../../../engine/trace/event.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { countPrefixWhere } from '../../../lab/recording/binary-search.ts'
import { isKeyEvent } from '../../../lab/recording/run-history.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { LabViewElement } from '../view/base-element.ts'
import { LabTextsController } from '../view/texts-controller.ts'
import { type SentenceContext, traceEventSentences } from './trace-event-sentences.ts'

const pageSize = 30

/**
 * Lists a run's events as sentences, newest first. This is the accessible alternative to the diagrams.
 *
 * @tag swarm-event-log
 * @csspart caption
 * @csspart event-log
 */
export class SwarmEventLog extends LabViewElement {
  static override readonly styles = [
    baseStyles,
    css`
      header { display: flex; flex-wrap: wrap; justify-content: space-between; gap: var(--space-1) var(--space-3); }
      h3 { font-size: var(--text); }
      label { display: inline-flex; gap: var(--space-2); align-items: center; min-block-size: 1.75rem; font-size: var(--small); }
      /* The caption and the list have fixed heights, so that the content below them does not move. */
      .now { block-size: 6rem; overflow-y: auto; margin-block: var(--space-2) var(--space-3); padding: var(--space-2) var(--space-3); background: var(--raised); border-radius: var(--radius-surface); }
      .now p:first-child { font-size: var(--text); font-weight: 600; }
      .now p + p { margin-block-start: var(--space-1); color: var(--quiet); }
      .now, li button { overflow-wrap: anywhere; }
      ol { display: grid; align-content: start; block-size: 14rem; overflow-y: auto; }
      li button {
        display: grid;
        grid-template-columns: max-content 1fr;
        gap: var(--space-3);
        inline-size: 100%;
        padding: var(--space-1) var(--space-2);
        border: 0;
        border-radius: var(--radius-cell);
        background: none;
        text-align: start;
      }
      li .earlier { display: block; text-decoration: underline; text-underline-offset: 0.25em; }
      li.decisive { font-weight: 600; }
      time { min-inline-size: 7ch; color: var(--quiet); font-weight: 400; text-align: end; }
      li[aria-current] button { background: var(--raised); box-shadow: inset 3px 0 var(--accent); }
    `,
  ]
  static override readonly properties = {
    ...LabViewElement.properties,
    showsKeyEventsOnly: { state: true },
    shownCount: { state: true },
  }

  declare private showsKeyEventsOnly: boolean
  declare private shownCount: number
  readonly #language = new LocalizeController(this)
  readonly #labTexts = new LabTextsController(this, () => ({ lab: this.session?.lab, language: this.#language.code }))

  constructor() {
    super()
    this.showsKeyEventsOnly = true
    this.shownCount = pageSize
  }

  protected override render(): TemplateResult | typeof nothing {
    const { session } = this
    const { texts: labTexts } = this.#labTexts
    if (session === null || labTexts === null) return nothing
    const { t } = this.#language
    const context = { t, labTexts, formatter: this.formatter, memberCount: session.members.length }
    const lines = this.#latestEvents(session)
    return html`<section part="event-log">
      <header>
        <h3>${t('Event log')}</h3>
        <label
          ><input type="checkbox" .checked=${this.showsKeyEventsOnly} @change=${() => (this.showsKeyEventsOnly = !this.showsKeyEventsOnly)} />
          ${t('Key events only')}</label
        >
      </header>
      <div class="now" part="caption" tabindex="0">
        ${
          session.currentEvent === null
            ? html`<p>${t('No events yet.')}</p>`
            : traceEventSentences(session.currentEvent, context).map(sentence => html`<p>${sentence}</p>`)
        }
      </div>
      <ol>
        ${lines.slice(0, this.shownCount).map(event => this.#renderEvent(event, session, context))}
        ${
          lines.length > this.shownCount
            ? html`<li><button type="button" class="earlier" @click=${() => (this.shownCount += pageSize)}>${t('Show earlier events')}</button></li>`
            : nothing
        }
      </ol>
    </section>`
  }

  /** Returns one event more than is shown, so that the caller can tell whether earlier ones exist. */
  #latestEvents({ history, position }: LabSession): readonly TraceEvent[] {
    const wanted = this.shownCount + 1
    if (!this.showsKeyEventsOnly) return history.events.slice(Math.max(0, position - wanted), position).reverse()
    const before = countPrefixWhere(history.keyEventIndices, index => index < position)
    return history.keyEventIndices
      .slice(Math.max(0, before - wanted), before)
      .reverse()
      .map(index => history.events[index]!)
  }

  #renderEvent(event: TraceEvent, session: LabSession, context: SentenceContext): TemplateResult {
    const { index, atMs } = event
    const isHere = index === session.position - 1
    return html`<li class=${isKeyEvent(event) ? 'decisive' : ''} aria-current=${isHere ? 'step' : nothing}>
      <button type="button" @click=${() => session.goTo(index + 1)}>
        <time class="number">${this.formatter.number(atMs, 1)}</time><span>${traceEventSentences(event, context)[0]}</span>
      </button>
    </li>`
  }
}
