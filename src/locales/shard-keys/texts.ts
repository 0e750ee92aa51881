// Texts of <swarm-shard-keys>.

type ByField = Readonly<Record<'customer' | 'date' | 'product', string>>

export interface ShardKeyTexts {
  readonly title: string
  readonly introduction: string
  readonly keys: ByField
  readonly writes: string
  readonly balanced: string
  readonly hotShard: (percent: number) => string
  readonly queries: ByField
  readonly asksOne: string
  readonly asksAll: string
  readonly bestsellerShare: string
  readonly result: (bestsellerPercent: number, busiestPercent: number) => string
}
