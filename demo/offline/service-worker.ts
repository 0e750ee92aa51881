// The site's service worker. It serves the saved copies of pages when the server does not answer. It knows nothing about
// any one release, so a new worker can take over at once without disturbing open pages.

import { clientsClaim } from 'workbox-core'
import { registerRoute } from 'workbox-routing'
import { CacheFirst, NetworkFirst } from 'workbox-strategies'
import type { SaveRequest } from './messages.ts'
import { renderNotSaved } from './not-saved-page.ts'
import { SavedPages } from './saved-pages.ts'

/** The parts of a service worker's scope that this file uses. TypeScript cannot load its types next to the DOM's. */
declare const self: {
  readonly registration: ServiceWorkerRegistration
  readonly clients: { matchAll(options: object): Promise<readonly (MessagePort & { readonly url: string })[]> }
  skipWaiting(): Promise<void>
  addEventListener(
    type: 'message',
    listener: (event: MessageEvent<SaveRequest> & { waitUntil(work: Promise<unknown>): void }) => void,
  ): void
}

const networkTimeoutSeconds = 3
const replyTimeoutMs = 2000

const root = self.registration.scope
const saved = new SavedPages(root)
const pathOf = (url: string) => (url.startsWith(root) ? url.slice(root.length).replace(/[?#].*/s, '') : null)
const isSitePage = (url: string) => /^(index\.html)?$|^(demo|reference)\//.test(pathOf(url) ?? 'elsewhere')

void self.skipWaiting()
clientsClaim() // The first visit's tab needs the saved files too, if the server goes away while it is open.

/** Only `SavedPages` writes to the caches, so that a saved page always has its files. */
const readOnly = { cacheWillUpdate: async () => null }
const matchOptions = { ignoreVary: true }

registerRoute(
  ({ url }) => pathOf(url.href)?.startsWith('assets/'),
  new CacheFirst({ cacheName: saved.filesCacheName, matchOptions, plugins: [readOnly] }),
)

registerRoute(
  ({ url, request }) => request.destination === 'document' && isSitePage(url.href),
  new NetworkFirst({
    cacheName: saved.pagesCacheName,
    matchOptions,
    networkTimeoutSeconds,
    plugins: [
      readOnly,
      {
        // A page from the HTTP cache could name files that the server no longer has.
        requestWillFetch: async ({ request }) => new Request(request, { cache: 'no-cache' }),
        cacheKeyWillBeUsed: async ({ request }) => saved.keyOf(request.url),
        // A reverse proxy answers with an error when the relay behind it is down.
        fetchDidSucceed: async ({ request, response }) =>
          (response.status >= 500 && (await saved.match(request.url))) || response,
        handlerDidError: async ({ request }) => renderNotSaved(request.url, await saved.list()),
      },
    ],
  }),
)

self.addEventListener('message', event => {
  const { data: request, ports } = event
  const saveAndReply = async () => {
    if (await saved.has(request.url)) ports[0]!.postMessage(true)

    await navigator.locks.request(saved.pagesCacheName, async () => {
      // The server may be down or the disk full. Either way, the earlier copies remain.
      const list = await saved.save(request).catch(() => null)
      ports[0]!.postMessage(await saved.has(request.url))
      if (list !== null) await saved.upgrade(list, () => areAllPagesOn(list.release))
    })
  }
  event.waitUntil(saveAndReply())
})

/** A page that does not reply, such as a frozen tab, may be of any release. */
async function areAllPagesOn(release: string): Promise<boolean> {
  const pages = (await self.clients.matchAll({ type: 'window' })).filter(({ url }) => isSitePage(url))
  const replies = pages.map(
    page =>
      new Promise(resolve => {
        const { port1, port2 } = new MessageChannel()
        port1.onmessage = ({ data }) => resolve(data)
        page.postMessage('release?', [port2])
        setTimeout(resolve, replyTimeoutMs)
      }),
  )
  return (await Promise.all(replies)).every(reply => reply === release)
}
