// This journey edits the home page's shared document in two tabs, with one peer offline for a while.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import { cardOf, expectFullMesh, openWidget, widgetOn } from './swarm.ts'
import { test } from './visitor.ts'

const editorOf = (page: Page, name: string) => cardOf(page, name).getByRole('textbox')
const linesOf = (page: Page, name: string) => editorOf(page, name).locator('.cm-line')

test('edit offline and in another tab, reconnect, and reload', async ({ newTab }) => {
  test.slow()
  const first = await newTab()
  await openWidget(first, 'Shared document')
  await expectFullMesh(first, 4)
  const second = await newTab()
  await openWidget(second, 'Shared document')
  await expect(cardOf(first, 'Fox')).toContainText('In sync with 4 peers', { timeout: 30_000 })

  await cardOf(first, 'Fox').getByRole('button', { name: 'Go offline' }).click()
  await expect(cardOf(first, 'Fox')).toContainText('No peers')
  await editorOf(first, 'Fox').press('ControlOrMeta+End')
  await editorOf(first, 'Fox').pressSequentially(' by Fox')
  await editorOf(second, 'You').press('ControlOrMeta+Home')
  await editorOf(second, 'You').press('End')
  await editorOf(second, 'You').pressSequentially(' to read')
  const middle = ['- Lamport, 1978', '- Paxos, 1998']
  await expect(linesOf(first, 'Owl')).toHaveText(['# Papers to read', ...middle, '- Raft, 2014'])
  await expect(linesOf(first, 'Fox')).toHaveText(['# Papers', ...middle, '- Raft, 2014 by Fox'])
  await expect(cardOf(first, 'Owl').locator('.peer-caret', { hasText: 'Bee' })).toHaveCount(1)
  await expect(widgetOn(first).locator('.legend')).toContainText('message')

  await cardOf(first, 'Fox').getByRole('button', { name: 'Reconnect' }).click()
  const merged = ['# Papers to read', ...middle, '- Raft, 2014 by Fox']
  await expect(linesOf(second, 'You')).toHaveText(merged, { timeout: 30_000 })
  await expect(linesOf(first, 'Fox')).toHaveText(merged)
  await expect(widgetOn(first)).toContainText('Merged.')

  await second.close()
  await first.reload()
  await expect(linesOf(first, 'You')).toHaveText(merged, { timeout: 30_000 })
})
