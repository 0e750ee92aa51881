// Compares what Tabswarm, a raw data channel and Trystero deliver on a bad network, between browsers in network namespaces.
// Usage: `npm run bench network [CONDITION...] [LIBRARY...]`.

import { mkdtempSync, rmSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'
import { buildTestPages } from '../../e2e/build-pages.ts'
import { canCreateNetworkNamespaces, createTestNetwork, relayAddress } from '../../e2e/network/network-namespaces.ts'
import { findOrInstallChromium, thisChangeableMachine } from '../../support/install-chromium.ts'
import { installTestTools } from '../../support/install-test-tools.ts'
import { atMost } from '../at-most.ts'
import { installLibraries } from '../install-libraries.ts'
import type { Library } from '../pages/network.ts'
import { progress } from '../progress.ts'
import { type Condition, conditions } from './conditions.ts'
import { measure, type Result } from './measure.ts'

const allLibraries: readonly Library[] = ['tabswarm', 'raw', 'trystero']
const tools = [
  { programs: ['ip', 'nft'], packages: ['iproute2', 'nftables'] },
  { programs: ['vde_switch', 'wirefilter'], packages: ['vde-switch', 'vde-wirefilter'] },
]
const counts = ['sent', 'lost', 'duplicated', 'reordered', 'leaves'] as const

export async function networkBench(args: readonly string[]): Promise<boolean> {
  const names = [...conditions.map(({ name }) => name), ...allLibraries]
  const unknown = args.find(name => !names.includes(name))
  if (unknown !== undefined) refuse(`unknown condition or library '${unknown}'. Choose from: ${names.join(', ')}`)
  const select = <Item>(all: readonly Item[], nameOf: (item: Item) => string) => {
    const named = all.filter(item => args.includes(nameOf(item)))
    return named.length > 0 ? named : all
  }
  const libraries = select(allLibraries, String)
  prepareMachine()
  // Namespaces outlive the process, and by default a signal would skip the exit handlers that delete them.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => process.exit(128 + constants.signals[signal]))
  const network = await createTestNetwork(await buildPage())
  const { output } = await network.startServer(join(import.meta.dirname, 'signaling-process.ts'), relayAddress)
  const servers = JSON.parse(output)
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

function refuse(reason: string): never {
  console.error(`bench network: ${reason}`)
  process.exit(2)
}

function prepareMachine(): void {
  const noNamespaces =
    'cannot create network namespaces, which this benchmark needs to give each browser its own network.\n' +
    'Run it as root on Linux: sudo env "PATH=$PATH:/usr/sbin" npm run bench network\n' +
    'On macOS or Windows, use a Linux virtual machine. A container must be started with --privileged.'
  if (process.platform !== 'linux' || !thisChangeableMachine.isRoot) refuse(noNamespaces)
  const missing = installTestTools(thisChangeableMachine, tools)
  if (missing.length > 0) refuse(`install these Debian packages or their equivalents: ${missing.join(' ')}`)
  if (!canCreateNetworkNamespaces()) refuse(noNamespaces)
  findOrInstallChromium()
  installLibraries()
}

async function buildPage(): Promise<string> {
  progress('building the network page')
  const folder = mkdtempSync(join(tmpdir(), 'tabswarm-bench-'))
  process.once('exit', () => rmSync(folder, { recursive: true }))
  await buildTestPages({ root: join(import.meta.dirname, '../pages'), pages: ['network'], folder })
  return folder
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
