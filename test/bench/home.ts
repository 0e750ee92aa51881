// Measures the home page's swarm in Chromium: the time to connect, also on a slow link, the frame rate with 12 peers,
// and idle CPU use. Name parts to run only those: `npm run bench -- home slow-link`.

import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import type { Browser, Page } from '@playwright/test'
import { startRelay } from '../../src/server/server.ts'
import { bytesOf, type Visit, visitHome, whenConnected } from '../e2e/elements/home-visit.ts'
import { cardOn, overviewOn } from '../e2e/journeys/swarm.ts'
import { launchOnLoopback } from '../e2e/lesson/class-network.ts'
import { loopbackPermissions } from '../e2e/network/test-page-server.ts'
import { openWindow } from '../e2e/open-window.ts'
import { slowLink, TcpProxy } from '../support/tcp-proxy.ts'
import { atMost } from './at-most.ts'
import { median } from './processor-time.ts'
import { progress } from './progress.ts'
import { rendererPercent } from './renderer-time.ts'

const rounds = 5
/** V8 keeps collecting the garbage of a page load for about half a minute. */
const settleMs = 35_000
const idleMs = 15_000

const parts: Readonly<Record<string, (browser: Browser, url: string) => Promise<boolean[]>>> = {
  connecting: measureConnecting,
  'slow-link': measureSlowLink,
  running: measureRunning,
}

export async function homeBench(names: readonly string[]): Promise<boolean> {
  const unknown = names.find(name => !Object.hasOwn(parts, name))
  if (unknown !== undefined) throw new Error(`home: expected ${Object.keys(parts).join(', ')}, got '${unknown}'`)
  const pagesFolder = mkdtempSync(join(tmpdir(), 'tabswarm-home-'))
  progress('building the site')
  execFileSync('npx', ['vite', 'build', '--outDir', pagesFolder, '--logLevel', 'error'], { stdio: 'inherit' })
  const server = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder }) // It compresses and caches, as in `npm start`.
  const browser = await launchOnLoopback()
  try {
    const results: boolean[] = []
    for (const name of names.length > 0 ? names : Object.keys(parts))
      results.push(...(await parts[name]!(browser, `http://127.0.0.1:${server.port}/`)))
    return results.every(Boolean)
  } finally {
    await browser.close()
    await server.stop()
    rmSync(pagesFolder, { recursive: true })
  }
}

const newContext = (browser: Browser) => browser.newContext({ permissions: [...loopbackPermissions] })

const navigationStartOf = (page: Page) => page.evaluate(() => performance.timeOrigin)

async function measureConnecting(browser: Browser, url: string): Promise<boolean[]> {
  const [firstTab, secondTab]: [number[], number[]] = [[], []]
  for (let round = 1; round <= rounds; round++) {
    progress(`connecting with an empty cache, round ${round} of ${rounds}`)
    const context = await newContext(browser)
    const [first, second] = [await openWindow(context), await openWindow(context)]
    await first.goto(url, { waitUntil: 'commit' })
    firstTab.push((await whenConnected(first, 4)) - (await navigationStartOf(first)))
    await delay(2000) // A visitor looks at the page first.
    await second.goto(url, { waitUntil: 'commit' })
    secondTab.push((await whenConnected(second, 4)) - (await navigationStartOf(second)))
    await context.close()
  }
  return [
    atMost('four peers are connected after navigation, s (median)', median(firstTab) / 1000, 2),
    atMost('a second tab has taken a stand-in and is connected, s (median)', median(secondTab) / 1000, 1),
  ]
}

async function measureSlowLink(browser: Browser, url: string): Promise<boolean[]> {
  const link = new TcpProxy(Number(new URL(url).port), slowLink)
  const slowUrl = `http://127.0.0.1:${await link.listen()}/`
  const [first, repeat]: [Visit[], Visit[]] = [[], []]
  for (let round = 1; round <= rounds; round++) {
    progress(`visiting twice at 150 ms RTT and 1.6 Mbit/s, round ${round} of ${rounds}`)
    const context = await newContext(browser)
    for (const visits of [first, repeat]) {
      const page = await openWindow(context)
      visits.push(await visitHome(page, slowUrl))
      await delay(2000) // A visitor looks at the page first.
      await page.close()
      link.dropConnections() // The next visit pays for its own handshakes.
    }
    await context.close()
  }
  link.close()
  for (const { path, startMs, bytes } of first.at(-1)!.requests)
    progress(`${startMs.toFixed().padStart(5)} ms ${(bytes / 1000).toFixed(1).padStart(6)} kB  ${path}`)
  console.log(
    `slow link: a first visit downloads ${Math.round(median(first.map(bytesOf)) / 1000)} kB before it connects`,
  )
  const secondsOf = (visits: readonly Visit[]) => median(visits.map(({ connectedMs }) => connectedMs)) / 1000
  return [
    atMost(
      'slow link: requests until four peers are connected (median)',
      median(first.map(({ requests }) => requests.length)),
      20,
    ),
    atMost('slow link: four peers are connected on a first visit, s (median)', secondsOf(first), 3.5),
    atMost('slow link: four peers are connected on a repeat visit, s (median)', secondsOf(repeat), 1.5),
  ]
}

async function measureRunning(browser: Browser, url: string): Promise<boolean[]> {
  const page = await openWindow(await newContext(browser))
  await page.goto(url)
  await whenConnected(page, 4)
  progress(`measuring idle CPU, which takes ${(settleMs + idleMs) / 1000} s`)
  await delay(settleMs)
  const idlePercent = await rendererPercent(browser, idleMs)

  progress('animating a rumor among 12 peers')
  for (let count = 5; count <= 12; count++) {
    await page.getByRole('button', { name: 'Add a peer' }).click()
    await whenConnected(page, count)
  }
  await overviewOn(page).scrollIntoViewIfNeeded()
  await cardOn(page).getByRole('button', { name: 'Spread' }).click()
  await overviewOn(page).locator('.arrow').first().waitFor({ state: 'attached' })
  const frameTimes = await page.evaluate(async () => {
    const times: number[] = []
    while (times.length <= 120) times.push(await new Promise(requestAnimationFrame))
    return times
  })
  const frameMs = frameTimes.slice(1).map((time, index) => time - frameTimes[index]!)
  console.log(
    `mean frame rate with 12 peers: ${((1000 * frameMs.length) / (frameTimes.at(-1)! - frameTimes[0]!)).toFixed(1)} fps`,
  )
  return [
    atMost('median frame with 12 peers, ms', median(frameMs), 17),
    atMost('idle page with four peers, % of a core', idlePercent, 3),
  ]
}
