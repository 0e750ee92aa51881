// Script of the iframe page, which shows the one element that its URL describes. A downloaded file runs this script too, but
// has the element in its markup.

import { siteMetaName, siteOfPage } from '../../src/network/discovery/site.ts'
import { activityOf, elementFromUrl } from './element-from-url.ts'
import { serveEmbeddingPage } from './embedding-page.ts'

/**
 * Each frame or file is an exercise of its own. As part of a shared swarm, all but the first would get a single peer, and the
 * embedding page could steer the swarm that the visitor has on our site.
 */
function useOwnSwarm(element: Element): void {
  if (activityOf(element.localName) === undefined) return
  const content = `${siteOfPage()} ${element.localName} ${element.getAttribute('peers') ?? ''}`
  const isPreview = new URL(location.href).searchParams.has('preview')
  const site = { name: siteMetaName, content: isPreview ? `${content} preview` : content }
  document.head.prepend(Object.assign(document.createElement('meta'), site))
}

async function showElement(): Promise<HTMLElement> {
  const main = document.querySelector('main')!
  const element = main.querySelector<HTMLElement>('h1 + *') ?? (await elementFromUrl())
  useOwnSwarm(element)
  if (!element.isConnected) main.append(element)
  return element
}

const shown = showElement()
if (parent === window) document.documentElement.classList.add('standalone')
else serveEmbeddingPage(shown)
