// Bundles the modules that other projects import, for their bundlers and for Node. The code is not minified, so that stack
// traces stay readable.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rolldown } from 'rolldown'
import { viteImportGlobPlugin } from 'rolldown/experimental'
import { fileNamesPlugin } from './file-names-plugin.ts'
import { labCodePlugin } from './lab-code/plugin.ts'
import { labNames } from './lab-names.ts'
import { labSourcesPlugin } from './lab-sources-plugin.ts'
import { licensePlugins } from './licenses-plugin.ts'
import { localesPlugin } from './locales/plugin.ts'
import { trimLibp2pPlugin } from './trim-libp2p-plugin.ts'

const root = join(import.meta.dirname, '../..')
/** It imports the project's own libp2p, because stock services need the parts that are trimmed from ours. */
const libp2pEntry = 'src/network/app/libp2p/app-node.ts'

const { dependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))

/** A project installs these itself, so that it can deduplicate, audit and patch them. */
export const isDependency = (id: string): boolean =>
  [...Object.keys(dependencies), 'yjs'].some(name => id === name || id.startsWith(`${name}/`))

export async function bundleLibrary(folder: string): Promise<void> {
  const licenses = licensePlugins('licenses.txt')
  const protocols = labNames().map(name => [`protocols/${name}`, `src/protocols/${name}/lab.ts`] as const)
  const bundle = await rolldown({
    cwd: root,
    input: {
      index: 'src/index.ts',
      elements: 'src/elements/autoloader.ts',
      protocol: 'src/protocol.ts',
      algorithms: 'src/algorithms.ts',
      assignment: 'src/assignment.ts',
      // It runs in Node, but shares its chunks with `index`, so that its room works with everything exported there.
      peer: 'src/server/peer/peer.ts',
      libp2p: libp2pEntry,
      ...Object.fromEntries(protocols),
      // Beside the modules that start them, as their URLs say.
      'chunks/timer-worker': 'src/network/base/async/timer-worker.ts',
      'chunks/mining-worker': 'src/services/mining/mining-worker.ts',
    },
    platform: 'browser',
    external: (id, importer) =>
      id === 'libp2p' ? importer === join(root, libp2pEntry) : id.startsWith('node:') || isDependency(id),
    plugins: [
      viteImportGlobPlugin({ root }),
      localesPlugin(name => name !== 'site' && !name.startsWith('labs/assignment-')),
      labSourcesPlugin,
      labCodePlugin(),
      trimLibp2pPlugin,
      fileNamesPlugin,
      licenses.collect,
      licenses.emit,
    ],
    // The library comes without pages. Saying so removes a computed `new URL()`, which webpack and Rspack warn about.
    transform: { define: { 'process.env.NODE_ENV': '"production"', TABSWARM_SITE_ROOT: 'undefined' } },
  })
  await bundle.write({
    dir: folder,
    entryFileNames: '[name].js',
    chunkFileNames: 'chunks/[name]-[hash:7].js',
    // A project's Lit may use a version of lit-html whose `repeat` leaks nodes. Our own range for lit-html excludes those.
    paths: { 'lit/directives/repeat.js': 'lit-html/directives/repeat.js' },
  })
}
