// Eviction in the file store.

import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { FileStore } from '../../../../src/services/files/file-store.ts'
import { fileBytesMax } from '../../../../src/services/files/pieces.ts'
import { memoryDisk } from '../../storage/test-storage.ts'
import { testFile } from './file-fixtures.ts'

afterEach(() => {
  vi.useRealTimers()
})

const roomOf = (id: string, storage = memoryDisk()) => ({ id, self: peerId('ann'), storage, reportStorageError() {} })
const descriptionOf = (root: string, size: number) => ({ root, size, name: root, mimeType: '', readers: null })

async function saveWholeFile(store: FileStore, root: string, size: number): Promise<void> {
  const file = descriptionOf(root, size)
  await store.saveFile(file)
  await store.savePieces(file, new Map([[1, { content: '', proof: [], bytes: testFile(size) }]]))
}

const namesIn = async (store: FileStore) => (await store.load()).map(({ file }) => file.name)

it('a large file evicts nothing until its pieces arrive', async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  const disk = memoryDisk()
  const [earlier, current] = [new FileStore(roomOf('earlier', disk)), new FileStore(roomOf('current', disk))]
  await saveWholeFile(earlier, 'notes', 100)
  vi.advanceTimersByTime(1000)
  for (const root of ['a', 'b']) await current.saveFile(descriptionOf(root, fileBytesMax))
  await saveWholeFile(current, 'slides', 100)
  expect(await namesIn(earlier)).toEqual(['notes'])
})

it('a full store evicts the oldest files', async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  const store = new FileStore(roomOf('room'), 250)
  for (const root of ['a', 'b', 'c']) {
    await saveWholeFile(store, root, 100)
    vi.advanceTimersByTime(1000)
  }
  expect(await namesIn(store)).toEqual(['b', 'c'])
})
