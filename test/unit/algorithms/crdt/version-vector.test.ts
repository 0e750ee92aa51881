// Property-based tests check that dots are totally ordered and that version vectors form a lattice.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { compareDots, type Dot } from '../../../../src/algorithms/crdt/dot.ts'
import {
  addDot,
  dominates,
  emptyVersionVector,
  includesDot,
  intersectVersionVectors,
  lamportClockOf,
  mergeVersionVectors,
  type VersionVector,
} from '../../../../src/algorithms/crdt/version-vector.ts'
import { deepEqual } from '../../../../src/engine/core/state-value.ts'

const actor = fc.constantFrom('n1', 'n2', 'ñ', '🐝')
const count = fc.integer({ min: 1, max: 4 })
const dot: fc.Arbitrary<Dot> = fc.record({ actor, count })
const vector: fc.Arbitrary<VersionVector> = fc
  .uniqueArray(fc.tuple(actor, count), { selector: ([actor]) => actor })
  .map(entries => new Map(entries))

describe('the order of dots', () => {
  test('is total and antisymmetric', () => {
    fc.assert(
      fc.property(dot, dot, (left, right) => {
        const isSame = left.actor === right.actor && left.count === right.count
        expect(compareDots(left, right) === 0).toBe(isSame)
        expect(Math.sign(compareDots(left, right))).toBe(0 - Math.sign(compareDots(right, left)))
      }),
    )
  })

  test('is transitive', () => {
    fc.assert(
      fc.property(dot, dot, dot, (a, b, c) => {
        const [first, , last] = [a, b, c].toSorted(compareDots)
        expect(compareDots(first!, last!)).toBeLessThanOrEqual(0) // in a cycle, the last would come before the first
      }),
    )
  })

  test('compares counts before actors, so it respects causality', () => {
    fc.assert(
      fc.property(vector, actor, (known, actor) => {
        const made = { actor, count: lamportClockOf(known) + 1 }
        for (const [other, count] of known) expect(compareDots({ actor: other, count }, made)).toBeLessThan(0)
      }),
    )
  })
})

describe('version vectors', () => {
  test('join to their least upper bound', () => {
    fc.assert(
      fc.property(vector, vector, vector, (left, right, other) => {
        const both = mergeVersionVectors(left, right)
        expect(dominates(both, left) && dominates(both, right)).toBe(true)
        expect(dominates(other, both)).toBe(dominates(other, left) && dominates(other, right))
      }),
    )
  })

  test('meet at their greatest lower bound', () => {
    fc.assert(
      fc.property(vector, vector, vector, (left, right, other) => {
        const shared = intersectVersionVectors(left, right)
        expect(dominates(left, shared) && dominates(right, shared)).toBe(true)
        expect(dominates(shared, other)).toBe(dominates(left, other) && dominates(right, other))
      }),
    )
  })

  test('are equal if each covers the other, since they have no zero entries', () => {
    fc.assert(
      fc.property(vector, vector, (left, right) => {
        const isSame = deepEqual([...left].toSorted(), [...right].toSorted())
        expect(dominates(left, right) && dominates(right, left)).toBe(isSame)
      }),
    )
    expect(intersectVersionVectors(new Map([['n1', 2]]), emptyVersionVector)).toEqual(emptyVersionVector)
  })

  test('that cover a dot also cover its actor’s earlier dots', () => {
    fc.assert(
      fc.property(vector, dot, dot, (vector, dot, other) => {
        const after = addDot(vector, dot)
        const isOlder = other.actor === dot.actor && other.count <= dot.count
        expect(includesDot(after, other)).toBe(includesDot(vector, other) || isOlder)
        expect(dominates(after, vector)).toBe(true)
      }),
    )
  })
})
