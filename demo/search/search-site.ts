// Queries the Pagefind index that demo/tooling/search-plugin.ts builds, in the language of the page.

import { Lazy } from '../../src/elements/shared/lazy-loading.ts'
import { matchLanguage } from '../../src/locales/languages.ts'

const sections = ['docs', 'labs', 'course', 'assignments'] as const
export type SearchSection = (typeof sections)[number]

export interface SearchHit {
  readonly url: string
  readonly title: string
  /** Plain text, in which the parts at odd positions match the query. */
  readonly excerpt: readonly string[]
}

export interface SearchGroup {
  readonly section: SearchSection | 'reference'
  readonly hits: readonly SearchHit[]
}

/** An export of the package, or one of its members. */
export interface ApiSymbol {
  readonly name: string
  readonly origin: string
  /** Relative to the API reference. */
  readonly url: string
}

/** The part of Pagefind's browser API that is used here. It ships without types. */
interface Pagefind {
  options(options: { baseUrl: string; excerptLength: number }): Promise<void>
  search(
    query: string,
    options: { filters: { section: SearchSection } },
  ): Promise<{ results: { score: number; data(): Promise<PageMatch> }[] }>
}

interface PageMatch {
  readonly url: string
  readonly excerpt: string
  readonly meta: { readonly title: string }
  readonly sub_results: readonly { url: string; title: string; excerpt: string; locations: readonly number[] }[]
}

const hitsPerSectionMax = 5
const root = new URL('.', document.querySelector<HTMLAnchorElement>('.site .name')!.href)

const pagefind = new Lazy(async () => {
  const module: Pagefind = await import(/* @vite-ignore */ new URL('pagefind/pagefind.js', root).href)
  await module.options({ baseUrl: root.pathname, excerptLength: 20 })
  return module
})

/** The API reference is built after the rest of the site, and may be missing. */
const apiSymbols = new Lazy(async (): Promise<readonly ApiSymbol[]> => {
  const response = await fetch(new URL('reference/assets/symbols.json', root))
  return response.ok ? response.json() : []
})

/** Returns the sections that have matches, starting with the section of the best one. The API reference comes last. */
export async function searchSite(query: string): Promise<readonly SearchGroup[]> {
  const [index, symbols] = await Promise.all([pagefind.load(), apiSymbols.load()])
  const groups = await Promise.all(
    sections.map(async section => {
      const { results } = await index.search(query, { filters: { section } })
      const pages = await Promise.all(results.slice(0, hitsPerSectionMax).map(result => result.data()))
      // A page whose title is the query comes first, even if another page mentions the query more often.
      const isTitle = ({ meta }: PageMatch) => Number(meta.title.toLowerCase() === query.toLowerCase())
      const hits = pages.sort((a, b) => isTitle(b) - isTitle(a)).map(page => hitOf(page, query))
      return { section, score: pages.some(isTitle) ? Number.MAX_VALUE : (results[0]?.score ?? 0), hits }
    }),
  )
  const reference: SearchGroup = { section: 'reference', hits: findSymbols(symbols, query) }
  return [...groups.sort((a, b) => b.score - a.score), reference].filter(({ hits }) => hits.length > 0)
}

const findSymbols = (symbols: readonly ApiSymbol[], query: string): SearchHit[] =>
  symbols
    .filter(({ name }) => name.toLowerCase().includes(query.toLowerCase()))
    .sort((a, b) => a.name.length - b.name.length)
    .slice(0, hitsPerSectionMax)
    .map(({ name, origin, url }) => ({ url: inPageLanguage(`reference/${url}`), title: name, excerpt: [origin] }))

/** Leads to the top of a page whose title matches, and otherwise to the section with the most matches. */
function hitOf(page: PageMatch, query: string): SearchHit {
  const { title } = page.meta
  const matches = (text: string) => text.toLowerCase().includes(query.toLowerCase())
  const parts = page.sub_results.toSorted((a, b) => b.locations.length - a.locations.length)
  const part = matches(title) ? undefined : (parts.find(({ title }) => matches(title)) ?? parts[0])
  const { url, excerpt } = part ?? page
  return {
    url: inPageLanguage(url),
    title: part === undefined || part.title === title ? title : `${title} › ${part.title}`,
    excerpt: excerpt.split(/<\/?mark>/).map(text => text.replaceAll('&lt;', '<').replaceAll('&gt;', '>')),
  }
}

/** Adds `lang` to the URL only if the next page would otherwise be in another language. */
function inPageLanguage(path: string): string {
  const url = new URL(path, root)
  const { lang } = document.documentElement
  if (lang === matchLanguage(navigator.language)) url.searchParams.delete('lang')
  else url.searchParams.set('lang', lang)
  return url.href
}
