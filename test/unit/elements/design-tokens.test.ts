// Pages and elements must look alike, so no style sheet hard-codes a size that a design token defines.

import { expect, test } from 'vitest'

const sheets = import.meta.glob<string>('../../../src/elements/**/*.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
})

test('elements use design tokens for font sizes, spacing and corner radii', () => {
  const literal =
    /(?<![\w-])(?:font-size|gap|padding[\w-]*|margin[\w-]*): (?!calc)[^;{}]*\drem|border-radius: [^;{}]*[1-9]px/g
  const found = Object.entries(sheets).flatMap(([path, text]) =>
    (text.match(/css`[\s\S]*?`/g) ?? []).flatMap(sheet => (sheet.match(literal) ?? []).map(one => `${path}: ${one}`)),
  )
  expect(found).toEqual([])
})
