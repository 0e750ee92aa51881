// These journeys follow a developer who reads the documentation and searches the site.

// @module-tag ci

import { expect, type Page, type Route } from '@playwright/test'
import { findAccessibilityViolations } from '../elements/accessibility-checks.ts'
import { switchLanguage, test } from './visitor.ts'

async function openResult(page: Page, query: string, section: string, title: RegExp): Promise<void> {
  await page.getByRole('dialog').getByRole('combobox').fill(query)
  await page.getByRole('group', { name: section }).getByRole('option', { name: title }).first().click()
}

test('open the quick start, copy a snippet, and search for a guide, a lab and a chapter', async ({ newTab }) => {
  const page = await newTab('Developers')
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.getByRole('navigation', { name: 'Docs' }).getByRole('link', { name: 'Quick start' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Quick start')
  const snippet = page.locator('.code-block', { hasText: 'joinRoom' }).first()
  await snippet.getByRole('button', { name: 'Copy' }).click()
  await expect(snippet.getByRole('button')).toHaveText('Copied')
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(await snippet.locator('pre').textContent())
  expect(await findAccessibilityViolations(page)).toEqual([])

  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: 'Search' }).fill('etcd')
  await expect(page.getByRole('group', { name: 'Labs' })).toContainText('Raft')
  expect(await findAccessibilityViolations(page, 'dialog.search')).toEqual([])
  await openResult(page, 'paxos', 'Labs', /^Paxos/)
  await expect(page.locator('swarm-lab')).toHaveAttribute('protocol', 'paxos')

  await page.getByRole('banner').getByRole('button', { name: 'Search' }).click()
  await openResult(page, 'consensus', 'Course', /^Consensus/)
  await page.waitForURL(/course\/en\/consensus\.html$/)

  await page.getByRole('banner').getByRole('button', { name: 'Search' }).click()
  await page.getByRole('combobox', { name: 'Search' }).fill('exactly-once RPC')
  await expect(page.getByRole('group', { name: 'Assignments' })).toContainText('Exactly-once RPC')
  await page.getByRole('combobox', { name: 'Search' }).fill('quick start')
  await page.keyboard.press('Enter')
  await page.waitForURL(/docs\/pages\/quick-start\.html$/)
})

test('search keeps what is typed while it loads', async ({ newTab }) => {
  const page = await newTab('Developers')
  await page.waitForLoadState()
  const request = new Promise<Route>(resolve => void page.route(/search-dialog.*\.js/, resolve))
  await page.getByRole('banner').getByRole('button', { name: 'Search' }).click()
  const delayed = await request
  await page.keyboard.type('quick stary')
  await page.keyboard.press('Backspace')
  await delayed.continue()
  await page.getByRole('combobox', { name: 'Search' }).press('t')
  await expect(page.getByRole('combobox', { name: 'Search' })).toHaveValue('quick start')
})

test('on a phone, in Spanish, open a page from the drawer and search the English docs', async ({ newTab }) => {
  const page = await newTab('Developers')
  await page.setViewportSize({ width: 360, height: 740 })
  await page.emulateMedia({ colorScheme: 'dark' })
  await switchLanguage(page, 'Español')
  await page.getByRole('button', { name: 'Menú', exact: true }).click()
  await page.getByRole('navigation', { name: 'Documentación' }).getByRole('link', { name: 'Quick start' }).click()
  await page.waitForURL(/quick-start\.html\?lang=es$/)
  await expect(page.getByRole('button', { name: 'Copiar' }).first()).toBeVisible()
  await expect(page.locator('main > article')).toHaveAttribute('lang', 'en')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360)
  expect(await findAccessibilityViolations(page)).toEqual([])

  await page.getByRole('button', { name: 'Buscar' }).click()
  await page.getByRole('combobox', { name: 'Buscar' }).fill('quick start')
  await expect(page.getByRole('group', { name: 'Documentación' })).toContainText('Quick start')
  await openResult(page, 'consenso', 'Curso', /^Consenso/)
  await page.waitForURL(/course\/es\/consensus\.html/)
})
