// Protects signaling in a room with a password. Other rooms never load this module.

import type { PrivateKey } from '@libp2p/interface'
import type { PeerId } from '../../../engine/core/ids.ts'
import { sharedSecretWith } from '../../base/identity/shared-secret.ts'
import type { NetworkAdapter } from '../../transport/network-adapter.ts'
import { withLengths } from './cpace.ts'
import { GuessLimit } from './guess-limit.ts'
import { type PasswordAdapterOptions, passwordAdapter } from './password-adapter.ts'

export interface PasswordProtectionOptions
  extends Pick<PasswordAdapterOptions, 'isEncrypted' | 'onWrongPassword' | 'onDelay'> {
  readonly privateKey: PrivateKey
  readonly passwordKey: Uint8Array
}

/**
 * Mixes the pair's shared secret into the password, so that a relay can neither finish an exchange in a peer's name nor
 * test a guess.
 */
export function passwordProtection({
  privateKey,
  passwordKey,
  ...options
}: PasswordProtectionOptions): (adapter: NetworkAdapter) => NetworkAdapter {
  const guessLimit = new GuessLimit()
  // An ID without a valid key cannot be impersonated, so the password alone is enough.
  const passwordFor = (peer: PeerId) => withLengths(passwordKey, sharedSecretWith(peer, privateKey) ?? new Uint8Array())
  return adapter => passwordAdapter({ ...options, adapter, passwordFor, guessLimit })
}
