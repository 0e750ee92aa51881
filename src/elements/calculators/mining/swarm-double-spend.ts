// The <swarm-double-spend> element.

import { html, type TemplateResult } from 'lit'
import { doubleSpendProbability, isPaymentUndone } from '../../../algorithms/blockchain/double-spend-probability.ts'
import type { ChartPart, SwarmPart } from '../../../diagrams/model/parts.ts'
import { SeededRandom } from '../../../engine/core/seeded-random.ts'
import { loadElement } from '../../element-loaders.ts'
import { CalculatorElement, calculatorStyles } from '../calculator-element.ts'
import { numberInput } from '../inputs.ts'
import { miningStyles } from './styles.ts'

const paymentCount = 100
const confirmationsMax = 10

const inputs = { share: numberInput(0, 60, 30), confirmations: numberInput(0, confirmationsMax, 1) }

/**
 * Shows how often a double spend succeeds, given the attacker's hash power and the number of confirmations.
 *
 * @tag swarm-double-spend
 * @csspart double-spend
 */
export class SwarmDoubleSpend extends CalculatorElement<typeof inputs> {
  static override readonly inputs = inputs
  static override readonly styles = [calculatorStyles, miningStyles]
  static override readonly properties = { share: { type: String }, confirmations: { type: String } }

  /** The attacker's percentage of the hash power, from 0 to 60. Defaults to 30. */
  declare share: string | number | null
  /** How many confirmations the seller waits for, from 0 to 10. Defaults to 1. */
  declare confirmations: string | number | null

  override connectedCallback(): void {
    super.connectedCallback()
    void loadElement('swarm-diagram')
  }

  protected override render(): TemplateResult {
    const { t } = this.language
    const share = this.values.share / 100
    const races = Array.from({ length: paymentCount }, (_, race) =>
      isPaymentUndone(new SeededRandom(race), share, this.values.confirmations),
    )
    const average = Math.round(100 * doubleSpendProbability(share, this.values.confirmations))
    return html`<section part="double-spend" aria-labelledby="title">
      ${this.renderHeading(t('Double-spend attack'))}
      <p>${t('Ben pays Ana for a bicycle while secretly mining a fork without that payment. If his fork overtakes the public chain, he publishes it and the payment is reversed. How many confirmations should Ana wait for?')}</p>
      <div class="sliders">
        <label>${t('Ben’s share of the hash power')}
          <input type="range" min="0" max="60" step="5" .value=${`${this.values.share}`} aria-valuetext=${`${this.values.share} %`}
            @input=${({ target }: Event) => this.change({ share: (target as HTMLInputElement).valueAsNumber })} />
          <span class="number">${this.values.share} %</span></label>
        <label>${t('Confirmations')}
          <input type="range" min="0" max=${confirmationsMax} .value=${`${this.values.confirmations}`}
            @input=${({ target }: Event) => this.change({ confirmations: (target as HTMLInputElement).valueAsNumber })} />
          <span class="number">${this.values.confirmations}</span></label>
      </div>
      <p class="number" role="status">${t('{count} of these 100 payments are reversed. The expected number is {average}.', { count: races.filter(Boolean).length, average: t.number(average) })}</p>
      <swarm-diagram .diagram=${{ type: 'row', parts: [dotsOf(races), this.#chart(share)] }} .t=${t} .labels=${{ nodes: t('Payments') }}></swarm-diagram>
    </section>`
  }

  #chart(share: number): ChartPart {
    const { t } = this.language
    const points = Array.from(
      { length: confirmationsMax + 1 },
      (_, blocks) => [blocks, 100 * doubleSpendProbability(share, blocks)] as const,
    )
    return {
      type: 'chart',
      x: { text: t('Confirmations'), ticks: [0, 2, 4, 6, 8, 10] },
      y: { text: t('% of payments reversed'), ticks: [0, 25, 50, 75, 100] },
      series: [{ hue: 'vermillion', text: t('Ben has {percent}%', { percent: this.values.share }), points }],
      now: this.values.confirmations,
    }
  }
}

const dotsOf = (races: readonly boolean[]): SwarmPart => ({
  type: 'swarm',
  nodes: races.map((isUndone, race) => ({ id: `${race + 1}`, ...(isUndone && { hue: 'vermillion' }) })),
})
