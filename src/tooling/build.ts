// Builds what the npm package contains: `npm run build`, before `npm pack`. Output, all in `dist`:
//
//   library/     the modules that other projects import
//   server/      the relay
//   types/       their declarations
//   the rest     the command line, module by module, because it finds protocols by their folders
//
// Both bundles import the package's dependencies, and list everything else that they contain in `licenses.txt`.

import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'vite'
import { bundleLibrary, isDependency } from './bundle-library.ts'
import { bundleTypes } from './bundle-types.ts'
import { checkLibp2pInternals } from './check-libp2p-internals.ts'
import { fileNamesPlugin } from './file-names-plugin.ts'
import { licensePlugins } from './licenses-plugin.ts'

const root = join(import.meta.dirname, '../..')
const distFolder = join(root, 'dist')
/** For the compiler, such as `--noCheck` where the types were checked before. */
const compilerOptions = process.argv.slice(2)

/** libp2p is bundled, because it would otherwise be most of what an installation downloads. */
async function buildRelay(): Promise<void> {
  const licenses = licensePlugins('licenses.txt')
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [fileNamesPlugin, licenses.collect, licenses.emit],
    ssr: { noExternal: true, external: ['vite'] },
    build: {
      ssr: true,
      rolldownOptions: {
        // The command line imports the last two by their source paths, to check its options without loading libp2p.
        input: ['server', 'vite', 'limits', 'relay-key'].map(name => `src/server/${name}.ts`),
        external: isDependency,
      },
      outDir: join(distFolder, 'server'),
      emptyOutDir: true,
      minify: false,
      ssrEmitAssets: true,
    },
  })
}

checkLibp2pInternals(join(root, 'node_modules'))
rmSync(distFolder, { recursive: true, force: true })
execFileSync('npx', ['tsc', '-p', 'src/tooling/build.tsconfig.json', ...compilerOptions], {
  cwd: root,
  stdio: 'inherit',
})
await bundleLibrary(join(distFolder, 'library'))
await buildRelay()
// The command line imports the peer by its source path, but the peer is bundled with the library.
mkdirSync(join(distFolder, 'server/peer'))
writeFileSync(join(distFolder, 'server/peer/peer.js'), "export * from '../../library/peer.js'\n")
await bundleTypes(distFolder, compilerOptions)
