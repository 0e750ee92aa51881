// `tabswarm relay`: serves the pages and the relay until it is interrupted.

import { readFileSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import type { Relay } from '../../server/server.ts'
import type { Command } from '../command-definition.ts'
import { continueAfterExceptions, waitForStopSignal, writeLogLine } from '../long-running-process.ts'
import type { ProcessIo } from '../process-io.ts'
import { formatUrlHost, reachableAddresses } from '../relay-addresses.ts'
import { parseRelayOptions, type RelaySettings, relayOptions } from '../relay-options.ts'
import { bestSharedAddress, formatStartupBanner, relayUrl, type StartedRelay } from '../relay-startup-banner.ts'

export const runRelay: Command = {
  name: 'relay',
  positionalsUsage: '',
  description:
    'Serves the pages and the relay through which the laptops of a class meet, on one port, until Ctrl-C or SIGTERM.',
  options: relayOptions,
  async run(args, io) {
    const settings = parseRelayOptions(args)
    const stopped = waitForStopSignal(io)
    let started: Relay
    try {
      started = await startFromSettings(settings, io)
    } catch (error) {
      io.writeError(formatStartError(error as NodeJS.ErrnoException))
      return 1
    }
    continueAfterExceptions(io, 'relay')
    printStartup(settings, started, io)
    await stopped
    if (!settings.isJson) io.writeOutput('Stopping.')
    await started.stop()
    return 0
  },
}

async function startFromSettings(settings: RelaySettings, io: ProcessIo): Promise<Relay> {
  const { port, host, pages, prefix, isBehindProxy, hasFailover, allowedOrigins, identityFile, tls, isJson } = settings
  const shared = bestSharedAddress({ addresses: reachableAddresses(host, networkInterfaces()) })
  const { startRelay } = await import('../../server/server.ts') // loads libp2p, which no other command needs
  return await startRelay({
    port,
    host,
    pathPrefix: prefix,
    isBehindProxy,
    hasFailover,
    isSinglePageApp: settings.isSinglePageApp,
    ...(shared !== null && !isBehindProxy && { sharedHost: formatUrlHost(shared.address) }),
    ...(allowedOrigins !== null && { allowedOrigins }),
    ...(pages !== null && { pagesFolder: pages }),
    ...(identityFile !== null && { identityFile }),
    ...(tls !== null && { tls: { cert: readFileSync(tls.certFile), key: readFileSync(tls.keyFile) } }),
    log(line) {
      if (isJson) writeLogLine(io, line)
      else if (line.event === 'incompatible') io.writeOutput(describeIncompatibleClient(line))
    },
  })
}

const describeIncompatibleClient = ({ peer, version, mustUpdate }: Readonly<Record<string, unknown>>): string =>
  mustUpdate === 'self'
    ? `Client ${peer} runs a newer version (wire version ${version}). Update tabswarm and restart this relay.`
    : `Client ${peer} runs an older version (wire version ${version}), and has been told to update.`

function printStartup(
  { host, prefix, pages, identityFile, tls, isJson }: RelaySettings,
  { id, port, multiaddr }: Relay,
  io: ProcessIo,
): void {
  const addresses = reachableAddresses(host, networkInterfaces())
  const ready: StartedRelay = { id, port, multiaddr, prefix, isTls: tls !== null, pages, identityFile, addresses }
  const isColoured = process.stdout.isTTY === true && process.env.NO_COLOR === undefined
  if (!isJson) return io.writeColoured(formatStartupBanner(ready, { isColoured }))
  const best = bestSharedAddress(ready)
  writeLogLine(io, {
    event: 'open',
    urls: addresses.map(address => ({ url: relayUrl(ready, address), reach: address.reach })),
    classUrl: best && relayUrl(ready, best),
    multiaddr,
    pages,
    identityFile,
  })
}

function formatStartError(
  error: NodeJS.ErrnoException & { readonly port?: number; readonly address?: string },
): string {
  const { code, port, address, path } = error
  switch (code) {
    case 'EADDRINUSE':
      return `--port: ${port} is taken on ${address}; another program listens there. Stop it, or choose another port`
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return `--host: this machine has no address ${address ?? error.message}`
    case 'EACCES':
      if (port !== undefined) return `--port: ${port} needs rights that this user has not; try one above 1023`
      return `${path}: this user may not read or write it`
    default:
      return path === undefined || error.message.includes(path) ? error.message : `${path}: ${error.message}`
  }
}
