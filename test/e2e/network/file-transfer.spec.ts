// Files among real tabs that help each other, while some of them leave and reload.

// @module-tag full

import { expect, test } from '@playwright/test'
import { expectPeers, joinRoomIn, openRoomTab, type RoomTab } from './room-tabs.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
let url: string
test.beforeAll(async () => {
  pages = await serveTestPages()
  url = `${pages.origin}/room.html`
})
test.afterAll(() => pages.close())

const size = 25_000_000

const share = ({ page }: RoomTab): Promise<string> =>
  page.evaluate(size => window.room.files.share(window.fileOf(size), { name: 'lecture.mp4' }), size)

const download = ({ page }: RoomTab): Promise<string> => page.evaluate(() => window.downloadFile())

const listedFile = ({ page }: RoomTab) => page.evaluate(() => window.listedFile())

const digestOfFile = ({ page }: RoomTab): Promise<string> =>
  page.evaluate(async size => {
    const digest = await crypto.subtle.digest('SHA-256', await window.fileOf(size).arrayBuffer())
    return new Uint8Array(digest).join()
  }, size)

test('a large file reaches four tabs even though its seeder leaves and another tab reloads', async ({ context }) => {
  test.setTimeout(240_000)
  const options = { room: 'file' }
  const tabs = await Promise.all(Array.from({ length: 5 }, () => openRoomTab(context, url, options)))
  const [owner, reloaded, ...others] = tabs as [RoomTab, RoomTab, ...RoomTab[]]
  for (const tab of tabs)
    await expectPeers(
      tab,
      tabs.filter(other => other !== tab),
      'direct',
      20_000,
    )
  const expected = await digestOfFile(owner)
  await share(owner)
  const begun = performance.now()
  const downloads = others.map(download)
  void download(reloaded).catch(() => {}) // its page is left
  await expect.poll(async () => (await listedFile(reloaded)).bytes, { timeout: 60_000 }).toBeGreaterThan(size / 4)
  await reloaded.page.goto('about:blank')
  expect(await Promise.all(downloads)).toEqual(others.map(() => expected))
  console.log(`a file of ${size} bytes reached three tabs within ${(performance.now() - begun).toFixed(0)} ms`)
  await owner.page.close()

  const again = await joinRoomIn(reloaded.page, url, options)
  expect((await listedFile(again)).bytes).toBeGreaterThan(0)
  expect(await download(again)).toBe(expected)
})
