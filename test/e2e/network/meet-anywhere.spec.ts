// Visitors of a static page meet over Nostr relays. Each browser context is a computer: it shares no channel with the others.

// @module-tag full

import { type Browser, expect, test } from '@playwright/test'
import { startNostrRelay, type TestNostrRelay } from '../../unit/network/discovery/nostr/nostr-relay.ts'
import { closeAll, eventsSeenBy, expectPeers, openRoomTab, type RoomTab } from './room-tabs.ts'
import { loopbackPermissions, serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
let relays: TestNostrRelay[]
test.beforeAll(async () => {
  pages = await serveTestPages()
})
test.beforeEach(async () => {
  relays = await Promise.all([
    startNostrRelay({ refusal: 'blocked: unknown key' }),
    startNostrRelay({ delaysMs: (_, number) => (number % 4 === 0 ? [] : [(number * 37) % 300]) }),
    startNostrRelay({ delaysMs: () => [50, 100] }),
  ])
})
test.afterEach(() => Promise.all(relays.map(relay => relay.stop())))
test.afterAll(() => pages.close())

async function visit(browser: Browser, room: string, password?: string): Promise<RoomTab> {
  const context = await browser.newContext({ permissions: [...loopbackPermissions] })
  return await openRoomTab(context, `${pages.origin}/room.html`, {
    room,
    meet: 'anywhere',
    nostrRelays: relays.map(({ url }) => url),
    iceServers: [], // tests contact no third party
    ...(password !== undefined && { password }),
  })
}

test('two computers connect directly, and meet again after one has closed its tab', async ({ browser }) => {
  const [left, right] = [await visit(browser, 'cs101'), await visit(browser, 'cs101')]
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
  await left.page.evaluate(id => window.room.send(id, Uint8Array.of(1, 2, 3)), right.id)
  await expect.poll(() => eventsSeenBy(right)).toContain(`message ${left.id} 1,2,3`)
  await right.page.close({ runBeforeUnload: true }) // Closing the context may end the page before it has said goodbye.
  await expectPeers(left, [], 'direct')
  const again = await visit(browser, 'cs101')
  await expectPeers(left, [again], 'direct')
  await closeAll([left, right, again])
})

test('a password keeps out peers that know only the room name', async ({ browser }) => {
  const [left, right, stranger] = [
    await visit(browser, 'closed', 'correct horse'),
    await visit(browser, 'closed', 'correct horse'),
    await visit(browser, 'closed', 'battery staple'),
  ]
  await expectPeers(left, [right], 'direct')
  await expect.poll(async () => (await eventsSeenBy(stranger)).join()).toContain('it uses another password')
  await expectPeers(stranger, [], 'direct')
  await closeAll([left, right, stranger])
})

test('a newcomer reaches all members, although only three stay on the relays', async ({ browser }) => {
  test.setTimeout(180_000)
  const tabs = await Promise.all(Array.from({ length: 5 }, () => visit(browser, 'mesh')))
  for (const tab of tabs) {
    const others = tabs.filter(other => other !== tab)
    await expectPeers(tab, others, 'direct', 30_000)
  }
  expect(relays[2]!.events.length).toBeLessThan(100)
  await expect.poll(() => relays[2]!.clientCount, { timeout: 40_000 }).toBe(3)
  const newcomer = await visit(browser, 'mesh')
  await expectPeers(newcomer, tabs, 'direct', 30_000)
  await closeAll([...tabs, newcomer])
})
