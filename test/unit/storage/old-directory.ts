// Restores an always-on peer's directory as the last release before `src/storage` left it. Never regenerate the fixture.

import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import directory from './fixtures/first-directory.json' with { type: 'json' }

export const oldPeer = directory.expected

export function restoreOldDirectory(path: string): string {
  for (const [name, hex] of Object.entries(directory.files)) {
    mkdirSync(dirname(join(path, name)), { recursive: true })
    writeFileSync(join(path, name), Buffer.from(hex, 'hex'))
  }
  return path
}
