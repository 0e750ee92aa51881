// The Documents page as a visitor finds it: from the home page, with default settings.

import { type BrowserContext, expect, type Page, test } from '@playwright/test'
import { startRelay } from '../../../src/server/server.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { openWindow } from '../open-window.ts'
import { scrollToBoard } from './documents-page-fixture.ts'
import { serveSite } from './site-server.ts'

async function serveWithRelay() {
  const relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: builtSiteFolder() })
  return { origin: `http://127.0.0.1:${relay.port}/`, close: () => relay.stop() }
}

const textIn = (page: Page) => page.locator('swarm-editor').getByRole('textbox', { name: 'Text', exact: true })
const copyBoxIn = (page: Page) => page.getByLabel('Copy my text and cards into the room')

async function type(page: Page, text: string): Promise<void> {
  await textIn(page).press('Control+End')
  await page.keyboard.insertText(text)
}

async function addCard(page: Page, text: string): Promise<void> {
  const board = page.locator('swarm-board')
  await scrollToBoard(page, '.words >> nth=0')
  await board.getByRole('button', { name: 'Add a card' }).first().press('Enter')
  await board.getByLabel('Card text').fill(text)
  await page.keyboard.press('Enter')
  await page.keyboard.press('Escape')
  await expect(board.getByRole('button', { name: text, exact: true })).toBeVisible()
}

async function enterRoom(page: Page, room: string): Promise<void> {
  await page.getByLabel('Room', { exact: true }).fill(room)
  await page.getByRole('button', { name: 'Open', exact: true }).click()
  await expect(page.getByRole('link', { name: 'Back to my private documents' })).toBeVisible()
  await expect(page).toHaveURL(new RegExp(`documents.html#room=${room}$`))
}

for (const [host, serve] of Object.entries({ 'a static host': serveSite, 'a relay': serveWithRelay }))
  test.describe(`on ${host}`, () => {
    let site: Awaited<ReturnType<typeof serve>>
    test.beforeAll(async () => void (site = await serve()))
    test.afterAll(() => site.close())

    async function openDocuments(context: BrowserContext, sockets: string[] = []): Promise<Page> {
      const page = await openWindow(context)
      await page.goto(site.origin)
      page.on('websocket', socket => sockets.push(socket.url()))
      await page.getByRole('banner').getByRole('link', { name: 'Notes' }).click()
      await expect(textIn(page)).not.toBeEmpty()
      await expect(page.locator('swarm-editor .cm-placeholder')).toBeHidden()
      return page
    }

    test('tabs sync by default, and nothing leaves the browser', async ({ browser, context }) => {
      const sockets: string[] = []
      const stranger = await openDocuments(await browser.newContext())
      const [first, second] = [await openDocuments(context, sockets), await openDocuments(context, sockets)]
      await type(first, 'alpha')
      await expect(textIn(second)).toContainText('alpha')
      await type(second, ' beta')
      await expect(textIn(first)).toContainText('alpha beta')
      await expect(textIn(stranger)).not.toContainText('alpha')
      expect(sockets).toEqual([])
      await stranger.context().close()
    })

    test('copies private work into a room only when the user asks', async ({ browser, context }) => {
      const page = await openDocuments(context)
      await type(page, 'my draft')
      await scrollToBoard(page, '.words >> nth=0')
      const cards = await page.locator('swarm-board .words').allTextContents()

      const member = await openWindow(host === 'a relay' ? await browser.newContext() : context)
      await member.goto(`${page.url()}#room=cs101`)
      await type(member, 'their work')
      await page.goto(member.url())
      await expect(textIn(page)).toHaveText('their work')

      await page.getByRole('link', { name: 'Back to my private documents' }).click()
      await expect(textIn(page)).toContainText('my draft')
      await expect(textIn(page)).not.toContainText('their work')
      await expect(textIn(member)).toHaveText('their work')
      await enterRoom(page, 'cs101')
      await expect(textIn(page)).toContainText('their work')
      await type(page, ', reviewed')
      await expect(textIn(member)).toHaveText('their work, reviewed')

      await page.getByRole('link', { name: 'Back to my private documents' }).click()
      await expect(textIn(page)).toContainText('my draft')
      await copyBoxIn(page).check()
      await enterRoom(page, 'cs101')
      for (const tab of [page, member]) {
        await expect(textIn(tab)).toContainText('my draft')
        await expect(textIn(tab)).toContainText('their work')
        await scrollToBoard(tab)
        await expect(tab.locator('swarm-board .words')).toHaveText(cards)
      }

      await page.goBack()
      await expect(copyBoxIn(page)).toBeVisible()
      await expect(copyBoxIn(page)).not.toBeChecked()
      await member.context().close()
    })

    test('keeps a card private if it was added after the copy was requested', async ({ context }) => {
      const [page, privateTab] = [await openDocuments(context), await openDocuments(context)]
      await page.setViewportSize({ width: 1280, height: 600 }) // The board stays closed while it is out of view.
      await type(page, 'my draft')
      await addCard(privateTab, 'Shared card')
      await copyBoxIn(page).check()
      await enterRoom(page, 'cs102')
      await expect(textIn(page)).toContainText('my draft')

      await addCard(privateTab, 'Secret card')
      await scrollToBoard(page)
      await expect(page.getByRole('button', { name: 'Shared card', exact: true })).toBeVisible()
      await expect(page.getByRole('button', { name: 'Secret card', exact: true })).toHaveCount(0)
    })
  })
