// CPace, a password-authenticated key exchange (draft-irtf-cfrg-cpace, suite CPACE-RISTR255-SHA512, initiator-responder
// setting). Both sides derive the same key only if they know the same password. An attacker can test one guess per
// exchange, and none offline.

import { ristretto255, ristretto255_hasher } from '@noble/curves/ed25519.js'
import { bytesToNumberLE } from '@noble/curves/utils.js'
import { hmac } from '@noble/hashes/hmac.js'
import { sha512 } from '@noble/hashes/sha2.js'
import { ByteWriter } from '../../../engine/core/byte-reader-writer.ts'
import { concatBytes, utf8Encode } from '../../../engine/core/bytes.ts'

/** What both sides must agree on. */
export interface CpaceInputs {
  /** PRS, the password-related string. */
  readonly password: Uint8Array
  /** CI, the channel identifier: contains the identities of initiator and responder, in this order. */
  readonly channel: Uint8Array
  /** sid, unique to this exchange. */
  readonly session: Uint8Array
}

/** What one side sends. */
export interface CpaceMessage {
  /** Ya or Yb. */
  readonly share: Uint8Array
  /** ADa or ADb: authenticated, but not secret. */
  readonly associatedData: Uint8Array
}

const domain = utf8Encode('CPaceRistretto255')
const sha512BlockBytes = 128
export const shareBytes = 32
export const tagBytes = 64

/** Secret scalar y for one exchange: 252 random bits, which are less than the group order. */
export function randomScalar(): bigint {
  const bytes = crypto.getRandomValues(new Uint8Array(shareBytes))
  bytes[31]! &= 0x0f
  return bytesToNumberLE(bytes)
}

/** Y = y * g, where g is derived from the password. */
export const shareOf = (scalar: bigint, inputs: CpaceInputs): Uint8Array =>
  generatorOf(inputs).multiply(scalar).toBytes()

export function generatorOf({ password, channel, session }: CpaceInputs): typeof ristretto255.Point.BASE {
  const paddingBytes = Math.max(0, sha512BlockBytes - 1 - withLengths(domain, password).length)
  const generatorString = withLengths(domain, password, new Uint8Array(paddingBytes), channel, session)
  return ristretto255_hasher.deriveToCurve!(sha512(generatorString))
}

/** K, which must be used only as input to `sessionKeyOf`. Returns null if the other side's share is invalid. */
export function sharedSecretOf(scalar: bigint, share: Uint8Array): Uint8Array | null {
  try {
    const point = ristretto255.Point.fromBytes(share).multiply(scalar)
    return point.is0() ? null : point.toBytes()
  } catch {
    return null // Not a valid group element.
  }
}

export interface CpaceTranscript {
  readonly session: Uint8Array
  readonly sharedSecret: Uint8Array
  readonly initiator: CpaceMessage
  readonly responder: CpaceMessage
}

/** ISK, the intermediate session key. */
export function sessionKeyOf({ session, sharedSecret, initiator, responder }: CpaceTranscript): Uint8Array {
  const transcript = [initiator.share, initiator.associatedData, responder.share, responder.associatedData]
  return sha512(withLengths(concatBytes(domain, utf8Encode('_ISK')), session, sharedSecret, ...transcript))
}

/** Proves that the sender of this message has the session key (section "Key confirmation"). */
export function confirmationTag(
  session: Uint8Array,
  sessionKey: Uint8Array,
  { share, associatedData }: CpaceMessage,
): Uint8Array {
  const macKey = sha512(concatBytes(utf8Encode('CPaceMac'), session, sessionKey))
  return hmac(sha512, macKey, withLengths(share, associatedData))
}

/** `lv_cat` of the draft: each part is preceded by its length, in LEB128. */
export function withLengths(...parts: readonly Uint8Array[]): Uint8Array {
  const writer = new ByteWriter()
  for (const part of parts) writer.bytes(part)
  return writer.finish()
}
