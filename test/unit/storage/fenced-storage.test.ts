// Fencing tokens, on both storages that several holders can share.

import { describe, expect, it, vi } from 'vitest'
import { fencedStorage } from '../../../src/storage/fenced-storage.ts'
import { browserStorage } from '../../../src/storage/indexeddb.ts'
import { memoryStorage } from '../../../src/storage/memory.ts'
import { numberKey } from '../../../src/storage/storage.ts'
import { stubBrowserProfile } from './test-storage.ts'

const entry = (key: string) => ({ key, value: new Uint8Array() })
const blocked = { code: 'blocked' }
const ignore = () => {}

function inBrowser() {
  stubBrowserProfile()
  return browserStorage()
}

describe.each([
  ['memory', async () => memoryStorage()],
  ['IndexedDB', inBrowser],
])('a fence in %s', (_, open) => {
  it('refuses the writes of an earlier holder, and tells it once', async () => {
    const storage = await open()
    const onSuperseded = vi.fn()
    const first = await fencedStorage(storage, 'fox', onSuperseded)
    await first.write('a', [entry('before')])
    const second = await fencedStorage(storage, 'fox', ignore)
    await Promise.all(['x', 'y'].map(key => expect(first.write('a', [entry(key)])).rejects.toMatchObject(blocked)))
    await second.write('a', [entry('second')])
    expect(await second.read('a')).toEqual([entry('before'), entry('second')])
    expect(onSuperseded).toHaveBeenCalledOnce()
  })

  it('leaves other names alone, even those that start with its own', async () => {
    const storage = await open()
    const longer = await fencedStorage(storage, 'swarm 1', ignore)
    const first = await fencedStorage(storage, 'swarm', ignore)
    await fencedStorage(storage, 'swarm', ignore)
    await longer.write('a', [entry('x')])
    await expect(first.write('a', [entry('y')])).rejects.toMatchObject(blocked)
  })

  it('lets only one of two simultaneous holders write', async () => {
    const storage = await open()
    const holders = await Promise.all([1, 2].map(() => fencedStorage(storage, 'fox', ignore)))
    await Promise.allSettled(holders.map((holder, index) => holder.write('a', [entry(`${index}`)])))
    expect(await storage.read('a')).toHaveLength(1)
  })

  it('continues the tokens that are already saved', async () => {
    const storage = await open()
    await storage.write('fences', [entry(`replicas/a/b ${numberKey(7)}`)])
    await fencedStorage(storage, 'replicas/a/b', ignore)
    expect((await storage.read('fences')).at(-1)).toEqual(entry(`replicas/a/b ${numberKey(8)}`))
  })

  it('does not mistake an inner fence for its own', async () => {
    const onSuperseded = vi.fn()
    const outer = await fencedStorage(await open(), 'fox', onSuperseded)
    const inner = await fencedStorage(outer, 'replica', ignore)
    await fencedStorage(outer, 'replica', ignore)
    await expect(inner.write('a', [entry('x')])).rejects.toMatchObject(blocked)
    expect(onSuperseded).not.toHaveBeenCalled()
  })
})
