// Checks that each CRDT resolves concurrent edits as its paper specifies, and that its merge is a join.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  adjustPnCounter,
  emptyGCounter,
  emptyPnCounter,
  gCounterValue,
  incrementGCounter,
  mergeGCounters,
  mergePnCounters,
  pnCounterValue,
} from '../../../../src/algorithms/crdt/counters.ts'
import { type Dot, dotCountMax } from '../../../../src/algorithms/crdt/dot.ts'
import {
  collectLwwMapTombstones,
  type LwwMapEntry,
  lwwMapValues,
  mergeLwwMaps,
} from '../../../../src/algorithms/crdt/lww-map.ts'
import { mergeLwwRegisters, type TimestampedValue } from '../../../../src/algorithms/crdt/lww-register.ts'
import { mergeMvRegisters, type Sibling } from '../../../../src/algorithms/crdt/mv-register.ts'
import {
  addToOrSet,
  mergeOrSets,
  type OrSet,
  orSetElements,
  removeFromOrSet,
} from '../../../../src/algorithms/crdt/or-set.ts'
import {
  addDot,
  emptyVersionVector,
  includesDot,
  type VersionVector,
} from '../../../../src/algorithms/crdt/version-vector.ts'

const named = (count: number, actor = 'n1'): Dot => ({ actor, count })
const vector = (...entries: (readonly [string, number])[]): VersionVector => new Map(entries)

const dot = fc.record({ actor: fc.constantFrom('n1', 'n2', 'n3'), count: fc.integer({ min: 1, max: 9 }) })

/** The laws of a join, of states that may meet. */
function expectJoin<State>(join: (left: State, right: State) => State, state: fc.Arbitrary<State>): void {
  fc.assert(
    fc.property(state, state, state, (a, b, c) => {
      expect(join(a, a)).toEqual(a)
      expect(join(a, b)).toEqual(join(b, a))
      expect(join(join(a, b), c)).toEqual(join(a, join(b, c)))
    }),
  )
}

describe('a counter', () => {
  const counter = fc
    .uniqueArray(dot, { selector: ({ actor }) => actor })
    .map(dots => new Map(dots.map(({ actor, count }) => [actor, count])))

  test('has a merge that is a semilattice join', () => {
    expectJoin(mergeGCounters, counter)
    expectJoin(mergePnCounters, fc.record({ added: counter, taken: counter }))
  })

  test('sums concurrent increments and ignores a repeated merge', () => {
    const here = incrementGCounter(emptyGCounter, 'n1', 2)
    const there = incrementGCounter(emptyGCounter, 'n2', 3)
    expect(gCounterValue(mergeGCounters(mergeGCounters(here, there), there))).toBe(5)
  })

  test('tracks increments and decrements separately', () => {
    const counter = adjustPnCounter(adjustPnCounter(adjustPnCounter(emptyPnCounter, 'n1', 5), 'n1', -3), 'n2', -4)
    expect(counter).toEqual({ added: vector(['n1', 5]), taken: vector(['n1', 3], ['n2', 4]) })
    expect(pnCounterValue(counter)).toBe(-2)
  })

  test('omits zero entries, so equal counters have equal maps', () => {
    expect(incrementGCounter(emptyGCounter, 'n1', 0)).toEqual(emptyGCounter)
    expect(adjustPnCounter(emptyPnCounter, 'n1', 0)).toEqual(emptyPnCounter)
  })

  test('saturates at its maximum', () => {
    expect(incrementGCounter(new Map([['n1', dotCountMax]]), 'n1', 1)).toEqual(new Map([['n1', dotCountMax]]))
  })
})

describe('a last-writer-wins register', () => {
  const assigned = (atMs: number, dot: Dot): TimestampedValue<string> => ({
    value: `${dot.actor} at ${atMs}`,
    atMs,
    dot,
  })
  const assignment = fc.tuple(fc.integer({ min: -2, max: 2 }), dot).map(([atMs, dot]) => assigned(atMs, dot))

  test('has a merge that is a semilattice join', () => expectJoin(mergeLwwRegisters, fc.option(assignment)))

  test('keeps the later timestamp regardless of merge order', () => {
    const [early, late] = [assigned(1, named(9)), assigned(2, named(1))]
    expect(mergeLwwRegisters(late, early)).toEqual(late)
    expect(mergeLwwRegisters(early, late)).toEqual(late)
  })

  test('breaks timestamp ties deterministically by dot', () => {
    const [one, other] = [assigned(1, named(3, 'n1')), assigned(1, named(3, 'n2'))]
    expect(mergeLwwRegisters(one, other)).toEqual(other)
    expect(mergeLwwRegisters(other, one)).toEqual(other)
  })
})

