// Checks that a file's root hash authenticates pieces from any peer, by tampering with each part of a proof.

import { expect, test } from 'vitest'
import { fileOf, isPieceOf } from '../../../../src/protocols/files/hash-tree.ts'

const contents = ['one', 'two', 'three']
const { metainfo, pieces } = fileOf(contents)
const second = pieces.get(2)!

test('the root hashes all pieces, padded with zeros (BEP 52, “pieces root”)', () => {
  // Computed with Python's hashlib.
  expect(metainfo).toEqual({
    root: '9b3eefcd868b9ad842c280cdb5c2d313a259244115c855dc030fa821aa743a6a',
    pieceCount: 3,
  })
})

test.each([1, 2, 3, 5, 8])('each of %i pieces verifies only at its own index', count => {
  const { metainfo, pieces } = fileOf(Array.from({ length: count }, (_, index) => `piece ${index}`))
  for (const [number, piece] of pieces)
    for (let place = 1; place <= count; place++) expect(isPieceOf(metainfo, place, piece)).toBe(place === number)
})

test.each([
  ['altered content', 2, { ...second, content: 'zwei' }],
  ['an altered hash', 2, { ...second, proof: [second.proof[1]!, second.proof[0]!] }],
  ['a missing hash', 2, { ...second, proof: second.proof.slice(1) }],
  ['an extra hash', 2, { ...second, proof: [...second.proof, second.proof[0]!] }],
  ['an out-of-range index', 4, { ...second, content: '' }],
])('a piece with %s is rejected', (_, number, piece) => {
  expect(isPieceOf(metainfo, number, piece)).toBe(false)
})
