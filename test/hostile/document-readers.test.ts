// Goal: a reader without a permit cannot keep a document, or its writer, from other readers. Method: rooms in memory, and simulated
// time.

import { expect, it, vi } from 'vitest'
import { syncResponseTimeoutMs, unfinishedBytesMax } from '../../src/documents/limits.ts'
import { documentsChannelName } from '../../src/documents/network/document-mux.ts'
import { type DocumentMessage, muxedMessage } from '../../src/documents/network/messages.ts'
import { documentIdOf, newDocumentKeys } from '../../src/documents/write-permission.ts'
import { InMemoryRooms, insertText, textOf } from '../documents/in-memory-rooms.ts'
import { ann, bytesOf, heartbeat } from './malicious-document-peer.ts'

const { publicKey: owner, secretKey } = newDocumentKeys()
const textLength = 8_200_000
const opened = { ...heartbeat, document: documentIdOf({ name: 'notes', owner }) }

it('a newcomer gets the document after readers that read nothing have left', async () => {
  vi.useFakeTimers()
  let startReading = () => {}
  const unread = new Promise<void>(resolve => (startReading = resolve))
  const rooms = new InMemoryRooms(adapter => ({
    ...adapter,
    send(to, bytes) {
      adapter.send(to, bytes)
      return to.startsWith('eve') && bytes.length > 100_000 ? unread : undefined
    },
  }))
  const writer = rooms.join('ann', { owner, permit: { secretKey } })
  insertText(writer, 'x'.repeat(textLength))
  const eves = Array.from({ length: Math.floor(unfinishedBytesMax / textLength) }, (_, number) =>
    rooms.room(`eve ${number}`),
  )
  await vi.advanceTimersByTimeAsync(100)
  for (const eve of eves) {
    const channel = eve.channel(documentsChannelName, { message: muxedMessage })
    for (const message of [opened, { type: 'sync', step: 'stateVector', bytes: Uint8Array.of(0) }] as const)
      await channel.send(ann, { documentNumber: 0, message })
  }
  await vi.advanceTimersByTimeAsync(100)
  const bob = rooms.join('bob', { owner })
  await vi.advanceTimersByTimeAsync(2000)
  expect([textOf(bob), bob.document.status.sync]).toEqual(['', 'syncing'])
  for (const eve of eves) await eve.leave()
  startReading()
  await vi.advanceTimersByTimeAsync(2 * syncResponseTimeoutMs)
  expect(textOf(bob).length).toBe(textLength)
})

it('a reader cannot take the place of the writer among those whom a newcomer sees', async () => {
  vi.useFakeTimers()
  const rooms = new InMemoryRooms()
  const writer = rooms.join('ann', { owner, permit: { secretKey } })
  writer.document.awareness.setLocalState({ name: 'Ann' })
  const client = writer.document.doc.clientID // every reader is told it
  const eve = rooms.room('eve')
  const channel = eve.channel(documentsChannelName, { message: muxedMessage })
  const bobsRoom = rooms.room('bob')
  const claim: DocumentMessage = { type: 'awareness', bytes: bytesOf(1, client, 1, '{"name":"Eve"}') }
  await vi.advanceTimersByTimeAsync(100)
  // Eve is nearer to Bob than Ann is: her answer comes first.
  void channel.send(bobsRoom.self, { documentNumber: 0, message: opened })
  void channel.send(bobsRoom.self, { documentNumber: 0, message: claim })
  const bob = rooms.open(bobsRoom, { owner })
  await vi.advanceTimersByTimeAsync(20_000)
  const seen = { state: bob.document.awareness.getStates().get(client), mayWrite: bob.document.mayWrite(client) }
  expect(seen).toEqual({ state: { name: 'Ann' }, mayWrite: true })
})
