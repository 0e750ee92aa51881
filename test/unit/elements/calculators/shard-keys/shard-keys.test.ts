// Shards one day's orders by each key, and checks that what <swarm-shard-keys> shows follows from their placement.

import { expect, test } from 'vitest'
import {
  askedShards,
  ordersOfToday,
  queriedValues,
  shardKeys,
  shardOf,
  writeShares,
} from '../../../../../src/elements/calculators/shard-keys/shard-keys.ts'

test('writes are balanced by customer, never by date, and by product only without a bestseller', () => {
  const busiestShares = (percent: number) => shardKeys.map(key => Math.max(...writeShares(ordersOfToday(percent), key)))
  const near = (share: number) => expect.closeTo(share, 1)
  expect(busiestShares(0)).toEqual([near(1 / 4), 1, near(1 / 4)])
  expect(busiestShares(50)).toEqual([near(1 / 4), 1, near(1 / 2 + 1 / 8)])
})

test('a query contacts exactly the shards that could hold a matching order', () => {
  const orders = ordersOfToday(0).map((order, index) => ({ ...order, date: index % 28 }))
  for (const field of shardKeys)
    for (const key of shardKeys) {
      const owners = orders.map(order => shardOf({ ...order, [field]: queriedValues[field] }, key))
      expect(askedShards(field, key), `${field} by ${key}`).toEqual([0, 1, 2, 3].map(shard => owners.includes(shard)))
    }
})
