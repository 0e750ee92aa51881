// Lays out a page of the documentation or the API reference: sidebar, article, outline, and links to its neighbors.

import { msg } from '../../src/engine/core/text.ts'
import { english } from '../../src/locales/translator.ts'
import { escapeHtml } from '../shared/escape-html.ts'
import { renderSitePage, type SitePage } from '../shared/site-page.ts'
import type { Article, Heading } from './render-markdown.ts'
import { docsSections } from './sections.ts'

export const docsFolder = 'demo/docs/pages'

interface Link {
  readonly title: string
  /** Relative to the site's root. */
  readonly path: string
}

export interface SidebarSection {
  readonly title: string
  readonly links: readonly Link[]
}

/** The package's entry points, by their source files in `src`. */
export const referenceModules = {
  index: 'tabswarm',
  'elements/autoloader': 'tabswarm/elements',
  protocol: 'tabswarm/protocol',
  algorithms: 'tabswarm/algorithms',
  'server/server': 'tabswarm/relay',
  'server/peer/peer': 'tabswarm/peer',
  'network/app/libp2p/app-node': 'tabswarm/libp2p',
  'server/vite': 'tabswarm/vite',
}

export const referencePathOf = (module: string): string => `reference/modules/${module.replace('/', '_')}.html`

/** `titles` has the title of each page by its slug. */
export const sidebarOf = (titles: ReadonlyMap<string, string>): SidebarSection[] => [
  ...docsSections.map(({ title, slugs }) => ({
    title,
    links: slugs
      .filter(slug => titles.has(slug))
      .map(slug => ({ title: titles.get(slug)!, path: `${docsFolder}/${slug}.html` })),
  })),
  {
    title: 'API reference',
    links: Object.values(referenceModules).map(title => ({ title, path: referencePathOf(title) })),
  },
]

interface DocsPage extends Pick<SitePage, 'styles' | 'scripts'> {
  readonly path: string
  /** The sidebar entry that this page belongs to, if it has none of its own. */
  readonly parentPath?: string | undefined
  readonly article: Article
  readonly sidebar: readonly SidebarSection[]
}

/** The page's script translates these into the reader's language. The articles are only in English. */
const labels = {
  skip: english(msg('Skip to content')),
  menu: english(msg('Menu')),
  docs: english(msg('Docs')),
  outline: english(msg('On this page')),
  neighbors: english(msg('Previous and next page')),
  prev: english(msg('Previous page')),
  next: english(msg('Next page')),
  onlyEnglish: english(msg('The documentation is available only in English.')),
}

export function renderDocsLayout({ path, parentPath, article, sidebar, styles, scripts }: DocsPage): string {
  const root = '../'.repeat(path.split('/').length - 1)
  const currentOf = (link: Link) =>
    link.path === path ? ' aria-current="page"' : link.path === parentPath ? ' aria-current="true"' : ''
  const renderLink = (link: Link) =>
    `<li><a href="${root}${link.path}"${currentOf(link)}>${escapeHtml(link.title)}</a></li>`
  const renderSection = ({ title, links }: SidebarSection) =>
    `<details open lang="en"><summary>${escapeHtml(title)}</summary><ul>${links.map(renderLink).join('')}</ul></details>`
  const hasOutline = article.headings.length > 1

  const body = `<div class="docs">
      <nav class="docs-bar" aria-label="${labels.menu}" data-translate="aria-label">
        <a class="skip" href="#docs-content" data-translate>${labels.skip}</a>
        <button type="button" popovertarget="docs-sidebar" data-translate>${labels.menu}</button>
        ${hasOutline ? `<button type="button" popovertarget="docs-outline" data-translate>${labels.outline}</button>` : ''}
      </nav>
      <nav id="docs-sidebar" popover aria-label="${labels.docs}" data-translate="aria-label">
        ${sidebar.map(renderSection).join('\n')}
      </nav>
      <main id="docs-content">
        <p class="only-english quiet" data-translate>${labels.onlyEnglish}</p>
        <article lang="en" data-pagefind-body>
${article.html}
        </article>
        ${renderNeighbors(
          sidebar.flatMap(({ links }) => links),
          path,
          root,
        )}
      </main>
      ${hasOutline ? renderOutline(article.headings) : ''}
    </div>`
  const { title, summary: description } = article
  const translationOf = (language: string) => `?lang=${language}`
  return renderSitePage({ root, page: 'docs', translationOf, title, description, styles, scripts, body })
}

function renderOutline(headings: readonly Heading[]): string {
  const items = headings.map(
    ({ id, level, text }) => `<li data-level="${level}"><a href="#${escapeHtml(id)}">${escapeHtml(text)}</a></li>`,
  )
  return `<nav id="docs-outline" popover aria-labelledby="docs-outline-title">
        <p id="docs-outline-title" data-translate>${labels.outline}</p>
        <ul lang="en">${items.join('')}</ul>
      </nav>`
}

function renderNeighbors(links: readonly Link[], path: string, root: string): string {
  const at = links.findIndex(link => link.path === path)
  if (at === -1) return ''
  const render = (link: Link | undefined, relation: 'prev' | 'next') =>
    link === undefined
      ? ''
      : `<a rel="${relation}" href="${root}${link.path}"><small data-translate>${labels[relation]}</small> <span lang="en">${escapeHtml(link.title)}</span></a>`
  return `<nav class="neighbors" aria-label="${labels.neighbors}" data-translate="aria-label">${render(links[at - 1], 'prev')}${render(links[at + 1], 'next')}</nav>`
}
