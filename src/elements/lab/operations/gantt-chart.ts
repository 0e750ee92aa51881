// Draws client operations as a Gantt chart with one row per client. Outline, symbol and color show each outcome.

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import type { LinearizabilityVerdict } from '../../../lab/interactive/linearizability-check.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import type { RecordedOperation } from '../../../lab/recording/client-operations.ts'
import { operationStatusOf, operationStatusSigns, operationText } from './operation-text.ts'

/** These limits apply only to the chart. The table lists every operation. */
export const operationsShownMax = 200
export const clientsShownMax = 40

const rowHeight = 34
const barHeight = 24
const timeAxisHeight = 22
const clientNameWidth = 60
const margin = 12
/** Target width of a median bar; the chart is never wider than `widthMax`. */
const barWidthTarget = 84
const widthMax = 12_000
const barWidthMin = 8
const letterWidth = 6.7

export interface GanttChartLayout {
  /** Index of the first drawn operation among all operations. */
  readonly firstIndex: number
  readonly operations: readonly RecordedOperation[]
  readonly clients: readonly string[]
  readonly width: number
  readonly height: number
  readonly fromMs: number
  readonly pixelsPerMs: number
}

/** Selects the latest operations, or those around the unexplained one, and computes the scale. */
export function ganttChartLayoutOf(
  operations: readonly RecordedOperation[],
  {
    atMs,
    widthLeast,
    unexplainedIndex,
  }: { readonly atMs: number; readonly widthLeast: number; readonly unexplainedIndex: number | null },
): GanttChartLayout {
  const latest = Math.max(0, operations.length - operationsShownMax)
  const firstIndex =
    unexplainedIndex === null ? latest : Math.max(0, Math.min(latest, unexplainedIndex - (operationsShownMax >> 1)))
  const shown = operations.slice(firstIndex, firstIndex + operationsShownMax)
  const clients = [...new Set(shown.map(({ client }) => client))].sort(byNumber).slice(0, clientsShownMax)
  const fromMs = shown.reduce((least, { invocation }) => Math.min(least, invocation.atMs), atMs)
  const isToHere = firstIndex + shown.length === operations.length
  const toMs = isToHere
    ? atMs
    : shown.reduce((most, one) => Math.max(most, one.completion?.atMs ?? one.invocation.atMs), fromMs)
  const spanMs = Math.max(1, toMs - fromMs)
  const usualMs = median(shown.map(one => (one.completion?.atMs ?? atMs) - one.invocation.atMs)) || 1
  const room = Math.max(1, widthLeast - clientNameWidth - 2 * margin)
  const pixelsPerMs = Math.max(room / spanMs, Math.min(barWidthTarget / usualMs, widthMax / spanMs))
  const height = timeAxisHeight + clients.length * rowHeight
  return {
    firstIndex,
    operations: shown,
    clients,
    width: 2 * margin + spanMs * pixelsPerMs,
    height,
    fromMs,
    pixelsPerMs,
  }
}

interface GanttChartOptions extends GanttChartLayout {
  readonly atMs: number
  readonly verdict: LinearizabilityVerdict | null
  readonly statusNames: Readonly<Record<ReturnType<typeof operationStatusOf>, string>>
  readonly formatter: LocalizedFormatter
  readonly onClick: (one: RecordedOperation) => void
}

export function renderGanttChart(chart: GanttChartOptions): SVGTemplateResult {
  const { clients, width, height, fromMs, pixelsPerMs, atMs } = chart
  const placeOf = (ms: number) => margin + (ms - fromMs) * pixelsPerMs
  return svg`<defs><pattern id="refused" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <path class="hatch" d="M0 0V6" /></pattern></defs>
    ${clients.map((_, row) => svg`<line class="lane" x1="0" x2=${width} y1=${rowCentreOf(row)} y2=${rowCentreOf(row)} />`)}
    ${renderTimeAxis(chart, placeOf)}
    ${chart.operations.map((one, index) => renderBar(chart, one, chart.firstIndex + index, placeOf))}
    <line class="now" x1=${placeOf(atMs)} x2=${placeOf(atMs)} y1="4" y2=${height} />`
}

/** A separate SVG, so that names stay visible when the chart is scrolled. */
export function renderClientNames({ clients, height }: GanttChartLayout): TemplateResult {
  return html`<svg class="names" width=${clientNameWidth} height=${height} aria-hidden="true">
    ${clients.map((client, row) => svg`<text class="client" x="8" y=${rowCentreOf(row) + 4}>${client}</text>`)}
  </svg>`
}

const rowCentreOf = (row: number): number => timeAxisHeight + row * rowHeight + rowHeight / 2

function renderBar(
  { clients, atMs, verdict, statusNames, formatter, onClick }: GanttChartOptions,
  one: RecordedOperation,
  index: number,
  placeOf: (ms: number) => number,
): SVGTemplateResult | typeof nothing {
  const row = clients.indexOf(one.client)
  if (row < 0) return nothing
  const status = operationStatusOf(one)
  const isUnexplained = verdict?.type === 'violated' && verdict.unexplainedOperation === index
  const from = placeOf(one.invocation.atMs)
  const width = Math.max(barWidthMin, placeOf(one.completion?.atMs ?? atMs) - from - 1)
  const y = rowCentreOf(row) - barHeight / 2
  const text = `${isUnexplained ? '✗ ' : ''}${operationText(one, formatter)}`
  const label = text.length * letterWidth < width - 8 ? text : isUnexplained ? '✗' : operationStatusSigns[status]
  return svg`<g class="bar ${status} ${isUnexplained ? 'unexplained' : ''}" @click=${() => onClick(one)}>
    <title>${one.client}: ${operationText(one, formatter)} (${statusNames[status]})</title>
    <rect x=${from} y=${y} width=${width} height=${barHeight} rx="4" />
    ${width < 14 ? nothing : svg`<text x=${from + width / 2} y=${y + barHeight / 2 + 4}>${label}</text>`}
  </g>`
}

function renderTimeAxis(
  { width, height, fromMs, pixelsPerMs, formatter }: GanttChartOptions,
  placeOf: (ms: number) => number,
): readonly SVGTemplateResult[] {
  const every = tickIntervalMs(90 / pixelsPerMs)
  const firstMs = Math.ceil(fromMs / every) * every
  const count = Math.max(0, Math.floor((fromMs + width / pixelsPerMs - firstMs) / every))
  return Array.from({ length: Math.min(count, 200) }, (_, index) => {
    const ms = firstMs + index * every
    return svg`<line class="tick" x1=${placeOf(ms)} x2=${placeOf(ms)} y1=${timeAxisHeight - 4} y2=${height} />
      <text class="time" x=${placeOf(ms)} y="13">${formatter.number(ms)} ms</text>`
  })
}

/** 1, 2 or 5 times a power of ten. */
export function tickIntervalMs(least: number): number {
  const wanted = Math.max(least, 1e-3)
  const power = 10 ** Math.ceil(Math.log10(wanted))
  return [power / 5, power / 2, power].find(step => step >= wanted) ?? power
}

function median(numbers: readonly number[]): number {
  const sorted = numbers.filter(number => number > 0).sort((left, right) => left - right)
  return sorted[sorted.length >> 1] ?? 0
}

/** Natural order: `c2` before `c10`. */
const byNumber = (left: string, right: string): number => left.localeCompare(right, 'en', { numeric: true })
