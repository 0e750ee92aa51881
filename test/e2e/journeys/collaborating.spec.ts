// Journeys with several tabs or devices: rooms, documents and classes.

import { readFile } from 'node:fs/promises'
import { expect, type Page } from '@playwright/test'
import {
  askClass,
  joinByCode,
  next,
  openPanel,
  ownNodeOn,
  predict,
  runOnDevices,
  showLab,
  startClass,
} from '../lesson/class-steps.ts'
import { buttonOn, share, textOn } from '../notes/notes-page.ts'
import { joinRoom } from './rooms-example.ts'
import { test } from './visitor.ts'

const connectedPeers = (page: Page) => page.locator('swarm-room .peers li').filter({ hasText: '·' })

test('chat between two devices @ci', async ({ newDevice }) => {
  const ann = await joinRoom(newDevice, 'chat', 'Ann')
  const bob = await joinRoom(newDevice, 'chat', 'Bob')
  await expect(connectedPeers(bob)).toContainText('Ann')
  await bob.getByRole('textbox', { name: 'Message to everyone' }).fill('Hello!')
  await bob.getByRole('button', { name: 'Send' }).click()
  await expect(ann.locator('.talk li')).toHaveText('Bob Hello!')
})

test('send a file to another device @ci', async ({ newDevice }) => {
  const ann = await joinRoom(newDevice, 'files', 'Ann')
  const bob = await joinRoom(newDevice, 'files', 'Bob')
  const chooser = ann.waitForEvent('filechooser')
  await ann.getByRole('button', { name: 'Choose files' }).click()
  await (await chooser).setFiles({ name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('Read chapter 3.') })
  const download = bob.waitForEvent('download')
  await bob.locator('swarm-files').getByRole('button', { name: 'Save' }).click()
  expect(await readFile(await (await download).path(), 'utf8')).toBe('Read chapter 3.')
})

test('hold a vote among four tabs @ci', async ({ newTab }) => {
  test.slow()
  const chair = await joinRoom(newTab, 'vote', 'Ann')
  const voters = [chair]
  for (const name of ['Bob', 'Cleo', 'Dan']) voters.push(await joinRoom(newTab, 'vote', name))
  await expect(connectedPeers(chair)).toHaveCount(3)
  await chair.getByText('Hold a vote in this room').click()
  for (const page of voters) await expect(page.locator('swarm-vote')).toContainText('with n = 4', { timeout: 60_000 })
  await chair.getByText('Ask your own question').click()
  await chair.getByRole('textbox', { name: 'Question' }).fill('Zoo or sea?')
  await chair.getByRole('button', { name: 'Start the vote' }).press('Enter')
  for (const page of voters) {
    await page.getByRole('button', { name: page === chair ? 'Zoo' : 'Sea', exact: true }).press('Enter')
  }
  for (const page of voters) {
    await expect(page.locator('swarm-vote')).toContainText('Sea, with 3 of 4 votes', { timeout: 60_000 })
  }
})

test('write a document in two tabs and come back to it later', async ({ newTab }) => {
  const first = await newTab('Notes')
  await expect(textOn(first)).toBeFocused()
  const second = await newTab('Notes')
  await textOn(first).pressSequentially('Quorums')
  await expect(textOn(second)).toContainText('Quorums')
  await textOn(second).press('ControlOrMeta+End')
  await textOn(second).pressSequentially('overlap')
  await expect(textOn(first)).toContainText('overlap')
  for (const page of [first, second]) await page.close()
  await expect(textOn(await newTab('Notes'))).toContainText('Quorums')
})

test('share a board between two devices @ci', async ({ newDevice }) => {
  const [ann, bob] = [await newDevice('Notes'), await newDevice()]
  await buttonOn(ann, 'New board').click()
  await ann.getByLabel('Title of the board').fill('Sprint')
  await bob.goto((await share(ann, 'Ann')).edit)
  await expect(bob.getByRole('link', { name: 'Sprint Board · Shared' })).toBeVisible()
  await ann.getByRole('button', { name: 'Add a card' }).first().press('Enter')
  await ann.getByLabel('Card text').fill('Implement Raft')
  await ann.keyboard.press('Enter')
  await expect(bob.getByRole('button', { name: 'Implement Raft', exact: true })).toBeVisible()
})

test('start a class, poll a student and run Raft on their device', async ({ newDevice }) => {
  test.slow()
  const instructor = await newDevice('Classroom')
  await startClass(instructor)
  const student = await newDevice('Classroom')
  await joinByCode(student, await instructor.locator('.class-code').innerText())
  await showLab(instructor, 'raft')
  await expect(student.locator('swarm-lab .node').first()).toBeVisible()

  await askClass(instructor, 'Yes, or no?')
  await predict(student, 'No')
  await expect(instructor.getByText(/1 of 1 ha(s|ve) predicted/)).toBeVisible()
  await next(instructor)
  await instructor.getByLabel('Correct answer').selectOption('No')
  await expect(student.locator('.counts')).toContainText('Correct answer')

  await runOnDevices(instructor)
  await expect(ownNodeOn(student)).toBeVisible({ timeout: 60_000 })
  await openPanel(instructor, 'seats')
  await expect(instructor.locator('.seat', { hasText: '(leader)' })).toHaveCount(1, { timeout: 60_000 })
})
