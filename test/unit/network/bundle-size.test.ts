// Size of the network stack that a browser downloads first.

// @module-tag ci

import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { build, type Rolldown } from 'vite'
import { expect, it } from 'vitest'
import { trimLibp2pPlugin } from '../../../src/tooling/trim-libp2p-plugin.ts'

const root = join(import.meta.dirname, '../../..')
/** A regression guard with about 50% headroom. It catches a large dependency pulled in by accident. */
const firstLoadBytesMax = 200_000

it('joinRoom and its static imports are smaller than 200 kB gzipped', { timeout: 60_000 }, async () => {
  const built = (await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [trimLibp2pPlugin], // as in the package and the pages
    build: {
      write: false,
      modulePreload: false,
      rolldownOptions: { input: join(root, 'src/services/join-room.ts'), preserveEntrySignatures: 'strict' },
    },
  })) as Rolldown.RolldownOutput
  const chunks = built.output.filter(part => part.type === 'chunk')
  const first = loadedAtOnce(chunks)
  const bytes = first.reduce((sum, { code }) => sum + gzipSync(code).length, 0)
  console.log(`first load: ${bytes} bytes in ${first.length} of ${chunks.length} chunks`)
  expect(bytes).toBeGreaterThan(50_000) // otherwise it is not the network stack
  expect(bytes).toBeLessThan(firstLoadBytesMax)
})

/** The entry chunk and its static imports, without the chunks that are loaded on demand. */
function loadedAtOnce(chunks: readonly Rolldown.OutputChunk[]): Rolldown.OutputChunk[] {
  const first = new Set(chunks.filter(({ isEntry }) => isEntry))
  for (const { imports } of first)
    for (const fileName of imports) first.add(chunks.find(chunk => chunk.fileName === fileName)!)
  return [...first]
}
