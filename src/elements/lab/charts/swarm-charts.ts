// The <swarm-charts> element.

import { css, html, nothing, type TemplateResult } from 'lit'
import {
  computeTimeSeries,
  type MetricsTimeSeries,
  measuredNodesMax,
  numericFieldsOf,
} from '../../../lab/interactive/metrics-time-series.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { TimeSlicingController } from '../../shared/time-slicing-controller.ts'
import { DiagramElement } from '../view/diagram-element.ts'
import { type ChartSeries, chartHeight, maximumOf, renderLineChart } from './line-chart.ts'

const seriesMax = 12

/**
 * Shows a run's metrics over time as line charts and a table.
 *
 * @tag swarm-charts
 * @csspart charts
 */
export class SwarmCharts extends DiagramElement {
  static override readonly styles = [
    baseStyles,
    css`
      section { display: grid; gap: var(--space-3); min-inline-size: 0; }
      h3 { font-size: var(--text); }
      figure { display: grid; gap: var(--space-1); min-inline-size: 0; }
      figcaption { display: flex; flex-wrap: wrap; gap: 0 var(--space-2); font-size: var(--small); font-weight: 650; }
      figcaption small { font-weight: 400; color: var(--quiet); }
      svg { display: block; inline-size: 100%; block-size: auto; cursor: pointer; }
      .axis, .most { stroke: var(--line); }
      .most { stroke-dasharray: 2 4; }
      .line { fill: none; stroke: var(--hue); stroke-width: 2; stroke-linejoin: round; }
      .blue { --hue: var(--blue); }
      .vermillion { --hue: var(--vermillion); }
      .green { --hue: var(--green); }
      .purple { --hue: var(--purple); }
      .name { fill: var(--ink); font: 11px var(--font); }
      label { display: grid; gap: var(--space-1); font-size: var(--small); }
      select { min-block-size: 2.25rem; inline-size: 100%; padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--ground); }
      summary { min-block-size: 2.25rem; align-content: center; cursor: pointer; font-weight: 600; }
      .table { overflow: auto; max-block-size: 24rem; }
      table { border-collapse: collapse; font-size: var(--small); }
      th, td { text-align: end; padding: var(--space-1) var(--space-3) var(--space-1) 0; border-block-end: 1px solid var(--line); white-space: nowrap; }
      td button { min-block-size: 1.6rem; padding: 0 var(--space-2); }
    `,
  ]
  static override readonly properties = {
    ...DiagramElement.properties,
    numericField: { state: true },
  }

  /** The numeric field of the node state that the user selected. */
  declare private numericField: string | null
  readonly #language = new LocalizeController(this)
  readonly #timeSlicing = new TimeSlicingController(this)
  #measuredKey = ''
  #timeSeries: MetricsTimeSeries | null = null
  /** The field whose values are in `#timeSeries`. */
  #measuredField: string | null = null

  constructor() {
    super()
    this.numericField = null
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.#measuredKey = ''
  }

