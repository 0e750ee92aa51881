// Tests the rooms example and <swarm-room> in real tabs: lazy loading, the member list and markup injection.

// @module-tag full

import { type Browser, type BrowserContext, chromium, expect, type Page, test } from '@playwright/test'
import { newRoomKey } from '../../../src/network/room/room-key.ts'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { chatMessagesMax } from '../../../src/services/chat.ts'
import { openWindow } from '../open-window.ts'
import { expectAccessible, findAccessibilityViolations } from './accessibility-checks.ts'
import { type ServedSite, serveSite } from './site-server.ts'

let pages: ServedSite
let origin: string
test.beforeAll(async () => {
  pages = await serveSite()
  origin = `${pages.origin}demo/examples/rooms/index.html`
})
test.afterAll(() => pages.close())

async function joinAs(context: BrowserContext, url: string, name: string, fields = ''): Promise<Page> {
  const page = await openWindow(context)
  await page.goto(`${url}#room=cs101${fields}`)
  await page.getByLabel('Your name').fill(name)
  await page.getByRole('button', { name: 'Join' }).click()
  await expect(page.getByRole('heading', { name: 'cs101' })).toBeVisible()
  return page
}

const peersIn = (page: Page) => page.locator('swarm-room .peers li')

/** Counts the QR codes that a page computes from now on: each joins its squares into one path. */
async function countQrCodes(page: Page): Promise<() => Promise<number>> {
  await page.evaluate(`{
    const { join } = Array.prototype
    window.qrCodeCount = 0
    Array.prototype.join = function (separator) {
      if (this[0] === 'M2 2h1v1h-1z') qrCodeCount++
      return join.call(this, separator)
    }
  }`)
  return () => page.evaluate('qrCodeCount')
}

test('two tabs meet and chat without a server, and one disappears when it leaves', async ({ context }) => {
  const [ann, bob] = [await joinAs(context, origin, 'Ann'), await joinAs(context, origin, 'Bob')]
  await expect(peersIn(ann).filter({ hasText: 'Bob' })).toContainText(/direct · .* ms/)
  await expect(peersIn(bob).filter({ hasText: 'Ann' })).toContainText(/direct · .* ms/)
  await expect(ann.locator('.ladder li').nth(1)).toContainText('This page has no relay')
  await bob.getByRole('textbox', { name: 'Message to everyone' }).fill('hello, class')
  await bob.getByRole('button', { name: 'Send' }).click()
  await expect(ann.locator('.talk li')).toHaveText('Bob hello, class')
  // The sender does not tell the reader's own lines from others: a member can be named "you".
  await expect(bob.locator('.talk li')).toHaveCSS('border-left-style', 'solid')
  await expect(ann.locator('.talk li')).toHaveCSS('border-left-style', 'none')
  const qrCodeCount = await countQrCodes(ann)
  await bob.getByRole('button', { name: 'Leave' }).click()
  await expect(peersIn(ann)).toHaveCount(1)
  await expect(ann.locator('swarm-room [aria-live]').last()).toHaveText('Bob has left.')
  expect(await qrCodeCount(), 'a change of the members does not encode the link again').toBe(0)
  await invitationOf(ann)
  expect(await qrCodeCount()).toBe(1)
})

test('a new message in a full chat evicts the oldest and leaves the rest untouched', async ({ context }) => {
  const page = await joinAs(context, origin, 'Ann')
  const send = (texts: readonly string[]) =>
    page.locator('.talk input').evaluate((input: HTMLInputElement, texts) => {
      for (const value of texts) Object.assign(input, { value }).form!.requestSubmit()
    }, texts)
  await send(Array.from({ length: chatMessagesMax }, (_, index) => `line ${index}`))
  const lines = page.locator('.talk li')
  const second = await lines.nth(1).elementHandle()
  await send(['one more'])
  await expect(lines.first()).toContainText('line 1')
  expect(await second!.textContent()).toContain('line 1')
})

test('two tabs with different passwords are told why they cannot connect, and what to do', async ({ context }) => {
  const tabs = [await openWindow(context), await openWindow(context)]
  for (const [index, page] of tabs.entries()) {
    await page.goto(`${origin}#room=passwords`)
    await page.getByLabel('Password').fill(`password ${index}`)
    await page.getByRole('button', { name: 'Join' }).click()
  }
  for (const page of tabs)
    await expect(page.locator('.ladder li').nth(3)).toContainText(
      'A device was found but cannot be reached. Someone uses another password for this room. Compare your passwords.',
    )
})

