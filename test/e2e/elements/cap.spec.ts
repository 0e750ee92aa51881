// Tests the CAP lab's side-by-side stores and its link to real databases.

import { expect, test } from '@playwright/test'
import { useSite } from './site-server.ts'

const pages = useSite()

test('opens with both stores, and switches the comparison with the scenario', async ({ page }) => {
  await page.goto(`${pages.origin}demo/lab.html?protocol=cap`)
  const titles = page.locator('.compared-title')
  await expect(titles).toHaveText(['Consistency first (CP)', 'Availability first (AP)'])
  await page.getByRole('slider', { name: 'Position' }).press('End')
  await expect(page.locator('.compared-verdicts .violated')).toHaveText('Linearizability violated')
  await expect(page.getByRole('button', { name: 'State', exact: true })).toBeVisible()
  await expect(page.locator('.verdict.holds:visible')).toHaveCount(1) // of the first store alone
  await page.locator('select.scenario').selectOption('nothing-is-cut')
  await expect(titles).toHaveText(['No partition, CP (PACELC)', 'No partition, AP (PACELC)'])
  await page.locator('select.scenario').selectOption('one-in-both')
  await expect(titles).toHaveCount(0)
})

test('keeps the comparison given in the URL, and links to real databases in the same language', async ({ page }) => {
  await page.goto(`${pages.origin}demo/lab.html?protocol=cap&beside=one-in-both&lang=es`)
  await expect(page.locator('.compared-title')).toHaveText([
    'Prioridad a la consistencia (CP)',
    'Mayorías que se solapan',
  ])
  await page.getByRole('link', { name: '¿Qué eligen las bases de datos reales?' }).click()
  await expect(page.getByRole('heading', { name: 'Sistemas reales' })).toBeInViewport()
})
