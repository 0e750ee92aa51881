// A visitor follows the DHT activity's experiments with a second tab open, and then leaves that path.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import {
  activityOn,
  captionOn,
  cardOn,
  expectExperiment,
  expectToFit,
  nextButtonOn,
  openActivity,
  overviewOn,
  runExperiment,
  selectPeer,
} from './swarm.ts'
import { test, type Visit } from './visitor.ts'

const holdersOn = (page: Page) => overviewOn(page).getByRole('img', { name: /stores “/ })

async function openTwoTabs(newTab: Visit): Promise<[Page, Page]> {
  const first = await newTab()
  await openActivity(first, 'DHT lookup')
  await expect(overviewOn(first).getByRole('img')).toHaveCount(4)
  const second = await newTab()
  await openActivity(second, 'DHT lookup')
  await expect(overviewOn(first).getByRole('img', { name: /^Fox, Tab 2/ })).toBeVisible()
  await expect(overviewOn(second).getByRole('img')).toHaveCount(4)
  return [first, second]
}

test('the suggested experiments find a value in two hops, and again without one of its replicas', async ({
  newTab,
}) => {
  const tabs = await openTwoTabs(newTab)
  const [first, second] = tabs
  await expectToFit(first)

  await runExperiment(first, /store a value/i)
  for (const tab of tabs) await expect(holdersOn(tab)).toHaveCount(2, { timeout: 30_000 })

  await runExperiment(first, 'Look it up')
  await expect(cardOn(first)).toContainText(/Friday 10:00\s*From .*, in 2 hops/)
  for (const tab of tabs) {
    await expect(captionOn(tab)).toContainText(/in 2 hops, because \w+ knew only .*XOR distance: \d+\s→\s\d+\s→\s\d+/)
    await expect(overviewOn(tab).locator('.routing')).toContainText('knows only')
    await expect(holdersOn(tab).first()).toHaveAccessibleName(/via \w+$/)
    await expect(overviewOn(tab).locator('.step')).toContainText([/refers the lookup/, /returns “Friday 10:00”/])
    await expectToFit(tab)
  }

  await runExperiment(first, /^Take .* offline/)
  for (const tab of tabs) await expect(overviewOn(tab)).toContainText('got a copy from')
  await runExperiment(first, 'Look it up again')
  for (const tab of tabs) await expect(captionOn(tab)).toContainText(/Even without .*, the lookup found/)
  await expect(cardOn(first)).toContainText('Friday 10:00')
  await expectToFit(second)

  await runExperiment(first, /^Reconnect/)
  // A peer that reconnects slowly may hand the value to the first peers that it meets, so there can be several old copies.
  const restored = /back online.*belongs on \S+ and \S+ again.*(keeps an old copy|keep old copies)/
  for (const tab of tabs) {
    await expect(captionOn(tab)).toContainText(restored, { timeout: 30_000 })
    await expectExperiment(tab, /^(Store another value|Add a peer and store a value)$/)
  }
  await expectToFit(first)
})

test('a value that a visitor stores outlives a closed peer, and its holders see the lookup', async ({ newTab }) => {
  const [first, second] = await openTwoTabs(newTab)
  await cardOn(second).getByRole('textbox', { name: 'Key' }).fill('<b>room</b>')
  await cardOn(second).getByRole('textbox', { name: 'Value' }).fill('Room 101')
  await second.keyboard.press('Enter')
  await expect(nextButtonOn(first)).toHaveText(/^Look it up/)
  await expect(holdersOn(first)).toHaveCount(2)

  // IDs are random. If both holders are the tabs' own peers, which cannot be closed, one goes offline instead.
  const namesOfHolders = () =>
    holdersOn(first).evaluateAll(discs => discs.map(disc => disc.getAttribute('aria-label')!.split(',')[0]!))
  const holder = (await namesOfHolders()).find(name => !['Elk', 'Fox'].includes(name))
  await selectPeer(first, holder ?? 'Elk')
  await activityOn(first)
    .getByRole('button', { name: holder ? `Close ${holder}` : 'Go offline' })
    .click()
  await expect(overviewOn(second)).toContainText('got a copy from')

  await cardOn(second).getByRole('group', { name: 'Operation' }).getByRole('button', { name: 'Look up' }).click()
  await cardOn(second).getByRole('textbox', { name: 'Key' }).press('Enter')
  await expect(cardOn(second)).toContainText('Room 101')
  await expect(captionOn(first)).toContainText(/Even without .*, the lookup found “<b>room<\/b>”/)

  const card = await selectPeer(first, (await namesOfHolders()).find(name => name !== 'Fox')!)
  await expect(card).toContainText('Fox asked this peer for “<b>room</b>”, and got the value.')
  await card.getByRole('button', { name: 'K-buckets and stored keys' }).click()
  await expect(activityOn(first).getByRole('table', { name: 'Stored keys' })).toContainText('Room 101')
  await expect(activityOn(first).getByRole('table', { name: 'K-buckets' })).toContainText(/[01]+…/)
})
