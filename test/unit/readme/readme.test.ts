// Checks that README snippets match their source files, and that every link and import resolves.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'

const root = join(import.meta.dirname, '../../..')
const moduleReadmes = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
  .filter(path => path.endsWith('README.md'))
  .map(path => `src/${path}`)
const readmes = ['README.md', 'CONTRIBUTING.md', 'test/bench/README.md', ...moduleReadmes]
/** The snippets of other READMEs are examples of their own. */
const quotesCode = /^src\/(algorithms|engine\/(core|faults|trace|host|simulator)|lab|protocols)\//

test('there are READMEs', () => {
  expect(readmes).toEqual(expect.arrayContaining(['src/engine/core/README.md', 'src/engine/checkers/README.md']))
})

test.each(readmes)('the links and imports in %s lead to files', path => {
  const text = readFileSync(join(root, path), 'utf8')
  const imports = [...text.matchAll(/from '(?:\.\.\/)+(src\/[^']+)'/g)].map(([, imported]) => join(root, imported!))
  const links = linksIn(text).map(link => join(root, dirname(path), link))
  for (const file of [...imports, ...links]) expect(existsSync(file), file).toBe(true)
})

describe.each(readmes.filter(path => quotesCode.test(path)))('%s', path => {
  const text = readFileSync(join(root, path), 'utf8')
  const folder = join(root, dirname(path))

  test('has snippets that match their source files', () => {
    for (const { code, from } of snippetsOf(text)) {
      expect(from, code).toBeDefined()
      const isShown = squeezed(readFileSync(join(folder, from!), 'utf8')).includes(squeezed(code))
      expect(isShown, `${from} has this: ${code}`).toBe(true)
    }
  })
})

test('detects a snippet that differs by one word', () => {
  const [snippet] = snippetsOf('From [a.ts](a.ts):\n\n```ts\nconst a = 1\n```\n')
  expect(snippet).toEqual({ code: 'const a = 1', from: 'a.ts' })
  expect(squeezed('  const a =\n  2')).not.toContain(squeezed(snippet!.code))
})

interface Snippet {
  readonly code: string
  readonly from: string | undefined
}

function snippetsOf(text: string): Snippet[] {
  return [...text.matchAll(/```ts\n([\s\S]*?)\n```/g)].map(({ 1: code, index }) => ({
    code: code!,
    from: linksIn(text.slice(0, index)).findLast(link => link.endsWith('.ts')),
  }))
}

function linksIn(text: string): string[] {
  return [...text.matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(({ 1: link }) => link!)
}

const squeezed = (code: string): string => code.replaceAll(/\s+/g, ' ').trim()
