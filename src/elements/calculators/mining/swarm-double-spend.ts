// The <swarm-double-spend> element.

import { html, LitElement, type TemplateResult } from 'lit'
import { doubleSpendProbability, isPaymentUndone } from '../../../algorithms/blockchain/double-spend-probability.ts'
import type { ChartPart, SwarmPart } from '../../../diagrams/model/parts.ts'
import { SeededRandom } from '../../../engine/core/seeded-random.ts'
import { loadElement } from '../../element-loaders.ts'
import { renderHeading } from '../../embed/embed-button.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { miningStyles } from './styles.ts'

const paymentCount = 100
const confirmationsMax = 10

/**
 * Shows how often a double spend succeeds, given the attacker's hash power and the number of confirmations.
 *
 * @tag swarm-double-spend
 * @csspart double-spend
 */
export class SwarmDoubleSpend extends LitElement {
  static override readonly styles = [baseStyles, miningStyles]
  static override readonly properties = {
    sharePercent: { state: true },
    confirmations: { state: true },
  }

  declare private sharePercent: number
  declare private confirmations: number
  readonly #language = new LocalizeController(this)

  constructor() {
    super()
    this.sharePercent = 30
    this.confirmations = 1
  }

  override connectedCallback(): void {
    super.connectedCallback()
    void loadElement('swarm-diagram')
  }

  protected override render(): TemplateResult {
    const { t } = this.#language
    const share = this.sharePercent / 100
    const races = Array.from({ length: paymentCount }, (_, race) =>
      isPaymentUndone(new SeededRandom(race), share, this.confirmations),
    )
    const average = Math.round(100 * doubleSpendProbability(share, this.confirmations))
    return html`<section part="double-spend" aria-labelledby="title">
      ${renderHeading(this, t('Double-spend attack'), t)}
      <p>${t('Ben pays Ana for a bicycle while secretly mining a fork without that payment. If his fork overtakes the public chain, he publishes it and the payment is reversed. How many confirmations should Ana wait for?')}</p>
      <div class="sliders">
        <label>${t('Ben’s share of the hash power')}
          <input type="range" min="0" max="60" step="5" .value=${`${this.sharePercent}`} aria-valuetext=${`${this.sharePercent} %`}
            @input=${({ target }: Event) => void ((this.sharePercent = (target as HTMLInputElement).valueAsNumber))} />
          <span class="number">${this.sharePercent} %</span></label>
        <label>${t('Confirmations')}
          <input type="range" min="0" max=${confirmationsMax} .value=${`${this.confirmations}`}
            @input=${({ target }: Event) => void ((this.confirmations = (target as HTMLInputElement).valueAsNumber))} />
          <span class="number">${this.confirmations}</span></label>
      </div>
      <p class="number" role="status">${t('{count} of these 100 payments are reversed. The expected number is {average}.', { count: races.filter(Boolean).length, average: t.number(average) })}</p>
      <swarm-diagram .diagram=${{ type: 'row', parts: [dotsOf(races), this.#chart(share)] }} .t=${t} .labels=${{ nodes: t('Payments') }}></swarm-diagram>
    </section>`
  }

  #chart(share: number): ChartPart {
    const { t } = this.#language
    const points = Array.from(
      { length: confirmationsMax + 1 },
      (_, blocks) => [blocks, 100 * doubleSpendProbability(share, blocks)] as const,
    )
    return {
      type: 'chart',
      x: { text: t('Confirmations'), ticks: [0, 2, 4, 6, 8, 10] },
      y: { text: t('% of payments reversed'), ticks: [0, 25, 50, 75, 100] },
      series: [{ hue: 'vermillion', text: t('Ben has {percent}%', { percent: this.sharePercent }), points }],
      now: this.confirmations,
    }
  }
}

const dotsOf = (races: readonly boolean[]): SwarmPart => ({
  type: 'swarm',
  nodes: races.map((isUndone, race) => ({ id: `${race + 1}`, ...(isUndone && { hue: 'vermillion' }) })),
})
