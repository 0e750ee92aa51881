// Updates that are reported as saved must outlive the page, and a failing store must never stop the document. These
// tests inject errors into in-memory stores.

import 'fake-indexeddb/auto'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Doc, encodeStateAsUpdate } from 'yjs'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { Room } from '../../../../../src/network/room/room.ts'
import { openDocument } from '../../../../../src/services/documents/open-document.ts'
import type { DocumentWarning, SharedDocument } from '../../../../../src/services/documents/public-types.ts'
import {
  incomingUpdatesSaveDelayMs,
  storeOpenTimeoutMs,
  storeRetryDelayMs,
  updatesBeforeCompactionMax,
} from '../../../../../src/services/documents/storage/persistence.ts'
import { MalformedUpdate } from '../../../../../src/services/documents/sync/update-scanner.ts'
import { type KeyValueStorage, StorageError, type StorageErrorCode } from '../../../../../src/storage/storage.ts'
import { eventually } from '../../../network/eventually.ts'
import { beforeReads, beforeWrites, memoryDisk } from '../../../storage/test-storage.ts'
import { encodedStateOf, InMemoryRooms, insertText, textOf } from '../in-memory-rooms.ts'
import { notesIn, updatesOfTyping } from './stored-updates.ts'

/** Opens the document in a new page. All pages of a browser share its database. */
function openPage(database: KeyValueStorage) {
  const document = openDocument(null, 'notes', { storage: database })
  const warnings: DocumentWarning[] = []
  document.on('warning', warning => warnings.push(warning))
  const text = document.doc.getText('text')
  return { document, text, warnings, storage: () => document.status.storage }
}

const storedText = async (database: KeyValueStorage): Promise<string> => {
  const { document, text } = openPage(database)
  await document.loaded
  return text.toString()
}

describe('an edit', () => {
  it('that was flushed survives a crash', async () => {
    const database = memoryDisk()
    const { document, text } = openPage(database)
    text.insert(0, 'saved')
    expect(await document.flush()).toBe(true)
    text.insert(5, ' and lost') // not flushed
    expect(await storedText(database)).toMatch(/^saved/)
  })
  it('is reported as saved when it is on disk, and not before', async () => {
    const database = memoryDisk()
    let finish = () => {}
    const slow = () => new Promise<void>(resolve => (finish = resolve))
    const { document, text, storage } = openPage(beforeWrites(database, slow))
    expect(storage()).toBe('opening')
    await document.loaded
    expect(storage()).toBe('saved')
    text.insert(0, 'a')
    expect(storage()).toBe('saving')
    let isSaved = false
    void document.flush().then(() => (isSaved = true))
    await new Promise(resolve => setTimeout(resolve, 10))
    expect([storage(), isSaved]).toEqual(['saving', false])
    text.insert(1, 'b') // `flush` does not wait for later edits
    finish()
    await eventually(() => isSaved).toBe(true)
    expect(storage()).toBe('saving')
    finish()
    await eventually(storage).toBe('saved')
  })
  it('made before the document is loaded is merged with the stored ones', async () => {
    const database = memoryDisk()
    const before = openPage(database)
    before.text.insert(0, 'before')
    await before.document.flush()
    const { document, text } = openPage(database)
    text.insert(0, 'at once, ')
    await document.flush()
    expect(text.toString()).toHaveLength(15)
    expect(await storedText(database)).toBe(text.toString())
  })
  it('is not lost if several tabs save at the same time', async () => {
    const database = memoryDisk()
    const tabs = [openPage(database), openPage(database), openPage(database)]
    for (const [index, { text }] of tabs.entries()) text.insert(0, `tab ${index}. `)
    await Promise.all(tabs.map(({ document }) => document.flush()))
    const stored = await storedText(database)
    for (const part of ['tab 0. ', 'tab 1. ', 'tab 2. ']) expect(stored).toContain(part)
  })
  it('from a peer is also saved, in a batch with others', async () => {
    vi.useFakeTimers()
    const database = memoryDisk()
    let appended = 0
    const rooms = new InMemoryRooms()
    const ann = rooms.join('ann')
    const bob = rooms.join('bob', {
      storage: beforeWrites(database, () => appended++),
    })
    await vi.advanceTimersByTimeAsync(100)
    expect(bob.document.status.sync).toBe('synced')
    for (let count = 0; count < 20; count++) {
      insertText(ann, 'x')
      await vi.advanceTimersByTimeAsync(5)
    }
    await vi.advanceTimersByTimeAsync(4 * incomingUpdatesSaveDelayMs)
    expect([textOf(bob).length, bob.document.status.storage]).toEqual([20, 'saved'])
    expect(appended).toBeLessThan(4)
    const reloaded = new InMemoryRooms().join('bob', { storage: database })
    await reloaded.document.loaded
    expect(textOf(reloaded)).toBe('x'.repeat(20))
  })
  it('that was loaded from the store is sent to peers that lack it', async () => {
    const database = memoryDisk()
    const previous = new InMemoryRooms().join('bob', { storage: database })
    insertText(previous, 'from home')
    await previous.document.flush()
    const rooms = new InMemoryRooms()
    const ann = rooms.join('ann')
    rooms.join('bob', { storage: database })
    await eventually(() => textOf(ann)).toBe('from home')
  })
})

