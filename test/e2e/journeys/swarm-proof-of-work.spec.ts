// A visitor mines, pays a peer in a second tab, forks the chain with a partition and heals it.

// @module-tag ci

import { expect } from '@playwright/test'
import { cardOf, openWidget } from './swarm.ts'
import { test } from './visitor.ts'

test('mine, pay another tab, fork the chain and reorganize it', async ({ newTab }) => {
  const first = await newTab()
  const firstWidget = await openWidget(first, 'Proof of work')
  const elk = cardOf(first, 'You')
  await expect(firstWidget.locator('.balances tbody tr')).toHaveCount(4)
  await elk.getByRole('button', { name: 'Mine a block' }).click()
  await expect(elk).toContainText(/Hash\s*000[\da-f]{61}\s*Target\s*000f/)

  const second = await newTab()
  const secondWidget = await openWidget(second, 'Proof of work')
  const bee = cardOf(second, 'You')
  await expect(secondWidget.getByRole('row', { name: /^Elk 50 1 / })).toBeVisible()
  await elk.getByLabel('Pay to').selectOption('Bee')
  await elk.getByRole('button', { name: 'Pay' }).click()
  await expect(elk.getByText('10 to Bee: pending')).toBeVisible()
  await expect(secondWidget.locator('.caption')).toContainText('1 payment is pending')
  await elk.getByRole('button', { name: 'Mine a block' }).click()
  await expect(bee.getByText('Balance: 10 coins')).toBeVisible()
  await expect(firstWidget.locator('.graph .message')).toHaveCount(4)

  // Elk splits the network and Bee joined last, so they end up on different sides.
  await firstWidget.getByRole('button', { name: 'Partition the network' }).click()
  await expect(secondWidget.getByRole('button', { name: 'Heal the network' })).toBeVisible()
  await bee.getByRole('button', { name: 'Mine a block' }).click()
  await expect(bee.getByText('Balance: 60 coins')).toBeVisible()
  await elk.getByRole('button', { name: 'Mine a block' }).click({ clickCount: 2 })
  await expect(secondWidget.getByRole('img', { name: /^Block 3,/ })).toHaveCount(2)

  await secondWidget.getByRole('button', { name: 'Heal the network' }).click()
  await expect(firstWidget.locator('.caption')).toContainText(/1 block was abandoned by .*Bee/)
  await expect(bee.getByText('Balance: 10 coins')).toBeVisible()
})
