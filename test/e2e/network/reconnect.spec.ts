// Reconnection after a direct connection breaks while both tabs still discover each other.

import { type BrowserContext, expect, test } from '@playwright/test'
import { eventsSeenBy, expectPeers, openRoomTab, type RoomTab } from './room-tabs.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

declare global {
  interface Window {
    connections: RTCPeerConnection[]
  }
}

/** Half a second on an idle machine; the aim of the room is five. */
const redialWithinMs = 15_000

let pages: TestPageServer
test.beforeAll(async () => {
  pages = await serveTestPages()
})
test.afterAll(() => pages.close())

async function openConnectedTabs(context: BrowserContext): Promise<readonly [RoomTab, RoomTab]> {
  await context.addInitScript(() => {
    const Real = window.RTCPeerConnection
    window.connections = []
    window.RTCPeerConnection = class extends Real {
      constructor(configuration?: RTCConfiguration) {
        super(configuration)
        window.connections.push(this)
      }
    }
  })
  const options = { room: 'redial' }
  const tabs = [
    await openRoomTab(context, `${pages.origin}/room.html`, options),
    await openRoomTab(context, `${pages.origin}/room.html`, options),
  ] as const
  await expectPeers(tabs[0], [tabs[1]], 'direct')
  await expectPeers(tabs[1], [tabs[0]], 'direct')
  return tabs
}

test('two tabs reconnect after their connection breaks, whichever side notices it', async ({ context }) => {
  const tabs = await openConnectedTabs(context)
  for (const [number, loser] of tabs.entries()) {
    const other = tabs[1 - number]!
    const beganMs = performance.now()
    await loser.page.evaluate(() => window.connections.at(-1)!.close())
    await expectWord(loser, other, 2 * number)
    await expectWord(other, loser, 2 * number + 1)
    console.log(`they speak again after ${((performance.now() - beganMs) / 1000).toFixed(1)} s`)
    await expectPeers(loser, [other], 'direct')
    await expectPeers(other, [loser], 'direct')
  }
  const counts = await Promise.all(tabs.map(({ page }) => page.evaluate(() => window.connections.length)))
  expect(Math.min(...counts)).toBeGreaterThanOrEqual(3) // the first connection, and one after each break
})

test('a connection is closed if the peer opens an extra data channel', async ({ context }) => {
  const [ann, eve] = await openConnectedTabs(context)
  await eve.page.evaluate(() => void window.connections.at(-1)!.createDataChannel('further'))
  await expect.poll(() => ann.page.evaluate(() => window.connections[0]!.connectionState)).toBe('closed')
})

/** Messages are lost while no connection is open, so this one is repeated until it arrives. */
async function expectWord(from: RoomTab, to: RoomTab, message: number): Promise<void> {
  const isHeard = async () => {
    await from.page.evaluate(({ id, message }) => window.room.send(id, Uint8Array.of(message)), { id: to.id, message })
    return (await eventsSeenBy(to)).includes(`message ${from.id} ${message}`)
  }
  await expect.poll(isHeard, { timeout: redialWithinMs, intervals: [50] }).toBe(true)
}
