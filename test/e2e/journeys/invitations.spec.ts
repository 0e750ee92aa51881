// Inviting a device restarts nothing, and every element's link also works in `joinRoom` and `tabswarm peer`.

// @module-tag ci

import { expect, type Locator, type Page } from '@playwright/test'
import WebSocket from 'ws'
import { joinRoom } from '../../../src/services/join-room.ts'
import { PeerProcess } from '../../support/peer-process.ts'
import { fullUnless } from '../../support/tiers.ts'
import { enterName, participantsOn, runOn } from '../elements/lab-sections.ts'
import { startClass } from '../lesson/class-steps.ts'
import { openWindow } from '../open-window.ts'
import { openRoomsExample } from './rooms-example.ts'
import { cardOn, expectFullMesh, expectPeers, inviteDevice, openActivity, overviewOn, runExperiment } from './swarm.ts'
import { test, type Visit } from './visitor.ts'

function recordSockets(page: Page): string[] {
  const sockets: string[] = []
  page.on('websocket', socket => sockets.push(socket.url()))
  return sockets
}

async function inviteToSwarm(page: Page): Promise<string> {
  await inviteDevice(page)
  const link = await page.getByLabel('Invitation link').inputValue()
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
  return link
}

async function openLab(visit: Visit, lab: string): Promise<Page> {
  const page = await visit('Labs')
  await page.locator(`.card[data-lab="${lab}"]`).getByRole('link').click()
  return page
}

test('inviting a device keeps the peers and the values of the DHT', async ({ newTab, newDevice }) => {
  const host = await newTab()
  await openActivity(host, 'DHT lookup')
  await expectFullMesh(host, 4)
  await cardOn(host).getByRole('textbox', { name: 'Value' }).fill('Room 101')
  await host.keyboard.press('Enter')
  await expect(overviewOn(host).getByRole('img', { name: /stores “/ })).toHaveCount(2)
  // Every activity keeps its state in the rooms of the page's peers.
  await host.getByRole('button', { name: 'Network', exact: true }).click()
  const rooms = await host.locator('swarm-dht swarm-inspector').evaluateHandle(({ source }: any) => source.rooms)
  await host.getByRole('button', { name: 'Diagram', exact: true }).click()

  const guest = await newDevice()
  await guest.goto(await inviteToSwarm(host))
  await expectFullMesh(guest, 5)
  await expect(overviewOn(guest).getByRole('img')).toHaveCount(5)
  await cardOn(guest).getByRole('group', { name: 'Operation' }).getByRole('button', { name: 'Look up' }).click()
  await cardOn(guest).getByRole('textbox', { name: 'Key' }).press('Enter')
  await expect(cardOn(guest)).toContainText('Room 101')
  expect(await rooms.evaluate(all => all.map((room: any) => room.signal.aborted))).toEqual([false, false, false, false])
})

test('an invited device joins both chains without restarting them', async ({ newTab, newDevice }) => {
  test.slow()
  const balanceOn = (page: Page) => cardOn(page).getByText(/^\s*\d+ coins\s*$/)
  const afterSomeSlots = { timeout: 45_000 }
  const host = await newTab()
  await openActivity(host, 'Proof of work')
  await runExperiment(host, 'Mine a block')
  await expect(balanceOn(host)).toHaveText('50 coins')
  await openActivity(host, 'Proof of stake')
  await runExperiment(host, 'Pay 10 coins to Fox')
  await expect(cardOn(host)).toContainText('10 to Fox: finalized', afterSomeSlots)

  const guest = await newDevice()
  await guest.goto(await inviteToSwarm(host))
  await openActivity(guest, 'Proof of stake')
  await expect(balanceOn(guest)).toHaveText('200 coins', afterSomeSlots)
  await expect(balanceOn(host)).toHaveText('90 coins')

  for (const page of [host, guest]) await openActivity(page, 'Proof of work')
  await expect(overviewOn(guest).getByRole('button', { name: 'Block 1, Elk' })).toBeVisible()
  // The overview can hear of the block before the guest's own miner does, which would then mine a fork.
  await expect(overviewOn(guest).getByRole('img', { name: /, you, height 1$/ })).toBeVisible()
  await cardOn(guest).getByRole('button', { name: 'Mine a block' }).click()
  await expect(overviewOn(host).getByRole('img', { name: /height 2$/ })).toHaveCount(5)
  for (const page of [host, guest]) await expect(balanceOn(page)).toHaveText('50 coins')
})

