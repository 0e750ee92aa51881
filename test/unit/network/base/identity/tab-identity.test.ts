// Tab identities across reloads, duplicated and additional tabs, without Web Locks, as on plain http.

// @module-tag ci

import 'fake-indexeddb/auto'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import {
  broadcastChannelLocks,
  holderReplyTimeoutMs,
  lockReplyTimeoutMs,
} from '../../../../../src/network/base/identity/cross-tab-lock.ts'
import { peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { claimIdentity, type TabStorage } from '../../../../../src/network/base/identity/tab-identity.ts'
import { browserStorage } from '../../../../../src/storage/indexeddb.ts'
import { memoryStorage } from '../../../../../src/storage/memory.ts'
import { StorageError, type StorageErrorCode } from '../../../../../src/storage/storage.ts'
import { beforeWrites } from '../../../storage/test-storage.ts'
import { UnconnectedBroadcastChannel } from '../../unconnected-broadcast-channel.ts'

const newTab = (copied: Record<string, string> = {}): TabStorage & { kept: Record<string, string> } => {
  const kept = { ...copied }
  return { kept, getItem: key => kept[key] ?? null, setItem: (key, value) => void (kept[key] = value) }
}

async function claimAs(tab: TabStorage, scope: string, storage = sharedSeeds) {
  const { privateKey, ...identity } = await claimIdentity({
    scope,
    storage,
    tabStorage: tab,
    locks: broadcastChannelLocks(crypto.randomUUID()),
  })
  return { id: peerIdOfKey(privateKey), ...identity }
}

const sharedSeeds = memoryStorage()
const failingWrites = (code: StorageErrorCode) =>
  beforeWrites(memoryStorage(), () => Promise.reject(new StorageError(code, 'cannot write')))

describe('a tab identity', () => {
  it('survives a reload, and differs between two tabs', async () => {
    const [left, right] = [newTab(), newTab()]
    const first = await claimAs(left, 'reload')
    const second = await claimAs(right, 'reload')
    expect(second.id).not.toBe(first.id)
    first.release()
    second.release()
    const again = [await claimAs(right, 'reload'), await claimAs(left, 'reload')]
    expect(again.map(({ id }) => id)).toEqual([second.id, first.id])
    for (const { release } of again) release()
  })
  it('is not shared by a duplicated tab', async () => {
    const original = newTab()
    const first = await claimAs(original, 'duplicate')
    const copy = await claimAs(newTab(original.kept), 'duplicate')
    expect(copy.id).not.toBe(first.id)
    first.release()
    copy.release()
  })
  it('is reused by a new tab when the old one is closed', async () => {
    const first = await claimAs(newTab(), 'later')
    first.release()
    const second = await claimAs(newTab(), 'later')
    expect(second.id).toBe(first.id)
    second.release()
  })
  it('is claimed again when Back returns to its page, unless another tab has it', async () => {
    const first = await claimAs(newTab(), 'back')
    first.release()
    expect(await first.reclaim()).toBe(true)
    first.release()
    const second = await claimAs(newTab(), 'back')
    expect(second.id).toBe(first.id)
    expect(await first.reclaim()).toBe(false)
    second.release()
  })
  it('differs for two tabs that open at the same moment', async () => {
    const both = await Promise.all([claimAs(newTab(), 'instant'), claimAs(newTab(), 'instant')])
    expect(both[0].id).not.toBe(both[1].id)
    for (const { release } of both) release()
  })
  it('stays the same after a temporary failure to load its seed', async () => {
    const first = await claimAs(newTab(), 'failed')
    first.release()
    const tab = newTab()
    await expect(
      claimAs(tab, 'failed', { ...sharedSeeds, read: () => Promise.reject(new Error('busy')) }),
    ).rejects.toThrow('busy')
    const second = await claimAs(tab, 'failed')
    expect(second.id).toBe(first.id)
    second.release()
  })
  it('is not replaced if its seed is damaged', async () => {
    const [storage, damaged] = [memoryStorage(), [{ key: 'damaged 0', value: Uint8Array.of(1, 1, 7) }]]
    await storage.write('identities', damaged)
    await expect(claimAs(newTab(), 'damaged', storage)).rejects.toMatchObject({ code: 'damaged' })
    expect(await storage.read('identities')).toEqual(damaged)
  })
  it('is claimed even if there is no space to save it', async () => {
    const tab = newTab()
    tab.setItem = () => {
      throw new DOMException('no space', 'QuotaExceededError')
    }
    const identity = await claimAs(tab, 'full', failingWrites('full'))
    identity.release()
    expect(identity.slot).toBe(0)
  })
  it('is not claimed if saving it fails for another reason', async () => {
    await expect(claimAs(newTab(), 'broken', failingWrites('failed'))).rejects.toMatchObject({ code: 'failed' })
  })
  it('is stored in IndexedDB', async () => {
    const first = await claimAs(newTab(), 'kept', await browserStorage())
    first.release()
    const second = await claimAs(newTab(), 'kept', await browserStorage())
    expect(second.id).toBe(first.id)
    second.release()
  })
})

it('a released lock is acquired quickly, and one with an unresponsive holder only after a long wait', async () => {
  vi.useFakeTimers()
  vi.stubGlobal('BroadcastChannel', UnconnectedBroadcastChannel)
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals())
  const tokens = new Map<string, string>()
  const holders = {
    getItem: (name: string) => tokens.get(name) ?? null,
    setItem: tokens.set.bind(tokens),
    removeItem: tokens.delete.bind(tokens),
  }
  const acquire = async (tab: string) => {
    const startMs = performance.now()
    const acquiring = broadcastChannelLocks(tab, holders).acquire('lock', 0)
    vi.runAllTimers()
    return { release: (await acquiring)!, waitedMs: performance.now() - startMs }
  }
  const [blocked, second] = [await acquire('blocked'), await acquire('second')]
  second.release()
  const third = await acquire('third')
  expect([blocked, second, third].map(({ waitedMs }) => waitedMs)).toEqual([
    lockReplyTimeoutMs,
    holderReplyTimeoutMs,
    lockReplyTimeoutMs,
  ])
})
