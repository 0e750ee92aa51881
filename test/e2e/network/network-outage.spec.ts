// Rooms during network outages, between computers in network namespaces whose links are taken down and up again.

// @module-tag full

import { expect, test } from '@playwright/test'
import { builtTestPagesFolder } from '../build-pages.ts'
import {
  canCreateNetworkNamespaces,
  createTestNetwork,
  type NetworkedBrowser,
  type TestNetwork,
} from './network-namespaces.ts'
import { eventsSeenBy, expectPeers, openRoomTab } from './room-tabs.ts'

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
      .toMatch(/warning .* (noCandidates|declined)/)
})

test('a disconnected computer is detected within ten seconds, and reconnected within five seconds of its return', async () => {
  test.setTimeout(90_000)
  const [first, second] = [await school.laptop(1), await school.laptop(2)]
  const url = `${school.origin}/room.html`
  const [left, right] = [
    await openRoomTab(await first.browser.newContext(), url, { room: 'school' }),
    await openRoomTab(await second.browser.newContext(), url, { room: 'school' }),
  ]
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
  second.unplug()
  await expectPeers(left, [], 'direct', 10_000)
  second.plugIn()
  // Either side may notice the outage after the other has reconnected: messages of that moment are lost, so they are
  // repeated.
  const saidAgain = async () => {
    await right.page.evaluate(id => window.room.send(id, Uint8Array.of(7)), left.id)
    return await eventsSeenBy(left)
  }
  await expect.poll(saidAgain, { timeout: 5000 }).toContain(`message ${right.id} 7`)
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
})
