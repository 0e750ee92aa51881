// Stretches a room's password with scrypt. Rooms without a password never load this module.

import { scryptAsync } from '@noble/hashes/scrypt.js'
import { hkdfSha256 } from '../../../algorithms/crypto/hash.ts'
import { toHex, utf8Encode } from '../../../engine/core/bytes.ts'

/**
 * OWASP recommends N = 2^17. We use 2^15 (32 MB, about 0.1 s) to keep joining fast. This cost matters only against
 * someone who can read this browser's storage.
 */
const scryptCost = { N: 2 ** 15, r: 8, p: 1, dkLen: 32 } as const

/** See room/keys.ts. */
export async function derivePasswordKeys(
  password: string,
  salt: Uint8Array,
): Promise<{ roomId: string; passwordKey: Uint8Array }> {
  const passwordKey = await scryptAsync(utf8Encode(password.normalize('NFKC')), salt, scryptCost)
  return { roomId: toHex(hkdfSha256({ secret: passwordKey, purpose: utf8Encode('room id') })), passwordKey }
}
