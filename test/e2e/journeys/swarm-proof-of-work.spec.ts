// A visitor follows the proof-of-work experiments with a second tab open, and then leaves that path.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import {
  captionOn,
  cardOn,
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
  const second = await openChain(newTab, 5)
  const tabs = [first, second]
  await expect(drawn(first, 'Bee, another tab, height 1')).toBeVisible()

  const labels = await nextButtonOn(first).evaluateHandle(button => {
    const seen = new Set<string>()
    new MutationObserver(() => seen.add(button.textContent)).observe(button, { subtree: true, characterData: true })
    return seen
  })
  await runExperiment(first, 'Pay 10 coins to Owl')
  await expect(drawn(second, 'Block 2, Fox, Elk → Owl 10')).toBeVisible()
  await runExperiment(first, 'Partition the network')
  expect(await labels.evaluate(seen => [...seen])).not.toContain('Mine a block to confirm')
  await expect(captionOn(first)).toContainText('Elk and Fox cannot reach Owl, Yak, and Bee')

  await runExperiment(first, 'Mine on both sides')
  for (const tab of tabs) {
    await expect(captionOn(tab)).toContainText('which lacks their payment')
    await expect(drawn(tab, /^Block 3,/)).toHaveCount(2)
    await expect(drawn(tab, /^Yak: 10 coins/)).toBeVisible()
    await expectToFit(tab)
  }

  await runExperiment(first, 'Heal the partition')
  for (const tab of tabs) {
    await expect(drawn(tab, /height 4$/)).toHaveCount(5)
    await expect(captionOn(tab)).toContainText(/1 block was abandoned by .*Bee.* A payment is unconfirmed again/)
    await expect(drawn(tab, 'Block 3, Owl, Owl → Yak 10, abandoned')).toBeVisible()
    await expect(drawn(tab, /^Yak: 0 coins/)).toBeVisible()
    await expectToFit(tab)
  }

  await runExperiment(second, 'Mine a block to confirm')
  for (const tab of tabs) {
    await expect(captionOn(tab)).toContainText('The payment is confirmed again')
    await expect(drawn(tab, /^Yak: 10 coins/)).toBeVisible()
    await expect(nextButtonOn(tab)).toHaveText('Partition it again')
  }
})

test('the chain outlasts a reload, an offline miner and the tab that started it', async ({ newTab }) => {
  const first = await openChain(newTab, 4)
  const second = await openChain(newTab, 5)
  await mine(second)
  await cardOn(second).getByLabel('Pay to').selectOption('Fox')
  await cardOn(second).getByRole('button', { name: 'Pay' }).click()
  await expect(cardOn(second)).toContainText('10 to Fox: pending')
  await runExperiment(first, 'Mine a block to confirm')
  await expect(cardOn(second)).toContainText('10 to Fox: 1 confirmation')
  await second.reload()
  await expect(cardOn(second)).toContainText('40 coins', { timeout: 30_000 })

  await setOnline(second, 'You', false)
  await mine(second)
  await expect(cardOn(second)).toContainText('90 coins')
  await runExperiment(second, 'Go back online')
  await expect(drawn(first, /height 3$/)).toHaveCount(5, { timeout: 30_000 })

  await first.close()
  const third = await newTab()
  await openActivity(third, 'Proof of work')
  await expect(drawn(third, 'Block 3, Bee')).toBeVisible({ timeout: 30_000 })
  await expect(cardOn(second)).toContainText('90 coins')

  await (await openMenu(third)).getByRole('button', { name: 'Restart the chain' }).click()
  await expect(captionOn(second)).toContainText('Nobody has any coins yet', { timeout: 30_000 })
})

test('a chain that was started offline yields to the older one, and says so', async ({ newTab }) => {
  const first = await newTab()
  await expectPeers(first, 4)
  const second = await newTab()
  await expectPeers(second, 5)
  await setOnline(second, 'You', false)
  await openActivity(first, 'Proof of work')
  await runExperiment(first, 'Mine a block')
  await expect(cardOn(first)).toContainText('50 coins')
  await openActivity(second, 'Proof of work')
  for (const coins of [50, 100]) {
    await mine(second)
    await expect(cardOn(second)).toContainText(`${coins} coins`)
  }

  await runExperiment(second, 'Go back online')
  await expect(captionOn(second)).toContainText('gave it up and joined the older one', { timeout: 30_000 })
  for (const tab of [first, second]) await expect(drawn(tab, /height 1$/)).toHaveCount(5)
  await expect(drawn(second, 'You: 0 coins')).toBeVisible()
  await expect(captionOn(first)).toContainText('You mined block 1')
})
