// Journeys through the home page's swarm that do not depend on any one widget.

import { expect } from '@playwright/test'
import { cardOf, expectFullMesh, widgetOn } from './swarm.ts'
import { test } from './visitor.ts'

test('a second tab joins by itself, and peers can be added, disconnected and closed', async ({ newTab }) => {
  const first = await newTab()
  await expectFullMesh(first, 4)
  await expect(widgetOn(first).locator('.graph')).toContainText(/WebRTC, \d+ ms/)

  const [second] = await Promise.all([
    first.context().waitForEvent('page'),
    first.getByRole('button', { name: 'Open another tab' }).click(),
  ])
  await expectFullMesh(second, 5)
  await expect(first.getByRole('img', { name: /^Bee, another tab/ })).toBeVisible()
  await expect(second.getByRole('img', { name: /^(Elk|Fox|Owl|Yak), Elk’s tab/ })).toHaveCount(4)
  await second.close()
  await expectFullMesh(first, 4)

  await cardOf(first, 'Fox').getByRole('button', { name: 'Go offline' }).click()
  await expect(widgetOn(first).locator('.graph .link')).toHaveCount(3)
  await expect(first.getByRole('img', { name: /^Fox, offline/ })).toBeVisible()
  await cardOf(first, 'Fox').getByRole('button', { name: 'Reconnect' }).click()
  await expectFullMesh(first, 4)

  await first.getByRole('button', { name: 'Close Owl' }).click()
  await expectFullMesh(first, 3)
  await first.getByRole('button', { name: 'Add a peer' }).click()
  await expectFullMesh(first, 4)

  await first.reload()
  await expectFullMesh(first, 4)
  await expect(widgetOn(first).locator('.graph .member .name')).toHaveText(['Elk', 'Fox', 'Yak', 'Lynx'])
})

test('the swarm stays private until the visitor invites a device @ci', async ({ newTab, newDevice }) => {
  const host = await newTab()
  const sockets: string[] = []
  host.on('websocket', socket => sockets.push(socket.url()))
  await host.reload() // The listener must see the page from its start.
  const guest = await newDevice()
  for (const page of [host, guest]) await expectFullMesh(page, 4)
  expect(sockets).toEqual([])

  await host.getByRole('button', { name: 'Invite a device' }).click()
  await expect(host.getByRole('img', { name: 'QR code' })).toBeVisible()
  await guest.goto(await host.getByLabel('Invitation link').inputValue())
  await expectFullMesh(guest, 5)
  await expect(host.getByText('1 peer has joined from another device.')).toBeVisible()

  await host.getByRole('button', { name: 'Make the swarm private' }).click()
  await expectFullMesh(host, 4)
  await expectFullMesh(guest, 1)
})
