// The service worker's answer for a page that it has not saved. It links to the pages that it has.

import { msg } from '../../src/engine/core/text.ts'
import { matchLanguage } from '../../src/locales/languages.ts'
import { escapeHtml } from '../shared/escape-html.ts'
import type { SavedPage } from './saved-pages.ts'

export const notSavedTexts = {
  title: msg('This page is not available offline'),
  list: msg('The server cannot be reached. You can still open these pages:'),
}

/** The build translates `notSavedTexts`, because the worker cannot import a catalog. */
declare const TABSWARM_NOT_SAVED_TEXTS: Record<string, Record<keyof typeof notSavedTexts, string>>

export function renderNotSaved(url: string, pages: readonly SavedPage[]): Response {
  const { searchParams, pathname } = new URL(url)
  const folder = pathname.split('/').find(name => Object.hasOwn(TABSWARM_NOT_SAVED_TEXTS, name))
  const language = matchLanguage(searchParams.get('lang') ?? folder ?? navigator.language)
  const { title, list } = TABSWARM_NOT_SAVED_TEXTS[language]!
  const links = pages.map(page => {
    const lab = new URL(page.url).searchParams.get('protocol') // All labs have the same title.
    const name = page.titleHtml + (lab === null ? '' : `: ${escapeHtml(lab)}`)
    return `<li><a href="${escapeHtml(page.url)}">${name}</a></li>`
  })
  const html = `<!doctype html>
<html lang="${language}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(title)} · Tabswarm</title>
<link rel="icon" href="data:,">
<style>main { max-width: 40em; margin: 3em auto; padding: 0 1em; font: 1em/1.5 system-ui, sans-serif }</style>
<main><h1>${escapeHtml(title)}</h1><p>${escapeHtml(list)}</p><ul>${links.join('')}</ul></main>`
  const headers = {
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': "default-src 'none'; style-src 'unsafe-inline'; img-src data:",
  }
  return new Response(html, { status: 503, headers })
}
