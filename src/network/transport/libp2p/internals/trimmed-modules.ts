// The modules that libp2p imports but rooms never use, and what replaces them in the code for browsers.

interface TrimmedModule {
  readonly path: RegExp
  replace(source: string): string
}

export const trimmedModules: readonly TrimmedModule[] = [
  {
    // They create and parse RSA, ECDSA and secp256k1 keys, in 10 kB. Peers and relays have Ed25519 keys.
    path: /@libp2p\/crypto\/dist\/src\/keys\/(rsa|ecdsa|secp256k1)\/utils\.js$/,
    replace(source) {
      const functions = [...source.matchAll(/^export (?:async )?function (\w+)/gm)]
      return `function refuse() { throw new Error('key.type: expected Ed25519') }
        export { ${functions.map(([, name]) => `refuse as ${name}`).join(', ')} }`
    },
  },
  {
    // It resolves `/dnsaddr` addresses with a client for DNS over HTTPS, in 5 kB. Relays have URLs, which the browser resolves.
    path: /libp2p\/dist\/src\/connection-manager\/resolvers\/dnsaddr\.js$/,
    replace: () => 'export const dnsaddrResolver = { canResolve: () => false }',
  },
  {
    // With its locks and peer records. `without-peer-store.ts` supplies the methods.
    path: /@libp2p\/peer-store\/dist\/src\/index\.js$/,
    replace: () => 'export const persistentPeerStore = () => ({})',
  },
]
