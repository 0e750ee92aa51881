// Measures what a lab costs its host page: time to interactive, and work while offscreen.

import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, type Page, test } from '@playwright/test'
import { compileHintComment } from '../../../src/tooling/v8-compile-hints-plugin.ts'
import { builtTestPagesFolder } from '../build-pages.ts'
import { openSection } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

const mainThreadMsMax = 600
/** What else the machine does may spoil some loads, and not all. */
const triesMax = 3

/** A regression guard, not a target: the gzipped JavaScript that a lab page loads before it becomes usable. */
const firstLoadBytesMax = 200_000

/**
 * From the first byte asked for until the player can be used and the diagram is drawn. The page is looked at with each frame from
 * its first on: what comes later is asked for two frames after the diagram, however slow the machine is.
 */
async function loadMs(page: Page, protocol: string): Promise<number> {
  await page.addInitScript(() => {
    const watched = window as unknown as { stoodMs?: number }
    const look = () => {
      const lab = document.querySelector('swarm-lab')?.shadowRoot
      const node = lab?.querySelector('swarm-diagram')?.shadowRoot?.querySelector('.node')
      if (!node || !lab?.querySelector('.player')) return void requestAnimationFrame(look)
      watched.stoodMs = performance.now()
      console.timeStamp('usable') // makes Chromium report its metrics
    }
    requestAnimationFrame(look)
  })
  await page.goto(`${pages.origin}demo/lab.html?protocol=${protocol}`)
  const stood = await page.waitForFunction(() => (window as unknown as { stoodMs?: number }).stoodMs)
  return (await stood.jsonValue())!
}

for (const protocol of ['ping', 'raft']) {
  test(`${protocol}: the initial JavaScript stays within its size guard, and the panels load afterward`, async ({
    page,
  }) => {
    const stoodAt = await loadMs(page, protocol)
    await openSection(page, 'State')
    await expect(page.locator('swarm-properties li')).not.toHaveCount(0)
    await openSection(page, 'Timeline')
    await page.locator('swarm-timeline').scrollIntoViewIfNeeded()
    await expect(page.locator('swarm-timeline svg').first()).toBeVisible()
    const scripts = await page.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .filter(({ name }) => name.endsWith('.js'))
        .map(({ name, startTime }) => ({ name, startTime })),
    )
    const weights = await Promise.all(
      scripts.map(async ({ name, startTime }) => {
        const bytes = gzipSync(await readFile(join(pages.folder, name.slice(pages.origin.length)))).length
        return { name: name.slice(pages.origin.length), bytes, isFirst: startTime <= stoodAt }
      }),
    )
    const sum = (of: typeof weights) => of.reduce((total, { bytes }) => total + bytes, 0)
    const first = weights.filter(({ isFirst }) => isFirst)
    for (const { name, bytes, isFirst } of weights) console.log(`${isFirst ? 'first' : 'later'} ${bytes} ${name}`)
    console.log(`${protocol}: ${sum(first)} bytes until the picture stands, ${sum(weights)} with the rest`)
    expect(sum(first)).toBeGreaterThan(sum(weights) / 4) // or else nothing was measured
    expect(sum(first)).toBeLessThan(firstLoadBytesMax)
  })
}

test('a page that uses both the elements and the library loads the document modules once', async () => {
  const names = (await readdir(pages.folder, { recursive: true })).filter(name => name.endsWith('.js'))
  const scripts = await Promise.all(names.map(name => readFile(join(pages.folder, name), 'utf8')))
  expect(scripts.filter(script => script.includes('tabswarm document mux'))).toHaveLength(1)
})

test('an editor loads no lab code', async () => {
  const assets = join(pages.folder, 'assets')
  const scripts = new Set((await readdir(assets)).filter(name => /^swarm-(editor|board)-.*\.js$/.test(name)))
  expect(scripts.size).toBe(2)
  for (const name of scripts) {
    const script = await readFile(join(assets, name), 'utf8')
    expect(script).not.toContain('swarm-session-request')
    for (const [, imported] of script.matchAll(/\b(?:from|import)"\.\/([^"]+)"/g)) scripts.add(imported!)
  }
})

