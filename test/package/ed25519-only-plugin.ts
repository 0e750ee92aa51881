// Bundler plugin that leaves libp2p's RSA, ECDSA and secp256k1 keys out of the code for browsers. Peers and relays have Ed25519
// keys, and the other types are 10 kB of what a page loads to join a room.

import { readFileSync } from 'node:fs'
import type { Plugin } from 'rolldown'

/** They create and parse the keys of one type. */
const otherKeyTypes = /@libp2p\/crypto\/dist\/src\/keys\/(rsa|ecdsa|secp256k1)\/utils\.js$/

export const ed25519OnlyPlugin = {
  name: 'ed25519-only',
  load: {
    filter: { id: otherKeyTypes },
    handler(id) {
      const functions = [...readFileSync(id, 'utf8').matchAll(/^export (?:async )?function (\w+)/gm)]
      return `function refuse() { throw new Error('key.type: expected Ed25519') }
        export { ${functions.map(([, name]) => `refuse as ${name}`).join(', ')} }`
    },
  },
} satisfies Plugin
