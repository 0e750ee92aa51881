// Checks that the commands in the docs and the UI agree with whether the package is published.

import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readPackageManifest } from '../../../src/cli/package-manifest.ts'
import { readUserFacingFiles, withPublishedCommands } from '../../../src/tooling/install-commands.ts'

const { version, private: isUnpublished } = readPackageManifest()
const files = [...readUserFacingFiles()]
const tarball = `~/tabswarm-${version}.tgz`
const fetchesFromRegistry =
  /\bnpx (-y |--yes )?tabswarm\b|\b(npm|pnpm|yarn) (i|install|add|pack|exec)( [^\s`]+)* tabswarm(?![\w./-])/
const needsTarball = /~\/tabswarm|npx --offline|<!-- \/?unpublished|not on npm/

test.each([
  [`npm install ${tarball} vite`, 'npm install tabswarm vite'],
  [`npm install --global ${tarball}`, 'npm install --global tabswarm'],
  ['npx --offline tabswarm relay', 'npx tabswarm relay'],
  [`npx --package ${tarball} tabswarm new hello`, 'npx tabswarm new hello'],
  [`cp ${tarball} .`, 'npm pack tabswarm'],
])('after publication, "%s" becomes "%s"', (before, after) => {
  expect(withPublishedCommands(before)).toBe(after)
  expect(before).not.toMatch(fetchesFromRegistry)
  expect(after).toMatch(fetchesFromRegistry)
})

test('the published docs have no trace of the workaround', () => {
  const published = files.map(([path, text]) => [path, isUnpublished ? withPublishedCommands(text) : text] as const)
  expect(published.filter(([, text]) => needsTarball.test(text)).map(([path]) => path)).toEqual([])
})

if (isUnpublished)
  describe('while the package is unpublished', () => {
    test('no command fetches it from the registry', () => {
      const fetching = files.filter(([, text]) => fetchesFromRegistry.test(text))
      expect(fetching.map(([path]) => path)).toEqual([])
    })

    test('the commands name the tarball of the current version', () => {
      const named = files.flatMap(([, text]) => text.match(/tabswarm-\d[\w.-]*\.tgz/g) ?? [])
      expect(new Set(named)).toEqual(new Set([`tabswarm-${version}.tgz`]))
    })

    test('the command line runs in a clone as documented', { tags: ['ci'], timeout: 60_000 }, () => {
      const cwd = join(import.meta.dirname, '../../../demo')
      const help = execFileSync('npx', ['--offline', 'tabswarm', '--help'], { cwd, encoding: 'utf8' })
      expect(help).toContain('simulate')
    })
  })
