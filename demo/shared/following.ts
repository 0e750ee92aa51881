// Tabs that were opened with "Open a tab" follow the tab that opened them to another demo and into a live lab. The leader
// announces each place that it wants them in. While it is elsewhere or closed, the next tab that the user navigates takes over.

import { accepts } from '../../src/engine/core/codec.ts'
import { enumOf, type Infer, nullable, record, textOf } from '../../src/engine/core/schema.ts'
import { randomId } from '../../src/network/base/identity/random-id.ts'
import { splitFragment } from '../../src/network/room/link.ts'
import {
  joinGroupOfOpener,
  membership,
  type TabRole,
  tabRole,
  updateMembership,
} from '../../src/services/page/browser-tabs.ts'

const id = textOf(16)
const message = record({
  /** Every tab answers `asking` with `here`. `gathering` makes the tabs that have stopped following follow again. */
  type: enumOf('asking', 'here', 'gathering', 'leaving'),
  group: id,
  tab: id,
  role: tabRole,
  /** Null on a page that followers do not join. */
  place: nullable(textOf(8192)),
})
type Message = Infer<typeof message>

/** A live run keeps its room when it moves between tabs and devices, although the rest of its link changes. */
function placeKeyOf(url: string): string {
  const { pathname, search } = new URL(url)
  const { route, fields } = splitFragment(url)
  return JSON.stringify([pathname, search, route, fields.get('room'), fields.get('lab')])
}

const lockOf = (tab: string) => `tabswarm following ${tab}`

export class Following {
  readonly #siteRoot: string
  readonly #onChange: () => void
  readonly #channel = typeof BroadcastChannel === 'undefined' ? null : new BroadcastChannel('tabswarm following')
  /** The latest message of each other tab that is on the home page or in a lab. */
  readonly #others = new Map<string, Message>()
  /** Null until this page holds its lock, because the others would take it for closed. */
  #tab: string | null = null
  #shown = new AbortController()
  #place: string | null = null

  /** A follower goes only to URLs below `siteRoot`, which ends with a slash. */
  constructor(siteRoot: URL, onChange: () => void) {
    this.#siteRoot = siteRoot.href
    this.#onChange = onChange
    joinGroupOfOpener()
    this.#channel?.addEventListener('message', ({ data }) => this.#receive(data))
    addEventListener('pagehide', () => this.#leave())
    addEventListener('pageshow', ({ persisted }) => persisted && this.#arrive())
    addEventListener('hashchange', () => this.#noticeNavigation())
    this.#arrive()
  }

  /** Whether this tab follows one that is on the home page or in a lab right now. */
  get isFollowing(): boolean {
    return this.#hasLeader && membership()?.role === 'follower'
  }

  get canFollow(): boolean {
    return this.#hasLeader && membership()?.role === 'apart'
  }

  /** How many tabs would come along if the user navigated this one. */
  get followerCount(): number {
    return this.#hasLeader ? 0 : this.#members.filter(({ role }) => role === 'follower').length
  }

  /** How many tabs `gather` brings together, including this one. */
  get tabCount(): number {
    return this.#members.length + 1
  }

  /** Where this tab's followers belong, including those that it opens later. Null lets them stay where they are. */
  lead(place: string | null): void {
    this.#place = place
    this.#post('here')
    this.#onChange()
  }

  /** Call this when the user navigates within the page. This tab stops following, and leads if no other tab does. */
  takeControl(): void {
    const own = membership()
    if (own !== null && own.role !== 'leader') this.#become(own.hasLeader ? 'apart' : 'leader')
  }

  follow(): void {
    this.#become('follower', 'asking')
  }

  /** Makes every tab of the group follow this one to its next place. */
  gather(): void {
    this.#become('leader', 'gathering')
  }

  get #members(): Message[] {
    const own = membership()
    return [...this.#others.values()].filter(({ group }) => group === own?.id)
  }

  get #hasLeader(): boolean {
    return this.#members.some(({ role }) => role === 'leader')
  }

  #become(role: TabRole, type: Message['type'] = 'here'): void {
    updateMembership({ role, historyLength: history.length })
    this.#post(type)
    this.#onChange()
  }

  #noticeNavigation(): void {
    if (membership()?.historyLength !== history.length) this.takeControl()
  }

  /** A tab that closes often gets no chance to say so, but the browser always releases its lock. */
  #arrive(): void {
    this.#shown = new AbortController()
    const { signal } = this.#shown
    const tab = randomId()
    const greet = () => {
      if (signal.aborted) return
      this.#noticeNavigation()
      this.#tab = tab
      this.#post('asking')
      updateMembership({ hasLeader: false }) // Until one answers.
    }
    const hidden = new Promise(resolve => signal.addEventListener('abort', resolve))
    const hold = () => {
      greet()
      return hidden
    }
    if (navigator.locks === undefined) greet()
    else navigator.locks.request(lockOf(tab), hold).catch(greet)
  }

  #leave(): void {
    this.#post('leaving')
    this.#tab = null
    this.#others.clear()
    this.#shown.abort()
  }

  #post(type: Message['type']): void {
    const own = membership()
    if (own === null || this.#tab === null) return
    const place = own.role === 'leader' ? this.#place : null
    this.#channel?.postMessage({ type, group: own.id, tab: this.#tab, role: own.role, place })
  }

  #receive(data: unknown): void {
    const own = membership()
    if (own === null || this.#tab === null || !accepts(message, data)) return
    const heard = message.check(data, 'message')
    if (heard.type === 'leaving' || heard.group !== own.id) return this.#forget(heard.tab)
    if (!this.#others.has(heard.tab)) this.#watch(heard.tab)
    this.#others.set(heard.tab, heard)
    updateMembership({ hasLeader: this.#hasLeader })
    if (heard.type === 'gathering') this.#become('follower')
    // A leader that was only on another page has come back. The user is in that tab now.
    else if (heard.role === 'leader' && own.role === 'leader') this.#become('apart')
    else if (heard.type === 'asking') this.#post('here')
    if (heard.role === 'leader' && heard.type !== 'gathering' && own.role === 'follower') this.#goTo(heard.place)
    this.#onChange()
  }

  #watch(tab: string): void {
    const options = { mode: 'shared', signal: this.#shown.signal } as const
    navigator.locks?.request(lockOf(tab), options, () => this.#forget(tab)).catch(() => {}) // Rejects when this page hides.
  }

  #forget(tab: string): void {
    if (!this.#others.delete(tab)) return
    updateMembership({ hasLeader: this.#hasLeader })
    this.#onChange()
  }

  #goTo(place: string | null): void {
    if (place === null || !URL.canParse(place)) return
    const { href } = new URL(place)
    // Another entry in the history would count as the user's own navigation, and would keep a script from closing the tab.
    if (href.startsWith(this.#siteRoot) && placeKeyOf(href) !== placeKeyOf(location.href)) location.replace(href)
  }
}
