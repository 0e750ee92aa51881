// Reconnection after a direct connection breaks while both tabs still discover each other.

import { type BrowserContext, expect, test } from '@playwright/test'
import { exchange, expectExchanged, expectPeers, openRoomTab, type RoomTab } from './room-tabs.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

declare global {
  interface Window {
    connections: RTCPeerConnection[]
  }
}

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

test('two tabs lose nothing when their connection breaks, whichever side notices it', async ({ context }) => {
  const tabs = await openConnectedTabs(context)
  for (const [number, { page }] of tabs.entries()) {
    await page.evaluate(() => {
      for (const connection of window.connections) connection.close()
    })
    await exchange(tabs, number)
    await expectExchanged(tabs, [0, 1].slice(0, number + 1))
    await page.waitForFunction(() => window.connections.some(({ connectionState }) => connectionState === 'connected'))
    await expectPeers(tabs[0], [tabs[1]], 'direct')
    await expectPeers(tabs[1], [tabs[0]], 'direct')
  }
})

test('a connection is closed if the peer opens an extra data channel', async ({ context }) => {
  const [ann, eve] = await openConnectedTabs(context)
  await eve.page.evaluate(() => void window.connections.at(-1)!.createDataChannel('further'))
  await expect.poll(() => ann.page.evaluate(() => window.connections[0]!.connectionState)).toBe('closed')
})
