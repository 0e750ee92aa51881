// Tests <swarm-editor> in real tabs under a strict Content Security Policy: convergence, presence, local undo and
// markup injection.

import { type BrowserContext, chromium, expect, type Page } from '@playwright/test'
import { startRelay } from '../../../src/server/server.ts'
import { expectAccessible, findAccessibilityViolations } from './accessibility-checks.ts'
import { DocumentsPageFixture, documentOf, editorIn, scrollToBoard, test, textIn } from './documents-page-fixture.ts'

let documents: DocumentsPageFixture
test.beforeEach(({ documents: opened }) => {
  documents = opened
})

const tool = (page: Page, name: string) => editorIn(page).getByRole('button', { name, exact: true })

async function openAs(context: BrowserContext, name: string, query = '#room=cs101'): Promise<Page> {
  const page = await documents.open(context, name, query)
  await expect(textIn(page)).toBeVisible()
  return page
}

/** The lines of the text. */
async function written(page: Page): Promise<string> {
  return await textIn(page).evaluate(text => {
    const copy = text.cloneNode(true) as HTMLElement
    for (const drawn of copy.querySelectorAll('.cm-placeholder')) drawn.remove()
    return [...copy.querySelectorAll('.cm-line')].map(line => line.textContent).join('\n')
  })
}

async function type(page: Page, text: string): Promise<void> {
  await textIn(page).focus()
  await page.keyboard.press('Control+End')
  await page.keyboard.type(text)
}

const lettersOf = (text: string) => [...text.replace(/\s/g, '')].sort().join('')

test("three tabs typing at once converge, and show each other's named cursors", async ({ context }) => {
  const [ann, bob, eve] = [await openAs(context, 'Ann'), await openAs(context, 'Bob'), await openAs(context, 'Eve')]
  const three = [ann, bob, eve]
  for (const page of three) await expect(editorIn(page).locator('.badge')).toContainText(/in sync with \w+ and \w+/)
  const words = ['lettuce\n', 'paragraph\n', 'quicksand\n']
  await Promise.all(three.map((page, index) => type(page, words[index]!)))
  for (const page of three)
    await expect.poll(async () => lettersOf(await written(page))).toBe(lettersOf(words.join('')))
  for (const page of [bob, eve]) await expect.poll(() => written(page)).toBe(await written(ann))
  await expect(editorIn(ann).locator('.peer-name').filter({ hasText: 'Bob' })).toHaveCount(1)
  await expect(editorIn(ann).locator('.peer-name').filter({ hasText: 'Eve' })).toHaveCount(1)
  await expect(editorIn(ann).getByRole('list', { name: 'People in this document' })).toContainText('Bob')
  await eve.close()
  await expect(editorIn(ann).locator('.peer-name').filter({ hasText: 'Eve' })).toHaveCount(0)
  await expect(editorIn(ann).locator('.unseen[aria-live]')).toHaveText('Eve has left.')
})

test('a key is not lost if the text changes right after it is typed', async ({ context }) => {
  const page = await openAs(context, 'Ann', '')
  const shared = await documentOf(page)
  // Stands in for a scroll or an animation frame that the browser handles in the same task as the key.
  await shared.evaluate(({ doc }) => addEventListener('input', () => doc.getText('text').insert(0, '>')))
  await type(page, 'abc')
  await expect.poll(() => shared.evaluate(({ doc }) => doc.getText('text').toString())).toBe('>>>abc')
})

test('undo reverts only local edits, from the keyboard or the toolbar', async ({ context }) => {
  const [ann, bob] = [await openAs(context, 'Ann'), await openAs(context, 'Bob')]
  await type(ann, 'from Ann.\n')
  await expect.poll(() => written(bob)).toBe('from Ann.\n')
  await expect(tool(bob, 'Undo')).toHaveAttribute('aria-disabled', 'true')
  await type(bob, 'from Bob.')
  await expect.poll(() => written(ann)).toBe('from Ann.\nfrom Bob.')
  await textIn(ann).focus()
  await ann.keyboard.press('Control+z')
  await expect.poll(() => written(bob)).toBe('from Bob.')
  await tool(ann, 'Redo').click()
  await expect.poll(() => written(bob)).toBe('from Ann.\nfrom Bob.')
  await tool(bob, 'Undo').click()
  await expect.poll(() => written(ann)).toBe('from Ann.\n')
})

