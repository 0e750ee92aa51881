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
    const log = (event: PeerEvent) =>
      args.has('json') ? writeLogLine(io, event) : io.writeOutput(prefixOf(event, links) + describe(event))
    const { PeerLinkError, startPeer } = await import('../../server/peer/peer.ts') // Other commands should not have to load libp2p.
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

const standings = {
  member: 'This peer is a member of the room.',
  waiting: 'Waiting for the owner to admit this peer.',
  audience: 'This peer is in the audience, where it only meets the owner. The owner has to make it a full member.',
  'locked-out': 'The room is locked. The owner has to admit this peer.',
  removed: 'The owner has removed this peer from the room.',
}

const editProblems = {
  security: 'a member sent invalid data and was disconnected',
  incompatible: "a member's edits could not be applied. Update tabswarm and yjs",
  'too-large': 'it has reached its maximum size, so some edits were rejected',
  'edit-too-large': 'an edit is too large to share',
  reader: 'an edit without a write permit was rejected',
  unshared: 'an edit without a write permit was not shared',
}

/** Names come from other members, and a line break in one could fake a log line. */
const quote = JSON.stringify

/** A note's room has a random name, so the link's source helps to recognize it. */
const prefixOf = (event: PeerEvent, links: readonly GivenLink[]): string =>
  links.length > 1 && 'room' in event ? `Room ${quote(event.room)} (${links[event.linkIndex]!.source}): ` : ''

function describe(event: PeerEvent): string {
  switch (event.event) {
    case 'started':
      return `Always-on peer ${event.id} is starting for room ${quote(event.room)}. Press Ctrl-C to stop it.`
    case 'view-link':
      return 'This is a view link. The note cannot be served without its edit link.'
    case 'relay':
      return event.error === null
        ? `Connected to the relay ${event.url}.`
        : `Cannot reach the relay ${event.url}, and will keep trying (${event.error}).`
    case 'standing':
      return standings[event.standing]
    case 'peer-join':
    case 'peer-leave':
      return `${event.name ? quote(event.name) : 'A member'} ${event.event === 'peer-join' ? 'joined' : 'left'} (${event.id}).`
    case 'other-password':
      return 'A member uses a different password. If nobody joins, check the link and TABSWARM_PASSWORD.'
    case 'incompatible': {
      const subject = `${event.kind === 'relay' ? 'The relay' : 'Member'} ${quote(event.id)}`
      return event.mustUpdate === 'self'
        ? `${subject} runs a newer version (wire version ${event.version}). Update tabswarm and restart this peer.`
        : `${subject} runs an older version (wire version ${event.version}), and cannot work with this peer until it is updated.`
    }
    case 'document':
      return event.isServed
        ? `Keeping ${quote(event.document)}.`
        : `Keeping ${quote(event.document)}, but it has an owner and cannot be served without its edit link or a write permit. See --permits.`
    case 'document-recovered':
      return `Saving ${quote(event.document)} works again.`
    case 'document-warning': {
      const { warning, document } = event
      if (warning.type !== 'storage') return `In ${quote(document)}, ${editProblems[warning.type]}.`
      return `${warning.code === 'full' ? 'The disk is full. ' : ''}Cannot save ${quote(document)}: ${warning.message}`
    }
    case 'error':
      return event.message
  }
}
