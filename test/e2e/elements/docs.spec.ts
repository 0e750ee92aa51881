// Checks the documentation on a static host, under a path prefix and a strict Content Security Policy.

import { expect, type Page, test } from '@playwright/test'
import { docsSections } from '../../../demo/docs/sections.ts'
import { serveSite, useSite } from './site-server.ts'

const site = useSite()

const urlOf = (slug: string) => `${site.origin}demo/docs/pages/${slug}.html`

/** The console also reports whatever the policy blocks. */
function collectErrors(page: Page): string[] {
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  page.on('console', message => message.type() === 'error' && errors.push(message.text()))
  return errors
}

async function search(page: Page, query: string): Promise<void> {
  await page.getByRole('button', { name: 'Search' }).click()
  await page.getByRole('combobox', { name: 'Search' }).fill(query)
}

test('the old embedding URL leads to the guide, whose lab runs without loading network or search code', async ({
  page,
}) => {
  const errors = collectErrors(page)
  const requests: string[] = []
  page.on('request', request => requests.push(request.url()))
  await page.goto(`${site.origin}demo/embedding.html`)
  await page.waitForURL(urlOf('embedding'))
  await expect(page.locator('.example swarm-lab .node').first()).toBeVisible()
  const entry = page.getByRole('navigation', { name: 'On this page' }).getByRole('link', { name: 'In React' })
  await entry.click()
  await expect(entry).toHaveAttribute('aria-current', 'location')
  expect(requests.filter(url => /join-room|pagefind|search-dialog/.test(url))).toEqual([])
  expect(errors).toEqual([])
})

test('the search explains that the policy blocks it', async ({ page }) => {
  await page.goto(urlOf('rooms'))
  await search(page, 'paxos')
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('WebAssembly')
})

test('the search works by keyboard once the policy allows WebAssembly', async ({ page }) => {
  const relaxed = await serveSite(site.folder, "'self' 'wasm-unsafe-eval'")
  await page.goto(`${relaxed.origin}demo/docs/pages/rooms.html`)
  await search(page, 'paxos')
  const second = page.getByRole('dialog').getByRole('option').nth(1)
  const url = (await second.getAttribute('href'))!
  expect(url).toContain(relaxed.origin)
  await page.keyboard.press('ArrowDown')
  await expect(second).toHaveAttribute('aria-selected', 'true')
  await page.keyboard.press('Enter')
  await page.waitForURL(url)
  await relaxed.close()
})

test('every live example starts without an error @full', async ({ page }) => {
  test.setTimeout(900_000)
  const errors = collectErrors(page)
  await page.addInitScript(() => addEventListener('swarm-error', event => console.error((event as CustomEvent).detail)))
  for (const slug of docsSections.flatMap(({ slugs }) => slugs)) {
    await page.goto(urlOf(slug))
    for (const element of await page
      .locator(':is(.example-result, .example-result > details) > :not(p, button, details, summary)')
      .all()) {
      await element.evaluate(element => element.scrollIntoView())
      // Some elements, such as <swarm-files>, stay empty until the reader joins a room.
      await expect(element, slug).toHaveJSProperty('hasUpdated', true)
    }
    for (const lab of await page.locator('.example-result swarm-lab').all())
      await expect(lab.locator('swarm-diagram').first(), slug).toBeAttached()
    expect(errors, slug).toEqual([])
  }
})
