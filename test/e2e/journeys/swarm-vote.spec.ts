// These journeys hold Byzantine votes on the home page, with as many traitors as PBFT tolerates and with one more.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import { cardOf, expectFullMesh, openWidget, widgetOn } from './swarm.ts'
import { test } from './visitor.ts'

/** A slow machine goes through several view changes, since all of a tab's replicas share a thread. */
const patiently = { timeout: 150_000 }
test.describe.configure({ timeout: 300_000 })

const vote = (page: Page, option: string) => widgetOn(page).getByRole('button', { name: option }).click()
const makeTraitor = (page: Page, name: string) => cardOf(page, name).getByRole('checkbox', { name: 'Traitor' }).check()

test('vote with one click, then break safety with two traitors of four', async ({ newTab }) => {
  const page = await newTab()
  const widget = await openWidget(page, 'Byzantine vote')
  await vote(page, 'Tabs')
  for (const name of ['You', 'Owl'])
    await expect(cardOf(page, name)).toContainText('Result: Tabs 3, Spaces 1', patiently)
  await expect(widget.getByRole('row', { name: 'Elk: Tabs' }).first()).toBeVisible()
  await expect(widget.locator('.graph .message').first()).toBeAttached()

  for (const name of ['Fox', 'Owl']) await makeTraitor(page, name)
  await vote(page, 'Tabs')
  await expect(widget).toContainText('Safety is violated.', patiently)
  await expect(widget.getByRole('table')).toContainText('Equivocation')
})

test('agree across two tabs although one of them is a traitor', async ({ newTab }) => {
  const first = await newTab()
  await openWidget(first, 'Byzantine vote')
  await expectFullMesh(first, 4)
  const second = await newTab()
  await openWidget(second, 'Byzantine vote')
  await expectFullMesh(second, 5)
  await makeTraitor(second, 'You')
  await expect(widgetOn(first).getByRole('img', { name: /Bee.*traitor/ })).toBeVisible()
  await vote(first, 'Tabs')
  await expect(widgetOn(second)).toContainText('Traitors: Bee', patiently)
  await expect(second.getByRole('tab', { name: 'Elk started a vote' })).toBeVisible()
  await expect(second).toHaveTitle(/^Elk started a vote/)
  await vote(second, 'Tabs')
  await expect(widgetOn(first)).toContainText('The result holds.', patiently)
  const checkCode = await widgetOn(first).getByText('Check code:').innerText()
  await expect(widgetOn(second)).toContainText(checkCode, patiently)
  await expect(second).not.toHaveTitle(/started a vote/)
  await second.close()
  await expect(widgetOn(first).locator('.caption')).toContainText(/Bee has since left.*n = 4/, patiently)
})
