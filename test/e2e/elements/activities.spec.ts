// The activities on a static host: embedding, fallbacks, consent to public servers, and accessibility.

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { fullUnless } from '../../support/tiers.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { embedCode } from '../embedding/embed-dialog.ts'
import {
  activityOn,
  captionOn,
  expectFullMesh,
  expectPeers,
  expectToFit,
  inviteDevice,
  nextButtonOn,
  runExperiment,
  selectPeer,
} from '../journeys/swarm.ts'
import { fixGeneratedName } from '../journeys/visitor.ts'
import { openWindow } from '../open-window.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { runOn } from './lab-sections.ts'
import { type ServedSite, serveSite } from './site-server.ts'

const tags = ['gossip', 'dht', 'document', 'proof-of-work', 'proof-of-stake', 'vote'].map(kind => `swarm-${kind}`)

const pageWith = (body: string) =>
  `<!doctype html><link rel="icon" href="data:,"><script type="module" src="./elements.js"></script>${body}`

let site: ServedSite
test.beforeAll(async () => {
  await writeFile(
    join(builtSiteFolder(), 'widgets.html'),
    pageWith(tags.map(tag => `<${tag} loading="eager"></${tag}>`).join('')),
  )
  await writeFile(join(builtSiteFolder(), 'widget-room.html'), pageWith('<swarm-gossip room="cs101"></swarm-gossip>'))
  await writeFile(
    join(builtSiteFolder(), 'widget-relay.html'),
    pageWith('<swarm-gossip room="cs101" relays="ws://127.0.0.1:2"></swarm-gossip>'),
  )
  await writeFile(join(builtSiteFolder(), 'router.js'), `history.replaceState(null, '', '#/1')`)
  const deck = '<script src="./router.js"></script><swarm-lab protocol="ping"></swarm-lab>'
  await writeFile(join(builtSiteFolder(), 'deck.html'), pageWith(deck))
  for (const tag of tags) await writeFile(join(builtSiteFolder(), `${tag}.html`), pageWith(`<${tag}></${tag}>`))
  await writeFile(
    join(builtSiteFolder(), 'settings.html'),
    pageWith('<swarm-gossip fanout="3" swarm="shared"></swarm-gossip>'),
  )
  site = await serveSite()
})
test.afterAll(() => site.close())

const statusesOn = (page: Page) => page.locator('[part=frame] [part=status]')

function collectErrors(page: Page): string[] {
  const errors: string[] = []
  page.on('pageerror', error => errors.push(error.message))
  page.on('console', message => message.type() === 'error' && errors.push(message.text()))
  return errors
}

/** Replaces WebSocket, so that a test can see which servers a page would contact without letting it. */
const recordSockets = (page: Page) =>
  page.addInitScript(`window.sockets = []
    window.WebSocket = class extends EventTarget { constructor(url) { super(); sockets.push(url) } send() {} close() {} }
    delete window.RTCPeerConnection`)

test('all six activities work without attributes, and share one swarm', async ({ page }) => {
  const errors = collectErrors(page)
  await fixGeneratedName(page.context())
  await page.goto(`${site.origin}widgets.html`)
  await expect(statusesOn(page)).toHaveText(tags.map(() => '4 peers over WebRTC'))
  await expect(page.locator('[part=next]')).toHaveCount(tags.length)
  await expect(page.getByText('Starting…', { exact: true })).toHaveCount(0)
  await selectPeer(page, 'Fox')
  await page.getByRole('button', { name: 'Close Fox' }).click()
  await expect(statusesOn(page)).toHaveText(tags.map(() => '3 peers over WebRTC'))
  expect(errors).toEqual([])
})

test('an activity’s definition gives its element attributes, methods and events', async ({ page }) => {
  const errors = collectErrors(page)
  await fixGeneratedName(page.context())
  await page.goto(`${site.origin}settings.html`)
  const gossip = page.locator('swarm-gossip')
  const detail = await gossip.evaluate(async (element: any) => {
    await customElements.whenDefined('swarm-gossip')
    const rumor = new Promise<any>(resolve => document.addEventListener('swarm-rumor', resolve))
    await element.spread({ text: 'Hello', peer: 'Fox' })
    return (await rumor).detail
  })
  expect(detail).toMatchObject({ text: 'Hello', author: 'Fox' })
  const fanout = gossip.getByRole('status', { name: 'Fanout' })
  await expect(fanout).toHaveText('3')

  await gossip.evaluate(element => element.setAttribute('fanout', '9'))
  await expect(gossip.getByRole('alert')).toHaveText('“fanout” must be a whole number from 1 to 6.')
  await gossip.evaluate(element => element.setAttribute('fanout', '4'))
  await expect(fanout).toHaveText('4')
  await expect(gossip.getByRole('alert')).toHaveCount(0)

  await gossip.getByRole('button', { name: 'Increase Fanout' }).click()
  await gossip.getByRole('button', { name: 'Embed' }).click()
  expect(await embedCode(page, 'Web page')).toContain('<swarm-gossip fanout="5" lang="en"')
  await expect(page.frameLocator('.preview iframe').locator('output')).toHaveText('5')
  expect(errors).toEqual([])
})

