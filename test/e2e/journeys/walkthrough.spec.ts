// An instructor captions their own run of a lab, and a student on another device steps through it.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import { openShareDialog } from '../elements/lab-sections.ts'
import { embedCode } from '../embedding/embed-dialog.ts'
import { test } from './visitor.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const captionOn = (page: Page) => page.locator('swarm-lab .sentences > p').first()
const plainText = '<b>Look</b> at {n1 blue} & {count, plural, other {#}}'

async function openEditor(page: Page): Promise<void> {
  await expect(button(page, 'Add captions')).toBeEnabled()
  await button(page, 'Add captions').press('Enter')
  await expect(page.getByRole('textbox', { name: 'Walkthrough title' })).toBeFocused()
}

async function addCaption(page: Page, title: string, text: string): Promise<void> {
  await button(page, /^Add a caption at/).press('Enter')
  await expect(page.getByRole('textbox', { name: 'Step title' })).toBeFocused()
  await page.keyboard.type(title)
  await page.keyboard.press('Tab')
  await page.keyboard.insertText(text)
  await expect(captionOn(page)).toHaveText(text)
}

test('caption a run, reload, and share it with a student', async ({ newTab, newDevice }) => {
  const author = await newTab('Labs')
  await author.getByRole('link', { name: 'Quorum replication' }).click()
  await openEditor(author)
  await author.getByRole('textbox', { name: 'Walkthrough title' }).fill('Week 3')
  await addCaption(author, 'Healthy', plainText)
  await author.locator('swarm-lab .node[data-node="n2"]').first().click()
  await author.getByRole('dialog').getByRole('button', { name: 'Crash node', exact: true }).click()
  await author.getByRole('textbox', { name: 'Walkthrough title' }).focus() // This pauses the run.
  await addCaption(author, 'Crash', 'One of them is gone.')
  await button(author, 'Remove this caption').press('Enter')
  await expect(button(author, 'Undo removal')).toBeFocused()
  await author.keyboard.press('Enter')
  await expect(captionOn(author)).toHaveText('One of them is gone.')

  await author.reload()
  await openEditor(author)
  await button(author, /^Week 3/).press('Enter')
  await expect(captionOn(author)).toHaveText(plainText)
  await button(author, 'Next').click()
  await openShareDialog(author)
  const link = await author.getByRole('textbox', { name: 'Link to this walkthrough' }).inputValue()
  const embeds = [await embedCode(author, 'Web page'), await embedCode(author, 'iframe')]

  const student = await newDevice()
  await student.goto(link)
  await expect(student.getByRole('heading', { name: 'Week 3' })).toBeVisible()
  await expect(student.locator('.player-track li')).toHaveText(['Healthy', 'Crash'])
  await expect(captionOn(student)).toHaveText(plainText)
  await button(student, 'Next').click()
  await expect(captionOn(student)).toHaveText('One of them is gone.')
  await expect(student.locator('swarm-lab .node[data-node="n2"]').first()).toHaveAccessibleName(/down|crashed/)
  await expect(button(student, 'Next')).toBeDisabled()

  const coursePage = new URL('/week-3.html', link).href
  await student.route(coursePage, route => route.fulfill({ contentType: 'text/html', body: embeds.join('') }))
  await student.goto(coursePage)
  await expect(captionOn(student)).toHaveText(plainText)
  await student.locator('iframe').scrollIntoViewIfNeeded()
  await expect(student.frameLocator('iframe').locator('.sentences > p').first()).toHaveText(plainText)
})
