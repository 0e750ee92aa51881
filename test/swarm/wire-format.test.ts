// Goal: nobody changes by accident how peers encode their messages. A variant is sent as its position in the schema, so pages of
// two versions would misread each other. Method: a digest of the bytes of random values. Append new variants, and give any other
// change a new version of the libp2p protocol; then run `npx vitest run --project 'node*' test/swarm/wire-format --update`.

import { expect, test } from 'vitest'
import type { Schema } from '../../src/core/schema.ts'
import { SeededRandom } from '../../src/core/seeded-random.ts'
import { digest } from '../../src/core/state-digest.ts'
import { muxedMessage } from '../../src/documents/network/messages.ts'
import { clusterAnswer, clusterAsk, clusterMessage } from '../../src/swarm/cluster/messages.ts'
import { encodeWithSchema } from '../../src/swarm/encoding/schema-codec.ts'
import { filesMessage } from '../../src/swarm/file-transfer/messages.ts'
import { mediaOffer } from '../../src/swarm/media/media-description.ts'
import { roomMessage } from '../../src/swarm/messaging/messages.ts'
import { relayClientMessage, relayServerMessage } from '../../src/swarm/network-adapters/relay-protocol.ts'
import { passwordMessage } from '../../src/swarm/password/password-messages.ts'
import { signalingMessage } from '../../src/swarm/webrtc/signaling-messages.ts'

const schemas: Readonly<Record<string, Schema<unknown>>> = {
  roomMessage,
  signalingMessage,
  relayClientMessage,
  relayServerMessage,
  filesMessage,
  clusterMessage,
  clusterAsk,
  clusterAnswer,
  passwordMessage,
  mediaOffer,
  muxedMessage,
}

test.each(Object.entries(schemas))('%s keeps its encoding', (_name, schema) => {
  const random = new SeededRandom(1)
  const samples = Array.from({ length: 200 }, () => schema.sample(random))
  expect(digest(samples.map(value => [value, encodeWithSchema(schema, value)]))).toMatchSnapshot()
})
