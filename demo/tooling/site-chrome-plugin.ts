// Adds what all pages share: the header, the footer, the theme script, the design tokens and the typeface's license.

import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { tokens } from '../../src/diagrams/tokens.ts'
import { renderSiteFooter, renderSiteHeader, type SiteChrome } from '../shared/site-chrome.ts'
import { repositoryRoot } from './generated-pages.ts'

const read = (path: string) => readFileSync(join(repositoryRoot, path), 'utf8')

// Vite bundles only modules. The hash lets browsers cache this script, which blocks rendering, without revalidating it.
const themeScript = read('demo/shared/theme.js')
const themeScriptPath = `assets/theme-${createHash('sha256').update(themeScript).digest('hex').slice(0, 8)}.js`

/** The same pages load both, so the build puts them in one file. */
const sharedScripts = ['search/search-button.ts', 'offline/page.ts']
  .map(path => `<script type="module" src="/demo/${path}"></script>`)
  .join('')

const headerPlaceholder = '<header class="site"></header>'
export const hasHeader = (html: string) => html.includes('<header class="site">')

/** `path` is a page's path in the site, with a leading slash. */
const rootOf = (path: string) => '../'.repeat(path.split('/').length - 2) || './'

export const withThemeScript = (html: string, path: string): string =>
  html.replace('</title>', `</title>\n    <script src="${rootOf(path)}${themeScriptPath}"></script>`)

/** Generated pages already have their header and footer. Other pages ask for both with an empty header. */
const headerAndFooterPlugin: Plugin = {
  name: 'site-chrome:header-and-footer',
  transformIndexHtml: {
    order: 'pre',
    handler(html, { path }) {
      if (!hasHeader(html)) return html
      const page = html.replace('</head>', `${sharedScripts}</head>`)
      if (!page.includes(headerPlaceholder)) return page
      const chrome: SiteChrome = {
        root: rootOf(path),
        page: /([^/]*)\.html$/.exec(path)?.[1] ?? 'index',
        translationOf: language => `?lang=${language}`,
      }
      return page
        .replace(headerPlaceholder, renderSiteHeader(chrome))
        .replace('</body>', `${renderSiteFooter(chrome)}</body>`)
    },
  },
}

/** The example apps follow the theme switch while they are part of this site. Their sources, which readers copy, know nothing of it. */
const exampleThemeStyle =
  '<style>:root[data-theme="light"] { color-scheme: light } :root[data-theme="dark"] { color-scheme: dark }</style>'

const themePlugin: Plugin = {
  name: 'site-chrome:theme',
  transformIndexHtml: {
    order: 'post',
    handler(html, { path }) {
      if (hasHeader(html)) return withThemeScript(html, path)
      if (!path.startsWith('/demo/examples/')) return html
      return withThemeScript(html, path).replace('</head>', `${exampleThemeStyle}</head>`)
    },
  },
  configureServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      if (request.url === `/${themeScriptPath}`) response.setHeader('content-type', 'text/javascript').end(themeScript)
      else next()
    })
  },
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: themeScriptPath, source: themeScript })
  },
}

/** Pages need the elements' tokens before any script runs. */
export const designTokensPlugin: Plugin = {
  name: 'site-chrome:design-tokens',
  enforce: 'pre',
  transform: {
    filter: { id: /\/demo\/shared\/pages\.css/ },
    handler: css => ({ code: `${css}\n${tokens.cssText}`, map: null }),
  },
}

export const siteChromePlugins = [headerAndFooterPlugin, themePlugin, designTokensPlugin]
