// Architecture tests: each rule is applied to this checkout, and to small examples that break it or keep it.

import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import ts from 'typescript'
import { describe, expect, test } from 'vitest'
import { tidyRuleExamples } from './examples.ts'
import { moduleOf } from './import-boundaries.ts'
import { importCycles } from './import-cycles.ts'
import { requiredProtocolFiles, uniformProtocolFolders } from './protocol-folders.ts'
import { readSourceTree, type SourceFile } from './source-tree.ts'

const root = join(import.meta.dirname, '../../..')
const tree = readSourceTree(root)

describe('this checkout', () => {
  test('is not empty', () => {
    expect(tree.map(({ path }) => path)).toContain('src/engine/core/assert.ts')
  })

  for (const { rule } of tidyRuleExamples) {
    test(rule.sentence, () => {
      expect(rule.violations(tree)).toEqual([])
    })
  }

  test('has no runtime import cycles', () => {
    expect(importCycles(tree)).toEqual([])
  })

  test('pure modules are compiled without platform types', () => {
    const path = join(root, 'test/support/pure.tsconfig.json')
    const { fileNames } = ts.parseJsonConfigFileContent(
      ts.readConfigFile(path, ts.sys.readFile).config,
      ts.sys,
      dirname(path),
    )
    const unchecked = tree.filter(
      ({ path }) => path.endsWith('.ts') && moduleOf(path)?.isPure && !fileNames.includes(join(root, path)),
    )
    // A lab that lazily loads a view would pull in the DOM types through Lit.
    expect(unchecked.filter(({ text }) => !text.includes("import('./view.ts')")).map(({ path }) => path)).toEqual([])
  })

  test('all type tests are compiled, except the one that needs a configuration without platform types', () => {
    const { include, exclude } = JSON.parse(readFileSync(join(root, 'tsconfig.json'), 'utf8'))
    expect(include).toContain('test')
    expect(exclude).toEqual([
      'test/bench', // `npm run types:bench` installs its libraries and checks it.
      'test/support/impure.types.ts',
      // These have their own configuration, test/support/solutions.tsconfig.json.
      'src/assignments/*/starter.ts',
      'test/unit/assignments/solutions',
    ])
  })
})

describe.each(tidyRuleExamples)('rule: $rule.sentence', ({ rule, breaks, keeps }) => {
  for (const [path, text, expectedError] of breaks) {
    test(`is violated by ${path}: ${firstLine(text)} (${expectedError})`, () => {
      expect(rule.violations([{ path, text }]).join('\n')).toContain(expectedError)
    })
  }

  for (const [path, text] of keeps) {
    test(`is satisfied by ${path}: ${firstLine(text)}`, () => {
      expect(rule.violations([{ path, text }])).toEqual([])
    })
  }
})

describe('a chain of imports from a.ts to c.ts', () => {
  const cyclesWith = (text: string): string[] =>
    importCycles([
      { path: 'src/a.ts', text: `import { b } from '../demo/b.ts'` },
      { path: 'demo/b.ts', text: `import { c } from '../src/c.ts'` },
      { path: 'src/c.ts', text },
    ])

  test.each([
    `import { a } from './a.ts'`,
    `import { type A } from './a.ts'`,
    `import './a.ts'`,
    `export { a } from './a.ts'`,
    `export * from './a.ts'`,
  ])('becomes a cycle with: %s', text => {
    expect(cyclesWith(text)).toEqual(['src/a.ts -> demo/b.ts -> src/c.ts -> src/a.ts'])
  })

  test.each([
    `import type { A } from './a.ts'`,
    `export type { A } from './a.ts'`,
    `const load = () => import('./a.ts')`,
    `import source from './a.ts?raw'`,
  ])('does not become a cycle with: %s', text => {
    expect(cyclesWith(text)).toEqual([])
  })
})

describe('a protocol folder', () => {
  test('may have a view, paper reproductions, and parts in subfolders', () => {
    const names = [
      ...requiredProtocolFiles,
      'view.ts',
      'paper-reproductions.ts',
      'properties/elections.ts',
      'server/log.ts',
    ]
    const folder: SourceFile[] = names.map(name => ({ path: `src/protocols/raft/${name}`, text: '' }))
    expect(uniformProtocolFolders.violations(folder)).toEqual([])
  })
})

function firstLine(text: string): string {
  return text.split('\n')[0]!
}
