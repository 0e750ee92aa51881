// A student's code survives reloads, other tabs, resets and a full disk.

import { beforeEach, expect, test } from 'vitest'
import { SavedWork } from '../../../../demo/assignments/saved-work.ts'
import { type KeyValueStorage, StorageError } from '../../../../src/storage/storage.ts'
import { beforeWrites, memoryDisk } from '../../storage/test-storage.ts'

let disk: KeyValueStorage
let isFull: boolean
let tabs: SavedWork[]

beforeEach(() => {
  isFull = false
  tabs = []
  disk = beforeWrites(memoryDisk(), () => isFull && Promise.reject(new StorageError('full', 'no space')))
})

/** Waits until the other tabs have saved. */
async function openTab(fileName = 'raft.ts') {
  for (const tab of tabs) await tab.saved.flush()
  tabs.push(await SavedWork.open(fileName, 'starter', async () => disk))
  return tabs.at(-1)!
}
const savedCode = async (fileName?: string) => (await openTab(fileName)).current.code
const earlierCode = (work: SavedWork) => work.earlierVersions.map(({ version }) => version.code)

test('each file keeps its own code, even if that is empty or not valid Unicode', async () => {
  const [typescript, python] = [await openTab(), await openTab('raft.py')]
  typescript.edit('half a pair: \ud83d')
  python.edit('')
  expect(await savedCode()).toBe('half a pair: \ud83d')
  expect(await savedCode('raft.py')).toBe('')
  expect(await savedCode('crdt-set.ts')).toBe('starter')
})

test('replaced code is kept, newest first, without duplicates or the starter', async () => {
  const work = await openTab()
  for (const code of ['one', 'two', 'one']) {
    work.edit(code)
    work.replace(work.starter)
  }
  work.replace({ code: 'from a file', isImported: true })
  expect(earlierCode(await openTab())).toEqual(['one', 'two'])
})

test('imported code stays untrusted after a reload, until it is edited', async () => {
  const first = await openTab()
  first.replace({ code: 'from a file', isImported: true })
  const second = await openTab()
  expect(second.current.isImported).toBe(true)
  second.edit('from a file, edited')
  expect((await openTab()).current.isImported).toBe(false)
})

test('a tab follows another, and keeps the edits that it missed', async () => {
  const [first, second] = [await openTab(), await openTab()]
  first.edit('seen')
  await first.saved.flush()
  await second.saved.refresh()
  expect(second.followOtherTabs()).toBe(true)
  expect(second.current.code).toBe('seen')
  expect(second.followOtherTabs()).toBe(false)

  first.edit('missed')
  await first.saved.flush()
  second.edit('seen, and edited')
  expect(await savedCode()).toBe('seen, and edited')
  expect(earlierCode(await openTab())).toEqual(['missed'])
})

test('a failed save is reported, and the next one catches up', async () => {
  const work = await openTab()
  isFull = true
  work.edit('unsaved')
  await work.saved.flush()
  expect(work).toMatchObject({ saved: { saveError: { code: 'full' } }, current: { code: 'unsaved' } })
  isFull = false
  work.edit('saved')
  expect([await savedCode(), work.saved.saveError]).toEqual(['saved', null])
})

test('a reset and the backup of the code are saved together or not at all', async () => {
  const work = await openTab()
  work.edit('precious')
  await work.saved.flush()
  isFull = true
  work.replace(work.starter)
  expect([await savedCode(), earlierCode(work)]).toEqual(['precious', ['precious']])
  isFull = false
  expect([await savedCode(), earlierCode(await openTab())]).toEqual(['starter', ['precious']])
})

test.each([
  ['damaged', Uint8Array.of(1, 1, 123)],
  ['newer', Uint8Array.of(2)],
])('%s code is reported, and never overwritten', async (code, value) => {
  await disk.write('assignments/code/raft.ts', [{ key: 'code', value }])
  const work = await openTab()
  work.edit('typed')
  await work.saved.flush()
  expect(work.saved).toMatchObject({ loadError: { code }, saveError: { code } })
  expect(await disk.read('assignments/code/raft.ts')).toEqual([{ key: 'code', value }])
})
