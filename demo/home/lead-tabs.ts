// Takes the tabs that follow this one along: to the demo that it shows, into the live run of this page's lab, and into the demo's lab.

import { linkFields, withLinkFields } from '../../src/network/room/link.ts'
import { enterLiveLab, startFollowing, takeFollowersToLabs, watchLiveRun } from '../shared/following-notice.ts'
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
  takeFollowersToLabs(document.getElementById('swarm')!, () => following.followerCount > 0)

  return {
    chosen: () => following.takeControl(),
    shown(kind) {
      shownKind = kind
      lead()
    },
  }
}
