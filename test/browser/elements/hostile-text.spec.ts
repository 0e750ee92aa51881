// The element <swarm-editor> with a text that a malicious peer has written: the page of another stays usable.

import { expect, type Page } from '@playwright/test'
import { wordLengthMax } from '../../../src/elements/editor/long-words.ts'
import { documentOf, test } from './documents-page-fixture.ts'

const textIn = (page: Page) => page.locator('swarm-editor').getByRole('textbox', { name: 'Text', exact: true })

/** Writes past the editor, which is opened anew to get at its document. */
async function write(page: Page, markdown: string): Promise<void> {
  await expect(textIn(page)).toBeVisible()
  const shared = await documentOf(page)
  await shared.evaluate(({ doc }, markdown) => doc.getText('text').insert(0, markdown), markdown)
}

const emphasis = (depth: number) => `${'*'.repeat(2 * depth)}deep${'*'.repeat(2 * depth)}\n\n`

test('emphasis within thousands of others, and a paragraph of a megabyte, leave the page usable', async ({
  context,
  documents,
}) => {
  const ann = await documents.open(context, 'Ann', '?room=cs101')
  const eve = await documents.open(context, 'Eve', '?room=cs101')
  await write(eve, `${emphasis(1200)}${emphasis(20_000)}# Title\n\n${'a* '.repeat(330_000)}`)
  const preview = ann.getByRole('region', { name: 'Preview' })
  await expect(preview.locator('h2')).toHaveText('Title')
  await textIn(ann).focus()
  await ann.keyboard.press('Control+Home')
  await ann.keyboard.type('Hi ')
  await expect(preview.locator('p').first()).toHaveText('Hi deep')
  await expect(textIn(ann).locator('.md-strong').first()).toBeAttached()
  expect(await textIn(ann).locator('.md-strong').count()).toBeLessThan(200)
})

test('a very long word can be broken in the preview, also if it spans elements, and keeps its characters', async ({
  context,
  documents,
}) => {
  const ann = await documents.open(context, 'Ann', '')
  const marks = '\u0301'.repeat(wordLengthMax / 2)
  await write(ann, `a${marks.repeat(8)}\n\nb${`\`${marks}\`${marks}`.repeat(4)}\n\n${'short words '.repeat(200)}`)
  const paragraphs = ann.getByRole('region', { name: 'Preview' }).locator('p')
  await expect(paragraphs).toHaveCount(3)
  const shown = await paragraphs.evaluateAll(all =>
    all.map(paragraph => [paragraph.querySelectorAll('wbr').length, paragraph.textContent.length]),
  )
  const wordLength = 1 + 8 * marks.length
  expect(shown).toEqual([
    [4, wordLength],
    [4, wordLength],
    [0, 2399],
  ])
})
