// A visitor spreads messages between two tabs of the home page, by rumor mongering and over gossipsub.

// @module-tag ci

import { expect } from '@playwright/test'
import { cardOf, expectFullMesh, widgetOn } from './swarm.ts'
import { test } from './visitor.ts'

test('spread a message to another tab, catch up after being offline, and switch to gossipsub', async ({ newTab }) => {
  const first = await newTab()
  await expectFullMesh(first, 4)
  const second = await newTab()
  await expectFullMesh(second, 5)

  // With a fanout of four, every peer pushes to all the others. The setting reaches the other tab too.
  await widgetOn(second).getByRole('slider', { name: 'Fanout' }).fill('4')
  await expect(widgetOn(first).getByRole('slider', { name: 'Fanout' })).toHaveValue('4')
  await cardOf(first, 'Owl').getByRole('button', { name: 'Go offline' }).click()
  await cardOf(first, 'You').getByRole('button', { name: 'Spread' }).click()
  await expect(cardOf(second, 'You')).toContainText(/Hello from Elk! .*duplicate/)
  await expect(cardOf(first, 'Owl')).toContainText('No messages yet')

  await cardOf(first, 'Owl').getByRole('button', { name: 'Reconnect' }).click()
  await expect(cardOf(first, 'Owl')).toContainText(/Hello from Elk! from \w+, by anti-entropy/)

  await expectFullMesh(second, 5)
  await widgetOn(first).getByRole('radio', { name: 'libp2p gossipsub' }).check()
  await expect(widgetOn(second).locator('.link.strong')).toHaveCount(10)
  await cardOf(second, 'You').getByRole('textbox', { name: 'Message' }).fill('<b>Over the mesh</b>')
  await cardOf(second, 'You').getByRole('textbox', { name: 'Message' }).press('Enter')
  await expect(cardOf(first, 'Fox')).toContainText('<b>Over the mesh</b>')
})
