// Tests a run's charts and their data table in the built site, including seeking from either one.

// @module-tag full

import { expect, type Page, test } from '@playwright/test'
import { expectAccessiblePanel } from './accessibility-checks.ts'
import { openLabAtEnd, openSection } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

async function openCharts(page: Page, query: string): Promise<void> {
  await openLabAtEnd(page, `${pages.origin}demo/lab.html?${query}`)
  await openSection(page, 'State')
  await expect(page.locator('swarm-charts figure')).not.toHaveCount(0)
}

test('charts the whole run even if its properties load midway', async ({ page }) => {
  await openCharts(page, 'protocol=raft&scenario=stale-leader&seed=12')
  const panel = page.locator('swarm-charts')
  await panel.getByText('Table', { exact: true }).click()
  await expect(panel.getByRole('row').last().getByRole('button')).toHaveText('10,000')
})

test('plots a chosen state field for each node, and lists it in the table', async ({ page }) => {
  await openCharts(page, 'protocol=raft&scenario=calm&seed=3')
  const panel = page.locator('swarm-charts')
  await panel.getByLabel('State field to plot').selectOption('commitIndex')
  await expect(panel.locator('figcaption').last()).toContainText('commitIndex')
  await expect(panel.locator('figure').last().locator('.name')).toHaveText(['n1', 'n2', 'n3'])
  await panel.getByText('Table', { exact: true }).click()
  await expect(panel.getByRole('columnheader').last()).toHaveText('n3: commitIndex')
})

test('clicking a table row or a point on a line seeks to that time', async ({ page }) => {
  await openCharts(page, 'protocol=ping&seed=3')
  const panel = page.locator('swarm-charts')
  const clock = page.locator('swarm-lab .clock')
  await panel.getByText('Table', { exact: true }).click()
  const row = panel.getByRole('row').nth(20).getByRole('button')
  const ms = (await row.textContent())!.replace(/,/g, '')
  await row.press('Enter')
  await expect(clock).toHaveText(`${(Number(ms) / 1_000).toFixed(2)} s`)
  await panel
    .locator('figure svg')
    .first()
    .click({ position: { x: 5, y: 40 } })
  await expect(clock).not.toHaveText(`${(Number(ms) / 1_000).toFixed(2)} s`)
})

test('passes axe in both color schemes and in translation, with the table open', async ({ page }) => {
  test.setTimeout(180_000)
  await openCharts(page, 'protocol=ping&seed=3')
  await page.locator('swarm-charts details summary').click()
  await expectAccessiblePanel(page, 'swarm-charts') // the rest of the page has tests of its own
})
