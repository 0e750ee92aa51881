// The instructor splits a small class in real tabs into groups, injects faults into all of them, and projects one.

// @module-tag full

import { expect as impatientExpect, type Page, test } from '@playwright/test'
import { openWindow } from '../open-window.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { type ServedSite, serveSite } from './site-server.ts'

const expect = impatientExpect.configure({ timeout: 60_000 })
test.describe.configure({ timeout: 600_000 })

let site: ServedSite
test.beforeAll(async () => {
  site = await serveSite()
})
test.afterAll(() => site.close())

test('the instructor splits the class, crashes a node in every group, projects one and reloads', async ({
  context,
}) => {
  const instructor = await openWindow(context)
  const press = (name: string) => instructor.getByRole('button', { name, exact: true }).first().press('Enter')
  await instructor.goto(`${site.origin}demo/classroom.html?protocol=raft`)
  await press('Start a class')
  const { hash } = new URL((await instructor.getByRole('link', { name: 'QR code' }).getAttribute('href'))!)
  const join = async (name: string): Promise<Page> => {
    const page = await openWindow(context)
    await page.goto(`${site.origin}demo/classroom.html${hash}`)
    await page.getByLabel('Your name').fill(name)
    await page.getByLabel('Your name').press('Enter')
    await expect(instructor.locator('.seat', { hasText: name })).toBeVisible()
    return page
  }
  const [ann, , cleo] = [await join('Ann'), await join('Ben'), await join('Cleo')]
  await press('Hide the class code')
  await expect(instructor.getByLabel('Group size')).toHaveValue('5')
  await instructor.getByLabel('Group size').selectOption('3')
  await press('Split into groups')

  const cards = [1, 2].map(number => instructor.getByRole('group', { name: `Group ${number}` }))
  const expectInEveryGroup = async (text: string) => {
    for (const card of cards) await expect(card).toContainText(text)
  }
  await expect(ann.locator('.group-name')).toHaveText('You are in group 1. Your group also includes Ben.')
  await expect(cleo.locator('.group-name')).toHaveText('You are in group 2.')
  await expect(ann.getByRole('table', { name: 'Nodes' })).toContainText('Ben')
  await expect(ann.getByRole('table', { name: 'Nodes' })).not.toContainText('Cleo')
  await expectInEveryGroup('(leader)')
  await press('Crash a node')
  await expectInEveryGroup('Nodes running: 2 of 3')
  await expectInEveryGroup('No property is violated')
  await expect(cleo.getByRole('table', { name: 'Nodes' })).toContainText('crashed')
  expect(await findAccessibilityViolations(instructor, { fromShadowDom: ['swarm-classroom', '.groups'] })).toEqual([])

  await press('Projector view')
  await expect(instructor.locator('.tools').getByRole('button', { name: 'Crash the leader' })).toBeVisible()
  await press('Group 2')
  await expect(instructor.locator('.group-name')).toHaveText('Group 2 Cleo')
  await expect(instructor.locator('swarm-diagram').getByText('Cleo').first()).toBeVisible()
  await expect(cards[0]!).toHaveCount(0)

  await instructor.reload()
  await expect(instructor.locator('.group-name')).toHaveText('Group 2 Cleo')
  await press('Exit projector view')
  await expect(cards[1]!.getByRole('button', { name: 'Project' })).toHaveAttribute('aria-pressed', 'true')
  await expectInEveryGroup('Nodes running: 2 of 3')
  await ann.reload()
  await expect(ann.locator('.group-name')).toContainText('You are in group 1.')
  await expect(ann.getByText('This device runs n1')).toBeVisible()
  await expect(cards[0]!.locator('s')).toHaveCount(0)
  await press('Restart crashed nodes')
  await expectInEveryGroup('Nodes running: 3 of 3')
})
