// The dialog's iframe and script tag on a page of another site, as a course platform would show them.

import { expect, type Page, test } from '@playwright/test'
import { builtSiteFolder } from '../build-pages.ts'
import { type RelayCommand, runRelayCommand } from '../lesson/relay-command.ts'
import { publish, visitAsAuthor, writeFiles } from './author.ts'
import { type Host, runChecklist } from './checklist.ts'
import { widgetNames } from './embed-dialog.ts'

let site: RelayCommand
test.beforeAll(async () => {
  site = await runRelayCommand(['--host', '127.0.0.1', '--pages', builtSiteFolder()])
})
test.afterAll(() => site.stop())

const pageWith = (code: string) =>
  `<!doctype html><html lang="en"><meta charset="utf-8"><title>Week 3</title><link rel="icon" href="data:,"><h1>Week 3</h1>${code}`
const withScriptsOnly = (code: string) => code.replace(/ allow="[^"]*" sandbox="[^"]*"/, ' sandbox="allow-scripts"')

/** Like many sites, it has dark colors but declares no color scheme. */
const setTheme = (page: Page, theme: string) =>
  page.locator('body').evaluate(({ style }, isDark) => {
    style.background = isDark ? '#181818' : ''
    style.color = isDark ? '#eee' : ''
  }, theme === 'dark')

const publishing =
  (tab: 'iframe' | 'page', edit = (code: string) => code, headers = () => ({})): Host['publish'] =>
  async (takeaways, folder) => {
    const pages = widgetNames.map(name => [`${name}.html`, pageWith(edit(takeaways.code(name, tab, site.url)))])
    await writeFiles(folder, Object.fromEntries(pages))
    return await publish(folder, headers())
  }

test.describe('a cross-site iframe', () =>
  runChecklist({ publish: publishing('iframe'), setTheme, isFramed: true, secondTab: 'reopen' }))

test('two frames on one page each run a whole swarm', async ({ browser, page }) => {
  test.setTimeout(180_000)
  const takeaways = await visitAsAuthor(browser)
  await page.goto(`${site.url}licenses.txt`)
  await page.setContent(
    pageWith(takeaways.code('gossip', 'iframe', site.url) + takeaways.code('dht', 'iframe', site.url)),
  )
  for (const frame of await page.locator('iframe').all()) {
    await frame.scrollIntoViewIfNeeded()
    await expect(frame.contentFrame().locator('[part=status]')).toHaveText(/^\s*4 peers/)
    await expect(frame.contentFrame().locator('.chips [aria-pressed]')).toHaveCount(4)
  }
})

test.describe('an iframe that allows only scripts', () => {
  runChecklist({ publish: publishing('iframe', withScriptsOnly), setTheme, isFramed: true, secondTab: 'none' })

  test('explains links and downloads that are blocked, and closes dialogs', async ({ browser, page }) => {
    const code = (await visitAsAuthor(browser)).code('raft', 'iframe', site.url)
    await page.setViewportSize({ width: 1280, height: 1100 })
    await page.setContent(pageWith(withScriptsOnly(code)))
    const lab = page.frameLocator('iframe').locator('swarm-lab')
    await lab.getByRole('link', { name: 'Labs' }).click()
    await expect(lab.getByLabel('This frame cannot open new tabs')).toHaveValue(`${site.url}demo/labs.html?lang=en`)
    await page.keyboard.press('Escape')

    await lab.getByRole('button', { name: 'Share or embed' }).click()
    await lab.getByRole('button', { name: 'Save the trace' }).click()
    await expect(lab.getByLabel('this frame blocks downloads')).toBeFocused()
    await page.keyboard.press('Escape')
    await lab.getByRole('button', { name: 'Close', exact: true }).click()
    await expect(lab.getByRole('dialog')).toHaveCount(0)
  })
})

test.describe('a cross-origin script tag under the documented strict policy', () => {
  const headers = () => ({
    'content-security-policy': `default-src 'none'; script-src ${site.url}; style-src ${site.url}; img-src data:; worker-src blob:`,
  })
  runChecklist({ publish: publishing('page', undefined, headers), setTheme, secondTab: 'button' })

  test('a live proof-of-work lab mines in workers, and stops while it is hidden', async ({ page }, { outputDir }) => {
    const code = `<script type="module" src="${site.url}elements.js"></script><div><swarm-lab protocol="proof-of-work" run-on="tabs"></swarm-lab></div>`
    await writeFiles(outputDir, { 'index.html': pageWith(code) })
    const host = await publish(outputDir, headers())
    await page.goto(host.url)
    await expect(page.locator('swarm-miners')).toContainText(/[1-9][\d,]* hashes/)
    expect(page.workers()).not.toEqual([])
    await page.locator('body > div').evaluate(parent => parent.toggleAttribute('hidden'))
    await expect.poll(() => page.workers()).toEqual([])
    await page.locator('body > div').evaluate(parent => parent.toggleAttribute('hidden'))
    await expect.poll(() => page.workers()).not.toEqual([])
    await host.close()
  })
})
