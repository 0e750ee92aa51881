// A student's code survives reloads, other tabs, resets and a full disk.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { SavedWork } from '../../../../demo/assignments/saved-work.ts'

let stored: Map<string, string>
let hasRoomFor: (key: string) => boolean

beforeEach(() => {
  stored = new Map()
  hasRoomFor = () => true
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem(key: string, value: string) {
      if (!hasRoomFor(key)) throw new DOMException('full', 'QuotaExceededError')
      stored.set(key, value)
    },
  })
})
afterEach(() => vi.unstubAllGlobals())

const openTab = (fileName = 'raft.ts') => new SavedWork(fileName, 'starter')
const earlierCode = (work: SavedWork) => work.earlierVersions.map(({ version }) => version.code)

test('each file keeps its own code, even if that is empty or not valid Unicode', () => {
  openTab().edit('half a pair: \ud83d')
  openTab('raft.py').edit('')
  expect(openTab().current.code).toBe('half a pair: \ud83d')
  expect(openTab('raft.py').current.code).toBe('')
  expect(openTab('crdt-set.ts').current.code).toBe('starter')
})

test('replaced code is kept, newest first, without duplicates or the starter', () => {
  const work = openTab()
  for (const code of ['one', 'two', 'one']) {
    work.edit(code)
    work.replace(work.starter)
  }
  work.replace({ code: 'from a file', isImported: true })
  expect(earlierCode(openTab())).toEqual(['one', 'two'])
})

test('imported code stays untrusted after a reload, until it is edited', () => {
  openTab().replace({ code: 'from a file', isImported: true })
  expect(openTab().current.isImported).toBe(true)
  openTab().edit('from a file, edited')
  expect(openTab().current.isImported).toBe(false)
})

test('a tab follows another, and keeps the edits that it missed', () => {
  const [first, second] = [openTab(), openTab()]
  first.edit('seen')
  expect(second.followOtherTabs()).toBe(true)
  expect(second.current.code).toBe('seen')
  expect(second.followOtherTabs()).toBe(false)

  first.edit('missed')
  second.edit('seen, and edited')
  expect(openTab().current.code).toBe('seen, and edited')
  expect(earlierCode(openTab())).toEqual(['missed'])
})

test('a failed save is reported, and the next one catches up', () => {
  const work = openTab()
  hasRoomFor = () => false
  work.edit('unsaved')
  expect(work).toMatchObject({ hasSaveFailed: true, current: { code: 'unsaved' } })
  hasRoomFor = () => true
  work.edit('saved')
  expect(work.hasSaveFailed).toBe(false)
  expect(openTab().current.code).toBe('saved')
})

test('a reset does not overwrite code if there is no room for a backup', () => {
  const work = openTab()
  work.edit('precious')
  hasRoomFor = key => !key.endsWith(':earlier')
  work.replace(work.starter)
  expect(work.hasSaveFailed).toBe(true)
  expect(earlierCode(work)).toEqual(['precious'])
  expect(openTab().current.code).toBe('precious')
})

test('damaged storage counts as empty', () => {
  openTab().edit('code')
  for (const damage of ['{', '{"code":7}']) {
    for (const key of stored.keys()) stored.set(key, damage)
    expect(openTab().current.code).toBe('starter')
  }
})
