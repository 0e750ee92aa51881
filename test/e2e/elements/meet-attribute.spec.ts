// Elements with meet="anywhere" and a local Nostr relay. Each browser context is a computer: it shares no channel with the others.

// @module-tag full

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type Browser, expect, type Page, test } from '@playwright/test'
import { english } from '../../../src/locales/translator.ts'
import { spanish } from '../../support/translators.ts'
import { startNostrRelay, type TestNostrRelay } from '../../unit/network/discovery/nostr/nostr-relay.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { serveTestPages, type TestPageServer } from '../network/test-page-server.ts'
import { runOn } from './lab-sections.ts'

let site: TestPageServer
let relay: TestNostrRelay
const visitors: Page[] = []
const socketHosts = new Set<string>()
test.beforeEach(async () => {
  await writeFile(join(builtSiteFolder(), 'empty.html'), '<!doctype html>')
  site = await serveTestPages(builtSiteFolder()) // without a content security policy, which would block the relay
  relay = await startNostrRelay({})
  socketHosts.clear()
})
test.afterEach(async () => {
  await Promise.all(visitors.splice(0).map(page => page.context().close()))
  await Promise.all([relay.stop(), site.close()])
})

async function visit(browser: Browser, elements: string, moreOptions = ''): Promise<Page> {
  const page = await (await browser.newContext()).newPage()
  visitors.push(page)
  page.on('websocket', socket => socketHosts.add(new URL(socket.url()).host))
  await page.goto(`${site.origin}/empty.html`)
  await page.setContent(`${elements}<script type="module">
    import { configureRooms } from '/elements.js'
    const iceServers = async () => {
      window.hasAskedForIceServers = true
      return []
    }
    configureRooms({ nostrRelays: ['${relay.url}'], iceServers, ${moreOptions} })
  </script>`)
  return page
}

const shown = (page: Page, text: string) => page.getByText(text).filter({ visible: true })
const editor = '<swarm-editor room="cs101" document="notes" meet="anywhere"></swarm-editor>'

test('two computers share a document using only the servers that their page lists', async ({ browser }) => {
  const [ann, bob] = await Promise.all([visit(browser, editor), visit(browser, editor)])
  await ann.locator('.cm-content').fill('Hello from afar')
  await expect(bob.locator('.cm-content')).toContainText('Hello from afar')
  expect([...socketHosts]).toEqual([new URL(relay.url).host])
  expect(await ann.evaluate('hasAskedForIceServers')).toBe(true)
  await expect(ann.evaluate(`import('/elements.js').then(elements => elements.configureRooms({}))`)).rejects.toThrow(
    'called after joining',
  )
  await expect(
    shown(
      ann,
      'Public servers help to find people on other networks. They see your IP address, but not what you send.',
    ),
  ).toHaveCount(1)
})

test('each element discloses third-party servers once, and explains why a device is unreachable', async ({
  browser,
}) => {
  const room = 'room="cs101" name="Ann" password="secret" meet="anywhere"'
  const ann = await visit(
    browser,
    `<swarm-board ${room} document="plan" lang="es"></swarm-board><swarm-editor ${room} document="notes"></swarm-editor>
    <swarm-lab protocol="ping" ${room} loading="eager"></swarm-lab><swarm-classroom meet="anywhere"></swarm-classroom>`,
  )
  await expect(
    shown(
      ann,
      spanish('Public servers help to find people on other networks. They see your IP address, but not what you send.'),
    ),
  ).toHaveCount(1)
  await runOn(ann, 'Other devices')
  await ann.getByRole('button', { name: 'Use public servers' }).click()
  await visit(browser, `<swarm-board room="cs101" meet="anywhere" document="plan" password="other"></swarm-board>`)
  await expect(shown(ann, spanish('Someone uses another password for this room. Compare your passwords.'))).toHaveCount(
    1,
  )
  await ann.getByRole('button', { name: 'Start without a lesson' }).click()
  await expect(ann.locator('swarm-live-cluster .windows')).toBeVisible()
  await expect(
    shown(
      ann,
      'Public servers help to find people on other networks. They see your IP address, but not what you send.',
    ),
  ).toHaveCount(3)
  await expect(shown(ann, 'Someone uses another password for this room. Compare your passwords.')).toHaveCount(2)
})

