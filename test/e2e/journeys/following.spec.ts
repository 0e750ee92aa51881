// A visitor opens two tabs from the home page, and takes them to another demo, into a live lab and back.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import { participantsOn } from '../elements/lab-sections.ts'
import { test } from './visitor.ts'

const demoOn = (page: Page) => page.getByRole('tablist', { name: 'Live demos' }).getByRole('tab', { selected: true })

test('tabs follow their opener into a live lab and back, and outlive it', async ({ newTab, context }) => {
  const first = await newTab()
  const openTab = async () => {
    await first.bringToFront()
    const opening = context.waitForEvent('page')
    await first.locator('.hero > swarm-invite').getByRole('button', { name: 'Open a tab' }).click()
    const tab = await opening
    await expect(tab.getByRole('button', { name: 'Following' })).toBeVisible()
    return tab
  }
  const second = await openTab()
  const third = await openTab()

  await first.bringToFront()
  await first.getByRole('tab', { name: 'DHT lookup' }).click()
  for (const tab of [second, third]) await expect(demoOn(tab)).toHaveText('DHT lookup')

  const fox = first.locator('.hero > swarm-invite').getByText('Fox', { exact: true })
  const foxColor = String(await fox.getAttribute('class'))
  await first.getByRole('button', { name: 'Run the lab on 3 tabs' }).click()
  const windows = [/This tab\s*Elk\s*n\d/, /Tab 2\s*Fox\s*n\d/, /Tab 3\s*Owl\s*n\d/]
  await expect(participantsOn(first)).toHaveText(windows, { timeout: 30_000 })
  await expect(participantsOn(first).getByText('Fox')).toHaveClass(foxColor)
  await expect(third).toHaveURL(/protocol=kademlia/)
  await first.getByRole('listitem').filter({ hasText: 'Next lab' }).getByRole('link').click()
  await expect(third).toHaveURL(/protocol=(?!kademlia)/, { timeout: 30_000 })

  await first.evaluate(() => void setTimeout(() => history.go(-2))) // Navigating at once could destroy the caller.
  for (const tab of [second, third]) await expect(demoOn(tab)).toHaveText('DHT lookup')
  expect(await third.evaluate(() => history.length)).toBe(1)

  await second.bringToFront()
  await second.getByRole('tab', { name: 'Gossip' }).click()
  await first.bringToFront()
  await expect(second.getByRole('button', { name: 'Follow again' })).toBeVisible()
  await first.getByRole('tab', { name: 'Byzantine vote' }).click()
  await expect(demoOn(third)).toHaveText('Byzantine vote')
  await expect(demoOn(second)).toHaveText('Gossip')
  await second.getByRole('button', { name: 'Follow again' }).click()
  await expect(demoOn(second)).toHaveText('Byzantine vote')

  await first.close()
  await expect(second.getByRole('button', { name: 'Run the lab on 2 tabs' })).toBeVisible()
  await second.getByRole('tab', { name: 'Gossip' }).click()
  await expect(demoOn(third)).toHaveText('Gossip')
  await third.evaluate(() => void setTimeout(() => close()))
  await expect(second.getByRole('button', { name: /Run the lab on/ })).toHaveCount(0)
})
