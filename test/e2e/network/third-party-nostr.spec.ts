// This smoke test meets through a third-party Nostr relay, so that a misreading of NIP-01 that our client and our own test
// relay share cannot go unnoticed.

// @module-tag full

import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { EventRepository } from '@nostr-relay/common'
import { NostrRelay } from '@nostr-relay/core'
import { test as base, expect } from '@playwright/test'
import { WebSocketServer } from 'ws'
import { eventsSeenBy, expectPeers, openRoomTab } from './room-tabs.ts'
import { serveTestPages } from './test-page-server.ts'

/** The relay stores nothing as long as it recognizes our events as ephemeral. */
class NoStorage extends EventRepository {
  isSearchSupported = () => false
  find = () => []
  destroy = async () => {}
  upsert(): never {
    throw new Error('Expected only ephemeral events.')
  }
}

const test = base.extend<{ nostr: { url: string; verdicts: Set<string> }; origin: string }>({
  async nostr({ browserName: _ }, use) {
    const relay = new NostrRelay(new NoStorage())
    const verdicts = new Set<string>()
    const server = new WebSocketServer({ port: 0, host: '127.0.0.1' })
    server.on('connection', socket => {
      relay.handleConnection(socket)
      socket.on('close', () => relay.handleDisconnect(socket))
      socket.on('message', async data => {
        const result = await relay.handleMessage(socket, JSON.parse(`${data}`))
        if (result?.messageType === 'EVENT') verdicts.add(result.success ? 'accepted' : `${result.message}`)
      })
    })
    await once(server, 'listening')
    await use({ url: `ws://127.0.0.1:${(server.address() as AddressInfo).port}/`, verdicts })
    for (const socket of server.clients) socket.terminate()
    server.close()
    await relay.destroy()
  },
  async origin({ browserName: _ }, use) {
    const pages = await serveTestPages()
    await use(pages.origin)
    await pages.close()
  },
})

test('two devices meet through @nostr-relay/core, which accepts every event', async ({ browser, origin, nostr }) => {
  // Separate contexts share no storage or channel, and the page server has no relay.
  const contexts = [await browser.newContext(), await browser.newContext()]
  const options = { room: 'cs101', meet: 'anywhere' as const, nostrRelays: [nostr.url], iceServers: [] }
  const ann = await openRoomTab(contexts[0]!, `${origin}/room.html`, options)
  const bob = await openRoomTab(contexts[1]!, `${origin}/room.html`, options)
  await expectPeers(ann, [bob], 'direct', 30_000)
  await expectPeers(bob, [ann], 'direct', 30_000)
  await ann.page.evaluate(id => window.room.send(id, Uint8Array.of(1, 2, 3)), bob.id)
  await expect.poll(() => eventsSeenBy(bob)).toContain(`message ${ann.id} 1,2,3`)
  expect([...nostr.verdicts]).toEqual(['accepted'])
  for (const context of contexts) await context.close()
})
