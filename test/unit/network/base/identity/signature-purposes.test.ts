// One key signs several kinds of statements. Each begins with its purpose, so that none can be taken for another.

import { expect, it, vi } from 'vitest'
import { ByteReader } from '../../../../../src/engine/core/byte-reader-writer.ts'
import { text } from '../../../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { generateKeyPair, isSignedBy, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { encodeInvitation } from '../../../../../src/network/discovery/invitations/text-format.ts'
import { signPage } from '../../../../../src/network/discovery/nostr/page-signature.ts'
import { RecordStore } from '../../../../../src/network/room/records/store.ts'
import { sessionDescription } from '../../../../../src/network/transport/webrtc/compact-sdp.ts'
import { encodeSignedStatement } from '../../../../../src/network/transport/webrtc/description-signature.ts'

it('the signed bytes begin with their purpose', async () => {
  const key = await generateKeyPair()
  const [self, description] = [peerIdOfKey(key), sessionDescription.sample(new SeededRandom(1))]
  const sign = vi.spyOn(key, 'sign')

  await signPage({ rendezvousId: '', publicKey: '' }, key)
  await encodeInvitation(key, { session: 1, room: '', expiresAtS: 0 }, { description, candidates: [] })
  await key.sign(encodeSignedStatement({ role: 'offer', from: self, to: self, session: 1, description }))
  const store = new RecordStore({
    self,
    roomId: 'room',
    signer: { sign: bytes => key.sign(bytes), verify: isSignedBy },
  })
  store.publish({ author: self, topic: 'topic' }, Uint8Array.of(), 1)
  await store.sign(store.all()[0]!)

  const purposes = sign.mock.calls.map(([bytes]) => text.read(new ByteReader(bytes.subarray(), 'statement')))
  expect(purposes).toEqual([
    'tabswarm nostr page 1',
    'tabswarm invitation 1',
    'tabswarm direct connection 1',
    'tabswarm record 1',
  ])
})
