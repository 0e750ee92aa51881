// `npm run dev`: the site and the relay work when Vite serves the sources unbundled, starting from an empty cache.

// @module-tag full

import { mkdtemp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { createServer, type ViteDevServer } from 'vite'
import { joinRoomsPage } from './join-rooms-page.ts'

const root = join(import.meta.dirname, '../../..')
/** The first page waits for Vite to prebundle the dependencies and transform several hundred modules. */
const coldStart = { timeout: 120_000 }
test.describe.configure({ mode: 'default', timeout: 240_000 })

let server: ViteDevServer
let origin: string
test.beforeAll(async () => {
  const cacheDir = await mkdtemp(join(root, 'node_modules/.vite-test-'))
  server = await createServer({ root, cacheDir, logLevel: 'warn', server: { host: '127.0.0.1', port: 0 } })
  await server.listen()
  origin = server.resolvedUrls!.local[0]!
})
test.afterAll(async () => {
  await server.close()
  await rm(server.config.cacheDir, { recursive: true })
})

/** Reports a change without touching the checkout, which other tests are reading. */
const reportChange = (path: string) => server.watcher.emit('change', join(root, path))

test('a lab runs, and reloads when its protocol changes', async ({ page }) => {
  await page.goto(`${origin}demo/lab.html?protocol=ping`)
  const node = page.locator('swarm-lab .node').first()
  await expect(node).toBeVisible(coldStart)
  await Promise.all([page.waitForEvent('load'), reportChange('src/protocols/ping/protocol.ts')])
  await expect(node).toBeVisible(coldStart)
})

test('two browser contexts meet through the relay', async ({ browser, context }) => {
  const otherContext = await browser.newContext() // It shares no BroadcastChannel with the first one.
  const ann = await joinRoomsPage(context, { origin, room: 'dev', name: 'Ann' })
  const bob = await joinRoomsPage(otherContext, { origin, room: 'dev', name: 'Bob' })
  await expect(ann.locator('swarm-room [part=peers]')).toContainText('Bob', coldStart)
  await expect(bob.locator('swarm-room [part=peers]')).toContainText('Ann')
  await otherContext.close()
})

test('a translated chapter shows its lab, and reloads when its Markdown changes', async ({ page }) => {
  await page.goto(`${origin}demo/course/es/consensus.html`)
  const lab = page.locator('swarm-lab').first()
  await lab.scrollIntoViewIfNeeded()
  await expect(lab.locator('.node').first()).toBeVisible(coldStart)
  await expect(lab.getByRole('button', { name: 'Reproducir' })).toBeVisible()
  await Promise.all([page.waitForEvent('load'), reportChange('demo/course/es/consensus.md')])
})

test('a docs page reloads when its Markdown changes, and the search builds its index on first use', async ({
  page,
}) => {
  await page.goto(`${origin}demo/docs/pages/quick-start.html`)
  await expect(page.getByRole('button', { name: 'Copy' }).first()).toBeVisible(coldStart)
  await Promise.all([page.waitForEvent('load'), reportChange('demo/docs/pages/quick-start.md')])
  await page.getByRole('button', { name: 'Search' }).click()
  await page.getByRole('combobox', { name: 'Search' }).fill('paxos')
  await expect(page.getByRole('group', { name: 'Labs' })).toContainText('Paxos', coldStart)
})

test('the playground compiles and runs its starter', async ({ page }) => {
  await page.goto(`${origin}demo/playground.html`)
  await expect(page.frameLocator('iframe').locator('swarm-lab .node').first()).toBeVisible(coldStart)
})

test('an assignment runs its Python starter', async ({ page }) => {
  await page.goto(`${origin}demo/assignments/en/exactly-once-rpc.html`)
  await page.getByRole('button', { name: 'Python' }).click(coldStart)
  await page.getByRole('button', { name: 'Run tests' }).click()
  await expect(page.getByRole('status')).toContainText('Stages passed: 0', coldStart)
})

test('the API reference is built on first request', async ({ request }) => {
  const response = await request.get(`${origin}reference/modules/tabswarm.html`, { timeout: 0 })
  expect(await response.text()).toContain('joinRoom')
})
