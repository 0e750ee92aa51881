// Gives each built-in lab a lazily loaded copy of its protocol that records which code runs. It works in both Vite and plain
// Rolldown, and needs `labSourcesPlugin`.

import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import type { Plugin } from 'rolldown'
import { labNames } from '../lab-names.ts'
import { readLabSources } from '../lab-sources-plugin.ts'
import { instrument, instrumentedQuery } from './instrument.ts'
import { mutantChanges } from './mutant-changes.ts'

const protocolsFolder = join(import.meta.dirname, '../../protocols').replaceAll('\\', '/')
const coverageModule = posix.join(protocolsFolder, '../elements/lab/code/coverage.ts')
const labModule = /virtual:lab-code\/([\w-]+)-code$/

export const labCodePlugin = (): Plugin => ({
  name: 'lab-code',
  resolveId: { filter: { id: /^virtual:lab-code\// }, handler: id => `\0${id}` },
  load: {
    filter: { id: [/[\\/]elements[\\/]lab[\\/]code[\\/]built-in-labs\.ts$/, labModule, /\.ts\?instrumented$/] },
    handler(id) {
      const map = { mappings: '' }
      if (id.endsWith(instrumentedQuery)) {
        const file = id.slice(0, -instrumentedQuery.length).replaceAll('\\', '/')
        const code = instrument(posix.relative(protocolsFolder, file), readFileSync(file, 'utf8'), coverageModule)
        return { code, map, moduleType: 'ts' }
      }
      const name = labModule.exec(id)?.[1]
      if (name === undefined) return { code: loaders(), map, moduleType: 'js' }
      const sources = readLabSources(name)
      for (const path of Object.keys(sources)) this.addWatchFile(`${protocolsFolder}/${path}`)
      return { code: labCode(name, sources), map, moduleType: 'js' }
    },
  },
})

function loaders(): string {
  const imports = labNames().map(name => `['${name}', () => import('virtual:lab-code/${name}-code')]`)
  return `import { labSources } from 'virtual:lab-sources'
const copies = new Map([${imports}])
export const loadLabSources = async name => (await labSources.get(name)?.())?.default ?? null
export const loadInstrumentedLab = async name => (await copies.get(name)?.())?.default ?? null`
}

/** Importing the lab also keeps the bundler from splitting the lab's own chunk to share a part of it with the copy. */
const labCode = (name: string, sources: Record<string, string>): string => `
import lab from ${JSON.stringify(`${protocolsFolder}/${name}/lab.ts`)}
import * as copy from ${JSON.stringify(`${protocolsFolder}/${name}/protocol.ts${instrumentedQuery}`)}
export default {
  lab,
  protocol: Object.values(copy).find(value => value.protocolName === lab.name),
  mutantChanges: ${JSON.stringify(mutantChanges(name, sources))},
}`
