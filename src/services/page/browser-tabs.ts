// Opens further tabs of this browser, and remembers which tab opened which. Nothing here navigates: it is up to a page to make
// those tabs follow their opener, as ours do in demo/shared/following.ts.

import { bool, type Infer, list, record, textOf, uint } from '../../engine/core/schema.ts'
import { randomId } from '../../network/base/identity/random-id.ts'
import { isReturnVisit, openedUrl } from './page-link.ts'
import { load, save } from './web-storage.ts'

const groupKey = 'tabswarm tab group'
const savedGroup = record({ id: textOf(16), isLeader: bool })
/** A leader, the tabs that it has opened, and those that they have opened in turn. */
export type TabGroup = Infer<typeof savedGroup>

/** A new tab has no `opener` to ask, and its URL is not ours to change, so it finds its group in shared storage. */
const openingKey = 'tabswarm opening tabs'
const openingTabsMax = 16
const savedOpenings = list(record({ group: textOf(16), path: textOf(8192), atMs: uint }), openingTabsMax)
const openingMaxMs = 60_000

/** Large enough for an activity's narrow layout. */
const windowWidth = 480
const windowHeight = 900

/** Browsers give a frame on another site its own storage and channels, apart from the tabs that show the same URL. */
export function canOpenTab(): boolean {
  if (globalThis.window === undefined) return false
  if (window === top) return location.protocol === 'file:' || origin !== 'null'
  try {
    const { sandbox } = frameElement as HTMLIFrameElement
    const mayOpen = sandbox.length === 0 || sandbox.contains('allow-popups')
    return /^https?:$/.test(location.protocol) && top?.origin === origin && mayOpen
  } catch {
    return false
  }
}

/** Whether the screen has room for a small window beside this one. */
export const canOpenWindow = (): boolean =>
  canOpenTab() && screen.availWidth >= 1200 && matchMedia('(pointer: fine)').matches

/** Call this in response to a click, or the browser will block it. */
export function openTab(url: string, { asWindow = false } = {}): void {
  const group = tabGroup() ?? { id: randomId(), isLeader: true }
  save('sessionStorage', groupKey, group)
  const opening = { group: group.id, path: new URL(url, location.href).pathname, atMs: Date.now() }
  save('localStorage', openingKey, [...recentOpenings(), opening].slice(-openingTabsMax))
  // Without `noopener`, the new tab would inherit this tab's session storage, and with it this tab's peer.
  open(url, '_blank', ['noopener', ...(asWindow ? windowFeatures() : [])].join())
}

/** A follower leaves its group by following a link or entering an address, because either adds to its history. */
export function tabGroup(): TabGroup | null {
  const group = load('sessionStorage', groupKey, savedGroup)
  return group?.isLeader || history.length === 1 ? group : null
}

/** Makes this tab a follower, if `openTab` has just opened it. */
export function joinGroupOfOpener(): void {
  if (history.length > 1 || tabGroup() !== null || isReturnVisit()) return
  const openings = recentOpenings()
  const index = openings.findIndex(({ path }) => path === new URL(openedUrl()).pathname)
  const [own] = index === -1 ? [] : openings.splice(index, 1)
  if (own === undefined) return
  save('localStorage', openingKey, openings)
  save('sessionStorage', groupKey, { id: own.group, isLeader: false })
}

export const leaveTabGroup = (): void => void save('sessionStorage', groupKey, null)

const recentOpenings = () =>
  (load('localStorage', openingKey, savedOpenings) ?? []).filter(({ atMs }) => Date.now() - atMs < openingMaxMs)

function windowFeatures(): string[] {
  const { availLeft = 0 } = screen as { availLeft?: number }
  const left = Math.min(screenX + outerWidth, availLeft + screen.availWidth - windowWidth)
  const height = Math.min(windowHeight, screen.availHeight - 80)
  return ['popup', `left=${left}`, `top=${screenY}`, `width=${windowWidth}`, `height=${height}`]
}
