// On a slow link, round trips decide how soon the home page's peers connect. `npm run bench home` measures the time.

import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { bytesOf, type Visit, visitHome } from './home-visit.ts'

let server: Relay
test.beforeAll(async () => {
  server = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: builtSiteFolder() })
})
test.afterAll(() => server.stop())

const homeUrl = (query = '') => `http://127.0.0.1:${server.port}/${query}`
const readBuilt = (path: string) => readFile(join(builtSiteFolder(), path), 'utf8')

/** The peers do not wait for these files. On a busy machine, their turn can come before the peers have connected. */
const withoutExtras = (visit: Visit): Visit => ({
  ...visit,
  requests: visit.requests.filter(({ path }) => !/\/(tunnel-handshake|noise-port|glossary|swarm-term)-/.test(path)),
})

/** The browser finds these only by running another script, which costs a round trip. */
async function lateScriptsOf({ requests }: Visit): Promise<string[]> {
  const page = await readBuilt('index.html')
  return requests.map(({ path }) => path).filter(path => path.endsWith('.js') && !page.includes(path))
}

test('the home page connects within 20 requests, and names all of its scripts up front', async ({ page }) => {
  const visit = withoutExtras(await visitHome(page, homeUrl()))
  expect(visit.requests.length, visit.requests.map(({ path }) => path).join('\n')).toBeLessThanOrEqual(20)
  expect(await lateScriptsOf(visit)).toEqual([])
  expect(bytesOf(visit)).toBeGreaterThan(100_000) // or else nothing was measured
  expect(bytesOf(visit)).toBeLessThan(330_000)
})

test('a Spanish visitor downloads only two catalogs more, and both at once', async ({ page }) => {
  const bothRequested = Promise.all(['site', 'ui'].map(name => page.waitForRequest(`**/assets/${name}-*.js`)))
  await page.route(/\/assets\/(site|ui)-.*\.js/, route => bothRequested.then(() => route.continue()))
  const visit = withoutExtras(await visitHome(page, homeUrl('?lang=es')))
  expect(await lateScriptsOf(visit)).toHaveLength(2)
})

test('an embedded activity requests its network code before its own code has arrived', async ({ page }) => {
  const body = '<!doctype html><script type="module" src="elements.js"></script><swarm-gossip></swarm-gossip>'
  await page.route(homeUrl('host.html'), route => route.fulfill({ contentType: 'text/html', body }))
  const networkRequested = page.waitForRequest(/\/assets\/room-.{8}\.js/)
  await page.route(/\/assets\/activity-.{8}\.js/, route => networkRequested.then(() => route.continue()))
  await page.goto(homeUrl('host.html'))
  await expect(page.locator('swarm-gossip').locator('[part="status"]')).toContainText('4 peers over WebRTC')
})

test('no lab imports the chunks of a room or an activity', async () => {
  const names = await readdir(join(builtSiteFolder(), 'assets'))
  const scripts = new Set(names.filter(name => /^lab-.{8}\.js$/.test(name)))
  expect(scripts.size).toBeGreaterThan(40)
  for (const name of scripts)
    for (const [, imported] of (await readBuilt(`assets/${name}`)).matchAll(/\b(?:from|import)"\.\/([^"]+)"/g))
      scripts.add(imported!)
  expect([...scripts].filter(name => /^(room|join-room|page-room|activity|swarm)-.{8}\.js$/.test(name))).toEqual([])
})

test('the classroom page names the scripts that a student needs to join, and none of a lab', async () => {
  const page = await readBuilt('demo/classroom.html')
  const names = [...page.matchAll(/assets\/([\w-]+)-.{8}\.js/g)].map(([, name]) => name)
  expect(names).toEqual(expect.arrayContaining(['student', 'join-room', 'relay-signaling', 'tunnel-handshake']))
  expect(names.filter(name => name === 'lab' || name === 'host')).toEqual([])
})
