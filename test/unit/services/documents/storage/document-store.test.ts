// Several tabs append to one document and compact it, without losing each other's updates.

import { expect, it } from 'vitest'
import { mergeUpdates } from 'yjs'
import { beforeWrites, memoryDisk } from '../../../storage/test-storage.ts'
import { notesIn, notesTable, updatesOfTyping } from './stored-updates.ts'

const merge = (updates: readonly (Uint8Array | null)[]) => mergeUpdates(updates as Uint8Array[])
const updates = updatesOfTyping('hello')

async function diskWith(count: number) {
  const disk = memoryDisk()
  const store = notesIn(disk)
  for (const update of updates.slice(0, count)) await store.append(update)
  return disk
}

it('loads updates oldest first', async () => {
  expect(await notesIn(await diskWith(5)).load()).toEqual(updates)
})

it('keeps what another tab appends and compacts during a compaction', async () => {
  const disk = await diskWith(3)
  const other = notesIn(disk)
  const interrupted = beforeWrites(disk, async () => {
    await other.append(updates[3]!)
    await other.compact(merge)
    await other.append(updates[4]!)
  })
  await notesIn(interrupted).compact(merge)
  expect(merge(await other.load())).toEqual(merge(updates))
  await other.compact(merge)
  expect(await other.load()).toEqual([merge(updates)])
})

it.each([
  ['damaged', Uint8Array.of(1, 9)],
  ['newer', Uint8Array.of(2, 0)],
])('never compacts a %s update away', async (code, value) => {
  const disk = await diskWith(3)
  await disk.write(notesTable('classroom'), [{ key: 'x', value }])
  await expect(notesIn(disk).compact(merge)).rejects.toMatchObject({ code })
  expect(await disk.read(notesTable('classroom'))).toHaveLength(4)
})

it('stores versions separately, oldest first', async () => {
  const disk = memoryDisk()
  const [store, versions] = [notesIn(disk), [] as { id: number }[]]
  for (const [savedMs, update] of updates.entries())
    versions.push(
      await store.addVersion(
        {
          name: `v${savedMs}`,
          kind: 'edit',
          savedMs,
          digest: '',
          stateVector: update,
          deletedTotal: 0,
          deletedLength: 0,
        },
        update,
      ),
    )
  await store.removeVersions([versions[0]!.id])
  const again = notesIn(disk)
  expect(await again.listVersions()).toEqual(versions.slice(1))
  expect(await again.loadVersion(versions[2]!.id)).toEqual(updates[2])
  expect(await again.loadVersion(versions[0]!.id)).toBeUndefined()
  expect(await again.load()).toEqual([])
})
