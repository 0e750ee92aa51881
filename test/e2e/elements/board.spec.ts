// Tests <swarm-board> with mouse, touch, keyboard and concurrent users, under a strict Content Security Policy.

// @module-tag full

import { type BrowserContext, expect, type Page } from '@playwright/test'
import type { LitElement } from 'lit'
import { expectAccessible } from './accessibility-checks.ts'
import { type DocumentsPageFixture, documentOf, scrollToBoard, test } from './documents-page-fixture.ts'

let documents: DocumentsPageFixture
test.beforeEach(({ documents: opened }) => {
  documents = opened
})

const boardIn = (page: Page) => page.locator('swarm-board')
const columnIn = (page: Page, id: string) => boardIn(page).locator(`[data-column="${id}"]`)
const cardIn = (page: Page, words: string) => boardIn(page).getByRole('button', { name: words, exact: true })
const newsIn = (page: Page) => boardIn(page).locator('.unseen[aria-live]')

async function openAs(context: BrowserContext, name: string, query = '#room=cs101'): Promise<Page> {
  const page = await documents.open(context, name, query)
  await scrollToBoard(page)
  return page
}

async function add(page: Page, column: string, ...words: readonly string[]): Promise<void> {
  await columnIn(page, column).getByRole('button', { name: 'Add a card' }).click()
  for (const typed of words) {
    await page.getByLabel('Card text').fill(typed)
    await page.keyboard.press('Enter')
  }
  await page.keyboard.press('Escape')
}

const wordsIn = (page: Page, column: string) => columnIn(page, column).locator('.words').allTextContents()

async function expectBoard(page: Page, board: Readonly<Record<string, readonly string[]>>): Promise<void> {
  await expect
    .poll(async () =>
      Object.fromEntries(await Promise.all(Object.keys(board).map(async id => [id, await wordsIn(page, id)]))),
    )
    .toEqual(board)
}

test('dragging a card to another column syncs the move and shows who is working on it', async ({ context }) => {
  const [ann, bob] = [await openAs(context, 'Ann'), await openAs(context, 'Bob')]
  await add(ann, 'todo', 'milk', 'bread')
  await add(ann, 'doing', 'tea')
  const from = (await cardIn(ann, 'milk').boundingBox())!
  const to = (await cardIn(ann, 'tea').boundingBox())!
  await ann.mouse.move(from.x + 20, from.y + 10)
  await ann.mouse.down()
  await ann.mouse.move(to.x + 30, to.y + to.height, { steps: 8 })
  await expect(boardIn(ann).locator('.ghost')).toHaveText('milk')
  await ann.mouse.up()
  await expectBoard(ann, { todo: ['bread'], doing: ['tea', 'milk'], done: [] })
  await expectBoard(bob, { todo: ['bread'], doing: ['tea', 'milk'], done: [] })
  await expect(newsIn(ann)).toHaveText('“milk” is now in Doing, 2 of 2.')
  await expect(ann.getByLabel('Card text')).toHaveCount(0) // the drag was no click
  await expect(cardIn(ann, 'milk')).toBeFocused()
  await expect(boardIn(bob).locator('.card', { hasText: 'milk' }).locator('.faces')).toContainText('Ann')
})

test('Escape cancels a drag, and releasing the button afterward does nothing', async ({ context }) => {
  const page = await openAs(context, 'Ann', '')
  await add(page, 'todo', 'milk')
  const from = (await cardIn(page, 'milk').boundingBox())!
  const to = (await columnIn(page, 'done').boundingBox())!
  await page.mouse.move(from.x + 20, from.y + 10)
  await page.mouse.down()
  await page.mouse.move(to.x + 30, to.y + 30, { steps: 8 })
  await expect(boardIn(page).locator('.ghost')).toHaveCount(1)
  await page.keyboard.press('Escape')
  await expect(boardIn(page).locator('.ghost')).toHaveCount(0)
  await page.mouse.up()
  await expect(newsIn(page)).toHaveText('“milk” was not moved.')
  await expectBoard(page, { todo: ['milk'], done: [] })
  await cardIn(page, 'milk').click()
  await expect(page.getByLabel('Card text')).toHaveValue('milk')
})

