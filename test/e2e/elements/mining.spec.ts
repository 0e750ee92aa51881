// Mining by hand, in the built pages: real workers, under a strict content security policy.

// @module-tag full

import { expect, type Page, test } from '@playwright/test'
import { expectAccessible } from './accessibility-checks.ts'
import { openSection } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

async function openMining(page: Page) {
  await page.goto(`${pages.origin}demo/lab.html?protocol=proof-of-work`)
  await openSection(page, 'More faults')
  return page.locator('swarm-mining')
}

test('a harder block takes more hashes, and one that takes too long is stopped', async ({ page }) => {
  const mining = await openMining(page)
  const block = mining.getByRole('listitem').last()
  await expect(block).toContainText('Invalid: its hash is above the target.')
  const difficulty = mining.getByLabel('Difficulty of the next block')
  await difficulty.fill('16')
  await expect(mining).toContainText('65,536 hashes on average')
  await block.getByRole('button', { name: 'Mine' }).press('Enter')
  await expect(mining.getByRole('status')).toContainText(/^Block 4 found after [\d,]+ hashes, in [\d.]+ seconds\.$/)
  await expect(block).toContainText('Valid')
  await expect(block.locator('.hash')).toHaveText(/^000/)

  await difficulty.press('End')
  await mining.getByRole('listitem').first().getByRole('button', { name: 'Mine' }).press('Enter')
  await expect(mining).toContainText(/[\d,]+ hashes tried, [\d,]+ per second/)
  await mining.getByRole('button', { name: 'Stop' }).press('Enter')
  await expect(mining.getByRole('status')).toHaveText('Stopped.')
})

test('changing an amount in the first block invalidates all later blocks', async ({ page }) => {
  const mining = await openMining(page)
  await expect(mining.getByRole('listitem').nth(2)).toContainText('Valid')
  await mining.getByLabel('Payment').first().fill('Ana → Ben: 9')
  await expect(mining.locator('.validity')).toHaveText([
    'Invalid: its hash is above the target.',
    'Invalid: the previous block’s hash has changed.',
    'Invalid: it builds on an invalid block.',
    'Invalid: its hash is above the target.', // nobody has mined it yet
  ])
  await expectAccessible(page, { part: { fromShadowDom: ['swarm-lab', 'swarm-mining'] } })
})

test('more confirmations and a weaker attacker mean fewer reversed payments', async ({ page }) => {
  await openMining(page)
  const element = page.locator('swarm-double-spend')
  const undone = async () => Number((await element.getByRole('status').textContent())!.match(/^\d+/)![0])
  await element.getByLabel('Confirmations').fill('1')
  const afterOne = await undone()
  await element.getByLabel('Confirmations').fill('6')
  await expect(element.getByRole('status')).toHaveText(/The expected number is 16\.$/)
  const afterSix = await undone()
  expect(afterSix).toBeLessThan(afterOne)
  await element.getByLabel('Ben’s share of the hash power').fill('10')
  await expect(element.getByRole('status')).toHaveText(/The expected number is 0\.$/)
  await element.getByLabel('Ben’s share of the hash power').fill('50')
  await expect(element.getByRole('status')).toHaveText(/The expected number is 100\.$/)
  await expectAccessible(page, { part: { fromShadowDom: ['swarm-lab', 'swarm-double-spend'] } })
})
