// An instructor deals with a disruptive student, over a real relay. Each browser context stands for a separate device.

// @module-tag full

import { expect as baseExpect, type Page, test } from '@playwright/test'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { builtSiteFolder } from '../build-pages.ts'

const expect = baseExpect.configure({ timeout: 60_000 })
test.describe.configure({ timeout: 300_000 })

let relay: Relay
test.beforeAll(async () => {
  const limits = { membersPerRoomMax: 3 }
  relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: builtSiteFolder(), limits })
})
test.afterAll(() => relay.stop())

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).press('Enter')

async function type(page: Page, label: string, text: string): Promise<void> {
  await page.getByLabel(label).fill(text)
  await page.getByLabel(label).press('Enter')
}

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
  await press(instructor, 'Start a class')
  const link = (await instructor.getByRole('link', { name: 'QR code' }).getAttribute('href'))!
  await press(instructor, 'Hide the class code')
  await instructor.getByText('Connection check').press('Enter')
  await expect(instructor.getByText('This computer is connected to the relay.')).toBeVisible()
  const eve = await openDevice(link)
  await expect(instructor.getByText('1 other device has reached the relay.')).toBeVisible()

  const [seatName, ownName] = [instructor.locator('.seat .name').first(), eve.getByLabel('Your name')]
  await type(eve, 'Your name', 'Instructor')
  await expect(eve.getByText('That name is taken')).toBeVisible()
  await expect(seatName).toHaveText(/^[A-Z][a-z]+ \d{3}$/)
  await type(eve, 'Your name', 'THIS IS BORING')
  await expect(seatName).toHaveText('THIS IS BORING')
  await instructor.getByLabel('Use generated names only').check()
  await expect(seatName).toHaveText(/^[A-Z][a-z]+ \d{3}$/)
  await expect(ownName).toHaveValue((await seatName.textContent())!)
  await instructor.getByLabel('Use generated names only').uncheck()
  await instructor.locator('.seat').press('Enter')
  await type(instructor, 'New name', 'Eve')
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
  await type(instructor, 'Question', 'Ready?')
  await press(ann, 'Yes')
  await expect(instructor.getByText('1 of 1 have predicted.')).toBeVisible()

  await ann.reload()
  await expect(ann.getByRole('button', { name: 'Yes', exact: true })).toHaveAttribute('aria-pressed', 'true')

  await instructor.getByText('Recovery code', { exact: true }).press('Enter')
  await press(instructor, 'Projector view')
  await expect(instructor.getByRole('heading', { name: 'Ready?' })).toBeVisible()
  await expect(instructor.locator('swarm-lab .player')).toBeVisible()
  await expect(instructor.locator('.recovery, .seat, .controls, .leave')).toHaveCount(0)
  await expect(instructor.locator('header.site')).toBeHidden()
  await press(instructor, 'Show the class code')
  for (const shown of [
    instructor.getByRole('link', { name: 'QR code' }),
    instructor.locator('swarm-lab swarm-diagram'),
  ])
    await expect(shown).toBeInViewport({ ratio: 0.9 })
  await press(instructor, 'Hide the class code')

  await instructor.close()
  instructor = await laptop.newPage()
  await instructor.goto(url)
  await expect(instructor.locator('swarm-lab')).toHaveAttribute('protocol', 'ping')
  await press(instructor, 'Exit projector view')
  await expect(instructor.getByText('1 of 1 have predicted.')).toBeVisible()
  await expect(instructor.getByLabel('New students')).toHaveValue('ask')
  await press(instructor, 'Projector view')
  await press(instructor, 'Show the predictions')
  await expect(ann.getByText('You predicted: Yes.')).toBeVisible()
  await press(instructor, 'Continue')
  await expect(ann.locator('.ballot')).toHaveCount(0)
  await press(instructor, 'Exit projector view')

  await instructor.getByText('End class', { exact: true }).press('Enter')
  await press(instructor, 'End class and forget it')
  for (const page of [instructor, ann]) await expect(page.getByRole('alert')).toHaveText('The class has ended.')
  await instructor.reload()
  await expect(instructor.getByRole('button', { name: 'Start a class' })).toBeVisible()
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
