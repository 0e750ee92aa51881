// The <swarm-shard-keys> element.

import { css, html, type TemplateResult } from 'lit'
import { styled } from '../../../diagrams/style-map.ts'
import { msg } from '../../../engine/core/text.ts'
import { CalculatorElement, calculatorStyles } from '../calculator-element.ts'
import { numberInput } from '../inputs.ts'
import { askedShards, ordersOfToday, type ShardKey, shardKeys, writeShares } from './shard-keys.ts'

/** A shard is hot if it gets more than one and a half times its fair share of the writes. */
const hotShardFactor = 1.5

const keyMessages = {
  customer: msg('By customer'),
  date: msg('By date'),
  product: msg('By product'),
}

const queryMessages = {
  customer: msg('“What has Ana ordered?”'),
  date: msg('“What was ordered yesterday?”'),
  product: msg('“Who has bought the teapot?”'),
}

const shardKeyStyles = css`
  section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h3 { font-size: var(--text); }
  table { inline-size: 100%; table-layout: fixed; border-collapse: collapse; }
  th, td { padding: 0 var(--space-3) var(--space-2) 0; text-align: start; vertical-align: top; }
  tbody th { padding-block-start: var(--space-2); border-block-start: 1px solid var(--line); font-weight: 400; }
  td { font-size: var(--small); }
  .shards { display: flex; gap: var(--space-1); max-inline-size: calc(3 * var(--space-5)); block-size: var(--space-4); margin-block-end: var(--space-1); }
  .writes .shards { block-size: var(--space-6); }
  .shards > div { flex: 1; display: grid; align-items: end; overflow: hidden; border: 1px solid var(--field); border-radius: var(--radius-cell); }
  .shards > div > div { background: var(--hue); forced-color-adjust: none; }
  label { display: grid; inline-size: min(22rem, 100%); font-size: var(--small); }
  input { min-block-size: 1.75rem; margin: 0; accent-color: var(--accent); }
`

const inputs = { bestseller: numberInput(0, 100, 50) }

/**
 * Compares three shard keys by how evenly they spread writes and how many shards a query touches.
 *
 * @tag swarm-shard-keys
 * @csspart shard-keys
 */
export class SwarmShardKeys extends CalculatorElement<typeof inputs> {
  static override readonly inputs = inputs
  static override readonly styles = [calculatorStyles, shardKeyStyles]
  static override readonly properties = { bestseller: { type: String } }

  /** The percentage of today's orders that are for one product, from 0 to 100. Defaults to 50. */
  declare bestseller: string | number | null

  protected override render(): TemplateResult {
    const { t } = this.language
    const orders = ordersOfToday(this.values.bestseller)
    const busiestByProduct = Math.max(...writeShares(orders, 'product'))
    return html`<section part="shard-keys" aria-labelledby="title">
      ${this.renderHeading(t('Choosing a shard key'))}
      <p>${t('A shop stores its orders on four shards, drawn as boxes. A good shard key spreads writes evenly and lets a query go to a single shard.')}</p>
      <table aria-labelledby="title">
        <thead><tr>${shardKeys.map(key => html`<th scope="col">${t(keyMessages[key])}</th>`)}</tr></thead>
        ${renderRow(t('Where do today’s orders go?'), key => this.#renderWrites(writeShares(orders, key)))}
        ${shardKeys.map(field => renderRow(t(queryMessages[field]), key => this.#renderQuery(askedShards(field, key))))}
      </table>
      <label>${t('How popular is the teapot today?')}
        <input type="range" min="0" max="100" step="10" .value=${`${this.values.bestseller}`}
          @input=${({ target }: Event) => this.change({ bestseller: (target as HTMLInputElement).valueAsNumber })} />
      </label>
      <p role="status">${t('{bestseller}% of today’s orders are for the teapot. Sharded by product, the busiest shard gets {busiest}%.', { bestseller: this.values.bestseller, busiest: percentOf(busiestByProduct) })}</p>
    </section>`
  }

  #renderWrites(shares: readonly number[]): TemplateResult {
    const { t } = this.language
    const busiest = Math.max(...shares)
    const isBalanced = busiest <= hotShardFactor / shares.length
    return html`<td class="writes" data-hue=${isBalanced ? 'blue' : 'vermillion'}>
      ${renderShards(shares)}${isBalanced ? t('evenly spread') : t('hot spot: {percent}%', { percent: percentOf(busiest) })}</td>`
  }

  #renderQuery(asked: readonly boolean[]): TemplateResult {
    const { t } = this.language
    const isToAll = asked.every(Boolean)
    return html`<td data-hue=${isToAll ? 'vermillion' : 'blue'}>
      ${renderShards(asked.map(Number))}${isToAll ? t('all shards') : t('one shard')}</td>`
  }
}

/** The header sits above its cells, so that three columns fit on a phone. */
const renderRow = (header: string, renderCell: (key: ShardKey) => TemplateResult): TemplateResult =>
  html`<tbody>
    <tr><th scope="rowgroup" colspan=${shardKeys.length}>${header}</th></tr>
    <tr>${shardKeys.map(renderCell)}</tr>
  </tbody>`

/** Draws one box per shard, filled in proportion to its share. */
const renderShards = (shares: readonly number[]): TemplateResult =>
  html`<div class="shards" aria-hidden="true">
    ${shares.map(share => html`<div><div ${styled({ 'block-size': `${percentOf(share)}%` })}></div></div>`)}
  </div>`

const percentOf = (share: number): number => Math.round(100 * share)
