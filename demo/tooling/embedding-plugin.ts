// Writes `embedding.json`, which tells the Embed dialog what to pack into a download, and `elements.css`. See
// src/elements/embed/README.md.

import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { normalizePath, type Plugin, type Rolldown } from 'vite'
import type { EmbeddingManifest } from '../../src/elements/embed/pack.ts'
import { reservedSpaceCss } from '../../src/elements/reserved-space.ts'
import { reachableFrom, withImports } from './chunks-plugin.ts'

const root = normalizePath(join(import.meta.dirname, '../..'))
const elementLoaders = `${root}/src/elements/element-loaders.ts`
const reservedSpace = `${root}/src/elements/reserved-space.ts`
const framePage = 'demo/embed.html'
/** The names under which other sites load the elements. */
const publicScripts = ['elements.js', 'tabswarm.js', 'yjs.js']

type Graph = Pick<Rolldown.PluginContext, 'getModuleInfo' | 'getModuleIds'>

/** The part that a lab's or a catalog's module belongs to. These load by name, so an element needs only a few of them. */
export function partOf(id: string): string | undefined {
  const lab = /src\/protocols\/([\w-]+)\/lab\.ts$|virtual:lab-\w+\/([\w-]+)-(?:sources|code)$/.exec(id)
  return lab ? `labs/${lab[1] ?? lab[2]}` : /src\/locales\/(.+)\.po$/.exec(id)?.[1]
}

interface LoadGraph {
  /** Each element's module, by tag name. */
  readonly elements: ReadonlyMap<string, string>
  /** What a module imports or loads on demand, including other elements but no lab or catalog. */
  next(id: string): readonly string[]
}

export function loadGraphOf(graph: Graph, isLeftOut: (id: string) => boolean): LoadGraph {
  const loaders = readFileSync(elementLoaders, 'utf8').matchAll(/'(swarm-[\w-]+)': \(\) =>\s*import\('(.+?)'\)/g)
  const elements = new Map([...loaders].map(([, tag, path]) => [tag!, posix.join(elementLoaders, '..', path!)]))
  const known = new Map<string, readonly string[]>()
  const dependenciesOf = (id: string): readonly string[] => {
    const { importedIds, dynamicallyImportedIds, code } = graph.getModuleInfo(id)!
    // These two name every element, but the page's markup decides which of them load.
    if (id === elementLoaders || id === reservedSpace) return importedIds
    const tags =
      id.includes('/src/elements/') && !id.includes('/embed/') ? code?.matchAll(/["'](swarm-[\w-]+)["']/g) : []
    const loaded = [...(tags ?? [])].flatMap(([, tag]) => elements.get(tag!) ?? [])
    const lazy = [...dynamicallyImportedIds, ...loaded].filter(one => !partOf(one) && !isLeftOut(one))
    return [...importedIds, ...lazy]
  }
  return { elements, next: id => known.get(id) ?? known.set(id, dependenciesOf(id)).get(id)! }
}

/** The modules that each part can load, directly or not. */
function modulesByPart(graph: Graph): ReadonlyMap<string, ReadonlySet<string>> {
  // A single file has no Embed dialog.
  const { elements, next } = loadGraphOf(graph, id => id.includes('/elements/embed/'))
  const starts = new Map([...elements].map(([tag, id]) => [tag, [id]]))
  starts.set('page', [`${root}/${framePage}`])
  starts.set('library', [
    `${root}/src/index.ts`,
    `${root}/src/elements/embed/embed-dialog.ts`,
    `${root}/src/elements/embed/pack.ts`,
  ])
  for (const id of graph.getModuleIds()) {
    const part = partOf(id)
    if (part !== undefined && !/\/site$|\/assignment-/.test(part)) starts.set(part, [...(starts.get(part) ?? []), id])
  }
  return new Map([...starts].map(([part, ids]) => [part, reachableFrom(ids, next)]))
}

export function chunksByModule(bundle: Rolldown.OutputBundle): ReadonlyMap<string, readonly string[]> {
  const chunksOf = new Map<string, string[]>()
  for (const chunk of Object.values(bundle).filter(file => file.type === 'chunk'))
    for (const id of [...chunk.moduleIds, chunk.facadeModuleId ?? ''])
      chunksOf.set(id, [...(chunksOf.get(id) ?? []), chunk.fileName])
  return chunksOf
}

function manifestOf(parts: ReadonlyMap<string, ReadonlySet<string>>, bundle: Rolldown.OutputBundle): EmbeddingManifest {
  const chunksOf = chunksByModule(bundle)
  const files = new Map<string, number>()
  const indexOf = (file: string) => files.get(file) ?? files.set(file, files.size).get(file)!
  const indexesOf = (chunks: readonly string[]) =>
    [...new Set([...new Set(chunks)].flatMap(chunk => [...withImports(chunk, bundle)]))].map(indexOf)
  const html = `${(bundle[framePage] as Rolldown.OutputAsset).source}`
  const assetOfPage = (extension: string) => new RegExp(`assets/[\\w-]+\\.${extension}`).exec(html)![0]

  for (const file of [framePage, 'elements.css']) indexOf(file)
  indexesOf(publicScripts)
  return {
    page: { script: indexOf(assetOfPage('js')), styles: indexOf(assetOfPage('css')) },
    workers: Object.values(bundle)
      .filter(({ type, fileName }) => type === 'asset' && /^assets\/\w+-worker-.+\.js$/.test(fileName))
      .map(({ fileName }) => indexOf(fileName)),
    parts: Object.fromEntries(
      [...parts].map(([part, ids]) => [part, indexesOf([...ids].flatMap(id => chunksOf.get(id) ?? []))]),
    ),
    files: [...files.keys()],
  }
}

export function embeddingPlugin(): Plugin {
  let parts: ReturnType<typeof modulesByPart>
  return {
    name: 'embedding',
    configureServer({ middlewares }) {
      middlewares.use('/embedding.json', (_, response) =>
        response.writeHead(501, 'Downloads need the built site, so run npm start').end(),
      )
    },
    buildEnd(error) {
      if (error === undefined && this.environment.mode === 'build') parts = modulesByPart(this)
    },
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        this.emitFile({ type: 'asset', fileName: 'elements.css', source: reservedSpaceCss })
        this.emitFile({ type: 'asset', fileName: 'embedding.json', source: JSON.stringify(manifestOf(parts, bundle)) })
      },
    },
  }
}
