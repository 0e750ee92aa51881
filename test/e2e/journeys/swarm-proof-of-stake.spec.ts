// A second tab becomes a validator, receives a payment and is slashed.

import { expect } from '@playwright/test'
import { cardOf, openWidget } from './swarm.ts'
import { test } from './visitor.ts'

test('pay a validator in another tab, and see it slashed for a double vote', async ({ newTab }) => {
  const first = await newTab()
  const firstWidget = await openWidget(first, 'Proof of stake')
  await expect(firstWidget.locator('.balances tbody tr')).toHaveCount(4)
  const second = await newTab()
  const secondWidget = await openWidget(second, 'Proof of stake')
  for (const widget of [firstWidget, secondWidget]) await expect(widget.locator('.balances tbody tr')).toHaveCount(5)

  const [elk, bee] = [cardOf(first, 'You'), cardOf(second, 'You')]
  await elk.getByLabel('Pay to').selectOption('Bee')
  await elk.getByRole('button', { name: 'Pay' }).click()
  await expect(bee.getByText('Balance: 110 coins')).toBeVisible()
  await bee.getByRole('button', { name: 'Sign two conflicting votes' }).click()
  await expect(firstWidget.locator('.caption')).toContainText('Bee was slashed')
  await expect(firstWidget.getByRole('row', { name: 'Bee 110 40 slashed' })).toBeVisible()
  await expect(elk.getByText('10 to Bee: finalized')).toBeVisible()
})
