// Pages and elements must look alike, so they share design tokens and no style sheet hard-codes a size.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8')
const tokens = read('src/diagrams/tokens.ts')

test('pages and elements share the same design tokens', () => {
  const [root] = read('demo/shared/pages.css').match(/^:root \{[^}]*/m)!
  const declared = [...root.matchAll(/^ {2}--([\w-]+): (.*);$/gm)]
  expect(declared.length).toBeGreaterThan(20)
  for (const [, name, value] of declared) {
    const token = tokens.match(new RegExp(`--${name}: (.*);`))?.[1]
    expect(token, name).toContain(value)
  }
})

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
