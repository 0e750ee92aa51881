// Tests how elements show and report write permission for a document with an owner.

// @module-tag full

import { type BrowserContext, expect, type Page } from '@playwright/test'
import type {} from '../../../src/elements/documents/events.ts'
import type { DocumentWarning, SharedDocument } from '../../../src/services/documents/public-types.ts'
import { grantWriting, newDocumentKeys, type WritePermit } from '../../../src/services/documents/write-permission.ts'
import { type DocumentsPageFixture, test } from './documents-page-fixture.ts'

let documents: DocumentsPageFixture
test.beforeEach(({ documents: opened }) => {
  documents = opened
})

const owner = newDocumentKeys()
const writer = newDocumentKeys()
const grant = grantWriting({ name: 'notes', secretKey: owner.secretKey, writerKey: writer.publicKey })
const editorIn = (page: Page) => page.locator('swarm-editor')
const badgeIn = (page: Page) => editorIn(page).locator('.badge')
const textIn = (page: Page) => editorIn(page).locator('.cm-content')
const people = (page: Page) => editorIn(page).getByRole('list', { name: 'People in this document' })

interface Watched extends HTMLElement {
  opened: SharedDocument
  errors: DocumentWarning[]
}

async function openAs(context: BrowserContext, name: string, permit: WritePermit | null): Promise<Page> {
  const page = await documents.open(context, name, '#room=cs101')
  await editorIn(page).evaluate(
    (element, [name, key, permit]) => {
      const editor = element as Watched
      editor.setAttribute('name', name)
      editor.setAttribute('owner', key)
      Object.assign(editor, { permit, errors: [] })
      editor.addEventListener('swarm-document-opened', ({ detail }) => void (editor.opened = detail.document))
      editor.addEventListener('swarm-document-warning', ({ detail }) => void editor.errors.push(detail))
    },
    [name, owner.publicKey, permit] as const,
  )
  return page
}

test('everyone sees who may write, and a reader is told why their edits stay local', async ({ context }) => {
  const ann = await openAs(context, 'Ann', { secretKey: owner.secretKey })
  const bob = await openAs(context, 'Bob', { secretKey: writer.secretKey, grant })
  const eve = await openAs(context, 'Eve', null)
  for (const page of [ann, bob, eve]) {
    await expect(badgeIn(page)).toContainText(/in sync with \w+ and \w+/)
    for (const [name, pens] of [
      ['Ann', 1],
      ['Bob', 1],
      ['Eve', 0],
    ] as const)
      await expect(people(page).getByRole('listitem').filter({ hasText: name }).getByRole('img')).toHaveCount(pens)
  }
  await expect(badgeIn(eve)).toContainText('view only')
  await expect(textIn(eve)).toHaveAttribute('contenteditable', 'false')
  await expect(textIn(eve)).not.toContainText('Write here') // as a writer is told
  const errors = await editorIn(eve).evaluate(element => {
    const { opened, errors } = element as Watched
    opened.doc.getText('text').insert(0, 'by a script')
    return errors
  })
  expect(errors).toEqual([{ type: 'unshared' }])
  await expect(eve.getByRole('alert')).toHaveText('You do not have write permission: your changes are not shared.')
  await textIn(bob).focus()
  await bob.keyboard.type('by a writer')
  await expect(textIn(ann)).toContainText('by a writer')
  await expect(textIn(eve)).toContainText('by a writer')
  await expect(textIn(ann)).not.toContainText('script')
})

test('readers do not forward a document, and are told to wait for a writer', async ({ context }) => {
  await openAs(context, 'Bob', null)
  const cleo = await openAs(context, 'Cleo', null)
  await expect(editorIn(cleo).getByRole('status')).toContainText('No one who has this document is online')
  await expect(textIn(cleo)).toBeHidden()
  await openAs(context, 'Ann', { secretKey: owner.secretKey })
  await expect(badgeIn(cleo)).toContainText(/in sync with \w+ and \w+/)
})

