// Tests SHA-256 and key derivation against FIPS 180-4 and RFC 5869.

import { describe, expect, test } from 'vitest'
import { derivedBytesMax, hkdfSha256, sha256Hex } from '../../../../src/algorithms/crypto/hash.ts'
import { toHex, utf8Encode } from '../../../../src/engine/core/bytes.ts'
import { derivedKeys, hmacs, sha256Messages, sha256MonteCarlo } from '../../../conformance/hashes.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

testGroundTruth('SHA-256, messages', sha256Messages)
testGroundTruth('SHA-256, chains of hashes', sha256MonteCarlo)
testGroundTruth('HMAC', hmacs)
testGroundTruth('HKDF', derivedKeys)

describe('SHA-256', () => {
  test('matches the FIPS 180-4 digest of "abc"', () => {
    expect(sha256Hex(utf8Encode('abc'))).toBe('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad')
  })
})

describe('a derived key', () => {
  const derivation = { secret: utf8Encode('secret'), salt: utf8Encode('salt'), purpose: utf8Encode('links') }

  test('depends on its purpose', () => {
    const links = hkdfSha256({ ...derivation, lengthBytes: 32 })
    const documents = hkdfSha256({ ...derivation, purpose: utf8Encode('documents'), lengthBytes: 32 })
    expect(toHex(links)).not.toBe(toHex(documents))
  })

  test('may be as long as RFC 5869 §2.3 allows, and no longer', () => {
    expect(hkdfSha256({ ...derivation, lengthBytes: derivedBytesMax }).length).toBe(derivedBytesMax)
    expect(() => hkdfSha256({ ...derivation, lengthBytes: derivedBytesMax + 1 })).toThrow('a derived key has 1 to 8160')
  })

  test('has at least one byte', () => {
    expect(() => hkdfSha256({ ...derivation, lengthBytes: 0 })).toThrow('a derived key has 1 to 8160')
  })
})
