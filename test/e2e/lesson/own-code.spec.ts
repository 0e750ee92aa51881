// A class in which each student's node runs their own solution in its sandbox, with a real relay and real WebRTC.

import { expect as baseExpect, type Page, test } from '@playwright/test'
import raft from '../../../src/assignments/raft/assignment.ts'
import { edited, referenceOf } from '../../unit/assignments/grading.ts'
import { type Student, teachTo, useRelay } from './class-devices.ts'
import { loadSolutionFile, next, ownNodeOn, press } from './class-steps.ts'

const expect = baseExpect.configure({ timeout: 90_000 })
test.describe.configure({ timeout: 400_000 })
const classroomUrl = useRelay()

const cardOn = (page: Page) => page.locator('swarm-solution-card')

async function advance(instructor: Page, ...moves: readonly string[]): Promise<void> {
  for (const move of moves) {
    await expect(instructor.locator('.moves .next')).toContainText(move)
    await next(instructor)
  }
}

const goToLobby = (instructor: Page) =>
  advance(instructor, 'Four of five', 'Show the predictions', 'Show the answer', 'Your code joins a cluster')

const appliedCommand = /applies the entry at index \d+: c\d-\d+/

/** Only the student whose node or bot is the leader has the button. */
async function submitCommand(students: readonly Student[]): Promise<void> {
  const buttons = students.map(({ page }) => page.getByRole('button', { name: /^Submit a command/, disabled: false }))
  let index = -1
  const find = async () => (index = (await Promise.all(buttons.map(button => button.isVisible()))).indexOf(true))
  await expect.poll(find).not.toBe(-1)
  await buttons[index]!.click()
}

test('TypeScript and Python solutions share a Raft cluster, and an exception crashes only its author’s node', async ({
  browser,
}) => {
  const devices = await teachTo(browser, `${classroomUrl()}?lesson=own-raft`, ['Ann', 'Bob', 'Cy', 'Di'])
  const { instructor, students } = devices
  const [ann, bob, cy, di] = students.map(({ page }) => page) as [Page, Page, Page, Page]
  const typeScript = referenceOf(raft, 'ts')
  // A leader that crashes while it applies a command would keep the commit to itself.
  const follower = edited(typeScript, '[200, 400]', '[900_000, 990_000]')
  const emitApply = "this.emit({ type: 'apply'"
  const broken = edited(follower, emitApply, `if (command?.startsWith('c')) throw new Error('my secret')\n${emitApply}`)
  const line = broken.split('\n').findIndex(text => text.includes('my secret')) + 1

  await goToLobby(instructor)
  await expect(instructor.getByText('Solutions loaded: 0 of 4')).toBeVisible()
  await expect(instructor.locator('.moves .next')).toBeDisabled()

  await loadSolutionFile(ann, 'raft.ts', 'export default class {')
  await expect(cardOn(ann)).toContainText('Line 1')
  await loadSolutionFile(ann, 'raft.ts', typeScript)
  await loadSolutionFile(bob, 'raft.py', referenceOf(raft, 'py'))
  await loadSolutionFile(cy, 'raft.ts', broken)
  await expect(instructor.locator('.code-lobby li')).toHaveText([
    'Ann ready',
    'Bob ready',
    'Cy ready, but failed the compatibility check',
    'Di no file yet',
  ])

  await next(instructor)
  await expect(cardOn(bob)).toContainText('and 1 bot run your Python code')
  await expect(di.getByText('This device has no node in the current run.')).toBeVisible()
  await submitCommand(students)
  for (const page of [ann, bob]) await expect(ownNodeOn(page)).toContainText(appliedCommand)
  await expect(cardOn(cy)).toContainText(`Line ${line}: The code threw an exception: Error: my secret`)
  await expect(ann.locator('.verdicts summary')).toContainText('Error-free execution, at Cy')
  await expect(ownNodeOn(ann)).toContainText('running')
  const recording = await instructor
    .locator('swarm-lab')
    .evaluate((lab: any) => JSON.stringify(lab.session.history.events))
  expect(recording).toContain('programError')
  expect(recording).not.toContain('startsWith')

  await loadSolutionFile(cy, 'raft.ts', follower)
  await expect(ownNodeOn(cy)).toContainText('running')
  await expect(ownNodeOn(cy)).toContainText(appliedCommand)

  await ann.reload()
  await expect(cardOn(ann)).toContainText('your TypeScript code')
  await expect(ownNodeOn(ann)).toContainText('running')
  expect(devices.errors).toEqual([])
})

test('a latecomer gets a node when the run restarts, and the step’s partition applies to the new run @full', async ({
  browser,
}) => {
  const { instructor, students, errors, join } = await teachTo(browser, `${classroomUrl()}?lesson=own-raft`, [
    'Ann',
    'Bob',
  ])
  await goToLobby(instructor)
  for (const { page } of students) await loadSolutionFile(page, 'raft.ts', referenceOf(raft, 'ts'))
  await expect(instructor.getByText('Solutions loaded: 2 of 2')).toBeVisible()
  await next(instructor)
  await expect(ownNodeOn(students[0]!.page)).toContainText('running')
  await advance(instructor, 'Crash the leader', 'Partition your cluster')
  await expect(students[0]!.page.getByText('network is partitioned')).toBeVisible()

  const cy = await join('Cy')
  await loadSolutionFile(cy, 'raft.ts', referenceOf(raft, 'ts'))
  await press(instructor, 'Start the next run with everyone')
  await expect(ownNodeOn(cy)).toContainText('running')
  await expect(cy.getByText('network is partitioned')).toContainText(/[:,|] Cy/)
  expect(errors).toEqual([])
})
