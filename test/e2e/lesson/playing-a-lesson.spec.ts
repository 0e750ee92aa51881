// What an instructor does around a lesson: rehearse it, project it, moderate it, leave it for a while, and edit a copy.

import { readFile } from 'node:fs/promises'
import { expect as baseExpect, type Page, test } from '@playwright/test'
import { expectAccessible } from '../elements/accessibility-checks.ts'
import { teachTo, useRelay } from './class-devices.ts'
import { askClass, attendanceOn, classLinkOn, next, openPanel, predict, press, showLab, submit } from './class-steps.ts'

const expect = baseExpect.configure({ timeout: 45_000 })
test.describe.configure({ timeout: 240_000 })
const classroomUrl = useRelay()

const titleOn = (page: Page) => page.locator('.stage > h2, .screen > h2').first()
const goToStep = (instructor: Page, title: string) =>
  instructor.locator('.steps button', { hasText: title }).press('Enter')

test('a visitor rehearses a lesson alone, and operates a student’s phone', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await page.goto(classroomUrl())
  await press(page.getByRole('listitem', { name: 'Shared documents' }), 'Rehearse')
  await expect(attendanceOn(page)).toHaveText('5 students')
  await next(page)
  const phone = page.getByRole('region', { name: 'A student’s phone' })
  await expect(phone.getByText('Your edits reach 4 classmates.')).toBeVisible()
  await phone.locator('.cm-content').fill('Bring lemonade')
  await expect(page.locator('swarm-class-stage')).toContainText('lemonade')

  await goToStep(page, 'Which feature can a CRDT not provide')
  await expect(page.getByText('4 of 5 have predicted.')).toBeVisible()
  await press(phone, 'Selling each seat only once')
  await expect(page.getByText('5 of 5 have predicted.')).toBeVisible()
  await expectAccessible(page)

  await page.reload()
  await expect(page.locator('.moves')).toContainText('Step 5 of 12')
  await expect(attendanceOn(page)).toHaveText('5 students')
  await press(page, 'End the rehearsal')
  await expect(page.getByRole('button', { name: 'Start without a lesson' })).toBeVisible()
})

test('the projector window follows a clicker and a reload, and shows neither notes nor answers', async ({
  browser,
}) => {
  const { instructor, students, errors } = await teachTo(browser, `${classroomUrl()}?lesson=raft`, ['Ann'])
  const ann = students[0]!.page
  const [projector] = await Promise.all([instructor.waitForEvent('popup'), press(instructor, 'Open projector window')])
  const expectTitle = async (title: string | RegExp) => {
    for (const page of [instructor, projector, ann]) await expect(titleOn(page)).toHaveText(title)
  }
  await expect(projector.getByText('1 student has joined.')).toBeVisible()
  await projector.keyboard.press('PageDown')
  await expectTitle('Electing a leader')
  await expect(projector.locator('swarm-lab [part=caption]')).toContainText('election timeout')
  await expect(instructor.getByText('Introduce terms')).toBeVisible()
  for (const page of [projector, ann]) await expect(page.getByText('Introduce terms')).toHaveCount(0)

  await instructor.keyboard.press('PageDown')
  await instructor.keyboard.press('PageDown')
  await expectTitle(/Who gets it\?$/)
  await predict(ann, 'Cleo')
  for (const page of [projector, ann]) {
    await expect(page.locator('swarm-lab:not(.joining) swarm-diagram')).toBeVisible()
    await expect(page.locator('swarm-lab [part=caption]')).toBeHidden()
    await expect(page.getByText('Correct answer')).toHaveCount(0)
  }
  await expect(projector.getByText('1 of 1 have predicted.')).toBeVisible()

  await Promise.all([instructor.reload(), projector.reload()])
  await expectTitle(/Who gets it\?$/)
  await next(instructor)
  await expect(projector.locator('.counts .number').first()).toHaveText('1')
  await expect(projector.locator('.counts .right')).toHaveCount(0)
  await next(instructor)
  for (const page of [projector, ann]) await expect(page.locator('.counts .right')).toContainText('Emil')
  await expect(ann.getByText('Not this time.')).toBeVisible()

  await showLab(instructor, 'ping')
  await expect(titleOn(projector)).toHaveText(/ping/i)
  await askClass(instructor, 'Is this clear?')
  await predict(ann, 'Yes')
  for (const label of ['Show the predictions', 'Close the question', 'Return to the lesson'])
    await instructor.locator('.moves .next', { hasText: label }).press('Enter')
  await expectTitle(/Who gets it\?$/)

  await openPanel(instructor, 'menu')
  await press(instructor, 'Project this window')
  await expect(instructor.locator('.panel, .steps')).toHaveCount(0)
  await instructor.keyboard.press('PageUp')
  await expectTitle('Committing an entry')
  expect(errors).toEqual([])
})