test('touch drags a card by its handle, and scrolls the page elsewhere on the card', async ({ browser }) => {
  const context = await browser.newContext({ hasTouch: true, viewport: { width: 390, height: 800 } })
  const page = await openAs(context, 'Ann', '')
  await add(page, 'todo', 'milk', 'bread')
  const session = await context.newCDPSession(page)
  const touch = async (from: { x: number; y: number }, by: number) => {
    const at = (y: number) => [{ x: from.x, y }]
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(from.y) })
    for (let step = 1; step <= 8; step++)
      await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(from.y + (by * step) / 8) })
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  }
  const grip = async () => {
    const { x, y, height } = (await boardIn(page).locator('.grip').first().boundingBox())!
    return { x: x + 8, y: y + height / 2 }
  }
  await touch(await grip(), 75)
  await expectBoard(page, { todo: ['bread', 'milk'] })
  const before = await page.evaluate(() => scrollY)
  const words = (await cardIn(page, 'bread').boundingBox())!
  await touch({ x: words.x + 60, y: words.y + 10 }, -200)
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(before)
  await expectBoard(page, { todo: ['bread', 'milk'] })
  await context.close()
})

test('adding, moving, editing, deleting and undoing work by keyboard, and are announced', async ({ context }) => {
  const page = await openAs(context, 'Ann', '')
  await columnIn(page, 'todo').getByRole('button', { name: 'Add a card' }).focus()
  await page.keyboard.press('Enter')
  for (const words of ['one', 'two', 'three']) {
    await page.keyboard.type(words)
    await page.keyboard.press('Enter')
    await expect(newsIn(page)).toHaveText(`“${words}” added.`)
  }
  await page.keyboard.press('Escape')
  await expect(columnIn(page, 'todo').getByRole('button', { name: 'Add a card' })).toBeFocused()
  await cardIn(page, 'three').focus()
  await page.keyboard.press('Alt+ArrowUp')
  await expectBoard(page, { todo: ['one', 'three', 'two'] })
  await page.keyboard.press('Alt+ArrowRight')
  await expectBoard(page, { todo: ['one', 'two'], doing: ['three'] })
  await expect(newsIn(page)).toHaveText('“three” is now in Doing, 1 of 1.')
  await expect(cardIn(page, 'three')).toBeFocused()
  await page.keyboard.press('Alt+ArrowLeft')
  await page.keyboard.press('Alt+ArrowDown')
  await expectBoard(page, { todo: ['one', 'three', 'two'], doing: [] })
  await page.keyboard.press('Enter')
  await page.keyboard.press('Control+a')
  await page.keyboard.type('four')
  await page.keyboard.press('Enter')
  await expect(cardIn(page, 'four')).toBeFocused()
  await page.keyboard.press('Delete')
  await expect(newsIn(page)).toHaveText('“four” deleted. You can undo this.')
  await expectBoard(page, { todo: ['one', 'two'] })
  await boardIn(page).getByRole('button', { name: 'Undo' }).focus()
  await page.keyboard.press('Enter')
  await expect(cardIn(page, 'four')).toBeVisible()
})

test("a card's menu offers every move without dragging", async ({ context }) => {
  const page = await openAs(context, 'Ann', '')
  await add(page, 'todo', 'one', 'two')
  await boardIn(page).getByRole('button', { name: 'Actions for “two”' }).click()
  await boardIn(page).getByRole('button', { name: 'Move up', exact: true }).click()
  await expectBoard(page, { todo: ['two', 'one'] })
  await boardIn(page).getByRole('button', { name: 'Actions for “two”' }).click()
  await boardIn(page).getByRole('button', { name: 'Move to “Done”' }).click()
  await expectBoard(page, { todo: ['one'], done: ['two'] })
  await expect(cardIn(page, 'two')).toBeFocused()
})

