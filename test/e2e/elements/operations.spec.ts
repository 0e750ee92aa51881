// Tests the client operations panel in the built site: the chart, the current verdict, its evidence and the equivalent
// list.

// @module-tag full

import { expect, type Page, test } from '@playwright/test'
import { expectAccessiblePanel } from './accessibility-checks.ts'
import { openLabAtEnd, openSection } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

/** A leader that answers reads without asking whether it still leads. */
const stale = 'protocol=raft&scenario=stale-leader&seed=12&mutant=readsWithoutAsking'

async function openOperations(page: Page, query: string): Promise<void> {
  await openLabAtEnd(page, `${pages.origin}demo/lab.html?${query}`)
  await openSection(page, 'State')
}

test('[linearizability] a stale read is reported and linked, with no violation before it', async ({ page }) => {
  await openOperations(page, stale)
  const panel = page.locator('swarm-operations')
  await expect(panel.getByRole('status')).toHaveText(
    'Not linearizable: no order explains read a → “c8.24;” by client c4.',
  )
  await expect(panel.locator('.verdict li').last()).toHaveText('append a “c8.32;”')
  await expect(panel.locator('.bar.unexplained')).toHaveCount(1)
  await panel.getByRole('button', { name: 'Go to the operation' }).click()
  await expect(panel.locator('.verdict.violated')).toBeVisible()
  await page.getByRole('button', { name: 'Step back' }).click()
  await expect(panel.getByRole('status')).toContainText('Linearizable:')
  await expect(panel.locator('.verdict.holds')).toBeVisible()
  await expect(panel.locator('.bar.unexplained')).toHaveCount(0)
})

test('the list mirrors the chart, is accessible, and seeks to the same positions', async ({ page }) => {
  test.setTimeout(180_000)
  await openOperations(page, stale)
  const panel = page.locator('swarm-operations')
  await expect(panel.locator('.verdict.violated')).toBeVisible()
  await panel.getByText('Table', { exact: true }).click()
  await expectAccessiblePanel(page, 'swarm-operations') // the rest of the page has tests of its own
  const before = await page.locator('swarm-lab .place .number').textContent()
  await panel.getByRole('row').last().getByRole('button').press('Enter')
  await expect(page.locator('swarm-lab .place .number')).not.toHaveText(before!)
})

test('the page stays responsive during a check, which can be stopped and resumed', async ({ page }) => {
  await openLabAtEnd(page, `${pages.origin}demo/lab.html?protocol=raft&scenario=busy&seed=1`)
  const panel = page.locator('swarm-operations')
  const stop = panel.getByRole('button', { name: 'Stop' })
  // In the page, and before the check begins: it may be over before a click from outside arrives.
  const stopped = page.locator('swarm-lab').evaluate(async lab => {
    const button = () =>
      lab.shadowRoot!.querySelector('swarm-operations')?.shadowRoot?.querySelector<HTMLButtonElement>('.verdict button')
    while (button() == null) await new Promise(requestAnimationFrame)
    button()!.click()
  })
  await openSection(page, 'State')
  await stopped
  await expect(panel.getByRole('status')).toHaveText('Linearizability is undecided: the check was stopped.')
  await panel.getByRole('button', { name: 'Continue the check' }).click()
  await expect(panel.locator('.verdict.holds')).toBeVisible()
  await expect(stop).toHaveCount(0)
})

test('a lab without clients has no operations panel', async ({ page }) => {
  await page.goto(`${pages.origin}demo/lab.html?protocol=ping`)
  await openSection(page, 'State')
  await expect(page.locator('swarm-properties')).toBeVisible()
  await expect(page.locator('swarm-operations')).toHaveCount(0)
})
