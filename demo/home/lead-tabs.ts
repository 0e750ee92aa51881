// Takes the tabs that follow this one along: to the demo that it shows, into the live run of this page's lab, and into the demo's lab.

import { siteUrl } from '../../src/elements/shared/site-url.ts'
import { linkFields, withLinkFields } from '../../src/network/room/link.ts'
import { startFollowing, watchLiveRun } from '../shared/following-notice.ts'
import type { WidgetListener } from './widget-tabs.ts'

export function leadFromHome(): WidgetListener {
  let shownKind = ''
  let liveLink: string | null = null

  const enterLabOfDemo = async () => {
    const { activities } = await import('../../src/services/activities/catalog.ts')
    const url = new URL('demo/lab.html', location.href)
    url.searchParams.set('protocol', Object.values(activities).find(({ kind }) => kind === shownKind)?.lab ?? '')
    const language = new URL(location.href).searchParams.get('lang')
    if (language !== null) url.searchParams.set('lang', language)
    enterLiveLab(url)
  }
  const following = startFollowing(() => (liveLink === null ? () => void enterLabOfDemo().catch(reportError) : null))
  const lead = () =>
    following.lead(withLinkFields(new URL(`#${shownKind}`, location.href), linkFields(liveLink ?? location.href)).href)

  watchLiveRun(document.querySelector('swarm-lab') as HTMLElement, link => {
    liveLink = link
    if (link === null) following.takeControl()
    lead()
  })
  // "Study it in the lab" would open a simulation in a new tab, and leave the followers behind.
  document.getElementById('swarm')?.addEventListener('click', event => {
    const [link] = event.composedPath()
    const isPlainClick = !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey)
    if (following.followerCount === 0 || !isPlainClick || !(link instanceof HTMLAnchorElement)) return
    if (link.pathname !== siteUrl('demo/lab.html')?.pathname) return
    event.preventDefault()
    enterLiveLab(new URL(link.href))
  })

  return {
    chosen: () => following.takeControl(),
    shown(kind) {
      shownKind = kind
      lead()
    },
  }
}

function enterLiveLab(url: URL): void {
  url.searchParams.set('run-on', 'tabs')
  location.assign(url)
}
