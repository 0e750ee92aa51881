// Journeys through the home page around its live swarm: the first screen, the switch and everything below it.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import { findAccessibilityViolations } from '../elements/accessibility-checks.ts'
import { activityOn, cardOn, expectPeers, nextButtonOn, openActivity, overviewOn } from './swarm.ts'
import { test } from './visitor.ts'

const titleOn = (page: Page) => activityOn(page).getByRole('heading', { level: 2 }).first()

test('a laptop shows the whole activity, and the tabs follow the arrow keys', async ({ newTab }) => {
  const page = await newTab()
  await page.setViewportSize({ width: 1366, height: 768 })
  await expect(activityOn(page)).toBeInViewport({ ratio: 1 })
  await page.getByRole('tab', { name: 'Gossip' }).press('ArrowRight')
  await expect(page.getByRole('tab', { name: 'DHT lookup', selected: true })).toBeFocused()
  await expect(titleOn(page)).toHaveText('DHT lookup')
  await expect(page).toHaveURL(/#dht$/)
})

test('a phone shows the overview and the main action at once, and switches with a select', async ({ newTab }) => {
  const page = await newTab()
  await page.setViewportSize({ width: 390, height: 664 })
  await expect(overviewOn(page)).toBeInViewport({ ratio: 1 })
  await expect(cardOn(page).locator('button.primary')).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('tab')).toHaveCount(0)
  await openActivity(page, 'Shared document')
  await page.reload()
  await expect(page.getByRole('combobox', { name: 'Live demos' })).toHaveValue('document')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
})

test('a phone’s first screen has the button for the next experiment @ci', async ({ newTab }) => {
  const page = await newTab()
  await page.setViewportSize({ width: 375, height: 700 })
  await expect(page.getByRole('list', { name: 'Where the peers run' })).toBeInViewport()
  for (const title of ['DHT lookup', 'Proof of stake']) {
    await openActivity(page, title)
    await expect(
      cardOn(page)
        .getByRole('button', { name: /^(Store|Pay)$/ })
        .first(),
    ).toBeVisible()
    await expect(nextButtonOn(page)).toBeInViewport({ ratio: 1 })
  }
})

test('pictures and labs load only when the visitor scrolls to them', async ({ newTab }) => {
  const page = await newTab()
  const pictures = () =>
    page.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .flatMap(({ name }) => /-(light|dark)-[^/]*\.webp$/.exec(name)?.[1] ?? []),
    )
  await expectPeers(page, 4)
  expect(await pictures()).toEqual([])
  await expect(page.locator('swarm-lab:defined, .miniature swarm-diagram')).toHaveCount(0)

  await page.getByRole('link', { name: 'Open Notes' }).scrollIntoViewIfNeeded()
  await expect.poll(pictures).toEqual(['light', 'light', 'light'])
  await page.getByRole('button', { name: 'Dark theme' }).click()
  await expect.poll(pictures).toEqual(['light', 'light', 'light', 'dark', 'dark', 'dark'])

  await page.locator('swarm-lab').scrollIntoViewIfNeeded()
  await expect(page.locator('swarm-lab .player')).toBeVisible()
  await page.locator('#labs .cards').scrollIntoViewIfNeeded()
  await expect(page.locator('.miniature swarm-diagram')).toHaveCount(4)
  expect(await findAccessibilityViolations(page)).toEqual([])
  await page.getByRole('link', { name: 'Chord DHT' }).click()
  await expect(page.locator('swarm-lab')).toHaveAttribute('protocol', 'chord')
})

test('two tabs that run the snippet greet each other', async ({ newTab, homeUrl }) => {
  const tabs = [await newTab(), await newTab()]
  const snippet = (await tabs[0]!.locator('#build code').textContent())!
  const content = snippet.replace("'tabswarm'", `'${new URL('tabswarm.js', homeUrl)}'`)
  const greetings = tabs.map(tab => tab.waitForEvent('console', message => message.text() === 'Hello'))
  for (const tab of tabs) await tab.addScriptTag({ type: 'module', content })
  expect((await Promise.all(greetings)).map(message => message.page())).toEqual(tabs)
})
