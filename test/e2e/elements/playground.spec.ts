// The playground: a protocol is written, broken and shared. Code of others waits for the reader, and reaches nothing.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { packCode } from '../../../demo/playground/code-link.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { type ServedSite, serveSite } from './site-server.ts'

let pages: ServedSite
test.beforeAll(async () => {
  pages = await serveSite()
})
test.afterAll(() => pages.close())

const statusOf = (page: Page) => page.getByRole('status')
const labOf = (page: Page) => page.frameLocator('iframe').locator('swarm-lab')
/** The editor renders only the lines in view. */
const scrollToHandlers = (page: Page) => page.locator('.cm-scroller').evaluate(editor => editor.scrollBy(0, 800))

const starterPath = join(import.meta.dirname, '../../../demo/playground/starters/ping.ts')
const starter = readFileSync(starterPath, 'utf8').replace('../../../src/protocol.ts', 'tabswarm/protocol')

async function runFromLink(page: Page, code: string): Promise<void> {
  await page.goto(`${pages.origin}demo/playground.html#code=${await packCode(code)}`)
  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await expect(statusOf(page)).toContainText('It runs')
}

test('a protocol is written, broken and shared by its link', async ({ page, browser }) => {
  await page.goto(`${pages.origin}demo/playground.html`)
  await expect(statusOf(page)).toContainText('It runs')
  await expect(labOf(page).locator('p.verdict')).toHaveText('All properties hold')
  await page.emulateMedia({ colorScheme: 'dark' })
  expect(await findAccessibilityViolations(page)).toEqual([])

  // A wrong type is marked, and the protocol runs nevertheless.
  await scrollToHandlers(page)
  await page.getByText('if (round !== node.round) return').click()
  await page.keyboard.press('Home')
  await page.keyboard.press('Shift+End')
  await page.keyboard.insertText("const wrong: number = 'text'")
  await expect(page.locator('.cm-lintRange-error')).toHaveText('wrong')
  await expect(statusOf(page)).toContainText('The code has changed')

  await page.getByRole('button', { name: 'Try to break it' }).click()
  await expect(statusOf(page)).toContainText('Only an answer to the latest question proves that a node is there.')
  await expect(labOf(page).getByRole('button', { name: '1 property is violated' })).toBeVisible()

  const reader = await browser.newPage()
  await reader.goto(page.url())
  await expect(statusOf(reader)).toContainText('This protocol came with the link')
  await scrollToHandlers(reader)
  await expect(reader.getByText("const wrong: number = 'text'")).toBeVisible()
  await expect(labOf(reader)).toHaveCount(0)
  await reader.getByRole('button', { name: 'Run', exact: true }).click()
  await expect(statusOf(reader)).toContainText('It runs')

  // Whoever has opened the page can change its hash.
  await reader.clock.install()
  await reader.evaluate(code => void (location.hash = `code=${code}`), await packCode('// of a stranger'))
  await expect(statusOf(reader)).toContainText('This protocol came with the link')
  await reader.clock.runFor(1_000)
  await reader.evaluate(() => void (location.hash = 'again'))
  await expect(statusOf(reader)).toContainText('It runs')
  await expect(reader.getByText('// of a stranger')).toHaveCount(0)
  await reader.close()
})

test('code of a link reaches neither the site nor the network', async ({ page }) => {
  const spy = `[
    () => parent.document,
    () => localStorage,
    () => indexedDB.open('rooms'),
    () => { const request = new XMLHttpRequest(); request.open('GET', '${pages.origin}', false); request.send() },
  ].map(reach => { try { reach(); return 'reached' } catch (error) { return error.name } }).join(' ')`
  await runFromLink(page, starter.replace("title: 'Who is there?'", `title: ${spy}`))
  await expect(labOf(page).getByRole('heading', { level: 2 })).toHaveText(
    'SecurityError SecurityError SecurityError NetworkError',
  )
})

test('code of a link that has run does not replace that of the reader at the next visit', async ({ page, context }) => {
  await runFromLink(page, starter)
  await page.getByRole('textbox').focus()
  await page.keyboard.insertText('// of the reader\n')
  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await expect(statusOf(page)).toContainText('It runs')

  await runFromLink(await context.newPage(), `// of a stranger\n${starter}`)
  const nextVisit = await context.newPage()
  await nextVisit.goto(`${pages.origin}demo/playground.html`)
  await expect(nextVisit.locator('.cm-line').first()).toHaveText('// of the reader')
})

test('code of a link does not see the protocol that the reader begins afterwards', async ({ page }) => {
  await runFromLink(page, `${starter}\naddEventListener('message', () => document.body.classList.add('seen'))`)
  await page.getByRole('combobox').selectOption('broadcast')
  await expect(labOf(page).getByRole('heading', { level: 2 })).not.toHaveText('Who is there?')
  await expect(page.frameLocator('iframe').locator('.seen')).toHaveCount(0)
})

test('the sandbox refuses to run with the origin of the site', async ({ page }) => {
  const refusal = page.waitForEvent('pageerror')
  await page.goto(`${pages.origin}demo/playground-sandbox.html`)
  expect((await refusal).message).toContain('only in an iframe with sandbox')
})

test('the types of a link are checked only once the reader has edited its code', async ({ page }) => {
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype
    Worker.prototype.postMessage = function (request: { method?: string }) {
      if (request.method !== undefined)
        document.body.dataset.calls = `${document.body.dataset.calls ?? ''}${request.method} `
      postMessage.call(this, request)
    }
  })
  await page.clock.install()
  await runFromLink(page, `const wrong: number = 'text'\n${starter}`)
  await page
    .locator('.cm-line')
    .first()
    .hover({ position: { x: 70, y: 8 } })
  await page.clock.runFor(2_000)
  await expect(page.locator('body')).toHaveAttribute('data-calls', 'compile ')
  await page.getByRole('textbox').focus()
  await page.keyboard.insertText(' ')
  await expect(page.locator('.cm-lintRange-error')).toHaveText('wrong')
})

test('keys that the reader types while a link arrives do not make its code their own', async ({ page }) => {
  await page.goto(`${pages.origin}demo/playground.html`)
  await expect(statusOf(page)).toContainText('It runs')
  await page.locator('.cm-line').first().click()
  // Whoever has opened the page can change its hash.
  await page.evaluate(code => void (location.hash = `code=${code}`), await packCode('// of a stranger'))
  await expect(statusOf(page)).toContainText('This protocol came with the link')
  for (const key of ['a', 'Enter', 'Tab', 'b']) await page.keyboard.press(key)
  expect(await page.getByRole('textbox').textContent()).toBe('// of a stranger')
  await expect(statusOf(page)).toContainText('This protocol came with the link')

  await page.getByRole('textbox').click()
  await page.keyboard.press('a')
  await expect(statusOf(page)).toContainText('The code has changed')
})
