// Rooms and the back-forward cache. Playwright disables that cache, so this test starts a Chromium of its own.

import { expect, test } from '@playwright/test'
import { type DevTools, type DevToolsTab, openDevTools } from './chromium-devtools.ts'
import { loopbackFlags, serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
let browser: DevTools
test.beforeAll(async () => {
  pages = await serveTestPages()
  browser = await openDevTools([...loopbackFlags, '--use-fake-ui-for-media-stream'])
})
test.afterAll(async () => {
  await browser.close()
  await pages.close()
})

const patience = { timeout: 20_000 }

/** Resolves with the peer id. Retries, because there is no page to evaluate in during a navigation. */
async function join(tab: DevToolsTab): Promise<string> {
  await expect.poll(() => tab.evaluate('typeof window.join').catch(() => 'no page'), patience).toBe('function')
  return await tab.evaluate(`window.join({ room: 'back' })`)
}

test('navigating away leaves the room, and Back rejoins it without a reload', async () => {
  const [stays, goes] = [
    await browser.openTab(`${pages.origin}/room.html`),
    await browser.openTab(`${pages.origin}/room.html`),
  ]
  await join(stays)
  const id = await join(goes)
  const seen = () =>
    stays.evaluate<string>(`[...window.room.peers.values()].map(({ id, route }) => id + ' ' + route).join()`)
  await expect.poll(seen, patience).toBe(`${id} direct`)
  await goes.evaluate(`window.wasHere = true; location.href = './acceptance.html'; 0`)
  await expect.poll(seen, patience).toBe('')
  await expect.poll(() => goes.evaluate('location.pathname').catch(() => ''), patience).toBe('/acceptance.html')
  await goes.evaluate('history.back(); 0')
  await expect.poll(() => goes.evaluate('location.pathname').catch(() => ''), patience).toBe('/room.html')
  expect(await goes.evaluate('window.wasHere')).toBe(true) // the page itself, not a new one
  await expect.poll(seen, patience).toBe(`${id} direct`)
  await goes.evaluate('window.room.broadcast(new Uint8Array(3))')
  await expect.poll(() => stays.evaluate('window.told'), patience).toContain(`broadcast ${id} 3`)
})
