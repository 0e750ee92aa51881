// The key of a room's owner. It is derived from a recovery code, so it is independent of any tab's identity. Its ID is
// a hash of the public key: a peer that knows the ID can verify the owner's records without trusting anyone else.

import { sha256 } from '@noble/hashes/sha2.js'
import { publicKeyBytes, publicKeyOf, sign, verifySignature } from '../../../algorithms/crypto/ed25519.ts'
import { compareBytes, concatBytes, utf8Encode } from '../../../engine/core/bytes.ts'
import type { RecordSigner } from '../records/store.ts'

/** Crockford's base 32, which leaves out the letters that look like digits. */
const digits = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
const idLength = 32
/** A prefix of the ID that is short enough to type. */
export const shortIdLength = 8
export const recoveryCodeLength = 20
/** Key stretching makes it this many times more expensive to find another key with the same short ID. */
const hashRounds = 4096

/** The key that makes its holder the owner of a room. Create one with `ownerKey` and pass it to `joinRoom` as `owner`. */
export interface OwnerKey {
  /** The public ID. Other peers pass this ID or its first eight characters as `owner` when they join. */
  readonly id: string
  /** The secret from which the key can be restored. Anyone who has it can act as the owner. */
  readonly recoveryCode: string
}

/** Creates a new key, or restores the one that belongs to a recovery code. */
export function ownerKey(
  typedRecoveryCode = digitsOf(crypto.getRandomValues(new Uint8Array(recoveryCodeLength))),
): OwnerKey {
  const recoveryCode = parseCode(typedRecoveryCode, recoveryCodeLength)
  if (recoveryCode === null) throw new TypeError(`recoveryCode: expected ${recoveryCodeLength} letters and digits`)
  return { id: idOf(publicKeyOf(secretKeyOf(recoveryCode))), recoveryCode }
}

export const shortIdOf = (id: string): string => id.slice(0, shortIdLength)

/** Accepts a full or a short ID. Returns null for anything else. */
export const parseOwnerId = (typed: string): string | null =>
  parseCode(typed, idLength) ?? parseCode(typed, shortIdLength)

/** Reads a code as people type it: in either case, with spaces or hyphens, and with O, I or L for digits. */
export function parseCode(typed: string, length: number): string | null {
  const code = typed.toUpperCase().replace(/[\s-]/g, '').replaceAll('O', '0').replace(/[IL]/g, '1')
  return code.length === length && [...code].every(digit => digits.includes(digit)) ? code : null
}

/** Groups of four are easier to read. */
export const formatCode = (code: string): string => code.match(/.{1,4}/g)?.join('-') ?? ''

/** An ID does not reveal the public key, so each signature starts with it. Only the owner has a recovery code to sign with. */
export function ownerSigner(id: string, recoveryCode: string | null): RecordSigner {
  const secretKey = recoveryCode === null ? null : secretKeyOf(recoveryCode)
  let ownersKey = secretKey && publicKeyOf(secretKey)
  return {
    sign: message => concatBytes(ownersKey!, sign({ secretKey: secretKey!, message })),
    verify(_author, message, signed) {
      const [publicKey, signature] = [signed.slice(0, publicKeyBytes), signed.slice(publicKeyBytes)]
      if (ownersKey === null && idOf(publicKey).startsWith(id)) ownersKey = publicKey
      if (ownersKey === null || compareBytes(publicKey, ownersKey) !== 0) return false
      return verifySignature({ publicKey, message, signature })
    },
  }
}

/** The label predates rooms with owners. Changing it would invalidate the recovery codes and links of existing classes. */
const secretKeyOf = (recoveryCode: string): Uint8Array => sha256(utf8Encode(`tabswarm class 1 ${recoveryCode}`))

function idOf(publicKey: Uint8Array): string {
  let hash = sha256(publicKey)
  for (let round = 1; round < hashRounds; round++) hash = sha256(concatBytes(hash, publicKey))
  return digitsOf(hash)
}

const digitsOf = (bytes: Uint8Array): string => [...bytes].map(byte => digits[byte % digits.length]).join('')
