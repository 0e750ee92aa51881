// Storage in the IndexedDB of a real browser.

import { deleteDB } from 'idb'
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { browserStorage } from '../../../src/storage/indexeddb.ts'
import { openStorage } from '../../../src/storage/open-storage.ts'
import { storageAcceptance } from './storage.acceptance.ts'

const entry = { key: 'a', value: Uint8Array.of(1) }

beforeEach(() => deleteDB('tabswarm storage'))

storageAcceptance('IndexedDB', () => browserStorage)

it('saves nothing from a batch that fails', async () => {
  const storage = await browserStorage()
  const uncloneable = { key: 'b', value: (() => {}) as never }
  await expect(storage.write('a', [entry, uncloneable])).rejects.toMatchObject({ code: 'failed' })
  expect(await storage.read('a')).toEqual([])
})

it('fails once its database is deleted, and can be opened again', async () => {
  const storage = await browserStorage()
  await deleteDB('tabswarm storage')
  await expect(storage.write('a', [entry])).rejects.toMatchObject({ name: 'StorageError', code: 'failed' })
  await (await browserStorage()).write('a', [entry])
})

it('writes nothing if the entry named in `unless` exists', async () => {
  const storage = await browserStorage()
  await storage.write('a', [entry], { unless: [['fences', 'a']] })
  expect(await storage.tables('')).toEqual(['a'])
  await storage.write('fences', [entry])
  await expect(storage.write('b', [entry], { unless: [['fences', 'a']] })).rejects.toMatchObject({ code: 'blocked' })
  expect(await storage.tables('')).toEqual(['a', 'fences'])
})

it('falls back to memory if the page may not use IndexedDB, but not if the database fails to open', async () => {
  const open = vi.spyOn(indexedDB, 'open')
  onTestFinished(() => open.mockRestore())
  const failWith = (name: string) =>
    open.mockImplementation(() => {
      throw new DOMException('', name)
    })
  failWith('SecurityError')
  expect((await openStorage()).isPersistent).toBe(false)
  failWith('UnknownError')
  await expect(openStorage()).rejects.toMatchObject({ code: 'failed' })
})
