// A visitor stores a value in the home page's DHT, closes a peer that holds it, and still finds it from another tab.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import { cardOf, expectFullMesh, openWidget, widgetOn } from './swarm.ts'
import { test } from './visitor.ts'

const distancesOn = (page: Page) => widgetOn(page).getByRole('table', { name: /^Distance to/ })

test('put a value in one tab, close a holder, and get the value in another tab', async ({ newTab }) => {
  const first = await newTab()
  await openWidget(first, 'DHT lookup')
  await expectFullMesh(first, 4)
  const second = await newTab()
  await openWidget(second, 'DHT lookup')
  for (const page of [first, second]) await expect(distancesOn(page).getByRole('rowheader')).toHaveCount(5)

  await cardOf(first, 'You').getByRole('textbox', { name: 'Value' }).fill('Room 101')
  await cardOf(first, 'You').getByRole('button', { name: 'Put' }).click()
  const replicas = [/XOR distance/, /yes/, /yes/]
  const closestRows = distancesOn(second).locator('tr:nth-of-type(-n + 3)')
  await expect(closestRows).toHaveText(replicas)

  // IDs are random. If both holders are the tabs' own peers, which cannot be closed, one goes offline instead.
  const names = await distancesOn(second).getByRole('rowheader').allInnerTexts()
  const holder = names.slice(0, 2).find(name => !['Elk', 'Bee'].includes(name))
  if (holder === undefined) await cardOf(first, 'You').getByRole('button', { name: 'Go offline' }).click()
  else await first.getByRole('button', { name: `Close ${holder}` }).click()
  await expect(distancesOn(second).getByRole('rowheader')).toHaveCount(4)

  await cardOf(second, 'You').getByRole('textbox', { name: 'Key' }).press('Enter')
  await expect(cardOf(second, 'You')).toContainText('Found “Room 101”')
  await expect(widgetOn(second).getByRole('table', { name: /^Lookup path from/ })).toContainText('FIND_VALUE')
  await expect(closestRows).toHaveText(replicas)
})
