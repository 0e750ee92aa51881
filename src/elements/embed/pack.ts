// Packs the site's own chunks into a single HTML file or a folder, in the browser. See README.md.

import type { DownloadedCopy } from '../shared/site-url.ts'
import { type Appearance, escapeHtml, relayCode, tagCode, type Widget } from './snippets.ts'

/** The contents of `embedding.json`. Every number is an index into `files`. */
export interface EmbeddingManifest {
  /** Everything that the elements can load, relative to the site's root. */
  readonly files: readonly string[]
  /** The iframe page's script and style sheet, which the single file uses too. */
  readonly page: { readonly script: number; readonly styles: number }
  readonly workers: readonly number[]
  /** The files of the page's script, a tag, a lab or a catalog: `page`, `swarm-vote`, `labs/raft` or `es/labs/raft`. */
  readonly parts: Readonly<Record<string, readonly number[]>>
}

export interface PackOptions {
  /** The folder of `elements.js`. */
  readonly root: URL
  /** The site that the copy links to. */
  readonly site: string | null
  readonly signal: AbortSignal
  /** Reports the share of the files that have arrived, from 0 to 1. */
  onProgress(done: number): void
}

const manifestPath = 'embedding.json'
/** Site generators would turn a Markdown file into a page. */
const licensesPath = 'licenses.txt'
const parallelFetches = 6

/** Everything that a page needs to show any element, as a ZIP file with one folder named `tabswarm`. */
export async function packFolder(options: PackOptions): Promise<Blob> {
  const [{ zipSync }, { files }] = await Promise.all([import('fflate'), fetchManifest(options)])
  const texts = await fetchAll([...files, manifestPath, licensesPath], options)
  const entries = [...texts].map(([path, text]) => {
    const copy = path.endsWith('.js') ? markAsCopy(text, { site: options.site, isSingleFile: false }) : text
    return [path, new TextEncoder().encode(path.endsWith('.html') ? withoutRelayTags(text) : copy)]
  })
  return new Blob([zipSync({ tabswarm: Object.fromEntries(entries) }, { level: 3 })], { type: 'application/zip' })
}

/** A relay adds tags to every page that it serves, and they would be wrong on another host. */
const withoutRelayTags = (page: string): string => page.replace(/<meta name="tabswarm-[^>]*>/g, '')

export async function packSingleFile(
  widget: Widget,
  settings: Appearance & { readonly relay: string },
  options: PackOptions,
): Promise<Blob> {
  const { files, page, workers, parts } = await fetchManifest(options)
  const labs = (widget.labs ?? []).map(name => `labs/${name}`)
  const catalogs = ['ui', 'glossary', ...labs, ...(labs.length > 0 ? ['labs/shared'] : [])]
  const needed = ['page', widget.tag, ...labs, ...catalogs.map(name => `${settings.language}/${name}`)]
  const pathsOf = (indexes: readonly number[]) => [...new Set(indexes)].map(index => files[index]!)
  const modulePaths = pathsOf(needed.flatMap(name => parts[name] ?? []))
  const texts = await fetchAll([...modulePaths, ...pathsOf([...workers, page.styles]), licensesPath], options)

  // A module in a blob cannot resolve relative URLs, so modules get names in an import map, and workers become data URLs.
  const specifierOf = (path: string) => `tabswarm/${nameOf(path)}`
  const replacements = new Map([
    ...modulePaths.map(path => [nameOf(path), specifierOf(path)] as const),
    ...pathsOf(workers).map(path => [nameOf(path), dataUrlOf(texts.get(path)!)] as const),
  ])
  const link = (code: string) =>
    code.replace(
      /(?<=["`])(?:\.\.?\/)?(?:assets\/)?([\w.-]+\.js)(?=["`])/g,
      (all, name) => replacements.get(name) ?? all,
    )
  const copy = { site: options.site, isSingleFile: true }
  const modules = modulePaths.map(path => [specifierOf(path), markAsCopy(link(texts.get(path)!), copy)])

  const html = `<!doctype html>
<html lang="${settings.language}"${settings.theme && ` data-theme="${settings.theme}"`}>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
${relayCode(settings.relay)}<title>${escapeHtml(widget.title)}</title>
<link rel="icon" href="data:,">
<style>${texts.get(files[page.styles]!)}</style>
<main><h1 class="unseen">${escapeHtml(widget.title)}</h1>
${tagCode(widget, settings)}
</main>
<script type="application/gzip" id="modules">${await compress(JSON.stringify(modules))}</script>
<script>${bootstrapCode(specifierOf(files[page.script]!))}</script>
<template id="licenses">${escapeHtml(texts.get(licensesPath)!)}</template>
</html>
`
  return new Blob([html], { type: 'text/html' })
}

const bootstrapCode = (entry: string): string => `
(async () => {
  const bytes = Uint8Array.from(atob(document.getElementById('modules').textContent), byte => byte.charCodeAt(0))
  const modules = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).json()
  const urls = modules.map(([name, code]) => [name, URL.createObjectURL(new Blob([code], { type: 'text/javascript' }))])
  const textContent = JSON.stringify({ imports: Object.fromEntries(urls) })
  document.head.append(Object.assign(document.createElement('script'), { type: 'importmap', textContent }))
  await import('${entry}')
})()
`

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** The result goes between the quotes of a string in a module, and `encodeURIComponent` escapes `"`, `$` and backticks. */
const dataUrlOf = (code: string): string => `data:text/javascript,${encodeURIComponent(code)}`

/** Declares the constant that site-url.ts reads. The code may itself come from a copy. */
function markAsCopy(code: string, copy: DownloadedCopy): string {
  if (!/typeof TABSWARM_COPY\b/.test(code)) return code
  return `const TABSWARM_COPY=${JSON.stringify(copy)};\n${code.replace(/^const TABSWARM_COPY=.*\n/, '')}`
}

/** Gzip and Base64, which also keeps the HTML parser and publishing tools from seeing markup in the code. */
async function compress(text: string): Promise<string> {
  const compressed = await new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))).blob()
  const reader = new FileReader()
  await new Promise(resolve => {
    reader.onload = resolve
    reader.readAsDataURL(compressed)
  })
  return `${reader.result}`.replace(/^.*?,/, '')
}

async function fetchText(path: string, { root, signal }: PackOptions): Promise<string> {
  const response = await fetch(new URL(path, root), { signal })
  if (!response.ok) throw new Error(`${path}: HTTP ${response.status} ${response.statusText}`)
  return await response.text()
}

const fetchManifest = async (options: PackOptions): Promise<EmbeddingManifest> =>
  JSON.parse(await fetchText(manifestPath, options))

async function fetchAll(paths: readonly string[], options: PackOptions): Promise<ReadonlyMap<string, string>> {
  const texts = new Map<string, string>()
  const queue = paths.values()
  const fetchRest = async () => {
    for (const path of queue) {
      texts.set(path, await fetchText(path, options))
      options.onProgress(texts.size / paths.length)
    }
  }
  await Promise.all(Array.from({ length: parallelFetches }, fetchRest))
  return texts
}
