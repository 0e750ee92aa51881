// Closing a document delivers its edits first. These rooms run real peer sessions on a virtual clock.

import { expect, it, onTestFinished } from 'vitest'
import { applyUpdate, Doc } from 'yjs'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { sleep } from '../../../../src/network/base/async/sleep.ts'
import { Room } from '../../../../src/network/room/room.ts'
import { DocumentKeeper } from '../../../../src/services/documents/document-keeper.ts'
import { drainTimeoutMs } from '../../../../src/services/documents/limits.ts'
import { type OpenDocumentOptions, openDocument } from '../../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../../src/services/documents/public-types.ts'
import { updateFormat } from '../../../../src/services/documents/storage/document-store.ts'
import { newDocumentKeys, type WritePermit } from '../../../../src/services/documents/write-permission.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'
import { beforeReads, beforeWrites, memoryDisk } from '../../storage/test-storage.ts'
import { detectionMs, impairedRooms, wait } from '../impaired-rooms.ts'

function open(room: Room, options: OpenDocumentOptions = {}) {
  const document = openDocument(room, 'notes', { storage: 'memory', ...options })
  onTestFinished(() => void document.close())
  return { document, text: document.doc.getText('text') }
}

async function durationOf(work: Promise<unknown>): Promise<number> {
  const startMs = performance.now()
  await settled(work)
  return performance.now() - startMs
}

/** An always-on peer whose disk takes a moment for everything. */
function startKeeper(room: Room, permits: WritePermit[] = []) {
  const database = memoryDisk()
  const disk = { writeMs: 200 }
  Object.assign(
    room.storage,
    beforeReads(
      beforeWrites(database, () => sleep(disk.writeMs)),
      () => sleep(200),
    ),
  )
  const keeper = new DocumentKeeper(room, {
    permits,
    onOpened() {},
    onError() {},
  })
  onTestFinished(() => void keeper.close())
  async function storedText(): Promise<string> {
    const doc = new Doc()
    for (const table of await database.tables('documents/'))
      for (const { value } of await database.read(table)) applyUpdate(doc, updateFormat.decode(value))
    return doc.getText('text').toString()
  }
  return { disk, storedText }
}

it.each([
  ['at once', 0],
  ['during the handshake', 30],
  ['while the always-on peer loads the document', 150],
  ['long after the handshake', 5000],
])('an edit is on the always-on peer’s disk when the document is closed %s', async (_, openMs) => {
  const { rooms } = await impairedRooms(['ann', 'keeper'])
  const { storedText } = startKeeper(rooms[1])
  const { document, text } = open(rooms[0])
  if (openMs > 0) await wait(openMs)
  text.insert(0, 'milk')
  expect(await settled(document.close().then(storedText))).toBe('milk')
})

it('closing waits for the last edit even while an earlier one is being saved', async () => {
  const { rooms } = await impairedRooms(['ann', 'keeper'])
  const { storedText } = startKeeper(rooms[1])
  const { document, text } = open(rooms[0])
  await wait(5000)
  text.insert(0, 'milk')
  await wait(350)
  text.insert(4, ' and eggs')
  expect(await settled(document.close().then(storedText))).toBe('milk and eggs')
})

it('closing delivers the edits that were made offline before the document was opened', async () => {
  const { links, rooms } = await impairedRooms(['ann'])
  const storage = memoryDisk()
  const offline = open(rooms[0], { storage })
  offline.text.insert(0, 'milk')
  await settled(offline.document.close())
  const keeper = new Room({ adapter: links.adapter(peerId('keeper')) })
  onTestFinished(() => settled(keeper.leave()))
  const { storedText } = startKeeper(keeper)
  await wait(1000)
  const { document } = open(rooms[0], { storage })
  expect(await settled(document.loaded.then(() => document.close()).then(storedText))).toBe('milk')
})

it.each([
  ['stays open', async () => {}],
  ['is closed at once', (document: SharedDocument) => document.close()],
  ['is closed once it has loaded', (document: SharedDocument) => document.loaded.then(() => document.close())],
])('closing delivers the edits if the document is opened again meanwhile and %s', async (_, use) => {
  const { rooms } = await impairedRooms(['ann', 'keeper'])
  const { storedText } = startKeeper(rooms[1])
  const storage = memoryDisk()
  const { document, text } = open(rooms[0], { storage })
  await settled(document.loaded)
  text.insert(0, 'milk')
  const closed = document.close()
  const used = use(open(rooms[0], { storage }).document)
  expect(await settled(closed.then(storedText))).toBe('milk')
  await settled(used)
})

it('a document with an owner is delivered before any handshake, without the edits made after closing', async () => {
  const { rooms } = await impairedRooms(['ann', 'keeper'])
  const { secretKey, publicKey: owner } = newDocumentKeys()
  const { storedText } = startKeeper(rooms[1], [{ secretKey }])
  const { document, text } = open(rooms[0], { owner, permit: { secretKey } })
  text.insert(0, 'milk')
  const closed = document.close()
  text.insert(0, 'private ')
  expect(await settled(closed.then(storedText))).toBe('milk')
})

it('an ordinary peer gets the edits of a document that was opened a moment ago', async () => {
  const { rooms } = await impairedRooms(['ann', 'bob'])
  const [ann, bob] = [open(rooms[0]), open(rooms[1])]
  ann.text.insert(0, 'milk')
  expect(await settled(ann.document.close().then(() => bob.text.toString()))).toBe('milk')
  await wait(1000)
  expect(bob.document.status.peerCount).toBe(0)
})

it('closing waits as long as a large upload to the always-on peer makes progress', async () => {
  const { links, rooms } = await impairedRooms(['ann', 'keeper'])
  const { storedText } = startKeeper(rooms[1])
  links.bytesPerSecond = 32_000
  const { document, text } = open(rooms[0])
  text.insert(0, 'x'.repeat(1_000_000))
  expect((await settled(document.close().then(storedText))).length).toBe(1_000_000)
})

it('closing gives up on an always-on peer whose disk hangs', async () => {
  const { rooms } = await impairedRooms(['ann', 'keeper'])
  startKeeper(rooms[1]).disk.writeMs = 3_600_000
  const { document, text } = open(rooms[0])
  text.insert(0, 'milk')
  expect(await durationOf(document.close())).toBeLessThan(drainTimeoutMs + 1000)
})

it('closing gives up on an always-on peer as soon as it is unreachable', async () => {
  const { links, rooms } = await impairedRooms(['ann', 'keeper'])
  startKeeper(rooms[1])
  const { document, text } = open(rooms[0])
  await wait(5000)
  links.silent.add(rooms[1].self)
  text.insert(0, 'milk')
  expect(await durationOf(document.close())).toBeLessThan(detectionMs)
})

it.each([[['ann']], [['ann', 'bob']]])('closing is quick if no other peer has the document: %j', async names => {
  const { rooms } = await impairedRooms(names)
  const { document, text } = open(rooms[0]!)
  text.insert(0, 'milk')
  expect(await durationOf(document.close())).toBeLessThan(100)
})
