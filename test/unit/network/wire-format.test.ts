// Catches accidental wire format changes by hashing the encodings of random values. A variant is sent as its position
// in the schema, so after a change, pages of two versions would misread each other. Append new variants, and give any
// other change a new version of the libp2p protocol; then run
// `npx vitest run --project 'node*' test/unit/network/wire-format --update`.

import { expect, test } from 'vitest'
import type { Schema } from '../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../src/engine/core/seeded-random.ts'
import { digest } from '../../../src/engine/core/state-digest.ts'
import { encodeWithSchema } from '../../../src/network/encoding/schema-codec.ts'
import { roomMessage } from '../../../src/network/messaging/messages.ts'
import { relayClientMessage, relayServerMessage } from '../../../src/network/network-adapters/relay-protocol.ts'
import { passwordMessage } from '../../../src/network/password/password-messages.ts'
import { sessionFrame } from '../../../src/network/sessions/frames.ts'
import { signalingMessage } from '../../../src/network/webrtc/signaling-messages.ts'
import { clusterMessage, clusterRequest, clusterResponse } from '../../../src/services/cluster/messages.ts'
import { muxedMessage } from '../../../src/services/documents/network/messages.ts'
import { filesMessage } from '../../../src/services/files/messages.ts'
import { mediaOffer } from '../../../src/services/media/media-description.ts'

const schemas: Readonly<Record<string, Schema<unknown>>> = {
  roomMessage,
  sessionFrame,
  signalingMessage,
  relayClientMessage,
  relayServerMessage,
  filesMessage,
  clusterMessage,
  clusterRequest,
  clusterResponse,
  passwordMessage,
  mediaOffer,
  muxedMessage,
}

test.each(Object.entries(schemas))('%s keeps its encoding', (_name, schema) => {
  const random = new SeededRandom(1)
  const samples = Array.from({ length: 200 }, () => schema.sample(random))
  expect(digest(samples.map(value => [value, encodeWithSchema(schema, value)]))).toMatchSnapshot()
})
