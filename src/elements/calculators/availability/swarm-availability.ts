// The <swarm-availability> element.

import { css, html, type TemplateResult } from 'lit'
import type { WeightedVotesPart } from '../../../diagrams/model/parts.ts'
import { msg } from '../../../engine/core/text.ts'
import { loadElement } from '../../element-loaders.ts'
import { CalculatorElement, calculatorStyles } from '../calculator-element.ts'
import { numberInput } from '../inputs.ts'
import { atLeastWorking, hoursPerYear, inSeries, machineAvailability } from './availability.ts'
import { machinesInput, machinesMax } from './machines-input.ts'

const partNames = ['website', 'database', 'payments'] as const
const daysMax = 365
const hoursMax = 72

const inputs = {
  mtbf: numberInput(1, daysMax, 60),
  mttr: numberInput(1, hoursMax, 12),
  website: machinesInput({ needed: 1, count: 2 }),
  database: machinesInput({ needed: 2, count: 3 }),
  payments: machinesInput({ needed: 1, count: 1 }),
}

const partMessages = {
  website: msg('Website'),
  database: msg('Database'),
  payments: msg('Payments'),
}

const availabilityStyles = css`
  section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h3 { font-size: var(--text); }
  .sliders, fieldset { display: flex; flex-wrap: wrap; gap: var(--space-2) var(--space-4); margin: 0; padding: 0; border: 0; }
  legend { padding: 0; font-weight: 700; }
  label { display: grid; grid-template-columns: minmax(0, 1fr) 2.5rem; gap: 0 var(--space-2); inline-size: min(18rem, 100%); font-size: var(--small); }
  input { grid-row: 2; min-block-size: 1.75rem; inline-size: 100%; margin: 0; accent-color: var(--accent); }
  label .number { grid-row: 2; align-self: center; }
  .result { font-size: var(--large); font-weight: 700; }
`

/**
 * Shows how a service's availability depends on machine failure rates and redundancy.
 *
 * @tag swarm-availability
 * @csspart availability
 */
export class SwarmAvailability extends CalculatorElement<typeof inputs> {
  static override readonly inputs = inputs
  static override readonly styles = [calculatorStyles, availabilityStyles]
  static override readonly properties = {
    mtbf: { type: String },
    mttr: { type: String },
    website: { type: String },
    database: { type: String },
    payments: { type: String },
  }

  /** A machine's mean time between failures in days, from 1 to 365. Defaults to 60. */
  declare mtbf: string | number | null
  /** A machine's mean time to repair in hours, from 1 to 72. Defaults to 12. */
  declare mttr: string | number | null
  /** How many of the website's machines must work, out of at most 7. Defaults to `1 of 2`. */
  declare website: string | null
  /** How many of the database's machines must work. Defaults to `2 of 3`. */
  declare database: string | null
  /** How many of the payment service's machines must work. Defaults to `1 of 1`. */
  declare payments: string | null

  override connectedCallback(): void {
    super.connectedCallback()
    void loadElement('swarm-diagram')
  }

  protected override render(): TemplateResult {
    const { t } = this.language
    const { mtbf, mttr } = this.values
    const machine = machineAvailability(24 * mtbf, mttr)
    const availabilities = partNames.map(name =>
      atLeastWorking(this.values[name].count, this.values[name].needed, machine),
    )
    const whole = inSeries(availabilities)
    const closedHours = (availability: number) => t.number(rounded(hoursPerYear * (1 - availability)))
    const diagram: WeightedVotesPart = {
      type: 'weighted-votes',
      label: t('Downtime per component, in hours per year'),
      totalWeight: Math.max(...availabilities.map(availability => 1 - availability)),
      rows: partNames.map((name, index) => ({
        header: t('{part}: {hours} hours', { part: t(partMessages[name]), hours: closedHours(availabilities[index]!) }),
        votes: [{ weight: 1 - availabilities[index]!, hue: 'vermillion' }],
      })),
    }
    return html`<section part="availability" aria-labelledby="title">
      ${this.renderHeading(t('Availability and redundancy'))}
      <p>${t('An online shop is available only while all three of its components are. Each component needs a minimum number of working machines, and machines fail independently.')}</p>
      <div class="sliders">
        ${this.#renderSlider(t('Mean time between failures (days)'), mtbf, daysMax, mtbf => this.change({ mtbf }))}
        ${this.#renderSlider(t('Mean time to repair (hours)'), mttr, hoursMax, mttr => this.change({ mttr }))}
      </div>
      ${partNames.map(name => this.#renderPart(name))}
      <p class="result" role="status">${t('Availability is {percent}%, or {hours} hours of downtime a year.', { percent: t.number(rounded(100 * whole, 5)), hours: closedHours(whole) })}</p>
      <swarm-diagram .diagram=${diagram} .t=${t}></swarm-diagram>
    </section>`
  }

  #renderPart(name: (typeof partNames)[number]): TemplateResult {
    const { t } = this.language
    const { count, needed } = this.values[name]
    return html`<fieldset><legend>${t(partMessages[name])}</legend>
      ${this.#renderSlider(t('Machines'), count, machinesMax, count => this.change({ [name]: { count, needed: Math.min(needed, count) } }))}
      ${this.#renderSlider(t('Needed'), needed, count, needed => this.change({ [name]: { count, needed } }))}
    </fieldset>`
  }

  #renderSlider(label: string, value: number, max: number, change: (value: number) => unknown): TemplateResult {
    return html`<label>${label}
      <input type="range" min="1" max=${max} .value=${`${value}`}
        @input=${({ target }: Event) => void change((target as HTMLInputElement).valueAsNumber)} />
      <span class="number">${value}</span></label>`
  }
}

const rounded = (value: number, digits = 3): number => Number(value.toPrecision(digits))
