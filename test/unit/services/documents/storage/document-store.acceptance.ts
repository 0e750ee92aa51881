// Acceptance tests for all implementations of DocumentStore: S1 to S5 of src/services/documents/storage/document-store.ts.

import { describe, expect, it } from 'vitest'
import { Doc, mergeUpdates } from 'yjs'
import type { DocumentStore } from '../../../../../src/services/documents/storage/document-store.ts'

/** `createDatabase` creates an empty database, and returns a function that opens a store on it. */
export function documentStoreAcceptance(name: string, createDatabase: () => () => Promise<DocumentStore>): void {
  describe(name, () => {
    it('[S1] loads appended updates oldest first, even after reopening', async () => {
      const open = createDatabase()
      const [updates, store] = [updatesOfTyping('abc'), await open()]
      expect(await store.load()).toEqual([])
      for (const update of updates) await store.append(update)
      store.close()
      const again = await open()
      expect(await again.load()).toEqual(updates)
      again.close()
    })
    it('[S2] returns the number of stored updates when one is appended', async () => {
      const store = await createDatabase()()
      const counts: number[] = []
      for (const update of updatesOfTyping('abc')) counts.push(await store.append(update))
      expect(counts).toEqual([1, 2, 3])
      store.close()
    })
    it('[S3] loses no update if several tabs have it open', async () => {
      const open = createDatabase()
      const stores = await Promise.all([open(), open(), open()])
      await Promise.all(stores.flatMap(store => updatesOfTyping('xyz').map(update => store.append(update))))
      await stores[0]!.compact(updates => mergeUpdates([...updates]))
      await stores[1]!.append(updatesOfTyping('after')[0]!)
      expect(await stores[2]!.load()).toHaveLength(2)
      for (const store of stores) store.close()
    })
    it('[S4] compacts all updates into one while another tab appends', async () => {
      const open = createDatabase()
      const [left, right] = await Promise.all([open(), open()])
      const updates = updatesOfTyping('hello')
      for (const update of updates.slice(0, 3)) await left.append(update)
      await Promise.all([
        left.compact(stored => mergeUpdates([...stored])),
        right.append(updates[3]!),
        right.append(updates[4]!),
      ])
      const stored = await left.load()
      expect(stored.length).toBeLessThanOrEqual(3)
      expect(mergeUpdates([...stored])).toEqual(mergeUpdates(updates))
      for (const store of [left, right]) store.close()
    })
    it('[S4] changes nothing if compaction fails', async () => {
      const store = await createDatabase()()
      const updates = updatesOfTyping('abc')
      for (const update of updates) await store.append(update)
      const failingMerge = () => {
        throw new Error('no memory')
      }
      await expect(store.compact(failingMerge)).rejects.toThrow('no memory')
      expect(await store.load()).toEqual(updates)
      expect(await store.append(updates[0]!)).toBe(4)
      store.close()
    })
    it('[S5] stores versions separately, the oldest first, each with its own id', async () => {
      const open = createDatabase()
      const [store, bytes] = [await open(), updatesOfTyping('abc')]
      const versions = []
      for (const [index, update] of bytes.entries()) {
        versions.push(await store.addVersion({ name: `v${index}`, kind: 'saved', savedMs: index }, update))
      }
      expect(new Set(versions.map(({ id }) => id)).size).toBe(3)
      expect(versions[1]).toMatchObject({ name: 'v1', kind: 'saved', savedMs: 1 })
      await store.removeVersion(versions[0]!.id)
      store.close()
      const again = await open()
      expect(await again.listVersions()).toEqual(versions.slice(1))
      expect(await again.loadVersion(versions[2]!.id)).toEqual(bytes[2])
      expect(await again.loadVersion(versions[0]!.id)).toBeUndefined()
      expect(await again.load()).toEqual([])
      again.close()
    })
  })
}

/** One update for each character. */
export function updatesOfTyping(text: string): Uint8Array[] {
  const doc = new Doc()
  doc.clientID = 5
  const updates: Uint8Array[] = []
  doc.on('update', update => updates.push(update))
  for (const [index, character] of [...text].entries()) doc.getText('text').insert(index, character)
  return updates
}