test('an activity that takes over from a copy runs with its own settings', async ({ page }) => {
  await page.goto(`${site.origin}settings.html`)
  const fanout = page.getByRole('status', { name: 'Fanout' })
  await expect(nextButtonOn(page)).toHaveAttribute('aria-disabled', 'false')
  await expect(fanout).toHaveText('3')
  await page.evaluate(() =>
    document.body.append(Object.assign(document.createElement('swarm-gossip'), { fanout: 1, swarm: 'shared' })),
  )
  await page.locator('swarm-gossip').last().scrollIntoViewIfNeeded()
  await page.getByRole('button', { name: 'Run it here' }).click()
  await page.locator('swarm-gossip').last().locator('[part=next][aria-disabled=false]').click()
  await expect(page.getByText('Started here.')).toBeVisible()
  await expect(fanout).toHaveText('1')
})

test('with a room, every tab is exactly one peer', async ({ context }) => {
  const tabs = [await openWindow(context), await openWindow(context)]
  for (const tab of tabs) await tab.goto(`${site.origin}widget-room.html`)
  for (const tab of tabs) await expectFullMesh(tab, 2)
  await expect(statusesOn(tabs[0]!)).toHaveText('2 peers, no relay')
  await expect(tabs[0]!.getByRole('alert')).toContainText('Only this browser’s tabs can join the room “cs101”')
})

test('a room whose relay does not answer says so', { tag: '@full' }, async ({ page }) => {
  await page.goto(`${site.origin}widget-relay.html`)
  await expect(page.getByRole('alert')).toContainText(/relay/)
  await expect(page.locator('[part=status]')).toHaveClass(/limited/)
})

test('without WebRTC, the peers use a BroadcastChannel and say so', async ({ page }) => {
  await page.addInitScript('delete window.RTCPeerConnection')
  await page.goto(site.origin)
  await page.getByRole('button', { name: '4 peers without WebRTC' }).click()
  await expect(page.getByText('use a BroadcastChannel instead')).toBeVisible()
})