test('text survives a reload without a room', async ({ context }) => {
  const page = await openAs(context, 'Ann', '')
  await expect(editorIn(page).locator('.badge')).toContainText('only in this browser')
  await type(page, 'kept')
  await expect(editorIn(page).locator('.badge')).toHaveAttribute('data-storage', 'saved')
  await page.reload()
  await expect.poll(() => written(page)).toBe('kept')
})

test("a user's name applies to every document on the page, and reaches other peers", async ({ context }) => {
  const [ann, bob] = [await openAs(context, ''), await openAs(context, 'Bob')]
  await scrollToBoard(ann, '.badge')
  await editorIn(ann)
    .getByRole('button', { name: /^\w+\d+ \(you\)$/ })
    .click()
  await ann.getByLabel('Your name').fill('Ann')
  await ann.keyboard.press('Enter')
  await expect(editorIn(ann).getByRole('button', { name: 'Ann (you)' })).toBeFocused()
  await expect(ann.locator('swarm-board').getByRole('button', { name: 'Ann (you)' })).toBeVisible()
  await expect(editorIn(bob).getByRole('list', { name: 'People in this document' })).toContainText('Ann')
})

test('the badge shows and announces the alone, offline and synchronized states', async ({ context }) => {
  const ann = await openAs(context, 'Ann')
  const badge = editorIn(ann).locator('.badge')
  await expect(badge).toContainText('no one else is online')
  await context.setOffline(true)
  await expect(badge).toHaveText(/Saved here\s+offline/)
  await type(ann, 'meanwhile')
  await expect(badge).toContainText('your changes are not sent yet, because you are offline')
  await context.setOffline(false)
  await expect(badge).toContainText('your changes are not sent yet, because no one else is online')
  const bob = await openAs(context, 'Bob')
  await expect(badge).toContainText('in sync with Bob')
  await expect.poll(() => written(bob)).toBe('meanwhile')
  await expect(badge.locator('[aria-live]')).toHaveText('in sync with Bob')
  await bob.close()
  await expect(badge).toContainText('no one else is online')
})

test('syncs offline edits through a relay', async ({ browser, pages }) => {
  const relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: pages.folder })
  const other = await chromium.launch()
  const contexts = await Promise.all([browser, other].map(one => one.newContext()))
  const atRelay = new DocumentsPageFixture(`http://127.0.0.1:${relay.port}/`)
  const [ann, bob] = await Promise.all(
    contexts.map(async (context, index) => {
      const page = await atRelay.open(context, ['Ann', 'Bob'][index]!, index === 0 ? '#room=cs101' : '')
      await expect(textIn(page)).toBeVisible()
      return page
    }),
  )
  await type(ann!, 'alone at first')
  await bob!.evaluate(() => document.querySelector('swarm-editor')!.setAttribute('room', 'cs101'))
  await expect.poll(() => written(bob!)).toBe('alone at first')
  await type(bob!, ', then together')
  await expect.poll(() => written(ann!)).toBe('alone at first, then together')
  await expect(editorIn(ann!).locator('.peer-name')).toContainText('Bob')
  expect(atRelay.errors).toEqual([])
  await other.close()
  await contexts[0]!.close()
  await relay.stop()
})