describe('a multi-value register', () => {
  const written = (dot: Dot, known: VersionVector): Sibling<string> => ({
    value: `${dot.count}`,
    dot,
    clock: addDot(known, dot),
  })
  /** Clocks as they occur: whoever writes has seen the first so many writes of each of the others. */
  const sibling = fc.tuple(dot, fc.nat({ max: 8 })).map(([dot, seen]) => {
    const known = Math.min(seen, dot.count - 1)
    return written(dot, known === 0 ? emptyVersionVector : vector(['n1', known], ['n2', known], ['n3', known]))
  })
  const register = fc.array(sibling, { maxLength: 4 }).map(siblings => mergeMvRegisters([], unique(siblings)))

  test('keeps both of two concurrent writes', () => {
    const [one, other] = [written(named(1, 'n1'), emptyVersionVector), written(named(1, 'n2'), emptyVersionVector)]
    expect(mergeMvRegisters([one], [other])).toEqual([one, other])
    expect(mergeMvRegisters([other], [one])).toEqual([one, other])
  })

  test('replaces every value that a write has seen, in any merge order', () => {
    const siblings = [written(named(1, 'n1'), emptyVersionVector), written(named(1, 'n2'), emptyVersionVector)]
    const last = written(named(2, 'n3'), vector(['n1', 1], ['n2', 1]))
    expect(mergeMvRegisters(siblings, [last])).toEqual([last])
    expect(mergeMvRegisters([last], siblings)).toEqual([last])
  })

  test('merges commutatively and idempotently', () => {
    fc.assert(
      fc.property(register, register, (left, right) => {
        fc.pre(
          new Set([...left, ...right].map(({ dot }) => `${dot.count} ${dot.actor}`)).size ===
            left.length + right.length,
        )
        expect(mergeMvRegisters(left, right)).toEqual(mergeMvRegisters(right, left))
        expect(mergeMvRegisters(left, left)).toEqual(left)
      }),
    )
  })
})

describe('an add-wins set', () => {
  const merged = (left: OrSet, leftKnows: VersionVector, right: OrSet, rightKnows: VersionVector): OrSet =>
    mergeOrSets(
      { set: left, hasSeen: dot => includesDot(leftKnows, dot) },
      { set: right, hasSeen: dot => includesDot(rightKnows, dot) },
    )

  const milk = addToOrSet([], 'milk', named(1), emptyVersionVector)

  test('merges a remote removal without a tombstone', () => {
    const knownHere = vector(['n1', 1])
    const knownThere = vector(['n1', 1], ['n2', 2])
    const removed = removeFromOrSet(milk, 'milk', knownHere)
    expect(merged(milk, knownHere, removed, knownThere)).toEqual([])
    expect(merged(removed, knownThere, milk, knownHere)).toEqual([])
  })

  test('keeps an add that is concurrent with a remove', () => {
    const again = addToOrSet(milk, 'milk', named(2, 'n2'), vector(['n1', 1]))
    const removed = removeFromOrSet(milk, 'milk', vector(['n1', 1]))
    const left = merged(removed, vector(['n1', 2]), again, vector(['n1', 1], ['n2', 2]))
    expect(orSetElements(left)).toEqual(['milk'])
  })

  test('stores one dot for an element that is added repeatedly', () => {
    const again = addToOrSet(milk, 'milk', named(2), vector(['n1', 1]))
    expect(again).toEqual([{ element: 'milk', dot: named(2) }])
  })

  test('keeps a concurrent add when it applies a remove operation', () => {
    expect(removeFromOrSet(milk, 'milk', emptyVersionVector)).toEqual(milk)
  })
})

describe('a last-writer-wins map', () => {
  const put = (key: string, value: string | null, dot: Dot): LwwMapEntry => ({ key, value, dot })
  /** What a dot names is the same wherever it is met. */
  const fromItsDot = (dot: Dot): LwwMapEntry =>
    put(dot.count % 2 === 0 ? 'tea' : 'milk', dot.count % 3 === 0 ? null : `${dot.count}`, dot)

  test('has a merge that is a semilattice join', () => {
    expectJoin(
      mergeLwwMaps,
      fc.array(dot, { maxLength: 4 }).map(dots => mergeLwwMaps([], dots.map(fromItsDot))),
    )
  })

  test('keeps a tombstone, so a delayed write cannot resurrect a key', () => {
    const [old, erased] = [put('tea', '2', named(1)), put('tea', null, named(2, 'n2'))]
    expect(lwwMapValues(mergeLwwMaps([erased], [old]))).toEqual(new Map())
    expect(mergeLwwMaps([erased], [old])).toEqual([erased])
  })

  test('drops a tombstone only once every replica has seen it', () => {
    const entries = [put('tea', null, named(2, 'n2')), put('milk', '1', named(3))]
    expect(collectLwwMapTombstones(entries, vector(['n1', 9], ['n2', 1]))).toEqual(entries)
    expect(collectLwwMapTombstones(entries, vector(['n2', 2]))).toEqual([entries[1]])
  })
})

/** In use a dot names one thing. */
function unique<T extends { readonly dot: Dot }>(items: readonly T[]): readonly T[] {
  return [...new Map(items.map(item => [`${item.dot.count} ${item.dot.actor}`, item])).values()]
}
