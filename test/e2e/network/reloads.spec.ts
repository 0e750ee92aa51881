// Repeated reloads of one tab in a room of real tabs.

import { expect, test } from '@playwright/test'
import { repetitions } from '../../support/tiers.ts'
import { connectionsOf, eventsSeenBy, joinRoomIn } from './room-tabs.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
test.beforeAll(async () => {
  pages = await serveTestPages()
})
test.afterAll(() => pages.close())

test('a tab that reloads repeatedly is always listed once, with the same ID', async ({ context }) => {
  test.setTimeout(90_000)
  const url = `${pages.origin}/room.html`
  const [left, right] = [
    await joinRoomIn(await context.newPage(), url, { room: 'reloads' }),
    await joinRoomIn(await context.newPage(), url, { room: 'reloads' }),
  ]
  for (let number = 0; number < repetitions(25); number++) {
    const again = await joinRoomIn(right.page, url, { room: 'reloads' })
    expect(again.id).toBe(right.id)
    await expect.poll(() => connectionsOf(again), { timeout: 5000 }).toEqual({ [left.id]: 'direct' })
  }
  await expect.poll(() => connectionsOf(left)).toEqual({ [right.id]: 'direct' })
  await left.page.evaluate(() => window.room.broadcast(new Uint8Array(3)))
  await expect.poll(() => eventsSeenBy(right)).toContain(`broadcast ${left.id} 3`)
})
