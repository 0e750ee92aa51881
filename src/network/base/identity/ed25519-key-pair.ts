// Ed25519 key pairs from seeds. Web Crypto derives one in a millisecond; the JavaScript fallback for insecure origins
// takes eighty in a freshly loaded page.

import { generateKeyPairFromSeed, privateKeyFromRaw } from '@libp2p/crypto/keys'
import type { Ed25519PeerId, PrivateKey } from '@libp2p/interface'
import { peerIdFromPrivateKey, peerIdFromPublicKey, peerIdFromString } from '@libp2p/peer-id'
import { concatBytes, fromHex } from '../../../engine/core/bytes.ts'
import { type PeerId, peerId } from '../../../engine/core/ids.ts'
import { fromBase64Url } from '../encoding/base64url.ts'

export const seedBytes = 32

export const newSeed = (): Uint8Array => crypto.getRandomValues(new Uint8Array(seedBytes))

export const generateKeyPair = (): Promise<PrivateKey> => keyPairFromSeed(newSeed())

export async function keyPairFromSeed(seed: Uint8Array): Promise<PrivateKey> {
  const publicKey = await derivePublicKey(seed)
  return publicKey === null
    ? await generateKeyPairFromSeed('Ed25519', seed)
    : privateKeyFromRaw(concatBytes(seed, publicKey))
}

export const peerIdOfKey = (privateKey: PrivateKey): PeerId => peerId(peerIdFromPrivateKey(privateKey).toString())

/** Null unless `peerIdOfKey` can return this id. Libp2p also parses other spellings of it, and ids that contain no key. */
export function parseCanonicalPeerId(peer: PeerId): Ed25519PeerId | null {
  try {
    const { publicKey } = peerIdFromString(peer)
    const parsed = publicKey?.type === 'Ed25519' ? peerIdFromPublicKey(publicKey) : null
    return parsed?.toString() === peer ? parsed : null
  } catch {
    return null
  }
}

/** An Ed25519 peer id contains the public key, so verification needs no other input. */
export async function isSignedBy(peer: PeerId, bytes: Uint8Array, signature: Uint8Array): Promise<boolean> {
  try {
    const key = parseCanonicalPeerId(peer)?.publicKey
    return key !== undefined && (await key.verify(bytes, signature))
  } catch {
    return false // not a valid key or signature
  }
}

/** Header of a PKCS #8 key that precedes the seed (RFC 8410 §7). */
const pkcs8Prefix = fromHex('302e020100300506032b657004220420')

/** Null where Web Crypto lacks Ed25519. */
async function derivePublicKey(seed: Uint8Array): Promise<Uint8Array | null> {
  try {
    const pkcs8 = new Uint8Array(concatBytes(pkcs8Prefix, seed))
    const key = await crypto.subtle.importKey('pkcs8', pkcs8, 'Ed25519', true, ['sign'])
    const { x } = await crypto.subtle.exportKey('jwk', key)
    return fromBase64Url(x!)
  } catch {
    return null
  }
}
