// The secret that two peers have in common without an exchange, since their ids contain their public keys.

import type { PrivateKey } from '@libp2p/interface'
import { ed25519, x25519 } from '@noble/curves/ed25519.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import { seedBytes } from './ed25519-key-pair.ts'
import { publicAgreementKeyOf } from './x25519.ts'

/** For the password exchange, which is synchronous and so cannot use Web Crypto. Null if the peer's id contains no valid key. */
export function sharedSecretWith(peer: PeerId, privateKey: PrivateKey): Uint8Array | null {
  try {
    const secret = ed25519.utils.toMontgomerySecret(privateKey.raw.subarray(0, seedBytes))
    return x25519.getSharedSecret(secret, publicAgreementKeyOf(peer))
  } catch {
    return null
  }
}
