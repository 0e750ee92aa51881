// A visitor follows the proof-of-stake experiments with a second tab open, and a newcomer stakes coins from the faucet.

// @module-tag ci

import { expect as expectSoon, type Page } from '@playwright/test'
import {
  activityOn,
  captionOn,
  cardOn,
  expectToFit,
  nextButtonOn,
  openActivity,
  openMenu,
  overviewOn,
  runExperiment,
} from './swarm.ts'
import { test, type Visit } from './visitor.ts'

/** Most steps take several two-second slots, and more if an offline validator is drawn as proposer. */
const expect = expectSoon.configure({ timeout: 45_000 })

const verdictOn = (page: Page) => overviewOn(page).locator('.verdict')
const finalizedSlotOn = async (page: Page) => Number(/\d+/.exec((await verdictOn(page).textContent())!))

async function openTwoTabs(newTab: Visit): Promise<[Page, Page]> {
  const first = await newTab()
  await openActivity(first, 'Proof of stake')
  await expect(cardOn(first)).toContainText('100 staked. Elk proposes about 25% of the blocks.')
  const second = await newTab()
  await openActivity(second, 'Proof of stake')
  await expect(cardOn(second).locator('.balance')).toHaveText('200 coins')
  return [first, second]
}

test('the suggested experiments finalize a payment, stall finality, resume it and slash a cheater', async ({
  newTab,
}) => {
  test.slow()
  const tabs = await openTwoTabs(newTab)
  const [first, second] = tabs
  const follow = async (experiment: string, caption: RegExp) => {
    await expect(nextButtonOn(first).and(first.locator('[aria-busy="false"]'))).toHaveText(experiment)
    await runExperiment(first, experiment)
    for (const tab of tabs) await expect(captionOn(tab)).toContainText(caption)
    await expectToFit(first)
  }

  await follow('Pay 10 coins to Fox', /The payment from Elk.* to Fox in slot \d+ is finalized/)
  await expect(cardOn(first).locator('.balance')).toHaveText('90 coins')
  await follow('Take Yak offline', /Without Yak, 75% of the stake still attests/)
  const slot = await finalizedSlotOn(second)
  await expect.poll(() => finalizedSlotOn(second)).toBeGreaterThan(slot)

  await follow('Take Owl offline', /Without (Owl and Yak|Yak and Owl), only 50% of the stake attests/)
  await expect(overviewOn(second).locator('.band.bad')).toContainText('Not justified')
  await expect(verdictOn(second)).toContainText('Finality has stalled')
  await expect(nextButtonOn(second)).toHaveText('Wait for finality')
  const stalledSlot = await finalizedSlotOn(second)
  await follow('Reconnect both', /Finality has resumed/)
  expect(await finalizedSlotOn(second)).toBeGreaterThan(stalledSlot)

  await follow('Make Yak vote twice', /two conflicting votes signed by Yak as evidence/)
  await expect(verdictOn(second)).toContainText('Yak was slashed')
  await expect(overviewOn(second).locator('.bar .voter')).toHaveCount(3)
  await expect(nextButtonOn(first)).toHaveText('Add a new peer')
})

