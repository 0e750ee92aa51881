// Which tab runs which of a browser's peers, and what happens to them when tabs open and close.

import { expect, it, vi } from 'vitest'
import { english } from '../../../../src/locales/translator.ts'
import type { CrossTabLocks } from '../../../../src/network/base/identity/cross-tab-lock.ts'
import type { PageSwarm } from '../../../../src/services/page/swarm.ts'
import { windowTitle } from '../../../../src/services/page/windows.ts'
import { until } from '../activities/swarm-pages.ts'
import { type TestTabOptions, testBrowser } from './test-browser.ts'

const browser = testBrowser()

const namesIn = ({ peers }: PageSwarm) => peers.map(({ name }) => name).join(' ')
const windowsOf = ({ view }: PageSwarm) =>
  view.windows.map(window => {
    const names = view.members.filter(member => member.window?.key === window.key).map(({ name }) => name)
    return `${windowTitle(window, english)}: ${names.join(' ')}`
  })
const idOf = ({ view }: PageSwarm, name: string) => view.members.find(member => member.name === name)!.id

async function expectSoon<Value>(actual: () => Value, expected: Value): Promise<void> {
  await until(() => JSON.stringify(actual()) === JSON.stringify(expected), 20_000).catch(() => {})
  expect(actual()).toEqual(expected)
}

async function openTab(...options: Parameters<typeof browser.openSwarm>): Promise<PageSwarm> {
  const swarm = browser.openSwarm(...options)
  await until(() => swarm.peers.length > 0 && !swarm.isStarting)
  await vi.advanceTimersByTimeAsync(200)
  return swarm
}

it('gives each new tab a stand-in, with its identity, and adds a peer once none is left', async () => {
  const first = await openTab()
  const ids = first.peers.map(({ id }) => id)
  expect(windowsOf(first)).toEqual(['This tab: Elk Fox Owl Yak'])
  const second = await openTab()
  await expectSoon(() => windowsOf(second), ['This tab: Fox', 'Tab 1: Elk Owl Yak'])
  const tabs = [first, second, await openTab(), await openTab()]
  expect(tabs.map(namesIn)).toEqual(['Elk', 'Fox', 'Owl', 'Yak'])
  expect(tabs.map(({ peers }) => peers[0]?.id)).toEqual(ids)
  expect(first.latestEvent).toMatchObject({ type: 'moved', member: { name: 'Yak' } })
  expect(namesIn(await openTab())).toBe('Bee')
  expect(first.latestEvent).toMatchObject({ type: 'joined', member: { name: 'Bee' } })
})

it('gives tabs that open at the same moment different peers', async () => {
  const first = await openTab()
  const tabs = [first, ...Array.from({ length: 4 }, () => browser.openSwarm())]
  await expectSoon(() => tabs.map(namesIn).sort(), ['Bee', 'Elk', 'Fox', 'Owl', 'Yak'])
})

it('keeps a stand-in in the view while it moves', async () => {
  const first = await openTab()
  const counts = new Set<number>()
  first.subscribe(() => counts.add(first.view.members.length))
  await openTab()
  expect([...counts]).toEqual([4])
})

it('loses only a closed tab’s own peer, which can be reopened with its identity', async () => {
  const first = await openTab()
  const elk = idOf(first, 'Elk')
  const open = vi.fn()
  const second = await openTab({}, { open })
  first.close()
  await expectSoon(() => windowsOf(second), ['This tab: Fox Owl Yak'])
  expect(second.latestEvent).toMatchObject({ type: 'lost', member: { name: 'Elk' } })
  expect(second.lostPeers.map(({ name }) => name)).toEqual(['Elk'])
  expect(namesIn(await openTab())).toBe('Owl')

  second.reopen(second.lostPeers[0]!)
  expect(open).toHaveBeenCalledOnce()
  const reopened = await openTab()
  expect(reopened.peers.map(({ id }) => id)).toEqual([elk])
  expect([second.lostPeers, second.latestEvent?.type, reopened.latestEvent?.type]).toEqual([[], 'returned', 'returned'])
})

it('keeps a tab’s peer across a reload, but not for a duplicate of the tab', async () => {
  await openTab()
  const session = new Map<string, number>()
  const second = await openTab({}, { session })
  second.close()
  const reloaded = await openTab({}, { session })
  expect([namesIn(reloaded), reloaded.latestEvent]).toEqual(['Fox', null])
  expect(namesIn(await openTab({}, { session: new Map(session) }))).toBe('Owl')
})

