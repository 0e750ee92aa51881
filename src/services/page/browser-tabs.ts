// Opens further tabs of this browser, and remembers which tab opened which. Nothing here navigates: it is up to a page to make
// those tabs follow their opener, as ours do in demo/shared/following.ts.

import { bool, enumOf, type Infer, list, record, textOf, uint } from '../../engine/core/schema.ts'
import { randomId } from '../../network/base/identity/random-id.ts'
import { isReturnVisit, openedUrl, pagePathOf } from './page-link.ts'
import { load, save } from './web-storage.ts'

const groupKey = 'tabswarm tab group'
/** A tab that is `apart` has stopped following, but can follow again. */
export const tabRole = enumOf('leader', 'follower', 'apart')
export type TabRole = Infer<typeof tabRole>
const savedMembership = record({
  id: textOf(16),
  role: tabRole,
  /** When the tab took its role. Following a link or entering an address adds to it. */
  historyLength: uint,
  /** Whether another tab was leading when this one last knew. */
  hasLeader: bool,
})
/** This tab's place in its group: a first tab, the tabs that it has opened, and those that they have opened in turn. */
type Membership = Infer<typeof savedMembership>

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
  const opening = {
    group: tabGroup()?.id ?? startLeading(),
    path: pagePathOf(new URL(url, location.href).href),
    atMs: Date.now(),
  }
  save('localStorage', openingKey, [...recentOpenings(), opening].slice(-openingTabsMax))
  // Without `noopener`, the new tab would inherit this tab's session storage, and with it this tab's peer.
  open(url, '_blank', ['noopener', ...(asWindow ? windowFeatures() : [])].join())
}

export const membership = (): Membership | null => load('sessionStorage', groupKey, savedMembership)

/** Has no effect on a tab that is in no group. */
export function updateMembership(change: Partial<Membership>): void {
  const own = membership()
  if (own !== null) save('sessionStorage', groupKey, { ...own, ...change })
}

/** Null unless this tab leads or follows. A follower stops as soon as the user navigates it. */
export function tabGroup(): { readonly id: string; readonly isLeader: boolean } | null {
  const own = membership()
  const isFollower = own?.role === 'follower' && own.historyLength === history.length
  return own?.role === 'leader' || isFollower ? { id: own.id, isLeader: !isFollower } : null
}

/** Takes over this tab's group if it has no leader, and starts another one otherwise. Returns the group's ID. */
function startLeading(): string {
  const own = membership()
  const id = own?.hasLeader === false ? own.id : randomId()
  save('sessionStorage', groupKey, { id, role: 'leader', historyLength: history.length, hasLeader: false })
  return id
}

/** Makes this tab a follower, if `openTab` has just opened it. */
export function joinGroupOfOpener(): void {
  if (history.length > 1 || membership() !== null || isReturnVisit()) return
  const openings = recentOpenings()
  const index = openings.findIndex(({ path }) => path === pagePathOf(openedUrl()))
  const [own] = index === -1 ? [] : openings.splice(index, 1)
  if (own === undefined) return
  save('localStorage', openingKey, openings)
  save('sessionStorage', groupKey, { id: own.group, role: 'follower', historyLength: 1, hasLeader: true })
}

const recentOpenings = () =>
  (load('localStorage', openingKey, savedOpenings) ?? []).filter(({ atMs }) => Date.now() - atMs < openingMaxMs)

function windowFeatures(): string[] {
  const { availLeft = 0 } = screen as { availLeft?: number }
  const left = Math.min(screenX + outerWidth, availLeft + screen.availWidth - windowWidth)
  const height = Math.min(windowHeight, screen.availHeight - 80)
  return ['popup', `left=${left}`, `top=${screenY}`, `width=${windowWidth}`, `height=${height}`]
}
