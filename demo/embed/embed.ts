// Script of the iframe page, which shows the one element that its URL describes. A downloaded file runs this script too, but
// has the element in its markup.

import { activityOf, elementFromUrl } from './element-from-url.ts'
import { serveEmbeddingPage } from './embedding-page.ts'

async function showElement(): Promise<HTMLElement> {
  const main = document.querySelector('main')!
  const element = main.querySelector<HTMLElement>('h1 + *') ?? (await elementFromUrl())
  // Each frame or file is an exercise of its own. The embedding page must not steer the swarm that the visitor has on our site.
  if (activityOf(element.localName) !== undefined && !element.hasAttribute('compact'))
    element.setAttribute('swarm', 'embed')
  if (!element.isConnected) main.append(element)
  return element
}

const shown = showElement()
if (parent === window) document.documentElement.classList.add('standalone')
else serveEmbeddingPage(shown)
