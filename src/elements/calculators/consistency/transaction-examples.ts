// The smallest histories that separate serializable from linearizable: one for each region of the diagram.

import type { Region, Transaction } from './transaction-order.ts'

type Values = Transaction['values']
const write = (client: string, values: Values, start: number, end: number): Transaction => ({
  client,
  type: 'write',
  values,
  start,
  end,
})
const read = (client: string, values: Values, start: number, end: number): Transaction => ({
  client,
  type: 'read',
  values,
  start,
  end,
})

export const transactionExamples: Readonly<Record<Region, readonly Transaction[]>> = {
  linearizable: [write('Ana', { x: 1, y: 1 }, 2, 12), read('Ben', { x: 1, y: 0 }, 7, 17)],
  neither: [write('Ana', { x: 1, y: 1 }, 1, 11), read('Ben', { x: 1, y: 0 }, 13, 23)],
  serializable: [write('Ana', { x: 1 }, 2, 9), read('Ben', { x: 0 }, 13, 20)],
  both: [write('Ana', { x: 1 }, 2, 8), write('Ben', { y: 1 }, 11, 17), read('Cleo', { x: 0, y: 1 }, 4, 22)],
  strictlySerializable: [write('Ana', { x: 1, y: 1 }, 1, 11), read('Ben', { x: 1, y: 1 }, 13, 23)],
}
