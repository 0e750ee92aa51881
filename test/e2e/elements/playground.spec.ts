// Edits, breaks and shares protocols in the playground, and checks that code from a link stays in the sandbox.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { deflateRawSync } from 'node:zlib'
import { expect, type Page, test } from '@playwright/test'
import { readLabSources } from '../../../src/tooling/lab-sources-plugin.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

/** Loading TypeScript and compiling takes a few seconds of CPU time, which is much longer on a busy machine. */
const compiling = { timeout: 60_000 }
test.slow()

const statusOf = (page: Page) => page.getByRole('status')
const labOf = (page: Page) => page.frameLocator('iframe').locator('swarm-lab')
/** The editor renders only the lines in view. */
const scrollToHandlers = (page: Page) => page.locator('.cm-scroller').evaluate(editor => editor.scrollBy(0, 800))

const starterPath = join(import.meta.dirname, '../../../demo/playground/starters/ping.ts')
const starter = readFileSync(starterPath, 'utf8').replace('../../../src/protocol.ts', 'tabswarm/protocol')

/** Encodes a single file as older `#code=` links do. */
const packCode = (code: string): string => deflateRawSync(code).toString('base64url')

async function runFromLink(page: Page, code: string): Promise<void> {
  await page.goto(`${pages.origin}demo/playground.html#code=${packCode(code)}`)
  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await expect(statusOf(page)).toContainText('The protocol is running', compiling)
}

test('a PBFT that ignores every PREPARE is reported to make no progress @full', async ({ page }) => {
  const [file, handler] = ['pbft/server/agreement.ts', 'export function handlePrepare(']
  const source = readFileSync(join(import.meta.dirname, '../../../src/protocols', file), 'utf8')
  const line = source.slice(0, source.indexOf(handler)).split('\n').length
  await page.goto(`${pages.origin}demo/playground.html?protocol=pbft&file=${file}&line=${line}`)
  await expect(page.locator('.run-verdict')).toHaveText('✓ No violations', compiling)
  await page.getByText('const { proposal, signature } = message').first().click()
  await page.keyboard.press('Home')
  await page.keyboard.insertText('return; ')
  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await expect(page.locator('.run-verdict')).toHaveText('⚠ No progress', compiling)
  await expect(statusOf(page)).toContainText('no client request succeeds')
  await labOf(page).getByRole('button', { name: 'Next', exact: true }).click()
  await expect(labOf(page).locator('p.verdict')).toContainText('No progress')
})

test('a search that is requested during the first run follows it, in the site’s theme @full', async ({ page }) => {
  let loadSandbox = () => {}
  const mayLoad = new Promise<void>(resolve => (loadSandbox = resolve))
  await page.route('**/playground-sandbox.html', route => mayLoad.then(() => route.continue()))
  await page.goto(`${pages.origin}demo/playground.html`, { waitUntil: 'commit' })
  await expect(page.locator('.run-verdict')).toHaveText('Running…', compiling)
  await page.getByRole('button', { name: 'Find a counterexample' }).click()
  loadSandbox()
  await expect(statusOf(page)).toContainText('No counterexample found', compiling)
  await expect(labOf(page)).toBeVisible()
  await page.getByRole('button', { name: 'Dark theme' }).click()
  await expect(labOf(page)).toHaveCSS('color-scheme', 'dark')
})

test('a reader writes a protocol, breaks it and shares it by link @full', async ({ page, browser }) => {
  await page.goto(`${pages.origin}demo/playground.html`)
  await expect(statusOf(page)).toContainText('The protocol is running', compiling)
  await expect(labOf(page).locator('p.verdict')).toHaveText('All properties hold')
  await expect(page.locator('.run-verdict')).toHaveText('✓ No violations')
  await page.emulateMedia({ colorScheme: 'dark' })
  expect(await findAccessibilityViolations(page)).toEqual([])

  // A type error is marked, but does not stop the protocol from running.
  await scrollToHandlers(page)
  await page.getByText('if (round !== node.round) return').click()
  await page.keyboard.press('Home')
  await page.keyboard.press('Shift+End')
  await page.keyboard.insertText("const wrong: number = 'text'")
  await expect(page.locator('.cm-lintRange-error')).toHaveText('wrong')
  await expect(statusOf(page)).toContainText('The code has changed')

  await page.getByRole('button', { name: 'Find a counterexample' }).click()
  await expect(statusOf(page)).toContainText('A node trusts a peer only after a pong from the current round.')
  await expect(labOf(page).getByRole('button', { name: '1 property is violated' })).toBeVisible()

  const reader = await browser.newPage()
  await reader.goto(page.url())
  await expect(statusOf(reader)).toContainText('This code came from a link')
  await scrollToHandlers(reader)
  await expect(reader.getByText("const wrong: number = 'text'")).toBeVisible()
  await expect(labOf(reader)).toHaveCount(0)
  await reader.getByRole('button', { name: 'Run', exact: true }).click()
  await expect(statusOf(reader)).toContainText('The protocol is running', compiling)

  // The site that opened this tab can change its fragment.
  await reader.clock.install()
  await reader.evaluate(code => void (location.hash = `code=${code}`), packCode('// from a stranger'))
  await expect(statusOf(reader)).toContainText('This code came from a link')
  await reader.clock.runFor(1_000)
  await reader.evaluate(() => void (location.hash = 'again'))
  await expect(statusOf(reader)).toContainText('The protocol is running', compiling)
  await expect(reader.getByText('// from a stranger')).toHaveCount(0)
  await reader.close()
})

