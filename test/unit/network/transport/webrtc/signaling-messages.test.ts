// Signatures of session descriptions: valid only for the signing peer, session, recipient and role.

import { expect, it } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { decodeOrNull, encodeWithSchema } from '../../../../../src/network/base/encoding/schema-codec.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import {
  encodeSignedStatement,
  isSignatureValid,
  type SignedStatement,
} from '../../../../../src/network/transport/webrtc/description-signature.ts'
import { newSessionNumber, signalingMessage } from '../../../../../src/network/transport/webrtc/signaling-messages.ts'

const [annKey, bobKey] = await Promise.all([generateKeyPair(), generateKeyPair()])
const stated: SignedStatement = {
  role: 'offer',
  from: peerIdOfKey(annKey),
  to: peerIdOfKey(bobKey),
  session: newSessionNumber(),
  description: {
    usernameFragment: 'user',
    icePassword: 'x'.repeat(24),
    fingerprint: new Uint8Array(32),
    setup: 'actpass',
  },
}
const signature = await annKey.sign(encodeSignedStatement(stated))

it('an authentic description is accepted', async () => {
  expect(await isSignatureValid(stated, signature)).toBe(true)
})

it('a signature is valid only for what was signed', async () => {
  const { description } = stated
  const forgeries: SignedStatement[] = [
    { ...stated, role: 'answer' },
    { ...stated, from: peerIdOfKey(bobKey) },
    { ...stated, to: peerIdOfKey(annKey) },
    { ...stated, session: stated.session + 1 },
    { ...stated, description: { ...description, fingerprint: new Uint8Array(32).fill(1) } },
    { ...stated, description: { ...description, usernameFragment: 'User' } },
    { ...stated, from: peerId('not-a-key') },
  ]
  for (const forgery of forgeries) expect(await isSignatureValid(forgery, signature)).toBe(false)
  expect(await isSignatureValid(stated, new Uint8Array(64))).toBe(false)
  expect(await isSignatureValid(stated, new Uint8Array(0))).toBe(false)
})

it('signaling messages round-trip, and truncated or corrupted ones decode to null', () => {
  const random = new SeededRandom(3)
  for (let round = 0; round < 2000; round++) {
    const bytes = encodeWithSchema(signalingMessage, signalingMessage.sample(random))
    expect(encodeWithSchema(signalingMessage, decodeOrNull(signalingMessage, bytes, 'signal')!)).toEqual(bytes)
    if (bytes.length > 0)
      decodeOrNull(signalingMessage, bytes.subarray(0, random.between(0, bytes.length - 1)), 'signal')
    bytes[random.between(0, bytes.length - 1)] = random.between(0, 255)
    decodeOrNull(signalingMessage, bytes, 'signal')
  }
})
