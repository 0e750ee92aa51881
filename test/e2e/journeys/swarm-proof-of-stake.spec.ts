// A visitor follows the proof-of-stake experiments with a second tab open, and a newcomer stakes coins from the faucet.

// @module-tag ci

import { expect as expectSoon, type Page } from '@playwright/test'
import {
  activityOn,
  captionOn,
  cardOn,
  expectExperiment,
  expectToFit,
  openActivity,
  openMenu,
  overviewOn,
  runExperiment,
} from './swarm.ts'
import { test, type Visit } from './visitor.ts'

/** Most steps take several two-second slots, and more if an offline validator is drawn as proposer. */
const expect = expectSoon.configure({ timeout: 45_000 })

const finalityOn = (page: Page) => overviewOn(page).locator('.finality .headline')
const slashingOn = (page: Page) => overviewOn(page).locator('.slashing')
const finalizedSlotOn = async (page: Page) => Number(/\d+/.exec((await finalityOn(page).textContent())!))

/** The second tab takes over Fox, with its stake. */
async function openTwoTabs(newTab: Visit): Promise<[Page, Page]> {
  const first = await newTab()
  await openActivity(first, 'Proof of stake')
  await expect(cardOn(first)).toContainText('100 staked. Elk proposes about 25% of the blocks.')
  const second = await newTab()
  await openActivity(second, 'Proof of stake')
  await expect(cardOn(second).locator('.stake')).toContainText('100 staked. Fox proposes')
  return [first, second]
}

test('the suggested experiments finalize a payment, stall finality, resume it and slash a cheater', async ({
  newTab,
}) => {
  test.slow()
  const tabs = await openTwoTabs(newTab)
  const [first, second] = tabs
  const follow = async (experiment: string, caption: RegExp) => {
    await expect(await expectExperiment(first, experiment)).toHaveAttribute('aria-busy', 'false')
    await runExperiment(first, experiment)
    for (const tab of tabs) await expect(captionOn(tab)).toContainText(caption)
    await expectToFit(first)
  }

  await follow('Pay 10 coins to Fox', /The payment from Elk to Fox is now permanent/)
  await expect(cardOn(first).locator('.balance')).toHaveText('90 coins')
  await follow('Take Fox offline', /Without Fox, 75% of the stake still votes/)
  const slot = await finalizedSlotOn(second)
  await expect.poll(() => finalizedSlotOn(second)).toBeGreaterThan(slot)

  await follow('Take Yak offline', /Without Fox and Yak, only 50% of the stake votes/)
  await expect(overviewOn(second).locator('.vote .headline')).toContainText('50% of the stake: too little')
  await expect(finalityOn(second)).toContainText('Stalled')
  const stalledSlot = await finalizedSlotOn(second)
  await follow('Reconnect both', /becoming permanent again/)
  expect(await finalizedSlotOn(second)).toBeGreaterThan(stalledSlot)

  await follow('Make Yak vote twice', /proves that Yak voted twice/)
  await expect(slashingOn(second)).toContainText('Yak voted twice')
  await expect(overviewOn(second).locator('.tally .voter')).toHaveCount(3)
  await expectExperiment(first, 'Add a new peer')
})

test('a validator keeps its stake when its tab reloads, and the others carry on after it has closed', async ({
  newTab,
}) => {
  test.slow()
  const [first, second] = await openTwoTabs(newTab)
  await second.reload()
  await expect(overviewOn(first).getByRole('img', { name: 'Fox, Tab 2, stake 100, voted' })).toBeVisible()
  await expect(cardOn(second)).toContainText('100 staked. Fox proposes')
  await second.close()
  await expect(overviewOn(first).locator('.vote .headline')).toContainText('75% of the stake: enough')
  const slot = await finalizedSlotOn(first)
  await expect.poll(() => finalizedSlotOn(first)).toBeGreaterThan(slot)
  await expect(slashingOn(first)).toHaveCount(0)
})

test('a visitor who is already a validator stakes as a new peer, which then cheats @full', async ({ newTab }) => {
  test.slow()
  const page = await newTab()
  await openActivity(page, 'Proof of stake')
  await page.setViewportSize({ width: 375, height: 700 })
  await expect(cardOn(page).getByRole('button', { name: 'Stake as a new peer' })).toBeVisible()
  await expectToFit(page)
  await cardOn(page).getByRole('button', { name: 'Stake as a new peer' }).press('Enter')
  await expect(activityOn(page).getByRole('button', { name: 'Bee', pressed: true })).toBeFocused()
  await expect(cardOn(page).locator('.balance')).toHaveText('200 coins')
  const card = cardOn(page)
  for (const [amount, outcome] of [
    ['500', 'rejected: the balance was only 200 coins'],
    ['60', '60 staked. Bee proposes about 13% of the blocks.'],
  ] as const) {
    await card.getByLabel('Coins to stake').fill(amount)
    await card.getByRole('button', { name: 'Stake', exact: true }).click()
    await expect(card).toContainText(outcome)
    await expectToFit(page)
  }
  await expect(card.getByLabel('Pay to').locator(':checked')).toHaveText('Elk')

  await card.getByRole('button', { name: 'Cheat: vote twice' }).click()
  await expect(slashingOn(page)).toHaveText('Bee voted twice, and lost 23 of 60 staked coins (slashing).')
  await (await openMenu(page)).getByRole('button', { name: 'Balances and stakes' }).click()
  await expect(activityOn(page).getByRole('row', { name: 'Bee 140 37 slashed' })).toBeVisible()
})
