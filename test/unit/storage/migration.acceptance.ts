// What the migration of a browser's old data must withstand. Each test starts with an empty profile.

import { openDB } from 'idb'
import { expect, it, onTestFinished } from 'vitest'
import { onlyKey, StorageError } from '../../../src/storage/storage.ts'
import {
  allOldData,
  areas,
  contentsOf,
  oldBrowser,
  openTab,
  remainingOldData,
  restoreOldBrowser,
} from './old-browser.ts'

const codeTable = 'assignments/code/raft.ts'
const textOf = (value: unknown) => new TextDecoder().decode(value as Uint8Array)

/** `holdLock` takes a cross-tab lock as an old tab does, and returns a function that releases it. */
export function migrationAcceptance(holdLock: (name: string) => Promise<() => void>): void {
  it('moves everything when two tabs start at once', async () => {
    await restoreOldBrowser()
    const [first, second] = await Promise.all([openTab().then(contentsOf), openTab().then(contentsOf)])
    expect(first).toEqual(second)
    expect(first.filter(([table]) => table.startsWith('files/'))).toHaveLength(6)
    expect(await remainingOldData()).toEqual([])
  })

  // Lookups by name come last, so they cannot move anything for the listing.
  it.each(['', 'c', 'documents', 'documents/', 'documents//', `documents/${oldBrowser.roomId}/`, 'files/'])(
    'lists the tables that start with "%s" before any of them has been used',
    async prefix => {
      await restoreOldBrowser()
      const listed = await (await openTab()).tables(prefix)
      const all = new Set((await contentsOf(await openTab())).map(([table]) => table))
      const expected = [...all].filter(table => table.startsWith(prefix)).sort()
      expect(expected).not.toEqual([])
      expect(listed.filter(table => table !== 'migrated')).toEqual(expected)
    },
  )

  it('never lets a slow tab write its copy over what a faster one has saved since', async () => {
    await restoreOldBrowser()
    const [fast, edit] = [await openTab(), { key: 'code', value: Uint8Array.of(1, 0) }]
    let overtaking: Promise<void> | undefined
    const slow = await openTab(storage => ({
      ...storage,
      writeOnce: async (...all) => {
        await (overtaking ??= fast.write(codeTable, [edit]))
        await storage.writeOnce(...all)
      },
    }))
    expect(await slow.read(codeTable, onlyKey('code'))).toEqual([edit])
  })

  it('keeps what an old tab saves in its open database during and after a migration', async () => {
    await restoreOldBrowser()
    const table = areas.find(area => area.startsWith('documents//'))!
    const oldTab = await openDB(table.replace('documents/', 'tabswarm document ').replace('/', ' '))
    onTestFinished(() => oldTab.close())
    let during: Promise<unknown> | undefined
    const first = await openTab(storage => ({
      ...storage,
      writeOnce: (...all) => (during ??= oldTab.add('updates', Uint8Array.of(8))).then(() => storage.writeOnce(...all)),
    }))
    expect(await first.read(table)).toHaveLength(2)
    await oldTab.add('updates', Uint8Array.of(9))
    const updates = (await (await openTab()).read(table)).map(({ value }) => value)
    expect(updates).toHaveLength(4)
    expect(updates).toEqual(expect.arrayContaining([Uint8Array.of(1, 1, 8), Uint8Array.of(1, 1, 9)]))
  })

  it('keeps both values when an old tab overwrites code that has been migrated', async () => {
    await restoreOldBrowser()
    const first = await openTab(storage => ({
      ...storage,
      writeOnce(...all) {
        localStorage.setItem('tabswarm-assignment:raft.ts', '{"code":"later","isImported":false}')
        return storage.writeOnce(...all)
      },
    }))
    await first.read(codeTable)
    const [current, ...replaced] = (await (await openTab()).read(codeTable)).map(({ value }) => textOf(value))
    expect(current).toContain('later')
    expect(replaced).toContainEqual(expect.stringContaining('half a pair'))
  })

  it('keeps its identity if an old release has made up a new one since', async () => {
    await restoreOldBrowser()
    const [identity] = await (await openTab()).read('identities')
    const oldTab = await openDB('tabswarm')
    await oldTab.put('seeds', new Uint8Array(32), identity!.key)
    oldTab.close()
    expect(await (await openTab()).read('identities', onlyKey(identity!.key))).toEqual([identity])
  })

  it('moves a replica only once an old tab has stopped using it', async () => {
    await restoreOldBrowser()
    const oldTab = await openDB('tabswarm replicated state')
    const [{ name, bytes }] = await oldTab.getAll('disks')
    oldTab.close()
    const release = await holdLock(`tabswarm replica ${name}`)
    const tab = await openTab()
    expect(await tab.tables('replicas/')).toEqual([])
    release()
    const table = `replicas/${oldBrowser.roomId}/${oldBrowser.stateId}/${name.split(' ')[2]}`
    const moved = [{ key: 'replica', value: Uint8Array.of(1, ...bytes) }]
    await expect.poll(() => tab.read(table), { timeout: 10_000 }).toEqual(moved)
    await expect.poll(remainingOldData).not.toContain('tabswarm replicated state')
  })

  it('keeps the originals on a full disk, says why, and tries again', async () => {
    await restoreOldBrowser()
    let isFull = true
    const tab = await openTab(storage => ({
      ...storage,
      writeOnce: (...all) =>
        isFull ? Promise.reject(new StorageError('full', 'No space.')) : storage.writeOnce(...all),
    }))
    const error = { code: 'full', message: expect.stringMatching(/earlier version .* has been kept\. No space\.$/) }
    for (const prefix of [...areas, 'documents/', '']) await expect(tab.tables(prefix)).rejects.toMatchObject(error)
    await expect(tab.write(codeTable, [])).rejects.toMatchObject(error)
    expect(await remainingOldData()).toEqual(allOldData)
    isFull = false
    await tab.tables('')
    expect(await remainingOldData()).toEqual([])
  })

  it('keeps the originals if their copies do not read back', async () => {
    await restoreOldBrowser()
    const tab = await openTab(storage => ({
      ...storage,
      writeOnce: (receipt, table, changes) =>
        storage.writeOnce(
          receipt,
          table,
          changes.map(change => ({ ...change, value: Uint8Array.of(0) })),
        ),
    }))
    for (const area of areas) await expect(tab.tables(area)).rejects.toThrow('differs from the original')
    expect(await remainingOldData()).toEqual(allOldData)
  })

  it('reports an unreadable original, leaves it untouched and moves the others', async () => {
    await restoreOldBrowser()
    localStorage.setItem('tabswarm walkthroughs paxos', '[{')
    const tab = await openTab()
    await expect(tab.read('walkthroughs/paxos')).rejects.toMatchObject({ code: 'damaged' })
    expect(await tab.read('walkthroughs/raft')).toHaveLength(1)
    expect(localStorage.getItem('tabswarm walkthroughs paxos')).toBe('[{')
  })
}