/** Opens the ping protocol at the line that sends the pong, and returns the file's path. */
async function openAtPong(page: Page): Promise<string> {
  const reply = /send\(.*'pong'/
  const [file, text] = Object.entries(readLabSources('ping')).find(([, text]) => reply.test(text))!
  const line = text.split('\n').findIndex(line => reply.test(line)) + 1
  await page.goto(`${pages.origin}demo/playground.html?protocol=ping&file=${file}&line=${line}`)
  await expect(statusOf(page)).toContainText('The protocol is running', compiling)
  return file
}

test('text typed immediately after focusing the editor goes to the linked line', async ({ page }) => {
  await openAtPong(page)
  // On a busy page, a keystroke can arrive before any other task has run.
  await page.getByRole('textbox').evaluate(editor => {
    editor.focus()
    document.execCommand('insertText', false, 'if (false)')
  })
  await expect(page.locator('.cm-activeLine')).toHaveText(/^if \(false\).*'pong'/)
})

test('editing a built-in protocol yields a counterexample, and the edit survives a reload @full', async ({ page }) => {
  const file = await openAtPong(page)
  await page.getByRole('textbox').focus()
  await page.keyboard.insertText('if (false)') // Pings now go unanswered.
  await expect(page.getByRole('option', { name: `${file} (edited)` })).toHaveCount(1)
  await page.getByRole('button', { name: 'Find a counterexample' }).click()
  await expect(statusOf(page)).toContainText('Minimal counterexample', compiling)
  await expect(labOf(page).locator('.node').first()).toBeVisible()

  await page.reload()
  await expect(statusOf(page)).toContainText('The protocol is running', compiling)
  await expect(page.getByRole('textbox')).toContainText('if (false)')
  await page.getByRole('button', { name: 'Reset all files' }).click()
  await expect(page.getByRole('option', { name: '(edited)' })).toHaveCount(0)
})

test('the former Raft starter leads to the assignment, unless the reader has saved edits', async ({ page }) => {
  await page.goto(`${pages.origin}demo/playground.html?starter=raft`)
  await expect(page).toHaveURL(/assignments\/en\/raft\.html$/, compiling)
  const edits = JSON.stringify({ 'protocol.ts': `// my Raft\n${starter}` })
  await page.evaluate(saved => localStorage.setItem('tabswarm-playground:starter=raft', saved), edits)
  await page.goto(`${pages.origin}demo/playground.html`)
  await expect(statusOf(page)).toContainText('The protocol is running', compiling)
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption({ label: 'Former Raft exercise' })
  await expect(page.locator('.cm-line').first()).toHaveText('// my Raft', compiling)
  await expect(page.getByRole('link', { name: /replaced by the Raft assignment/ })).toBeVisible()
})

test('code from a link cannot reach the site or the network', async ({ page }) => {
  const spy = `[
    () => parent.document,
    () => localStorage,
    () => indexedDB.open('rooms'),
    () => { const request = new XMLHttpRequest(); request.open('GET', '${pages.origin}', false); request.send() },
  ].map(reach => { try { reach(); return 'reached' } catch (error) { return error.name } }).join(' ')`
  await runFromLink(page, starter.replace("title: 'My failure detector'", `title: ${spy}`))
  await expect(labOf(page).getByRole('heading', { level: 2 })).toHaveText(
    'SecurityError SecurityError SecurityError NetworkError',
  )
})

test('running or editing code from a link does not overwrite saved edits', async ({ page, context }) => {
  await runFromLink(page, starter)
  await page.getByRole('textbox').focus()
  await page.keyboard.insertText('// from the reader\n')
  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await expect(statusOf(page)).toContainText('The protocol is running', compiling)

  const linked = await context.newPage()
  await runFromLink(linked, `// from a stranger\n${starter}`)
  await linked.getByRole('textbox').press('Enter')
  await expect(statusOf(linked)).toContainText('The code has changed')
  await expect(linked.getByRole('button', { name: 'Open my saved edits' })).toBeVisible()
  const nextVisit = await context.newPage()
  await nextVisit.goto(`${pages.origin}demo/playground.html`)
  await expect(nextVisit.locator('.cm-line').first()).toHaveText('// from the reader')
})

test('code from a link cannot see the next protocol that the reader opens', async ({ page }) => {
  await runFromLink(page, `${starter}\naddEventListener('message', () => document.body.classList.add('seen'))`)
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('starter=broadcast')
  await expect(labOf(page).getByRole('heading', { level: 2 })).toHaveText('Reliable broadcast')
  await expect(page.frameLocator('iframe').locator('.seen')).toHaveCount(0)
})

test('the sandbox refuses to run with the origin of the site', async ({ page }) => {
  const refusal = page.waitForEvent('pageerror')
  await page.goto(`${pages.origin}demo/playground-sandbox.html`)
  expect((await refusal).message).toContain('only in an iframe with sandbox')
})

test('code from a link is type-checked only after the reader edits it', async ({ page }) => {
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

test('typing while a link arrives does not adopt its code', async ({ page }) => {
  await page.goto(`${pages.origin}demo/playground.html`)
  await expect(statusOf(page)).toContainText('The protocol is running', compiling)
  await page.locator('.cm-line').first().click()
  // The site that opened this tab can change its fragment.
  await page.evaluate(code => void (location.hash = `code=${code}`), packCode('// from a stranger'))
  await expect(statusOf(page)).toContainText('This code came from a link')
  for (const key of ['a', 'Enter', 'Tab', 'b']) await page.keyboard.press(key)
  expect(await page.getByRole('textbox').textContent()).toBe('// from a stranger')
  await expect(statusOf(page)).toContainText('This code came from a link')

  await page.getByRole('textbox').click()
  await page.keyboard.press('a')
  await expect(statusOf(page)).toContainText('The code has changed')
})
