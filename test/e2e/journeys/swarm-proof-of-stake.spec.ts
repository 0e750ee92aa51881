// A second tab joins the running chain, is paid, stakes the coins and is slashed.

// @module-tag ci

import { expect } from '@playwright/test'
import { cardOf, openWidget } from './swarm.ts'
import { test } from './visitor.ts'

const severalSlots = { timeout: 45_000 }

test('pay a peer in another tab, which stakes and is slashed for a double vote', async ({ newTab }) => {
  test.slow()
  const first = await newTab()
  const firstWidget = await openWidget(first, 'Proof of stake')
  await expect(firstWidget.locator('.balances tbody tr')).toHaveCount(4)
  const second = await newTab()
  const secondWidget = await openWidget(second, 'Proof of stake')
  for (const widget of [firstWidget, secondWidget]) await expect(widget.locator('.balances tbody tr')).toHaveCount(5)

  const [elk, bee] = [cardOf(first, 'You'), cardOf(second, 'You')]
  await expect(bee).toContainText('Have another peer pay this one first.')
  await bee.getByRole('button', { name: 'Stake', exact: true }).click()
  await expect(bee).toContainText('rejected: the balance was only 0 coins')
  await elk.getByLabel('Pay to').selectOption('Bee')
  await elk.getByLabel('Coins', { exact: true }).fill('80')
  await elk.getByRole('button', { name: 'Pay' }).click()
  await expect(bee.getByText('Balance: 80 coins')).toBeVisible(severalSlots)
  await expect(elk.getByText('80 to Bee: finalized')).toBeVisible(severalSlots)

  await bee.getByLabel('Coins to stake').fill('60')
  await bee.getByRole('button', { name: 'Stake', exact: true }).click()
  await expect(secondWidget.locator('.caption')).toContainText('Bee has staked coins', severalSlots)
  await expect(firstWidget.getByRole('row', { name: /^Bee 20 60 Slot/ })).toBeVisible(severalSlots)
  await bee.getByRole('button', { name: 'Sign two conflicting votes' }).click()
  await expect(firstWidget.locator('.caption')).toContainText('Bee was slashed', severalSlots)
  await expect(firstWidget.getByRole('row', { name: /^Bee 20 [1-5]?\d slashed/ })).toBeVisible()
})
