// The editor must stay usable when a peer sends malicious text or presence.

import { expect, type Page } from '@playwright/test'
import { paragraphLengthMax, wordLengthMax } from '../../../src/elements/documents/editor/split-long-text.ts'
import type { SwarmEditor } from '../../../src/elements/documents/editor/swarm-editor.ts'
import { documentOf, test, textIn } from './documents-page-fixture.ts'

/** Writes directly to the document, bypassing the editor. */
async function write(page: Page, markdown: string): Promise<void> {
  await expect(textIn(page)).toBeVisible()
  const shared = await documentOf(page)
  await shared.evaluate(({ doc }, markdown) => doc.getText('text').insert(0, markdown), markdown)
}

const emphasis = (depth: number) => `${'*'.repeat(2 * depth)}deep${'*'.repeat(2 * depth)}\n\n`

test('deeply nested emphasis and a one-megabyte paragraph leave the page usable', async ({ context, documents }) => {
  const ann = await documents.open(context, 'Ann', '#room=cs101')
  const eve = await documents.open(context, 'Eve', '#room=cs101')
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

test('a very long word wraps in the preview without losing characters, even if it spans elements', async ({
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

test('a very long paragraph or code block is laid out in parts', async ({ context, documents }) => {
  const ann = await documents.open(context, 'Ann', '')
  await expect(textIn(ann)).toBeVisible()
  const shared = await documentOf(ann)
  const lines = `${'aא'.repeat(30)}\n`.repeat(200)
  const markdown = `${lines}\n~~~\n${lines}${'x'.repeat(wordLengthMax + 1)}`
  await shared.evaluate(({ doc }, markdown) => doc.getText('text').insert(0, markdown), markdown)
  const blocks = ann.locator('swarm-editor .preview-page div')
  await expect(blocks.locator('wbr')).toHaveCount(1)
  const parts = await blocks.allTextContents()
  expect(parts.join('').match(/א/g)).toHaveLength(2 * 200 * 30)
  expect(Math.max(...parts.map(({ length }) => length))).toBeLessThanOrEqual(paragraphLengthMax)
})

test('table cells inside deeply nested quotes do not merge into one long paragraph', async ({ context, documents }) => {
  const ann = await documents.open(context, 'Ann', '')
  await write(ann, ['a', '-', 'b', 'c'].map(cell => `${'>'.repeat(99)}|${cell}|\n`).join(''))
  await expect(ann.getByRole('region', { name: 'Preview' }).locator('td')).toHaveText(['b', 'c'])
})

test('presence updates on every frame take little time, even in an element that renders slowly', async ({
  context,
  documents,
}) => {
  const ann = await documents.open(context, 'Ann', '')
  await expect(textIn(ann)).toBeVisible()
  const editor = ann.locator('swarm-editor')
  const renderingShare = await editor.evaluate(
    async (element: SwarmEditor, { awareness }) => {
      const [startMs, renderMs] = [performance.now(), 20]
      let renderCount = 0
      element.addController({
        hostUpdate() {
          renderCount++
          for (const endMs = performance.now() + renderMs; performance.now() < endMs; );
        },
      })
      for (let frame = 1; frame <= 60; frame++) {
        awareness.setLocalStateField('user', { name: `Ann ${frame}` })
        await new Promise(requestAnimationFrame)
      }
      return (renderCount * renderMs) / (performance.now() - startMs)
    },
    await documentOf(ann),
  )
  expect(renderingShare).toBeLessThan(0.25)
  await expect(editor.getByRole('button', { name: 'Ann 60' })).toBeVisible()
})
