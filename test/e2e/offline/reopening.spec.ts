// Opens pages once, stops the server, and opens them again.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { chromium, expect, type Page } from '@playwright/test'
import { startRelay } from '../../../src/server/server.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { goToEnd, openSection, openShareDialog } from '../elements/lab-sections.ts'
import { insecureHost, loopbackLaunch } from '../network/test-page-server.ts'
import { cachedUrls, clearHttpCache, openAndSave, test, textIn } from './deployment.ts'

function recordMissingFiles(page: Page): readonly string[] {
  const missing: string[] = []
  page.on('requestfailed', request => {
    if (request.url().includes('/assets/') && request.failure()?.errorText !== 'net::ERR_ABORTED')
      missing.push(request.url())
  })
  return missing
}

/** The names of the cached scripts, without their hashes. */
const cachedScripts = async (page: Page) =>
  (await cachedUrls(page)).flatMap(url => /assets\/(.+)-.{8}\.js$/.exec(url)?.[1] ?? [])

test('after one visit, Notes reopens in a restarted browser with the server down', async ({ site }, testInfo) => {
  const launch = () => chromium.launchPersistentContext(testInfo.outputPath('profile'), loopbackLaunch)
  const before = await launch()
  try {
    const page = await before.newPage()
    await page.goto(`${site.origin}demo/docs/pages/index.html`)
    await page.getByRole('banner').getByRole('link', { name: 'Notes' }).click()
    await textIn(page).fill('Written online')
    await expect(page.locator('html')).toHaveAttribute('data-offline', 'ready')
    await site.stop(page)
  } finally {
    await before.close()
  }

  const after = await launch()
  try {
    const page = await after.newPage()
    const missing = recordMissingFiles(page)
    await openAndSave(page, `${site.origin}demo/notes.html`)
    await expect(textIn(page)).toHaveText('Written online')
    expect(missing).toEqual([])
  } finally {
    await after.close()
  }
})

test('Notes saves the code and the catalogs that it has not loaded yet', async ({ page, site }) => {
  await openAndSave(page, `${site.origin}demo/notes.html?lang=es`)
  const scripts = await cachedScripts(page)
  const lazy = ['markdown-renderer', 'swarm-board', 'join-room', 'password-protection', 'timer-worker']
  expect(scripts).toEqual(expect.arrayContaining(lazy))
  expect(scripts.filter(name => ['ui', 'site', 'swarm-timeline'].includes(name)).sort()).toEqual(['site', 'ui'])

  await site.stop(page)
  const missing = recordMissingFiles(page)
  await page.reload()
  await expect(textIn(page)).toHaveAccessibleName('Texto')
  const hasExports = async (url: string) => Object.keys(await import(url)).length > 0
  for (const url of (await cachedUrls(page)).filter(url => lazy.slice(0, -1).some(name => url.includes(`/${name}-`))))
    expect(await page.evaluate(hasExports, url)).toBe(true)
  expect(missing).toEqual([])
})

test('a lab reopens with another scenario, and its panels work @full', async ({ page, site }) => {
  await openAndSave(page, `${site.origin}demo/lab.html?protocol=raft`)
  expect(await cachedScripts(page)).not.toContain('join-room')
  await site.stop(page)

  const missing = recordMissingFiles(page)
  await page.goto(`${site.origin}demo/lab.html?scenario=split-vote&protocol=raft&lang=en`)
  for (const section of ['Messages', 'Timeline', 'More faults', 'Code', 'State'] as const)
    await openSection(page, section)
  await goToEnd(page)
  await expect(page.locator('swarm-state')).toContainText(/leader/i)
  await openShareDialog(page)
  expect(missing).toEqual([])
})

test('a chapter reopens with the labs that the reader had not scrolled to @full', async ({ page, site }) => {
  await openAndSave(page, `${site.origin}demo/course/pt/consistency.html`)
  await expect(page.locator('swarm-lab').last().locator('.player')).toHaveCount(0)
  await site.stop(page)

  const missing = recordMissingFiles(page)
  await page.reload()
  for (const lab of await page.locator('swarm-lab').all()) {
    await lab.scrollIntoViewIfNeeded()
    await expect(lab.locator('.player').first()).toBeVisible()
  }
  expect(missing).toEqual([])
})