test('a card moved by two tabs at once ends up in one place, and undo reverts only the local move', async ({
  context,
}) => {
  const [ann, bob] = [await openAs(context, 'Ann'), await openAs(context, 'Bob')]
  await add(ann, 'todo', 'milk', 'bread')
  await expectBoard(bob, { todo: ['milk', 'bread'] })
  await Promise.all([cardIn(ann, 'milk').press('Alt+ArrowRight'), cardIn(bob, 'milk').press('Alt+ArrowDown')])
  const all = (page: Page) => Promise.all(['todo', 'doing', 'done'].map(id => wordsIn(page, id)))
  const areAlike = async () => JSON.stringify(await all(ann)) === JSON.stringify(await all(bob))
  await expect.poll(areAlike).toBe(true)
  await expect(boardIn(ann).locator('.words').filter({ hasText: 'milk' })).toHaveCount(1)
  await cardIn(bob, 'bread').press('Delete')
  await expect(cardIn(ann, 'bread')).toHaveCount(0)
  await boardIn(ann).getByRole('button', { name: 'Undo' }).click()
  await expect(cardIn(bob, 'bread')).toHaveCount(0)
  await boardIn(bob).getByRole('button', { name: 'Undo' }).click()
  await expect(cardIn(ann, 'bread')).toBeVisible()
})

test('a draft keeps its text, caret and focus while another tab edits and moves, and both edits are saved', async ({
  context,
}) => {
  const [ann, bob] = [await openAs(context, 'Ann'), await openAs(context, 'Bob')]
  const save = async (text: string) => {
    await boardIn(bob).locator('textarea').fill(text)
    await bob.keyboard.press('Enter')
  }
  await add(ann, 'todo', 'milk', 'bread')
  await cardIn(ann, 'milk').click()
  await ann.keyboard.press('Home')
  await ann.keyboard.type('buy ')
  await cardIn(bob, 'milk').click()
  await save('milk today')
  await cardIn(bob, 'milk today').press('Alt+ArrowDown')
  await expect(columnIn(ann, 'todo').locator('.card').last().locator('textarea')).toHaveValue('buy milk')
  await ann.keyboard.type('fresh ')
  await cardIn(bob, 'milk today').press('Alt+ArrowRight')
  await expect(columnIn(ann, 'doing').locator('textarea')).toHaveValue('buy fresh milk')
  await ann.keyboard.type('oat \n')
  for (const page of [ann, bob]) await expectBoard(page, { todo: ['bread'], doing: ['buy fresh oat milk today'] })

  await boardIn(ann).getByRole('button', { name: 'Rename “Done”' }).click()
  await ann.keyboard.press('Home')
  await ann.keyboard.type('Well')
  await boardIn(bob).getByRole('button', { name: 'Rename “Done”' }).click()
  await save('Done today')
  await expect(columnIn(ann, 'done')).toHaveAccessibleName(/Done today/)
  await ann.keyboard.type(' \n')
  await expect(columnIn(bob, 'done').locator('.column-title')).toHaveText('Well Done today')
})

