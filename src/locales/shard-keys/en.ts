// English texts of <swarm-shard-keys>.

import type { ShardKeyTexts } from './texts.ts'

export const en: ShardKeyTexts = {
  title: 'How should the shop divide its orders?',
  introduction:
    'Each box is one of four shards. Ideally all share the new orders, and a question needs only one of them.',
  keys: { customer: 'By customer', date: 'By date', product: 'By product' },
  writes: 'Where do today’s orders go?',
  balanced: 'evenly spread',
  hotShard: percent => `one gets ${percent} %`,
  queries: {
    customer: '“What has Ana ordered?”',
    date: '“What was ordered yesterday?”',
    product: '“Who has bought the teapot?”',
  },
  asksOne: 'asks one',
  asksAll: 'asks all',
  bestsellerShare: 'How popular is the teapot today?',
  result: (bestseller, busiest) =>
    `${bestseller} % of today’s orders are for the teapot. By product, the busiest shard gets ${busiest} %.`,
}
