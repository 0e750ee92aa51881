// The cache of hashed IDs keeps working after many keys have been looked up.

import { expect, it, vi } from 'vitest'
import { idOf, knownIdsMax } from '../../../../src/protocols/shared/distributed-hash-tables/hashed-id.ts'

it("a name's ID is computed only once, even after the cache has filled up", () => {
  for (let number = 0; number < knownIdsMax; number++) idOf(`key ${number}`)
  const readWord = vi.spyOn(DataView.prototype, 'getUint32')
  const wordsReadFor = (name: string) => {
    readWord.mockClear()
    idOf(name)
    return readWord.mock.calls.length
  }
  expect(wordsReadFor('n1')).toBeGreaterThan(0)
  expect(wordsReadFor('n1')).toBe(0)
})
