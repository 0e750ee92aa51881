// The relay's Noise, which rejects identity keys other than Ed25519 before libp2p parses them. A crafted 25-byte
// RSA key makes its DER parser use gigabytes of memory (test/security/outsider/relay-handshake.test.ts). Browser builds
// omit that parser.

import { noise } from '@libp2p/noise'
import type { Uint8ArrayList } from 'uint8arraylist'
import { MalformedError } from '../../../../engine/core/byte-reader-writer.ts'
import { toHex } from '../../../../engine/core/bytes.ts'

/** A private interface of the library, which offers no hook between decrypting a handshake and parsing it. */
interface NoiseCipher {
  decrypt(
    ciphertext: unknown,
    nonce: Uint8Array,
    associatedData: Uint8Array,
    ...rest: unknown[]
  ): Uint8Array | Uint8ArrayList
}

/** Only for inbound connections. */
export const ed25519Noise: ReturnType<typeof noise> = components => {
  const encrypter = noise()(components)
  const cipher = (encrypter as unknown as { readonly crypto: NoiseCipher }).crypto
  const { decrypt } = cipher
  cipher.decrypt = (ciphertext, nonce, associatedData, ...rest) => {
    const plaintext = decrypt(ciphertext, nonce, associatedData, ...rest)
    // Only handshake messages have associated data. The payload has nonce 0, and the static key has nonce 1.
    const isPayload = associatedData.length > 0 && nonce.every(byte => byte === 0)
    if (isPayload && !isEd25519Payload(plaintext.subarray())) throw new MalformedError('identityKey: expected Ed25519')
    return plaintext
  }
  return encrypter
}

/** The protobuf payload in hex: a 32-byte key, a 64-byte signature, and optional length-prefixed extensions. */
const payloadFormat = /^0a2408011220.{64}1240.{128}(?:22([0-7].)(.*))?$/

/** Nothing may follow the extensions: a second key would replace the first. */
export function isEd25519Payload(payload: Uint8Array): boolean {
  const [match, length = '0', extensions = ''] = payloadFormat.exec(toHex(payload)) ?? []
  return match !== undefined && extensions.length === 2 * Number.parseInt(length, 16)
}
