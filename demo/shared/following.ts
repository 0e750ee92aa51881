// Tabs that were opened with "Open a tab" follow the tab that opened them to another demo and into a live lab. The leader
// announces each place that it wants them in. While it is anywhere else, or once it has closed, they stay where they are.

import { accepts } from '../../src/engine/core/codec.ts'
import { type Infer, nullable, record, textOf, variantOf } from '../../src/engine/core/schema.ts'
import { randomId } from '../../src/network/base/identity/random-id.ts'
import { splitFragment } from '../../src/network/room/link.ts'
import { joinGroupOfOpener, leaveTabGroup, tabGroup } from '../../src/services/page/browser-tabs.ts'

const id = textOf(16)
const news = variantOf({
  /** The leader has loaded a page or has moved. Its place is null on a page that followers do not join. */
  leading: { place: nullable(textOf(8192)) },
  'leader-away': {},
  /** A follower has loaded a page, and asks where the leader is. */
  asking: { tab: id },
  following: { tab: id },
  'follower-away': { tab: id },
})
const message = record({ group: id, news })

/** A live run keeps its room when it moves between tabs and devices, although the rest of its link changes. */
function placeKeyOf(url: string): string {
  const { pathname, search } = new URL(url)
  const { route, fields } = splitFragment(url)
  return JSON.stringify([pathname, search, route, fields.get('room'), fields.get('lab')])
}

export class Following {
  readonly #siteRoot: string
  readonly #onChange: () => void
  readonly #tab = randomId()
  readonly #channel = typeof BroadcastChannel === 'undefined' ? null : new BroadcastChannel('tabswarm following')
  readonly #followers = new Set<string>()
  #place: string | null = null
  #hasLeader = false
  /** A tab that the user has navigated is in no group anymore, but still has to say goodbye to it. */
  readonly #firstGroup: string | undefined

  /** A follower goes only to URLs below `siteRoot`, which ends with a slash. */
  constructor(siteRoot: URL, onChange: () => void) {
    this.#siteRoot = siteRoot.href
    this.#onChange = onChange
    joinGroupOfOpener()
    this.#firstGroup = tabGroup()?.id
    this.#channel?.addEventListener('message', ({ data }) => this.#receive(data))
    addEventListener('pagehide', () => this.#sayGoodbye())
    addEventListener('pageshow', ({ persisted }) => persisted && this.#greet())
    addEventListener('hashchange', () => history.length > 1 && this.stop())
    this.#greet()
  }

  /** Whether this tab follows one that is on the home page or in a lab right now. */
  get isFollowing(): boolean {
    return this.#hasLeader && tabGroup()?.isLeader === false
  }

  get followerCount(): number {
    return this.#followers.size
  }

  /** Where this tab's followers belong, including those that it opens later. Null lets them stay where they are. */
  lead(place: string | null): void {
    this.#place = place
    if (tabGroup()?.isLeader) this.#post({ type: 'leading', place })
    this.#onChange()
  }

  /** Call this when the user navigates within the page. It has no effect on a leader. */
  stop(): void {
    if (tabGroup()?.isLeader) return
    this.#sayGoodbye()
    leaveTabGroup()
    this.#hasLeader = false
    this.#onChange()
  }

  #greet(): void {
    this.#followers.clear()
    this.#hasLeader = false
    this.#post(tabGroup()?.isLeader ? { type: 'leading', place: this.#place } : { type: 'asking', tab: this.#tab })
  }

  #sayGoodbye(): void {
    if (tabGroup()?.isLeader) this.#post({ type: 'leader-away' })
    else this.#post({ type: 'follower-away', tab: this.#tab }, this.#firstGroup)
  }

  #post(posted: Infer<typeof news>, group = tabGroup()?.id): void {
    if (group !== undefined) this.#channel?.postMessage({ group, news: posted })
  }

  #receive(data: unknown): void {
    const group = tabGroup()
    const heard = accepts(message, data) ? message.check(data, 'message') : null
    if (group === null || heard?.group !== group.id) return
    if (group.isLeader) this.#hearFollower(heard.news)
    else this.#hearLeader(heard.news)
    this.#onChange()
  }

  #hearFollower(heard: Infer<typeof news>): void {
    if (heard.type === 'follower-away') this.#followers.delete(heard.tab)
    else if ('tab' in heard) this.#followers.add(heard.tab)
    if (heard.type === 'asking') this.lead(this.#place)
  }

  #hearLeader(heard: Infer<typeof news>): void {
    if (heard.type === 'leader-away') this.#hasLeader = false
    if (heard.type !== 'leading') return
    this.#hasLeader = true
    this.#post({ type: 'following', tab: this.#tab })
    if (heard.place === null || !URL.canParse(heard.place)) return
    const { href } = new URL(heard.place)
    // A second entry in the history would count as the user's own navigation, and would keep a script from closing the tab.
    if (href.startsWith(this.#siteRoot) && placeKeyOf(href) !== placeKeyOf(location.href)) location.replace(href)
  }
}
