// No test may fall between the tiers or the shards.

import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { temporaryFolder } from '../unit/cli/run-command.ts'
import { selectSteps } from './steps.ts'
import { filesOutsideTier, tiers } from './tiers.ts'

const files = temporaryFolder()

test('excludes a tagged file only from the earlier tiers', () => {
  mkdirSync(files.path('test'))
  const directive = ['@module', 'tag'].join('-') // Written out, it would tag this file.
  files.write('test/a.test.ts', '')
  files.write('test/b.test.ts', `// ${directive} ci\n`)
  files.write('test/c.spec.ts', `// ${directive} full\n`)
  expect(tiers.map(tier => filesOutsideTier(tier, files.path('.')).sort())).toEqual([
    ['test/b.test.ts', 'test/c.spec.ts'],
    ['test/c.spec.ts'],
    [],
  ])
})

test('the full tier runs every Vitest and Playwright project', () => {
  const configs = ['vitest', 'playwright'].map(runner => readFileSync(`${runner}.config.ts`, 'utf8'))
  const projects = configs.flatMap(text => text.split('projects: [')[1]!.match(/(?<=name: ')[\w-]+/g) ?? [])
  const selected = selectSteps('full', []).flatMap(({ args }) => args.match(/(?<=--project=)\S+/g) ?? [])
  expect(selected.sort()).toEqual(projects.sort())
})

test('every test file is in a folder that its runner searches', () => {
  const strays = ['src', 'demo', 'test']
    .flatMap(root => readdirSync(root, { recursive: true }).map(path => `${root}/${path}`.replaceAll('\\', '/')))
    .filter(path => /\.(check|spec|test)\.ts$/.test(path) && !/node_modules|-templates?\//.test(path))
    .filter(path => !/^test\/(.*\.test|e2e\/.*\.spec|e2e\/package\/[^/]*\.check)\.ts$/.test(path))
  expect(strays).toEqual([])
})

test('the shards together run every step exactly once', () => {
  const shards = ['1/3', '2/3', '3/3']
  const expected = selectSteps('full', []).flatMap(({ args, isLarge }) =>
    isLarge ? shards.map(shard => `${args} --shard=${shard}`) : args,
  )
  const actual = shards.flatMap(shard => selectSteps('full', [], shard)).map(({ args }) => args)
  expect(actual.sort()).toEqual(expected.sort())
})

test('rejects an invalid shard, and a step that is not in the tier', () => {
  for (const shard of ['0/3', '4/3', '2']) expect(() => selectSteps('full', [], shard)).toThrow('Expected a shard')
  expect(() => selectSteps('quick', ['package'])).toThrow('The steps are lint')
})
