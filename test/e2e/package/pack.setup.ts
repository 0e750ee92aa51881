// Builds the release's files once for all package tests.

import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { environment } from './project.ts'

declare module 'vitest' {
  interface ProvidedContext {
    /** The release's other files are in the same folder. */
    readonly tarball: string
  }
}

export default function pack(project: TestProject): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'tabswarm-package-'))
  execFileSync('npm', ['run', '--silent', 'release', folder], {
    cwd: project.config.root,
    env: environment,
    stdio: 'inherit',
  })
  project.provide('tarball', join(folder, readdirSync(folder).find(name => name.endsWith('.tgz'))!))
  return () => rmSync(folder, { recursive: true })
}