test('neither rejoining nor an invitation link downgrades a protected room to an open one', async ({ page }) => {
  const [password, join] = [page.getByLabel('Password'), page.getByRole('button', { name: 'Join' })]
  const [header, link] = [page.locator('swarm-room .card > header'), page.getByLabel('Invitation link')]
  await page.goto(`${origin}#room=cs`)
  await password.fill('long secret words')
  await join.click()
  await page.getByRole('button', { name: 'Leave' }).click()
  await expect(password).toHaveValue('long secret words')
  await join.click()
  await expect(header).toContainText('Protected by a password')
  await expect(link).toHaveValue(`${origin}#room=cs&protected=1`)
  const address = await link.inputValue()
  await page.goto('about:blank')
  await page.goto(address)
  for (const blank of ['', ' ']) {
    await password.fill(blank)
    await join.click()
    await expect(page.getByLabel('Password required')).toBeFocused()
  }
  await page.getByLabel('Room').fill('other')
  await join.click()
  await expect(header).toContainText('Open room, no password')
  await expect(link).toHaveValue(`${origin}#room=other`)
})

test('a link with a key asks for no password, and the invitation passes the key on', async ({ context }) => {
  const link = `${origin}#room=cs101&room-key=${newRoomKey()}`
  const [ann, bob] = [await openWindow(context), await openWindow(context)]
  for (const page of [ann, bob]) {
    await page.goto(link)
    await expect(page.getByLabel('Room')).toHaveValue('cs101')
    await expect(page.getByLabel('Password')).toHaveCount(0)
    await page.getByRole('button', { name: 'Join' }).click()
  }
  await expect(ann.locator('swarm-room .card > header')).toContainText('Protected by a key · 1 other is here')
  await expect(ann.getByLabel('Invitation link')).toHaveValue(link)
})

test('no network code loads before the user joins', async ({ page }) => {
  const asked: string[] = []
  page.on('request', request => asked.push(request.url()))
  await page.goto(origin)
  await expect(page.getByRole('button', { name: 'Join' })).toBeVisible()
  expect(asked.filter(url => url.includes('join-room'))).toEqual([])
  await page.getByLabel('Room').fill('lazy')
  await page.getByRole('button', { name: 'Join' }).click()
  await expect(page.getByRole('heading', { name: 'lazy' })).toBeVisible()
  expect(asked.filter(url => url.includes('join-room'))).not.toEqual([])
})

test('peers and links cannot inject markup through names, messages or room names', async ({ context }) => {
  const markup = '<img src=x onerror="window.hit=1">'
  const ann = await joinAs(context, origin, 'Ann')
  const eve = await joinAs(context, origin, markup.slice(0, 40))
  await expect(peersIn(ann).filter({ hasText: '<img src=x' })).toHaveCount(1)
  await eve.getByRole('textbox', { name: 'Message to everyone' }).fill(markup)
  await eve.getByRole('button', { name: 'Send' }).click()
  await expect(ann.locator('.talk li')).toContainText(markup)
  const linked = await openWindow(context)
  await linked.goto(`${origin}#room=${encodeURIComponent(markup)}`)
  await linked.getByRole('button', { name: 'Join' }).click()
  await expect(linked.getByRole('heading', { name: markup })).toHaveText(markup)
  for (const page of [ann, eve, linked]) {
    expect(await page.locator('swarm-room img').count()).toBe(0)
    expect(await page.evaluate(() => 'hit' in window)).toBe(false)
  }
})

test('passes axe in both color schemes and in translation, before and after joining', async ({ context }) => {
  const page = await joinAs(context, origin, 'Ann')
  const door = await openWindow(context)
  await door.goto(origin)
  const [leave, join] = [
    { en: 'Leave', es: 'Salir', pt: 'Sair' },
    { en: 'Join', es: 'Entrar', pt: 'Entrar' },
  ]
  const untilButton = (page: Page, name: string) =>
    expect(page.getByRole('button', { name, exact: true })).toBeVisible()
  await expectAccessible(page, { inEachLanguage: language => untilButton(page, leave[language]) })
  await expectAccessible(door, { inEachLanguage: language => untilButton(door, join[language]) })
})

async function openDialog(page: Page): Promise<void> {
  const section = page.locator('swarm-room details.invite')
  if ((await section.getAttribute('open')) === null) await section.locator('summary').press('Enter')
  await page.getByRole('button', { name: 'Invite without a server' }).focus()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog')).toBeVisible()
}

async function invitationOf(page: Page): Promise<string> {
  await openDialog(page)
  await page.getByRole('button', { name: 'Create an invitation' }).click()
  return await page.getByLabel('Invitation', { exact: true }).inputValue()
}