test('without storage, every activity starts and another tab can join', async ({ context }) => {
  await context.addInitScript(`
    const deny = () => { throw new DOMException('denied', 'SecurityError') }
    for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get: deny })
    IDBFactory.prototype.open = deny
    LockManager.prototype.request = async () => deny()`)
  const first = await openWindow(context)
  await first.goto(`${site.origin}widgets.html`)
  await expect(statusesOn(first)).toHaveText(tags.map(() => '4 peers, no storage'))
  await expect(first.locator('[part=next]')).toHaveCount(tags.length)
  await expect(first.getByText('Starting…', { exact: true })).toHaveCount(0)
  await expect(first.getByText('Could not start')).toHaveCount(0)
  const opening = context.waitForEvent('page')
  await activityOn(first).getByRole('button', { name: 'Invite' }).click()
  await first.getByRole('button', { name: 'Open a tab' }).click()
  const second = await opening
  await expect(second).toHaveURL(/#room=\w{16}&room-key=[\w-]{43}&meet=tabs$/)
  // The activities load in any order, so the first one is known only once all of them have started.
  await expect(statusesOn(second)).toHaveText(tags.map(() => '5 peers, no storage'))
  await expectFullMesh(second, 5)
})

test('both host and guest are asked before their page contacts public servers', async ({ page, browser }) => {
  const guest = await browser.newPage()
  for (const visitor of [page, guest]) await recordSockets(visitor)
  async function consent(visitor: Page): Promise<void> {
    await expect(visitor.getByText('Those servers are run by third parties').filter({ visible: true })).toBeVisible()
    await expectPeers(visitor, visitor === page ? 4 : 1)
    expect(await visitor.evaluate('sockets')).toEqual([])
    await visitor.getByRole('button', { name: 'Use public servers' }).click()
    await expect.poll(() => visitor.evaluate('sockets.length')).toBeGreaterThan(0)
  }
  await page.goto(site.origin)
  await inviteDevice(page)
  await consent(page)
  await guest.goto(await page.getByLabel('Invitation link').inputValue())
  await consent(guest)
  await guest.close()
})

test('an element follows a link after the page’s router has rewritten it, and never changes the URL', async ({
  context,
}) => {
  const deck = `${site.origin}deck.html`
  const [host, guest] = [await openWindow(context), await openWindow(context)]
  await host.goto(`${deck}#/3?room=team&lab=ping`)
  await guest.goto(`${deck}?protocol=ping&run-on=devices&room=team`) // an old link
  for (const tab of [host, guest]) await expect(tab.locator('swarm-live-cluster .member')).toHaveCount(2)
  await runOn(host, 'Simulator')
  await expect(host.locator('[part=backend]')).toHaveText('Simulation')
  expect([host.url(), guest.url()]).toEqual([`${deck}#/1`, `${deck}?protocol=ping&run-on=devices&room=team#/1`])
})

test('a live lab on someone else’s page rejoins its run after a reload @full', async ({ context }) => {
  const [ann, bob] = [await openWindow(context), await openWindow(context)]
  for (const tab of [ann, bob]) {
    await tab.goto(`${site.origin}deck.html`)
    await runOn(tab, 'Browser tabs')
    await expect(tab.locator('swarm-live-cluster .windows')).toBeVisible()
  }
  await expect(ann.locator('swarm-live-cluster .member')).toHaveCount(2)
  await ann.reload()
  await expect(ann.locator('swarm-live-cluster .window:not(.closed) .member')).toHaveCount(2)
})

test('a damaged invitation link gets a clear error', async ({ page }) => {
  await page.goto(`${site.origin}#room=cut-short&relay=`)
  await expect(activityOn(page).getByRole('alert')).toContainText('this invitation link is damaged')
})

test('every activity can be reached by keyboard, fits a phone, and passes axe', async ({ page }) => {
  test.slow()
  await page.setViewportSize({ width: 360, height: 740 })
  await page.goto(site.origin)
  await page.getByRole('combobox', { name: 'Live demos' }).focus()
  for (const [index, tag] of tags.entries()) {
    await page.emulateMedia({ colorScheme: index % 2 === 0 ? 'light' : 'dark' })
    await expect(page.locator(`${tag} [part=caption]`)).toHaveText(/\w/)
    expect(await page.evaluate(() => document.documentElement.scrollWidth), tag).toBeLessThanOrEqual(360)
    expect(await findAccessibilityViolations(page, '#swarm'), tag).toEqual([])
    await page.keyboard.press('ArrowDown')
  }
})

function unusedHeightOf(frame: Element): number {
  const details = frame.querySelector('.details')!
  const content = new Range()
  content.selectNodeContents(details)
  return details.clientHeight - content.getBoundingClientRect().height
}

for (const tag of tags)
  test(
    `<${tag}> keeps its height on a slide and in a text column, and fills it on a phone`,
    fullUnless(['swarm-gossip', 'swarm-proof-of-work'].includes(tag)),
    async ({ page }) => {
      await page.goto(`${site.origin}${tag}.html`)
      for (const width of [960, 680, 358]) {
        await page.setViewportSize({ width: width + 16, height: 900 }) // The body has a margin.
        await runExperiment(page, /^(?!Open a tab)/)
        await expect(nextButtonOn(page)).toBeEnabled()
        await expect(captionOn(page)).toHaveText(/\w/)
        await expectToFit(page)
        const box = await page.locator(tag).boundingBox()
        expect(box?.width).toBe(width)
        if (width >= 600) expect(box?.height).toBe(540)
        else expect(await activityOn(page).evaluate(unusedHeightOf)).toBeLessThan(80)
      }
    },
  )

test('the menu and the panels open and close by keyboard, and return the focus', async ({ page }) => {
  await page.goto(site.origin)
  await expectPeers(page, 4)
  const more = activityOn(page).getByRole('button', { name: 'More' })
  await more.press('Enter')
  await page.keyboard.press('Tab')
  await expect(page.getByRole('radio', { name: 'Rumor mongering' })).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(activityOn(page).locator('[part=menu]')).toHaveCount(0)
  await expect(more).toBeFocused()

  const embed = activityOn(page).getByRole('button', { name: 'Embed' })
  await embed.press('Enter')
  await expect(page.getByRole('dialog', { name: 'Embed “Gossip”' })).toBeVisible()
  await page.keyboard.press('Tab')
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await expect(page.getByLabel('Code to paste')).toHaveValue(new RegExp(`src="${site.origin}elements.js"`))
  await page.keyboard.press('Escape')
  await expect(embed).toBeFocused()
})