test('two browsers share a document by invitation, without a server @full', async ({ context }) => {
  const other = await chromium.launch()
  const elsewhere = await other.newContext()
  const ann = await openAs(context, 'Ann')
  await type(ann, 'by hand')
  await tool(ann, 'Invite').click()
  await ann.getByRole('button', { name: 'Invite without a server' }).click()
  await ann.getByRole('button', { name: 'Create an invitation' }).click()
  const invitation = await ann.getByLabel('Invitation', { exact: true }).inputValue()
  const bob = await openAs(elsewhere, 'Bob', `#room=cs101&invitation=${invitation}`)
  const answer = bob.getByLabel('Answer', { exact: true })
  await expect(bob.getByRole('dialog')).toContainText('Accept it only if you trust its sender')
  await expect(answer).toHaveCount(0)
  await bob.getByRole('button', { name: 'Accept' }).press('Enter')
  await expect(answer).toHaveValue(/^swarm\d+\./)
  for (const colorScheme of ['light', 'dark'] as const) {
    await bob.emulateMedia({ colorScheme })
    expect(await findAccessibilityViolations(bob)).toEqual([])
  }
  await ann.getByLabel('Received invitation or answer').fill(await answer.inputValue())
  await ann.getByRole('button', { name: 'Accept' }).click()
  await expect(ann.getByText('Connected.')).toBeVisible()
  await expect.poll(() => written(bob)).toBe('by hand')
  await other.close()
})

test('moving to another room hides the invitation to the previous one', async ({ context }) => {
  const ann = await openAs(context, 'Ann')
  const openDialog = async () => {
    await tool(ann, 'Invite').click()
    await ann.getByRole('button', { name: 'Invite without a server' }).click()
    await expect(ann.getByRole('dialog')).toBeVisible()
  }
  await openDialog()
  await ann.getByRole('button', { name: 'Create an invitation' }).click()
  await expect(ann.getByLabel('Invitation', { exact: true })).toHaveValue(/^swarm\d+\./)
  await editorIn(ann).evaluate(editor => editor.setAttribute('room', 'cs102'))
  await expect(ann.getByRole('dialog')).toHaveCount(0)
  await openDialog()
  await expect(ann.getByLabel('Invitation', { exact: true })).toHaveCount(0)
})

test('the editor warns and keeps working when storage is unavailable', async ({ context }) => {
  await context.addInitScript(() => {
    indexedDB.open = () => {
      throw new DOMException('not here', 'SecurityError')
    }
  })
  const page = await openAs(context, 'Ann', '')
  await expect(editorIn(page).getByRole('alert')).toContainText('This browser cannot store data for this page')
  await expect(editorIn(page).locator('.badge')).toContainText('Not saved')
  await type(page, 'all the same')
  await expect.poll(() => written(page)).toBe('all the same')
})

test('peers cannot inject markup through user names, text, Markdown or document names', async ({ context }) => {
  const markup = '<img src=x onerror="window.hit=1">'
  const eve = await openAs(context, markup)
  const ann = await openAs(context, 'Ann')
  await type(
    eve,
    [
      markup,
      '<script>window.hit=1</script>',
      '[run](javascript:window.hit=1) [data](data:text/html,hi) [here](./room.html) [good](https://example.org/)',
      '<https://example.org/auto>',
      '![image](https://example.org/p.png)',
      '[odd]: javascript:window.hit=1 "title"',
    ].join('\n\n'),
  )
  const preview = editorIn(ann).getByRole('region', { name: 'Preview' })
  await expect(preview).toContainText('<script>window.hit=1</script>')
  await expect(preview.getByRole('link')).toHaveText(['good', 'https://example.org/auto', 'image'])
  for (const link of await preview.getByRole('link').all())
    expect(await link.getAttribute('rel')).toBe('noopener noreferrer nofollow ugc')
  await expect(editorIn(ann).locator('.peer-name')).toContainText('<img src=x')
  await ann.evaluate(name => document.querySelector('swarm-editor')!.setAttribute('document', name), markup)
  await expect(editorIn(ann).locator('.title')).toHaveText(markup)
  for (const page of [ann, eve]) {
    expect(await page.locator('swarm-editor img:not(.cm-widgetBuffer), swarm-editor script').count()).toBe(0)
    expect(await page.evaluate(() => 'hit' in window)).toBe(false)
  }
})