describe('a store', () => {
  const failing = (reason: StorageErrorCode) => async (): Promise<never> => {
    throw new StorageError(reason, 'injected')
  }
  it('that is missing is reported once, and the document stays in memory', async () => {
    vi.stubGlobal('indexedDB', undefined)
    onTestFinished(() => void vi.unstubAllGlobals())
    const document = openDocument(null, 'notes')
    const warnings: DocumentWarning[] = []
    document.on('warning', warning => warnings.push(warning))
    document.doc.getText('text').insert(0, 'goes on')
    await document.loaded
    expect(document.status.storage).toBe('memory')
    expect(await document.flush()).toBe(false)
    document.doc.getText('text').insert(0, 'it ')
    expect(document.doc.getText('text').toString()).toBe('it goes on')
    expect(warnings).toEqual([
      { type: 'storage', code: 'missing', message: 'IndexedDB is not available to this page.' },
    ])
    await document.close()
  })
  it('that the page did not request is not reported', async () => {
    const document = openDocument(null, 'notes', { storage: 'memory' })
    const warnings: DocumentWarning[] = []
    document.on('warning', warning => warnings.push(warning))
    await document.loaded
    expect([document.status.storage, await document.flush(), warnings]).toEqual(['memory', false, []])
  })
  it('that loads after the timeout is merged with the document', async () => {
    vi.useFakeTimers()
    const database = memoryDisk()
    const previous = openPage(database)
    previous.text.insert(0, 'before')
    await previous.document.flush()
    let open = () => {}
    const isOpen = new Promise<void>(resolve => {
      open = resolve
    })
    const document = openDocument(null, 'notes', { storage: beforeReads(database, () => isOpen) })
    const warnings: DocumentWarning[] = []
    document.on('warning', warning => warnings.push(warning))
    document.doc.getText('text').insert(0, 'meanwhile ')
    await vi.advanceTimersByTimeAsync(storeOpenTimeoutMs)
    await document.loaded
    expect([document.status.storage, await document.flush()]).toEqual(['memory', false])
    expect(warnings).toMatchObject([{ type: 'storage', code: 'blocked' }])
    open()
    await vi.advanceTimersByTimeAsync(0)
    expect([document.status.storage, await document.flush()]).toEqual(['saved', true])
    const text = document.doc.getText('text').toString()
    expect(text).toHaveLength(16)
    expect(await storedText(database)).toBe(text)
  })
  it('that is full is reported, and contains all edits after a later attempt succeeds', async () => {
    vi.useFakeTimers()
    const database = memoryDisk()
    let isFull = true
    const append = async () => {
      if (isFull) throw new StorageError('full', 'no room')
    }
    const { document, text, warnings, storage } = openPage(beforeWrites(database, append))
    text.insert(0, 'one ')
    expect(await document.flush()).toBe(false)
    text.insert(4, 'two ')
    await vi.advanceTimersByTimeAsync(storeRetryDelayMs)
    expect(storage()).toBe('memory')
    expect(warnings).toEqual([{ type: 'storage', code: 'full', message: 'no room' }]) // reported once, not at each attempt
    isFull = false
    await vi.advanceTimersByTimeAsync(storeRetryDelayMs)
    expect(storage()).toBe('saved')
    text.insert(8, 'three')
    expect(await document.flush()).toBe(true)
    expect(await storedText(database)).toBe('one two three')
  })
  it('also saves edits made during a successful retry', async () => {
    vi.useFakeTimers()
    const database = memoryDisk()
    let isFailing = true
    const slowMs = 100
    const append = async () => {
      await new Promise(resolve => setTimeout(resolve, slowMs))
      if (isFailing) throw new StorageError('failed', 'not now')
    }
    const { text, storage } = openPage(beforeWrites(database, append))
    text.insert(0, 'one ')
    await vi.advanceTimersByTimeAsync(2 * slowMs)
    expect(storage()).toBe('memory')
    isFailing = false
    await vi.advanceTimersByTimeAsync(storeRetryDelayMs - slowMs - slowMs / 2) // during the next attempt
    text.insert(4, 'two')
    await vi.advanceTimersByTimeAsync(3 * slowMs)
    expect(storage()).toBe('saved')
    expect(await storedText(database)).toBe('one two')
  })
  it('that is full is compacted to make room', async () => {
    const database = memoryDisk()
    const append = async (_: string, changes: readonly unknown[]) => {
      if (changes.length === 1 && (await notesIn(database, '').load()).length >= 3)
        throw new StorageError('full', 'no room')
    }
    const { document, text, warnings } = openPage(beforeWrites(database, append))
    for (const letter of 'abcdefgh') {
      text.insert(text.length, letter)
      expect(await document.flush()).toBe(true)
    }
    expect(warnings).toEqual([])
    expect(await storedText(database)).toBe('abcdefgh')
  })
  it('that fails to load is loaded at the next attempt, before edits are reported as saved', async () => {
    const database = memoryDisk()
    await notesIn(database, '').append(updatesOfTyping('o')[0]!)
    let failures = 2
    const failTwice = () => failures-- > 0 && failing('failed')()
    const { document, text, warnings, storage } = openPage(beforeReads(database, failTwice))
    await document.loaded
    expect(warnings).toMatchObject([{ type: 'storage', code: 'failed' }])
    text.insert(0, 'new')
    expect(await document.flush()).toBe(false)
    expect([storage(), text.toString()]).toEqual(['memory', 'new'])
    expect(await document.flush()).toBe(true)
    expect(storage()).toBe('saved')
    expect([...text.toString()].sort().join('')).toBe('enow')
    expect(await storedText(database)).toBe(text.toString())
  })
  it('with a damaged update loads the others, reports it, and does not delete it', async () => {
    const database = memoryDisk()
    const store = notesIn(database, '')
    const [first, ...rest] = updatesOfTyping('abc')
    await store.append(first!)
    await store.append(Uint8Array.of(1, 2, 3))
    for (const update of rest) await store.append(update)
    for (let count = 0; count < updatesBeforeCompactionMax; count++) await store.append(first!)
    const { document, text, warnings } = openPage(database)
    await document.loaded
    expect(text.toString()).toBe('abc')
    expect(warnings).toMatchObject([{ type: 'storage', code: 'damaged', message: expect.stringContaining('1 of 504') }])
    text.insert(3, 'd')
    expect(await document.flush()).toBe(true)
    expect(await store.load()).toHaveLength(505)
  })
  it('is compacted after a few hundred updates', async () => {
    const database = memoryDisk()
    const { document, text } = openPage(database)
    await document.loaded
    for (let count = 0; count <= updatesBeforeCompactionMax; count++) {
      text.insert(0, 'x')
      await document.flush()
    }
    const updates = await notesIn(database, '').load()
    expect(updates.length).toBe(1)
    expect(updates[0]).toEqual(encodeStateAsUpdate(document.doc))
  })
})

