// Builds the site's search index with Pagefind: one index per language, each covering the docs, the labs, the course and the
// assignments.

import { readFileSync } from 'node:fs'
import { extname, join } from 'node:path'
import * as pagefind from 'pagefind'
import { build } from 'rolldown'
import type { Plugin } from 'vite'
import type { Lab } from '../../src/lab/define-lab.ts'
import { loadGlossary } from '../../src/lab/glossary-terms.ts'
import { formatFields, mapDescriptions } from '../../src/lab/texts.ts'
import { type Language, languages } from '../../src/locales/languages.ts'
import { loadTranslator } from '../../src/locales/load-translator.ts'
import { labNames } from '../../src/tooling/lab-names.ts'
import type { SearchSection } from '../search/search-site.ts'
import { assignments } from './assignment-pages.ts'
import { course } from './course-pages.ts'
import { docs } from './docs-pages.ts'
import { repositoryRoot } from './generated-pages.ts'

/** The site has its own search dialog, so it does not need Pagefind's. */
const unusedFiles = /^pagefind-(highlight|.*ui)\./

export function searchPlugin(): Plugin {
  let files: Promise<readonly pagefind.IndexFile[]> | undefined
  return {
    name: 'search',
    // Pagefind runs in its own process, so it can index the pages while Vite bundles them.
    buildStart() {
      if (this.environment.mode === 'build') files = buildIndex()
    },
    async generateBundle() {
      for (const { path, content } of await files!)
        this.emitFile({ type: 'asset', fileName: `pagefind/${path}`, source: content })
      const license = readFileSync(join(repositoryRoot, 'node_modules/pagefind/LICENSE/LICENSE'))
      this.emitFile({ type: 'asset', fileName: 'pagefind/license.txt', source: license })
    },
    watchChange() {
      files = undefined
    },
    // The dev server builds the index when someone first searches.
    configureServer({ middlewares }) {
      middlewares.use('/pagefind', (request, response, next) => {
        const path = request.url!.replace(/^\/|\?.*$/g, '')
        files ??= buildIndex()
        files.then(all => {
          const file = all.find(file => file.path === path)
          if (file === undefined) return next()
          if (extname(path) === '.js') response.setHeader('content-type', 'text/javascript')
          response.end(file.content)
        }, next)
      })
    },
  }
}

async function buildIndex(): Promise<readonly pagefind.IndexFile[]> {
  const index = checked(await pagefind.createIndex({ keepIndexUrl: true })).index!
  const additions: Promise<{ readonly errors: readonly string[] }>[] = []
  try {
    for (const language of languages) {
      const addPage = (section: SearchSection, path: string, html: string) => {
        const content = html.replace(
          /<html[^>]*>/,
          `<html lang="${language}" data-pagefind-filter="section:${section}">`,
        )
        // Pagefind keeps one record per URL, across all languages.
        additions.push(index.addHTMLFile({ url: `${path}?lang=${language}`, content }))
      }
      // The docs are only in English, but readers of every language must find them.
      for (const [path, render] of docs.pages()) addPage('docs', path, await render())
      for (const [path, render] of course.pages())
        if (path.includes(`/${language}/`)) addPage('course', path, await render())
      for (const [path, render] of assignments.pages())
        if (path.includes(`/${language}/`)) addPage('assignments', path, await render())
    }
    const labs = await loadLabs()
    for (const language of languages)
      for (const record of await labRecords(labs, language)) additions.push(index.addCustomRecord(record))
    for (const result of await Promise.all(additions)) checked(result)
    return checked(await index.getFiles()).files.filter(({ path }) => !unusedFiles.test(path))
  } finally {
    await index.deleteIndex()
  }
}

function checked<Result extends { readonly errors: readonly string[] }>(result: Result): Result {
  if (result.errors.length > 0) throw new Error(`Pagefind failed: ${result.errors.join('\n')}`)
  return result
}

/** Labs are rendered in the browser, so there is no HTML to index. */
async function labRecords(labs: readonly Lab[], language: Language): Promise<pagefind.CustomRecord[]> {
  const glossary = await loadGlossary(language)
  return Promise.all(
    labs.map(async lab => {
      const t = await loadTranslator(language, `labs/${lab.name}`)
      const texts = mapDescriptions(lab, message => formatFields(t, message))
      const { title, description, setup, scenarioTitles, propertyTitles } = texts
      const keywords = [
        title,
        ...Object.values({ ...scenarioTitles, ...propertyTitles }),
        ...glossary.filter(({ id }) => lab.terms?.includes(id)).map(({ forms }) => forms[0]),
        ...(lab.usedBy ?? []),
      ]
      return {
        url: `demo/lab.html?protocol=${lab.name}&lang=${language}`,
        content: [...new Set([description, setup]), keywords.join(' · ')].join(' '),
        language,
        meta: { title },
        filters: { section: ['labs' satisfies SearchSection] },
      }
    }),
  )
}

/** Bundles the labs in memory, which is several times faster than loading their modules one by one. */
async function loadLabs(): Promise<readonly Lab[]> {
  const entry = labNames()
    .map((name, at) => `export { default as lab${at} } from './src/protocols/${name}/lab.ts'`)
    .join('\n')
  const input = join(repositoryRoot, 'all-labs.js')
  const { output } = await build({
    input,
    platform: 'node',
    external: /\/view\.ts$/,
    plugins: [
      {
        name: 'all-labs',
        resolveId: { filter: { id: /all-labs\.js$/ }, handler: () => input },
        load: { filter: { id: /all-labs\.js$/ }, handler: () => entry },
      },
    ],
    write: false,
    output: { codeSplitting: false },
  })
  return Object.values(await import(`data:text/javascript;base64,${Buffer.from(output[0].code).toString('base64')}`))
}
