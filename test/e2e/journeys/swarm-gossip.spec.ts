// A visitor follows the gossip activity's experiments with a second tab open, and then leaves that path.

// @module-tag ci

import { expect } from '@playwright/test'
import {
  activityOn,
  captionOn,
  cardOn,
  expectPeers,
  expectToFit,
  nextButtonOn,
  openMenu,
  overviewOn,
  runExperiment,
  selectPeer,
  setOnline,
} from './swarm.ts'
import { test } from './visitor.ts'

test('the suggested experiments show a missed rumor, its repair, and gossipsub', async ({ newTab }) => {
  const first = await newTab()
  await expect(cardOn(first), 'one rumor spreads by itself').toContainText('“The exam is on Friday”')
  const second = await newTab()
  await expect(cardOn(second)).toContainText(/“The exam is on Friday”\s*Heard from .*, by anti-entropy/)
  await expect(overviewOn(first).getByRole('img', { name: 'Bee, another tab, caught up' })).toBeVisible()

  await runExperiment(first, 'Take Fox offline')
  await expect(captionOn(first)).toContainText('Fox is offline')
  await runExperiment(first, 'Spread another rumor')
  await expect(cardOn(second)).toContainText('“Free pizza at noon”')
  for (const tab of [first, second]) await expect(captionOn(tab)).toContainText('Fox is offline and missed the rumor')
  await expectToFit(first)

  await runExperiment(first, 'Reconnect Fox')
  for (const tab of [first, second])
    await expect(captionOn(tab)).toContainText(/Fox missed the pushes, and got the rumor from .* by anti-entropy/)
  await expectToFit(second)

  await runExperiment(first, 'Try gossipsub')
  await expect(cardOn(first)).toContainText('“The lab has moved”')
  await expect(overviewOn(second).locator('.link.mesh')).not.toHaveCount(0)
  await expect(nextButtonOn(second)).toHaveText('Back to rumor mongering')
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

  await setOnline(second, 'You', false)
  await cardOn(second).getByRole('textbox', { name: 'Rumor' }).fill('<b>Written offline</b>')
  await second.keyboard.press('Enter')
  await expect(captionOn(second)).toContainText('Bee is offline, so the rumor cannot spread yet')
  await runExperiment(second, 'Go back online')
  await expect(await selectPeer(first, 'Fox')).toContainText('<b>Written offline</b>')

  // With a mesh degree of four, every peer is linked to all the others.
  await expectPeers(second, 5)
  await (await openMenu(first)).getByRole('radio', { name: 'libp2p gossipsub' }).check()
  await expect(overviewOn(second).locator('.link.mesh')).toHaveCount(10)
  await cardOn(second).getByRole('button', { name: 'Spread' }).click()
  await expect(captionOn(first)).toContainText('After one hop, all 5 peers know. Gossipsub')
})
