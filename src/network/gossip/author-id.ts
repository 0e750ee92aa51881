// Reads the author's ID from a gossipsub message, before its signature is verified.

import { publicKeyFromProtobuf } from '@libp2p/crypto/keys'
import { peerIdFromPublicKey } from '@libp2p/peer-id'
import { toHex } from '../../engine/core/bytes.ts'
import { type PeerId, peerId } from '../../engine/core/ids.ts'

/** Each message arrives several times, and encoding an ID takes a sixth as long as verifying a signature. */
const peerIdsByMultihash = new Map<string, PeerId>()
const cachedPeerIdsMax = 1024
/** Any other encoding of a key would give its owner a second ID, and parsing an RSA key can take seconds. */
const ed25519Multihash = /^002408011220.{64}$/

/** An Ed25519 peer's multihash is a two-byte prefix followed by its public key. */
export function peerIdOfMultihash(bytes: Uint8Array): PeerId {
  const key = toHex(bytes)
  const cached = peerIdsByMultihash.get(key)
  if (cached !== undefined) return cached
  if (!ed25519Multihash.test(key)) throw new Error('author: expected an Ed25519 key')
  const author = peerIdFromPublicKey(publicKeyFromProtobuf(bytes.subarray(2)))
  const id = peerId(author.toString())
  if (peerIdsByMultihash.size === cachedPeerIdsMax) peerIdsByMultihash.clear()
  peerIdsByMultihash.set(key, id)
  return id
}
