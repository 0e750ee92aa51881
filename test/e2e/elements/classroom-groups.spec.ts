// The instructor splits a small class in real tabs into groups, injects faults into all of them, and projects one.

// @module-tag full

import { expect as impatientExpect, type Page, test } from '@playwright/test'
import { joinClass, next, openNodeTable, openPanel, ownNodeOn, press, seatOf, teach } from '../lesson/class-steps.ts'
import { openWindow } from '../open-window.ts'
import { findAccessibilityViolations } from './accessibility-checks.ts'
import { useSite } from './site-server.ts'

const expect = impatientExpect.configure({ timeout: 60_000 })
test.describe.configure({ timeout: 600_000 })

const site = useSite()

test('the instructor splits the class, crashes a node in every group, projects one and reloads', async ({
  context,
}) => {
  const instructor = await openWindow(context)
  await instructor.goto(`${site.origin}demo/classroom.html?protocol=raft`)
  const link = await teach(instructor)
  await openPanel(instructor, 'seats')
  const join = async (name: string): Promise<Page> => {
    const page = await joinClass(await openWindow(context), link, name)
    await expect(seatOf(instructor, name)).toBeVisible()
    return page
  }
  const [ann, , cleo] = [await join('Ann'), await join('Ben'), await join('Cleo')]
  await next(instructor)
  await openPanel(instructor, 'step')
  await expect(instructor.getByLabel('Group size')).toHaveValue('5')
  await instructor.getByLabel('Group size').selectOption('3')
  await press(instructor, 'Split into groups')

  const cards = [1, 2].map(number => instructor.getByRole('group', { name: `Group ${number}` }))
  const expectInEveryGroup = async (text: string) => {
    await openPanel(instructor, 'seats')
    for (const card of cards) await expect(card).toContainText(text)
  }
  const command = async (name: string) => {
    await openPanel(instructor, 'step')
    await press(instructor.getByRole('group', { name: 'In every group:' }), name)
  }
  await expect(ann.locator('.group-name')).toHaveText('You are in group 1. Your group also includes Ben.')
  await expect(cleo.locator('.group-name')).toHaveText('You are in group 2.')
  await expect(await openNodeTable(ann)).toContainText('Ben')
  await expect(await openNodeTable(ann)).not.toContainText('Cleo')
  await expectInEveryGroup('(leader)')
  await command('Crash a node')
  await expectInEveryGroup('Nodes running: 2 of 3')
  await expectInEveryGroup('No property is violated')
  await expect(await openNodeTable(cleo)).toContainText('crashed')
  expect(
    await findAccessibilityViolations(instructor, {
      fromShadowDom: ['swarm-classroom', 'swarm-class-console', '.groups'],
    }),
  ).toEqual([])

  const expectSecondGroup = async () => {
    await expect(instructor.getByRole('button', { name: 'Group 2' })).toHaveAttribute('aria-pressed', 'true')
    await expect(instructor.locator('.group-name')).toHaveText('Cleo')
  }
  await openPanel(instructor, 'menu')
  await press(instructor, 'Project this window')
  await press(instructor, 'Group 2')
  await expectSecondGroup()
  await expect(
    instructor.locator('swarm-lab swarm-diagram').getByText('Cleo').filter({ visible: true }).first(),
  ).toBeVisible()
  await expect(cards[0]!).toHaveCount(0)

  await instructor.reload()
  await expectSecondGroup()
  await press(instructor, 'Back to the console')
  await openPanel(instructor, 'seats')
  await expect(cards[1]!.getByRole('button', { name: 'Project' })).toHaveAttribute('aria-pressed', 'true')
  await expectInEveryGroup('Nodes running: 2 of 3')
  await ann.reload()
  await expect(ann.locator('.group-name')).toContainText('You are in group 1.')
  await expect(ownNodeOn(ann)).toBeVisible()
  await expect(cards[0]!.locator('s')).toHaveCount(0)
  await command('Restart crashed nodes')
  await expectInEveryGroup('Nodes running: 3 of 3')
})
