// Creates libp2p without its peer store, which we never read. It would keep 2 kB for every ID that ever opened a
// stream, and each new stream would wait for its lock.

import type { Peer, PeerId, PeerStore } from '@libp2p/interface'
import { createLibp2p, type Libp2p, type Libp2pOptions } from 'libp2p'
import { polyfillPromiseWithResolvers } from '../promise-with-resolvers-polyfill.ts'

export async function createLibp2pWithoutPeerStore(options: Libp2pOptions): Promise<Libp2p> {
  polyfillPromiseWithResolvers()
  // The package bundles libp2p's browser build, whose default user agent reads `navigator`. Node 20 has no such global.
  const libp2p = await createLibp2p({ nodeInfo: { userAgent: 'tabswarm' }, ...options, start: false })
  // Identify reads the node's own protocols from the store.
  const get = async (id: PeerId) => ({
    ...(await emptyPeer(id)),
    protocols: id.equals(libp2p.peerId) ? libp2p.getProtocols() : [],
  })
  // These are the methods that libp2p calls. No option replaces the store.
  Object.assign(libp2p.peerStore, {
    all: async () => [],
    get,
    merge: emptyPeer,
    patch: emptyPeer,
  } satisfies Partial<PeerStore>)
  await libp2p.start()
  return libp2p
}

const emptyPeer = async (id: PeerId): Promise<Peer> => ({
  id,
  addresses: [],
  protocols: [],
  metadata: new Map(),
  tags: new Map(),
})