describe('IndexedDB', () => {
  const rooms = ['physics', 'maths'].map(
    roomId => new Room({ adapter: new InMemoryNetwork().adapter(peerId('ann')), id: roomId }),
  ) as [Room, Room]
  const textIn = async (room: Room | null, name: string) => {
    const document = openDocument(room, name, { storage: 'browser' })
    await document.loaded
    const text = document.doc.getText('text').toString()
    await document.close()
    return text
  }
  it('documents of different rooms or names are stored separately', async () => {
    for (const [room, name, text] of [
      [rooms[0], 'notes', 'physics notes'],
      [rooms[1], 'notes', 'maths notes'],
      [rooms[0], 'drawing', 'physics drawing'],
      [null, 'notes', 'my own notes'],
    ] as const) {
      const document: SharedDocument = openDocument(room, name, { storage: 'browser' })
      await document.loaded
      expect(document.doc.getText('text').toString()).toBe('')
      document.doc.getText('text').insert(0, text)
      expect(await document.flush()).toBe(true)
      await document.close()
    }
    expect(await textIn(rooms[0], 'notes')).toBe('physics notes')
    expect(await textIn(rooms[1], 'notes')).toBe('maths notes')
    expect(await textIn(rooms[0], 'drawing')).toBe('physics drawing')
    expect(await textIn(null, 'notes')).toBe('my own notes')
  })
  it('closing a document waits until it is saved', async () => {
    const document = openDocument(null, 'closing')
    document.doc.getText('text').insert(0, 'last edit')
    await document.close()
    expect(await textIn(null, 'closing')).toBe('last edit')
  })
})

