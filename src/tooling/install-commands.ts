// While package.json says `"private": true`, the docs and the UI show commands that never ask the registry for `tabswarm`,
// because anyone could publish under that name. This module converts them to their usual form.

import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

const root = join(import.meta.dirname, '../..')

const tarball = String.raw`~/tabswarm-[\w.-]+\.tgz`
const replacements: readonly (readonly [RegExp, string])[] = [
  [/^<!-- unpublished -->\n[\s\S]*?^<!-- \/unpublished -->\n\n?/gm, ''],
  [new RegExp(`npx (--offline|--package ${tarball}) tabswarm`, 'g'), 'npx tabswarm'],
  [new RegExp(`cp ${tarball} \\.`, 'g'), 'npm pack tabswarm'],
  [new RegExp(tarball, 'g'), 'tabswarm'],
]

export const withPublishedCommands = (text: string): string =>
  replacements.reduce((result, [pattern, replacement]) => result.replace(pattern, replacement), text)

/** The text of every file that can show a command to a user, by path. */
export function readUserFacingFiles(): ReadonlyMap<string, string> {
  const paths = execFileSync('git', ['ls-files', 'README.md', 'index.html', 'demo', 'src'], {
    cwd: root,
    encoding: 'utf8',
  })
    .split('\n')
    .filter(path => /\.(html|md|po|ts)$/.test(path) && !path.startsWith('src/tooling/'))
  return new Map(paths.map(path => [path, readFileSync(join(root, path), 'utf8')]))
}