test('an invalid owner key or a forged permit shows a specific error until it is corrected', async ({ context }) => {
  const page = await openAs(context, 'Eve', { secretKey: writer.secretKey })
  const alert = editorIn(page).getByRole('alert')
  await expect(alert).toContainText('permit: the write permission is not valid for this document')
  await editorIn(page).evaluate(editor => {
    editor.setAttribute('lang', 'es')
    editor.setAttribute('owner', '<b>') // while the Spanish texts are still loading
  })
  await expect(alert).toContainText('owner: se esperaba una clave pública de 64 dígitos hexadecimales')
  await editorIn(page).evaluate(editor => editor.removeAttribute('lang'))
  await expect(alert).toContainText('owner: expected a public key')
  await editorIn(page).evaluate(
    (editor, [key, permit]) => {
      editor.setAttribute('owner', key)
      Object.assign(editor, { permit })
    },
    [owner.publicKey, { secretKey: writer.secretKey, grant }] as const,
  )
  await expect(textIn(page)).toHaveAttribute('contenteditable', 'true')
})

test('a document opens in the previous language if the new translation fails to load', async ({ context }) => {
  const page = await openAs(context, 'Eve', null)
  await expect(textIn(page)).toHaveAttribute('contenteditable', 'false')
  await context.route('**/ui-*.js', route => route.abort())
  await editorIn(page).evaluate(editor => {
    editor.setAttribute('lang', 'es')
    editor.setAttribute('owner', '')
  })
  await expect(textIn(page)).toHaveAttribute('contenteditable', 'true')
  await expect(editorIn(page).getByRole('button', { name: 'Undo' })).toBeVisible()
  const errors = documents.errors.splice(0).map(message => message.split(':')[0])
  expect(new Set(errors)).toEqual(new Set(['Failed to load resource', 'Failed to fetch dynamically imported module']))
})

test('a permit applies while a second element shows the document, and edits are kept without a store', async ({
  context,
}) => {
  await context.addInitScript(() => Object.defineProperty(window, 'indexedDB', { value: undefined }))
  const eve = await openAs(context, 'Eve', null)
  const ann = await openAs(context, 'Ann', null)
  await editorIn(ann).evaluate(editor => editor.after(Object.assign(editor.cloneNode(), { readonly: true })))
  await editorIn(ann).last().scrollIntoViewIfNeeded()
  await expect(textIn(ann)).toHaveCount(2)
  const editor = editorIn(ann).first()
  const text = editor.locator('.cm-content')
  const setPermit = (permit: WritePermit | null) =>
    editor.evaluate((element, permit) => void Object.assign(element, { permit }), permit)
  await setPermit({ secretKey: owner.secretKey })
  await expect(text).toHaveAttribute('contenteditable', 'true')
  await text.pressSequentially('kept')
  await expect(textIn(eve)).toContainText('kept')
  await setPermit(null)
  await expect(text).toHaveAttribute('contenteditable', 'false')
  await expect(textIn(ann)).toHaveText(['kept', 'kept']) // not from Eve: readers pass nothing on
  await expect(people(eve).getByRole('listitem')).toHaveCount(2)
  await expect(people(eve).getByRole('img')).toHaveCount(0)
  await setPermit({ secretKey: writer.secretKey })
  await expect(editor.getByRole('alert')).toContainText('permit: the write permission is not valid')
  await setPermit({ secretKey: writer.secretKey, grant })
  await expect(text).toHaveAttribute('contenteditable', 'true')
  await editor.evaluate(element => element.remove())
  await expect(badgeIn(ann)).toContainText('view only')
  await expect(textIn(ann)).toHaveText('kept')
})

test('the undo history survives losing a permit, but cannot be used without one', async ({ context }) => {
  const permit = { secretKey: owner.secretKey }
  const [eve, ann] = [await openAs(context, 'Eve', null), await openAs(context, 'Ann', permit)]
  const setPermit = async (permit: WritePermit | null) => {
    await editorIn(ann).evaluate((element, permit) => void Object.assign(element, { permit }), permit)
    await expect(textIn(ann)).toHaveAttribute('contenteditable', `${permit !== null}`)
  }
  await expect(badgeIn(ann)).toContainText('in sync with Eve')
  await textIn(ann).press('x')
  await setPermit(null)
  await textIn(ann).press('Control+z')
  for (const page of [ann, eve]) await expect(textIn(page)).toHaveText('x')
  await setPermit(permit)
  await textIn(ann).press('Control+z')
  await expect(textIn(eve)).toHaveText('')
})
