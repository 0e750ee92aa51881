// Tests adding a fifth server in the sharding lab, and its link to the section on shard keys.

import { expect, test } from '@playwright/test'
import { useSite } from './site-server.ts'

const pages = useSite()

test('a fifth server gets a distinct arc style, which is highlighted on selection', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 900 }) // the buttons above the caption take two lines
  await page.goto(`${pages.origin}demo/lab.html?protocol=sharding`)
  await page.locator('.player-track li button').last().click()
  await page.getByRole('button', { name: 'Add a server' }).click()
  const ring = page.locator('.ring')
  await ring.getByRole('button', { name: /^n5,/ }).click()
  await expect(ring.locator('path.hollow')).toHaveCount(1)
  await expect(ring.locator('g.selected path.hollow')).toHaveCount(1)
  await page.keyboard.press('Escape')
  await page.getByRole('link', { name: 'Choose a shard key for a shop' }).click()
  await expect(page.getByRole('heading', { name: 'Which key?' })).toBeInViewport()
})
