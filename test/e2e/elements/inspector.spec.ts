// The network view over real WebRTC: in an activity, where it injects faults, and read-only in the rooms example.

import { expect, type Locator, type Page } from '@playwright/test'
import { activityOn, expectPeers, openTab, overviewOn } from '../journeys/swarm.ts'
import { test } from '../journeys/visitor.ts'

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name, exact: true })

async function openNetworkView(page: Page): Promise<Locator> {
  await button(activityOn(page), 'Network').click()
  return activityOn(page).locator('swarm-inspector')
}

test('shows a link’s facts and a message’s bytes, and injects faults that apply in another tab', async ({ newTab }) => {
  const first = await newTab()
  await expectPeers(first, 4)
  const requests = () =>
    first.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .map(({ name }) => name)
        .join(),
    )
  expect(await requests()).not.toContain('swarm-inspector')
  const inspector = await openNetworkView(first)
  const card = inspector.getByRole('region', { name: 'Details' })
  await expect(inspector.locator('.link')).toHaveCount(6)
  expect(await requests()).toContain('swarm-inspector')

  await card.getByRole('group', { name: 'Peers on one side' }).getByRole('button', { name: 'Yak' }).press('Space')
  await button(card, 'Partition').press('Enter')
  await expect(card).toContainText('Partition: Elk, Fox, Owl | Yak')
  await button(card, 'Heal all').press('Enter')

  const elk = await button(inspector, /^Elk, This tab/).boundingBox()
  if (elk === null) throw new Error('Elk is not on the map.')
  await first.mouse.move(elk.x + elk.width + 30, elk.y - 60)
  await first.mouse.down()
  await first.mouse.move(elk.x + elk.width + 30, elk.y + 120, { steps: 4 })
  await first.mouse.up()
  await expect(card).toContainText('Partition: Fox, Owl, Yak | Elk')
  await button(activityOn(first), 'Diagram').click()
  await expect(overviewOn(first).getByRole('img', { name: /^Elk, partitioned/ })).toBeVisible()
  await button(activityOn(first), /^Remove the fault: Partition/).click()
  await openNetworkView(first)

  const second = await openTab(first)
  await expect(button(inspector, 'Fox, Tab 2')).toBeVisible({ timeout: 30_000 })
  await button(inspector, 'Elk, This tab').press('Enter')
  await button(card, /^Fox direct/).press('Enter')
  await expect(card.locator('dl')).toHaveText(
    /Route\s*WebRTC, direct\s*Path\s*\w+ to \w+, UDP\s*Encryption\s*DTLS 1\.\d.*Peer ID\s*12D3KooW.*Round trip\s*<?\d+ ms\s*Traffic\s*↑ [\d.]+/s,
  )
  await expect(card).not.toContainText(/:\d{4,5}/)
  await button(card, 'Show IP addresses').click()
  await expect(card).toContainText(/:\d{4,5}/)
  await button(card, 'How they connected').click()
  await expect(inspector.locator('.timeline li')).toContainText([
    'BroadcastChannel',
    'SDP',
    'ICE',
    'DTLS',
    'Verified Fox’s identity',
  ])
  await button(inspector, 'Back to the map').click()

  await button(card, 'Cut this link').click()
  await expect(second.getByRole('group', { name: 'Injected faults' })).toContainText('Elk ↔ Fox cut')
  await expect(overviewOn(second).locator('.cut')).toHaveCount(1)
  await button(second, 'Remove the fault: Elk ↔ Fox cut').click()
  await expect(button(card, 'Cut this link')).toBeVisible()

  await inspector.getByRole('searchbox').fill('rumors skeptic')
  await button(card, 'Close').click()
  await inspector.getByRole('textbox', { name: 'Rumor' }).fill('skeptic')
  await button(inspector, 'Spread').click()
  await expect(inspector.getByRole('row', { name: /RUMORS .*skeptic/ }).first()).toBeVisible()
  await button(activityOn(first), 'Diagram').click()
  await openNetworkView(first)
  await button(inspector, 'RUMORS').first().click()
  await button(card, /value skeptic$/).click()
  await expect(card.locator('mark')).toHaveText('07 73 6b 65 70 74 69 63')
})

test('inspects an app’s room without offering any fault', async ({ newDevice }) => {
  const join = async (name: string) => {
    const page = await newDevice()
    await page.goto(new URL('demo/examples/rooms/index.html#room=inspected', page.url()).href)
    await page.getByLabel('Your name').fill(name)
    await button(page, 'Join').click()
    return page
  }
  const ann = await join('Ann')
  const bob = await join('Bob')
  await ann.getByText('Inspect this room').click()
  const inspector = ann.locator('swarm-inspector')
  await button(inspector, 'Bob').click()
  await button(inspector, /^Ann direct/).click()
  await expect(inspector.getByRole('region', { name: 'Details' }).getByRole('button')).toHaveText([
    '✕',
    'How they connected',
    'Show IP addresses',
  ])
  await bob.getByRole('textbox', { name: 'Message to everyone' }).fill('Hello!')
  await button(bob, 'Send').click()
  await expect(inspector.getByRole('row', { name: /Bob → Ann tabswarm chat .*Hello!/ })).toBeVisible()
})

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 700 } })

  test('a finger on the map scrolls the page, unless it was asked to draw a partition', async ({ newTab }) => {
    const page = await newTab()
    await expectPeers(page, 4)
    await activityOn(page).getByRole('combobox', { name: 'View' }).selectOption('network')
    const inspector = activityOn(page).locator('swarm-inspector')
    const devTools = await page.context().newCDPSession(page)
    const swipeUpBesideElk = async () => {
      const elk = button(inspector, /^Elk, This tab/)
      await elk.evaluate(element => element.scrollIntoView({ block: 'center', behavior: 'instant' }))
      const { x = 0, y = 0, width = 0 } = (await elk.boundingBox()) ?? {}
      const scrollTop = await page.evaluate(() => scrollY)
      for (const [step, type] of (['touchStart', 'touchMove', 'touchMove', 'touchMove'] as const).entries())
        await devTools.send('Input.dispatchTouchEvent', {
          type,
          touchPoints: [{ x: x + width + 30, y: y + 90 - 50 * step }],
        })
      await devTools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
      return scrollTop
    }
    await button(inspector, 'Draw a line').click()
    const scrollTop = await swipeUpBesideElk()
    await expect(inspector).toContainText('Partition: Fox, Owl, Yak | Elk')
    expect(await page.evaluate(() => scrollY)).toBe(scrollTop)
    await swipeUpBesideElk()
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(scrollTop)
  })
})
