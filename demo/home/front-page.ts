// Starts the home page. Only the live swarm loads at once, so that nothing below it competes for the network.

import { loadElement } from '../../src/elements/element-loaders.ts'
import { splitFragment } from '../../src/network/room/link.ts'
import { applyPageLanguage, loadPageTranslator } from '../shared/page-language.ts'
import { upgradePageUrl } from '../shared/page-url.ts'
import { leadFromHome } from './lead-tabs.ts'
import { showWidgetTabs } from './widget-tabs.ts'

// The rooms page used to be here, so old invitations that name a room belong to it.
const { searchParams } = new URL(location.href)
if (searchParams.has('room') && !searchParams.has('run-on'))
  location.replace(`./demo/room.html${location.search}${location.hash}`)
else upgradePageUrl()

applyPageLanguage()
loadElement('swarm-invite').catch(reportError)

const uses = document.getElementById('uses')!
whenVisible(uses, async () => uses.classList.add('seen'))
whenVisible(document.getElementById('labs')!, () => loadElement('swarm-lab'))
for (const frame of document.querySelectorAll<HTMLElement>('.miniature'))
  whenVisible(frame, async () => (await import('../labs/miniature.ts')).drawMiniature(frame.dataset.protocol!, frame))

revealLinkedLab()
addEventListener('hashchange', revealLinkedLab)

// The widget shows why a swarm could not start, so the error only needs to be logged here.
showWidgetTabs(await loadPageTranslator(), leadFromHome()).catch(console.error)

/** A sliver at the bottom of the first screen does not count. */
function whenVisible(element: Element, load: () => Promise<void>): void {
  const onChange: IntersectionObserverCallback = entries => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return
    observer.disconnect()
    load().catch(reportError)
  }
  const observer = new IntersectionObserver(onChange, { rootMargin: '0px 0px -40px' })
  observer.observe(element)
}

/** The lab follows a share link or an invitation to its live run, but only once it has loaded. */
function revealLinkedLab(): void {
  const { fields } = splitFragment(location.href)
  if (!fields.has('swarm-lab') && !fields.has('lab')) return
  document.querySelector('swarm-lab')!.scrollIntoView()
  loadElement('swarm-lab').catch(reportError) // Nothing comes into view in a background tab.
}
