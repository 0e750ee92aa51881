// Bundles the declarations of the entry modules, with what they refer to and nothing else: a project that imports them needs no
// types of the packages that we use inside.

import { execFileSync } from 'node:child_process'
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { rolldown } from 'rolldown'
import { dts } from 'rolldown-plugin-dts'
import { fileNamesPlugin } from './file-names-plugin.ts'
import { labNames } from './lab-names.ts'
import { elementTypes } from './manifest/element-types.ts'

export async function bundleTypes(distFolder: string, compilerOptions: readonly string[]): Promise<void> {
  const declarations = join(distFolder, 'declarations')
  const project = join(import.meta.dirname, 'types.tsconfig.json')
  execFileSync('npx', ['tsc', '-p', project, ...compilerOptions], { stdio: 'inherit' })
  writeFileSync(join(declarations, 'elements/index.d.ts'), elementTypes())
  const entries = {
    index: 'index',
    protocol: 'protocol',
    algorithms: 'algorithms',
    assignment: 'assignment',
    elements: 'elements/index',
    relay: 'server/server',
    peer: 'server/peer/peer',
    libp2p: 'network/app/libp2p/app-node',
    vite: 'server/vite',
    ...Object.fromEntries(labNames().map(name => [`protocols/${name}`, `protocols/${name}/lab`])),
  }
  const bundle = await rolldown({
    input: Object.fromEntries(
      Object.entries(entries).map(([name, path]) => [name, join(declarations, `${path}.d.ts`)]),
    ),
    external: /^[^./]/,
    plugins: [dts({ dtsInput: true, emitDtsOnly: true }), fileNamesPlugin],
  })
  await bundle.write({
    dir: join(distFolder, 'types'),
    entryFileNames: '[name].d.ts',
    chunkFileNames: 'shared/[name].d.ts',
  })
  rmSync(declarations, { recursive: true })
}
