// Captures the home page's pictures from the real activities. Usage: `npm run home-pictures [SITE_URL]`. Without a URL, it
// serves the site that `npm run pages` has built.

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { serveSite } from './elements/site-server.ts'
import { captionOn, nextButtonOn, overviewOn } from './journeys/swarm.ts'
import { fixGeneratedName } from './journeys/visitor.ts'
import { launchOnLoopback } from './lesson/class-network.ts'
import { loopbackPermissions } from './network/test-page-server.ts'

const root = join(import.meta.dirname, '../..')
const folder = join(root, 'demo/home/pictures')
const timeout = 60_000

/** Each activity runs its experiments until it offers this one, which follows its most telling state. */
const finalOffers = { gossip: /offline/, document: /another conflict/, 'proof-of-work': /Heal/ }

/** An experiment and its replay are over when the drawing has stopped changing. */
async function waitUntilSettled(page: Page): Promise<void> {
  await expect(nextButtonOn(page)).toBeEnabled({ timeout })
  let previous = ''
  const hasChanged = async () => {
    const drawing = await overviewOn(page).innerHTML()
    const isNew = drawing !== previous
    previous = drawing
    return isNew
  }
  await expect.poll(hasChanged, { intervals: [2_500], timeout }).toBe(false)
}

async function capture(page: Page, name: string): Promise<void> {
  const devTools = await page.context().newCDPSession(page) // Playwright's own screenshots cannot be WebP.
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    await waitUntilSettled(page)
    const clip = { ...(await overviewOn(page).boundingBox())!, scale: 1.25 }
    const { data } = await devTools.send('Page.captureScreenshot', { format: 'webp', quality: 85, clip })
    writeFileSync(join(folder, `${name}-${colorScheme}.webp`), data, 'base64')
  }
}

const site = process.argv[2] ? null : await serveSite(join(root, 'dist/pages'))
const browser = await launchOnLoopback()
try {
  mkdirSync(folder, { recursive: true })
  for (const [kind, finalOffer] of Object.entries(finalOffers)) {
    // At this width, an overview has the 5:3 shape of a card's picture.
    const viewport = { width: 1043, height: 900 }
    const context = await browser.newContext({ viewport, permissions: [...loopbackPermissions] })
    await fixGeneratedName(context)
    const page = await context.newPage()
    await page.goto(`${site?.origin ?? process.argv[2]}#${kind}`, { timeout })
    await page.locator('#swarm').evaluate(({ style }) => style.setProperty('--swarm-ground', 'var(--raised)'))
    await waitUntilSettled(page)
    while (!finalOffer.test(await nextButtonOn(page).innerText())) {
      const skip = page.getByRole('button', { name: 'Skip', exact: true })
      await ((await skip.isVisible()) ? skip : nextButtonOn(page)).click()
      await waitUntilSettled(page)
    }
    await capture(page, kind)
    console.log(`${kind}: ${await captionOn(page).innerText()}`)
    await context.close()
  }
} finally {
  await browser.close()
  await site?.close()
}
