// Journeys through the home page's swarm that do not depend on any one activity.

import { expect } from '@playwright/test'
import {
  activityOn,
  captionOn,
  cardOn,
  expectFullMesh,
  expectPeers,
  expectWindows,
  inviteDevice,
  openActivity,
  openTab,
  runExperiment,
  selectPeer,
  setOnline,
} from './swarm.ts'
import { makeCoinsVanish, phoneOptions } from './vanishing-coins.ts'
import { test } from './visitor.ts'

test('each new tab takes a stand-in, and closing the first tab loses only its own peer', async ({ newTab }) => {
  const first = await newTab()
  await expectWindows(first, ['This tab Elk Fox Owl Yak'])
  await expect(cardOn(first)).toContainText('The exam is on Friday')
  await first.getByRole('list', { name: 'Where the peers run' }).getByRole('button', { name: 'Owl' }).click()
  await expect(cardOn(first)).toHaveAttribute('aria-label', 'Owl')

  const second = await openTab(first)
  await expectWindows(second, ['This tab Fox', 'Tab 1 Elk Owl Yak'])
  await expect(captionOn(first)).toContainText(/Fox now runs in Tab 2\. It connected over WebRTC in [\d,]+ ms/)
  await first.getByRole('button', { name: 'How it connected' }).click()
  await expect(first.locator('swarm-inspector')).toContainText('Verified Fox’s identity')
  await expect(first).toHaveTitle('Elk · Tabswarm')
  await expect(second).toHaveTitle('Fox · Tabswarm')

  await first.close()
  await expectWindows(second, ['This tab Fox Owl Yak', 'Closed Reopen Elk'])
  await expect(captionOn(second)).toContainText('Elk’s tab has left. The rumor survives')
  const opening = second.context().waitForEvent('page')
  await second.getByRole('list', { name: 'Where the peers run' }).getByRole('button', { name: 'Reopen Elk' }).click()
  const reopened = await opening
  await expectWindows(reopened, ['This tab Elk', 'Tab 2 Fox Owl Yak'])
  // Only its own disk knows that Elk started this rumor.
  await expect(cardOn(reopened)).toContainText('Started here.')
})

test('the tour opens a tab and closes it again @full', async ({ newTab }) => {
  const first = await newTab()
  for (const label of ['Take Fox offline', 'Spread another rumor', 'Reconnect Fox']) await runExperiment(first, label)
  const opening = first.context().waitForEvent('page')
  await runExperiment(first, 'Open a tab')
  const second = await opening
  await expectWindows(first, ['This tab Elk Owl Yak', 'Tab 2 Fox'])
  for (const label of ['Try gossipsub', 'Back to rumor mongering']) await runExperiment(first, label)
  await Promise.all([second.waitForEvent('close'), runExperiment(first, 'Now close Tab 2')])
  await expect(captionOn(first)).toContainText('Fox’s tab has left.')
  await openActivity(first, 'Shared document')
  await expect(captionOn(first)).toContainText('Fox’s tab has left.')
})

test('stand-ins move between tabs without Web Locks, and stay offline if they were @ci', async ({
  context,
  newTab,
}) => {
  await context.addInitScript('delete Navigator.prototype.locks')
  const first = await newTab()
  await expectPeers(first, 4)
  await setOnline(first, 'Owl', false)
  const second = await newTab()
  await expectWindows(second, ['This tab Fox', 'Tab 1 Elk Owl , offline Yak'])
  await first.close()
  await expectWindows(second, ['This tab Fox Owl , offline Yak', 'Closed Reopen Elk'])
  await setOnline(second, 'Owl', true)
  await expectPeers(second, 3)
})

test('a tab that crashes is reported as closed, and its stand-ins are adopted @ci', async ({ context, newTab }) => {
  const first = await newTab()
  await expectPeers(first, 4)
  const second = await newTab()
  await expectWindows(second, ['This tab Fox', 'Tab 1 Elk Owl Yak'])
  const devTools = await context.newCDPSession(first)
  await Promise.all([first.waitForEvent('crash'), void devTools.send('Page.crash').catch(() => {})])
  await expectWindows(second, ['This tab Fox Owl Yak', 'Closed Reopen Elk'])
})

test('peers can be added, disconnected and closed, and a reload keeps them', async ({ newTab }) => {
  const page = await newTab()
  await expectFullMesh(page, 4)
  await setOnline(page, 'Fox', false)
  await expectPeers(page, 3)
  await expect(page.getByRole('img', { name: /^Fox, offline/ })).toBeVisible()
  await setOnline(page, 'Fox', true)
  await expectPeers(page, 4)

  await selectPeer(page, 'Owl')
  await page.getByRole('button', { name: 'Close Owl' }).click()
  await expectPeers(page, 3)
  await page.getByRole('button', { name: 'Add a peer' }).click()
  await expectPeers(page, 4)

  await page.reload()
  await expectFullMesh(page, 4)
  await expect(activityOn(page).locator('.chips button')).toHaveText(['Elk', 'Fox', 'Yak', 'Bee', '+'])
})

test('the swarm stays private until the visitor invites a device @ci', async ({ newTab, newDevice }) => {
  const host = await newTab()
  const sockets: string[] = []
  host.on('websocket', socket => sockets.push(socket.url()))
  await host.reload() // The listener must see the page from its start.
  const guest = await newDevice()
  for (const page of [host, guest]) await expectFullMesh(page, 4)
  expect(sockets).toEqual([])

  await inviteDevice(host)
  await expect(host.getByRole('img', { name: 'QR code' })).toBeVisible()
  await guest.goto(await host.getByLabel('Invitation link').inputValue())
  await expectFullMesh(guest, 5)
  await expect(host.getByText('1 peer has joined from another device.')).toBeVisible()

  await host.getByRole('button', { name: 'Make the swarm private' }).click()
  await expectPeers(host, 4)
  await expectFullMesh(guest, 1)
})

test('a phone’s coins vanish when its partition from three tabs heals @full', async ({ newTab, browser }) => {
  test.slow()
  const laptop = await newTab()
  const device = await browser.newContext(phoneOptions)
  await makeCoinsVanish(laptop, await device.newPage())
  await expect(laptop.locator('.hero .window > b')).toHaveText(['This tab', 'Tab 2', 'Tab 3', 'Phone'])
  await device.close()
})
