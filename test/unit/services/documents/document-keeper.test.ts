// What members see of an always-on peer, in rooms with in-memory links and fake timers.

import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { applyUpdate, Doc } from 'yjs'
import type { RoomNetworkAdapter } from '../../../../src/network/connections/sessions/room-network-adapter.ts'
import { DocumentKeeper, idleDocumentTimeoutMs } from '../../../../src/services/documents/document-keeper.ts'
import { openDocumentsPerPeerMax } from '../../../../src/services/documents/limits.ts'
import { documentMuxOf } from '../../../../src/services/documents/network/document-mux.ts'
import { grantWriting, newDocumentKeys, type WritePermit } from '../../../../src/services/documents/write-permission.ts'
import { StorageError } from '../../../../src/storage/storage.ts'
import { beforeWrites, memoryDisk } from '../../storage/test-storage.ts'
import { InMemoryRooms, insertText, type RoomDocument, textOf } from './in-memory-rooms.ts'
import { notesIn } from './storage/stored-updates.ts'

beforeEach(() => void vi.useFakeTimers())
const pass = (ms = 2000) => vi.advanceTimersByTimeAsync(ms)
const alwaysOn = ({ document }: RoomDocument) => document.status.alwaysOn

function startKeeper(rooms: InMemoryRooms, permits: WritePermit[] = [], database = memoryDisk()) {
  const disk = { beforeAppend: async () => {} }
  const room = rooms.room(
    `keeper${permits.length}`,
    beforeWrites(database, () => disk.beforeAppend()),
  )
  const errors: string[] = []
  const keeper = new DocumentKeeper(room, {
    permits,
    onOpened() {},
    onError: name => errors.push(name),
  })
  onTestFinished(async () => void (await keeper.close()))
  /** The text of "notes", as it is on disk. */
  const storedText = async (owner?: string) => {
    const doc = new Doc()
    for (const update of await notesIn(database, room.id, owner).load()) applyUpdate(doc, update!)
    return doc.getText('text').toString()
  }
  return { room, keeper, disk, database, errors, storedText }
}

it('keeps documents that it was not told about, and serves them after their authors have left', async () => {
  const rooms = new InMemoryRooms()
  const before = rooms.join('ann', {}, 'before')
  insertText(before, 'one')
  await pass()
  expect(alwaysOn(before)).toBe('absent')
  startKeeper(rooms)
  const after = rooms.open(before.room, {}, 'after')
  insertText(after, 'two')
  await pass()
  expect([before, after].map(alwaysOn)).toEqual(['saved', 'saved'])
  expect(before.document.awareness.getStates().size).toBe(1)
  await before.room.leave()
  const bob = rooms.room('bob')
  const opened = ['before', 'after'].map(name => rooms.open(bob, {}, name))
  await pass()
  expect(opened.map(textOf)).toEqual(['one', 'two'])
})

it('confirms an edit only after the store has, and not an edit made in the meantime', async () => {
  const rooms = new InMemoryRooms()
  const { disk, storedText, room } = startKeeper(rooms)
  const ann = rooms.join('ann')
  await pass()
  const writes: (() => void)[] = []
  disk.beforeAppend = () => new Promise(resolve => writes.push(resolve))
  insertText(ann, 'a')
  expect(alwaysOn(ann)).toBe('saving')
  await pass()
  insertText(ann, 'b')
  await pass()
  writes.shift()!()
  await pass()
  expect([alwaysOn(ann), await storedText()]).toEqual(['saving', 'a'])
  writes.shift()!()
  await pass()
  expect([alwaysOn(ann), await storedText()]).toEqual(['saved', 'ba'])
  await room.leave()
  await pass()
  expect(alwaysOn(ann)).toBe('absent')
})