test('a lab contacts public servers only after each device has agreed', async ({ browser }) => {
  const lab = '<swarm-lab protocol="ping" room="cs101"></swarm-lab>'
  const [ann, bob] = [await visit(browser, lab), await visit(browser, lab)]
  for (const page of [ann, bob]) {
    await runOn(page, 'Other devices')
    await expect(page.locator('swarm-live-cluster .member')).toHaveCount(1)
  }
  expect([...socketHosts]).toEqual([])
  for (const page of [ann, bob]) await page.getByRole('button', { name: 'Use public servers' }).click()
  await expect(ann.locator('swarm-live-cluster .member')).toHaveCount(2)
  await expect(ann.getByLabel('Invitation link')).toHaveValue(/#room=cs101&meet=anywhere&lab=ping$/)
  expect([...socketHosts]).toEqual([new URL(relay.url).host])
})

test('an element reports an invalid option or attribute by name, and contacts no server', async ({ browser }) => {
  const page = await visit(browser, editor, `iceTransportPolicy: 'turn'`)
  await expect(page.getByRole('alert')).toContainText(
    english('the setting “{option}” of this page is invalid. Tell its author.', { option: 'iceTransportPolicy' }),
  )
  await page.locator('swarm-editor').evaluate(editor => editor.setAttribute('meet', 'everywhere'))
  await expect(page.getByRole('alert')).toContainText(
    english('the setting “{option}” of this page is invalid. Tell its author.', { option: 'meet' }),
  )
  expect([...socketHosts]).toEqual([])
})

test('each element explains a failed join in its current language, and logs the details', async ({ browser }) => {
  const page = await visit(
    browser,
    `<script>navigator.locks.request = () => Promise.reject(new Error('no locks'))</script>
    <div lang="es">${editor}<swarm-classroom code="ABCDEFGH"></swarm-classroom><swarm-room room=" "></swarm-room></div>`,
  )
  await expect(
    shown(page, spanish('check your connection and reload the page. If it keeps failing, try another browser.')),
  ).toHaveCount(2)
  const join = page.locator('swarm-room button.join', { hasText: spanish('Join') })
  await join.click()
  await expect(
    shown(page, spanish('the name of the room must have 1 to {lengthMax} characters.', { lengthMax: 256 })),
  ).toHaveCount(1)
  const logged = page.waitForEvent('console', message => message.text().includes('no locks'))
  await page.evaluate(() =>
    document.body.insertAdjacentHTML(
      'afterbegin',
      '<swarm-board room="cs101" document="plan" meet="anywhere"></swarm-board>',
    ),
  )
  await page.locator('swarm-board').scrollIntoViewIfNeeded()
  await expect(
    shown(page, 'check your connection and reload the page. If it keeps failing, try another browser.'),
  ).toHaveCount(1)
  await logged

  await page.locator('body > div').evaluate(parent => parent.setAttribute('lang', 'en'))
  await page.locator('swarm-board').evaluate(board => board.setAttribute('lang', 'es'))
  await expect(
    shown(page, english('the name of the room must have 1 to {lengthMax} characters.', { lengthMax: 256 })),
  ).toHaveCount(1)
  await expect(page.locator('swarm-board').getByRole('alert')).toContainText(
    spanish('check your connection and reload the page. If it keeps failing, try another browser.'),
  )
  await expect(
    shown(page, 'check your connection and reload the page. If it keeps failing, try another browser.'),
  ).toHaveCount(2)
})

test('the test browser resolves no other hostnames, even those that need no DNS', async ({ page }) => {
  await expect(page.goto(site.origin.replace('127.0.0.1', 'other.localhost'))).rejects.toThrow('ERR_NAME_NOT_RESOLVED')
})

test.describe('the Classroom page', () => {
  test.beforeEach(({ page }) => page.routeWebSocket(/^wss:/, socket => void socketHosts.add(socket.url())))

  for (const link of ['#room=class&meet=anywhere&owner=ABCDEFGH', '?class=ABCDEFGH&meet=anywhere'])
    test(`contacts the public servers of ${link} only with consent, which it requests once per tab`, async ({
      page,
    }) => {
      await page.goto(`${site.origin}/demo/classroom.html${link}`)
      await expect(page.getByText('Looking for the class')).toBeVisible()
      expect([...socketHosts]).toEqual([])
      await page.getByRole('button', { name: 'Use public servers' }).click()
      await expect.poll(() => socketHosts.size).toBeGreaterThan(0)
      await page.reload()
      await expect(shown(page, 'They see your IP address, but not what you send.')).toHaveCount(1)
      await expect(page.getByRole('button', { name: 'Use public servers' })).toHaveCount(0)
    })

  test('offers public servers to the instructor, and adds them to the running class', async ({ page }) => {
    await page.goto(`${site.origin}/demo/classroom.html`)
    await page.getByRole('button', { name: 'Start without a lesson' }).click()
    const code = await page.locator('.class-code').innerText()
    expect([...socketHosts]).toEqual([])
    await page.getByRole('button', { name: 'Use public servers' }).click()
    await expect.poll(() => socketHosts.size).toBeGreaterThan(0)
    await expect(page.locator('.lobby .address')).toContainText('classroom.html#meet=anywhere')
    await expect(page.locator('.lobby a')).toHaveAttribute('href', /#room=class&meet=anywhere&owner=\w{32}$/)
    await expect(page.locator('.class-code')).toHaveText(code)
  })

  test('reports a damaged link without quoting it, and contacts no server', async ({ page }) => {
    await page.goto(`${site.origin}/demo/classroom.html#room=class&owner=ABCDEFGH&meet=evil.example`)
    await expect(page.getByRole('alert')).toContainText('this invitation link is damaged')
    await expect(page.getByRole('alert')).not.toContainText('evil')
    expect([...socketHosts]).toEqual([])
  })
})
