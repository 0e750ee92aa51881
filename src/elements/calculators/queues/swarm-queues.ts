// The <swarm-queues> element.

import { css, html, type TemplateResult } from 'lit'
import { anyServer, shorterOfTwo } from '../../../algorithms/load-balancing/strategies.ts'
import type { ChartPart } from '../../../diagrams/model/parts.ts'
import { loadElement } from '../../element-loaders.ts'
import { TimeSlicingController } from '../../shared/time-slicing-controller.ts'
import { VisibilityController } from '../../shared/visibility-controller.ts'
import { CalculatorElement, calculatorStyles } from '../calculator-element.ts'
import { measureTimesByLoad, serverCount, type TimeAtLoad } from './times-by-load.ts'

const queuesStyles = css`
  section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h3 { font-size: var(--text); }
  .result { min-block-size: 3em; }
`

/**
 * Compares waiting times when customers join a random queue or the shorter of two.
 *
 * @tag swarm-queues
 * @csspart queues
 */
export class SwarmQueues extends CalculatorElement<Record<never, never>> {
  static override readonly styles = [calculatorStyles, queuesStyles]
  static override readonly properties = {
    anyQueue: { state: true },
    shorterQueue: { state: true },
  }

  declare private anyQueue: readonly TimeAtLoad[]
  declare private shorterQueue: readonly TimeAtLoad[]
  readonly #viewport = new VisibilityController(this)
  readonly #timeSlicing = new TimeSlicingController(this)

  override connectedCallback(): void {
    super.connectedCallback()
    this.anyQueue = []
    this.shorterQueue = []
    void loadElement('swarm-diagram')
  }

  protected override willUpdate(): void {
    if (this.#viewport.isVisible && this.anyQueue.length === 0 && !this.#timeSlicing.isBusy) this.#measure()
  }

  protected override render(): TemplateResult {
    const { t } = this.language
    const [anyQueue, shorterQueue] = [this.anyQueue.at(-1), this.shorterQueue.at(-1)]
    const result =
      anyQueue === undefined || shorterQueue === undefined
        ? t('Simulating requests…')
        : t(
            'At {busyPercent}% utilization, a second choice cuts the response time from {anyQueue} to {shorterQueue} times the service time.',
            {
              busyPercent: t.number(shorterQueue[0]),
              anyQueue: t.number(rounded(anyQueue[1])),
              shorterQueue: t.number(rounded(shorterQueue[1])),
            },
          )
    return html`<section part="queues" aria-labelledby="title">
      ${this.renderHeading(t('The power of two choices'))}
      <p>${t('Requests arrive at random at {tillCount} servers, and their service times vary. Each request joins either a random queue or the shorter of two random queues. The higher the load, the more the second choice helps.', { tillCount: serverCount })}</p>
      <swarm-diagram .diagram=${this.#chart()} .t=${t}></swarm-diagram>
      <p class="result" role="status">${this.#timeSlicing.isBusy ? t('Simulating requests…') : result}</p>
    </section>`
  }

  #chart(): ChartPart {
    const { t } = this.language
    return {
      type: 'chart',
      x: { text: t('server utilization (%)'), ticks: [50, 60, 70, 80, 90, 100] },
      y: { text: t('response time ÷ service time'), ticks: [0, 5, 10, 20] },
      series: [
        { hue: 'vermillion', text: t('random queue'), points: this.anyQueue },
        { hue: 'blue', text: t('shorter of two'), points: this.shorterQueue },
      ],
    }
  }

  /** Runs both simulations in step, so that their lines grow together. */
  #measure(): void {
    const anyQueue = measureTimesByLoad(anyServer)
    const shorterQueue = measureTimesByLoad(shorterOfTwo)
    this.#timeSlicing.start(() => {
      const [any, shorter] = [anyQueue.next(), shorterQueue.next()]
      if (any.value) this.anyQueue = [...this.anyQueue, any.value]
      if (shorter.value) this.shorterQueue = [...this.shorterQueue, shorter.value]
      return any.done !== true
    })
  }
}

const rounded = (time: number): number => Number(time.toPrecision(2))
