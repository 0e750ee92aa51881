// Reads the bounds on traffic from the performance page, so that the test and the documentation cannot drift apart.

import { readFileSync } from 'node:fs'
import { fullMeshNeighborsMax } from '../../../../src/network/transport/network-adapter.ts'
import { type Measure, measures } from './traffic-meter.ts'

const page = new URL('../../../../demo/docs/pages/performance.md', import.meta.url)

const growthRates: Readonly<Record<string, (size: number) => number>> = {
  '': () => 1,
  'log n': Math.log2,
  n: size => size,
  'n²': size => size ** 2,
}

/** Evaluates a sum such as `40 + 2.5 log n`, which may be followed by an exception such as `(full mesh: 90)`. */
export function evaluateBound(formula: string, size: number): number {
  const [, general, exception] = /^(.+) \(full mesh: (.+)\)$/.exec(formula) ?? []
  if (general && exception) return evaluateBound(size - 1 <= fullMeshNeighborsMax ? exception : general, size)
  let sum = 0
  for (const term of formula.split(' + ')) {
    const [, factor, rate = ''] = /^([\d.]+) ?(.*)$/.exec(term) ?? []
    const grow = growthRates[rate]
    if (factor === undefined || grow === undefined) throw new Error(`Cannot read the bound “${formula}”`)
    sum += Number(factor) * grow(size)
  }
  return sum
}

/** The formulas of each row, by the row's name. */
export function documentedBounds(): Map<string, Record<Measure, string>> {
  const blocks = readFileSync(page, 'utf8').split(/\r?\n\r?\n/)
  const table = blocks.find(block => block.startsWith(`| Service or activity | Workload | ${measures.join(' | ')} |`))
  if (table === undefined) throw new Error('The performance page has no table of bounds with the expected columns')
  return new Map(
    table
      .split('\n')
      .slice(2)
      .map(row => {
        const [, name = '', _workload, ...formulas] = row.split('|').map(cell => cell.trim())
        const bounds = Object.fromEntries(measures.map((measure, index) => [measure, formulas[index]]))
        return [name, bounds as Record<Measure, string>]
      }),
  )
}