test('invalid cursor positions and non-text content do not break the editor', async ({ context }) => {
  const [ann, eve] = [await openAs(context, 'Ann'), await openAs(context, 'Eve')]
  await type(ann, 'steady')
  await expect.poll(() => written(eve)).toBe('steady')
  // A valid position can have further fields of any size, and cursors are located at each keystroke.
  await ann.evaluate(() => {
    const { stringify } = JSON
    JSON.stringify = (value, ...rest: []) => {
      if (value?.padding !== undefined) document.title = 'padding was read'
      return stringify(value, ...rest)
    }
  })
  const shared = await documentOf(eve)
  await shared.evaluate(({ doc, awareness }) => {
    const places = [
      'here',
      {},
      { tname: 'other' },
      { item: { client: -1, clock: 1e99 } },
      { type: { client: 7, clock: 7 } },
      { tname: 'text', padding: [] },
    ]
    for (const place of places) awareness.setLocalStateField('cursor', { anchor: place, head: place })
    awareness.setLocalStateField('user', { name: { toString: 1 }, color: 'url(https://example.org/)' })
    doc.getText('text').insertEmbed(3, { image: 'x' })
    doc.getText('text').insert(4, 'a\rb')
  })
  await expect.poll(() => written(ann)).toContain('dy')
  await expect(editorIn(ann).locator('.peer-name')).toHaveCount(1)
  await type(ann, '!')
  await expect.poll(async () => (await written(eve)).endsWith('dy!')).toBe(true)
  await expect(ann).not.toHaveTitle('padding was read')
})

test('a remote selection never splits a character', async ({ context }) => {
  const [ann, eve] = [await openAs(context, 'Ann'), await openAs(context, 'Eve')]
  const shared = await documentOf(eve)
  await shared.evaluate(({ doc, awareness }) => {
    doc.getText('text').insert(0, 'ab😀cd')
    const [anchor, head] = [0, 3].map(clock => ({ item: { client: doc.clientID, clock } }))
    awareness.setLocalStateField('cursor', { anchor, head })
  })
  await expect(editorIn(ann).locator('.peer-selection')).toHaveText('ab')
})

test('an invalid attribute is named in an error and reported to the page', async ({ page, pages }) => {
  await page.goto(`${pages.origin}host/documents.html`)
  await expect(textIn(page)).toBeVisible()
  const alert = editorIn(page).getByRole('alert')
  const set = (name: string, value: string) =>
    page.evaluate(([name, value]) => document.querySelector('swarm-editor')!.setAttribute(name!, value!), [name, value])
  await set('document', 'x'.repeat(300))
  await expect(alert).toHaveText('Could not open: document: expected 1 to 256 characters, got 300')
  await set('document', 'notes')
  await set('room', 'x'.repeat(65))
  await expect(alert).toHaveText('Could not open: room: expected 0 to 64 characters, got 65')
  await set('room', 'cs101')
  await set('relays', 'javascript:alert(1)')
  await expect(alert).toContainText('relays: expected addresses such as wss://')
  await set('relays', '')
  await expect(textIn(page)).toBeVisible()
})

test('a version can be named, shows its changes, and is restored as a new edit', async ({ context }) => {
  const [ann, bob] = [await openAs(context, 'Ann'), await openAs(context, 'Bob')]
  const versions = ann.getByRole('combobox', { name: 'Version' })
  await type(ann, 'first\nsecond')
  await tool(ann, 'History').click()
  await tool(ann, 'Name this version').click()
  await ann.keyboard.type('<b>draft</b>\n')
  await expect(versions).toBeFocused()
  await ann.keyboard.press('Escape')
  await expect.poll(() => written(bob)).toBe('first\nsecond')
  await textIn(bob).focus()
  await bob.keyboard.press('Control+a')
  await bob.keyboard.insertText('third')
  await expect.poll(() => written(ann)).toBe('third')
  await tool(ann, 'History').click()
  await expect(versions.locator('option')).toHaveText([/Text was deleted$/, /★ <b>draft<\/b>$/])
  await expect(editorIn(ann).locator('.changes del')).toHaveText(['first', 'second'])
  await expect(editorIn(ann).locator('.changes ins')).toHaveText('third')
  await versions.press('ArrowDown')
  await expect(editorIn(ann).locator('.changes ins')).toHaveText(['first', 'second'])
  await tool(ann, 'Go back to this version').click()
  await expect.poll(() => written(bob)).toBe('first\nsecond')
})