it('fetches a deletion that was lost on the way before it confirms it', async () => {
  let isLosing = false
  const lossy = (adapter: RoomNetworkAdapter): RoomNetworkAdapter => ({
    ...adapter,
    send: (to, bytes) => (isLosing ? undefined : adapter.send(to, bytes)),
  })
  const rooms = new InMemoryRooms(lossy)
  const { storedText } = startKeeper(rooms)
  const ann = rooms.join('ann')
  insertText(ann, 'not done')
  await pass()
  isLosing = true
  ann.document.doc.getText('text').delete(0, 4)
  await pass(50)
  isLosing = false
  expect(alwaysOn(ann)).toBe('saving')
  await pass(500) // This is too soon for a heartbeat to have repaired it.
  expect([alwaysOn(ann), await storedText()]).toEqual(['saved', 'done'])
})

it("confirms one member's edits while another keeps typing", async () => {
  const rooms = new InMemoryRooms()
  const { storedText } = startKeeper(rooms)
  const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
  await pass()
  insertText(ann, 'mine')
  for (let count = 0; count < 20; count++) {
    insertText(bob, '.')
    await pass(50)
  }
  expect(alwaysOn(ann)).toBe('saved')
  expect(await storedText()).toContain('mine')
})

it('reports a full disk, holds on to the unsaved edits, and saves them when there is space', async () => {
  const rooms = new InMemoryRooms()
  const { disk, storedText } = startKeeper(rooms)
  disk.beforeAppend = () => Promise.reject(new StorageError('full', 'no space'))
  const ann = rooms.join('ann')
  insertText(ann, 'text')
  await pass()
  expect(alwaysOn(ann)).toBe('full')
  await ann.room.leave()
  await pass(3 * idleDocumentTimeoutMs)
  disk.beforeAppend = async () => {}
  await pass(20_000)
  expect(await storedText()).toBe('text')
})

it("serves a document with an owner only with a permit, and never stores a reader's edits", async () => {
  const [owner, writer] = [newDocumentKeys(), newDocumentKeys()]
  const permitFor = (name: string) => ({
    secretKey: writer.secretKey,
    grant: grantWriting({ name, secretKey: owner.secretKey, writerKey: writer.publicKey }),
  })
  const rooms = new InMemoryRooms()
  const first = startKeeper(rooms)
  const ann = rooms.join('ann', { owner: owner.publicKey, permit: { secretKey: owner.secretKey } })
  insertText(ann, 'rules')
  await pass()
  expect([alwaysOn(ann), await first.storedText(owner.publicKey)]).toEqual(['absent', 'rules'])
  await ann.room.leave()
  const eve = rooms.join('eve', { owner: owner.publicKey })
  await pass()
  expect(textOf(eve)).toBe('')

  await first.keeper.close()
  await first.room.leave()
  const second = startKeeper(rooms, [permitFor('other'), permitFor('notes')], first.database)
  await pass()
  expect([textOf(eve), alwaysOn(eve)]).toEqual(['rules', 'saved'])
  insertText(eve, 'no ')
  await pass()
  expect([alwaysOn(eve), await second.storedText(owner.publicKey)]).toEqual(['failed', 'rules'])
})

it('keeps more documents than can be open at once, and closes those that nobody uses', {
  tags: ['full'],
}, async () => {
  const rooms = new InMemoryRooms()
  const { room, keeper, errors } = startKeeper(rooms)
  keeper.pin({ name: 'pinned' })
  const ann = rooms.room('ann')
  for (let number = 0; number <= openDocumentsPerPeerMax; number++) {
    const note = rooms.open(ann, {}, `note ${number}`)
    insertText(note, `text ${number}`)
    await pass(400)
    expect(alwaysOn(note)).toBe('saved')
    await note.document.close()
  }
  await pass(2 * idleDocumentTimeoutMs)
  expect([documentMuxOf(room).documents.size, errors]).toEqual([1, []])
  const reopened = rooms.open(ann, {}, 'note 0')
  await pass()
  expect(textOf(reopened)).toBe('text 0')
})
