// `npm run mark-published`: removes `private` from package.json, and switches the docs and the UI to the registry's package.
// The files are rewritten in place, because readers also see the Markdown on a code host and in the package.

import { execSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { readUserFacingFiles, withPublishedCommands } from './install-commands.ts'

execSync('npm pkg delete private')
for (const [path, text] of readUserFacingFiles()) {
  const published = withPublishedCommands(text)
  if (published === text) continue
  writeFileSync(path, published)
  console.log(`Updated ${path}`)
}