describe('export and import', () => {
  it('transfer the whole document, which is merged with the other one', () => {
    const [left, right] = [
      openDocument(null, 'a', { storage: 'memory' }),
      openDocument(null, 'b', { storage: 'memory' }),
    ]
    left.doc.getText('text').insert(0, 'left ')
    right.doc.getText('text').insert(0, 'right ')
    right.import(left.export())
    left.import(right.export())
    expect(encodedStateOf(left.doc)).toBe(encodedStateOf(right.doc))
    expect(left.doc.getText('text').toString()).toHaveLength(11)
  })
  it('reject invalid bytes without changing the document', () => {
    const document = openDocument(null, 'a', { storage: 'memory' })
    document.doc.getText('text').insert(0, 'mine')
    const before = encodedStateOf(document.doc)
    const other = new Doc()
    other.getText('text').insert(0, 'truncated')
    for (const bytes of [Uint8Array.of(9, 9, 9), new Uint8Array(), encodeStateAsUpdate(other).subarray(0, -1)]) {
      expect(() => document.import(bytes)).toThrow(MalformedUpdate)
    }
    expect(() => document.import(new Uint8Array(67_108_865))).toThrow('import: expected at most 67108864 bytes')
    expect(encodedStateOf(document.doc)).toBe(before)
  })
  it('a document requires a name of limited length', () => {
    for (const name of ['', 'x'.repeat(257)])
      expect(() => openDocument(null, name)).toThrow('document: expected a name of 1 to 256 characters')
  })
})

it('a document that is reopened while closing keeps its last edits', async () => {
  const first = openDocument(null, 'reopened')
  await first.loaded
  for (const word of ['two', 'one ']) first.doc.getText().insert(0, word)
  void first.close()
  const second = openDocument(null, 'reopened')
  await second.loaded
  expect(second.doc.getText().toString()).toBe('one two')
  await second.close()
})
