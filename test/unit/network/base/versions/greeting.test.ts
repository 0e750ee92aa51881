// Pins everything that two releases need in order to find out that they differ. NEVER update these expectations: a release
// that fails them looks dead to every earlier one.

import { once } from 'node:events'
import { expect, it, onTestFinished } from 'vitest'
import { WebSocket } from 'ws'
import { concatBytes, fromHex, toHex, utf8Encode } from '../../../../../src/engine/core/bytes.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { joinRoom } from '../../../../../src/network/app/join/join-room.ts'
import { deriveRoomKeys } from '../../../../../src/network/app/join/keys.ts'
import { toBase64Url } from '../../../../../src/network/base/encoding/base64url.ts'
import { withLengthPrefix } from '../../../../../src/network/base/encoding/length-prefix-framing.ts'
import { generateKeyPair } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { agreementKey, agreementKeyOf } from '../../../../../src/network/base/identity/x25519.ts'
import { decodeGreeting, encodeGreeting } from '../../../../../src/network/base/versions/greeting.ts'
import { roomNameInInvitation } from '../../../../../src/network/discovery/invitations/text-format.ts'
import { EnvelopeCodec } from '../../../../../src/network/discovery/nostr/envelope.ts'
import { signalingKind, topicTag } from '../../../../../src/network/discovery/nostr/events.ts'
import { urlOfRoom } from '../../../../../src/network/discovery/relay-protocol.ts'
import { Handshake } from '../../../../../src/network/transport/noise/handshake.ts'
import { roomUrl, startTestRelay } from '../../../server/relay-client.ts'
import { eventually } from '../../eventually.ts'

const [from, version] = [peerId('ann'), 0xf1020304]
const golden = {
  hello: '746162737761726d00f102030403616e6e',
  here: '746162737761726d01f102030403616e6e',
  bye: '746162737761726d02f102030403616e6e',
} as const
const room = { site: 'https://school.example/', room: 'cs101' }
const rendezvousId = '515806aa65ae029d8dc4d7e697f85b1892b18e0a96c4faadf13dc8ed1feaa284'

it.each(['hello', 'here', 'bye'] as const)('%s has its bytes, and anything may follow them', type => {
  expect(toHex(encodeGreeting({ type, version, from }))).toBe(golden[type])
  expect(decodeGreeting(fromHex(`${golden[type]}ff`))).toEqual({ type, version, from, rest: Uint8Array.of(255) })
})

it('rejects a greeting that is truncated, or has an unknown type or an invalid ID', () => {
  const hello = fromHex(golden.hello)
  const withId = (id: Uint8Array) => concatBytes(hello.subarray(0, 13), Uint8Array.of(id.length), id)
  const ids = [new Uint8Array(0), new Uint8Array(129).fill(97), Uint8Array.of(255)]
  const truncated = Array.from(hello, (_, length) => hello.subarray(0, length))
  for (const bytes of [...truncated, hello.with(0, 0), hello.with(8, 3), ...ids.map(withId)])
    expect(decodeGreeting(bytes)).toBeNull()
  expect(decodeGreeting(withId(new Uint8Array(128).fill(97)))).not.toBeNull()
})

it('a room has its rendezvous ID', async () => {
  expect((await deriveRoomKeys(room)).rendezvousId).toBe(rendezvousId)
  expect((await deriveRoomKeys({ ...room, password: 'secret', owner: 'owner' })).rendezvousId).toBe(
    'd9de3da5fe39221e4a430b8c47eedfb8d0bfb0dd8a8404304b447c175d7c14db',
  )
})

it('a relay is greeted at its URL, after its handshake and in its frames', async () => {
  expect(urlOfRoom('wss://school.example/relay', rendezvousId)).toBe(`wss://school.example/relay?room=${rendezvousId}`)
  expect(toHex(withLengthPrefix(fromHex(golden.hello)))).toBe(`00000011${golden.hello}`)
  const privateKey = await generateKeyPair()
  const keys = { staticKey: await agreementKeyOf(privateKey), ephemeralKey: await agreementKey() }
  const handshake = new Handshake({ isInitiator: true, prologue: utf8Encode('tabswarm relay'), ...keys })
  expect(handshake.protocolName).toBe('Noise_XX_25519_ChaChaPoly_SHA256')
  const socket = new WebSocket(
    `${roomUrl(await startTestRelay())}&noise=${toBase64Url(await handshake.writeMessage())}`,
  )
  const send = (message: Uint8Array) => socket.send(concatBytes(Uint8Array.of(0, message.length), message))
  const receive = async () => new Uint8Array((await once(socket, 'message'))[0]).subarray(2)
  await handshake.readMessage(await receive())
  send(await handshake.writeMessage(privateKey.publicKey.raw))
  const { sending, receiving } = handshake.split()
  // An `open` frame, and a `data` frame with the length-prefixed greeting.
  send(sending.encrypt(fromHex(`0000000000 0100000015 00000011${golden.hello}`.replaceAll(' ', ''))))
  expect(toHex(receiving.decrypt(await receive()))).toMatch(/^010000004600000042746162737761726d01/)
})

it("a tab answers a greeting on its room's channel", async () => {
  const joined = await joinRoom({ ...room, storage: 'memory' })
  const channel = new BroadcastChannel(`tabswarm ${rendezvousId}`)
  onTestFinished(() => joined.leave().then(() => channel.close()))
  const answers: unknown[] = []
  channel.onmessage = ({ data }) => answers.push(decodeGreeting(data.greeting))
  channel.postMessage({ greeting: fromHex(golden.hello) })
  await eventually(() => answers).toContainEqual(expect.objectContaining({ type: 'here', from: joined.self }))
  expect(joined.incompatibilities).toEqual([{ kind: 'peer', id: from, mustUpdate: 'self', version }])
})

it('a Nostr event has its kind, topic and encryption', () => {
  const codec = new EnvelopeCodec(rendezvousId)
  expect([signalingKind, topicTag, codec.topic]).toEqual([
    25_050,
    'x',
    '7249aa41b0250f93a7f5fb7c60e274481875d45fb755af09964d0c9fdb1c5985',
  ])
  const event = {
    pubkey: 'ab'.repeat(32),
    content: 'VRMoYaNa-5gUlWyAZh92bPdwxyPvQ0F70Zq-89w2I-kM2QmS27z1xpO0WmfBlppUxLlHdVzgLHGRE19Wsqg',
  }
  expect(codec.decode(event)).toMatchObject({ type: 'bye', version, from })
})

it('an invitation has its prefix', () => {
  expect(() => roomNameInInvitation(`swarm${version}.${'A'.repeat(64)}`)).toThrow(
    `got ${version}; this page must update`,
  )
})
