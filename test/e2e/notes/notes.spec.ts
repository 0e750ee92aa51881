// Notes on one device: writing, finding, deleting, files and a full disk.

import { readFile } from 'node:fs/promises'
import { expect, type Page } from '@playwright/test'
import { expectAccessible } from '../elements/accessibility-checks.ts'
import { serveSite } from '../elements/site-server.ts'
import { test } from '../journeys/visitor.ts'
import { buttonOn, chooseAction, createNote, statusOn, textOn, titlesOn, type } from './notes-page.ts'

async function download(page: Page, start: () => Promise<void>): Promise<{ name: string; buffer: Buffer }> {
  const [file] = await Promise.all([page.waitForEvent('download'), start()])
  return { name: file.suggestedFilename(), buffer: await readFile(await file.path()) }
}

async function importFile(page: Page, file: { name: string; buffer: Buffer }): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonOn(page, 'Import or restore').click()])
  await chooser.setFiles({ ...file, mimeType: '' })
}

test('private notes can be written at once, found and undeleted, and open no connection', async ({ newTab }) => {
  const page = await newTab()
  const traffic: string[] = []
  await page.addInitScript(() => {
    for (const name of ['WebSocket', 'RTCPeerConnection']) Object.assign(window, { [name]: () => reportError(name) })
  })
  await page.getByRole('banner').getByRole('link', { name: 'Notes' }).click()
  await expect(textOn(page)).toBeFocused()
  page.on('request', request => traffic.push(`${request.method()} ${new URL(request.url()).pathname.split('/')[1]}`))
  await page.keyboard.insertText('# Monday\n\nWe chose a quorum of three.')
  await createNote(page, '# Tuesday')
  await expect(statusOn(page)).toHaveText(/Saved here\s+only in this browser/)
  expect(traffic.filter(request => request !== 'GET assets')).toEqual([])
  await page.reload()
  await expect(textOn(page)).toHaveText('# Tuesday')

  await page.getByRole('banner').getByRole('button', { name: 'Search' }).click()
  await page.keyboard.type('QUORUM')
  await expect(titlesOn(page)).toHaveText(['Monday'])
  await page.keyboard.press('Enter')
  await expect(textOn(page)).toBeFocused()
  await page.getByRole('searchbox', { name: 'Search your notes' }).clear()
  await chooseAction(page, 'Delete')
  await expect(titlesOn(page)).toHaveText(['Tuesday'])
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await expect(textOn(page)).toContainText('quorum of three')
  await expect(page).toHaveTitle('Monday · Tabswarm')
})

test('the first edit asks the browser to keep the notes', async ({ newTab }) => {
  const page = await newTab()
  await page.addInitScript(() => (navigator.storage.persist = async () => true))
  await page.getByRole('banner').getByRole('link', { name: 'Notes' }).click()
  await expect(page.getByText('which may clear them')).toBeVisible()
  await type(page, '# Plan')
  await expect(page.getByText('Notes are stored in this browser.', { exact: true })).toBeVisible()
})

test('a note downloads as Markdown, and a backup restores all notes on another device', async ({ newDevice }) => {
  const [laptop, other] = [await newDevice('Notes'), await newDevice('Notes')]
  await createNote(laptop, '# Plan\n\nÉté')
  const markdown = await download(laptop, () => chooseAction(laptop, 'Download Markdown'))
  expect([markdown.name, `${markdown.buffer}`]).toEqual(['Plan.md', '# Plan\n\nÉté'])
  await importFile(laptop, { name: 'reading.md', buffer: Buffer.from('# Reading') })
  await expect(textOn(laptop)).toHaveText('# Reading')
  const backup = await download(laptop, () => buttonOn(laptop, 'Back up all').click())

  await createNote(other, '# Mine')
  await importFile(other, { name: backup.name, buffer: backup.buffer.subarray(0, -50) })
  await expect(other.getByRole('alert')).toContainText(
    'This file is damaged, or is not a backup of Notes. No notes were added.',
  )
  await importFile(other, backup)
  await expect(titlesOn(other)).toHaveText(['Mine', 'Reading', 'Plan'])
  await other.getByRole('link', { name: 'Plan' }).click()
  await expect(textOn(other)).toContainText('Été')
})

