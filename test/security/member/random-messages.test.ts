// Guarantee: a member cannot impersonate others. No sequence of well-formed messages, sent under changing IDs, separates
// honest members or changes what they write. For a longer search, run `SECURITY_SEEDS=2000 npx vitest run random-messages`.

import { expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import type { Schema } from '../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../src/engine/core/seeded-random.ts'
import { encodeWithSchema } from '../../../src/network/base/encoding/schema-codec.ts'
import { type RoomMessage, roomMessage } from '../../../src/network/messaging/messages.ts'
import {
  documentsChannelName,
  type MuxedMessage,
  muxedMessage,
} from '../../../src/services/documents/network/messages.ts'
import { documentIdOf } from '../../../src/services/documents/write-permission.ts'
import { filesChannelName, filesMessage, pieceRequest } from '../../../src/services/files/messages.ts'
import { withServices } from '../../../src/services/join-room.ts'
import { eventually } from '../../unit/network/eventually.ts'
import { InMemoryRooms, insertText, textOf } from '../../unit/services/documents/in-memory-rooms.ts'

const seedCount = Number(process.env.SECURITY_SEEDS ?? 20)
const messagesPerSeed = 400

it.each(Array.from({ length: seedCount }, (_, index) => index + 1))('seed %i', async seed => {
  const random = new SeededRandom(seed)
  const rooms = new InMemoryRooms()
  const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
  const honest = [ann.room.self, bob.room.self]
  const left: PeerId[] = []
  for (const { room } of [ann, bob]) {
    room.on('peer-leave', ({ id }) => left.push(id))
    withServices(room).files.subscribe(() => {})
  }
  await vi.dynamicImportSettled() // File sharing loads on demand, and must be there to receive the messages.
  insertText(ann, 'lesson')
  await eventually(() => textOf(bob)).toBe('lesson')
  let visits = 0
  let adapter = visit()
  for (let count = 0; count < messagesPerSeed; count++) {
    if (random.chance(0.02)) adapter = visit()
    const bytes = encodeWithSchema(roomMessage, randomMessage(random))
    for (const to of honest) adapter.send(to, bytes)
    if (random.chance(0.1)) await Promise.resolve()
  }
  insertText(bob, 'our ')
  await eventually(() => [textOf(ann), textOf(bob)]).toEqual(['our lesson', 'our lesson'])
  expect(left.filter(id => honest.includes(id))).toEqual([])

  function visit() {
    const opened = rooms.hub.adapter(peerId(`eve ${visits++}`))
    opened.open({ receive: () => {}, peersChanged: () => {} })
    const hello = encodeWithSchema(roomMessage, {
      type: 'hello',
      epoch: 0,
      name: 'Eve',
      presence: '',
      session: 0,
      number: 0,
      expectsReply: true,
    })
    const heartbeat: MuxedMessage = {
      document: documentIdOf({ name: 'notes' }),
      alias: 0,
      message: {
        type: 'heartbeat',
        stateDigest: new Uint8Array(8),
        expectsReply: true,
        writerProof: null,
        isAlwaysOn: false,
      },
    }
    for (const to of honest) {
      opened.send(to, hello)
      opened.send(to, encodeWithSchema(roomMessage, message(muxedMessage, heartbeat)))
    }
    return opened
  }
})

const message = (schema: Schema<MuxedMessage>, message: MuxedMessage): RoomMessage => ({
  type: 'message',
  channel: documentsChannelName,
  bytes: encodeWithSchema(schema, message),
})

function randomMessage(random: SeededRandom): RoomMessage {
  if (random.chance(0.4)) return roomMessage.sample(random)
  if (random.chance(0.7))
    return message(muxedMessage, { ...muxedMessage.sample(random), document: documentIdOf({ name: 'notes' }) })
  const channel = filesChannelName
  if (random.chance(0.5))
    return { type: 'message', channel, bytes: encodeWithSchema(filesMessage, filesMessage.sample(random)) }
  const bytes = encodeWithSchema(pieceRequest, pieceRequest.sample(random))
  return { type: 'request', call: random.between(0, 50), channel, size: bytes.length, bytes }
}
