// The disk on which a peer saves an activity's state.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { text } from '../../../../src/engine/core/schema.ts'
import { Subroom } from '../../../../src/network/app/subroom/subroom.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { diskLifetimeMs, openModelDisk } from '../../../../src/services/activities/model-disk.ts'
import { fencedStorage } from '../../../../src/storage/fenced-storage.ts'
import { SavedFormat } from '../../../../src/storage/format.ts'
import type { KeyValueStorage } from '../../../../src/storage/storage.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { beforeWrites, fillable, memoryDisk } from '../../storage/test-storage.ts'

const format = new SavedFormat('note', 1, text)

beforeEach(() => void vi.useFakeTimers())
afterEach(leaveRooms)

async function open(storage: KeyValueStorage, { peer = 'fox', group = '', as = format } = {}) {
  const room = join(new InMemoryNetwork(), peerId(peer), { storage })
  const errors: string[] = []
  room.on('storage-error', ({ code }) => errors.push(code))
  const disk = await openModelDisk({ room: new Subroom(room, group), signal: room.signal }, as)
  return { ...disk, errors, close: () => room.leave() }
}

async function saveAndClose(storage: KeyValueStorage, state: string, options?: Parameters<typeof open>[1]) {
  const disk = await open(storage, options)
  await disk.save(() => state)
  await disk.close()
}

it('belongs to one peer in one subroom, such as a step of a class', async () => {
  const storage = memoryDisk()
  await saveAndClose(storage, 'mine')
  const disks = [await open(storage), await open(storage, { peer: 'owl' }), await open(storage, { group: 'step 2' })]
  expect(disks.map(({ saved }) => saved)).toEqual(['mine', undefined, undefined])
})

it('writes only the last of the states that are saved in one task', async () => {
  const onWrite = vi.fn()
  const storage = beforeWrites(memoryDisk(), onWrite)
  const disk = await open(storage)
  await Promise.all([disk.save(() => 'first'), disk.save(() => 'last')])
  expect(onWrite).toHaveBeenCalledOnce()
  expect((await open(storage)).saved).toBe('last')
})

it.each([
  [0, 'old', 2],
  [1, undefined, 0],
])('%i ms after its lifetime, it holds %s, and the storage has %i entries', async (lateMs, saved, count) => {
  const storage = memoryDisk()
  await saveAndClose(storage, 'old')
  vi.setSystemTime(Date.now() + diskLifetimeMs + lateMs)
  await open(storage, { peer: 'owl' })
  expect(await storage.read('activities')).toHaveLength(count)
  expect((await open(storage)).saved).toBe(saved)
})

it('does not expire while it is open', async () => {
  const storage = memoryDisk()
  const closed = new AbortController()
  const room = join(new InMemoryNetwork(), peerId('fox'), { storage })
  await (await openModelDisk({ room, signal: closed.signal }, format)).save(() => 'idle')
  await room.leave()
  await vi.advanceTimersByTimeAsync(2 * diskLifetimeMs)
  closed.abort()
  expect((await open(storage)).saved).toBe('idle')
})

it('reports what a newer release has saved, and does not overwrite it', async () => {
  const storage = memoryDisk()
  const newer = new SavedFormat('note', 2, text)
  await saveAndClose(storage, 'newer', { as: newer })
  const disk = await open(storage)
  await disk.save(() => 'older')
  expect([disk.errors, (await open(storage, { as: newer })).saved]).toEqual([['newer'], 'newer'])
})

it('reports a full storage, and lets the node go on', async () => {
  const full = fillable(memoryDisk())
  const disk = await open(full.storage)
  full.isFull = true
  await disk.save(() => 'lost')
  expect(disk.errors).toEqual(['full'])
})

it('never confirms a save once another tab has taken the peer over', async () => {
  const storage = memoryDisk()
  const disk = await open(await fencedStorage(storage, 'fox', () => {}))
  await fencedStorage(storage, 'fox', () => {})
  const onSettled = vi.fn()
  disk.save(() => 'late')?.then(onSettled, onSettled)
  await vi.advanceTimersByTimeAsync(1000)
  expect([onSettled.mock.calls, (await open(storage)).saved]).toEqual([[], undefined])
})
