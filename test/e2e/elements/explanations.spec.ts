// Reads the course's explorable explanations, and presses their buttons.

import { expect, type Page, type Request, test } from '@playwright/test'
import { useSite } from './site-server.ts'

const site = useSite()

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

test('the DHT explanation starts when the reader gets there, and its story comes true', async ({ page }) => {
  const networkCode: string[] = []
  const record = (pattern: RegExp) => (request: Request) =>
    pattern.test(request.url()) && networkCode.push(request.url())
  page.on('request', record(/\/(join-room|room|swarm)-[\w-]{8}\.js/))
  // The context also sees the service worker's requests.
  page.context().on('request', record(/\/join-room-/))
  await page.goto(`${site.origin}demo/course/en/peer-to-peer.html`)
  // Saving the chapter for offline use is the last thing that the page does by itself.
  await expect(page.locator('html')).toHaveAttribute('data-offline', /ready|failed/, { timeout: 20_000 })
  expect(networkCode).toEqual([])

  await page.getByRole('link', { name: 'Distributed hash tables' }).click()
  const figure = page.locator('#table')
  const expectCaption = (text: string) =>
    expect(figure.locator('[part=caption]')).toContainText(text, { timeout: 20_000 })
  await expect(figure).toBeInViewport({ ratio: 1 })
  await press(page, 'Look up the date')
  await expectCaption('found “exam” = “June 12”')
  expect(networkCode).not.toEqual([])
  await press(page, 'Crash the closest peer')
  await expectCaption('“exam” has lost its replica')
  await press(page, 'look up the date again')
  await expectCaption('A value survives as long as one replica does.')
  await press(page, 'crash all holders at once')
  await expectCaption('No online peer has a replica of “exam” now')
  await expect(figure).toBeInViewport({ ratio: 0.9 })
})

test('the gossip explanation shows what its buttons say, and checks a prediction', { tag: '@full' }, async ({
  page,
}) => {
  await page.goto(`${site.origin}demo/course/en/failure-detection.html#section-5`)
  const figure = page.locator('#rumor')
  const expectCaption = (text: RegExp) =>
    expect(figure.locator('[part=caption]')).toContainText(text, { timeout: 30_000 })
  await expect(figure).toBeInViewport({ ratio: 1 })
  await press(page, 'tell all six others')
  await expectCaption(/all 7 peers know.* 36 copies were duplicates/)
  await press(page, 'Tell just one, with anti-entropy')
  await expectCaption(/by anti-entropy|all 7 peers know.* 1 copy was a duplicate/)

  const question = page.locator('swarm-question[name=duplicates]')
  await question.getByRole('textbox').fill('22')
  await question.getByRole('button', { name: 'Predict' }).click()
  // One rumor in a hundred misses a peer.
  await expect(question.getByRole('status')).toContainText(/Correct\.\s+Result: 22|Not quite\.\s+Result: 19/)

  await page.getByText('Challenge: play one peer').click()
  await expect(page.locator('swarm-gossip[challenge]').getByRole('button').first()).toBeVisible()
})

test('the proof-of-stake explanation stalls, recovers and slashes as it says', { tag: '@full' }, async ({ page }) => {
  test.slow()
  await page.goto(`${site.origin}demo/course/en/blockchains.html`)
  await page.getByRole('link', { name: 'Proof of stake and Casper FFG' }).click()
  const figure = page.locator('#validators')
  const expectText = (text: string) => expect(figure).toContainText(text, { timeout: 30_000 })
  await expect(figure).toBeInViewport({ ratio: 1 })
  await press(page, 'Crash the three smallest validators')
  await expectText('70% of the stake: enough')
  await press(page, 'restart them')
  await press(page, 'crash only the largest')
  await expectText('Without Ana, only 60% of the stake votes')
  await press(page, 'bring every validator back')
  await expectText('Blocks are becoming permanent again')
  await press(page, 'Make Cleo vote twice')
  await expectText('Cleo voted twice, and lost 3 of 10')

  const question = page.locator('swarm-question[name=largest-penalty]')
  await question.getByRole('radio', { name: 'More than 12' }).check()
  await question.getByRole('button', { name: 'Predict' }).click()
  await expect(question.getByRole('status')).toContainText('Correct.', { timeout: 30_000 })
  await press(page, 'start a new chain')
  await expectText('5 of 5 voted')
})

