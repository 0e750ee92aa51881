// The header of all pages, with links to the others. Where a page says `<header class="site"></header>`, the build puts it.

import type { Plugin } from 'vite'
import { msg } from '../../src/engine/core/text.ts'
import { type Language, languageNames, languages } from '../../src/locales/languages.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { english } from '../../src/locales/translator.ts'
import { escapeHtml } from './escape-html.ts'

/** By the names of their files. */
const pages = {
  course: msg('Course'),
  playground: msg('Playground'),
  room: msg('Rooms'),
  classroom: msg('Classes'),
  documents: msg('Documents'),
  embedding: msg('Embedding'),
}

export interface SiteHeader {
  /** Path of the front page, relative to this page. */
  readonly root: string
  /** File name without its ending. */
  readonly page: string
  readonly t?: Translator
  /** Of this page, if its address names one. */
  readonly language?: Language
  readonly translationOf: (language: Language) => string
}

export function renderSiteHeader({ root, page, t = english, language, translationOf }: SiteHeader): string {
  const query = language === undefined ? '' : `?lang=${language}`
  // On the home page, a full URL would reload the page and restart its swarm.
  const labsUrl = root === './' ? '#labs' : `${root}index.html${query}#labs`
  const pageLinks = Object.entries(pages).map(
    ([name, text]) =>
      `<a href="${root}demo/${name}.html${query}" data-page="${name}" data-translate${name === page ? ' aria-current="page"' : ''}>${escapeHtml(t(text))}</a>`,
  )
  const languageLinks = languages.map(
    other =>
      `<a href="${translationOf(other)}" lang="${other}" hreflang="${other}"${other === language ? ' aria-current="true"' : ''}>${languageNames[other]}</a>`,
  )
  return `<header class="site">
      <a class="name" href="${root}index.html${query}">Tabswarm</a>
      <nav aria-label="${escapeHtml(t('Pages'))}" data-translate="aria-label"><a href="${labsUrl}" data-translate>${escapeHtml(t('Labs'))}</a>
        ${pageLinks.join('\n        ')}</nav>
      <nav class="languages" aria-label="${escapeHtml(t('Languages'))}" data-translate="aria-label">${languageLinks.join('\n        ')}</nav>
    </header>`
}

export const siteHeaderPlugin: Plugin = {
  name: 'site-header',
  transformIndexHtml: {
    order: 'pre',
    handler(html, { path }) {
      const header = renderSiteHeader({
        root: path.startsWith('/demo/') ? '../' : './',
        page: /([^/]*)\.html$/.exec(path)?.[1] ?? 'index',
        translationOf: language => `?lang=${language}`,
      })
      return html.replace('<header class="site"></header>', header)
    },
  },
}
