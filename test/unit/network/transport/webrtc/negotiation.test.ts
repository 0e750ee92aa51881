// A negotiation with a peer connection that only counts what it is given.

import { expect, it, vi } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { expandSdp } from '../../../../../src/network/transport/webrtc/compact-sdp.ts'
import { encodeSignedStatement } from '../../../../../src/network/transport/webrtc/description-signature.ts'
import { Negotiation } from '../../../../../src/network/transport/webrtc/negotiation.ts'

const fingerprint = new Uint8Array(32)
const description = { usernameFragment: 'user', icePassword: 'password', fingerprint, setup: 'active' } as const

it('applies a description only once, however often it is sent', async () => {
  const key = await generateKeyPair()
  const [self, peer] = [peerIdOfKey(await generateKeyPair()), peerIdOfKey(key)]
  const signature = await key.sign(
    encodeSignedStatement({ role: 'answer', from: peer, to: self, session: 1, description }),
  )
  const connection = { setRemoteDescription: vi.fn(), addEventListener() {} }
  const preparedConnection = { connection, channel: { addEventListener() {} } } as never
  const { signal } = new AbortController()
  const negotiation = new Negotiation({
    self,
    peer,
    session: 1,
    preparedConnection,
    signal,
    sign: () => signature,
    send() {},
  })
  await Promise.all([1, 2, 3].map(() => negotiation.receive({ type: 'answer', session: 1, description, signature })))
  expect(connection.setRemoteDescription).toHaveBeenCalledOnce()
})

it('sends and uses only UDP candidates: over TCP, a peer could flood the browser from any network', async () => {
  const connection = { addEventListener() {}, onicecandidate(_event: { candidate: Partial<RTCIceCandidate> }) {} }
  const addRemoteCandidate = vi.fn()
  const preparedConnection = {
    connection,
    channel: { addEventListener() {} },
    offer: async () => ({ sdp: expandSdp(description) }),
    setLocalDescription() {},
    addRemoteCandidate,
  } as never
  const [self, peer, send] = [peerId('ann'), peerId('bob'), vi.fn()]
  const { signal } = new AbortController()
  const negotiation = new Negotiation({
    self,
    peer,
    session: 1,
    preparedConnection,
    signal,
    sign: () => new Uint8Array(64),
    send,
  })
  await negotiation.offer()
  send.mockClear()
  const candidates = ['udp', 'UDP', 'tcp', 'ssltcp'].map(name => `candidate:udp 1 ${name} 9 192.0.2.1 443 typ host`)
  for (const candidate of candidates) {
    connection.onicecandidate({ candidate: { candidate } })
    await negotiation.receive({ type: 'candidate', session: 1, candidate })
  }
  expect(send.mock.calls.map(([{ candidate }]) => candidate)).toEqual(candidates.slice(0, 2))
  expect(addRemoteCandidate.mock.calls.flat()).toEqual(candidates.slice(0, 2))
})
