// Eviction in the IndexedDB file store.

import 'fake-indexeddb/auto'
import { IDBFactory } from 'fake-indexeddb'
import { afterEach, expect, it, vi } from 'vitest'
import { browserFileStore, type FileStore } from '../../../../src/services/files/file-store.ts'
import { fileBytesMax } from '../../../../src/services/files/pieces.ts'
import { testFile } from './file-fixtures.ts'

afterEach(() => {
  vi.useRealTimers()
  globalThis.indexedDB = new IDBFactory()
})

const descriptionOf = (root: string, size: number) => ({ root, size, name: root, mimeType: '', readers: null })

async function saveWholeFile(store: FileStore, root: string, size: number): Promise<void> {
  const file = descriptionOf(root, size)
  await store.saveFile(file)
  await store.savePieces(file, new Map([[1, { content: '', proof: [], bytes: testFile(size) }]]))
}

const namesIn = async (store: FileStore) => (await store.load()).map(({ file }) => file.name)

it('a large file evicts nothing until its pieces arrive', async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  const [earlier, current] = [browserFileStore('earlier room'), browserFileStore('current room')]
  await saveWholeFile(earlier, 'notes', 100)
  vi.advanceTimersByTime(1000)
  for (const root of ['a', 'b']) await current.saveFile(descriptionOf(root, fileBytesMax))
  await saveWholeFile(current, 'slides', 100)
  expect(await namesIn(earlier)).toEqual(['notes'])
})

it('a full store evicts the oldest files', async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  const store = browserFileStore('room', 250)
  for (const root of ['a', 'b', 'c']) {
    await saveWholeFile(store, root, 100)
    vi.advanceTimersByTime(1000)
  }
  expect(await namesIn(store)).toEqual(['b', 'c'])
})
