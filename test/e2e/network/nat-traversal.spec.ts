// Rooms between computers behind two different home routers with NAT.

// @module-tag full

import { expect, test } from '@playwright/test'
import type { JoinOptions } from '../../../src/network/app/join/join-room.ts'
import { builtTestPagesFolder } from '../build-pages.ts'
import { canCreateNat, createTestNetwork, type NetworkedBrowser, type TestNetwork } from './network-namespaces.ts'
import { eventsSeenBy, expectPeers, openRoomTab, type RoomTab } from './room-tabs.ts'

test.use({ permissions: [] }) // these computers have a network, and need no loopback candidates
test.skip(!canCreateNat(), 'home routers need root, and the package nftables')

let school: TestNetwork
let laptops: readonly NetworkedBrowser[]
test.beforeAll(async () => {
  test.setTimeout(90_000)
  school = await createTestNetwork(builtTestPagesFolder())
  laptops = [await school.laptopAtHome(5), await school.laptopAtHome(6)]
})
test.afterAll(() => school.close())

async function open(options: JoinOptions): Promise<[RoomTab, RoomTab]> {
  const opening = laptops.map(async ({ browser }) =>
    openRoomTab(await browser.newContext(), `${school.origin}/room.html`, options),
  )
  return (await Promise.all(opening)) as [RoomTab, RoomTab]
}

test('without a STUN server the relay tunnels the data between two home networks, and both rooms report why', async () => {
  test.setTimeout(90_000)
  const [left, right] = await open({ room: 'two homes' })
  await expectPeers(left, [right], 'relay', 30_000)
  await expectPeers(right, [left], 'relay', 30_000)
  const { digest, response } = await left.page.evaluate(id => window.sendStream(id, 3_000_000), right.id)
  expect(response).toBe(digest)
  for (const tab of [left, right])
    await expect
      .poll(async () => (await eventsSeenBy(tab)).join('\n'), { timeout: 30_000 })
      .toMatch(/warning .* (unreachable|no-candidates|declined)/)
})

test('with a STUN server, two home networks connect directly, even by invitation without a relay', async () => {
  test.setTimeout(90_000)
  const iceServers = [{ urls: school.stunServer }]
  const [left, right] = await open({ room: 'two homes with stun', iceServers })
  await expectPeers(left, [right], 'direct', 30_000)
  const [host, guest] = await open({ room: 'by hand', iceServers, relays: [] })
  const invitation = await host.page.evaluate(() => window.room.invite())
  const answer = await guest.page.evaluate(text => window.room.accept(text), invitation)
  expect(await host.page.evaluate(text => window.room.accept(text), answer!)).toBeNull()
  await expectPeers(host, [guest], 'direct', 30_000)
  await host.page.evaluate(id => window.room.send(id, Uint8Array.of(1, 2, 3)), guest.id)
  await expect.poll(() => eventsSeenBy(guest), { timeout: 10_000 }).toContain(`message ${host.id} 1,2,3`)
})
