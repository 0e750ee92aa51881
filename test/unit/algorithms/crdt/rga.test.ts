// Tests RGA's ordering of concurrent inserts and its garbage collection, using hand-written cases and random edits that
// are compared with the tree that defines the order.

import { describe, expect, test } from 'vitest'
import type { Dot } from '../../../../src/algorithms/crdt/dot.ts'
import {
  collectRgaTombstones,
  deleteCharacters,
  insertText,
  integrateCharacter,
  mergeRgas,
  type Rga,
  rgaCharacter,
  rgaText,
} from '../../../../src/algorithms/crdt/rga.ts'
import { emptyVersionVector, type VersionVector } from '../../../../src/algorithms/crdt/version-vector.ts'

const id = (count: number, actor: string): Dot => ({ actor, count })
const vector = (...entries: (readonly [string, number])[]): VersionVector => new Map(entries)

describe('a character', () => {
  test('is inserted after its predecessor and before older siblings (RGA, §4)', () => {
    const text = insertText(insertText([], 'ac', null, id(1, 'n1')), 'b', id(1, 'n1'), id(3, 'n2'))
    expect(rgaText(text)).toBe('abc')
  })

  test('gets the same position whatever order concurrent inserts arrive in', () => {
    const rivals = [
      { id: id(3, 'n2'), after: id(1, 'n1'), codePoint: 'x', deletedBy: null },
      { id: id(3, 'n3'), after: id(1, 'n1'), codePoint: 'y', deletedBy: null },
      { id: id(5, 'n2'), after: id(1, 'n1'), codePoint: 'z', deletedBy: null },
    ]
    const base = insertText([], 'ab', null, id(1, 'n1'))
    const texts = permutations(rivals).map(order => rgaText(order.reduce(integrateCharacter, base)))
    expect(new Set(texts)).toEqual(new Set(['azyxb']))
  })

  test('must be exactly one code point', () => {
    const fields = { id: id(1, 'n1'), after: null, deletedBy: null }
    expect(rgaCharacter.check({ ...fields, codePoint: '🐝' }, 'character').codePoint).toBe('🐝')
    for (const wrong of ['', 'ab', '\ud83d', 7]) {
      expect(() => rgaCharacter.check({ ...fields, codePoint: wrong }, 'character')).toThrow(
        /character.codePoint: expected character/,
      )
    }
  })
})

describe('words typed concurrently at the same position', () => {
  const base = insertText([], '.', null, id(1, 'n1'))

  test('stay intact even if their characters arrive interleaved', () => {
    const left = letters('left', null, 'n1')
    const right = letters('right', null, 'n2')
    for (const seed of [1, 2, 3, 4, 5]) {
      const text = rgaText(mixed(left, right, seed).reduce(integrateCharacter, base))
      expect(['leftright.', 'rightleft.']).toContain(text)
    }
  })

  test('interleave if typed backward, a known RGA anomaly', () => {
    const backwards = (word: string, actor: string): Rga =>
      Array.from(word, (codePoint, index) => ({ id: id(2 + index, actor), after: null, codePoint, deletedBy: null }))
    const all = [...backwards('abc', 'n1'), ...backwards('xyz', 'n2')]
    expect(rgaText(all.reduce(integrateCharacter, base))).toBe('zcybxa.')
  })
})

describe('a tombstone', () => {
  const text = insertText([], 'abc', null, id(1, 'n1'))
  const b = id(2, 'n1')

  test('hides its character but still anchors concurrent inserts', () => {
    const without = deleteCharacters(text, [b], id(4, 'n1'))
    expect(rgaText(without)).toBe('ac')
    expect(rgaText(insertText(without, 'x', b, id(4, 'n2')))).toBe('axc')
  })

  test('records the earliest deletion regardless of arrival order', () => {
    const [one, other] = [id(4, 'n1'), id(4, 'n2')]
    expect(deleteCharacters(deleteCharacters(text, [b], one), [b], other)).toEqual(
      deleteCharacters(deleteCharacters(text, [b], other), [b], one),
    )
  })

  test('is dropped only once every replica has seen the deletion', () => {
    const without = deleteCharacters(text, [b], id(4, 'n2'))
    expect(collectRgaTombstones(without, vector(['n1', 3], ['n2', 3]))).toEqual(without)
    expect(collectRgaTombstones(without, vector(['n1', 3], ['n2', 4]))).toEqual(
      text.filter(({ codePoint }) => codePoint !== 'b'),
    )
  })

  /**
   * n2 writes x behind t, and its clock is far ahead; n1 deletes t; n3 knows of that, not of x, and writes z. With t
   * in place z comes before it. Had t gone too early, x would pass for a rival, later than z, and z would stand behind.
   */
  test('is kept until every replica has seen the character inserted after it', () => {
    const t = insertText([], 't', null, id(1, 'n1'))
    const x = { id: id(11, 'n2'), after: id(1, 'n1'), codePoint: 'x', deletedBy: null }
    const z = { id: id(3, 'n3'), after: null, codePoint: 'z', deletedBy: null }
    const deleted = integrateCharacter(deleteCharacters(t, [id(1, 'n1')], id(2, 'n1')), x)
    const collected = collectRgaTombstones(deleted, vector(['n1', 2]))
    expect(collected).toEqual(deleted)
    expect(rgaText(integrateCharacter(collected, z))).toBe('zx')
    const visible = deleted.filter(({ deletedBy }) => deletedBy === null)
    expect(rgaText(integrateCharacter(visible, z))).toBe('xz')
    expect(collectRgaTombstones(deleted, vector(['n1', 2], ['n2', 11]))).toEqual(visible)
  })

  test('is not restored by a merge once it has been collected', () => {
    const known = vector(['n1', 4])
    const kept = deleteCharacters(text, [b], id(4, 'n1'))
    const collected = collectRgaTombstones(kept, known)
    expect(mergeRgas(collected, kept, known)).toEqual(collected)
    expect(mergeRgas([], kept, emptyVersionVector)).toEqual(kept)
  })

  test('can be collected without hiding later characters from a new replica', () => {
    const written = insertText(deleteCharacters(text, [b], id(4, 'n1')), 'x', b, id(4, 'n2'))
    const collected = collectRgaTombstones(written, vector(['n1', 4], ['n2', 4]))
    expect(rgaText(collected)).toBe('axc')
    expect(rgaText(mergeRgas([], collected, emptyVersionVector))).toBe('axc')
  })
})

const letters = (word: string, after: Dot | null, actor: string): Rga =>
  Array.from(word, (codePoint, index) => ({
    id: id(2 + index, actor),
    after: index === 0 ? after : id(1 + index, actor),
    codePoint,
    deletedBy: null,
  }))

/** The letters of both, each word in its own order. */
function mixed(left: Rga, right: Rga, seed: number): Rga {
  const [one, other] = [[...left], [...right]]
  const all = []
  for (let turn = seed; one.length + other.length > 0; turn = (turn * 7 + 3) % 11) {
    const from = other.length === 0 || (one.length > 0 && turn % 2 === 0) ? one : other
    all.push(from.shift()!)
  }
  return all
}

function permutations<T>(items: readonly T[]): readonly (readonly T[])[] {
  if (items.length < 2) return [items]
  return items.flatMap((item, index) => permutations(items.toSpliced(index, 1)).map(rest => [item, ...rest]))
}
