// Reads the room link with which this page was opened, and decides which elements it is meant for. Nothing here changes the
// URL, which belongs to the page.

import { parseRoomLink, type RoomAddress, splitFragment } from '../../network/room/link.ts'
import { convertOldLink } from './old-links.ts'
import { loadText, saveText } from './web-storage.ts'

/** How the fragment of a link to a lab's run begins. */
export const shareLinkPrefix = '#swarm-lab='

/**
 * What a page uses a room for: the site's swarm, a named swarm of the page, a `<swarm-room>`, its documents, a class, or the
 * live run of a named lab.
 */
export type RoomPurpose = 'swarm' | `swarm ${string}` | 'room' | 'documents' | 'class' | `lab ${string}`

/** Hosts redirect between `/page`, `/page/` and `/page.html`, and JupyterLab moves every further tab to a workspace. */
export const pagePathOf = (url: string): string =>
  new URL(url).pathname.replace(/\/workspaces\/[^/]+/, '').replace(/(\/index)?\.html$|\/$/, '')

/** Tells this page from the origin's other pages. A course platform's pages differ only in their query. */
export const pageAddress = (): string => pagePathOf(location.href) + location.search

const namesRoom = (url: string) => URL.canParse(url) && splitFragment(convertOldLink(url)).fields.has('room')
const isOfThisPage = (url: string) => pagePathOf(url) === pagePathOf(location.href)

const navigationEntry = () => performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming | undefined

/** The user has not just chosen this address. In a frame they never have, and a reload of its parent looks like a first visit. */
export const isReturnVisit = (): boolean =>
  globalThis.parent !== globalThis.window || ['reload', 'back_forward'].includes(navigationEntry()?.type ?? '')

/** A slide deck or a router may rewrite the fragment before any element has loaded, but the navigation entry keeps it. */
export function openedUrl(): string {
  const name = navigationEntry()?.name ?? ''
  // For a local file, Firefox names the entry "document".
  return name.includes(':') ? name : location.href
}

const linkKey = 'tabswarm page link'
let latestLink: string | null | undefined

function linkedUrl(): URL {
  if (latestLink === undefined) latestLink = linkBeforeReload() || openedUrl()
  // Following an anchor does not take the visitor out of their room.
  if (latestLink === null || namesRoom(location.href) || !namesRoom(latestLink) || !isOfThisPage(latestLink))
    latestLink = location.href
  saveText('sessionStorage', linkKey, namesRoom(latestLink) ? latestLink : '')
  return new URL(latestLink)
}

/** Nor does a reload, although a deck has replaced the link with the number of the slide by then. */
function linkBeforeReload(): string {
  const hasRoute = splitFragment(location.href).route !== ''
  return navigationEntry()?.type === 'reload' && hasRoute ? loadText('sessionStorage', linkKey) : ''
}

/** A page calls this when it removes the link from its URL on purpose. */
export function forgetPageLink(): void {
  latestLink = null
  saveText('sessionStorage', linkKey, '')
}

export const pageLinkFields = (): URLSearchParams => splitFragment(convertOldLink(linkedUrl())).fields

/** Null if the page has no link, or if it is meant for another kind of element. Throws `RoomLinkError` if it is damaged. */
export function pageLinkFor(purpose: RoomPurpose): RoomAddress | null {
  const linked = linkedUrl()
  // Activities join without a click and never used this parameter, so on their page it probably means something else.
  if (purpose.startsWith('swarm')) linked.searchParams.delete('room')
  const link = convertOldLink(linked)
  const { fields } = splitFragment(link)
  const isForClass = fields.get('room') === 'class' && fields.has('owner')
  const kind = ['lab', 'swarm'].find(field => fields.has(field))
  const addressee = isForClass ? 'class' : kind === undefined ? null : `${kind} ${fields.get(kind)}`
  const isForAnyone = addressee === null && ['swarm', 'room', 'documents'].includes(purpose)
  return isForAnyone || addressee === purpose ? parseRoomLink(link.href) : null
}

/** Opening another link to the same page changes only the fragment, so the page does not load again. */
export function onPageLinkChange(listener: () => void, signal?: AbortSignal): void {
  const fieldsIn = (url: string) => splitFragment(url).fields
  const onHashChange = ({ oldURL, newURL }: HashChangeEvent) => {
    if (fieldsIn(newURL).has('room') && `${fieldsIn(newURL)}` !== `${fieldsIn(oldURL)}`) listener()
  }
  addEventListener('hashchange', onHashChange, signal && { signal })
}
