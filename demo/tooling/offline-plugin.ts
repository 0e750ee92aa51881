// Builds the service worker and `offline.json`, which lists the files that each page can load. It also marks every page
// with its release, and makes Notes installable. See demo/offline/README.md.

import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'rolldown'
import { normalizePath, type Plugin, type Rolldown } from 'vite'
import { languages } from '../../src/locales/languages.ts'
import { loadTranslator } from '../../src/locales/load-translator.ts'
import { type FileList, fileListPath, offlineMetaName, releaseMetaTag, workerPath } from '../offline/messages.ts'
import { notSavedTexts } from '../offline/not-saved-page.ts'
import { reachableFrom } from './chunks-plugin.ts'
import { chunksByModule, loadGraphOf, partOf } from './embedding-plugin.ts'
import { repositoryRoot } from './generated-pages.ts'
import { hasHeader } from './site-chrome-plugin.ts'

const notesPage = 'demo/notes.html'
/** The catalog and the course's contents are left out, because they load every lab. */
const offlinePages = /^demo\/(notes|lab|course\/[\w-]+\/(?!index\.)[\w-]+)\.html$/
const appManifest = 'notes.webmanifest'
const appFiles = [appManifest, 'icon-192.png', 'icon-512.png']

const siteRoot = `${normalizePath(join(repositoryRoot, '.'))}/`
const textOf = (file: Rolldown.OutputAsset | Rolldown.OutputChunk) =>
  file.type === 'chunk' ? file.code : Buffer.from(file.source).toString()

/**
 * For each part, the modules at which loading can start: its own, and those that it imports on demand. Their chunks'
 * imports cover the rest, without the modules that the bundler has dropped.
 */
function entriesByPart(graph: Rolldown.PluginContext): ReadonlyMap<string, readonly string[]> {
  // A reader who only simulates downloads no network code.
  const { elements, next } = loadGraphOf(graph, id => id.endsWith('/swarm-live-cluster.ts'))
  const ids = [...graph.getModuleIds()]
  const onDemand = new Map(ids.map(id => [id, loadedOnDemand(id)]))
  function loadedOnDemand(id: string): readonly string[] {
    const { importedIds, dynamicallyImportedIds, code } = graph.getModuleInfo(id)!
    // Other pages have their elements in their HTML. Notes creates a board only when the reader asks for one.
    const tags = id.includes('/demo/notes/') ? code?.matchAll(/["'`<](swarm-[\w-]+)/g) : []
    const created = [...(tags ?? [])].flatMap(([, tag]) => elements.get(tag!) ?? [])
    const lazy = next(id).filter(one => dynamicallyImportedIds.includes(one) || !importedIds.includes(one))
    return [...created, ...lazy]
  }
  const edges = new Map(ids.map(id => [id, [...graph.getModuleInfo(id)!.importedIds, ...onDemand.get(id)!]]))
  const entriesFrom = (starts: readonly string[]) => [
    ...starts,
    ...[...reachableFrom(starts, id => edges.get(id)!)].flatMap(id => onDemand.get(id)!),
  ]

  const starts = new Map([...elements].map(([tag, id]) => [tag, [id]]))
  for (const id of ids) {
    const path = id.replace(siteRoot, '')
    const part = offlinePages.test(path) ? path : partOf(id)
    if (part !== undefined) starts.set(part, [...(starts.get(part) ?? []), id])
  }
  return new Map([...starts].map(([part, modules]) => [part, entriesFrom(modules)]))
}

function fileListOf(entries: ReturnType<typeof entriesByPart>, bundle: Rolldown.OutputBundle): FileList {
  const chunksOf = chunksByModule(bundle)
  const known = new Map<string, readonly string[]>()
  /** Workers, style sheets and fonts are known only by their names in the text. Every browser takes the WOFF2 font. */
  const referencesOf = (name: string): readonly string[] => {
    const file = bundle[name]!
    if (!/\.(html|js|css)$/.test(name)) return []
    const named = [...textOf(file).matchAll(/(?<![\w.-])[\w.-]+\.(?:js|css|woff2|wasm|svg|png|webp)(?![\w.])/g)]
      .map(([name]) => `assets/${name}`)
      .filter(name => name in bundle)
    return file.type === 'chunk' ? [...file.imports, ...named.filter(name => bundle[name]!.type === 'asset')] : named
  }
  const next = (name: string) => known.get(name) ?? known.set(name, referencesOf(name)).get(name)!

  const files = new Map<string, number>()
  const indexOf = (file: string) => files.get(file) ?? files.set(file, files.size).get(file)!
  const parts = [...entries].map(([part, ids]) => {
    const starts = [...(part in bundle ? [part] : []), ...ids.flatMap(id => chunksOf.get(id) ?? [])]
    const needed = [...reachableFrom(starts, next)].filter(name => name !== part)
    const unhashed = needed.find(name => !name.startsWith('assets/'))
    if (unhashed) throw new Error(`${part} loads ${unhashed}, which is never cached. Import that module statically.`)
    return [part, needed.map(indexOf)]
  })
  return { release: releaseOfBundle(bundle), parts: Object.fromEntries(parts), files: [...files.keys()] }
}

/** An asset's name contains its hash, so the same source always gives the same release. */
function releaseOfBundle(bundle: Rolldown.OutputBundle): string {
  const hash = createHash('sha256')
  for (const name of Object.keys(bundle).sort())
    if (name.endsWith('.html')) hash.update(textOf(bundle[name]!))
    else if (name.startsWith('assets/') && !name.endsWith('.map')) hash.update(name)
  return hash.digest('hex').slice(0, 16)
}

function markPage(page: Rolldown.OutputAsset, release: string): void {
  const path = page.fileName
  const tags = [
    releaseMetaTag(release),
    offlinePages.test(path) ? `<meta name="${offlineMetaName}" content="${path}">` : '',
    path === notesPage ? `<link rel="manifest" href="../${appManifest}">` : '',
  ]
  page.source = textOf(page).replace('</head>', `${tags.join('')}</head>`)
}

async function buildWorker(): Promise<string> {
  const texts = languages.map(async language => {
    const t = await loadTranslator(language, 'site')
    return [language, { title: t(notSavedTexts.title), list: t(notSavedTexts.list) }]
  })
  const define = {
    'process.env.NODE_ENV': '"production"',
    TABSWARM_NOT_SAVED_TEXTS: JSON.stringify(Object.fromEntries(await Promise.all(texts))),
  }
  const { output } = await build({
    input: join(repositoryRoot, 'demo/offline/service-worker.ts'),
    transform: { define },
    write: false,
    output: { format: 'iife', minify: true },
  })
  return output[0].code
}

export function offlinePlugin(): Plugin {
  let entries: ReturnType<typeof entriesByPart>
  return {
    name: 'offline',
    apply: 'build',
    buildEnd(error) {
      if (error === undefined) entries = entriesByPart(this)
    },
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const list = fileListOf(entries, bundle)
        for (const file of Object.values(bundle))
          if (file.type === 'asset' && file.fileName.endsWith('.html') && hasHeader(textOf(file)))
            markPage(file, list.release)
        const emit = (fileName: string, source: string | Uint8Array) =>
          this.emitFile({ type: 'asset', fileName, source })
        emit(fileListPath, JSON.stringify(list))
        emit(workerPath, await buildWorker())
        for (const name of appFiles) emit(name, readFileSync(join(repositoryRoot, 'demo/offline', name)))
      },
    },
  }
}
