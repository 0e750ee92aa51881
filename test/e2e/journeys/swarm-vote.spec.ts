// These journeys hold Byzantine votes on the home page, with as many traitors as PBFT tolerates and with more.

// @module-tag ci

import { expect as impatientExpect, type Locator, type Page } from '@playwright/test'
import {
  activityOn,
  captionOn,
  cardOn,
  expectExperiment,
  expectToFit,
  expectWindows,
  openActivity,
  openMenu,
  overviewOn,
  runExperiment,
  selectPeer,
} from './swarm.ts'
import { test } from './visitor.ts'

/** A slow machine goes through several view changes, since all of a tab's replicas share a thread. */
const expect = impatientExpect.configure({ timeout: 90_000 })
test.describe.configure({ timeout: 300_000 })

const verdictOn = (page: Page): Locator => overviewOn(page).locator('[part="verdict"]')
const resultsOn = (page: Page): Locator => overviewOn(page).locator('text.outcome')
const countsOn = (page: Page, phase: string): Locator => overviewOn(page).locator(`[data-count="${phase}"]`)
const arrowsOn = (page: Page, phase: string): Locator => overviewOn(page).locator(`[data-phase="${phase}"] .arrow`)

async function expectVerdict(pages: readonly Page[], verdict: string): Promise<void> {
  for (const page of pages) await expect(verdictOn(page)).toContainText(verdict)
  await expectToFit(pages[0]!)
}

/** The attack can fail when a busy machine slows an honest replica down. The tour then says so, and offers to repeat it. */
async function breakAgreement(page: Page): Promise<void> {
  await runExperiment(page, 'Add a second traitor')
  for (let attempt = 1; attempt < 4; attempt++) {
    const next = await expectExperiment(page, /Make everyone honest|Let them try again/)
    if ((await next.innerText()).includes('honest')) return
    await expect(captionOn(page)).toContainText('failed to split the honest replicas')
    await next.click()
  }
}

test('tolerate one traitor of four, and break agreement with a second', async ({ newTab }) => {
  const page = await newTab()
  await openActivity(page, 'Byzantine vote')
  await runExperiment(page, 'Hold a vote')
  await expectVerdict([page], 'All 4 honest replicas have the same result.')
  await expect(activityOn(page)).toContainText('n = 4 tolerates f = 1')
  await expect(resultsOn(page)).toHaveText(Array(4).fill('✓ Tabs 3–1'))
  await expect(countsOn(page, 'PREPARE').first()).toHaveText('2/2')

  // Leaving the path: the visitor picks the traitor, and votes with the card.
  await (await selectPeer(page, 'Yak')).getByRole('checkbox', { name: 'Be a traitor' }).check()
  await expectExperiment(page, 'Vote again')
  await cardOn(page).getByRole('button', { name: 'Tabs' }).click()
  await runExperiment(page, 'Vote for Tabs')
  await expectVerdict([page], 'All 3 honest replicas have the same result.')
  await expect(captionOn(page)).toContainText(/Yak,? sent conflicting proposals/)
  await expect(arrowsOn(page, 'PRE-PREPARE').and(page.locator('.faulty'))).not.toHaveCount(0)
  // The third honest replica either prepares the other version alone, or catches up without having accepted it.
  await expect(countsOn(page, 'PREPARE').and(page.locator('.complete'))).toHaveText(['2/2', '2/2'])

  await breakAgreement(page)
  await expectVerdict([page], 'Agreement violated')
  await expect(arrowsOn(page, 'COMMIT').and(page.locator('.faulty'))).not.toHaveCount(0)
  await (await openMenu(page)).getByRole('button', { name: 'All rounds' }).click()
  await page.getByRole('row', { name: 'Equivocation' }).first().getByRole('button', { name: 'Replay' }).click()
  await expect(verdictOn(page)).toBeVisible()

  await runExperiment(page, 'Make everyone honest')
  await expectVerdict([page], 'All 4 honest replicas have the same result.')
  await expectExperiment(page, 'Make Fox a traitor')
})

test('follow the experiments with one peer in each of four tabs, and then vote by hand @full', async ({ newTab }) => {
  const tabs: Page[] = []
  for (const name of ['Elk', 'Fox', 'Owl', 'Yak']) {
    const tab = await newTab()
    tabs.push(tab)
    await openActivity(tab, 'Byzantine vote')
    await expect(tab.getByRole('list', { name: 'Where the peers run' })).toContainText(
      new RegExp(`This tab\\s*${name}`),
    )
  }
  const [first, second] = tabs as [Page, Page]
  const windows = ['This tab Elk', 'Tab 2 Fox', 'Tab 3 Owl', 'Tab 4 Yak']
  await expectWindows(first, windows)

  await runExperiment(first, 'Hold a vote')
  await expectVerdict(tabs, 'All 4 honest replicas have the same result.')
  await runExperiment(first, 'Make Fox a traitor')
  await expectVerdict(tabs, 'All 3 honest replicas have the same result.')
  await expect(arrowsOn(second, 'PRE-PREPARE').and(second.locator('.faulty'))).not.toHaveCount(0)
  await breakAgreement(second)
  await expectVerdict(tabs, 'Agreement violated')
  await runExperiment(first, 'Make everyone honest')
  await expectVerdict(tabs, 'All 4 honest replicas have the same result.')
  await expectWindows(first, windows)

  await cardOn(first).getByRole('button', { name: 'Spaces' }).click()
  await expect(second).toHaveTitle(/^Elk started a vote/)
  await cardOn(second).getByRole('button', { name: 'Spaces' }).click()
  await expect(second).not.toHaveTitle(/started a vote/)
  await expect(captionOn(first)).toContainText(/The vote is waiting for (Owl and Yak|Yak and Owl)\. Switch tabs/)
  await runExperiment(first, 'Vote in the other tabs')
  await expect(resultsOn(first)).toHaveText(Array(4).fill('✓ Spaces 3–1'))
})

test('a reload keeps the picture of a vote, and the name of a voter that has left @full', async ({ newTab }) => {
  const first = await newTab()
  await openActivity(first, 'Byzantine vote')
  await expect(activityOn(first)).toContainText('n = 4')
  const second = await newTab()
  await openActivity(second, 'Byzantine vote')
  await expectWindows(first, ['This tab Elk Owl Yak', 'Tab 2 Fox'])
  await runExperiment(first, 'Hold a vote')
  await expectVerdict([first], 'All 4 honest replicas have the same result.')

  await second.close()
  await first.reload()
  await expectVerdict([first], 'Agreement holds')
  await expect(arrowsOn(first, 'PREPARE')).not.toHaveCount(0)
  await expect(overviewOn(first)).toContainText(/Fox\s*left/)
})