  protected override render(): TemplateResult | typeof nothing {
    const { session } = this
    if (session === null) return nothing
    const { t } = this.#language
    const fields = numericFieldNamesOf(session)
    const field =
      this.numericField !== null && fields.includes(this.numericField) ? this.numericField : (fields[0] ?? null)
    this.#measure(session, field)
    const timeSeries = this.#timeSeries
    return html`<section part="charts">
      <h3>${t('Charts')}</h3>
      ${timeSeries === null ? html`<p class="quiet" role="status">${t('Computing…')}</p>` : this.#renderCharts(timeSeries)}
      ${
        field === null
          ? nothing
          : html`<label>${t('State field to plot')}
            <select @change=${(event: Event) => (this.numericField = (event.target as HTMLSelectElement).value)}>
              ${fields.map(name => html`<option value=${name} .selected=${name === field}>${this.#fieldLabel(name)}</option>`)}
            </select></label>`
      }
      ${timeSeries === null ? nothing : html`${this.#renderFieldChart(timeSeries, this.#measuredField)} ${this.#renderTable(timeSeries, this.#measuredField)}`}
    </section>`
  }

  /** Computes the metrics up to the current position, in time slices; the previous result is shown until then. */
  #measure(session: LabSession, field: string | null): void {
    const measuredKey = `${session.branch.id} ${session.position} ${session.atMs} ${field}`
    if (measuredKey === this.#measuredKey) return
    this.#measuredKey = measuredKey
    const slices = computeTimeSeries(session, field)
    this.#timeSlicing.start(() => {
      const slice = slices.next()
      if (slice.done !== true) return true
      this.#timeSeries = slice.value
      this.#measuredField = field
      return false
    })
  }

  #renderCharts({
    bucketEndsMs,
    messagesSent,
    bytesSent,
    messagesLost,
    messagesInFlight,
  }: MetricsTimeSeries): readonly TemplateResult[] {
    const { t } = this.#language
    const each = t('per {ms} ms', { ms: this.#formatNumber(bucketEndsMs[0]!) })
    return [
      this.#renderChart(t('Messages sent'), each, [{ name: null, values: messagesSent }], bucketEndsMs),
      this.#renderChart(t('Bytes sent'), each, [{ name: null, values: bytesSent }], bucketEndsMs),
      this.#renderChart(t('Messages lost'), each, [{ name: null, values: messagesLost }], bucketEndsMs),
      this.#renderChart(t('Messages in flight'), '', [{ name: null, values: messagesInFlight }], bucketEndsMs),
    ]
  }

  #renderFieldChart(
    { fieldValues, bucketEndsMs }: MetricsTimeSeries,
    field: string | null,
  ): TemplateResult | typeof nothing {
    if (field === null) return nothing
    const { t } = this.#language
    const all = [...fieldValues].map(([name, values]): ChartSeries => ({ name, values }))
    const count = this.session?.members.length ?? 0
    const note =
      count > seriesMax
        ? t('The first {shown} of {count} nodes are shown.', { shown: Math.min(seriesMax, measuredNodesMax), count })
        : ''
    return this.#renderChart(this.#fieldLabel(field), note, all.slice(0, seriesMax), bucketEndsMs)
  }

  #renderChart(title: string, note: string, series: readonly ChartSeries[], ends: readonly number[]): TemplateResult {
    const most = this.#language.t('maximum {maximum}', { maximum: this.#formatNumber(maximumOf(series)) })
    const { width } = this
    return html`<figure>
      <figcaption>${title} <small>${[note, most].filter(part => part !== '').join(' · ')}</small></figcaption>
      <svg viewBox="0 0 ${width} ${chartHeight}" aria-hidden="true"
        @click=${(event: MouseEvent) => this.#goTo(event, ends)}>${renderLineChart({ width, series })}</svg>
    </figure>`
  }

  #goTo({ clientX, currentTarget }: MouseEvent, ends: readonly number[]): void {
    const { left, width } = (currentTarget as Element).getBoundingClientRect()
    this.session?.goToTime((Math.max(0, clientX - left) / width) * ends.at(-1)!)
  }

  #renderTable(
    { bucketEndsMs, messagesSent, bytesSent, messagesLost, messagesInFlight, fieldValues }: MetricsTimeSeries,
    field: string | null,
  ): TemplateResult {
    const { t } = this.#language
    const nodes = field === null ? [] : [...fieldValues].slice(0, seriesMax)
    const heads = [
      t('Until (ms)'),
      t('Messages sent'),
      t('Bytes sent'),
      t('Messages lost'),
      t('Messages in flight'),
      ...nodes.map(([name]) => `${name}: ${this.#fieldLabel(field!)}`),
    ]
    return html`<details>
      <summary>${t('Table')}</summary>
      <div class="table" tabindex="0" role="region" aria-label=${t('Table')}>
        <table>
          <thead><tr>${heads.map(head => html`<th scope="col">${head}</th>`)}</tr></thead>
          <tbody>
            ${bucketEndsMs.map((end, span) => {
              const counts = [
                messagesSent[span]!,
                bytesSent[span]!,
                messagesLost[span]!,
                messagesInFlight[span]!,
                ...nodes.map(([, values]) => values[span]),
              ]
              const ms = this.#formatNumber(end)
              return html`<tr>
                <td><button type="button" aria-label=${t('Go to {ms} ms', { ms })} @click=${() => this.session?.goToTime(end)}>${ms}</button></td>
                ${counts.map(count => html`<td class="number">${count == null ? '–' : this.#formatNumber(count)}</td>`)}
              </tr>`
            })}
          </tbody>
        </table>
      </div>
    </details>`
  }

  /** Formats a field path such as `log.entries: count` for display. */
  #fieldLabel(path: string): string {
    return path
      .split(/[.:] ?/)
      .map(this.formatter.name)
      .join(' · ')
  }

  #formatNumber(value: number): string {
    return value.toLocaleString(this.#language.code, { maximumFractionDigits: 1 })
  }
}

/** The numeric fields in the state of the first node that is up. */
function numericFieldNamesOf(session: LabSession): readonly string[] {
  for (const peer of session.members.slice(0, measuredNodesMax)) {
    const { node } = session.replayedNode(peer)
    if (node !== undefined) return [...numericFieldsOf(node).keys()]
  }
  return []
}
