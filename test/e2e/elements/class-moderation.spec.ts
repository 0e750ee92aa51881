// An instructor deals with a disruptive student, over a real relay. Each browser context stands for a separate device.

// @module-tag full

import { expect as baseExpect, test } from '@playwright/test'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { askClass, next, openMenuSection, openPanel, press, submit, teach } from '../lesson/class-steps.ts'

const expect = baseExpect.configure({ timeout: 60_000 })
test.describe.configure({ timeout: 300_000 })

let relay: Relay
test.beforeAll(async () => {
  const limits = { membersPerRoomMax: 3 }
  relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: builtSiteFolder(), limits })
})
test.afterAll(() => relay.stop())

test('the instructor renames and removes a student, projects, resumes and ends the class', async ({ browser }) => {
  const url = `http://127.0.0.1:${relay.port}/demo/classroom.html`
  const openDevice = async (address: string) => {
    const context = await browser.newContext({ reducedMotion: 'reduce', locale: 'en' })
    const page = await context.newPage()
    await page.goto(address)
    return page
  }
  let instructor = await openDevice(`${url}?protocol=ping`)
  const laptop = instructor.context()
  const link = await teach(instructor)
  const code = (await instructor.locator('.class-code').textContent())!
  await next(instructor)
  await openMenuSection(instructor, 'Connection check')
  await expect(instructor.getByText('This computer is connected to the relay.')).toBeVisible()
  const eve = await openDevice(link)
  await expect(instructor.getByText('1 other device has reached the relay.')).toBeVisible()

  await openPanel(instructor, 'seats')
  const [seatName, ownName] = [instructor.locator('.seat .name').first(), eve.getByLabel('Your name')]
  await submit(eve, 'Your name', 'Instructor')
  await expect(eve.getByText('That name is taken')).toBeVisible()
  await expect(seatName).toHaveText(/^[A-Z][a-z]+\d{3}$/)
  await submit(eve, 'Your name', 'THIS IS BORING')
  await expect(seatName).toHaveText('THIS IS BORING')
  await instructor.getByLabel('Use generated names only').check()
  await expect(seatName).toHaveText(/^[A-Z][a-z]+\d{3}$/)
  await expect(ownName).toHaveValue((await seatName.textContent())!)
  await instructor.getByLabel('Use generated names only').uncheck()
  await instructor.locator('.seat').press('Enter')
  await submit(instructor, 'New name', 'Eve')
  await expect(seatName).toHaveText('Eve')
  await expect(ownName).toHaveValue('Eve')
  await expect(ownName).not.toBeEditable()

  await press(instructor, 'Remove from the class')
  await expect(eve.getByRole('alert')).toHaveText('The instructor has removed you from this class.')
  await expect(seatName).toHaveText('Removed student')
  const disguised = await openDevice(link)
  await expect(disguised.getByRole('alert')).toContainText('Waiting for the instructor to admit you.')
  await press(instructor, 'Deny')
  await expect(disguised.getByRole('alert')).toHaveText('The instructor has declined your request to join this class.')

  const ann = await openDevice(link)
  await expect(ann.getByRole('alert')).toContainText('This class is full.')
  for (const page of [eve, disguised]) await page.context().close()
  await expect(instructor.getByText('1 waiting to join')).toBeVisible()
  await press(instructor, 'Admit')
  await askClass(instructor, 'Ready?')
  await press(ann, 'Yes')
  await expect(instructor.getByText('1 of 1 have predicted.')).toBeVisible()

  await ann.reload()
  await expect(ann.getByRole('button', { name: 'Yes', exact: true })).toHaveAttribute('aria-pressed', 'true')

  const project = async () => {
    await openPanel(instructor, 'menu')
    await press(instructor, 'Project this window')
  }
  await openMenuSection(instructor, 'Recovery code')
  await project()
  await expect(instructor.getByRole('heading', { name: 'Ready?' })).toBeVisible()
  await expect(instructor.locator('.recovery, .seat, .panel, .leave')).toHaveCount(0)
  await expect(instructor.locator('header.site')).toBeHidden()
  for (const shown of [instructor.getByText(code), instructor.locator('swarm-lab swarm-diagram')])
    await expect(shown).toBeInViewport({ ratio: 0.9 })

  await instructor.close()
  instructor = await laptop.newPage()
  await instructor.goto(url)
  await expect(instructor.locator('swarm-lab')).toHaveAttribute('protocol', 'ping')
  await press(instructor, 'Back to the console')
  await expect(instructor.getByText('1 of 1 have predicted.')).toBeVisible()
  await openPanel(instructor, 'seats')
  await expect(instructor.getByLabel('New students')).toHaveValue('ask')
  await project()
  await press(instructor, 'Show the predictions')
  await expect(ann.getByText('You predicted: Yes.')).toBeVisible()
  await press(instructor, 'Next')
  await expect(ann.locator('.ballot')).toHaveCount(0)
  await press(instructor, 'Back to the console')

  await openMenuSection(instructor, 'End class')
  await press(instructor, 'End class and forget it')
  for (const page of [instructor, ann]) await expect(page.getByRole('alert')).toHaveText('The class has ended.')
  await instructor.reload()
  await expect(instructor.getByRole('button', { name: 'Start without a lesson' })).toBeVisible()
  const countSavedClasses = async () => {
    const opening = indexedDB.open('tabswarm storage')
    await new Promise(resolve => (opening.onsuccess = resolve))
    const counting = opening.result
      .transaction('entries')
      .objectStore('entries')
      .count(IDBKeyRange.bound(['classes'], ['classes', []]))
    return await new Promise(resolve => (counting.onsuccess = () => resolve(counting.result)))
  }
  await expect.poll(() => instructor.evaluate(countSavedClasses)).toBe(0)
  for (const context of [laptop, ann.context()]) await context.close()
})
