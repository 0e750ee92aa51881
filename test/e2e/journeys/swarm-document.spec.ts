// This journey follows the shared document's experiments with a second tab open, and then edits by hand.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import {
  captionOn,
  cardOn,
  expectExperiment,
  expectToFit,
  expectWindows,
  openActivity,
  overviewOn,
  runExperiment,
  setOnline,
} from './swarm.ts'
import { test } from './visitor.ts'

const editorOn = (page: Page) => cardOn(page).getByRole('textbox')
const mergedOn = (page: Page) => overviewOn(page).locator('.merged .excerpt')

test('fork the text, merge concurrent edits in two tabs, and reload', async ({ newTab }) => {
  test.slow()
  const first = await newTab()
  await openActivity(first, 'Shared document')
  await expect(cardOn(first)).toContainText('In sync with 3 peers', { timeout: 30_000 })
  const second = await newTab()
  await openActivity(second, 'Shared document')
  await expectWindows(first, ['This tab Elk Owl Yak', 'Tab 2 Fox'])
  await expect(cardOn(second)).toContainText('In sync with 3 peers', { timeout: 30_000 })

  await runExperiment(first, 'Type a word')
  await expect(editorOn(second)).toHaveText('pizza kiwi sushi')
  await expect(editorOn(second).getByTitle('Elk')).toHaveText('kiwi')
  await expect(overviewOn(first).locator('.excerpt').last()).toHaveText('pizza kiwi sushi')
  await expectToFit(first)

  await runExperiment(first, 'Take Owl offline')
  await runExperiment(first, 'Edit your replica')
  await runExperiment(first, 'Edit Owl’s replica')
  await expect(editorOn(first)).toHaveText('pizza curry sushi')
  await expect(editorOn(second)).toHaveText('pizza taco kiwi sushi')
  await expectToFit(first)

  await runExperiment(first, 'Reconnect Owl')
  await expect(mergedOn(first)).toBeVisible({ timeout: 30_000 })
  const clientOf = async (word: string) => {
    const id = await overviewOn(first).locator('.item', { hasText: word }).locator('.id').getAttribute('title')
    return Number.parseInt(id!, 10)
  }
  const merged =
    (await clientOf('taco')) < (await clientOf('curry')) ? 'pizza taco curry sushi' : 'pizza curry taco sushi'
  for (const page of [first, second]) {
    await expect(mergedOn(page)).toHaveText(merged, { timeout: 30_000 })
    await expect(editorOn(page)).toHaveText(merged)
    await expect(overviewOn(page).locator('.columns .excerpt')).toHaveText([
      'pizza taco kiwi sushi',
      'pizza curry sushi',
    ])
    await expect(overviewOn(page).locator('.tombstone')).toHaveCount(1)
    await expect(captionOn(page)).toContainText('inserted at the same position')
    await expectExperiment(page, 'Try another conflict')
  }
  await expectToFit(first)

  // The visitor leaves the suggested path, and the button picks up from there.
  await setOnline(first, 'Yak', false)
  await editorOn(first).press('ControlOrMeta+Home')
  await editorOn(first).pressSequentially('hot ')
  await editorOn(second).press('ControlOrMeta+End')
  await editorOn(second).pressSequentially(' tea')
  await runExperiment(first, 'Reconnect Yak')
  for (const page of [first, second]) await expect(editorOn(page)).toHaveText(`hot ${merged} tea`, { timeout: 30_000 })
  await expect(captionOn(first)).toContainText('merged the edits of both sides')
  await expect(cardOn(first).locator('.peer-caret', { hasText: 'Fox' })).toHaveCount(1)

  // The second tab runs only one peer, so its round edits the other side in the first tab.
  for (const label of ['Try another conflict', 'Edit your replica', 'Edit Elk’s replica', 'Reconnect Elk'])
    await runExperiment(second, label)
  await expect(overviewOn(first).locator('.merged')).toContainText('all 4 replicas', { timeout: 30_000 })
  const text = await editorOn(second).innerText()
  expect(text.split(' ')).toEqual(expect.arrayContaining(['kiwi', 'tofu']))

  await second.close()
  await first.reload()
  await expect(editorOn(first)).toHaveText(text, { timeout: 30_000 })
  await expect(editorOn(first).getByTitle('Elk').filter({ hasText: 'taco' })).toHaveCount(1)
})

test('a tab that goes offline stays in both tabs’ diagrams, and its edits merge when it returns', async ({
  newTab,
}) => {
  const first = await newTab()
  await openActivity(first, 'Shared document')
  await expect(cardOn(first)).toContainText('In sync with 3 peers', { timeout: 30_000 })
  const second = await newTab()
  await openActivity(second, 'Shared document')
  await expectWindows(first, ['This tab Elk Owl Yak', 'Tab 2 Fox'])
  await expect(cardOn(second)).toContainText('In sync with 3 peers', { timeout: 30_000 })

  await setOnline(second, 'Fox', false)
  await expect(cardOn(first)).toContainText('In sync with 2 peers')
  await editorOn(second).press('ControlOrMeta+End')
  await editorOn(second).pressSequentially(' tea')
  await editorOn(first).press('ControlOrMeta+Home')
  await editorOn(first).pressSequentially('hot ')
  for (const page of [first, second])
    await expect(overviewOn(page).locator('.columns .excerpt')).toHaveText(['hot pizza sushi', 'pizza sushi tea'])
  await expect(overviewOn(first).locator('.columns')).toContainText('offline')
  await expect(editorOn(first)).toHaveText('hot pizza sushi')

  await setOnline(second, 'Fox', true)
  for (const page of [first, second]) await expect(mergedOn(page)).toHaveText('hot pizza sushi tea')
})
