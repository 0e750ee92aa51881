// Encrypting adapter: the guarantees L1 to L8, and what a server on the way can do.

// @module-tag ci

import { generateKeyPair as generateLibp2pKeyPair, publicKeyFromRaw } from '@libp2p/crypto/keys'
import { peerIdFromPublicKey } from '@libp2p/peer-id'
import { describe, expect, it } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { encryptedAdapter } from '../../../../src/network/discovery/encrypted.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import type { NetworkAdapter } from '../../../../src/network/transport/network-adapter.ts'
import { eventually } from '../eventually.ts'
import { adapterAcceptance } from '../transport/network-adapter.acceptance.ts'

/** Messages that begin with this byte count as encrypted already. */
const encryptedMark = 99

async function join(network: InMemoryNetwork): Promise<NetworkAdapter> {
  const privateKey = await generateKeyPair()
  const adapter = network.adapter(peerIdOfKey(privateKey))
  return encryptedAdapter({ adapter, privateKey, isExempt: bytes => bytes[0] === encryptedMark })
}

describe('the encrypting adapter', () => {
  for (const { claim, run } of adapterAcceptance) {
    it(claim, async () => {
      const network = new InMemoryNetwork()
      await run({ adapter: () => join(network), dispose: async () => {} })
    })
  }

  it('hides messages from a server, and drops any that it alters, forges or spoofs', async () => {
    const network = new InMemoryNetwork()
    const [ann, bob] = [await join(network), await join(network)]
    const received: string[] = []
    bob.open({ receive: (from, bytes) => received.push(`${from} ${Buffer.from(bytes)}`), peersChanged: () => {} })
    ann.open({ receive: () => {}, peersChanged: () => {} })
    const server = network.adapter(peerIdOfKey(await generateKeyPair()))
    const seen: Uint8Array[] = []
    server.open({ receive: (_, bytes) => seen.push(bytes), peersChanged: () => {} })
    ann.send(server.self, Buffer.from('my address'))
    await eventually(() => seen.length).toBe(1)
    expect(Buffer.from(seen[0]!).includes('address')).toBe(false)
    for (const bytes of [seen[0]!, seen[0]!.with(-1, seen[0]!.at(-1)! ^ 1), Buffer.from('my address')])
      server.send(bob.self, bytes)
    ann.send(bob.self, Buffer.from('my address'))
    await eventually(() => received).toEqual([`${ann.self} my address`])
  })

  it('sends nothing to a peer whose id contains no valid Ed25519 key', async () => {
    const network = new InMemoryNetwork()
    const ann = await join(network)
    ann.open({ receive: () => {}, peersChanged: () => {} })
    const seen: Uint8Array[] = []
    const otherKey = (await generateLibp2pKeyPair('secp256k1')).publicKey
    const neutralPoint = publicKeyFromRaw(new Uint8Array(32).with(0, 1))
    const ids = [otherKey, neutralPoint].map(key => peerId(peerIdFromPublicKey(key).toString()))
    for (const id of ids) network.adapter(id).open({ receive: (_, bytes) => seen.push(bytes), peersChanged: () => {} })
    await eventually(() => ann.peers().toSorted()).toEqual(ids.toSorted())
    for (const id of ids) expect(() => ann.send(id, Uint8Array.of(1))).not.toThrow()
    ann.send(ids[0]!, Uint8Array.of(encryptedMark))
    await eventually(() => seen.map(bytes => bytes.at(-1))).toEqual([encryptedMark])
  })
})
