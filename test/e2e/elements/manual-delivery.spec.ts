// Tests manual message delivery in the built site, where the reader holds, delivers and drops messages by mouse or
// keyboard.

// @module-tag full

import { expect, type Page, test } from '@playwright/test'
import { expectAccessible } from './accessibility-checks.ts'
import { goToEnd, goToStart, openSection, sectionButton } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

async function openHand(page: Page, query: string): Promise<void> {
  await page.goto(`${pages.origin}demo/lab.html?${query}`)
  await openSection(page, 'Messages')
  await goToStart(page)
  await page.getByRole('button', { name: 'Hold all messages' }).click()
}

const tally = (page: Page, name: string) =>
  page.locator('swarm-manual-delivery dl div').filter({ hasText: name }).locator('dd')

test('delivering messages by keyboard elects a leader and reports the cost', async ({ page }) => {
  await page.goto(`${pages.origin}demo/lab.html?protocol=raft&scenario=calm&seed=1`)
  const delivery = page.locator('swarm-manual-delivery')
  await sectionButton(page, 'Messages').focus()
  await page.keyboard.press('Enter')
  await page.keyboard.press('Home')
  await delivery.getByRole('button', { name: 'Hold all messages' }).focus()
  await page.keyboard.press('Enter')
  await delivery.getByRole('button', { name: 'Continue to the next message' }).focus()
  await page.keyboard.press('Enter')
  await expect(delivery.locator('li')).not.toHaveCount(0)
  await delivery.locator('li button').first().focus()
  const isLed = () => page.locator('swarm-diagram .node.leader').count()
  for (let deliveries = 0; deliveries < 12 && (await isLed()) === 0; deliveries++) await page.keyboard.press('d')
  expect(await isLed()).toBe(1)
  await expect(tally(page, 'Delivered manually')).not.toHaveText('0')
  await expect(delivery.locator('.safety')).toContainText('No safety property is violated')
})

test('a dropped message never arrives, and the focus stays in the list', async ({ page }) => {
  await openHand(page, 'protocol=ping&scenario=calm&seed=1')
  const delivery = page.locator('swarm-manual-delivery')
  await delivery.getByRole('button', { name: 'Continue to the next message' }).click()
  const rows = delivery.locator('li')
  while ((await rows.count()) < 3) await delivery.getByRole('button', { name: 'Continue to the next message' }).click()
  const before = await rows.count()
  await rows.first().getByRole('button').first().focus()
  await page.keyboard.press('x')
  await expect(rows).toHaveCount(before - 1)
  await expect(tally(page, 'Dropped manually')).toHaveText('1')
  await expect(rows.first().getByRole('button').first()).toBeFocused()
  await page.keyboard.press('ArrowDown')
  await expect(rows.nth(1).getByRole('button').first()).toBeFocused()
})

test('manual delivery exposes a mutant, and the violation is reported', async ({ page }) => {
  await openHand(page, 'protocol=raft&scenario=calm&seed=1&mutant=votesTwice')
  const delivery = page.locator('swarm-manual-delivery')
  for (let round = 0; round < 20 && (await delivery.locator('.safety.violated').count()) === 0; round++) {
    await delivery.getByRole('button', { name: 'Continue to the next message' }).click()
    if (round % 3 === 2) await delivery.getByRole('button', { name: /^Deliver all/ }).click()
  }
  await expect(delivery.locator('.safety.violated').first()).toContainText('is violated')
})

test('the list can be filtered by node, while the diagram still shows messages', async ({ page }) => {
  await openHand(page, 'protocol=ping&scenario=calm&seed=1')
  const delivery = page.locator('swarm-manual-delivery')
  await delivery.getByRole('button', { name: 'Continue to the next message' }).click()
  await delivery.getByLabel('Sender or receiver').selectOption('n2')
  for (const row of await delivery.locator('li .what b').allTextContents()) expect(row).toContain('n2')
  await page.locator('swarm-network').scrollIntoViewIfNeeded()
  await expect(page.locator('swarm-network .message').first()).toBeVisible()
})

test('releasing the messages resumes automatic delivery', async ({ page }) => {
  await openHand(page, 'protocol=raft&scenario=calm&seed=1')
  await page.locator('swarm-manual-delivery').getByRole('button', { name: 'Continue to the next message' }).click()
  await page.locator('swarm-manual-delivery').getByRole('button', { name: 'Stop manual delivery' }).click()
  await expect(page.getByRole('button', { name: 'Hold all messages' })).toBeVisible()
  await goToEnd(page)
  await expect(page.locator('swarm-diagram .node.leader')).toHaveCount(1)
})

test('passes axe in both color schemes and in translation', async ({ page }) => {
  test.setTimeout(180_000)
  await openHand(page, 'protocol=ping&scenario=calm&seed=1')
  await page.locator('swarm-manual-delivery .on').click()
  await expectAccessible(page, { part: { fromShadowDom: ['swarm-lab', 'swarm-manual-delivery'] } }) // the rest of the page has tests of its own
})
