// The `tabswarm peer` command, which keeps the documents of one or more rooms on disk and serves them until it is stopped.

import { readFileSync } from 'node:fs'
import { isRecord } from '../../engine/core/schema.ts'
import type { PeerEvent, PeerOptions } from '../../server/peer/peer.ts'
import { BadArgument, type ParsedArguments } from '../arguments.ts'
import type { Command } from '../command-definition.ts'
import { continueAfterExceptions, waitForStopSignal, writeLogLine } from '../long-running-process.ts'
import { readTextFile } from '../read-text-file.ts'

export const runPeer: Command = {
  name: 'peer',
  positionalsUsage: 'LINK...',
  description: 'Keeps notes and other documents on disk and serves them after every browser has closed.',
  options: {
    data: { valueName: 'DIR', description: "Where to keep the documents and the peer's identity. Required." },
    links: {
      valueName: 'FILE',
      description: 'Reads links from a file, one per line, to keep them off the command line.',
    },
    permits: { valueName: 'FILE', description: 'A JSON list of write permits, for documents that have an owner.' },
    name: { valueName: 'TEXT', description: 'The name that other members see; default: Always-on peer.' },
  },
  async run(args, io) {
    const links = readLinks(args)
    const options = { ...parsePeerOptions(args), link: links.map(({ link }) => link) }
    // Other commands should not have to load the server or libp2p.
    const { describeEvent, PeerLinkError, startPeer } = await import('../../server/peer/peer.ts')
    const log = (event: PeerEvent) =>
      args.has('json') ? writeLogLine(io, event) : io.writeOutput(prefixOf(event, links) + describeEvent(event))
    try {
      const peer = await startPeer({ ...options, log })
      continueAfterExceptions(io, 'peer')
      await waitForStopSignal(io)
      await peer.stop()
    } catch (error) {
      if (error instanceof PeerLinkError) {
        const hint = error.code === 'needs-password' ? ' Set TABSWARM_PASSWORD.' : ''
        throw new BadArgument(links[error.linkIndex]!.source, error.message + hint)
      }
      io.writeError((error as Error).message)
      return 1
    }
    if (args.has('json')) writeLogLine(io, { event: 'stopped' })
    else io.writeOutput('Stopped. Everything is saved.')
    return 0
  },
}

interface GivenLink {
  readonly link: string
  /** Where the user wrote it. Messages show this instead of the link, which holds secrets. */
  readonly source: string
}

function readLinks(args: ParsedArguments): GivenLink[] {
  const path = args.textOption('links')
  // The error about a missing file would quote the link.
  if (path?.includes('room=')) throw new BadArgument('--links', 'expected a file of links, got a link')
  const lines = path === null ? [] : readTextFile('--links', path).split('\n')
  const links = [
    ...args.positionals.map((link, index, all) => ({ link, source: all.length === 1 ? 'LINK' : `LINK ${index + 1}` })),
    ...lines
      .map((line, index) => ({ link: line.trim(), source: `${path}:${index + 1}` }))
      .filter(({ link }) => link !== '' && !link.startsWith('#')),
  ]
  if (links.length === 0) throw new BadArgument('LINK', 'expected at least one, here or in the file of --links')
  return links
}

function parsePeerOptions(args: ParsedArguments): Omit<PeerOptions, 'link'> {
  const [dataDirectory, permitsFile, name] = ['data', 'permits', 'name'].map(option => args.textOption(option))
  if (!dataDirectory) throw new BadArgument('--data', 'expected a directory for the documents, got nothing')
  const password = process.env.TABSWARM_PASSWORD
  return {
    dataDirectory,
    ...(password && { password }),
    ...(permitsFile && { permits: readPermits(permitsFile) }),
    ...(name && { name }),
  }
}

function readPermits(path: string): NonNullable<PeerOptions['permits']> {
  const isHex = (value: unknown, length: number) =>
    typeof value === 'string' && value.length === length && /^[0-9a-f]*$/.test(value)
  const isPermit = (permit: unknown) =>
    isRecord(permit) && isHex(permit.secretKey, 64) && (permit.grant === undefined || isHex(permit.grant, 128))
  try {
    const permits = JSON.parse(readFileSync(path, 'utf8'))
    if (Array.isArray(permits) && permits.every(isPermit)) return permits
  } catch (error) {
    // The message of a syntax error would quote the secret keys.
    if (!(error instanceof SyntaxError)) throw new BadArgument('--permits', (error as Error).message)
  }
  throw new BadArgument('--permits', `expected ${path} to contain [{ "secretKey": "…", "grant": "…" }] in hexadecimal`)
}

/** A note's room has a random name, so the link's source helps to recognize it. */
const prefixOf = (event: PeerEvent, links: readonly GivenLink[]): string =>
  links.length > 1 && 'room' in event ? `Room ${JSON.stringify(event.room)} (${links[event.linkIndex]!.source}): ` : ''
