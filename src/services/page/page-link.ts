// Reads the room link with which this page was opened, and decides which elements it is meant for. Nothing here changes the
// URL, which belongs to the page.

import { parseRoomLink, type RoomAddress, splitFragment } from '../../network/room/link.ts'
import { convertOldLink } from './old-links.ts'
import { loadText, saveText } from './web-storage.ts'

/** How the fragment of a link to a lab's run begins. */
export const shareLinkPrefix = '#swarm-lab='

/** What a page uses a room for: its activities, a `<swarm-room>`, its documents, a class, or the live run of a named lab. */
export type RoomPurpose = 'swarm' | 'room' | 'documents' | 'class' | `lab ${string}`

const namesRoom = (url: string) => URL.canParse(url) && splitFragment(convertOldLink(url)).fields.has('room')
const isOfThisPage = (url: string) => new URL(url).pathname === new URL(location.href).pathname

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
  if (purpose === 'swarm') linked.searchParams.delete('room')
  const link = convertOldLink(linked)
  const { fields } = splitFragment(link)
  const isForClass = fields.get('room') === 'class' && fields.has('owner')
  const addressee = isForClass ? 'class' : fields.has('lab') ? `lab ${fields.get('lab')}` : null
  const isForAnyone = addressee === null && purpose !== 'class' && !purpose.startsWith('lab ')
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
