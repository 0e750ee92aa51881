// Options of `tabswarm relay`, validated, with errors that name the option.

import { statSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { BadArgument, type ParsedArguments } from './arguments.ts'
import type { CommandOptions } from './command-definition.ts'

const relayDefaultPort = 4040
const relayDefaultHost = '0.0.0.0'

export interface RelaySettings {
  readonly port: number
  readonly host: string
  /** Null: serves only the relay. */
  readonly pages: string | null
  /** Empty, or a path such as `/lab`. */
  readonly prefix: string
  readonly isBehindProxy: boolean
  readonly hasFailover: boolean
  readonly isSinglePageApp: boolean
  /** Null: all. */
  readonly allowedOrigins: readonly string[] | null
  /** Null: a new identity at each start. */
  readonly identityFile: string | null
  readonly tls: { readonly certFile: string; readonly keyFile: string } | null
  readonly isJson: boolean
}

export const relayOptions: CommandOptions = {
  port: {
    valueName: 'NUMBER',
    description: `Port to listen on; default: ${relayDefaultPort}; 0: any free port.`,
  },
  host: {
    valueName: 'ADDRESS',
    description: `Address to listen on; default: ${relayDefaultHost}; 127.0.0.1 allows this computer only, :: adds IPv6.`,
  },
  pages: { valueName: 'FOLDER', description: 'Built pages to serve; default: those of this package.' },
  spa: { description: 'Serves index.html for unknown pages, as an app with client-side routing needs.' },
  prefix: { valueName: 'PATH', description: 'Path prefix of a reverse proxy, such as /lab.' },
  'behind-proxy': { description: 'Takes the addresses of clients from the X-Forwarded-For header of a reverse proxy.' },
  failover: { description: 'Tells the served pages that the load balancer has a backup relay for each room.' },
  origin: {
    valueName: 'URL',
    isRepeatable: true,
    description: 'Another site whose pages may use the relay, such as https://course.example; default: all.',
  },
  'tls-cert': { valueName: 'FILE', description: 'Certificate (PEM) for HTTPS; needs --tls-key.' },
  'tls-key': { valueName: 'FILE', description: 'Private key (PEM) of the certificate.' },
  identity: {
    valueName: 'FILE',
    description: "File of the relay's private key; default: ~/.local/state/tabswarm/relay-PORT.key.",
  },
}

export function parseRelayOptions(args: ParsedArguments): RelaySettings {
  if (args.positionals.length > 0) throw new BadArgument('relay', `expected options only, got '${args.positionals[0]}'`)
  const port = args.integerOption('port', 0, 65_535) ?? relayDefaultPort
  return {
    port,
    host: parseHost(args.textOption('host') ?? relayDefaultHost),
    pages: parsePagesFolder(args.textOption('pages')),
    prefix: parsePrefix(args.textOption('prefix') ?? '/'),
    isBehindProxy: args.has('behind-proxy'),
    isSinglePageApp: args.has('spa'),
    hasFailover: args.has('failover'),
    allowedOrigins: parseOrigins(args.repeatedOption('origin')),
    identityFile: args.textOption('identity') ?? defaultIdentityFile(port),
    tls: parseTlsFiles(args.textOption('tls-cert'), args.textOption('tls-key')),
    isJson: args.has('json'),
  }
}

function parseHost(text: string): string {
  if (/^[\w.:%-]+$/.test(text)) return text
  throw new BadArgument('--host', `expected an address or a host name, got ${JSON.stringify(text)}`)
}

/** The default is the package's own build; the relay also works without pages. */
function parsePagesFolder(folder: string | null): string | null {
  const own = join(import.meta.dirname, '../../dist/pages')
  if (folder === null) return isFolder(own) ? own : null
  if (isFolder(folder)) return folder
  throw new BadArgument('--pages', `expected a folder, got ${folder}`)
}

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false

function parsePrefix(text: string): string {
  if (/^(\/[\w.~-]+)*\/?$/.test(text) && text.startsWith('/')) return text.replace(/\/$/, '')
  throw new BadArgument('--prefix', `expected a path such as /lab, got ${text}`)
}

function parseOrigins(texts: readonly string[]): readonly string[] | null {
  for (const text of texts)
    if (!URL.canParse(text) || new URL(text).origin !== text)
      throw new BadArgument('--origin', `expected an origin such as https://course.example, got ${text}`)
  return texts.length === 0 ? null : texts
}

/** One key per port, so that two relays on one machine are two peers. With port 0 each start is a new peer. */
function defaultIdentityFile(port: number): string | null {
  if (port === 0) return null
  return join(process.env.XDG_STATE_HOME || join(homedir(), '.local', 'state'), 'tabswarm', `relay-${port}.key`)
}

function parseTlsFiles(certFile: string | null, keyFile: string | null): RelaySettings['tls'] {
  if (certFile === null && keyFile === null) return null
  if (keyFile === null) throw new BadArgument('--tls-key', 'expected a file, since --tls-cert is given')
  if (certFile === null) throw new BadArgument('--tls-cert', 'expected a file, since --tls-key is given')
  return { certFile, keyFile }
}
