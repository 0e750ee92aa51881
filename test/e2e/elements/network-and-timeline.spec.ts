// Tests <swarm-network> and <swarm-timeline> under a strict Content Security Policy. Everything they draw must be
// readable and operable by pointer and keyboard, without unwanted motion.

// @module-tag full

import { expect, type Page, test } from '@playwright/test'
import { serveTestPages, type TestPageServer } from '../network/test-page-server.ts'
import { expectAccessible, findAccessibilityViolations } from './accessibility-checks.ts'

/** Both diagrams in sight: what is not is not drawn. */
test.use({ viewport: { width: 900, height: 1_900 } })

let pages: TestPageServer
test.beforeAll(async () => {
  pages = await serveTestPages()
})
test.afterAll(() => pages.close())

/** Whatever the policy forbids, or the page throws, fails the test that caused it. */
async function open(page: Page, query: string): Promise<void> {
  page.on('console', message => {
    if (message.type() === 'error') throw new Error(message.text())
  })
  page.on('pageerror', error => {
    throw error
  })
  await page.goto(`${pages.origin}/diagrams.html?${query}`)
  await expect(node(page, 'n1')).toBeVisible()
}

const node = (page: Page, name: string) => page.getByRole('button', { name: new RegExp(`^${name},`) })
const menu = (page: Page) => page.getByRole('dialog')
const events = (page: Page) => page.locator('swarm-timeline .event')
const position = (page: Page) => page.evaluate(() => window.session.position)

test('a node shows its role as a letter, and has its role, term and status in its accessible name', async ({
  page,
}) => {
  await open(page, 'lab=raft&scenario=stale-leader&ms=1900')
  await expect(node(page, 'n1')).toHaveAccessibleName('n1, leader, term 2, up')
  await expect(node(page, 'n1').locator('.letter')).toHaveText('L')
  await expect(page.locator('swarm-network .legend')).toContainText('leader 1')
})