test('a student’s prediction does not carry over to another class with the same lesson @full', async ({ browser }) => {
  const url = `${classroomUrl()}?lesson=kademlia`
  const [first, second] = [await teachTo(browser, url, ['Ann']), await teachTo(browser, url, [])]
  const [ann, link] = [first.students[0]!.page, await classLinkOn(second.instructor)]
  for (const { instructor } of [first, second]) await goToStep(instructor, 'Which ID is closest')
  await predict(ann, '01001')
  await expect(first.instructor.getByText('1 of 1 have predicted.')).toBeVisible()
  await ann.goto(link)
  await expect(second.instructor.getByText('0 of 1 have predicted.')).toBeVisible()
  await expect(ann.getByRole('button', { name: '01001' })).toHaveAttribute('aria-pressed', 'false')
})

test('a latecomer catches up with an activity, and the instructor clears its text from every screen', async ({
  browser,
}) => {
  const { instructor, students, errors, join } = await teachTo(browser, `${classroomUrl()}?lesson=gossip`, ['Ann'])
  const ann = students[0]!.page
  await goToStep(instructor, 'Spread a rumor')
  await submit(ann, 'It is your turn to start a rumor.', 'Something rude')
  const bob = await join('Bob')
  await expect(bob.locator('.rumor.heard')).toContainText('Something rude')
  await expect(bob.locator('.rumor.heard')).toContainText('from Ann')
  await expect(instructor.locator('swarm-class-stage')).toContainText('2 of 2')
  await expectAccessible(bob)

  await bob.reload()
  await expect(bob.locator('.rumor.heard')).toContainText('Something rude')
  await openPanel(instructor, 'seats')
  await instructor.locator('.seat', { hasText: 'Ann' }).press('Enter')
  await submit(instructor, 'New name', 'Zoe')
  await expect(bob.locator('.rumor.heard')).toContainText('from Zoe')
  await expect(instructor.locator('swarm-class-stage')).not.toContainText('Ann')

  await openPanel(instructor, 'step')
  await instructor.getByLabel('Students may type text').uncheck()
  await press(instructor, 'Clear and restart')
  for (const page of [instructor, ann, bob]) await expect(page.getByText('Something rude')).toHaveCount(0)
  const countOnPhones = async (selector: string) =>
    (await ann.locator(selector).count()) + (await bob.locator(selector).count())
  await expect.poll(() => countOnPhones('select[name=text]')).toBe(1)
  expect(await countOnPhones('input[name=text]')).toBe(0)
  expect(errors).toEqual([])
})

test('an instructor edits a copy, adds a view to it and saves it, and an invalid file changes nothing', async ({
  page,
}) => {
  const source = '# Mine\n\n## Hello\n\nWelcome, <b>everyone</b>.\n'
  const openFile = async (text: string) => {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'Open a lesson file')])
    await chooser.setFiles({ name: 'lesson.md', mimeType: 'text/markdown', buffer: Buffer.from(text) })
  }
  await page.goto(classroomUrl())
  await press(page.getByRole('listitem', { name: 'Gossip', exact: true }), 'Edit a copy')
  const editor = page.locator('.cm-content')
  await expect(editor).toContainText('How a rumor spreads')
  await openFile(source)
  await expect(editor).toContainText('Welcome')
  await openFile('# Other\n\n## Fine\n\n## Faulty\n\n```step\nlab: raft\nmoment: never\n```\n')
  await expect(page.locator('swarm-lesson-editor .error')).toContainText('Step 3, “Faulty”')
  await expect(editor).toContainText('Welcome')

  await page.reload()
  await press(page, 'Edit your copy')
  await press(page.locator('swarm-lesson-editor'), 'Teach')
  await next(page)
  await expect(page.locator('swarm-class-stage .text')).toContainText('Welcome, ')
  await expect(page.locator('swarm-class-stage .text b')).toHaveCount(0)
  await showLab(page, 'raft')
  await expect(page.locator('swarm-lab:not(.joining) swarm-diagram')).toBeVisible()
  await openPanel(page, 'menu')
  await press(page, 'Add this view as a step')
  await expect(page.locator('.steps [aria-current]')).toContainText('3. Raft')
  await openPanel(page, 'menu')
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the lesson')])
  const saved = await readFile(await download.path(), 'utf8')
  expect(saved).toContain(source)
  expect(saved).toContain('lab: raft')
})