test('columns can be added, renamed, deleted and restored from a version', async ({ context }) => {
  const [ann, bob] = [await openAs(context, 'Ann'), await openAs(context, 'Bob')]
  const columns = (page: Page) => boardIn(page).locator('.columns .column-title')
  await boardIn(ann).getByRole('button', { name: 'Add a column' }).click()
  await ann.getByLabel('Column title').fill('Later')
  await ann.keyboard.press('Enter')
  await boardIn(ann).getByRole('button', { name: 'Rename “To do”' }).click()
  await ann.getByLabel('Column title').fill('Ideas')
  await ann.keyboard.press('Enter')
  await expect(columns(bob)).toHaveText(['Ideas', 'Doing', 'Done', 'Later'])
  await (await documentOf(ann, 'swarm-board')).evaluate(({ versions }) => versions.save('four'))
  await boardIn(bob).getByRole('button', { name: 'Delete “Doing”' }).click()
  await expect(columns(ann)).toHaveText(['Ideas', 'Done', 'Later'])
  await boardIn(ann).getByRole('button', { name: 'History' }).click()
  await boardIn(ann).getByRole('button', { name: 'Earlier version' }).click()
  await expect(boardIn(ann).locator('.version .column-title')).toHaveText(['Ideas', 'Doing', 'Done', 'Later'])
  await boardIn(ann).getByRole('button', { name: 'Go back to this version' }).click()
  await expect(columns(bob)).toHaveText(['Ideas', 'Doing', 'Done', 'Later'])
})

test('peers cannot inject markup into cards or columns, and a reader cannot edit them', async ({ context }) => {
  const markup = '<img src=x onerror="window.hit=1">'
  const [eve, ann] = [await openAs(context, markup), await openAs(context, 'Ann')]
  await add(eve, 'todo', markup)
  await boardIn(eve).getByRole('button', { name: 'Rename “To do”' }).click()
  await eve.getByLabel('Column title').fill(markup)
  await eve.keyboard.press('Enter')
  await cardIn(eve, markup).focus()
  await expect(boardIn(ann).locator('.faces')).toContainText('<img src=x')
  await expect(columnIn(ann, 'todo').locator('.column-title')).toHaveText(markup)
  await expectBoard(ann, { todo: [markup] })
  for (const page of [ann, eve]) {
    expect(await page.locator('swarm-board img').count()).toBe(0)
    expect(await page.evaluate(() => 'hit' in window)).toBe(false)
  }
  await ann.evaluate(() => document.querySelector('swarm-board')!.setAttribute('readonly', ''))
  await expect(boardIn(ann).locator('.badge')).toContainText('view only')
  await expect(boardIn(ann).locator('.board').getByRole('button')).toHaveCount(0)
})

test('a flood of presence updates renders the board at most once per frame, and shows the latest', async ({
  context,
}) => {
  const ann = await openAs(context, 'Ann')
  const opened = await documentOf(ann, 'swarm-board')
  const { renderCount, frameCount } = await boardIn(ann).evaluate(async (board: LitElement, { awareness }) => {
    await board.updateComplete
    const counts = { renderCount: 0, frameCount: 0 }
    board.addController({ hostUpdated: () => counts.renderCount++ })
    for (; counts.frameCount < 5; counts.frameCount++) {
      for (let number = 0; number < 50; number++) {
        awareness.states.set(1, { user: { name: `Eve ${counts.frameCount}.${number}` } })
        awareness.emit('change', [{ added: [], updated: [1], removed: [] }, 'eve'])
        await board.updateComplete
      }
      await new Promise(requestAnimationFrame)
    }
    return counts
  }, opened)
  await expect(boardIn(ann).locator('.company')).toContainText('Eve 4.49')
  expect(renderCount).toBeLessThanOrEqual(2 * frameCount) // A change in visibility also renders the board.
})

test('passes axe in both color schemes and in translation, with a menu and a form open', async ({ context }) => {
  const [ann, bob] = [await openAs(context, 'Ann'), await openAs(context, 'Bob')]
  await add(ann, 'todo', 'milk', 'bread')
  await cardIn(bob, 'bread').focus()
  await expect(boardIn(ann).locator('.faces')).toHaveCount(1)
  await columnIn(ann, 'doing').getByRole('button', { name: 'Add a card' }).click()
  await boardIn(ann).getByRole('button', { name: 'Actions for “milk”' }).click()
  const done = { en: 'Done', es: 'Hecho', pt: 'Concluído' }
  await expectAccessible(ann, {
    part: 'swarm-board',
    inEachLanguage: language => expect(columnIn(ann, 'done').locator('.column-title')).toHaveText(done[language]),
  })
})
