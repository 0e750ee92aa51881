// Checks that one declaration gives the defaults, the schemas and the type of a protocol's options.

import { expect, expectTypeOf, test } from 'vitest'
import { protocolOptions } from '../../../../src/engine/core/protocol-options.ts'
import { enumOf, uint } from '../../../../src/engine/core/schema.ts'

test('an option declares its default, schema and type', () => {
  const { defaultOptions, optionSchemas } = protocolOptions({
    retries: [uint, 3],
    order: [enumOf('fifo', 'lifo'), 'fifo'],
  })
  expect(defaultOptions).toEqual({ retries: 3, order: 'fifo' })
  expect(() => optionSchemas.order.check('none', 'order')).toThrow('order: expected fifo or lifo')
  expectTypeOf(defaultOptions).toEqualTypeOf<{ readonly retries: number; readonly order: 'fifo' | 'lifo' }>()
})
