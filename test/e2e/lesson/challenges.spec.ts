// Plays the challenges in a class whose students use phones, and alone against bots.

import { expect as baseExpect, type Page, test } from '@playwright/test'
import { english } from '../../../src/locales/translator.ts'
import { type ActivityKind, activities, activityKinds } from '../../../src/services/activities/catalog.ts'
import {
  announcementsOn,
  choicesOn,
  expectChoicesInView,
  gameOn,
  illegibleTextsOn,
  playGame,
  playToResult,
  resultOn,
} from './challenge-steps.ts'
import { type Student, teachTo, useRelay } from './class-devices.ts'
import { next, openPanel, press } from './class-steps.ts'

const expect = baseExpect.configure({ timeout: 60_000 })
test.describe.configure({ timeout: 600_000 })
const classroomUrl = useRelay()

const titleOf = (kind: ActivityKind) => `Challenge: ${english(activities[kind].title)}`

async function openProjector(instructor: Page): Promise<Page> {
  const [projector] = await Promise.all([instructor.waitForEvent('popup'), press(instructor, 'Open projector window')])
  await projector.setViewportSize({ width: 1920, height: 1080 })
  return projector
}

test('the instructor controls a game, in which a student keeps the focus and survives a reload', async ({
  browser,
}) => {
  const { instructor, students, errors, join } = await teachTo(browser, `${classroomUrl()}?lesson=gossip`, [
    'Ann',
    'Bob',
  ])
  const [{ page: ann }, { page: bob }] = students as [Student, Student]
  await instructor.locator('.steps button', { hasText: 'Now you may ask' }).press('Enter')
  await instructor.getByLabel('Timers').uncheck()
  await expect(announcementsOn(ann)).toContainText('The instructor will start the game.')
  await next(instructor)
  await expect(announcementsOn(ann)).toContainText('Round 1 of 12:')

  await press(instructor, 'Pause')
  await expect(announcementsOn(ann)).toContainText('The instructor has paused the game.')
  await expect(choicesOn(ann)).toHaveCount(0)
  await press(instructor, 'Resume')

  await choicesOn(ann).first().press('Enter')
  await choicesOn(bob).first().press('Enter')
  await expect(announcementsOn(ann)).toContainText('Round 2 of 12:')
  await expect(choicesOn(ann).first()).toBeFocused()

  await expect(announcementsOn(bob)).toContainText('Round 2 of 12:')
  const card = await gameOn(bob).locator('.seat').innerText()
  await bob.reload()
  await expect(gameOn(bob).locator('.seat')).toHaveText(card, { useInnerText: true })
  await expect(gameOn(await join('Cy'))).toContainText('You will play in the next one.')

  await press(instructor, 'End the game')
  const headline = await resultOn(instructor).getByRole('heading').innerText()
  await expect(announcementsOn(ann)).toContainText(headline)
  await expect(gameOn(ann).locator('#question')).toBeFocused()
  expect(errors).toEqual([])
})

test('a visitor opens a challenge from an activity’s menu, and returns to the demo', async ({ page }) => {
  await page.goto(new URL('../index.html', classroomUrl()).href)
  const activity = page.locator('swarm-gossip')
  await press(activity, 'More')
  await press(activity, 'Play the challenge')
  await expect(activity.getByRole('heading', { name: 'Spread the rumor' })).toBeFocused()
  await press(activity, 'Start the game')
  await choicesOn(page).first().press('Enter')
  await expect(announcementsOn(page)).toContainText('It was news to Bot')
  await press(activity, 'End the game')
  await press(resultOn(page), 'Text')
  await expect(resultOn(page).getByRole('rowheader', { name: 'Game 1' })).toBeVisible()
  await press(activity, 'Open the live demo')
  await expect(activity.getByRole('button', { name: 'More' })).toBeFocused()
  await expect(activity.locator('.status')).toContainText('4 peers')
})

for (const kind of activityKinds) {
  test(`four students play both games of the ${kind} challenge`, { tag: '@full' }, async ({ browser }) => {
    const names = ['Ann', 'Bob', 'Cy', 'Di']
    const { instructor, students, errors } = await teachTo(browser, `${classroomUrl()}?lesson=gossip`, names)
    const projector = await openProjector(instructor)
    const players = students.map(({ page }) => page)
    const expectLegible = async () => expect(await illegibleTextsOn(projector, 28)).toEqual([])
    await openPanel(instructor, 'add')
    await press(instructor, titleOf(kind))
    for (const game of [1, 2]) {
      await expect(gameOn(projector)).toContainText(`Game ${game} of 2`)
      await expectLegible()
      const moves = await playGame(instructor, players, async page => {
        await expectChoicesInView(page)
        if (page === players[0]) await expectLegible()
      })
      expect(Math.min(...moves)).toBeGreaterThan(0)
      await expect(resultOn(projector).locator('svg text').first()).toBeVisible()
      await expectLegible()
      const caption = await resultOn(projector).locator('.caption').innerText()
      for (const page of players) await expect(announcementsOn(page)).toContainText(caption)
      await next(instructor)
    }
    for (const page of [instructor, ...players]) await expect(page.getByRole('alert')).toHaveCount(0)
    expect(errors).toEqual([])
  })

  test(`the challenge attribute plays ${kind} against bots, and starts no peers`, { tag: '@full' }, async ({
    page,
  }) => {
    const url = new URL('homework.html', classroomUrl()).href
    const body = `<script type="module" src="../elements.js"></script><swarm-${kind} challenge></swarm-${kind}>`
    await page.route(url, route => route.fulfill({ contentType: 'text/html', body }))
    await page.addInitScript(() => {
      globalThis.RTCPeerConnection = new Proxy(RTCPeerConnection, { construct: () => [(document.title = 'Connected')] })
    })
    await page.goto(url)
    for (const other of [2, 1]) {
      await press(page, 'Start the game')
      expect(await playToResult(page, [page])).not.toEqual([0])
      await expect(resultOn(page).locator('svg text').first()).toBeVisible()
      await press(page, `Go to game ${other}`)
    }
    await expect(page.getByRole('alert')).toHaveCount(0)
    await expect(page).toHaveTitle('')
  })
}
