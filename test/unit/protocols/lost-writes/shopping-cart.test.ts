// Checks that the merge of each representation is a join. The tests use replicas with random edits and merges, and
// cases in which the three representations differ.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { lamportClockOf } from '../../../../src/algorithms/crdt/version-vector.ts'
import { conflictResolutions } from '../../../../src/protocols/lost-writes/protocol.ts'
import {
  applyCartEdit,
  type CartEdit,
  type CartState,
  emptyCartState,
  mergeCartStates,
  visibleCarts,
} from '../../../../src/protocols/lost-writes/shopping-cart.ts'

type Act =
  | { readonly type: 'edit'; readonly at: number; readonly edit: CartEdit; readonly atMs: number }
  | { readonly type: 'meet'; readonly at: number; readonly from: number }

const at = fc.nat({ max: 2 })
const acts: fc.Arbitrary<readonly Act[]> = fc.array(
  fc.oneof(
    fc.record({
      type: fc.constant('edit' as const),
      at,
      edit: fc.record({
        type: fc.constantFrom('add' as const, 'remove' as const),
        item: fc.constantFrom('tea', 'milk'),
      }),
      atMs: fc.nat({ max: 3 }),
    }),
    fc.record({ type: fc.constant('meet' as const), at, from: at }),
  ),
  { maxLength: 25 },
)

describe.each(conflictResolutions)('a cart with the representation %s', kind => {
  test('has an idempotent, commutative and associative merge on reachable states', () => {
    fc.assert(
      fc.property(acts, acts => {
        const [a, b, c] = lived(kind, acts) as [CartState, CartState, CartState]
        expect(mergeCartStates(a, a)).toEqual(a)
        expect(mergeCartStates(a, b)).toEqual(mergeCartStates(b, a))
        expect(mergeCartStates(mergeCartStates(a, b), c)).toEqual(mergeCartStates(a, mergeCartStates(b, c)))
      }),
      { numRuns: 400 },
    )
  })

  test('ignores a cart with another representation', () => {
    const mine = put(emptyCartState(kind), 'n1', 'tea')
    for (const other of conflictResolutions.filter(other => other !== kind)) {
      expect(mergeCartStates(mine, put(emptyCartState(other), 'n2', 'milk'))).toBe(mine)
    }
  })

  test('initially reads as one empty cart', () => {
    expect(visibleCarts(emptyCartState(kind))).toEqual([[]])
  })
})

describe('two concurrent additions', () => {
  const meeting = (kind: CartState['cart']['type']): CartState =>
    mergeCartStates(put(emptyCartState(kind), 'n1', 'tea', 1), put(emptyCartState(kind), 'n2', 'milk', 2))

  test('result in one of the items, in siblings, or in both items', () => {
    expect(conflictResolutions.map(kind => visibleCarts(meeting(kind)))).toEqual([
      [['milk']],
      [['tea'], ['milk']],
      [['milk', 'tea']],
    ])
  })

  test('become siblings that the next edit merges into their union', () => {
    expect(visibleCarts(put(meeting('siblings'), 'n3', 'eggs'))).toEqual([['eggs', 'milk', 'tea']])
  })
})

/** The states of three replicas after these edits and merges. */
function lived(kind: CartState['cart']['type'], acts: readonly Act[]): readonly CartState[] {
  const stores = [0, 1, 2].map(() => emptyCartState(kind))
  for (const act of acts) {
    const store = stores[act.at]!
    stores[act.at] =
      act.type === 'meet'
        ? mergeCartStates(store, stores[act.from]!)
        : applyCartEdit(
            store,
            act.edit,
            { actor: `n${act.at}`, count: lamportClockOf(store.causalContext) + 1 },
            act.atMs,
          )
  }
  return stores
}

const put = (store: CartState, actor: string, item: string, atMs = 0): CartState =>
  applyCartEdit(store, { type: 'add', item }, { actor, count: lamportClockOf(store.causalContext) + 1 }, atMs)
