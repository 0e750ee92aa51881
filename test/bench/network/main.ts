// Compares what Tabswarm, a raw data channel and Trystero deliver on a bad network, between browsers in network namespaces.
// Usage: `npm run bench network [CONDITION...] [LIBRARY...]`.

import { atMost } from '../at-most.ts'
import type { Library } from '../pages/network.ts'
import { progress } from '../progress.ts'
import { refuse, startBenchNetwork } from './bench-network.ts'
import { type Condition, conditions } from './conditions.ts'
import { measure, type Result } from './measure.ts'

const allLibraries: readonly Library[] = ['tabswarm', 'raw', 'trystero']
const counts = ['sent', 'lost', 'duplicated', 'reordered', 'leaves'] as const

export async function networkBench(args: readonly string[]): Promise<boolean> {
  const names = [...conditions.map(({ name }) => name), ...allLibraries]
  const unknown = args.find(name => !names.includes(name))
  if (unknown !== undefined)
    refuse('network', `unknown condition or library '${unknown}'. Choose from: ${names.join(', ')}`)
  const select = <Item>(all: readonly Item[], nameOf: (item: Item) => string) => {
    const named = all.filter(item => args.includes(nameOf(item)))
    return named.length > 0 ? named : all
  }
  const libraries = select(allLibraries, String)
  const { network, servers } = await startBenchNetwork('network')
  let isMet = true
  for (const condition of select(conditions, ({ name }) => name)) {
    progress(condition.name)
    const applicable = libraries.filter(library => condition.route === 'direct' || library === 'tabswarm')
    const results = applicable.length > 0 ? await measure({ network, servers, condition }, applicable) : null
    console.log(`\n${condition.title}`)
    printRow('', [...counts, 'slowest', condition.messageBytes === undefined ? 'resumed' : 'delivered'])
    for (const library of libraries) printRow(library, cellsOf(results?.get(library)))
    const ours = results?.get('tabswarm')
    if (ours !== undefined && !meetsTargets(condition, ours)) isMet = false
  }
  await network.close()
  return isMet
}

function cellsOf(result: Result | null | undefined): string[] {
  if (result === undefined) return ['n/a']
  if (result === null) return ['did not connect']
  const seconds = (ms: number) => (Number.isFinite(ms) ? `${(ms / 1000).toFixed(1)} s` : 'no')
  return [...counts.map(count => `${result[count]}`), seconds(result.slowestMs), seconds(result.resumeMs)]
}

function printRow(label: string, cells: readonly string[]): void {
  console.log(`  ${label.padEnd(9)}${cells.map(cell => cell.padStart(12)).join('')}`)
}

function meetsTargets({ resumeTargetSeconds }: Condition, result: Result | null): boolean {
  if (result === null) return false
  const { lost, duplicated, reordered, leaves, resumeMs } = result
  return [
    atMost('lost, duplicated or reordered messages, and leaves', lost + duplicated + reordered + leaves, 0),
    resumeTargetSeconds === undefined || atMost('seconds to resume', resumeMs / 1000, resumeTargetSeconds),
  ].every(Boolean)
}
