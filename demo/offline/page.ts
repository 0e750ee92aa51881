// Runs on every page that has the site's header. It announces new releases, and asks the service worker to save the
// pages that reopen offline. It imports nothing lazily, because a new release removes this one's files from the server.

import { offlineMetaName, releaseMetaName, releaseOf, type SaveRequest, workerPath } from './messages.ts'
import { updateOfflineStatus, watchOfflineStatus } from './offline-status.ts'

const checkIntervalMs = 30 * 60_000
/** A page counts as loaded when no file has arrived for this long. Its elements keep loading after the `load` event. */
const quietMs = 2000

const metaContent = (name: string) => document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content
const release = metaContent(releaseMetaName)
const path = metaContent(offlineMetaName)
/** A framed page is embedded in someone else's. The dev server's pages have no release. */
const isOwnPage = release !== undefined && window.top === window
let isSaveDue = false

watchOfflineStatus(({ state }) => {
  if (path !== undefined) document.documentElement.dataset.offline = state
})

if (!isSecureContext) updateOfflineStatus({ state: 'unavailable' })
else if (isOwnPage && 'serviceWorker' in navigator) {
  // The worker asks before it deletes an earlier release's files.
  navigator.serviceWorker.onmessage = ({ ports }) => ports[0]?.postMessage(release)
  if (path !== undefined) void whenLoadedAndIdle().then(() => save(path))
} else updateOfflineStatus({ state: 'failed' })

if (isOwnPage) {
  document.querySelector('.update-notice .reload')!.addEventListener('click', () => location.reload())
  document.querySelector('.update-notice .later')!.addEventListener('click', () => showNotice(false))
  document.addEventListener('visibilitychange', checkRelease)
  addEventListener('online', checkRelease)
  setInterval(checkRelease, checkIntervalMs)
}

addEventListener('beforeinstallprompt', event => {
  event.preventDefault() // The browser's own banner would cover the editor.
  const install = () => {
    updateOfflineStatus({ install: null }) // An offer can be used only once.
    void (event as Event & { prompt(): Promise<unknown> }).prompt()
  }
  updateOfflineStatus({ install })
})
addEventListener('appinstalled', () => updateOfflineStatus({ install: null }))

let announced = release

/** Looks at the page that a reload would get, so that the notice never offers a reload that changes nothing. */
async function checkRelease(): Promise<void> {
  if (document.hidden || !navigator.onLine) return
  const latest = await fetch(location.pathname, { cache: 'no-cache' })
    .then(async response => releaseOf(await response.text()))
    .catch(() => undefined)
  if (latest === undefined) return
  const isNews = latest !== announced
  announced = latest
  if (isNews) showNotice(latest !== release)
  if (path !== undefined && (isSaveDue || isNews) && navigator.serviceWorker) await save(path)
}

function showNotice(isShown: boolean): void {
  document.querySelector<HTMLElement>('.update-notice > div')!.hidden = !isShown
}

async function whenLoadedAndIdle(): Promise<void> {
  if (document.readyState !== 'complete') await new Promise(resolve => addEventListener('load', resolve))
  await new Promise<void>(resolve => {
    const finish = () => {
      observer.disconnect()
      resolve()
    }
    let timer = setTimeout(finish, quietMs)
    const observer = new PerformanceObserver(() => {
      clearTimeout(timer)
      timer = setTimeout(finish, quietMs)
    })
    observer.observe({ type: 'resource' })
  })
  // Safari has no idle callbacks.
  if ('requestIdleCallback' in window) await new Promise(resolve => requestIdleCallback(resolve, { timeout: quietMs }))
}

async function save(path: string): Promise<void> {
  const report = (isSaved: boolean) => {
    isSaveDue = !isSaved
    updateOfflineStatus({ state: isSaved ? 'ready' : 'failed' })
  }
  try {
    const { scope } = await navigator.serviceWorker.register('../'.repeat(path.split('/').length - 1) + workerPath)
    const { active } = await navigator.serviceWorker.ready
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = ({ data }) => report(data)
    active!.postMessage(describePage(path, scope), [port2])
  } catch {
    report(false)
  }
}

/** An activity needs the network code, which a reader who never scrolls to it must not have to download. */
const activityTag = /^swarm-(gossip|dht|document|proof-of-work|proof-of-stake|vote)$/

function describePage(path: string, root: string): SaveRequest {
  const tags = [...document.querySelectorAll('*')]
    .map(({ localName }) => localName)
    .filter(name => /^swarm-/.test(name) && !activityTag.test(name))
  const labs = [...document.querySelectorAll('swarm-lab')].map(lab => `labs/${lab.getAttribute('protocol')}`)
  const catalogs = ['site', 'ui', 'glossary', ...labs, ...(labs.length > 0 ? ['labs/shared'] : [])]
  const { lang } = document.documentElement
  return {
    url: new URL(path + location.search, root).href,
    parts: [...new Set([path, ...tags, ...labs, ...catalogs.map(name => `${lang}/${name}`)])],
  }
}
