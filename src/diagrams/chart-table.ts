// Turns a chart's lines into the table that screen readers get instead.

import { type ChartPoint, finitePoints } from './chart-scale.ts'
import type { ChartPart } from './model/parts.ts'

const rowsMax = 12

export interface ChartTable {
  readonly caption: string
  readonly headings: readonly string[]
  /** Each row starts with a position on one axis. A line that begins after that position has no value. */
  readonly rows: readonly (readonly [position: number, ...values: (number | null)[]])[]
}

const isAscending = (points: readonly ChartPoint[]): boolean =>
  points.every(([position], index) => position >= (points[index - 1]?.[0] ?? position))

/** Rows follow the axis along which the lines advance. That is the y-axis if a chart's slider picks the input. */
export function chartTable({ x, y, series, label }: ChartPart): ChartTable {
  const lines = series.filter(({ isArea }) => !isArea)
  const alongX = lines.map(finitePoints)
  const alongY = alongX.map(points => points.map(([left, top]): ChartPoint => [top, left]))
  const isTransposed = !alongX.every(isAscending) && alongY.every(isAscending)
  const columns = isTransposed ? alongY : alongX
  const input = isTransposed ? y : x
  const output = isTransposed ? x : y
  const longest = columns.reduce((most, points) => (points.length > most.length ? points : most), [])
  const step = Math.max(1, Math.ceil(longest.length / rowsMax))
  return {
    caption: label ?? `${output.text}, ${input.text}`,
    headings: [input.text, ...lines.map(({ text }) => text ?? output.text)],
    rows: longest
      .filter((_, index) => index % step === 0)
      .map(([position]) => [
        position,
        ...columns.map(points => points.findLast(([at]) => at <= position)?.[1] ?? null),
      ]),
  }
}