test('a live lab keeps its run when it goes from tabs to devices @full', async ({ newTab, newDevice }) => {
  const shownRunOn = (page: Page) =>
    page.locator('swarm-lab').evaluateHandle((lab: any) => ({ lab, session: lab.session }))
  const [ann, bob] = [await openLab(newTab, 'raft'), await openLab(newTab, 'raft')]
  const sockets = [recordSockets(ann), recordSockets(bob)]
  await runOn(ann, 'Browser tabs')
  await enterName(ann, 'Ann')
  await runOn(bob, 'Browser tabs')
  await enterName(bob, 'Bob')
  await expect(participantsOn(ann).filter({ hasText: /(Ann|Bob).*n\d/s })).toHaveCount(2)
  await expect(ann.locator('swarm-diagram .owner').filter({ hasText: 'Bob' }).first()).toBeVisible()
  const before = await shownRunOn(ann)
  expect(sockets.flat()).toEqual([])

  await runOn(ann, 'Other devices')
  await expect(bob.getByRole('group', { name: 'Run on' }).getByRole('button', { pressed: true })).toHaveText(
    'Other devices',
  )
  const guest = await newDevice()
  await guest.goto(await ann.getByLabel('Invitation link').inputValue({ timeout: 15_000 }))
  await expect(
    participantsOn(guest)
      .locator('.member')
      .filter({ hasText: /(Ann|Bob).*n\d/s }),
  ).toHaveCount(2)
  expect(await before.evaluate(({ lab, session }) => lab.session === session)).toBe(true)
})

test('a person has one name and one color on every page, and another tab has its own', async ({ newDevice }) => {
  const colorOf = async (element: Locator) => /hue-\d/.exec((await element.getAttribute('class'))!)![0]
  const page = await newDevice()
  const name = (await cardOn(page).getAttribute('aria-label'))!
  const color = await colorOf(cardOn(page))
  const visit = (section: string) => page.getByRole('banner').getByRole('link', { name: section }).click()
  const ownEntryOn = (tab: Page) => tab.locator('swarm-editor button.person')

  await openRoomsExample(page)
  await expect(page.getByLabel('Your name')).toHaveValue(name)
  await page.goBack()
  await visit('Notes')
  await expect(ownEntryOn(page)).toContainText(`${name} (you)`)
  expect(await colorOf(ownEntryOn(page).locator('.face'))).toBe(color)
  await ownEntryOn(page).click()
  await page.getByLabel('Your name').fill('Ann')
  await page.getByLabel('Your name').press('Enter')

  const otherTab = await openWindow(page.context())
  await otherTab.goto(page.url())
  await expect(ownEntryOn(otherTab)).toContainText('Ann (you)') // An author is the same person in every tab.
  await otherTab.getByRole('banner').getByRole('link', { name: 'Labs' }).click()
  await otherTab.locator('.card[data-lab="ping"]').getByRole('link').click()
  await runOn(otherTab, 'Browser tabs')
  await expect(otherTab.getByLabel('Your name')).toHaveValue('Ann')
})

test('tabs keep their names from the home page in a lab, whichever of them opens it first', async ({ newTab }) => {
  const runPingIn = async (tab: Page) => {
    await tab.getByRole('banner').getByRole('link', { name: 'Labs' }).click()
    await tab.locator('.card[data-lab="ping"]').getByRole('link').click()
    await runOn(tab, 'Browser tabs')
  }
  const first = await newTab()
  await expectPeers(first, 4)
  const second = await newTab()
  await expect(second).toHaveTitle('Fox · Tabswarm')
  await runPingIn(second)
  await expect(participantsOn(second)).toHaveText([/This tab\s*Fox/])
  await runPingIn(first)
  await expect(participantsOn(first)).toHaveText([/This tab\s*Elk/, /Tab 2\s*Fox/])
})

const linkOf: Record<string, (visit: Visit) => Promise<string>> = {
  '<swarm-room>': async visit => {
    const page = await openRoomsExample(await visit())
    await page.getByLabel('Room', { exact: true }).fill('links & more')
    await page.getByRole('button', { name: 'Join', exact: true }).click()
    return await page.getByLabel('Invitation link').inputValue()
  },
  '<swarm-invite>': async visit => await inviteToSwarm(await visit()),
  '<swarm-editor>': async visit => {
    const page = await visit()
    await page.goto(`${page.url()}host/documents.html#room=links`)
    await page.locator('swarm-editor').getByRole('button', { name: 'Invite', exact: true }).click()
    return await page.getByLabel('Invitation link').inputValue()
  },
  '<swarm-lab>': async visit => {
    const page = await openLab(visit, 'ping')
    await runOn(page, 'Other devices')
    return await page.getByLabel('Invitation link').inputValue()
  },
  '<swarm-classroom>': async visit => await startClass(await visit('Classroom')),
}

for (const [element, createLink] of Object.entries(linkOf))
  test(
    `joinRoom and tabswarm peer accept the link of ${element}`,
    fullUnless(element === '<swarm-invite>'),
    async ({ newDevice }, testInfo) => {
      test.slow()
      const link = await createLink(newDevice)
      const room = await joinRoom({ link, storage: 'memory', openWebSocket: url => new WebSocket(url) })
      try {
        await expect.poll(() => room.peers.size).toBeGreaterThan(0)
      } finally {
        await room.leave()
      }
      const peer = new PeerProcess([link, '--data', testInfo.outputPath('peer')])
      try {
        await peer.waitFor(/ joined \(/)
      } finally {
        await peer.stop('SIGKILL')
      }
      expect(link.length, 'fits a QR code of version 9').toBeLessThanOrEqual(230)
    },
  )
