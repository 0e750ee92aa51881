// The stock packages that the libp2p guide imports, at the versions that the repository uses.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'

const { devDependencies } = JSON.parse(readFileSync(join(import.meta.dirname, '../../../package.json'), 'utf8'))
const scoped = ['crypto', 'identify', 'noise', 'peer-id', 'ping', 'websockets', 'yamux'].map(name => `@libp2p/${name}`)

/** Their names in the repository, which installs @libp2p/gossipsub under an alias. */
export const stockLibp2pNames: readonly string[] = [
  'libp2p',
  '@multiformats/multiaddr',
  '@chainsafe/libp2p-gossipsub',
  ...scoped,
]

/** The arguments for `npm install`, with the alias resolved. */
export const stockLibp2pPackages: readonly string[] = stockLibp2pNames.map(name =>
  `${name}@${devDependencies[name]}`.replace(/^.*@npm:/, ''),
)
