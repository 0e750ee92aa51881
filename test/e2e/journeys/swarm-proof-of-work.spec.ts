// A visitor follows the proof-of-work experiments with a second tab open, and then leaves that path.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import {
  activityOn,
  captionOn,
  cardOn,
  expectExperiment,
  expectPeers,
  expectToFit,
  nextButtonOn,
  openActivity,
  openMenu,
  overviewOn,
  runExperiment,
  setOnline,
} from './swarm.ts'
import { test, type Visit } from './visitor.ts'

const drawn = (tab: Page, name: string | RegExp) => overviewOn(tab).getByRole('img', { name })
const block = (tab: Page, name: string | RegExp) => overviewOn(tab).getByRole('button', { name })
const mine = (tab: Page) => cardOn(tab).getByRole('button', { name: 'Mine a block' }).click()

async function openChain(newTab: Visit, peerCount: number): Promise<Page> {
  const tab = await newTab()
  await openActivity(tab, 'Proof of work')
  await expect(overviewOn(tab).locator('.member')).toHaveCount(peerCount, { timeout: 30_000 })
  return tab
}

test('the suggested experiments fork the chain, and a reorganization unconfirms a payment', async ({ newTab }) => {
  const first = await openChain(newTab, 4)
  await runExperiment(first, 'Mine a block')
  await expect(cardOn(first)).toContainText(/50 coins.*Hash\s*000[\da-f]{61}\s*✓\s*Target\s*000f/s)
  await expect(overviewOn(first).locator('.delivery')).toHaveCount(3)
  const second = await openChain(newTab, 4)
  const tabs = [first, second]
  await expect(drawn(first, 'Fox, Tab 2, height 1')).toBeVisible()

  const labels = await nextButtonOn(first).evaluateHandle(button => {
    const seen = new Set<string>()
    new MutationObserver(() => seen.add(button.textContent)).observe(button, { subtree: true, characterData: true })
    return seen
  })
  await runExperiment(first, 'Pay 10 coins to Yak')
  await expect(block(second, 'Block 2, Owl, Elk → Yak 10')).toBeVisible()
  await runExperiment(first, 'Partition the network')
  expect(await labels.evaluate(seen => [...seen])).not.toContain('Mine a block to confirm')
  await expect(captionOn(first)).toContainText('Elk and Owl cannot reach Fox and Yak')

  await runExperiment(first, 'Mine on both sides')
  for (const tab of tabs) {
    await expect(captionOn(tab)).toContainText('which lacks their payment')
    await expect(block(tab, /^Block 3,/)).toHaveCount(2)
    await expect(drawn(tab, /^Yak: 50 coins/)).toBeVisible()
    await expectToFit(tab)
  }

  await runExperiment(first, 'Heal the partition')
  for (const tab of tabs) {
    await expect(drawn(tab, /height 4$/)).toHaveCount(4)
    await expect(captionOn(tab)).toContainText(
      /Yak’s 40 coins vanished.*1 block was abandoned by Fox and Yak.* A payment is unconfirmed again/,
    )
    await expect(block(tab, 'Block 3, Yak, Yak → Elk 10, abandoned')).toBeVisible()
    await expect(drawn(tab, /^Yak: 10 coins, 40 lost/)).toBeVisible()
    await expectToFit(tab)
  }

  await block(second, /^Block 2,/).press('Enter')
  const copy = activityOn(second).locator('swarm-mining')
  await expect(copy.locator('.validity')).toHaveText(['Valid', 'Valid', 'Valid'])
  await copy.getByLabel('Reward and payments').first().fill('Fox +1000')
  await expect(copy.locator('.validity').nth(1)).toContainText('Invalid: the previous block’s hash has changed.')
  await second.keyboard.press('Escape')
  await expect(block(second, 'Block 2, Owl, Elk → Yak 10')).toBeFocused()

  await runExperiment(second, 'Mine a block to confirm')
  for (const tab of tabs) {
    await expect(captionOn(tab)).toContainText('The payment is confirmed again')
    await expect(drawn(tab, /^Yak: 0 coins/)).toBeVisible()
  }
  await expectExperiment(first, 'Partition it again')
})

test('the chain outlasts a reload, an offline miner and the tab that started it @full', async ({ newTab }) => {
  const first = await openChain(newTab, 4)
  const second = await openChain(newTab, 4)
  await expect(drawn(first, 'Fox, Tab 2, height 0')).toBeVisible()
  await mine(second)
  await cardOn(second).getByLabel('Pay to').selectOption('Owl')
  await cardOn(second).getByRole('button', { name: 'Pay' }).click()
  await expect(cardOn(second)).toContainText('10 to Owl: pending')
  await runExperiment(first, 'Mine a block to confirm')
  await expect(cardOn(second)).toContainText('10 to Owl: 1 confirmation')
  await second.reload()
  await expect(cardOn(second)).toContainText('40 coins', { timeout: 30_000 })

  await setOnline(second, 'Fox', false)
  await mine(second)
  await expect(cardOn(second)).toContainText('90 coins')
  await runExperiment(second, 'Reconnect Fox')
  await expect(drawn(first, /height 3$/)).toHaveCount(4, { timeout: 30_000 })

  await first.close()
  const third = await newTab()
  await openActivity(third, 'Proof of work')
  await expect(block(third, 'Block 3, Fox')).toBeVisible({ timeout: 30_000 })
  await expect(cardOn(second)).toContainText('90 coins')

  await (await openMenu(third)).getByRole('button', { name: 'Restart the chain' }).click()
  await expect(captionOn(second)).toContainText('Nobody has any coins yet', { timeout: 30_000 })
})

test('a chain that was started offline yields to the older one, and says so', async ({ newTab }) => {
  const first = await newTab()
  await expectPeers(first, 4)
  const second = await newTab()
  await expectPeers(second, 4)
  await expect(cardOn(second)).toHaveAccessibleName('Fox')
  await setOnline(second, 'Fox', false)
  await openActivity(first, 'Proof of work')
  await expect(drawn(first, /height 0$/)).toHaveCount(3, { timeout: 30_000 })
  await mine(first)
  await expect(cardOn(first)).toContainText('50 coins')
  await openActivity(second, 'Proof of work')
  for (const coins of [50, 100]) {
    await mine(second)
    await expect(cardOn(second)).toContainText(`${coins} coins`)
  }

  await runExperiment(second, 'Reconnect Fox')
  await expect(captionOn(second)).toContainText('gave it up and joined the older one', { timeout: 30_000 })
  for (const tab of [first, second]) await expect(drawn(tab, /height 1$/)).toHaveCount(4)
  await expect(drawn(second, 'Fox: 0 coins')).toBeVisible()
  await expect(captionOn(first)).toContainText('You mined block 1')
})
