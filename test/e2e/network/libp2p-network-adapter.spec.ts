// Acceptance suite of network adapters for the libp2p adapter in a real browser, direct and tunnelled.

// @module-tag full

import { expect, test } from '@playwright/test'
import { adapterAcceptance } from '../../unit/network/transport/network-adapter.acceptance.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
test.beforeAll(async () => {
  pages = await serveTestPages()
})
test.afterAll(() => pages.close())

for (const kind of ['direct', 'carried'] as const) {
  for (const { claim } of adapterAcceptance) {
    test(`libp2p, ${kind}: ${claim}`, async ({ page }) => {
      await page.goto(`${pages.origin}/acceptance.html`)
      await page.evaluate(([kind, claim]) => window.runClaim(kind, claim), [kind, claim] as const)
    })
  }
}

test('two peers migrate from a tunnel to a direct connection without losing or duplicating a message', async ({
  page,
}) => {
  await page.goto(`${pages.origin}/acceptance.html`)
  const { routes, received } = await page.evaluate(() => window.moveWhileTalking())
  expect(routes).toEqual(['tabs', 'direct'])
  expect(received).toEqual(received.map((_, index) => index))
  expect(received.length).toBeGreaterThan(100)
})
