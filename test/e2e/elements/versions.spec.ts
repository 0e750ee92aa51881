// What a page shows when its relay, another device or another tab runs a different wire version.

import { expect, test } from '@playwright/test'
import { WebSocket } from 'ws'
import { joinRoom } from '../../../src/network/app/join/join-room.ts'
import { deriveRoomKeys } from '../../../src/network/app/join/keys.ts'
import { encodeGreeting, wireVersion } from '../../../src/network/base/versions/greeting.ts'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { joinRoomsPage } from './join-rooms-page.ts'

let relay: Relay
test.afterEach(() => relay.stop())

async function serveWithRelay(wireVersion: number): Promise<string> {
  relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: builtSiteFolder(), wireVersion })
  return `http://127.0.0.1:${relay.port}/`
}

test('an editor asks for a reload when its relay is newer', async ({ page }) => {
  await page.goto(`${await serveWithRelay(wireVersion + 1)}host/documents.html#room=cs101`)
  await expect(page.locator('swarm-editor').getByRole('alert')).toContainText('Reload this page to update.')
})

test('a room says that its relay is older', async ({ context }) => {
  const page = await joinRoomsPage(context, {
    origin: await serveWithRelay(wireVersion - 1),
    room: 'cs101',
    name: 'Ann',
  })
  await expect(page.getByRole('alert')).toContainText('The relay runs an older version')
  await expect(page.getByText('The relay and this page run different versions.')).toBeVisible()
})

test('a room reports an older device and then a newer tab, each for as long as it is there', async ({ context }) => {
  const origin = await serveWithRelay(wireVersion)
  const page = await joinRoomsPage(context, { origin, room: 'cs101', name: 'Ann' })
  const address = { room: 'cs101', site: relay.id }
  const older = await joinRoom({
    ...address,
    relays: [`ws://127.0.0.1:${relay.port}/relay`],
    storage: 'memory',
    wireVersion: wireVersion - 1,
    openWebSocket: url => new WebSocket(url),
  })
  try {
    await expect(page.getByRole('alert')).toContainText('Another member runs an older version')
  } finally {
    await older.leave()
  }
  await expect(page.getByRole('alert')).toHaveCount(0)

  const newer = await context.newPage()
  await newer.goto(`${origin}health`)
  const greeting = [...encodeGreeting({ type: 'here', version: wireVersion + 1, from: older.self })]
  await newer.evaluate(
    ({ name, greeting }) => {
      const channel = new BroadcastChannel(name)
      channel.onmessage = () => channel.postMessage({ greeting: Uint8Array.from(greeting) })
      Object.assign(window, { channel })
    },
    { name: `tabswarm ${(await deriveRoomKeys(address)).rendezvousId}`, greeting },
  )
  await expect(page.getByRole('alert')).toContainText('Reload this page to update.', { timeout: 15_000 })
  await newer.close()
  await expect(page.getByRole('alert')).toHaveCount(0, { timeout: 15_000 }) // It takes three rounds of discovery.
})