it('starts a new visit with four peers again', async () => {
  const tabs = [await openTab(), await openTab()]
  tabs[0]?.addPeer()
  await expectSoon(() => namesIn(tabs[0]!), 'Elk Owl Yak Bee')
  for (const tab of tabs) tab.close()
  await vi.advanceTimersByTimeAsync(1000)
  expect(namesIn(await openTab({ isNewVisit: true }))).toBe('Elk Fox Owl Yak')
})

it('restarts a closed stand-in in the same tab where no tab can be opened', async () => {
  const swarm = await openTab()
  swarm.closePeer({ id: idOf(swarm, 'Owl') })
  await expectSoon(() => windowsOf(swarm), ['This tab: Elk Fox Yak'])
  await vi.advanceTimersByTimeAsync(5000)
  expect(swarm.latestEvent).toMatchObject({ type: 'lost', member: { name: 'Owl' } })
  swarm.reopen(swarm.lostPeers[0]!)
  await expectSoon(() => namesIn(swarm), 'Elk Fox Owl Yak')
})

it('adds a peer for an invited device, which sees all of the browser’s tabs as one window', async () => {
  const first = await openTab()
  await openTab()
  const guest = await openTab({ isOwn: false })
  await expectSoon(() => windowsOf(guest), ['This tab: Elk', 'Computer: Elk Fox Owl Yak'])
  expect(first.latestEvent).toMatchObject({ type: 'joined', member: { place: 'device' } })
  expect(namesIn(first)).toBe('Elk Owl Yak')
})

it('keeps injected faults when peers move, even after the tab that injected them has closed', async () => {
  const first = await openTab()
  const [fox, owl, yak] = ['Fox', 'Owl', 'Yak'].map(name => idOf(first, name))
  first.setOnline({ id: fox! }, false)
  first.faults.inject({ type: 'cut', from: owl!, to: yak! })
  const second = await openTab()
  first.close()
  await expectSoon(() => namesIn(second), 'Fox Owl Yak')
  const third = await openTab()
  for (const { faults } of [second, third])
    expect([faults.active.isOffline(fox!), faults.active.isCut(owl!, yak!)]).toEqual([true, true])
})

it('moves a stand-in’s faults with it in a public swarm', async () => {
  const room = { isOwn: false, isPublic: true, isNewVisit: false, key: 'public' }
  const first = await openTab(room)
  first.addPeer()
  await until(() => first.peers.length === 2)
  const standIn = first.peers[1]!
  first.setOnline(standIn, false)
  const second = await openTab(room)
  expect(second.peers.map(({ id, isOnline }) => [id, isOnline])).toEqual([[standIn.id, false]])
})

it('takes another peer if the tab that runs a stand-in does not give it up', async () => {
  const neverReleasesFox: CrossTabLocks = {
    async acquire(name, waitMs) {
      const release = await browser.locks.acquire(name, waitMs)
      return release && name.endsWith('run 1') ? () => {} : release
    },
  }
  await openTab({}, { locks: neverReleasesFox })
  expect(namesIn(await openTab())).toBe('Owl')
})

it('stops a stand-in whose lock another tab has taken', async () => {
  const losses = new Map<string, () => void>()
  const locks: TestTabOptions['locks'] = {
    async acquire(name, waitMs, onLost = () => {}) {
      if (losses.has(name)) return null
      losses.set(name, onLost)
      return await browser.locks.acquire(name, waitMs)
    },
  }
  const swarm = await openTab({}, { locks })
  const { room } = swarm.peers[1]!
  losses.get('test run 1')?.()
  await vi.advanceTimersByTimeAsync(5000)
  expect([room.signal.aborted, namesIn(swarm)]).toEqual([true, 'Elk Owl Yak'])
})

it('gives the peers the author’s names in every tab, whatever the user is called', async () => {
  localStorage.setItem('tabswarm name', 'Zoe')
  const starting = { count: 3, names: ['Ana', 'Elk', 'Cleo'] }
  const first = await openTab({}, { starting })
  const second = await openTab({}, { starting })
  first.addPeer()
  await expectSoon(() => second.view.members.map(({ name }) => name), ['Ana', 'Elk', 'Cleo', 'Fox'])
  expect(namesIn(second)).toBe('Elk')
})
