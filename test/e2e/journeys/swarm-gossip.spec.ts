// A visitor follows the gossip activity's experiments with a second tab open, and then leaves that path.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import {
  activityOn,
  captionOn,
  cardOn,
  expectExperiment,
  expectPeers,
  expectToFit,
  openMenu,
  overviewOn,
  runExperiment,
  selectPeer,
  setOnline,
} from './swarm.ts'
import { test } from './visitor.ts'

const placesOn = (page: Page) =>
  overviewOn(page)
    .locator('.member')
    .evaluateAll(discs => discs.map(disc => [disc.querySelector('title')?.textContent, disc.getAttribute('transform')]))

test('the suggested experiments show a missed rumor, its repair, and gossipsub', async ({ newTab }) => {
  const first = await newTab()
  await expect(cardOn(first), 'one rumor spreads by itself').toContainText('“The exam is on Friday”')
  await expectPeers(first, 4)
  const places = await placesOn(first)
  const second = await newTab()
  await expect(cardOn(second), 'Fox brings its rumors along').toContainText(/“The exam is on Friday”\s*Heard from/)
  await expect(overviewOn(first).getByRole('img', { name: /^Fox, Tab 2/ })).toBeVisible()

  await runExperiment(first, 'Take Owl offline')
  await expect(captionOn(first)).toContainText('Owl is offline')
  await runExperiment(first, 'Spread another rumor')
  await expect(cardOn(second)).toContainText('“Free pizza at noon”')
  // The fault strip takes some of the picture's height, which moves the peers up but not sideways.
  const columnsOf = (all: typeof places) => all.map(([name, transform]) => [name, transform?.split(' ')[0]])
  for (const tab of [first, second]) {
    await expect(captionOn(tab)).toContainText('Owl is offline and missed the rumor')
    await expect(tab.getByRole('group', { name: 'Injected faults' })).toContainText('Observer’s view')
    expect(columnsOf(await placesOn(tab))).toEqual(columnsOf(places))
  }
  await expectToFit(first)

  await runExperiment(first, 'Reconnect Owl')
  for (const tab of [first, second]) {
    await expect(captionOn(tab)).toContainText(/Owl missed the pushes, and got the rumor from .* by anti-entropy/)
    await expect.poll(() => placesOn(tab)).toEqual(places)
  }
  await expectToFit(second)

  await runExperiment(first, 'Try gossipsub')
  await expect(cardOn(first)).toContainText('“The lab has moved”')
  await expect(overviewOn(second).locator('.link.mesh')).not.toHaveCount(0)
  await expectExperiment(second, 'Back to rumor mongering')

  await activityOn(second).getByRole('button', { name: 'Text', exact: true }).click()
  const text = activityOn(second).getByRole('region', { name: 'Text' })
  await expect(text.getByRole('listitem').first()).toContainText('Hop 1: Elk sends it to')
})

test('settings reach another tab, and a rumor that was started offline spreads after reconnecting', async ({
  newTab,
}) => {
  const first = await newTab()
  await expect(cardOn(first)).toContainText('Started here')
  const second = await newTab()
  await expect(cardOn(second)).toContainText('Heard from')
  for (const fanout of ['3', '4']) {
    await activityOn(second).getByRole('button', { name: 'Increase Fanout' }).click()
    await expect(activityOn(first).getByRole('status', { name: 'Fanout' })).toHaveText(fanout)
  }

  await setOnline(second, 'Fox', false)
  await cardOn(second).getByRole('textbox', { name: 'Rumor' }).fill('<b>Written offline</b>')
  await second.keyboard.press('Enter')
  await expect(captionOn(second)).toContainText('Fox is offline, so the rumor cannot spread yet')
  await runExperiment(second, 'Reconnect Fox')
  await expect(await selectPeer(first, 'Owl')).toContainText('<b>Written offline</b>')

  // With a mesh degree of four, every peer is linked to all the others.
  await expectPeers(second, 4)
  await (await openMenu(first)).getByRole('radio', { name: 'libp2p gossipsub' }).check()
  await expect(overviewOn(second).locator('.link.mesh')).toHaveCount(6)
  await cardOn(second).getByRole('button', { name: 'Spread' }).click()
  await expect(captionOn(first)).toContainText('After one hop, all 4 peers know. Gossipsub')
})
