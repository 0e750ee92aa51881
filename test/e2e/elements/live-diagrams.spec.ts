// Live runs add an owner's label to each node, so their diagrams need more room than simulated ones.

// @module-tag full

import { expect, type Locator } from '@playwright/test'
import { test } from '../journeys/visitor.ts'
import { enterName, runOn } from './lab-sections.ts'

const overlapsIn = (network: Locator) =>
  network.locator('.node, .caption').evaluateAll(elements =>
    elements.flatMap((one, index) =>
      elements.slice(index + 1).flatMap(other => {
        const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()]
        const overlaps = a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
        return overlaps ? [`${one.textContent.trim()} and ${other.textContent.trim()}`] : []
      }),
    ),
  )

test('keeps ping’s nodes and captions apart in three tabs', async ({ newTab, context }) => {
  const page = await newTab('Labs')
  await page.locator('.card[data-lab="ping"]').getByRole('link').click()
  await runOn(page, 'Browser tabs')
  await enterName(page, 'Ann')
  for (const name of ['Bob', 'Cleo']) {
    const opening = context.waitForEvent('page')
    await page.getByRole('button', { name: 'Open a tab' }).click()
    await enterName(await opening, name)
    await page.bringToFront()
  }
  const network = page.locator('swarm-diagram .network')
  await expect(network).toContainText('Cleo')
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 1440, height: 900 },
    { width: 375, height: 667 },
  ]) {
    await page.setViewportSize(viewport)
    // Nodes slide to their new places when a tab joins or the window is resized.
    await expect.poll(() => overlapsIn(network), `at a width of ${viewport.width}`).toEqual([])
  }
})

test('two-phase commit keeps long names apart, and says whose outcome it shows', async ({ newTab, context }) => {
  const page = await newTab('Labs')
  await page.locator('.card[data-lab="two-phase-commit"]').getByRole('link').click()
  await runOn(page, 'Browser tabs')
  await enterName(page, 'Alexandra Lee')
  const opening = context.waitForEvent('page')
  await page.getByRole('button', { name: 'Open a tab' }).click()
  const other = await opening
  await expect(page.locator('.restart-notice')).toContainText('tab joined')
  await page.getByRole('button', { name: 'Start a transaction' }).click()
  const network = page.locator('swarm-diagram .network')
  await expect(network.getByText('booked for Alexandra Lee')).toHaveCount(3)
  await expect.poll(() => overlapsIn(network)).toEqual([])
  await other.getByRole('button', { name: 'Start a transaction' }).click()
  await expect(page.locator('.action-outcome')).toContainText('Alexandra Lee: Start a transaction. Committed')
})
