// An author's page steers its widgets with plain buttons, on a static host with a strict Content Security Policy.

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { builtSiteFolder } from '../build-pages.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { useSite } from './site-server.ts'

const essay = `<h1>Gossip</h1>
  <form><p><button commandfor="figure" command="--partition" value="3, 4">split</button>
  <button commandfor="figure" command="--spread" value="No class" data-peer="4" data-testid="other">spread</button>
  <button commandfor="figure" command="--heal">heal</button></p></form>
  <swarm-gossip id="figure" peers="4" fanout="3" compact><p slot="caption">Four peers.</p></swarm-gossip><p>Next.</p>`

const mistakes = `<swarm-gossip id="figure" fanuot="1" autoplay="false" fanout="9" no-embed data-id="7" x-cloak _ngcontent-c1></swarm-gossip>
  <button commandfor="figure" command="--spraed">typo</button>
  <button commandfor="figure" command="--delay" value="50" data-fron="1">parameter</button>
  <button commandfor="figure" command="--crash" value="Nobody">peer</button>
  <button commandfor="figuer" command="--heal">target</button>`

test.beforeAll(async () => {
  const head = '<title>Essay</title><link rel="icon" href="data:,"><script type="module" src="./elements.js"></script>'
  for (const [name, body] of Object.entries({ essay, mistakes }))
    await writeFile(
      join(builtSiteFolder(), `steering-${name}.html`),
      `<!doctype html><html lang="en"><meta charset="utf-8">${head}<main>${body}</main>`,
    )
})
const site = useSite()

test('buttons that are pressed while a figure is still loading steer it in order', async ({ page }) => {
  let release = () => {}
  const released = new Promise<void>(resolve => (release = resolve))
  await page.route('**/activity-*.js', route => released.then(() => route.continue()))
  await page.goto(`${site.origin}steering-essay.html`)
  const url = page.url()
  await page.getByRole('button', { name: 'split' }).click()
  await page.getByRole('button', { name: 'spread' }).press('Enter')
  await expect(page.getByRole('button', { name: 'spread' })).toHaveAttribute('aria-busy', 'true')
  await expect(page.locator('#figure:not(:defined)')).toBeAttached()
  release()

  const figure = page.locator('#figure')
  await expect(page.getByRole('button', { name: 'spread' })).not.toHaveAttribute('aria-busy')
  await expect(figure.locator('[part=caption]')).toContainText('partition')
  await page.getByRole('button', { name: 'heal' }).click()
  await expect(figure.locator('[part=caption]')).toContainText('anti-entropy')
  expect(page.url()).toBe(url) // The buttons have not submitted their form.

  await expect(figure.getByRole('button', { name: /Embed|Invite|More/ })).toHaveCount(0)
  await expect(figure.getByText('Four peers.')).toBeVisible()
  expect(await findAccessibilityViolations(page, 'main')).toEqual([])
  await figure.getByRole('button', { name: 'Show as text' }).press('Enter')
  await expect(figure.getByRole('table').first()).toBeVisible()
})

test('explains misspelled attributes and commands, and an action that fails', async ({ page }) => {
  await page.goto(`${site.origin}steering-mistakes.html`)
  await expect(page.locator('#figure').getByRole('alert')).toHaveText([
    '<swarm-gossip> has no attribute named “fanuot”. Did you mean “fanout”?',
    'autoplay="false" turns the setting on. To turn it off, remove the attribute.',
    '“fanout” must be a whole number from 1 to 6.',
  ])
  await expect(page.getByRole('button', { name: 'Embed' })).toHaveCount(0)
  await page.getByRole('button', { name: 'target' }).click()
  await expect(page.getByText('No element on this page has the ID “figuer”.')).toBeVisible()
  await page.getByRole('button', { name: 'peer', exact: true }).click()
  await expect(page.locator('button + [role=alert]')).toHaveText([
    '<swarm-gossip> has no command named “--spraed”. Did you mean “--spread”?',
    '“delay” has no parameter named “fron”. It takes these: ms, from, to.',
    /^No peer is named “Nobody”/,
  ])
})
