// Installs the libraries that the benchmarks compare Tabswarm with. They have their own package.json, so `npm ci` skips them.

import { execSync } from 'node:child_process'
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { progress } from './progress.ts'

const modifiedMs = (path: string): number =>
  statSync(join(import.meta.dirname, path), { throwIfNoEntry: false })?.mtimeMs ?? 0

export function installLibraries(): void {
  if (modifiedMs('node_modules/.package-lock.json') > modifiedMs('package-lock.json')) return
  progress('installing the libraries to compare with')
  execSync('npm run --silent setup', { cwd: import.meta.dirname, stdio: ['ignore', process.stderr, process.stderr] })
}