test('on a full disk, edits survive switching notes, can be downloaded, and are saved once there is space', async ({
  newTab,
}) => {
  const page = await newTab()
  const devtools = await page.context().newCDPSession(page)
  const { origin } = new URL(page.url())
  // Chromium caches how much space is left, so the quota has to be small from the start.
  await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 400_000 })
  await page.getByRole('banner').getByRole('link', { name: 'Notes' }).click()
  await createNote(page, '# Small')
  await createNote(page, '# Large')
  const large = Array.from({ length: 30_000 }, () => `\n${crypto.randomUUID()}`).join('')
  await textOn(page).evaluate((editor, text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData }))
  }, large)
  await expect(page.getByRole('alert')).toContainText('There is no storage space left')
  await expect(statusOn(page)).toContainText('Not saved')

  await page.getByRole('link', { name: 'Small' }).click()
  await expect(textOn(page)).toHaveText('# Small')
  await page.getByRole('link', { name: 'Large' }).click()
  const { buffer } = await download(page, () => chooseAction(page, 'Download Markdown'))
  expect(`${buffer}` === `# Large${large}`).toBe(true)
  await devtools.send('Storage.overrideQuotaForOrigin', { origin })
  await expect(statusOn(page)).toContainText('Saved here', { timeout: 60_000 })
  await page.reload()
  await textOn(page).press('ControlOrMeta+End')
  await expect(textOn(page)).toContainText(large.slice(-36))
})

test('on a static host, neither side contacts public servers before its user agrees', async ({ browser }) => {
  const site = await serveSite()
  const sockets = { ann: 0, bob: 0 }
  const open = async (name: keyof typeof sockets, url: string) => {
    const page = await browser.newPage()
    await page.routeWebSocket(/^wss:/, () => void sockets[name]++)
    await page.goto(url)
    return page
  }
  const ann = await open('ann', `${site.origin}demo/notes.html`)
  await createNote(ann, '# Plan')
  await buttonOn(ann, 'Share').click()
  await expect(ann.getByRole('dialog')).toContainText('public Nostr relays')
  expect(sockets.ann).toBe(0)
  await buttonOn(ann, 'Create links').click()
  await expect.poll(() => sockets.ann).toBeGreaterThan(0)

  const bob = await open('bob', await ann.getByLabel('Edit link').inputValue())
  await expect(bob.getByText('Looking for this document…')).toBeVisible()
  expect(sockets.bob).toBe(0)
  await buttonOn(bob, 'Use public servers').click()
  await expect.poll(() => sockets.bob).toBeGreaterThan(0)
  await Promise.all([ann.close(), bob.close()])
  await site.close()
})

test('on a phone, the editor fills the screen and the list is a drawer', async ({ browser, homeUrl }) => {
  const page = await browser.newPage({ viewport: { width: 360, height: 640 }, isMobile: true, hasTouch: true })
  await page.goto(`${homeUrl}demo/notes.html`)
  await type(page, '# First')
  expect((await page.locator('swarm-editor .text').boundingBox())!.height).toBeGreaterThan(400)
  expect(await page.evaluate(() => [document.body.scrollWidth, document.body.scrollHeight])).toEqual([360, 640])
  await buttonOn(page, 'Your notes').tap()
  await expect(titlesOn(page)).toHaveText(['First'])
  await buttonOn(page, 'New note').tap()
  await expect(buttonOn(page, 'New note')).toBeHidden()
  await expect(textOn(page).locator('.cm-placeholder')).toBeVisible()
  await page.close()
})

test('passes axe, also with the Share dialog and the history open @full', async ({ newTab }) => {
  const page = await newTab('Notes')
  await createNote(page, '# Plan\n\n- [ ] A task')
  await expectAccessible(page)
  await page.reload()
  await buttonOn(page, 'History').click()
  await expect(page.locator('.changes ins').first()).toBeVisible()
  await expectAccessible(page)
  await page.reload()
  await buttonOn(page, 'Share').click()
  await buttonOn(page, 'Create links').click()
  for (const summary of ['Keep it available', 'Revoke access']) await page.getByText(summary).click()
  await expectAccessible(page)
})
