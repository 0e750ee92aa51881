// Checks the key exchange against draft-irtf-cfrg-cpace, appendix "Test vector for CPace using group ristretto255 and
// hash SHA-512".

import { describe, expect, it } from 'vitest'
import { fromHex, toHex, utf8Encode } from '../../../../../src/engine/core/bytes.ts'
import {
  confirmationTag,
  generatorOf,
  randomScalar,
  sessionKeyOf,
  sharedSecretOf,
  shareOf,
  withLengths,
} from '../../../../../src/network/discovery/password/cpace.ts'

const inputs = {
  password: utf8Encode('Password'),
  channel: withLengths(utf8Encode('A_initiator'), utf8Encode('B_responder')),
  session: fromHex('7e4b4791d6a8ef019b936c79fb7f2c57'),
}
const initiatorScalar = littleEndian('da3d23700a9e5699258aef94dc060dfda5ebb61f02a5ea77fad53f4ff0976d08')
const responderScalar = littleEndian('d2316b454718c35362d83d69df6320f38578ed5984651435e2949762d900b80d')
const initiator = {
  share: fromHex('d6bac480f2c386c394efc7c47adb9925dcd2630b64f240c50f8d0eec482b9157'),
  associatedData: utf8Encode('ADa'),
}
const responder = {
  share: fromHex('3ea7e0b19560d7c0b0f5734f63b955286dfa8232b5ebe63324e2d9e7433f7258'),
  associatedData: utf8Encode('ADb'),
}
const sharedSecret = fromHex('80b69a8a76457ab6a4d7f887a4bf6b55a2f80ac19c333f917a05fc9887c8b40f')

describe('CPace', () => {
  it('derives the generator, shares, shared secret and session key of the draft', () => {
    expect(toHex(generatorOf(inputs).toBytes())).toBe(
      '222b6b195fe84b1652badb6f6a3ae3d24341e7306967f0b8115b40d5698c7e56',
    )
    expect(shareOf(initiatorScalar, inputs)).toEqual(initiator.share)
    expect(shareOf(responderScalar, inputs)).toEqual(responder.share)
    expect(sharedSecretOf(initiatorScalar, responder.share)).toEqual(sharedSecret)
    expect(sharedSecretOf(responderScalar, initiator.share)).toEqual(sharedSecret)
    expect(toHex(sessionKeyOf({ session: inputs.session, sharedSecret, initiator, responder }))).toBe(
      'b69effbf61b51d56401c0f65601abe428de8206feaaf0e32198896dcae7b35cd' +
        '2b38950a39dfd5d4a79164614c2984f7daa460b588c1e80c3fa2068af7900447',
    )
  })

  it("multiplies the draft's valid point, and refuses its two invalid ones", () => {
    const scalar = littleEndian('7cd0e075fa7955ba52c02759a6c90dbbfc10e6d40aea8d283e407d88cf538a05')
    const multiply = (point: string) => sharedSecretOf(scalar, fromHex(point))
    expect(multiply('2c3c6b8c4f3800e7aef6864025b4ed79bd599117e427c41bd47d93d654b4a51c')).toEqual(
      fromHex('7c13645fe790a468f62c39beb7388e541d8405d1ade69d1778c5fe3e7f6b600e'),
    )
    expect(multiply('2b3c6b8c4f3800e7aef6864025b4ed79bd599117e427c41bd47d93d654b4a51c')).toBeNull()
    expect(multiply('00'.repeat(32))).toBeNull()
  })

  it('encodes lengths as the draft does', () => {
    expect(toHex(withLengths(utf8Encode('1234'), new Uint8Array(0)))).toBe('043132333400')
    expect(toHex(withLengths(new Uint8Array(128))).slice(0, 6)).toBe('800100')
  })

  it('uses a fresh scalar below the group order for each exchange', () => {
    const scalars = Array.from({ length: 100 }, randomScalar)
    expect(new Set(scalars).size).toBe(100)
    for (const scalar of scalars) expect(scalar < 2n ** 252n).toBe(true)
  })

  it('confirms the two sides with different tags', () => {
    const key = new Uint8Array(64)
    expect(confirmationTag(inputs.session, key, initiator)).not.toEqual(confirmationTag(inputs.session, key, responder))
  })
})

function littleEndian(hex: string): bigint {
  return BigInt(`0x${toHex(fromHex(hex).reverse())}`)
}
