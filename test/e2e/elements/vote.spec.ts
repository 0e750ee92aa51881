// Tests <swarm-vote> in real tabs. They agree on a result even if one is closed and another lies, and a saved result is
// accepted only if it is unchanged.

// @module-tag full

import { readFile } from 'node:fs/promises'
import { type BrowserContext, expect as impatientExpect, type Locator, type Page, test } from '@playwright/test'
import type { SwarmVote } from '../../../src/elements/activities/vote/swarm-vote.ts'
import { cardOn, openMenu, overviewOn } from '../journeys/swarm.ts'
import { openWindow } from '../open-window.ts'
import { expectAccessible } from './accessibility-checks.ts'
import { joinRoomsPage } from './join-rooms-page.ts'
import { useSite } from './site-server.ts'

/** Seven tabs take half a minute on two idle cores, and several minutes on busy ones. */
const expect = impatientExpect.configure({ timeout: 120_000 })
test.describe.configure({ timeout: 600_000 })

const pages = useSite()

const voteOn = (page: Page): Locator => page.locator('swarm-vote')
const panelOn = (page: Page): Locator => voteOn(page).locator('[part="panel"]')
const questionOn = (page: Page): Locator => voteOn(page).getByRole('textbox', { name: 'Question' })

/** Only the first member opens the widget, which opens it for the others. */
async function joinAll(context: BrowserContext, room: string, names: readonly string[]): Promise<Page[]> {
  const tabs: Page[] = []
  for (const name of names) tabs.push(await joinRoomsPage(context, { origin: pages.origin, room, name }))
  await tabs[0]!.getByText('Hold a vote in this room').click()
  for (const tab of tabs) await expect(voteOn(tab)).toContainText(`with n = ${names.length}`)
  return tabs
}

async function openDraft(page: Page): Promise<void> {
  await cardOn(page)
    .getByRole('button', { name: /Ask your own question|Vote settings/ })
    .press('Enter')
}

async function choose(page: Page, menuItem: string): Promise<void> {
  await (await openMenu(page)).getByRole('button', { name: menuItem }).press('Enter')
}

async function start(page: Page, otherCount: number): Promise<void> {
  await openDraft(page)
  await expect(voteOn(page).getByRole('group', { name: 'Other voters' }).getByRole('checkbox')).toHaveCount(otherCount)
  await questionOn(page).fill('Zoo or sea?')
  await voteOn(page).getByRole('button', { name: 'Start the vote' }).press('Enter')
}

async function cast(page: Page, option: string): Promise<void> {
  await expect(cardOn(page)).toContainText('No ballot yet')
  await voteOn(page).getByRole('button', { name: option, exact: true }).press('Enter')
}

async function castAndWait(page: Page, option: string): Promise<void> {
  await cast(page, option)
  await expect(voteOn(page)).toContainText(`Committed ballot: ${option}.`)
}

/** As somebody who opens a file. */
async function check(page: Page, text: string, answer: string): Promise<void> {
  const file = { name: 'vote.json', mimeType: 'application/json', buffer: Buffer.from(text) }
  await voteOn(page).locator('input[type=file]').setInputFiles(file)
  await expect(panelOn(page).getByRole('status')).toContainText(answer)
}

test('seven tabs agree despite a traitor, a closed tab and a reload, and four of them vote again', async ({
  context,
}) => {
  const tabs = await joinAll(context, 'trip', ['Ann', 'Ben', 'Cleo', 'Dan', 'Eve', 'Finn', 'Gina'])
  await voteOn(tabs[4]!).getByRole('checkbox', { name: 'Be a traitor' }).press('Space')
  await expect(overviewOn(tabs[0]!).locator('.lane', { hasText: 'Eve' })).toContainText('traitor')
  await start(tabs[0]!, 6)
  const [ann, ben, cleo, dan, eve, finn, gina] = tabs as [Page, Page, Page, Page, Page, Page, Page]
  await castAndWait(ann, 'Zoo')
  await ann.close()
  await castAndWait(ben, 'Sea')
  await ben.reload()
  await ben.getByLabel('Your name').fill('Ben')
  await ben.getByRole('button', { name: 'Join' }).click()
  await expect(voteOn(ben)).toContainText('Committed ballot: Sea.')
  for (const tab of [cleo, dan, finn]) await castAndWait(tab, 'Sea')
  await cast(eve, 'Sea')
  await cast(gina, 'Sea')
  const honest = [ben, cleo, dan, finn, gina]
  for (const tab of honest) await expect(voteOn(tab)).toContainText(/Sea, with [56] of 7 votes/)
  const results = await Promise.all(honest.map(tab => cardOn(tab).getByText('With traitors. Check code').textContent()))
  expect(new Set(results).size).toBe(1)

  for (const tab of [eve, finn]) await tab.close()
  await start(cleo, 3)
  await castAndWait(dan, 'Sea')
  await expect(voteOn(cleo)).toContainText('Ballots committed: 1 of 4.')
})

