// Tests the distributed hash table between two tabs, and checks that it loads only on first use.

import { expect, type Page, test } from '@playwright/test'
import { expectPeers, openRoomTab } from './room-tabs.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
test.beforeAll(async () => {
  pages = await serveTestPages()
})
test.afterAll(() => pages.close())

test('a tab finds a value that another stored, and both load Kademlia on demand', async ({ context }) => {
  const [left, right] = [
    await openRoomTab(context, url(), { room: 'lookup' }),
    await openRoomTab(context, url(), { room: 'lookup' }),
  ]
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
  expect(await Promise.all([left, right].map(({ page }) => filesOf(page, /kademlia/)))).toEqual([[], []])
  const keepers = await left.page.evaluate(() => window.room.dht.put('lesson', Uint8Array.of(1, 2, 3)))
  expect(keepers).toEqual([right.id])
  expect(await right.page.evaluate(async () => [...(await window.room.dht.get('lesson'))!])).toEqual([1, 2, 3])
  expect(await left.page.evaluate(() => window.room.dht.closestPeers('lesson'))).toEqual([right.id])
  for (const { page } of [left, right]) expect(await filesOf(page, /kademlia/)).toHaveLength(1)
})

const url = () => `${pages.origin}/room.html`

const filesOf = async (page: Page, name: RegExp): Promise<string[]> => {
  const files = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name))
  return files.filter(file => name.test(file))
}
