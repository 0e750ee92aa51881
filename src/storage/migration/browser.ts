// Migrates a browser's old data. It takes no lock against other tabs, since plain HTTP has none and a frozen tab would keep it.

import { utf8Encode } from '../../engine/core/bytes.ts'
import type { IndexedDbStorage } from '../indexeddb.ts'
import { onlyKey } from '../storage.ts'
import { type Copy, changesFor, moveAll, verify } from './move.ts'
import { fingerprintOf, moveDatabase } from './old-databases.ts'
import { oldItems } from './old-local-storage.ts'
import { type Failure, receiptsTable, type Source } from './pending.ts'

export async function migrateArea(storage: IndexedDbStorage, area: string, source: Source): Promise<Failure[]> {
  const save = (copy: Copy) => saveOnce(storage, copy)
  if ('database' in source) return await moveDatabase(source.database, area, originals => moveAll(originals, save))
  return await moveAll(oldItems(source.keyPrefix, area), save)
}

/** Receipts keep a slower tab from writing the same copy over data that a faster one has already begun to change. */
async function saveOnce(storage: IndexedDbStorage, copy: Copy): Promise<void> {
  const id = fingerprintOf(copy)
  const [copied, verified] = [`${id} copied`, `${id} verified`]
  const isVerified = async () => (await storage.read(receiptsTable, onlyKey(verified))).length > 0
  if (await isVerified()) return
  await storage.writeOnce([receiptsTable, copied], copy.table, await changesFor(storage, copy))
  try {
    await verify(storage, copy)
  } catch (error) {
    if (await isVerified()) return
    await storage.write(receiptsTable, [{ delete: onlyKey(copied) }])
    throw error
  }
  await storage.write(receiptsTable, [{ key: verified, value: utf8Encode(copy.table) }])
}
