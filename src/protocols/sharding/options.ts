// The options of the sharded store.

import { enumOf, intBetween, protocolOptions } from '../../protocol.ts'
import { partitionings } from './partitioning.ts'
import { keysMax } from './schemas.ts'
import { layouts } from './tables.ts'

export const options = protocolOptions({
  partitioning: [enumOf(...partitionings), 'ring'],
  /** How the rows of two tables are placed, or `keyValue` if keys have no structure. */
  layout: [enumOf(...layouts), 'keyValue'],
  /** The number of ring positions per server. */
  virtualNodes: [intBetween(1, 64), 12],
  /** The most keys that a server can store. */
  capacity: [intBetween(1, keysMax), keysMax],
  copies: [intBetween(1, 8), 1],
  /** The size of each server's LRU cache of keys from other shards. */
  cachedMax: [intBetween(0, 20), 0],
  timeoutMs: [intBetween(1, 60_000), 200],
})
export type ShardingOptions = typeof options.defaultOptions

export const hasTables = ({ layout }: ShardingOptions): boolean => layout !== 'keyValue'
