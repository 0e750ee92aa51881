// Journeys through the home page's swarm that do not depend on any one activity.

import { expect } from '@playwright/test'
import {
  activityOn,
  captionOn,
  expectFullMesh,
  expectPeers,
  inviteDevice,
  openActivity,
  selectPeer,
  setOnline,
} from './swarm.ts'
import { test } from './visitor.ts'

test('a second tab joins by itself, and peers can be added, disconnected and closed', async ({ newTab }) => {
  const first = await newTab()
  await expectFullMesh(first, 4)
  await expect(activityOn(first).getByText('all in this tab')).toBeVisible()
  await first.getByRole('button', { name: '4 peers over WebRTC' }).click()
  await expect(first.locator('swarm-inspector')).toContainText(/direct, <?\d+ ms/)
  await first.getByRole('button', { name: 'Diagram' }).click()

  const [second] = await Promise.all([
    first.context().waitForEvent('page'),
    first.getByRole('button', { name: 'Open a tab' }).click(),
  ])
  await expectFullMesh(second, 5)
  await expect(first.getByRole('img', { name: /^Bee, another tab/ })).toBeVisible()
  await expect(second.getByRole('img', { name: /^(Elk|Fox|Owl|Yak), Elk’s tab/ })).toHaveCount(4)
  await second.close()
  await expectFullMesh(first, 4)

  await setOnline(first, 'Fox', false)
  await expectPeers(first, 3)
  await expect(first.getByRole('img', { name: /^Fox, offline/ })).toBeVisible()
  await setOnline(first, 'Fox', true)
  await expectFullMesh(first, 4)

  await selectPeer(first, 'Owl')
  await first.getByRole('button', { name: 'Close Owl' }).click()
  await expectFullMesh(first, 3)
  await first.getByRole('button', { name: 'Add a peer' }).click()
  await expectFullMesh(first, 4)

  await first.reload()
  await expectFullMesh(first, 4)
  await expect(activityOn(first).locator('.chips button')).toHaveText(['You', 'Fox', 'Yak', 'Lynx', '+'])
})

test('a tab that replaces a closed one keeps its name, and learns when the first tab leaves @ci', async ({
  newTab,
}) => {
  const first = await newTab()
  await expectPeers(first, 4)
  const closed = await newTab()
  await expect(closed).toHaveTitle('Bee · Tabswarm')
  await expect(first).toHaveTitle('Elk · Tabswarm')
  await closed.close()
  await expect(first).toHaveTitle('Tabswarm')

  const second = await newTab()
  await expectFullMesh(second, 5)
  await expect(second).toHaveTitle('Bee · Tabswarm')
  await first.getByRole('banner').getByRole('link', { name: 'Labs' }).click()
  await expect(captionOn(second)).toContainText('Elk’s page has left the swarm')
  await activityOn(second).getByRole('button', { name: 'Spread', exact: true }).click()
  await expect(captionOn(second)).not.toContainText('has left', { timeout: 5000 })
  await openActivity(second, 'Shared document')
  await expect(captionOn(second)).toHaveText(/\w/)
  expect(await captionOn(second).textContent()).not.toContain('has left')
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
