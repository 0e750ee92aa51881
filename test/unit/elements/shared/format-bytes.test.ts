// Sizes of files as people read them.

import { expect, it } from 'vitest'
import { formatBytes } from '../../../../src/elements/shared/format-bytes.ts'

it.each([
  [0, '0 byte'],
  [999, '999 byte'],
  [1_500_000, '1.5 MB'],
  [4_294_967_296, '4.29 GB'],
])('%i bytes are shown as %s', (bytes, text) => {
  expect(formatBytes(bytes, 'en')).toBe(text)
})

it('uses the separators of the language', () => {
  expect(formatBytes(1_500_000, 'es')).toBe('1,5 MB')
})
