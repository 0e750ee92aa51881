// Storage in the IndexedDB of a real browser.

import { deleteDB } from 'idb'
import { beforeEach, expect, it } from 'vitest'
import { browserStorage } from '../../../src/storage/indexeddb.ts'
import { storageAcceptance } from './storage.acceptance.ts'

const entry = { key: 'a', value: Uint8Array.of(1) }

beforeEach(() => deleteDB('tabswarm storage'))

storageAcceptance('IndexedDB', () => browserStorage)

it('saves nothing from a batch that fails', async () => {
  const storage = await browserStorage()
  const uncloneable = { key: 'b', value: (() => {}) as never }
  await expect(storage.write('a', [entry, uncloneable])).rejects.toMatchObject({ reason: 'failed' })
  expect(await storage.read('a')).toEqual([])
})

it('fails once its database is deleted, and can be opened again', async () => {
  const storage = await browserStorage()
  await deleteDB('tabswarm storage')
  await expect(storage.write('a', [entry])).rejects.toMatchObject({ name: 'StorageError', reason: 'failed' })
  await (await browserStorage()).write('a', [entry])
})
