// Key derivation with and without Web Crypto, and the keys in peer ids.

import { generateKeyPairFromSeed } from '@libp2p/crypto/keys'
import { peerIdFromPrivateKey } from '@libp2p/peer-id'
import { expect, it, vi } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import {
  generateKeyPair,
  isSignedBy,
  keyPairFromSeed,
  newSeed,
  peerIdOfKey,
} from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { sharedSecretWith } from '../../../../../src/network/base/identity/shared-secret.ts'

it('a seed gives the same peer id with Web Crypto and without', async () => {
  const seed = newSeed()
  const own = await keyPairFromSeed(seed)
  expect(peerIdOfKey(own)).toBe(peerIdOfKey(await generateKeyPairFromSeed('Ed25519', seed)))
  expect(await own.publicKey.verify(seed, await own.sign(seed))).toBe(true)
  const importKey = vi.spyOn(crypto.subtle, 'importKey').mockRejectedValue(new Error('not here'))
  expect(peerIdOfKey(await keyPairFromSeed(seed))).toBe(peerIdOfKey(own))
  importKey.mockRestore()
})

it('a non-canonical peer ID shares neither signatures nor secrets with the canonical one', async () => {
  const [key, bytes] = [await generateKeyPair(), Uint8Array.of(1)]
  const ids = [peerIdOfKey(key), peerId(peerIdFromPrivateKey(key).toCID().toString())]
  const signature = await key.sign(bytes)
  expect(await Promise.all(ids.map(id => isSignedBy(id, bytes, signature)))).toEqual([true, false])
  expect(ids.map(id => sharedSecretWith(id, key))).toEqual([expect.any(Uint8Array), null])
})
