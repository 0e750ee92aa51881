// Checks that a drawing has exactly one digit per pixel, even if it comes from another node.

import { expect, test } from 'vitest'
import { decode, encode } from '../../../../src/engine/core/codec.ts'
import { textOf } from '../../../../src/engine/core/schema.ts'
import { bitmapOf } from '../../../../src/protocols/all-reduce/bitmap-schema.ts'

const pixels = bitmapOf(2, 2)

test('a drawing survives encoding', () => {
  expect(decode(pixels, encode(pixels, '0110'), 'drawing')).toBe('0110')
})

test.each(['011', '01100', '01x0', ''])('rejects %j as a four-pixel drawing', value => {
  expect(() => pixels.check(value, 'drawing')).toThrow('drawing: expected')
  expect(() => decode(pixels, encode(textOf(5), value), 'drawing')).toThrow('drawing')
})
