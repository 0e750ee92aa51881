// The <swarm-availability> element.

import { css, html, LitElement, type TemplateResult } from 'lit'
import type { WeightedVotesPart } from '../../../diagrams/model/parts.ts'
import { msg } from '../../../engine/core/text.ts'
import { loadElement } from '../../element-loaders.ts'
import { renderHeading } from '../../embed/embed-button.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { atLeastWorking, hoursPerYear, inSeries, machineAvailability } from './availability.ts'

interface Part {
  readonly name: 'website' | 'database' | 'payments'
  readonly count: number
  readonly needed: number
}

const countMax = 7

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
export class SwarmAvailability extends LitElement {
  static override readonly styles = [baseStyles, availabilityStyles]
  static override readonly properties = {
    parts: { state: true },
    daysBetweenFailures: { state: true },
    hoursToRepair: { state: true },
  }

  declare private parts: readonly Part[]
  declare private daysBetweenFailures: number
  declare private hoursToRepair: number
  readonly #language = new LocalizeController(this)

  constructor() {
    super()
    this.parts = [
      { name: 'website', count: 2, needed: 1 },
      { name: 'database', count: 3, needed: 2 },
      { name: 'payments', count: 1, needed: 1 },
    ]
    this.daysBetweenFailures = 60
    this.hoursToRepair = 12
  }

  override connectedCallback(): void {
    super.connectedCallback()
    void loadElement('swarm-diagram')
  }

  protected override render(): TemplateResult {
    const { t } = this.#language
    const machine = machineAvailability(24 * this.daysBetweenFailures, this.hoursToRepair)
    const availabilities = this.parts.map(({ count, needed }) => atLeastWorking(count, needed, machine))
    const whole = inSeries(availabilities)
    const closedHours = (availability: number) => t.number(rounded(hoursPerYear * (1 - availability)))
    const diagram: WeightedVotesPart = {
      type: 'weighted-votes',
      label: t('Downtime per component, in hours per year'),
      totalWeight: Math.max(...availabilities.map(availability => 1 - availability)),
      rows: this.parts.map(({ name }, index) => ({
        header: t('{part}: {hours} hours', { part: t(partMessages[name]), hours: closedHours(availabilities[index]!) }),
        votes: [{ weight: 1 - availabilities[index]!, hue: 'vermillion' }],
      })),
    }
    return html`<section part="availability" aria-labelledby="title">
      ${renderHeading(this, t('Availability and redundancy'), t)}
      <p>${t('An online shop is available only while all three of its components are. Each component needs a minimum number of working machines, and machines fail independently.')}</p>
      <div class="sliders">
        ${this.#renderSlider(t('Mean time between failures (days)'), this.daysBetweenFailures, 365, value => (this.daysBetweenFailures = value))}
        ${this.#renderSlider(t('Mean time to repair (hours)'), this.hoursToRepair, 72, value => (this.hoursToRepair = value))}
      </div>
      ${this.parts.map((part, index) => this.#renderPart(part, index))}
      <p class="result" role="status">${t('Availability is {percent}%, or {hours} hours of downtime a year.', { percent: t.number(rounded(100 * whole, 5)), hours: closedHours(whole) })}</p>
      <swarm-diagram .diagram=${diagram} .t=${t}></swarm-diagram>
    </section>`
  }

  #renderPart({ name, count, needed }: Part, index: number): TemplateResult {
    const { t } = this.#language
    const change = (changed: Partial<Part>) =>
      (this.parts = this.parts.with(index, { ...this.parts[index]!, ...changed }))
    return html`<fieldset><legend>${t(partMessages[name])}</legend>
      ${this.#renderSlider(t('Machines'), count, countMax, value => change({ count: value, needed: Math.min(needed, value) }))}
      ${this.#renderSlider(t('Needed'), needed, count, value => change({ needed: value }))}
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
