// Tests Ed25519 signing and verification, including forgeries and malformed input.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { publicKeyOf, type SignatureClaim, sign, verifySignature } from '../../../../src/algorithms/crypto/ed25519.ts'
import { utf8Encode } from '../../../../src/engine/core/bytes.ts'
import { ed25519Signatures, mainlineItems } from '../../../conformance/signatures.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

/** Every eighth of 1,024: the messages grow by a byte each, so all lengths up to 1,016 bytes are sampled in a second. */
const stride = 8

testGroundTruth('known signatures', ed25519Signatures, cases => cases.filter((_, index) => index % stride === 0))
testGroundTruth('signatures of stored items', mainlineItems)

describe('a signature', () => {
  test('is invalid for another message', () => {
    expect(verifySignature({ ...genuine, message: utf8Encode('retreat') })).toBe(false)
  })

  test('is invalid under another key', () => {
    expect(verifySignature({ ...genuine, publicKey: publicKeyOf(new Uint8Array(32).fill(8)) })).toBe(false)
  })

  test('is invalid if any byte is changed', () => {
    for (let at = 0; at < genuine.signature.length; at++) {
      expect(verifySignature({ ...genuine, signature: genuine.signature.with(at, genuine.signature[at]! ^ 1) })).toBe(
        false,
      )
    }
  })

  test.each([0, 63, 65])('of %i bytes is rejected without throwing', length => {
    expect(verifySignature({ ...genuine, signature: new Uint8Array(length) })).toBe(false)
  })

  test.each([0, 31, 33])('is rejected without throwing if the key has %i bytes', length => {
    expect(verifySignature({ ...genuine, publicKey: new Uint8Array(length) })).toBe(false)
  })

  test('is invalid if the key is not a point on the curve', () => {
    expect(verifySignature({ ...genuine, publicKey: new Uint8Array(32).fill(0xff) })).toBe(false)
  })

  test('cannot be forged with a small-order key', () => {
    const identity = new Uint8Array(32).with(0, 1)
    const signature = new Uint8Array(64).with(0, 1)
    expect(verifySignature({ publicKey: identity, message: utf8Encode('anything'), signature })).toBe(false)
  })
})

describe('a secret key', () => {
  test('of the wrong length throws', () => {
    expect(() => publicKeyOf(new Uint8Array(64))).toThrow('a secret key has 32 bytes')
    expect(() => sign({ secretKey: new Uint8Array(31), message: genuine.message })).toThrow('a secret key has 32 bytes')
  })
})

const secretKey = new Uint8Array(32).fill(7)
const message = utf8Encode('attack at dawn')
const genuine: SignatureClaim = { publicKey: publicKeyOf(secretKey), message, signature: sign({ secretKey, message }) }
