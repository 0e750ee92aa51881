// Renders the HTML document around a generated page.

import { escapeHtml } from './escape-html.ts'
import { renderSiteFooter, renderSiteHeader, type SiteChrome } from './site-chrome.ts'

export interface SitePage extends SiteChrome {
  readonly title: string
  readonly description?: string
  /** These paths are relative to the site's root. */
  readonly styles: readonly string[]
  readonly scripts: readonly string[]
  readonly contentSecurityPolicy?: string
  /** The HTML between the header and the footer. */
  readonly body: string
}

export function renderSitePage(page: SitePage): string {
  const { root, language = 'en', title, description, styles, scripts, contentSecurityPolicy, body } = page
  const tags = [
    ...(contentSecurityPolicy
      ? [`<meta http-equiv="content-security-policy" content="${contentSecurityPolicy}" />`]
      : []),
    ...(description ? [`<meta name="description" content="${escapeHtml(description)}" />`] : []),
    ...styles.map(path => `<link rel="stylesheet" href="${root}${path}" />`),
    ...scripts.map(path => `<script type="module" src="${root}${path}"></script>`),
  ]
  return `<!doctype html>
<html lang="${language}">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <title>${escapeHtml(title)} · Tabswarm</title>
    <link rel="icon" href="data:," />
    ${tags.join('\n    ')}
  </head>
  <body>
    ${renderSiteHeader(page)}
    ${body}
    ${renderSiteFooter(page)}
  </body>
</html>
`
}

/** Keeps an old URL working on any static host. */
export const renderRedirect = (url: string): string => `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="color-scheme" content="light dark" />
    <meta http-equiv="refresh" content="0; url=${url}" />
    <title>Moved · Tabswarm</title>
  </head>
  <body><a href="${url}">This page has moved.</a></body>
</html>
`