test('a lab becomes interactive within 600 ms of main-thread time', async ({ browser }) => {
  const times: number[] = []
  while (times.length < triesMax && Math.min(...times) >= mainThreadMsMax) {
    const context = await browser.newContext()
    const page = await context.newPage()
    const client = await context.newCDPSession(page)
    await client.send('Performance.enable', { timeDomain: 'threadTicks' }) // without the time of other processes
    // Asked for afterwards, they would include a varying part of what the page loads later.
    const taskSeconds = new Promise<number>(resolve =>
      client.once('Performance.metrics', ({ metrics }) => {
        const secondsOf = (metric: string) => metrics.find(({ name }) => name === metric)!.value
        resolve(secondsOf('TaskDuration') - secondsOf('DevToolsCommandDuration')) // without the scripts of Playwright
      }),
    )
    await loadMs(page, 'raft')
    times.push(1000 * (await taskSeconds))
    await context.close()
  }
  console.log(`the main thread worked for ${times.map(Math.round).join(', ')} ms`)
  expect(Math.min(...times)).toBeLessThan(mainThreadMsMax)
})

test('twelve labs on one page load their code once, and offscreen labs request no animation frames', async ({
  page,
}) => {
  const asked: string[] = []
  page.on('request', request => asked.push(new URL(request.url()).pathname))
  await page.addInitScript(() => {
    const request = window.requestAnimationFrame.bind(window)
    Object.assign(window, { frames: 0 })
    window.requestAnimationFrame = callback => {
      ;(window as unknown as { frames: number }).frames++
      return request(callback)
    }
  })
  await page.goto(`${pages.origin}demo/lab.html?protocol=raft`)
  await page.evaluate(() => {
    for (let count = 1; count < 12; count++) {
      const lab = document.createElement('swarm-lab')
      lab.setAttribute('protocol', 'raft')
      document.querySelector('main')!.append(lab)
    }
  })
  const labs = page.locator('swarm-lab')
  const [first, last] = [labs.first(), labs.last()]
  await expect(first.locator('.player')).toBeVisible()
  expect(await last.evaluate(lab => (lab as HTMLElement & { session: unknown }).session)).toBeNull()
  await first.getByRole('button', { name: 'Play', exact: true }).click()
  await last.scrollIntoViewIfNeeded()
  await expect(last.locator('.player')).toBeVisible()
  const scripts = asked.filter(path => path.endsWith('.js'))
  expect(new Set(scripts).size).toBe(scripts.length)
  await expect(first.getByRole('button', { name: 'Play', exact: true })).toHaveCount(1) // it paused out of sight
  const frames = () => page.evaluate(() => (window as unknown as { frames: number }).frames)
  const framesInHalfASecond = async () => {
    const before = await frames()
    await page.waitForTimeout(500) // nothing must happen in it: there is no event to wait for
    return (await frames()) - before
  }
  // The one in sight draws itself first, on a busy machine a second long.
  await expect.poll(framesInHalfASecond).toBe(0)
})

test('with reduced motion nothing on the page is animated, at rest or on a step', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto(`${pages.origin}demo/lab.html?protocol=raft&scenario=split-vote&seed=7`)
  const lab = page.locator('swarm-lab')
  await openSection(lab, 'Messages')
  for (let step = 0; step < 4; step++) {
    await lab.getByRole('button', { name: 'Next key event' }).click()
    expect(await page.evaluate(countRunning)).toBe(0)
  }
})

/** In the page itself, and in every shadow tree of it. */
function countRunning(): number {
  const roots: (Document | ShadowRoot)[] = [document]
  for (const root of roots)
    for (const { shadowRoot } of root.querySelectorAll('*')) if (shadowRoot !== null) roots.push(shadowRoot)
  const running = roots.flatMap(root => root.getAnimations()).filter(({ playState }) => playState === 'running')
  return running.length
}

test('the network stack has an eager compile hint, and the common code does not', async () => {
  const assets = await readdir(join(pages.folder, 'assets'))
  const isMarked = async (file: string) =>
    (await readFile(join(pages.folder, file), 'utf8')).startsWith(compileHintComment)
  const stack = assets.filter(name => /^join-room-.*\.js$/.test(name)) // the other one only names what it exports
  expect(await Promise.all(stack.map(name => isMarked(`assets/${name}`)))).toContain(true)
  expect(await isMarked('elements.js')).toBe(false)
})

test('the compile hint precedes the preload list in benchmark-style builds', async () => {
  const folder = join(builtTestPagesFolder(), 'assets')
  const files = await Promise.all((await readdir(folder)).map(name => readFile(join(folder, name), 'utf8')))
  const starts = files
    .filter(code => code.includes('__vite__mapDeps'))
    .map(code => code.slice(0, compileHintComment.length))
  expect(new Set(starts)).toEqual(new Set([compileHintComment]))
})
