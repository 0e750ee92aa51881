// What one miner sees and does: its balance, its latest attempt at a block, and a payment.

import { css, html, nothing, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import type { MinerModel } from '../../../services/activities/chains/miner-model.ts'
import type { CardContext } from '../../../services/activities/scene.ts'
import { renderPayForm } from '../chains/pay-form.ts'
import type { Card } from '../frame/content.ts'

export const cardStyles = css`
  .miner { display: flex; flex-wrap: wrap; gap: var(--space-2); align-items: center; }
  .miner .big { flex: 1 1 100%; white-space: nowrap; }
  .miner .lost { padding-inline: 0.3em; border-radius: var(--radius-control); background: var(--bad-ground); box-shadow: inset 0 0 0 2px var(--vermillion); }
  .miner button { flex: 1; }
  .attempt { display: grid; grid-template-columns: auto minmax(0, 1fr) 1em; column-gap: var(--space-2); margin: 0; padding: var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-control); background: var(--ground); font-size: var(--small); }
  .attempt dt { grid-column: 1; color: var(--quiet); }
  .attempt dd { margin: 0; overflow: hidden; font-family: var(--mono); text-overflow: ellipsis; white-space: nowrap; }
  @container (width < 37.5em) {
    .miner .big { flex-basis: 0; }
  }
`

export function renderCard(model: MinerModel, context: CardContext): Card {
  const { t } = context
  const toggle = ({ target }: Event) => model.setMining((target as HTMLInputElement).checked)
  const lostCoins = model.report.reorganization?.lostCoins ?? 0
  return {
    main: html`<div class="miner">
      <p class="big number">${t('{coins, plural, one {# coin} other {# coins}}', { coins: model.balance })}
        ${lostCoins === 0 ? nothing : html`<span class="lost" role="img" aria-label=${t('{coins} lost in the reorganization', { coins: lostCoins })}>−${lostCoins}</span>`}</p>
      <button type="button" class="primary" @click=${() => model.mineBlock()}>${t('Mine a block')}</button>
    </div>`,
    details: html`${renderAttempt(model, context)}
      <label class="check"><input type="checkbox" .checked=${live(model.isMining)} @change=${toggle} /> ${t('Keep mining')}</label>
      ${renderPayForm(model, context)}`,
  }
}

export function renderAttempt({ attempt, target }: MinerModel, { t }: CardContext): TemplateResult {
  const height = attempt?.minedHeight ?? null
  return html`<dl class="attempt">
    <dt>${t('Nonce')}</dt><dd>${attempt?.nonce.toLocaleString(t.language) ?? '–'}</dd>
    <dt>${t('Hash')}</dt>${renderHash(attempt?.hash ?? '–')}
    ${height === null ? nothing : html`<dd><span role="img" aria-label=${t('Mined block {height}', { height })}>✓</span></dd>`}
    <dt>${t('Target')}</dt>${renderHash(target ?? '–')}
  </dl>`
}

/** The leading zeros show at a glance whether a hash is below the target. */
function renderHash(hash: string): TemplateResult {
  const zeros = /^0*/.exec(hash)![0]
  return html`<dd title=${hash}><b>${zeros}</b>${hash.slice(zeros.length)}</dd>`
}
