// Checks that nodes that received the same updates agree. The tests use generated versions, and nodes that receive
// updates in different orders.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import type { GossipUpdate, UpdateVersion } from '../../../../src/protocols/gossip/schemas.ts'
import { compareVersions, isNewer } from '../../../../src/protocols/gossip/update-version.ts'
import { ann, bob, cem, GossipNodeHarness, write } from './node-harness.ts'

const version: fc.Arbitrary<UpdateVersion> = fc.record({
  count: fc.nat({ max: 3 }),
  by: fc.constantFrom(ann, bob, cem, 'ñ' as PeerId, '🐝' as PeerId),
})
const update: fc.Arbitrary<GossipUpdate> = fc
  .tuple(fc.constantFrom('exam', 'lunch', 'weather'), version)
  .map(([key, { count, by }]) => write(key, count, by))
const updates = fc.array(update, { maxLength: 8 })

describe('the order of versions', () => {
  test('is total', () => {
    fc.assert(
      fc.property(version, version, (left, right) => {
        const isSame = left.count === right.count && left.by === right.by
        expect([isNewer(left, right), isNewer(right, left), isSame].filter(Boolean)).toHaveLength(1)
        expect(Math.sign(compareVersions(left, right))).toBe(0 - Math.sign(compareVersions(right, left)))
      }),
    )
  })

  test('is transitive', () => {
    fc.assert(
      fc.property(version, version, version, (a, b, c) => {
        fc.pre(isNewer(a, b) && isNewer(b, c))
        expect(isNewer(a, c)).toBe(true)
      }),
    )
  })

  test('sorts a missing version first', () => {
    fc.assert(
      fc.property(version, version => {
        expect(isNewer(version, undefined)).toBe(true)
      }),
    )
  })
})

describe('merging received updates', () => {
  test('is commutative: the order of receipt does not matter', () => {
    fc.assert(
      fc.property(updates, updates, (left, right) => {
        expect(nodeAfter(left, right).updates).toEqual(nodeAfter(right, left).updates)
      }),
    )
  })

  test('is associative: another node may merge some of them first', () => {
    fc.assert(
      fc.property(updates, updates, updates, (a, b, c) => {
        expect(nodeAfter(nodeAfter(a, b).updates, c).updates).toEqual(nodeAfter(a, nodeAfter(b, c).updates).updates)
      }),
    )
  })

  test('is idempotent: receiving them again changes and saves nothing', () => {
    fc.assert(
      fc.property(updates, received => {
        const node = nodeAfter(received)
        const before = node.updates
        node.receive({ type: 'repair', updates: received })
        expect(node.updates).toEqual(before)
        expect(node.effects).toEqual([])
      }),
    )
  })

  test('has the same result for rumors and anti-entropy', () => {
    fc.assert(
      fc.property(updates, received => {
        const node = new GossipNodeHarness()
        node.receive({ type: 'rumors', updates: received })
        expect(node.updates).toEqual(nodeAfter(received).updates)
      }),
    )
  })
})

function nodeAfter(...parts: readonly (readonly GossipUpdate[])[]): GossipNodeHarness {
  const node = new GossipNodeHarness()
  for (const updates of parts) node.receive({ type: 'repair', updates })
  return node
}
