// The secret that two peers have in common without an exchange, since their ids contain their public keys.

import type { PrivateKey } from '@libp2p/interface'
import { ed25519, x25519 } from '@noble/curves/ed25519.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import { parseCanonicalPeerId, seedBytes } from './ed25519-key-pair.ts'

/** X25519, with the Ed25519 keys converted to its curve. Null if the peer's id contains no valid one. */
export function sharedSecretWith(peer: PeerId, privateKey: PrivateKey): Uint8Array | null {
  const publicKey = parseCanonicalPeerId(peer)?.publicKey
  if (publicKey === undefined) return null
  try {
    return x25519.getSharedSecret(
      ed25519.utils.toMontgomerySecret(privateKey.raw.subarray(0, seedBytes)),
      ed25519.utils.toMontgomery(publicKey.raw),
    )
  } catch {
    return null
  }
}