test('a lab that was never opened says so, and links to the saved pages', async ({ page, site }) => {
  await openAndSave(page, `${site.origin}demo/lab.html?protocol=ping`)
  await site.stop(page)
  await page.goto(`${site.origin}demo/lab.html?protocol=raft`)
  await expect(page.getByRole('heading')).toHaveText('This page is not available offline')
  await page.getByRole('link', { name: 'ping' }).click()
  await expect(page.locator('swarm-lab .player')).toBeVisible()
})

test('a saved page opens when the server hangs, and when a proxy reports it down @full', async ({ page, site }) => {
  await openAndSave(page, `${site.origin}demo/lab.html?protocol=ping`)
  await site.replaceWith((_, response) => response.writeHead(502).end(), page)
  await page.reload()
  await expect(page.locator('swarm-lab .player')).toBeVisible()
  await site.replaceWith(() => {}, page)
  await page.reload({ timeout: 10_000 })
  await expect(page.locator('swarm-lab .player')).toBeVisible()
})

test("a relay's page keeps its meta tags, and nothing else of the relay's is cached @full", async ({ page }) => {
  const relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: builtSiteFolder() })
  const origin = `http://127.0.0.1:${relay.port}/`
  try {
    await openAndSave(page, `${origin}demo/notes.html`)
    await page.evaluate(() => Promise.all(['/health', '/elements.js', '/index.html'].map(path => fetch(path))))
    expect((await cachedUrls(page)).filter(url => !url.includes('/assets/'))).toEqual([`${origin}demo/notes.html`])
  } finally {
    await relay.stop()
  }
  await clearHttpCache(page)
  await page.reload()
  await expect(textIn(page)).toBeVisible()
  await expect(page.locator('meta[name=tabswarm-relay]')).toHaveAttribute('content', '../relay')
})

test('on plain HTTP, offline reopening is reported as unavailable', async ({ page, site }) => {
  await page.goto(`${site.origin.replace('127.0.0.1', insecureHost)}demo/notes.html`)
  await expect(page.getByText('This page uses plain HTTP, so it cannot reopen offline.')).toBeVisible()
})

test('embedded elements, examples and framed pages register no worker', async ({ page, site }) => {
  const folder = builtSiteFolder()
  const read = (path: string) => readFileSync(join(folder, path), 'utf8')
  const registering = readdirSync(join(folder, 'assets')).filter(
    name => name.endsWith('.js') && read(`assets/${name}`).includes('serviceWorker.register('),
  )
  expect(registering).toHaveLength(1)
  // The list in `embedding.json` has every file that `elements.js`, the iframe page or a download can load.
  const examples = ['cursors', 'rooms', 'seats'].map(name => `demo/examples/${name}/index.html`)
  for (const path of ['embedding.json', 'demo/embed.html', ...examples])
    expect(read(path)).not.toContain(registering[0])

  await page.goto(`${site.origin}host/documents.html`)
  await page.evaluate(src => {
    document.body.prepend(Object.assign(document.createElement('iframe'), { src }))
  }, `${site.origin}demo/lab.html?protocol=ping`)
  await expect(page.frameLocator('iframe').locator('html')).toHaveAttribute('data-offline', 'failed')
  expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([])
})

test('Chromium finds Notes installable', async ({ site }, testInfo) => {
  const context = await chromium.launchPersistentContext(testInfo.outputPath('profile'), loopbackLaunch)
  try {
    const page = await context.newPage()
    await page.goto(`${site.origin}demo/notes.html`)
    const devtools = await context.newCDPSession(page)
    const { manifest, errors } = await devtools.send('Page.getAppManifest')
    expect({ errors, startUrl: manifest.startUrl }).toEqual({ errors: [], startUrl: page.url().split('#')[0] })
    expect(await devtools.send('Page.getInstallabilityErrors')).toEqual({ installabilityErrors: [] })
  } finally {
    await context.close()
  }
})

test("the playground's sandbox runs under the worker @full", async ({ page, site }) => {
  await openAndSave(page, `${site.origin}demo/lab.html?protocol=ping`)
  const response = await page.goto(`${site.origin}demo/playground.html`)
  expect(response!.fromServiceWorker()).toBe(true)
  await expect(page.getByRole('status')).toContainText('The protocol is running', { timeout: 60_000 })
})
