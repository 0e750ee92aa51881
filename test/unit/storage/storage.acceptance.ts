// What every implementation of `KeyValueStorage` must do.

import { describe, expect, it } from 'vitest'
import { allKeys, type KeyValueStorage, keysWithPrefix, numberKey, onlyKey } from '../../../src/storage/storage.ts'

const entry = (key: string, ...bytes: number[]) => ({ key, value: Uint8Array.of(...bytes) })

/** Each call of the function that `create` returns must open the same data, which starts out empty. */
export function storageAcceptance(name: string, create: () => () => Promise<KeyValueStorage>): void {
  describe(`storage in ${name}`, () => {
    it('returns entries in key order after it is reopened', async () => {
      const open = create()
      const [nine, ten] = [entry(numberKey(9), 9), entry(numberKey(10), 10)]
      await (await open()).write('a', [entry('z'), ten, nine])
      expect(await (await open()).read('a')).toEqual([nine, ten, entry('z')])
    })

    it('reads and deletes ranges, which exclude their end', async () => {
      const storage = await create()()
      await storage.write('a', [entry('b'), entry('b1'), entry('bé'), entry('c'), entry('d')])
      expect(await storage.read('a', onlyKey('b'))).toEqual([entry('b')])
      expect(await storage.read('a', keysWithPrefix('b'))).toEqual([entry('b'), entry('b1'), entry('bé')])
      await storage.write('a', [{ delete: { from: 'b1', to: 'd' } }])
      expect(await storage.read('a')).toEqual([entry('b'), entry('d')])
    })

    it('applies changes in the order of the batch and of the calls', async () => {
      const storage = await create()()
      void storage.write('a', [entry('x', 1), entry('y', 1)])
      void storage.write('a', [entry('z', 2), { delete: allKeys }, entry('x', 2)])
      void storage.write('a', [entry('x', 3)], { isRelaxed: true })
      expect(await storage.read('a')).toEqual([entry('x', 3)])
    })

    it('keeps tables apart, and lists those that have entries', async () => {
      const storage = await create()()
      const names = ['a', 'a/', 'a/..', 'a/B', 'a/b', 'a/b/c d_é', 'b']
      for (const name of names) await storage.write(name, [entry(name), entry('~')])
      for (const name of names) expect(await storage.read(name)).toEqual([entry(name), entry('~')])
      expect(await storage.tables('')).toEqual(names)
      await storage.write('a/b', [{ delete: allKeys }])
      expect(await storage.tables('a/')).toEqual(['a/', 'a/..', 'a/B', 'a/b/c d_é'])
      expect(await storage.read('a/b')).toEqual([])
    })

    it('stores the contents of a Blob', async () => {
      const storage = await create()()
      await storage.write('a', [{ key: 'piece', value: new Blob(['text']) }])
      const [{ value }] = (await storage.read('a')) as [{ key: string; value: BlobPart }]
      expect(await new Blob([value]).text()).toBe('text')
    })
  })
}
