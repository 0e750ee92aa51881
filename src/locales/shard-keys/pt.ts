// Brazilian Portuguese texts of <swarm-shard-keys>.

import type { ShardKeyTexts } from './texts.ts'

export const pt: ShardKeyTexts = {
  title: 'Como a loja deve dividir seus pedidos?',
  introduction:
    'Cada caixa é um de quatro shards. O ideal é que todos dividam os pedidos novos, e que uma pergunta precise de apenas um.',
  keys: { customer: 'Por cliente', date: 'Por data', product: 'Por produto' },
  writes: 'Para onde vão os pedidos de hoje?',
  balanced: 'bem distribuídos',
  hotShard: percent => `um recebe ${percent} %`,
  queries: { customer: '“O que a Ana pediu?”', date: '“O que foi pedido ontem?”', product: '“Quem comprou o bule?”' },
  asksOne: 'consulta um',
  asksAll: 'consulta todos',
  bestsellerShare: 'Quanto o bule está vendendo hoje?',
  result: (bestseller, busiest) =>
    `${bestseller} % dos pedidos de hoje são do bule. Por produto, o shard mais ocupado recebe ${busiest} %.`,
}
