// Many tabs of one browser that join a room at once, far more than there are cores: fourteen by default, the fewest that
// use gossip; `TABSWARM_CROWD=30` for thirty.

// @module-tag full

import { expect, type Page, test } from '@playwright/test'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

/** Thirty tabs take less than twenty seconds on two idle cores, and a minute on busy ones. */
const crowd = Number(process.env.TABSWARM_CROWD ?? 14)
const timeoutMs = 150_000

let pages: TestPageServer
test.beforeAll(async () => {
  pages = await serveTestPages()
})
test.afterAll(() => pages.close())

test('tabs that join at once discover each other, and receive a broadcast once', async ({ context }) => {
  test.setTimeout(3 * timeoutMs)
  const tabs = await Promise.all(
    Array.from({ length: crowd }, async () => {
      const page = await context.newPage()
      await page.goto(`${pages.origin}/room.html`)
      await page.waitForFunction(() => window.join !== undefined)
      return page
    }),
  )
  const all = <T>(read: (tab: Page) => Promise<T>) => Promise.all(tabs.map(read))
  const beganMs = performance.now()
  const ids = await all(tab => tab.evaluate(() => window.join({ room: 'crowd', storage: 'memory' })))
  const seen = () => all(tab => tab.evaluate(() => window.room.peers.size))
  const patience = { timeout: timeoutMs, intervals: [1000] }
  await expect.poll(seen, patience).toEqual(Array(crowd).fill(crowd - 1))
  console.log(`${crowd} tabs saw each other after ${((performance.now() - beganMs) / 1000).toFixed(0)} s`)

  await tabs[0]!.evaluate(() => window.room.broadcast(new Uint8Array(7)))
  const said = `broadcast ${ids[0]} 7`
  const heard = () => all(tab => tab.evaluate(said => window.told.filter(line => line === said).length, said))
  await expect.poll(heard, patience).toEqual([0, ...Array(crowd - 1).fill(1)])
})
