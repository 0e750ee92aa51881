// Spanish texts of <swarm-shard-keys>.

import type { ShardKeyTexts } from './texts.ts'

export const es: ShardKeyTexts = {
  title: '¿Cómo debe repartir la tienda sus pedidos?',
  introduction:
    'Cada casilla es uno de cuatro shards. Lo ideal es que todos compartan los pedidos nuevos, y que una pregunta necesite solo uno.',
  keys: { customer: 'Por cliente', date: 'Por fecha', product: 'Por producto' },
  writes: '¿Adónde van los pedidos de hoy?',
  balanced: 'bien repartidos',
  hotShard: percent => `uno recibe el ${percent} %`,
  queries: {
    customer: '«¿Qué ha pedido Ana?»',
    date: '«¿Qué se pidió ayer?»',
    product: '«¿Quién ha comprado la tetera?»',
  },
  asksOne: 'consulta a uno',
  asksAll: 'consulta a todos',
  bestsellerShare: '¿Cuánto se vende hoy la tetera?',
  result: (bestseller, busiest) =>
    `El ${bestseller} % de los pedidos de hoy es de la tetera. Por producto, el shard más ocupado recibe el ${busiest} %.`,
}
