// Replicas converge after random edits, lost messages, partitions and reopened documents.

// @module-tag ci

import { expect, it, vi } from 'vitest'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { decodeOrNull } from '../../../../../src/network/base/encoding/schema-codec.ts'
import { roomMessage } from '../../../../../src/network/messaging/messages.ts'
import { documentHeartbeatIntervalMs } from '../../../../../src/services/documents/limits.ts'
import { repetitions } from '../../../../support/tiers.ts'
import { advanceTimeUntilSettled } from '../../../network/simulated-time.ts'
import { memoryDisk } from '../../../storage/test-storage.ts'
import { encodedStateOf, InMemoryRooms, insertText } from '../in-memory-rooms.ts'

/** The room relies on its adapter to deliver this one. */
const isHello = (bytes: Uint8Array) => decodeOrNull(roomMessage, bytes, 'room')?.type === 'hello'

it.each(Array.from({ length: repetitions(20) }, (_, index) => index + 1))('seed %i', async seed => {
  vi.useFakeTimers()
  const random = new SeededRandom(seed)
  let lossRate = 0.1
  const rooms = new InMemoryRooms(adapter => ({
    ...adapter,
    send: (to, bytes) => (random.chance(lossRate) && !isHello(bytes) ? undefined : adapter.send(to, bytes)),
  }))
  const pages = ['ann', 'bob', 'cyd', 'dan'].map(name => {
    const database = memoryDisk()
    const options = { storage: database }
    return { options, member: rooms.join(name, options) }
  })
  let editCount = 0
  for (let step = 0; step < 60; step++) {
    const page = random.pick(pages)
    const { room, document } = page.member
    if (random.chance(0.1)) rooms.hub.partition(random.chance(0.5) ? [room.self] : [])
    else if (random.chance(0.15)) {
      await advanceTimeUntilSettled(document.close())
      page.member = rooms.open(room, page.options)
    } else {
      document.doc.getMap('edits').set(`${editCount++}`, true)
      const text = document.doc.getText('text')
      if (text.length > 0 && random.chance(0.4)) text.delete(random.between(0, text.length - 1), 1)
      else insertText(page.member, 'word', random.between(0, text.length))
    }
    await vi.advanceTimersByTimeAsync(random.pick([0, 20, 300, 1500]))
  }
  lossRate = 0
  rooms.hub.heal()
  await vi.advanceTimersByTimeAsync(2 * documentHeartbeatIntervalMs)
  const documents = pages.map(({ member }) => member.document)
  expect(new Set(documents.map(({ doc }) => encodedStateOf(doc))).size).toBe(1)
  for (const { doc, status } of documents)
    expect([doc.getMap('edits').size, status.sync, status.peerCount]).toEqual([editCount, 'synced', 3])
})
