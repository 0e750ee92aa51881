// X25519 key agreement (RFC 7748) with the platform's implementation. The JavaScript one, which is over ten times slower, is
// left for insecure origins and old browsers.

import type { PrivateKey } from '@libp2p/interface'
import { ed25519, x25519 } from '@noble/curves/ed25519.js'
import { concatBytes, fromHex } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { toBase64Url } from '../encoding/base64url.ts'
import { parseCanonicalPeerId, seedBytes } from './ed25519-key-pair.ts'
import { nodeCrypto } from './platform-crypto.ts'

export const agreementKeyBytes = 32

/** Returns the shared secret. It rejects a public key of small order, which would make the secret zero. */
type Agree = (publicKey: Uint8Array) => Promise<Uint8Array>

export interface AgreementKey {
  readonly publicKey: Uint8Array
  readonly agree: Agree
}

/** Header of a PKCS #8 key that precedes the secret (RFC 8410 §7). */
const pkcs8Prefix = fromHex('302e020100300506032b656e04220420')
const basePoint = fromHex('09'.padEnd(2 * agreementKeyBytes, '0'))

/** By default, the key is new and random. */
export async function agreementKey(given?: Uint8Array): Promise<AgreementKey> {
  if (nodeCrypto !== null) return await withPublicKey(inNode(nodeCrypto, given))
  const secret = given ?? crypto.getRandomValues(new Uint8Array(agreementKeyBytes))
  try {
    return await withPublicKey(await inWebCrypto(pkcs8Of(secret)))
  } catch {
    return await withPublicKey(async publicKey => x25519.getSharedSecret(secret, publicKey))
  }
}

const withPublicKey = async (agree: Agree): Promise<AgreementKey> => ({ publicKey: await agree(basePoint), agree })

const pkcs8Of = (secret: Uint8Array) => new Uint8Array(concatBytes(pkcs8Prefix, secret))

/** Generating a key is several times faster than parsing one. */
function inNode(node: NonNullable<typeof nodeCrypto>, secret: Uint8Array | undefined): Agree {
  const privateKey =
    secret === undefined
      ? node.generateKeyPairSync('x25519').privateKey
      : node.createPrivateKey({ key: Buffer.from(pkcs8Of(secret)), format: 'der', type: 'pkcs8' })
  return async raw => {
    const publicKey = node.createPublicKey({ key: { kty: 'OKP', crv: 'X25519', x: toBase64Url(raw) }, format: 'jwk' })
    return new Uint8Array(node.diffieHellman({ privateKey, publicKey }))
  }
}

async function inWebCrypto(pkcs8: Uint8Array<ArrayBuffer>): Promise<Agree> {
  const privateKey = await crypto.subtle.importKey('pkcs8', pkcs8, 'X25519', false, ['deriveBits'])
  return async raw => {
    const publicKey = await crypto.subtle.importKey('raw', new Uint8Array(raw), 'X25519', false, [])
    const algorithm = { name: 'X25519', public: publicKey }
    const secret = new Uint8Array(await crypto.subtle.deriveBits(algorithm, privateKey, 8 * agreementKeyBytes))
    if (secret.every(byte => byte === 0)) throw new Error('the public key has small order') // Not every browser checks.
    return secret
  }
}

const identityKeys = new WeakMap<PrivateKey, Promise<AgreementKey>>()

/** A peer's Ed25519 key on the equivalent Montgomery curve (RFC 7748 §4.1), as libsodium converts it. */
export function agreementKeyOf(privateKey: PrivateKey): Promise<AgreementKey> {
  const key =
    identityKeys.get(privateKey) ??
    agreementKey(ed25519.utils.toMontgomerySecret(privateKey.raw.subarray(0, seedBytes)))
  identityKeys.set(privateKey, key)
  return key
}

/** The public half of that peer's `agreementKeyOf`. Throws unless the ID contains a valid Ed25519 key. */
export function publicAgreementKeyOf(peer: PeerId): Uint8Array {
  const publicKey = parseCanonicalPeerId(peer)?.publicKey
  if (publicKey === undefined) throw new Error('its id is not that of an Ed25519 key')
  return ed25519.utils.toMontgomery(publicKey.raw)
}
