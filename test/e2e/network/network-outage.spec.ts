// Rooms during network outages, between computers in network namespaces.

// @module-tag full

import { expect, test } from '@playwright/test'
import { builtTestPagesFolder } from '../build-pages.ts'
import {
  canCreateNetworkNamespaces,
  createTestNetwork,
  type NetworkedBrowser,
  type TestNetwork,
} from './network-namespaces.ts'
import { eventsSeenBy, exchange, expectExchanged, expectPeers, expectReachable, openRoomTab } from './room-tabs.ts'

test.use({ permissions: [] }) // these computers have a network, and need no loopback candidates
test.skip(!canCreateNetworkNamespaces(), 'network namespaces need root')

let school: TestNetwork
test.beforeAll(async () => {
  school = await createTestNetwork(builtTestPagesFolder())
})
test.afterAll(() => school.close())

test('where a firewall drops UDP, the relay tunnels ten megabytes, and both rooms report why', async () => {
  test.setTimeout(90_000)
  const laptops = [await school.laptop(3), await school.laptop(4)]
  for (const laptop of laptops) laptop.blockUdp()
  const open = async ({ browser }: NetworkedBrowser) =>
    await openRoomTab(await browser.newContext(), `${school.origin}/room.html`, { room: 'firewall' })
  const [left, right] = [await open(laptops[0]!), await open(laptops[1]!)]
  await expectPeers(left, [right], 'relay')
  await expectPeers(right, [left], 'relay')
  const { digest, response } = await left.page.evaluate(id => window.sendStream(id, 10_000_000), right.id)
  expect(response).toBe(digest)
  for (const tab of [left, right])
    await expect
      .poll(async () => (await eventsSeenBy(tab)).join('\n'), { timeout: 30_000 })
      .toMatch(/warning .* (no-candidates|declined)/)
})

async function connectPair(number: number, route: 'direct' | 'relay') {
  const laptops = [await school.laptop(number), await school.laptop(number + 1)] as const
  if (route === 'relay') for (const laptop of laptops) laptop.isolate()
  const open = async ({ browser }: NetworkedBrowser) =>
    await openRoomTab(await browser.newContext(), `${school.origin}/room.html`, { room: `pair ${number}` })
  const tabs = [await open(laptops[0]), await open(laptops[1])] as const
  await expectPeers(tabs[0], [tabs[1]], route)
  await expectPeers(tabs[1], [tabs[0]], route)
  return { laptops, tabs }
}

test('an unplugged computer becomes unreachable, and catches up within five seconds of its return', async () => {
  const { laptops, tabs } = await connectPair(1, 'direct')
  laptops[1].unplug()
  await exchange(tabs, 1)
  await expectReachable(...tabs, false)
  await exchange(tabs, 2)
  laptops[1].plugIn()
  await exchange(tabs, 3)
  await expectExchanged(tabs, [1, 2, 3], 5000)
  await expectReachable(...tabs, true)
  await expectPeers(tabs[0], [tabs[1]], 'direct')
  await expectPeers(tabs[1], [tabs[0]], 'direct')
})

test('relayed peers lose nothing in a blackout', async () => {
  const { laptops, tabs } = await connectPair(5, 'relay')
  laptops[1].startBlackout()
  await exchange(tabs, 1)
  await expectReachable(...tabs, false)
  await exchange(tabs, 2)
  laptops[1].endBlackout()
  await expectExchanged(tabs, [1, 2])
  await expectReachable(...tabs, true)
})

test('a computer whose new address has no direct path moves to the relay and loses nothing', async () => {
  const { laptops, tabs } = await connectPair(7, 'direct')
  for (const laptop of laptops) laptop.isolate()
  laptops[1].changeAddress()
  await exchange(tabs, 1)
  await expectExchanged(tabs, [1])
  await expectPeers(tabs[0], [tabs[1]], 'relay')
})

test('a computer that stays silent leaves after about 45 seconds, and rejoins when it returns', async () => {
  test.setTimeout(150_000)
  const { laptops, tabs } = await connectPair(9, 'direct')
  const startMs = performance.now()
  laptops[1].startBlackout()
  await Promise.all(tabs.map(tab => expectPeers(tab, [], 'direct', 60_000)))
  expect(performance.now() - startMs).toBeGreaterThan(40_000)
  laptops[1].endBlackout()
  await expectPeers(tabs[0], [tabs[1]], 'direct', 30_000)
  await expectPeers(tabs[1], [tabs[0]], 'direct')
})
