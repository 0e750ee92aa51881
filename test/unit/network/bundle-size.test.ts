// Size of the network stack that a browser downloads first.

// @module-tag ci

import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { build, type Rolldown } from 'vite'
import { expect, it } from 'vitest'
import { trimLibp2pPlugin } from '../../../src/tooling/trim-libp2p-plugin.ts'

const root = join(import.meta.dirname, '../../..')
/** A regression guard with about 10 kB of headroom. Raise it when the growth is intended. */
const firstLoadBytesMax = 160_000

it('joinRoom and its static imports are smaller than 160 kB gzipped', { timeout: 60_000 }, async () => {
  const bytes = await firstLoadBytesOf('src/services/join-room.ts')
  const libp2pBytes = await firstLoadBytesOf('src/network/transport/libp2p/internals/without-peer-store.ts')
  console.log(
    `first load: ${bytes} bytes, of which a libp2p node without any transport or service takes ${libp2pBytes}`,
  )
  expect(bytes).toBeGreaterThan(libp2pBytes) // otherwise it is not the network stack
  expect(bytes).toBeLessThan(firstLoadBytesMax)
})

async function firstLoadBytesOf(entry: string): Promise<number> {
  const built = (await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [trimLibp2pPlugin], // as in the package and the pages
    build: {
      write: false,
      modulePreload: false,
      rolldownOptions: { input: join(root, entry), preserveEntrySignatures: 'strict' },
    },
  })) as Rolldown.RolldownOutput
  const chunks = built.output.filter(part => part.type === 'chunk')
  return loadedAtOnce(chunks).reduce((sum, { code }) => sum + gzipSync(code).length, 0)
}

/** The entry chunk and its static imports, without the chunks that are loaded on demand. */
function loadedAtOnce(chunks: readonly Rolldown.OutputChunk[]): Rolldown.OutputChunk[] {
  const first = new Set(chunks.filter(({ isEntry }) => isEntry))
  for (const { imports } of first)
    for (const fileName of imports) first.add(chunks.find(chunk => chunk.fileName === fileName)!)
  return [...first]
}
