// `npm run sweep -- [LAB] [SEEDS]`: thousands of seeds with random faults on all cores, then each mutant with
// the property that detects it. `histories` instead of a lab compares the linearizability checker with brute force.
// `shipped` sweeps every configuration that a service runs, and the name of one of them sweeps only that one.

import { fork } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import type { Lab } from '../../../src/lab/define-lab.ts'
import { killingSeedsMax } from '../../unit/protocols/mutant-seed-search.ts'
import { shippedLabs } from './shipped-labs.ts'
import { loadLab, type SweepTask, type SweepTaskResult } from './task.ts'

const seedsPerTask = 10
const { positionals } = parseArgs({ allowPositionals: true })
const [name = 'raft', seedsWord = name === 'shipped' ? '200' : '2000'] = positionals
const seeds = Number(seedsWord)
const folder = join(import.meta.dirname, '../../../src/protocols')
const names = readdirSync(folder, { withFileTypes: true }).flatMap(entry =>
  entry.isDirectory() && entry.name !== 'shared' ? [entry.name] : [],
)

const choices = [...names, ...Object.keys(shippedLabs), 'shipped', 'histories']

if (!choices.includes(name)) fail(`lab: expected one of ${choices.join(', ')}, got '${name}'`)
if (!Number.isSafeInteger(seeds) || seeds < 1) fail(`seeds: expected a whole number of at least 1, got '${seedsWord}'`)

const started = performance.now()
if (name === 'histories') await sweepHistories()
else for (const lab of name === 'shipped' ? Object.keys(shippedLabs) : [name]) await sweepLab(lab)
console.log(`\n${((performance.now() - started) / 1000).toFixed(0)} s on ${availableParallelism()} cores`)

async function sweepLab(name: string): Promise<void> {
  const lab = await loadLab(name)
  const results = await performAll([
    ...lab.mutants.map(({ name: mutant }): SweepTask => ({ type: 'hunt', lab: name, mutant })),
    ...ranges((from, to): SweepTask => ({ type: 'random-faults', lab: name, from, to })),
  ])
  const kills = results.flatMap(result => (result.type === 'hunt' ? [result] : []))
  tell(`${seeds} seeds of ${name} with random faults`, 'properties broke', results)
  if (kills.length > 0) console.log(`\n${killTable(lab, kills)}`)
  if (kills.some(({ seed }) => seed === null)) process.exitCode = 1
}

async function sweepHistories(): Promise<void> {
  const results = await performAll(ranges((from, to): SweepTask => ({ type: 'histories', from, to })))
  tell(`${seeds} histories of each kind`, 'verdicts are wrong', results)
}

function ranges(taskOf: (from: number, to: number) => SweepTask): SweepTask[] {
  return Array.from({ length: Math.ceil(seeds / seedsPerTask) }, (_, index) => {
    const from = index * seedsPerTask + 1
    return taskOf(from, Math.min(seeds, from + seedsPerTask - 1))
  })
}

function tell(what: string, problem: string, results: readonly SweepTaskResult[]): void {
  const failures = results.flatMap(result => (result.type === 'hunt' ? [] : result.failures))
  console.log(`\n${what}: ${failures.length === 0 ? 'nothing broke' : `${failures.length} ${problem}`}`)
  for (const sentence of failures) console.log(`  ${sentence}`)
  if (failures.length > 0) process.exitCode = 1
}

/** Keeps one process a core busy until all is done. */
async function performAll(tasks: readonly SweepTask[]): Promise<readonly SweepTaskResult[]> {
  const waiting = [...tasks]
  const results: SweepTaskResult[] = []
  const workers = Array.from({ length: Math.min(availableParallelism(), tasks.length) }, () => {
    const worker = fork(join(import.meta.dirname, 'worker.ts'))
    return new Promise<void>((resolve, reject) => {
      const next = (): void => {
        const task = waiting.shift()
        if (task === undefined) worker.disconnect()
        else worker.send(task)
      }
      worker.on('message', (result: SweepTaskResult) => {
        results.push(result)
        showProgress(results.length, tasks.length)
        next()
      })
      worker.on('exit', code => (code === 0 ? resolve() : reject(new Error(`a worker ended with code ${code}`))))
      next()
    })
  })
  await Promise.all(workers)
  return results
}

function showProgress(done: number, all: number): void {
  if (process.stderr.isTTY) process.stderr.write(`\r${done} of ${all}`)
  else if (done % Math.ceil(all / 10) === 0) process.stderr.write(`${done} of ${all}\n`)
}

function killTable(lab: Lab, kills: readonly Extract<SweepTaskResult, { type: 'hunt' }>[]): string {
  const rows = lab.mutants.map(({ name, breaks, description }) => {
    const seed = kills.find(({ mutant }) => mutant === name)?.seed ?? null
    return [name, breaks, seed === null ? `none of ${killingSeedsMax}` : `${seed}`, description]
  })
  const table = [['mutant', 'property', 'seeds needed', ''], ...rows]
  const widths = [0, 1, 2].map(column => Math.max(...table.map(row => row[column]!.length)))
  return table
    .map(row =>
      row
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n')
}

function fail(problem: string): never {
  console.error(problem)
  process.exit(2)
}