test('remote cursor labels do not leak into the text on a slow computer @full', async ({ context }) => {
  const [ann, bob] = [await openAs(context, 'Ann'), await openAs(context, 'Bob')]
  const devTools = await context.newCDPSession(bob)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: 8 })
  await type(ann, 'first\nsecond')
  await expect(editorIn(bob).locator('.peer-name')).toContainText('Ann')
  await expect.poll(() => written(bob)).toBe('first\nsecond')
  await textIn(bob).focus()
  await bob.keyboard.press('Control+a')
  await bob.keyboard.type('third')
  await expect.poll(() => written(ann)).toBe('third')
})

test('an incrementally updated preview matches a fresh render', async ({ context }) => {
  const page = await openAs(context, 'Ann', '')
  const preview = editorIn(page).locator('.preview-page')
  const blocks = [
    '# Title',
    'one [odd] `two`',
    '- a',
    '- b',
    '> said',
    '```',
    'code',
    '```',
    '| a | b |',
    '|---|---|',
    '| 1 | 2 |',
  ]
  await textIn(page).focus()
  await page.keyboard.insertText(`${blocks.slice(0, 2).join('\n\n')}\n\n${blocks.slice(2).join('\n')}\n\nlast\n`)
  await expect(preview).toContainText('last')
  const edits: readonly (readonly [string, string])[] = [
    ['Control+End', '\n\n[odd]: https://example.org/\n'], // another block becomes a link by it
    ['Control+Home', 'before\n\n'],
    ['ArrowDown', '\nbetween\n\n'],
    ['Control+End', '## end'],
  ]
  for (const [key, text] of edits) {
    await page.keyboard.press(key)
    await page.keyboard.insertText(text)
  }
  await expect(preview).toContainText('end')
  await expect(preview.getByRole('link')).toHaveText('odd')
  const piecemeal = await preview.innerHTML()
  await editorIn(page).evaluate(editor => editor.replaceWith(editor.cloneNode()))
  await expect(preview).toContainText('end')
  await expect.poll(() => preview.innerHTML()).toBe(piecemeal)
  await textIn(page).focus()
  await page.keyboard.press('Control+a')
  await page.keyboard.press('Delete')
  await expect(preview).toBeEmpty()
})

test('two editors on a page share a document, and removing the last one leaves the room', async ({ context }) => {
  const [ann, bob] = [await openAs(context, 'Ann'), await openAs(context, 'Bob')]
  await ann.evaluate(() => {
    const editor = document.querySelector('swarm-editor')!
    editor.before(editor.cloneNode())
  })
  const texts = ann.locator('swarm-editor .cm-content')
  await expect(texts).toHaveCount(2)
  await type(bob, 'for both')
  await expect(texts).toHaveText([/for both/, /for both/])
  await expect(editorIn(bob).locator('.badge')).toContainText('in sync with Ann')
  await ann.evaluate(() => document.querySelector('swarm-editor')!.remove())
  await type(bob, ', and for one')
  await expect(texts).toHaveText([/for both, and for one/])
  await ann.evaluate(() => document.querySelector('swarm-editor')!.remove())
  await expect(editorIn(bob).locator('.badge')).toContainText('no one else is online')
})

test('invisible characters are shown as code points', async ({ context }) => {
  const page = await openAs(context, 'Ann', '')
  await textIn(page).focus()
  await page.keyboard.insertText('pay \u202e100 to\u200b Eve')
  await expect(textIn(page).locator('.code-point')).toHaveText(['U+202E', 'U+200B'])
})

