// One tab shares video and audio, which the other tabs play until it stops.

import { expect, test } from '@playwright/test'
import { openRoomTab } from './room-tabs.ts'
import { mediaShownBy, sharePictureAndTone, showMedia } from './shared-media.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
test.beforeAll(async () => {
  pages = await serveTestPages()
})
test.afterAll(() => pages.close())

test('shared media plays until it stops, even for members that join or subscribe later', async ({ context }) => {
  test.setTimeout(90_000)
  const open = () => openRoomTab(context, `${pages.origin}/room.html`, { room: 'media' })
  const [ann, bob] = [await open(), await open()]
  await showMedia(bob)
  await sharePictureAndTone(ann)
  const late = await open()
  await showMedia(late)
  for (const tab of [bob, late]) {
    await expect.poll(() => mediaShownBy(tab), { timeout: 30_000 }).toEqual([`${ann.id} playing`])
  }
  await ann.page.evaluate(() => dispatchEvent(new Event('stop sharing')))
  for (const tab of [bob, late]) await expect.poll(() => mediaShownBy(tab)).toEqual([`${ann.id} ended`])
})

test('a share ends when its tracks are stopped', async ({ context }) => {
  const open = () => openRoomTab(context, `${pages.origin}/room.html`, { room: 'stopped tracks' })
  const [ann, bob] = [await open(), await open()]
  await showMedia(bob)
  await sharePictureAndTone(ann)
  await expect.poll(() => mediaShownBy(bob), { timeout: 30_000 }).toEqual([`${ann.id} playing`])
  await ann.page.evaluate(() => dispatchEvent(new Event('stop tracks')))
  await expect.poll(() => mediaShownBy(bob)).toEqual([`${ann.id} ended`])
})