test('a keyboard user can crash a node from its menu, and the focus returns afterward', async ({ page }) => {
  await open(page, 'lab=raft&scenario=calm&ms=900')
  await node(page, 'n1').focus()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await expect(node(page, 'n3')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(menu(page).getByRole('button', { name: 'Crash node', exact: true })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(node(page, 'n3')).toHaveAccessibleName('n3, down')
  await expect(menu(page)).toBeHidden()
  await expect(node(page, 'n3')).toBeFocused()
})

test('an in-flight message can be dropped, and the diagram shows where', async ({ page }) => {
  await open(page, 'lab=ping&ms=0')
  const message = page.locator('swarm-network .message').first()
  await page.evaluate(() => {
    while (window.session.history.messagesInFlightAt(window.session.position).length === 0) window.session.step()
  })
  await expect(message).toBeVisible()
  const before = await page.locator('swarm-network .message').count()
  await message.click()
  await menu(page).getByRole('button', { name: 'Drop' }).click()
  await expect(page.locator('swarm-network .message')).toHaveCount(before - 1)
  await expect(page.locator('swarm-network .lost-message')).toHaveCount(1)
  await expect(page.locator('swarm-timeline .arrow .lost')).toHaveCount(1)
})

test('a message can be edited, and an invalid field is named', async ({ page }) => {
  await open(page, 'lab=ping&ms=0')
  await page.evaluate(() => {
    while (window.session.history.messagesInFlightAt(window.session.position).length === 0) window.session.step()
  })
  await page.locator('swarm-network .message').first().click()
  await menu(page).getByText('Edit the message').click()
  await menu(page).getByLabel('Round').fill('-1')
  await menu(page).getByRole('button', { name: 'Apply' }).click()
  await expect(menu(page).getByRole('alert')).toContainText('round: a whole number from 0')
  await menu(page).getByLabel('Round').fill('77')
  await menu(page).getByRole('button', { name: 'Apply' }).click()
  await expect(menu(page)).toBeHidden()
  expect(await page.evaluate(() => window.session.currentEvent?.type)).toBe('intervention')
})

test('a link is cut one way from its own menu', async ({ page }) => {
  await open(page, 'lab=ping&nodes=4&ms=100')
  await node(page, 'n1').focus()
  await page.keyboard.press('Enter')
  await menu(page).getByText('More').click()
  await menu(page).getByLabel('Edit link to').selectOption('n3')
  await menu(page).getByRole('button', { name: 'Cut n3 → n1' }).click()
  await expect(page.locator('swarm-network .cut')).toHaveCount(1)
  const cutEnds = () =>
    page.evaluate(() =>
      [...window.session.history.networkConditionsAt(window.session.position).cuts].map(key => key.match(/n\d/g)),
    )
  expect(await cutEnds()).toEqual([['n3', 'n1']])
})

test('a partition can be created from the list or by drawing around nodes', async ({ page }) => {
  await open(page, 'lab=ping&nodes=5&ms=100')
  const groups = () =>
    page.evaluate(() => [
      ...(window.session.history.networkConditionsAt(window.session.position).groups?.entries() ?? []),
    ])
  await page.getByRole('button', { name: 'Network faults…' }).click()
  await menu(page).getByLabel('n1').check()
  await menu(page).getByRole('button', { name: 'Partition' }).click()
  await expect(page.locator('swarm-network .side-name')).toHaveText(['side A', 'side B'])
  const listed = await groups()
  await page.getByRole('button', { name: 'Network faults…' }).click()
  await menu(page).getByRole('button', { name: 'Heal the network' }).click()
  await expect(page.locator('swarm-network .side-name')).toHaveCount(0)

  await page.getByRole('button', { name: 'Draw a partition' }).click()
  const { x, y, width, height } = (await node(page, 'n1').locator('.body').boundingBox())!
  const around = [
    [x - 20, y - 20],
    [x + width + 20, y - 20],
    [x + width + 20, y + height + 20],
    [x - 20, y + height + 20],
  ] as const
  await page.mouse.move(...around[0])
  await page.mouse.down()
  for (const corner of [...around, around[0]]) await page.mouse.move(...corner, { steps: 4 })
  await page.mouse.up()
  await expect(page.locator('swarm-network .side-name')).toHaveCount(2)
  expect(await groups()).toEqual(listed)
})

/** The first that nothing lies over: those above may be under the names of the lanes. */
const firstEventInSight = (page: Page) =>
  page.evaluate((): [x: number, y: number] => {
    const { shadowRoot } = document.querySelector('swarm-timeline')!
    for (const reach of shadowRoot!.querySelectorAll('.event .reach')) {
      const { left, top, width, height } = reach.getBoundingClientRect()
      const [x, y] = [left + width / 2, top + height / 2]
      if (shadowRoot!.elementFromPoint(x, y)?.closest('.event') === reach.closest('.event')) return [x, y]
    }
    throw new Error('no happening is in sight')
  })

test('clicking an event seeks to it, dims later events, and shows its causal past', async ({ page }) => {
  await open(page, 'lab=raft&scenario=split-vote&ms=1200')
  const end = await position(page)
  await page.locator('swarm-timeline .scroll').scrollIntoViewIfNeeded()
  await page.mouse.click(...(await firstEventInSight(page)))
  await expect.poll(() => position(page)).toBeLessThan(end)
  await expect(page.locator('swarm-timeline .to-come')).toHaveCount(1)
  await expect(page.locator('swarm-timeline .event.itself')).toHaveCount(1)
  await expect(page.locator('swarm-timeline .legend')).toContainText('causal past')
  await page.locator('swarm-timeline .scroll').press('Escape')
  await expect(page.locator('swarm-timeline .event.itself')).toHaveCount(0)
})

test('the timeline supports keyboard navigation, and announces the current event', async ({ page }) => {
  await open(page, 'lab=raft&scenario=split-vote&ms=1200')
  const scroll = page.locator('swarm-timeline .scroll')
  await scroll.focus()
  await page.keyboard.press('ArrowUp')
  const said = page.locator('swarm-timeline [role=status]')
  await expect(said).toContainText(/^#\d+ at/)
  const first = await said.textContent()
  await page.keyboard.press('k')
  await expect(said).not.toHaveText(first!)
  await page.keyboard.press('Enter')
  expect(await page.evaluate(() => window.session.isAtEnd)).toBe(false)
})

test('the list is a text alternative to the timeline, and can also seek', async ({ page }) => {
  await open(page, 'lab=raft&scenario=split-vote&ms=1200')
  await page.getByRole('button', { name: 'List', exact: true }).click()
  const lines = page.locator('swarm-timeline ol button')
  await expect(lines).toHaveCount(40)
  await page.getByRole('button', { name: 'Earlier' }).click()
  await lines.first().click()
  expect(await position(page)).toBeLessThan(await page.evaluate(() => window.session.history.length - 40))
})

test('a long run renders only its visible events', async ({ page }) => {
  await open(page, 'lab=raft&scenario=busy&ms=6000')
  expect(await page.evaluate(() => window.session.history.length)).toBeGreaterThan(5_000)
  expect(await events(page).count()).toBeLessThan(150)
  await page.locator('swarm-timeline .scroll').evaluate(scroll => scroll.scrollTo(0, 0))
  await expect(page.locator('swarm-timeline .time').first()).toHaveText('0.0')
})

test('with reduced motion, messages move in discrete steps and nothing is animated', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await open(page, 'lab=ping&ms=0')
  await page.evaluate(() => {
    while (window.session.history.messagesInFlightAt(window.session.position).length === 0) window.session.step()
  })
  await expect(page.locator('swarm-network .message')).not.toHaveCount(0)
  const places = () =>
    page.locator('swarm-network .message').evaluateAll(all => all.map(one => one.getAttribute('transform')))
  const before = await places()
  await page.evaluate(() => window.session.play(0.05))
  expect(await places()).toEqual(before)
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0)
})

test('nothing moves while the run is paused', async ({ page }) => {
  await open(page, 'lab=ping&ms=30')
  await page.evaluate(() => {
    window.session.play(0)
    const target = document.querySelector('swarm-network')!.shadowRoot!
    const watched = window as unknown as { changes: number }
    watched.changes = 0
    new MutationObserver(records => void (watched.changes += records.length)).observe(target, {
      attributes: true,
      childList: true,
      subtree: true,
    })
  })
  const changesInFrames = (count: number) =>
    page.evaluate(async count => {
      const watched = window as unknown as { changes: number }
      const before = watched.changes
      for (let frame = 0; frame < count; frame++) await new Promise(requestAnimationFrame)
      return watched.changes - before
    }, count)
  // What is loaded after the first diagram may still come. What moves by itself never ends.
  await expect.poll(() => changesInFrames(30)).toBe(0)
})

test('a large cluster is drawn on a canvas, with selectable nodes', async ({ page }) => {
  await page.goto(`${pages.origin}/diagrams.html?lab=gossip&nodes=300&ms=20`)
  await expect(page.locator('swarm-network canvas')).toBeVisible()
  await expect(page.locator('swarm-network .node')).toHaveCount(0)
  const { x, y, width, height } = (await page.locator('swarm-network .stage > svg').boundingBox())!
  await page.mouse.click(x + width / 2, y + height / 2)
  await expect(menu(page)).toHaveAccessibleName(/^n\d+$/)
})

test('passes axe in both color schemes and in translation, with a menu and the list open', async ({ page }) => {
  await open(page, 'lab=raft&scenario=stale-leader&ms=2100')
  const list = { en: 'List', es: 'Lista', pt: 'Lista' }
  await expectAccessible(page, {
    inEachLanguage: language => expect(page.getByRole('button', { name: list[language], exact: true })).toBeVisible(),
  })
  await page.getByRole('button', { name: 'Lista', exact: true }).click()
  await node(page, 'n1').focus()
  await page.keyboard.press('Enter')
  expect(await findAccessibilityViolations(page)).toEqual([])
})
