// The form in which a student acts as a client of their group's cluster, and the outcomes of their latest requests.

import { css, html, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Attempt, ClassClient } from '../../services/classroom/class-client.ts'
import { describeOutcome, type OutcomeContext } from '../lab/faults/request-outcomes.ts'

export const clientStyles = css`
  .client { display: grid; grid-template-columns: auto minmax(0, 1fr) auto; gap: var(--space-2); align-items: end; }
  .client label { display: grid; font-size: var(--small); }
  .client :is(select, button) { min-block-size: 2.75rem; border-color: var(--field); font-size: var(--text); }
  .client select { inline-size: 100%; padding-inline: var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); text-overflow: ellipsis; }
  .client button { font-weight: 600; }
  .attempts { display: grid; gap: var(--space-1); }
  .attempts:not(:has(p)) { position: absolute; }
  .attempts p { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--field); }
  .attempts .answered { border-color: var(--green); }
  .attempts :is(.refused, .unknown) { border-color: var(--vermillion); }
`

export function renderClient(client: ClassClient, context: OutcomeContext, redraw: () => void): TemplateResult {
  const { session, t, formatter } = context
  const { action, choice, server } = client
  const selectedIn = ({ target }: Event) => (target as HTMLSelectElement).value
  const option = (value: string, label: string, isSelected: boolean) =>
    html`<option value=${value} .selected=${live(isSelected)}>${label}</option>`
  const send = () => {
    void client.send().then(redraw)
    redraw()
  }
  return html`<section>
    <div class="client" role="group" aria-label=${t('Actions')}>
      <label>${formatter.t(action.choiceLabel)}
        <select @input=${(event: Event) => (client.choice = selectedIn(event))}>${client.choices.map(one => option(one, one, one === choice))}</select></label>
      <label>${t('Server to ask')}
        <select @input=${(event: Event) => (client.server = selectedIn(event) as PeerId)}>${session.members.map(id => option(id, formatter.node(id), id === server))}</select></label>
      <button type="button" @click=${send}>${formatter.t(action.label)}</button>
    </div>
    <div class="attempts small" role="status" aria-atomic="false">${repeat(
      client.attempts,
      attempt => attempt,
      attempt => renderAttempt(attempt, formatter.t(action.choiceLabel), context),
    )}</div>
  </section>`
}

function renderAttempt(
  { choice, sent, status }: Attempt,
  choiceLabel: string,
  context: OutcomeContext,
): TemplateResult {
  const outcome = describeOutcome(sent, context, status)
  return html`<p class=${outcome?.type ?? ''}><b>${choiceLabel} ${choice} → ${context.formatter.node(sent.action.node)}:</b> ${outcome?.sentence}</p>`
}
