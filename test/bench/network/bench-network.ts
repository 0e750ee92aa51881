// Builds a benchmark's page, and starts an emulated network with a relay and the other libraries' signaling servers.

import { mkdtempSync, rmSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'
import { buildTestPages } from '../../e2e/build-pages.ts'
import {
  canCreateNetworkNamespaces,
  createTestNetwork,
  relayAddress,
  type TestNetwork,
} from '../../e2e/network/network-namespaces.ts'
import { findOrInstallChromium, thisChangeableMachine } from '../../support/install-chromium.ts'
import { installTestTools } from '../../support/install-test-tools.ts'
import { installLibraries } from '../install-libraries.ts'
import type { SignalingServers } from '../pages/connections/measured-connection.ts'
import { progress } from '../progress.ts'

const tools = [
  { programs: ['ip', 'nft'], packages: ['iproute2', 'nftables'] },
  { programs: ['vde_switch', 'wirefilter'], packages: ['vde-switch', 'vde-wirefilter'] },
]

export interface BenchNetwork {
  readonly network: TestNetwork
  readonly servers: SignalingServers
}

/** The page has the same name as the benchmark. */
export async function startBenchNetwork(
  bench: string,
  browserFlags: readonly string[] = [],
  serverDelayMs = 0,
): Promise<BenchNetwork> {
  prepareMachine(bench)
  // Namespaces outlive the process, and by default a signal would skip the exit handlers that delete them.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => process.exit(128 + constants.signals[signal]))
  const network = await createTestNetwork(await buildPage(bench), browserFlags, serverDelayMs)
  const { output } = await network.startServer(join(import.meta.dirname, 'signaling-process.ts'), relayAddress)
  return { network, servers: JSON.parse(output) }
}

export function refuse(bench: string, reason: string): never {
  console.error(`bench ${bench}: ${reason}`)
  process.exit(2)
}

function prepareMachine(bench: string): void {
  const noNamespaces =
    'cannot create network namespaces, which this benchmark needs to give each browser its own network.\n' +
    `Run it as root on Linux: sudo env "PATH=$PATH:/usr/sbin" npm run bench ${bench}\n` +
    'On macOS or Windows, use a Linux virtual machine. A container must be started with --privileged.'
  if (process.platform !== 'linux' || !thisChangeableMachine.isRoot) refuse(bench, noNamespaces)
  const missing = installTestTools(thisChangeableMachine, tools)
  if (missing.length > 0) refuse(bench, `install these Debian packages or their equivalents: ${missing.join(' ')}`)
  if (!canCreateNetworkNamespaces()) refuse(bench, noNamespaces)
  findOrInstallChromium()
  installLibraries()
}

async function buildPage(name: string): Promise<string> {
  progress(`building the ${name} page`)
  const folder = mkdtempSync(join(tmpdir(), 'tabswarm-bench-'))
  process.once('exit', () => rmSync(folder, { recursive: true }))
  await buildTestPages({ root: join(import.meta.dirname, '../pages'), pages: [name], folder, isOneScript: true })
  return folder
}