test('the toolbar, indentation, leaving the editor and read-only mode work by keyboard', async ({ context }) => {
  const page = await openAs(context, 'Ann', '')
  await textIn(page).focus()
  await page.keyboard.type('a')
  await page.keyboard.press('Tab')
  await page.keyboard.type('b')
  await expect.poll(() => written(page)).toBe('  ab')
  await page.keyboard.press('Shift+Tab')
  await expect.poll(() => written(page)).toBe('ab')
  await page.keyboard.press('Escape')
  await page.keyboard.press('Tab')
  await expect(editorIn(page).getByRole('region', { name: 'Preview' })).toBeFocused()
  await textIn(page).focus()
  await page.keyboard.press('Control+a')
  await page.keyboard.press('Escape')
  for (const view of ['Read', 'Split', 'Write']) {
    await page.keyboard.press('Shift+Tab')
    await expect(tool(page, view)).toBeFocused()
  }
  await page.keyboard.press('Shift+Tab')
  await expect(tool(page, 'Heading')).toBeFocused()
  await page.keyboard.press('ArrowRight')
  await expect(tool(page, 'Bold')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect.poll(() => written(page)).toBe('**ab**')
  await page.evaluate(() => document.querySelector('swarm-editor')!.setAttribute('readonly', ''))
  await expect(editorIn(page).locator('.badge')).toContainText('view only')
  await textIn(page).focus()
  await page.keyboard.type('more')
  await page.keyboard.press('Control+b')
  expect(await written(page)).toBe('**ab**')
  await expect(tool(page, 'Bold')).toHaveCount(0)
})

test('passes axe in both color schemes and in translation, with every panel open @full', async ({ context }) => {
  const [ann, bob] = [await openAs(context, 'Ann'), await openAs(context, 'Bob')]
  await type(bob, '# Title\n\n[a link](https://example.org) and `code`\n\n> quoted')
  await expect(editorIn(ann).locator('.peer-name')).toHaveCount(1)
  await editorIn(ann).getByRole('button', { name: 'Ann (you)' }).click()
  await expect(ann.getByLabel('Your name')).toBeVisible()
  const undo = { en: 'Undo', es: 'Deshacer', pt: 'Desfazer' }
  await expectAccessible(ann, { inEachLanguage: language => expect(tool(ann, undo[language])).toBeVisible() })
  await tool(bob, 'History').click()
  await expect(editorIn(bob).locator('.changes ins').first()).toBeVisible()
  await expectAccessible(bob)
})

test('an offscreen editor loads lazily, and one without a room never loads the network code', async ({
  page,
  pages,
}) => {
  const asked: string[] = []
  page.on('request', request => asked.push(new URL(request.url()).pathname.split('/').at(-1)!))
  const loaded = (name: string) => asked.some(path => path.startsWith(name))
  await page.setViewportSize({ width: 800, height: 120 })
  await page.goto(`${pages.origin}host/documents.html`)
  await expect.poll(() => loaded('swarm-editor')).toBe(true)
  await page.waitForLoadState('networkidle')
  expect(loaded('codemirror-editor')).toBe(false)
  await editorIn(page).scrollIntoViewIfNeeded()
  await expect(textIn(page)).toBeVisible()
  expect(loaded('codemirror-editor')).toBe(true)
  // The preview's code comes last, and must not count for the next page.
  await type(page, '# Title')
  await expect(editorIn(page).locator('.preview-page h2')).toBeAttached()
  expect(loaded('join-room')).toBe(false)
  asked.length = 0
  await page.goto(`${pages.origin}demo/examples/rooms/index.html`)
  await expect(page.getByRole('button', { name: 'Join' })).toBeVisible()
  expect(asked.filter(path => /^(swarm-editor|swarm-board|codemirror-editor|yjs|markdown-)/.test(path))).toEqual([])
})