test('four tabs agree although one is closed, and save the result', async ({ context }) => {
  const tabs = await joinAll(context, 'outing', ['Ben', 'Cleo', 'Dan', 'Gina'])
  const [ben, cleo, dan, gina] = tabs as [Page, Page, Page, Page]
  await start(cleo, 3)
  await castAndWait(dan, 'Sea')
  await dan.close()
  await castAndWait(ben, 'Zoo')
  await castAndWait(gina, 'Sea')
  await expect(voteOn(cleo)).toContainText('Ballots committed: 3 of 4.')
  await cast(cleo, 'Sea')
  for (const tab of [ben, cleo, gina]) await expect(voteOn(tab)).toContainText('Sea, with 3 of 4 votes')

  await choose(cleo, 'Results')
  const download = cleo.waitForEvent('download')
  await voteOn(cleo).getByRole('button', { name: 'Save the result' }).press('Enter')
  const saved = await readFile(await (await download).path(), 'utf8')
  await ben.goto(`${pages.origin}#vote`) // checking a file does not require the vote's room
  await expect(cardOn(ben)).toContainText('Tabs or spaces?')
  await choose(ben, 'Check a saved result')
  await check(ben, saved.replace('"votes": 3', '"votes": 1'), 'Somebody has changed the part “votes”.')
  await check(ben, saved.slice(0, -9), 'It is not a saved vote')
  await check(ben, saved, 'This result is genuine.')

  const titles = { en: 'Save the result', es: 'Guardar el resultado', pt: 'Salvar o resultado' }
  await cleo.setViewportSize({ width: 390, height: 800 })
  await expectAccessible(cleo, {
    part: { fromShadowDom: ['swarm-vote', '.frame'] },
    inEachLanguage: async language => {
      await expect(voteOn(cleo).getByRole('button', { name: titles[language] })).toBeVisible()
      expect(await cleo.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
    },
  })
})

test('an element with a room and a question keeps secret ballots sealed until everyone has voted', async ({
  context,
}) => {
  const [ann, ben] = [await openWindow(context), await openWindow(context)]
  for (const page of [ann, ben]) {
    await page.goto(`${pages.origin}demo/examples/rooms/index.html`)
    await page
      .locator('main')
      .evaluate(main => void (main.innerHTML = '<swarm-vote room="cs101" question="Zoo or sea?"></swarm-vote>'))
  }
  for (const page of [ann, ben]) await expect(voteOn(page)).toContainText('with n = 2')
  await openDraft(ann)
  await voteOn(ann).getByRole('checkbox', { name: 'Secret ballot' }).press('Space')
  await voteOn(ann).getByRole('button', { name: 'Start the vote' }).press('Enter')
  await castAndWait(ann, 'Zoo')
  await expect(voteOn(ben)).toContainText('Ballots committed: 1 of 2.')
  await choose(ben, 'All rounds')
  await expect(panelOn(ben).getByRole('table')).toContainText('Secret ballot')
  await expect(panelOn(ben)).not.toContainText('Zoo')
  await cast(ben, 'Sea')
  for (const page of [ann, ben]) await expect(voteOn(page)).toContainText('A tie between Zoo and Sea')
  const checkCode = await cardOn(ann).getByText('Check code:').innerText()
  await expect(voteOn(ben)).toContainText(checkCode)

  await openDraft(ann)
  await voteOn(ann).getByRole('button', { name: 'Start the vote' }).press('Enter')
  await expect(voteOn(ben)).toContainText('Ballots committed: 0 of 2.')
  await choose(ben, 'Results')
  const previous = voteOn(ben).locator('.previous')
  await previous.getByText('Previous vote: Zoo or sea?').click()
  await expect(previous).toContainText('A tie between Zoo and Sea')
  await expect(previous).toContainText(checkCode)

  // The focus does not carry over to a vote with which the chair replaces this one.
  await voteOn(ben).getByRole('button', { name: 'Zoo', exact: true }).focus()
  await voteOn(ann).evaluate(element => element.setAttribute('options', 'Tea, Coffee'))
  await openDraft(ann)
  await voteOn(ann).getByRole('button', { name: 'Start the vote' }).press('Enter')
  await expect(voteOn(ben).getByRole('button', { name: 'Tea', exact: true })).not.toBeFocused()

  await choose(ben, 'Leave this vote')
  await expect(voteOn(ben)).toContainText('Pick an option to start a vote.')
})

test('a member that the chair has left out is still left out after joining again', async ({ context }) => {
  const [ann, eve] = (await joinAll(context, 'excluded', ['Ann', 'Eve'])) as [Page, Page]
  await openDraft(ann)
  const checkbox = voteOn(ann).getByRole('group', { name: 'Other voters' }).getByRole('checkbox')
  await checkbox.uncheck()
  await eve.locator('swarm-room').getByRole('button', { name: 'Leave' }).click()
  await expect(checkbox).toHaveCount(0)
  await eve.locator('swarm-room button.join').click()
  await expect(checkbox).not.toBeChecked()
})

test('a draft question survives a vote started by another member', async ({ context }) => {
  const [ann, eve] = (await joinAll(context, 'draft', ['Ann', 'Eve'])) as [Page, Page]
  await openDraft(ann)
  await questionOn(ann).fill('Tea or')
  await start(eve, 1)
  for (const page of [ann, eve]) await expect(cardOn(page)).toContainText('Zoo or sea?')
  await expect(questionOn(ann)).toHaveValue('Tea or')
  await openDraft(eve)
  await expect(questionOn(eve)).toHaveValue('')
})

test("a latecomer's admit button neither shifts other buttons nor inherits the focus from another one", async ({
  context,
}) => {
  const [ann] = (await joinAll(context, 'late', ['Ann', 'Ben'])) as [Page, Page]
  await start(ann, 1)
  const admit = (name: string) => cardOn(ann).getByRole('button', { name: `Let ${name} vote` })
  const ask = cardOn(ann).getByRole('button', { name: 'Ask your own question' })
  const offsetOfAsk = async () => (await ask.boundingBox())!.y - (await voteOn(ann).boundingBox())!.y
  await expect(voteOn(ann)).toContainText('waiting for your ballot')
  const offset = await offsetOfAsk()
  for (const name of ['Dan', 'Eve']) {
    const page = await joinRoomsPage(context, { origin: pages.origin, room: 'late', name })
    await cardOn(page).getByRole('button', { name: 'Ask to vote' }).press('Enter')
    await expect(admit(name)).toBeVisible()
  }
  expect(await offsetOfAsk()).toBe(offset)
  await admit('Dan').press('Enter')
  await expect(admit('Dan')).toHaveCount(0)
  await impatientExpect(admit('Eve')).not.toBeFocused()
})

test('options that do not fit on a ballot are refused, and so is a second element for the same vote', async ({
  context,
}) => {
  const [ann] = (await joinAll(context, 'options', ['Ann', 'Ben'])) as [Page, Page]
  await openDraft(ann)
  for (const [options, alert] of [
    [[...'abcdefghijk'].join(), 'A vote can have 10 options at most.'],
    [`yes, ${'ñ'.repeat(33)}`, 'Shorten this option'],
  ] as const) {
    await voteOn(ann).getByRole('textbox', { name: 'Options' }).fill(options)
    await start(ann, 1)
    await expect(panelOn(ann).getByRole('alert')).toContainText(alert)
  }
  await voteOn(ann).evaluate((first: SwarmVote) =>
    first.after(Object.assign(document.createElement('swarm-vote'), { joinedRoom: first.joinedRoom })),
  )
  await expect(voteOn(ann).last()).toContainText('This activity is already running elsewhere on this page.')
})
