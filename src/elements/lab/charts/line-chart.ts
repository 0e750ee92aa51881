// Draws one metric over time as an SVG line chart. Labels and dash patterns identify the lines, so color is never the
// only cue.

import { nothing, type SVGTemplateResult, svg } from 'lit'
import { hues } from '../../../diagrams/model/marks.ts'

export interface ChartSeries {
  /** Label at the end of the line; null for a single line. */
  readonly name: string | null
  readonly values: readonly (number | null)[]
}

export interface LineChartOptions {
  readonly width: number
  readonly series: readonly ChartSeries[]
}

const height = 84
const margin = { top: 8, bottom: 6, start: 2, end: 34 } as const
const dashes = ['none', '7 4', '2 4', '10 4 2 4'] as const
/** Minimum distance between labels. */
const seriesNameGap = 12

export const chartHeight = height

export const maximumOf = (series: readonly ChartSeries[]): number =>
  series.reduce((maximum, { values }) => values.reduce<number>((high, value) => Math.max(high, value ?? 0), maximum), 0)

export function renderLineChart({ width, series }: LineChartOptions): SVGTemplateResult {
  const maximum = maximumOf(series) || 1
  const end = width - (series.length > 1 ? margin.end : margin.start)
  const yOf = (value: number) => height - margin.bottom - (value / maximum) * (height - margin.top - margin.bottom)
  const named = spreadLabels(
    series.map(({ values }) => {
      const last = values.findLast(value => value !== null)
      return last == null ? null : yOf(last)
    }),
  )
  return svg`<line class="axis" x1="0" x2=${end} y1=${yOf(0)} y2=${yOf(0)} />
    <line class="most" x1="0" x2=${end} y1=${yOf(maximum)} y2=${yOf(maximum)} />
    ${series.map(({ name, values }, index) => {
      const xOf = (span: number) => margin.start + ((span + 1) / values.length) * (end - margin.start)
      const dash = dashes[Math.floor(index / hues.length) % dashes.length]!
      const y = named[index]
      return svg`<path class="line ${hues[index % hues.length]!}" d=${pathOf(values, xOf, yOf)} stroke-dasharray=${dash} />
        ${name === null || y == null ? nothing : svg`<text class="name" x=${end + 4} y=${y + 4}>${name}</text>`}`
    })}`
}

/** An SVG path with gaps where values are missing. */
function pathOf(
  values: readonly (number | null)[],
  xOf: (span: number) => number,
  yOf: (value: number) => number,
): string {
  return values
    .map((value, span) =>
      value === null
        ? ''
        : `${span === 0 || values[span - 1] == null ? 'M' : 'L'}${round(xOf(span))} ${round(yOf(value))}`,
    )
    .join('')
}

const round = (number: number): number => Math.round(number * 10) / 10

/** Moves labels apart vertically, as far as there is room. */
function spreadLabels(heights: readonly (number | null)[]): readonly (number | null)[] {
  const ys = [...heights]
  const order = heights
    .flatMap((y, index) => (y === null ? [] : [index]))
    .sort((left, right) => heights[left]! - heights[right]!)
  const gap = Math.min(seriesNameGap, (height - margin.top) / Math.max(1, order.length))
  let above = -gap
  for (const index of order) {
    above = Math.max(heights[index]!, above + gap)
    ys[index] = above
  }
  const over = Math.max(0, above - (height - 4))
  return ys.map(y => (y === null ? null : y - over))
}