test('two browsers connect without a server through the invitation dialog, which works by keyboard and passes axe', async ({
  context,
}) => {
  const other = await chromium.launch()
  const elsewhere = await other.newContext()
  const [ann, bob] = [await joinAs(context, origin, 'Ann'), await joinAs(elsewhere, origin, 'Bob')]
  const hand = async (page: Page, text: string) => {
    await page.getByLabel('Received invitation or answer').fill(text)
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
  }
  const invitation = await invitationOf(ann)
  await openDialog(bob)
  for (const colorScheme of ['light', 'dark'] as const) {
    await ann.emulateMedia({ colorScheme })
    expect(await findAccessibilityViolations(ann)).toEqual([])
  }
  await hand(bob, invitation.slice(0, -20))
  await expect(bob.getByText('This text is incomplete. Copy all of it.')).toBeVisible()
  await hand(ann, invitation)
  await expect(ann.getByText('This is your own invitation.')).toBeVisible()
  await hand(bob, invitation)
  await hand(ann, await bob.getByLabel('Answer', { exact: true }).inputValue())
  await expect(ann.getByText('Connected.')).toBeVisible()
  await ann.keyboard.press('Escape')
  await expect(ann.getByRole('dialog')).toBeHidden()
  await expect(peersIn(ann).filter({ hasText: 'Bob' })).toContainText(/direct · .* ms/)
  await expect(ann.locator('.ladder li').nth(2)).toContainText('has connected this tab')
  await other.close()
})

test('an invitation link fills in the room, and produces an answer once accepted', async ({ context }) => {
  const ann = await joinAs(context, origin, 'Ann')
  const invitation = await invitationOf(ann)
  const bob = await joinAs(context, origin, 'Bob', `&invitation=${invitation}`)
  await expect(bob.getByLabel('Received invitation or answer')).toHaveValue(invitation)
  await bob.getByRole('button', { name: 'Accept' }).click()
  await expect(bob.getByLabel('Answer', { exact: true })).toHaveValue(/^swarm\d+\./)
})

test('a user who dismisses an invitation link can create their own invitation', async ({ context }) => {
  const page = await joinAs(context, origin, 'Bob', '&invitation=swarm1.unwanted')
  await expect(page.getByLabel('Received invitation or answer')).toHaveValue('swarm1.unwanted')
  await page.keyboard.press('Escape')
  expect(await invitationOf(page)).toMatch(/^swarm\d+\./)
  await expect(page.getByLabel('Received invitation or answer')).toHaveValue('')
})

test('the page receives events for joining, arrivals, departures and errors', async ({ context }) => {
  const page = await openWindow(context)
  await page.goto(origin)
  await page.evaluate(() => {
    const told: string[] = []
    Object.assign(window, { told })
    for (const name of ['swarm-joined', 'swarm-left', 'swarm-peer', 'swarm-status', 'swarm-error'])
      document.addEventListener(name, () => told.push(name))
    document.querySelector('swarm-room')!.setAttribute('relays', 'javascript:alert(1)')
  })
  const told = () => page.evaluate(() => [...new Set((window as unknown as { told: string[] }).told)])
  await page.getByLabel('Room').fill('cs101')
  await page.getByRole('button', { name: 'Join' }).click()
  await expect(page.getByRole('alert')).toContainText('relays: expected addresses such as wss://')
  expect(await told()).toEqual(['swarm-error'])
  await page.evaluate(() => document.querySelector('swarm-room')!.removeAttribute('relays'))
  await page.getByRole('button', { name: 'Join' }).click()
  await joinAs(context, origin, 'Bob')
  await expect(peersIn(page)).toHaveCount(2)
  await page.getByRole('button', { name: 'Leave' }).click()
  expect(await told()).toEqual(['swarm-error', 'swarm-status', 'swarm-joined', 'swarm-peer', 'swarm-left'])
})

test.describe('through a relay', () => {
  let relay: Relay
  let browsers: Browser[]
  test.beforeAll(async () => {
    relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: pages.folder, pathPrefix: '/lab' })
    browsers = [await chromium.launch(), await chromium.launch()]
  })
  test.afterAll(async () => {
    await Promise.all(browsers.map(browser => browser.close()))
    await relay.stop()
  })

  test('two browsers meet at the relay that serves the page under a prefix, and the status shows it', async () => {
    const url = `http://127.0.0.1:${relay.port}/lab/demo/examples/rooms/index.html`
    const contexts = await Promise.all(browsers.map(browser => browser.newContext()))
    const [ann, bob] = [await joinAs(contexts[0]!, url, 'Ann'), await joinAs(contexts[1]!, url, 'Bob')]
    await expect(peersIn(ann).filter({ hasText: 'Bob' })).toHaveCount(1)
    await expect(peersIn(bob).filter({ hasText: 'Ann' })).toHaveCount(1)
    await expect(ann.locator('.ladder li').nth(1)).toContainText('connects this tab')
    await expect(ann.locator('.ladder li').nth(3)).toContainText('directly to 1 peer')
  })
})

test('the element leaves its room when the page sets a different one', async ({ context }) => {
  const [ann, bob] = [await joinAs(context, origin, 'Ann'), await joinAs(context, origin, 'Bob')]
  await expect(peersIn(bob)).toHaveCount(2)
  await ann.locator('swarm-room').evaluate(element => element.setAttribute('room', 'staff'))
  await expect(ann.locator('swarm-room input[name=room]')).toHaveValue('staff')
  await expect(peersIn(bob)).toHaveCount(1)
})
