// The views of replicated data types: replicas are synchronized by drag and drop or by keyboard, and the values are shown in
// three languages.

// @module-tag full

import { expect, type Locator, type Page, test } from '@playwright/test'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { openSection } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

const lab = (page: Page): Locator => page.locator('swarm-lab')
const story = (page: Page): Locator => lab(page).locator('swarm-event-log .now p').first()
const replica = (page: Page, name: string): Locator =>
  lab(page)
    .locator('.replicas')
    .getByRole('listitem')
    .filter({ hasText: new RegExp(`^\\s*${name}\\b`) })
/** The value of an object of the selected replica. */
const objectValue = (page: Page, term: string): Locator => lab(page).locator(`.crdt dt:text-is("${term}") + dd`)

async function openLab(page: Page, query: string): Promise<void> {
  await page.goto(`${pages.origin}demo/lab.html?${query}`)
  await openSection(lab(page), 'State')
}

/** Steps from the start to this event, and expects its caption. */
async function forward(page: Page, event: number, caption: RegExp): Promise<void> {
  await openSection(lab(page), 'Messages')
  await lab(page).locator('.lab').focus()
  const place = lab(page).locator('.place .number')
  await page.keyboard.press('Home')
  await expect(place).toHaveText(/^0 /)
  let before = (await place.textContent())!
  while (Number.parseInt(before, 10) < event) {
    await page.keyboard.press('ArrowRight')
    await expect(place).not.toHaveText(before)
    before = (await place.textContent())!
  }
  await expect(story(page)).toHaveText(caption)
  await openSection(lab(page), 'State')
}

/** All three replicas have been edited, and none has synchronized. */
async function openUnsynchronized(page: Page): Promise<void> {
  await openLab(page, 'protocol=crdt&scenario=manual-sync')
  await forward(page, 18, /^n3 applies an edit/)
}

async function choose(page: Page, name: string): Promise<void> {
  await lab(page).locator('swarm-state nav').getByRole('button', { name, exact: true }).click()
}

test('replicas are synchronized by dragging one onto the other, or by a button', async ({ page }) => {
  await openUnsynchronized(page)
  await choose(page, 'n3')
  await expect(objectValue(page, 'Text')).toHaveText(/t\s*e\s*a/)
  await expect(objectValue(page, 'Grow-only counter')).toHaveText(/^\s*0/)
  await replica(page, 'n2').dragTo(replica(page, 'n3'))
  await forward(page, 20, /^n3 merges edits from n2/)
  await expect(objectValue(page, 'Grow-only counter')).toHaveText(/^\s*2/)
  await choose(page, 'n1')
  await expect(objectValue(page, 'Observed-remove set')).toContainText('milk')
  await lab(page).getByRole('button', { name: 'Synchronize with n3' }).focus()
  await page.keyboard.press('Enter')
  await forward(page, 22, /^n3 merges edits from n1/)
  await choose(page, 'n3')
  await expect(objectValue(page, 'Observed-remove set')).toContainText('milk')
  await expect(objectValue(page, 'Grow-only counter')).toHaveText(/^\s*2/)
})

test('replicas are synchronized by dragging on a touch screen', async ({ browser }) => {
  const context = await browser.newContext({ hasTouch: true })
  const page = await context.newPage()
  await openUnsynchronized(page)
  const session = await context.newCDPSession(page)
  const placeOf = async (name: string) => {
    const { x, y } = (await replica(page, name).boundingBox())!
    return { x: x + 6, y: y + 6 }
  }
  await replica(page, 'n3').scrollIntoViewIfNeeded()
  const [from, to] = [await placeOf('n1'), await placeOf('n3')]
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] })
  await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] })
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await forward(page, 19, /^n1 receives the request synchronize \(node: n3\)/)
  await context.close()
})

test('dropping a replica on itself, or dropping unrelated content, has no effect', async ({ page }) => {
  await openUnsynchronized(page)
  const besideButton = { x: 6, y: 6 }
  await replica(page, 'n2').dragTo(replica(page, 'n2'), {
    sourcePosition: besideButton,
    targetPosition: { x: 12, y: 12 },
  })
  await replica(page, 'n3').evaluate(target => {
    for (const kind of ['application/x-tabswarm-replica', 'text/plain']) {
      const dataTransfer = new DataTransfer()
      dataTransfer.setData(kind, kind === 'text/plain' ? 'n1' : '<img src=x>')
      target.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
    }
  })
  await replica(page, 'n1').dragTo(replica(page, 'n3'))
  await forward(page, 19, /^n1 receives the request synchronize \(node: n3\)/) // an earlier request would be this event
})

test('the cart shows lost edits; both views are translated and accessible, in light and dark mode', async ({
  page,
}) => {
  await openUnsynchronized(page)
  await expectAccessible(page, '.crdt')
  await openLab(page, 'protocol=lost-writes&scenario=last-writer-wins')
  await lab(page).locator('.lab').focus()
  await page.keyboard.press('End')
  await openSection(lab(page), 'State')
  await choose(page, 'n1')
  await expect(lab(page).locator('.carts')).toContainText('Acknowledged writes lost')
  await expectAccessible(page, '.carts')
})

async function expectAccessible(page: Page, part: string): Promise<void> {
  for (const language of ['en', 'es', 'pt']) {
    await page.evaluate(lang => void (document.documentElement.lang = lang), language)
    await expect(lab(page).locator(part)).toContainText(firstWords[part]![language]!)
  }
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    expect(await findAccessibilityViolations(page, { fromShadowDom: ['swarm-lab', 'swarm-state', part] })).toEqual([])
  }
  await page.evaluate(() => void (document.documentElement.lang = 'en'))
}

const firstWords: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '.crdt': { en: 'Drag one replica', es: 'Arrastra una réplica', pt: 'Arraste uma réplica' },
  '.carts': { en: 'Last writer wins', es: 'Gana la última escritura', pt: 'A última escrita vence' },
}