test('a second tab stakes coins from the faucet and cheats, and can restart after the first tab closes', async ({
  newTab,
}) => {
  test.slow()
  const [first, second] = await openTwoTabs(newTab)
  const card = cardOn(second)
  await expect(captionOn(first)).toContainText('Bee joined the running chain and got 200 coins from the faucet')
  await expect(nextButtonOn(second)).toHaveText('Stake your coins')
  for (const [amount, outcome] of [
    ['500', 'rejected: the balance was only 200 coins'],
    ['60', '60 staked. Bee proposes about 13% of the blocks.'],
  ] as const) {
    await card.getByLabel('Coins to stake').fill(amount)
    await card.getByRole('button', { name: 'Stake', exact: true }).click()
    await expect(card).toContainText(outcome)
    await expectToFit(second)
  }
  await expect(overviewOn(first).getByRole('img', { name: /^Bee, another tab, stake 60/ })).toBeVisible()

  await card.getByRole('button', { name: 'Cheat: vote twice' }).click()
  await expect(verdictOn(first)).toContainText('Bee was slashed for voting twice. Penalty: 23 of 60 staked coins.')
  await (await openMenu(first)).getByRole('button', { name: 'Balances and stakes' }).click()
  await expect(activityOn(first).getByRole('row', { name: 'Bee 140 37 slashed' })).toBeVisible()

  await first.close()
  await expect(nextButtonOn(second)).toHaveText('Restart the chain')
  await runExperiment(second, 'Restart the chain')
  await expect(card).toContainText('100 staked. The last validator cannot unstake.')
  await expect(nextButtonOn(second)).toHaveText('Add 3 new peers')
})

test('a tab that never watched the validators sees that they have left, and keeps its coins across a reload @full', async ({
  newTab,
}) => {
  test.slow()
  const first = await newTab()
  await openActivity(first, 'Proof of stake')
  await expect(cardOn(first)).toContainText('100 staked')
  await openActivity(first, 'Gossip')
  const second = await newTab()
  await expect(second.locator('#panel-proof-of-stake')).toBeAttached()
  await openActivity(first, 'Proof of stake')
  await expect(captionOn(first)).toContainText('Bee joined the running chain')
  const grantSlot = (await finalizedSlotOn(first)) + 2
  await expect.poll(() => finalizedSlotOn(first)).toBeGreaterThanOrEqual(grantSlot)
  await first.close()

  const expectStoppedChain = async () => {
    await expect(captionOn(second)).toContainText('Validators with 100% of the stake are gone')
    await expect(overviewOn(second).getByRole('img', { name: /left, stake 100, has not attested/ })).toHaveCount(4)
    await expect(overviewOn(second).locator('.tally')).toHaveText('0%')
    await expect(verdictOn(second)).toContainText('Finality has stalled')
    await expect(cardOn(second).locator('.balance')).toHaveText('200 coins')
    await expect(cardOn(second)).toContainText('Too few validators are reachable')
    await expect(cardOn(second).getByRole('button', { name: 'Stake', exact: true })).toBeDisabled()
    await expect(nextButtonOn(second)).toHaveText('Restart the chain')
    await expectToFit(second)
  }
  await openActivity(second, 'Proof of stake')
  await expectStoppedChain()
  const finalizedSlot = await finalizedSlotOn(second)
  await second.reload()
  await expectStoppedChain()
  expect(await finalizedSlotOn(second)).toBe(finalizedSlot)

  await second.setViewportSize({ width: 375, height: 700 })
  await expect(overviewOn(second).locator('.band.bad > text')).toHaveText('Stalled')
  await expectToFit(second)
  await nextButtonOn(second).press('Enter')
  await expect(verdictOn(second)).toContainText(/Finalized up to slot [1-9]/)
})

test('a visitor who is already a validator stakes as a new peer', async ({ newTab }) => {
  test.slow()
  const page = await newTab()
  await openActivity(page, 'Proof of stake')
  await page.setViewportSize({ width: 375, height: 700 })
  await expect(cardOn(page).getByRole('button', { name: 'Stake as a new peer' })).toBeVisible()
  await expectToFit(page)
  await cardOn(page).getByRole('button', { name: 'Stake as a new peer' }).press('Enter')
  await expect(activityOn(page).getByRole('button', { name: 'Bee', pressed: true })).toBeFocused()
  await expect(cardOn(page).locator('.balance')).toHaveText('200 coins')
  await cardOn(page).getByRole('button', { name: 'Stake', exact: true }).click()
  await expect(cardOn(page)).toContainText('100 staked. Bee proposes about 20% of the blocks.')
  await expect(cardOn(page).getByLabel('Pay to').locator(':checked')).toHaveText('Elk')
  await expectToFit(page)
})