test('the proof-of-work explanation forks the chain, and undoes a payment', { tag: '@full' }, async ({ page }) => {
  await page.goto(`${site.origin}demo/course/en/blockchains.html#section-3`)
  const figure = page.locator('#miners')
  const expectCaption = (text: string) =>
    expect(figure.locator('[part=caption]')).toContainText(text, { timeout: 20_000 })
  await expect(figure).toBeInViewport({ ratio: 1 })
  await press(page, 'Let Cleo mine the next one')
  await expectCaption('Cleo mined block 3')
  await press(page, 'cut Ana and Ben off')
  await press(page, 'Ben pays Ana 30 coins')
  await press(page, 'mines a block')
  await press(page, 'Cleo mines two blocks')
  await expectCaption('Ana and Ben will switch to the branch with the most work, which lacks their payment.')
  await press(page, 'Heal the partition')
  await expectCaption('Ana’s 30 coins vanished.')
  await press(page, 'another block')
  await expectCaption('The payment is confirmed again.')
  await press(page, 'start again')
  await expectCaption('Miners have added 2 blocks')
})

test('the vote explanation survives a traitor, stalls after two crashes, and checks a prediction', {
  tag: '@full',
}, async ({ page }) => {
  await page.goto(`${site.origin}demo/course/en/byzantine-faults.html#section-1`)
  const figure = page.locator('#price')
  const expectText = (text: string | RegExp) => expect(figure).toContainText(text, { timeout: 30_000 })
  await expect(figure).toBeInViewport({ ratio: 1 })
  await press(page, 'Hold an honest vote')
  await expectText('Yes 3–1')
  await press(page, 'make Dev a traitor')
  await expectText('All 3 honest replicas have the same result.')
  await press(page, 'Cleo joins Dev')
  await expectText(/Safety is lost|Their attack depends on timing/)
  await press(page, 'vote with Cleo and Dev crashed')
  await expectText('No decision')
  await press(page, 'Restart the crashed replicas')
  await expectText('All 4 honest replicas have the same result.')

  const question = page.locator('swarm-question[name=traitor-and-crashes]')
  await question.getByText('Ana waits').click()
  await question.getByRole('button', { name: 'Predict' }).click()
  await expect(question.getByRole('status')).toContainText('Correct.', { timeout: 30_000 })
})

test('the CRDT explanation merges both sides, even next to a deleted word', { tag: '@full' }, async ({ page }) => {
  await page.goto(`${site.origin}demo/course/en/conflicts.html#crdts`)
  const figure = page.locator('#sentence')
  const expectMerged = (text: string) => expect(figure.locator('.merged')).toContainText(text, { timeout: 30_000 })
  await expect(figure).toBeInViewport({ ratio: 1 })
  for (const name of ['Let Ana add “today”', 'Partition the network', 'Ben insert “six”', 'Cleo insert “and bread”'])
    await press(page, name)
  await press(page, 'heal the partition')
  await expectMerged('Bring six red apples and bread today')
  for (const name of ['Partition the network again', 'Ben delete “red”', 'Dev inserts “ripe” after it'])
    await press(page, name)
  await press(page, 'reconnect the two sides')
  await expectMerged('Bring six ripe apples and bread today')
  await expect(figure.locator('.tombstone')).toBeVisible()

  await press(page, 'Ben delete “red”')
  await expect(page.getByText('Ben’s replica does not contain “red”.')).toBeVisible()
  await press(page, 'start over')
  await expect(figure.locator('.excerpt')).toHaveText(Array(4).fill('Bring red apples'), { timeout: 30_000 })
})
