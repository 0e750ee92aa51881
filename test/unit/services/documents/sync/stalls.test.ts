// Documents sync over real peer sessions whose links are slow or go silent.

import { expect, it, onTestFinished } from 'vitest'
import type { Room } from '../../../../../src/network/room/room.ts'
import { failoverDelayMs } from '../../../../../src/services/documents/limits.ts'
import { openDocument } from '../../../../../src/services/documents/open-document.ts'
import { detectionMs, impairedRooms, wait } from '../../impaired-rooms.ts'

const size = 1_000_000
const bytesPerSecond = 256_000 / 8
const transferMs = (1000 * size) / bytesPerSecond

function open(room: Room) {
  const document = openDocument(room, 'notes', { storage: 'memory' })
  onTestFinished(() => void document.close())
  const peer = { id: room.self, document, text: document.doc.getText('text'), uploadCount: 0 }
  document.on('transfer', ({ from, bytes }) => from === room.self && bytes >= size && peer.uploadCount++)
  return peer
}

/** Two writers have the document, and a newcomer starts to download it at 256 kbit/s. */
async function startDownload(length = size) {
  const { links, rooms } = await impairedRooms(['ann', 'bob', 'cyd'])
  const writers = [open(rooms[0]), open(rooms[1])]
  writers[0]!.text.insert(0, 'x'.repeat(length))
  await wait(3000)
  writers[0]!.uploadCount = 0
  links.bytesPerSecond = bytesPerSecond
  const uploadCount = () => writers[0]!.uploadCount + writers[1]!.uploadCount
  return { links, writers, newcomer: open(rooms[2]), uploadCount }
}

it.each([1, 5])('downloads %i MB once, within 1.1 times the minimum for the link', async megabytes => {
  const { newcomer, uploadCount } = await startDownload(megabytes * size)
  await wait(1.1 * megabytes * transferMs)
  expect([newcomer.text.length, uploadCount()]).toEqual([megabytes * size, 1])
  expect(newcomer.document.status).toMatchObject({ sync: 'synced', progress: null, peerCount: 2 })
})

it('reports the progress of a large edit to a peer that was already in sync', async () => {
  const { writers, newcomer } = await startDownload(1)
  await wait(1000)
  writers[0]!.text.insert(0, 'x'.repeat(size))
  await wait(transferMs / 2)
  expect(newcomer.document.status).toMatchObject({ sync: 'syncing', progress: expect.closeTo(0.48, 1) })
})

it('continues a download after a blackout of 30 s', async () => {
  const { links, newcomer, uploadCount } = await startDownload()
  await wait(transferMs / 2)
  links.silent.add(newcomer.id)
  await wait(30_000)
  expect(newcomer.document.status).toMatchObject({ sync: 'reconnecting', peerCount: 0 })
  links.silent.clear()
  await wait(0.6 * transferMs)
  expect([newcomer.text.length, uploadCount()]).toEqual([size, 1])
})

it('moves a download to another writer when its source goes silent', async () => {
  const { links, writers, newcomer } = await startDownload()
  await wait(5000)
  links.silent.add(writers.find(({ uploadCount }) => uploadCount > 0)!.id)
  await wait(detectionMs + failoverDelayMs + transferMs)
  expect([newcomer.text.length, newcomer.document.status.sync]).toEqual([size, 'synced'])
})

it('delivers every edit but only the latest cursor after a stall', async () => {
  const { links, rooms } = await impairedRooms(['ann', 'bob'])
  const [ann, bob] = [open(rooms[0]), open(rooms[1])]
  const { awareness } = ann.document
  awareness.setLocalState({ cursor: 0 })
  await wait(1000)
  links.silent.add(ann.id)
  await wait(detectionMs)
  expect(bob.document.isReachable(awareness.clientID)).toBe(false)
  const seen: unknown[] = []
  bob.document.awareness.on('change', () => seen.push(bob.document.awareness.getStates().get(awareness.clientID)))
  for (const cursor of [1, 2, 3]) {
    ann.text.insert(cursor - 1, `${cursor}`)
    awareness.setLocalState({ cursor })
    await wait(100)
  }
  links.silent.clear()
  await wait(1000)
  expect([bob.text.toString(), seen]).toEqual(['123', [{ cursor: 3 }]])
  expect(bob.document.isReachable(awareness.clientID)).toBe(true)
})
