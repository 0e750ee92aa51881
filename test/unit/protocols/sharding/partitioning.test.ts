// Partitioning: how many photos move if a member joins, and how evenly they are divided.

import { expect, test } from 'vitest'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { partitionerOf, partitionings } from '../../../../src/protocols/sharding/partitioning.ts'
import { jumpHashes, ketamaRing, maglevTables, redisSlots } from '../../../conformance/partitionings.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'

const keys = Array.from({ length: 2_000 }, (_, index) => `photo ${index}`)
const members = Array.from({ length: 10 }, (_, index) => `n${index + 1}`) as PeerId[]

test.each(['ring', 'slots'] as const)(
  'with %s, an eleventh member gets a fair share and no other keys move',
  partitioning => {
    const ownersOf = partitionerOf({ partitioning, virtualNodes: 64, copies: 1 })
    const more = [...members, 'n11' as PeerId]
    const owners = keys.map(key => [ownersOf(key, members)[0], ownersOf(key, more)[0]] as const)
    const moved = owners.filter(([before, after]) => before !== after)
    expect(new Set(moved.map(([, after]) => after))).toEqual(new Set(['n11']))
    expect(moved.length).toBeGreaterThan(keys.length / 22)
    expect(moved.length).toBeLessThan(keys.length / 5.5)
  },
)

test.each(partitionings)('with %s, replicas are on distinct members', partitioning => {
  const ownersOf = partitionerOf({ partitioning, virtualNodes: 12, copies: 3 })
  for (const key of keys.slice(0, 100)) expect(new Set(ownersOf(key, members)).size).toBe(3)
  expect(ownersOf('Mia', members.slice(0, 2))).toHaveLength(2)
})

testGroundTruth('the ring of Ketama', ketamaRing)
testGroundTruth('the slots of Redis Cluster', redisSlots)
testGroundTruth('jump consistent hash, and the balance of a ring', jumpHashes)
testGroundTruth('the table of Maglev', maglevTables)
