// The orders of a small shop on four shards: where each shard key puts new orders, and which shards a query must ask.

import { positionOf } from '../../algorithms/hash-ring.ts'

export const shardKeys = ['customer', 'date', 'product'] as const
export type ShardKey = (typeof shardKeys)[number]

/** The date is a day of the last four weeks, from 0. */
export interface ShopOrder {
  readonly customer: string
  readonly date: number
  readonly product: string
}

const shards = [0, 1, 2, 3]
const daysPerShard = 7
const today = shards.length * daysPerShard - 1
const bestseller = 'teapot'
const otherProductCount = 200
const ordersPerDay = 1_000

/** One query for each field: it finds all orders with this value. */
export const queriedValues: ShopOrder = { customer: 'Ana', date: today - 1, product: bestseller }

export const ordersOfToday = (bestsellerPercent: number): readonly ShopOrder[] =>
  Array.from({ length: ordersPerDay }, (_, index) => ({
    customer: `customer ${index}`,
    date: today,
    product: 100 * index < bestsellerPercent * ordersPerDay ? bestseller : `product ${index % otherProductCount}`,
  }))

/** Dates are partitioned by range, a week on each shard, and names by hash. */
export const shardOf = (order: ShopOrder, key: ShardKey): number =>
  key === 'date' ? Math.floor(order.date / daysPerShard) : positionOf(order[key]) % shards.length

/** For each shard, its share of the orders, from 0 to 1. */
export function writeShares(orders: readonly ShopOrder[], key: ShardKey): readonly number[] {
  const owners = orders.map(order => shardOf(order, key))
  return shards.map(shard => owners.filter(owner => owner === shard).length / orders.length)
}

/** For each shard, whether it is asked. A query that does not name the shard key goes to all (scatter-gather). */
export const askedShards = (queriedField: ShardKey, key: ShardKey): readonly boolean[] =>
  shards.map(shard => queriedField !== key || shard === shardOf(queriedValues, key))
