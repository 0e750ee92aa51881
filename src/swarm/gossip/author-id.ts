// The id of the author that a gossipsub message names, before its signature is verified.

import { publicKeyFromProtobuf } from '@libp2p/crypto/keys'
import { peerIdFromPublicKey } from '@libp2p/peer-id'
import { toHex } from '../../core/bytes.ts'
import { type PeerId, peerId } from '../../core/ids.ts'

/** Each message arrives several times, and encoding an id takes a sixth of the time of verifying a signature. */
const peerIdsByMultihash = new Map<string, PeerId>()
const cachedPeerIdsMax = 1024

/** The multihash of an Ed25519 peer is its public key after two bytes. */
export function peerIdOfMultihash(bytes: Uint8Array): PeerId {
  const key = toHex(bytes)
  const cached = peerIdsByMultihash.get(key)
  if (cached !== undefined) return cached
  const author = peerIdFromPublicKey(publicKeyFromProtobuf(bytes.subarray(2)))
  if (toHex(author.toMultihash().bytes) !== key) throw new Error('non-canonical key') // it would be delivered under another id
  const id = peerId(author.toString())
  if (peerIdsByMultihash.size === cachedPeerIdsMax) peerIdsByMultihash.clear()
  peerIdsByMultihash.set(key, id)
  return id
}
