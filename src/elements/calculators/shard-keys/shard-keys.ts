// Models a shop's orders on four shards: where each shard key sends new orders, and which shards a query touches.

import { positionOf } from '../../../algorithms/hash-ring.ts'

export const shardKeys = ['customer', 'date', 'product'] as const
export type ShardKey = (typeof shardKeys)[number]

/** `date` is a zero-based day within the last four weeks. */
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

/** There is one query per field, which finds all orders with that value. */
export const queriedValues: ShopOrder = { customer: 'Ana', date: today - 1, product: bestseller }

export const ordersOfToday = (bestsellerPercent: number): readonly ShopOrder[] =>
  Array.from({ length: ordersPerDay }, (_, index) => ({
    customer: `customer ${index}`,
    date: today,
    product: 100 * index < bestsellerPercent * ordersPerDay ? bestseller : `product ${index % otherProductCount}`,
  }))

/** Dates are range-partitioned, one week per shard. Customers and products are hash-partitioned. */
export const shardOf = (order: ShopOrder, key: ShardKey): number =>
  key === 'date' ? Math.floor(order.date / daysPerShard) : positionOf(order[key]) % shards.length

/** Each shard's share of the orders, from 0 to 1. */
export function writeShares(orders: readonly ShopOrder[], key: ShardKey): readonly number[] {
  const owners = orders.map(order => shardOf(order, key))
  return shards.map(shard => owners.filter(owner => owner === shard).length / orders.length)
}

/**
 * Whether the query touches each shard. A query that does not filter on the shard key goes to all of them
 * (scatter-gather).
 */
export const askedShards = (queriedField: ShardKey, key: ShardKey): readonly boolean[] =>
  shards.map(shard => queriedField !== key || shard === shardOf(queriedValues, key))
