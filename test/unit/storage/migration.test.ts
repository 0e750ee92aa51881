// The migration of old data, in a simulated browser without Web Locks and in the always-on peer's directory.

// @module-tag ci

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { broadcastChannelLocks } from '../../../src/network/base/identity/cross-tab-lock.ts'
import { openDataDirectory } from '../../../src/server/peer/data-directory.ts'
import { directoryStorage } from '../../../src/storage/files/directory.ts'
import { migrateDirectory } from '../../../src/storage/migration/directory.ts'
import { blockedTimeoutMs } from '../../../src/storage/migration/pending.ts'
import { type KeyValueStorage, onlyKey, type StorageEntry, StorageError } from '../../../src/storage/storage.ts'
import { temporaryFolder } from '../cli/run-command.ts'
import { migrationAcceptance } from './migration.acceptance.ts'
import { areas, contentsOf, openTab, remainingOldData, restoreOldBrowser } from './old-browser.ts'
import { restoreOldDirectory } from './old-directory.ts'
import { beforeWrites, stubBrowserProfile } from './test-storage.ts'

/** The process dies just before or just after one of its operations, so that nothing later takes effect. */
function dyingAt<Storage extends KeyValueStorage>(step: number) {
  const life = { steps: 0, isOver: () => life.steps > step, wrap }
  const pass = () => {
    if (life.steps++ >= step) throw new Error('the process has died')
  }
  function wrap(storage: Storage): Storage {
    const mortal =
      (operation: (...all: unknown[]) => Promise<unknown>) =>
      async (...all: unknown[]) => {
        pass()
        return await operation(...all).finally(pass)
      }
    const entries = Object.entries(storage).map(([name, value]) => [
      name,
      typeof value === 'function' ? mortal(value) : value,
    ])
    return Object.fromEntries(entries)
  }
  return life
}

describe('in a browser', () => {
  beforeEach(() => {
    stubBrowserProfile()
    vi.stubGlobal('navigator', {})
  })

  migrationAcceptance(async name => (await broadcastChannelLocks('old tab').acquire(name, 0))!)

  // One area for each way of removing an original.
  it.each(['clusters', 'assignments', areas.at(-1)!])('resumes %s after an interruption at any step', async area => {
    await restoreOldBrowser()
    const expected = [await contentsOf(await openTab(), [area]), await remainingOldData()]
    for (let step = 0; ; step++) {
      stubBrowserProfile()
      await restoreOldBrowser()
      const life = dyingAt<any>(step)
      await (await openTab(life.wrap)).tables(area).catch(() => {})
      expect([await contentsOf(await openTab(), [area]), await remainingOldData()], `step ${step}`).toEqual(expected)
      if (!life.isOver()) return expect(step).toBeGreaterThan(10)
    }
  })

  it('rejects a listing if the old databases cannot be listed, and tries again', async () => {
    await restoreOldBrowser()
    const databases = vi.spyOn(indexedDB, 'databases').mockRejectedValue(new Error('Internal error.'))
    const tab = await openTab()
    await expect(tab.tables('documents/')).rejects.toMatchObject({ code: 'failed' })
    expect(await tab.tables('files/')).not.toEqual([])
    databases.mockRestore()
    expect(await tab.tables('documents/')).not.toEqual([])
  })

  it('gives up on an old database that never opens', async () => {
    await restoreOldBrowser()
    const tab = await openTab()
    await tab.read('other')
    vi.spyOn(indexedDB, 'open').mockReturnValue({} as IDBOpenDBRequest)
    vi.useFakeTimers({ toFake: ['setTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const reading = expect(tab.read('identities')).rejects.toMatchObject({ code: 'blocked' })
    await vi.waitFor(() => expect(indexedDB.open).toHaveBeenCalled())
    await vi.advanceTimersByTimeAsync(blockedTimeoutMs)
    await reading
  })
})

describe('in a directory', () => {
  const files = temporaryFolder()
  let count = 0
  const oldDirectory = () => restoreOldDirectory(files.path(`${count++}`))
  const tablesIn = (path: string) => directoryStorage(join(path, 'tables'))
  const filesIn = (path: string) => readdirSync(path, { recursive: true }).map(String).sort()

  it('resumes after an interruption at any step', async () => {
    const migrated = async (path: string) => {
      expect(await migrateDirectory(path, tablesIn(path))).toEqual([])
      return [await contentsOf(tablesIn(path), ['']), readdirSync(path)]
    }
    const expected = await migrated(oldDirectory())
    expect(expected[1]).toEqual(['tables'])
    for (let step = 0; ; step++) {
      const [path, life] = [oldDirectory(), dyingAt(step)]
      await migrateDirectory(path, life.wrap(tablesIn(path)))
      expect(await migrated(path), `step ${step}`).toEqual(expected)
      if (!life.isOver()) return expect(step).toBeGreaterThan(10)
    }
  })

  it("keeps an app's own values, and a second replica that was started after a rollback", async () => {
    const path = oldDirectory()
    const [first, second] = [/^documents.*\.log$/, /^replicas.*\.log$/].map(pattern =>
      readFileSync(join(path, filesIn(path).find(name => pattern.test(name))!)),
    )
    for (const log of [first!, second!]) {
      mkdirSync(join(path, 'replicas/room'), { recursive: true })
      for (const key of ['replicated-state-1', 'counter-id']) writeFileSync(join(path, `replicas/room/${key}.log`), log)
      expect(await migrateDirectory(path, tablesIn(path))).toEqual([])
    }
    expect(await tablesIn(path).tables('replicas/room/1/')).toHaveLength(2)
    const [{ value }] = (await tablesIn(path).read('app', onlyKey('counter-id'))) as [StorageEntry]
    expect(Buffer.from(value as Uint8Array)).toEqual(second!.subarray(-(value as Uint8Array).length))
  })

  it('keeps every file on a full disk', async () => {
    const path = oldDirectory()
    const before = filesIn(path)
    const full = beforeWrites(tablesIn(path), () => Promise.reject(new StorageError('full', 'No space.')))
    expect(new Set((await migrateDirectory(path, full)).map(({ error }) => error.code))).toEqual(new Set(['full']))
    expect(filesIn(path)).toEqual(before)
  })

  it('drops a torn last record, but reports a damaged log and leaves it untouched', async () => {
    const path = oldDirectory()
    const log = readFileSync(join(path, filesIn(path).find(name => /^documents.*\.log$/.test(name))!))
    const damaged = log.map((byte, index) => (index === 13 ? byte ^ 1 : byte))
    const damagedPath = join(path, 'documents/room/damaged.log')
    mkdirSync(dirname(damagedPath))
    writeFileSync(damagedPath, damaged)
    writeFileSync(join(path, 'documents/room/torn.log'), log.subarray(0, -1))
    const errors: string[] = []
    const { storage, close } = await openDataDirectory(path, ({ message }) => errors.push(message))
    onTestFinished(close)
    expect(errors).toEqual([expect.stringContaining('damaged.log is unreadable')])
    await expect(storage.write('documents/room/damaged', [])).rejects.toMatchObject({ code: 'damaged' })
    expect(readFileSync(damagedPath)).toEqual(damaged)
    expect(await storage.read('documents/room/torn')).toHaveLength(1)
  })
})
