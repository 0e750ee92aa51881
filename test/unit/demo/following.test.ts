// Tests which tabs follow which, and where to, in a browser whose tabs share local storage and a broadcast channel.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Following } from '../../../demo/shared/following.ts'
import { openTab, tabGroup } from '../../../src/services/page/browser-tabs.ts'

const site = 'https://school.example/tabswarm/'
const liveLab = `${site}demo/lab.html?protocol=raft#room=secret&meet=tabs&lab=raft`

function newStorage() {
  const stored = new Map<string, string>()
  return { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) }
}

let tabs: Tab[]
let inFlight: { readonly from: Tab | null; readonly data: unknown }[]

/** The code under test reads globals, so each tab installs its own before it runs. */
class Tab {
  url: string
  historyLength = 1
  replaceCount = 0
  #following: Following | null = null
  #page = new EventTarget()
  #navigationType = 'navigate'
  readonly #sessionStorage = newStorage()

  constructor(url: string) {
    this.url = url
    tabs.push(this)
  }

  /** Runs code on this tab's page, and then delivers all messages. */
  run<Result>(code: (following: Following) => Result): Result {
    this.#install()
    this.#following ??= new Following(new URL(site), () => {})
    const result = code(this.#following)
    deliver()
    return result
  }

  /** The tab has not loaded its page yet. */
  open(): Tab {
    this.run(() => openTab(this.url))
    return new Tab(this.url)
  }

  load(type = 'navigate'): this {
    this.leavePage()
    this.#navigationType = type
    this.run(() => {})
    return this
  }

  followLink(url: string): void {
    this.leavePage()
    this.url = url
    this.historyLength++
    this.load()
  }

  leavePage(): void {
    this.dispatch(new Event('pagehide'))
    this.#page = new EventTarget()
    this.#following = null
    deliver()
  }

  close(): void {
    this.leavePage()
    tabs = tabs.filter(tab => tab !== this)
  }

  dispatch(event: Event): void {
    this.#install()
    this.#page.dispatchEvent(event)
  }

  #install(): void {
    const addEventListener = this.#page.addEventListener.bind(this.#page)
    const postMessage = (data: unknown) => inFlight.push({ from: this, data })
    const replace = (url: string) => {
      this.url = url
      this.replaceCount++
    }
    vi.stubGlobal('sessionStorage', this.#sessionStorage)
    vi.stubGlobal('history', { length: this.historyLength })
    vi.stubGlobal('location', { href: this.url, replace })
    vi.stubGlobal('performance', { getEntriesByType: () => [{ name: this.url, type: this.#navigationType }] })
    vi.stubGlobal('addEventListener', addEventListener)
    vi.stubGlobal(
      'BroadcastChannel',
      class {
        addEventListener = addEventListener
        postMessage = postMessage
      },
    )
  }
}

function deliver(): void {
  for (let next = inFlight.shift(); next !== undefined; next = inFlight.shift())
    for (const tab of tabs) if (tab !== next.from) tab.dispatch(new MessageEvent('message', { data: next.data }))
}

const lead = (tab: Tab, place: string | null) => tab.run(following => following.lead(place))
const followerCountOf = (tab: Tab) => tab.run(following => following.followerCount)
const isFollowing = (tab: Tab) => tab.run(following => following.isFollowing)

let first: Tab

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'] })
  vi.stubGlobal('localStorage', newStorage())
  vi.stubGlobal('navigator', {}) // Without Web Locks, a tab relies on the goodbyes of the others.
  vi.stubGlobal('open', () => null)
  tabs = []
  inFlight = []
  first = new Tab(`${site}#gossip`).load()
})

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

test('opened tabs follow their opener, and a tab that the user opened by hand does not', () => {
  const second = first.open().load()
  const third = second.open().load()
  const byHand = new Tab(first.url).load()
  lead(first, liveLab)
  expect([second.url, third.url, byHand.url]).toEqual([liveLab, liveLab, `${site}#gossip`])
  expect(followerCountOf(first)).toBe(2)
})

test('a tab that loads slowly catches up with its opener', () => {
  const second = first.open()
  lead(first, `${site}#vote`)
  expect(second.load().url).toBe(`${site}#vote`)
})

test('a tab that never loaded does not turn a much later one into a follower', () => {
  first.open()
  vi.advanceTimersByTime(60_000)
  expect(isFollowing(new Tab(first.url).load())).toBe(false)
})

test('reloading either tab moves neither, and keeps them together', () => {
  const second = first.open().load()
  lead(first.load('reload'), first.url)
  expect(second.load('reload').replaceCount).toBe(0)
  expect(followerCountOf(first)).toBe(1)
  lead(first, liveLab)
  expect(second.url).toBe(liveLab)
})

test('a follower stays in a run whose link changes when other devices are invited', () => {
  const second = first.open().load()
  lead(first, liveLab)
  lead(first, liveLab.replace('meet=tabs', 'relay=%2Frelay'))
  expect(second.replaceCount).toBe(1)
})

test('followers wait while the leader simulates or is elsewhere, and then rejoin it', () => {
  const second = first.open().load()
  first.followLink(`${site}demo/lab.html?protocol=raft`)
  expect(isFollowing(second)).toBe(true)
  first.leavePage()
  expect(isFollowing(second)).toBe(false)
  expect(second.replaceCount).toBe(0)
  lead(first.load(), liveLab)
  expect(second.url).toBe(liveLab)
})

const navigations: [string, (tab: Tab) => void][] = [
  ['choosing another demo', tab => tab.run(following => following.takeControl())],
  ['following a link', tab => tab.followLink(tab.url)],
  [
    'following an anchor',
    tab => {
      tab.historyLength++
      tab.dispatch(new Event('hashchange'))
      deliver()
    },
  ],
]

test.each(navigations)('%s ends the following for that tab only, until it follows again', (_, navigate) => {
  const second = first.open().load()
  const third = first.open().load()
  navigate(second)
  expect(followerCountOf(first)).toBe(1)
  second.load('reload')
  lead(first, liveLab)
  expect([second.url, third.url]).toEqual([`${site}#gossip`, liveLab])
  second.run(following => following.follow())
  expect(second.url).toBe(liveLab)
  expect(isFollowing(second.load())).toBe(true)
})

test.each(navigations)('after the leader has closed, %s makes a tab lead the others', (_, navigate) => {
  const second = first.open().load()
  const third = first.open().load()
  first.close()
  const reopened = third.open().load()
  navigate(second)
  lead(second, liveLab)
  expect([third.url, reopened.url]).toEqual([liveLab, liveLab])
})

test('a leader that returns from another page takes its followers back', () => {
  const second = first.open().load()
  const third = first.open().load()
  first.leavePage()
  second.run(following => following.takeControl())
  lead(first.load(), liveLab)
  expect([second.url, third.url]).toEqual([`${site}#gossip`, liveLab])
  expect(second.run(following => following.canFollow)).toBe(true)
})

test('gathering brings along every tab that was counted, even one that had stopped following', () => {
  const second = first.open().load()
  first.open().load().close()
  second.run(following => following.takeControl())
  expect(first.run(following => following.tabCount)).toBe(2)
  first.run(following => following.gather())
  lead(first, liveLab)
  expect(second.url).toBe(liveLab)
})

test('a former follower leads only the tabs that it opens afterward', () => {
  const second = first.open().load()
  const third = first.open().load()
  second.run(following => following.takeControl())
  const fourth = second.open().load()
  lead(second, liveLab)
  expect([first.url, third.url, fourth.url]).toEqual([`${site}#gossip`, `${site}#gossip`, liveLab])
})

test.each([
  'https://evil.example/tabswarm/',
  'https://school.example/other-site/',
  `${site}../other-site/`,
  'javascript:alert(1)',
  'no URL',
  42,
])('a follower ignores the place %s', place => {
  const second = first.open().load()
  const group = first.run(tabGroup)?.id
  first.close()
  const announce = (place: unknown) => {
    inFlight.push({ from: null, data: { type: 'here', group, tab: 'other', role: 'leader', place } })
    deliver()
  }
  announce(place)
  expect(second.replaceCount).toBe(0)
  announce(liveLab)
  expect(second.replaceCount).toBe(1)
})
