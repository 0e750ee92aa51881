// Notes on several devices, which meet through a real relay: links, revoking, authors, history and background sync.

import { expect, type Page } from '@playwright/test'
import type { DocumentEventMap } from '../../../src/elements/documents/events.ts'
import type { SharedDocument } from '../../../src/services/documents/public-types.ts'
import { test } from '../journeys/visitor.ts'
import { openWindow } from '../open-window.ts'
import { attributionOn, buttonOn, createNote, joinAs, share, statusOn, textOn, titlesOn, type } from './notes-page.ts'

declare const opened: SharedDocument

/** Lets a test bypass the editor, as a script in the console could. */
const exposeDocument = (page: Page) =>
  page.addInitScript(() =>
    addEventListener('swarm-document-opened', event =>
      Object.assign(window, { opened: (event as DocumentEventMap['swarm-document-opened']).detail.document }),
    ),
  )

test('a link says that nobody is online, and a view link then shows the note without letting it be changed', async ({
  newDevice,
  homeUrl,
}) => {
  const [ann, eve] = [await newDevice('Notes'), await newDevice()]
  await createNote(ann, '# Diary')
  await createNote(ann, '# Minutes')
  const links = await share(ann, 'Ann')
  await ann.goto(`${homeUrl}health`)
  await exposeDocument(eve)
  await eve.goto(links.view)
  await expect(eve.getByRole('heading', { name: 'No one who has this document is online' })).toBeVisible()
  await expect(eve).toHaveURL(/notes\.html#note=\w+$/)

  await ann.goto(`${homeUrl}demo/notes.html`)
  await expect(eve.getByRole('heading', { name: 'Minutes' })).toBeVisible()
  await expect(statusOn(eve)).toHaveText(/in sync with Ann\s+view only/)
  await eve.evaluate(() => opened.doc.getText('text').insert(9, ' forged'))
  await type(ann, '\n\nApproved')
  await expect(eve.getByRole('region', { name: 'Preview' })).toContainText('Approved')
  await ann.reload() // A newly opened document compares its state with every peer's.
  await expect(statusOn(ann)).toContainText('in sync with')
  await expect(textOn(ann)).toHaveText('# MinutesApproved')
  await expect(titlesOn(eve)).toHaveCount(1)
})

test('after a note continues under new links, the old ones get no edits and the history remains', async ({
  newDevice,
}) => {
  const ann = await newDevice('Notes')
  await createNote(ann, '# Plan')
  const old = await share(ann, 'Ann')
  const bob = await joinAs(await newDevice(), 'Bob', old.edit)
  await type(bob, ' by Bob')
  await expect(textOn(ann)).toHaveText('# Plan by Bob')

  await buttonOn(ann, 'Share').click()
  await ann.getByText('Revoke access').click()
  await buttonOn(ann, 'Continue under new links').click()
  await expect(ann.getByLabel('Edit link')).not.toHaveValue(old.edit)
  const link = await ann.getByLabel('Edit link').inputValue()
  await ann.keyboard.press('Escape')
  await expect(bob.getByRole('alert')).toContainText('Ann has stopped using this link')
  await expect(statusOn(bob)).toContainText('no one else is online')
  await type(bob, ', vandalized')
  await type(ann, ', revised')
  const cleo = await joinAs(await newDevice(), 'Cleo', link)
  for (const page of [ann, cleo]) await expect(textOn(page)).toHaveText('# Plan by Bob, revised')
  await expect(textOn(bob)).toHaveText('# Plan by Bob, vandalized')
  await expect(cleo.getByRole('alert')).toHaveCount(0)
  await buttonOn(ann, 'History').click()
  await expect(ann.getByRole('option')).toHaveText([/Edited by Ann$/, /Edited by .*Bob/, /Edited by Ann$/])
})

test('a link with a password, as earlier releases made them, connects and is passed on unchanged @full', async ({
  newDevice,
}) => {
  const ann = await newDevice('Notes')
  await createNote(ann, '# Plan')
  const { edit } = await share(ann, 'Ann')
  const old = edit.replace(/&room-key=[\w-]+/, '').replace('&secret=', `&password=${'5f3a'.repeat(8)}&secret=`)
  const [bob, cleo] = [await newDevice(), await newDevice()]
  for (const page of [bob, cleo]) await page.goto(old)
  await expect(bob.getByRole('list', { name: 'People in this document' }).getByRole('listitem')).toHaveCount(2)
  await buttonOn(bob, 'Share').click()
  await expect(bob.getByLabel('Edit link')).toHaveValue(old)
})

test('text is colored by author after a reload, and an avatar leads to its cursor', async ({ newDevice }) => {
  const ann = await newDevice('Notes')
  await createNote(ann, `# Long\nfirst${'\n'.repeat(200)}`)
  const bob = await joinAs(await newDevice(), 'Bob', (await share(ann, 'Ann')).edit)
  await type(bob, 'last')
  await ann.reload()
  await expect.poll(() => attributionOn(ann)).toContain('Ann: first')
  await expect(statusOn(ann)).toContainText('in sync with Bob')
  await expect(textOn(ann).getByText('last')).not.toBeInViewport()
  await buttonOn(ann, 'Bob').click()
  await expect(ann.locator('.peer-name')).toBeInViewport()
  await expect.poll(() => attributionOn(ann)).toContain('Bob: last')
  await ann.getByLabel('Show authors').uncheck()
  await expect.poll(() => attributionOn(ann)).toEqual([])
})

test('a colleague’s deletion can be undone without losing later edits, and so can a restore', async ({ newDevice }) => {
  const ann = await newDevice('Notes')
  await createNote(ann, '# Minutes\nWe agreed on five servers.')
  const bob = await joinAs(await newDevice(), 'Bob', (await share(ann, 'Ann')).edit)
  for (const key of ['ControlOrMeta+End', 'Shift+Home', 'Delete', 'ArrowLeft']) await textOn(bob).press(key)
  await expect(textOn(ann)).toHaveText('# Minutes')
  await bob.keyboard.insertText(' of May')
  await expect(textOn(ann)).toHaveText('# Minutes of May')

  await buttonOn(ann, 'History').click()
  await expect(ann.getByRole('option')).toHaveText([/Edited by Bob$/, /Text was deleted$/, /Edited by Ann$/])
  await buttonOn(ann, 'Earlier version').click()
  await expect(ann.locator('.changes del')).toHaveText('We agreed on five servers.')
  await buttonOn(bob, 'History').click()
  await buttonOn(bob, 'Earlier version').click()
  await expect(buttonOn(bob, 'Bring back deleted text')).toBeVisible()
  await buttonOn(ann, 'Bring back deleted text').click()
  await expect(bob.getByText('The deleted text is back.')).toBeVisible()
  await expect(buttonOn(bob, 'Bring back deleted text')).toHaveCount(0)
  await bob.keyboard.press('Escape')
  await expect(textOn(bob)).toHaveText('# Minutes of MayWe agreed on five servers.')

  await buttonOn(ann, 'History').click()
  await ann.getByRole('combobox', { name: 'Version' }).press('End')
  await buttonOn(ann, 'Go back to this version').click()
  await expect(textOn(bob)).toHaveText('# MinutesWe agreed on five servers.')
  await buttonOn(ann, 'Undo the restore').click()
  await expect(textOn(bob)).toHaveText('# Minutes of MayWe agreed on five servers.')
})

test('edits count as not sent, even after a reload, until another device has them', async ({ newDevice, homeUrl }) => {
  const ann = await newDevice('Notes')
  await createNote(ann, '# Minutes')
  const { edit } = await share(ann, 'Ann')
  const otherTab = await openWindow(ann.context())
  await otherTab.goto(ann.url())
  await type(ann, ', tidied')
  await expect(textOn(otherTab)).toHaveText('# Minutes, tidied')
  await exposeDocument(ann)
  await ann.reload()
  await expect(statusOn(ann)).toContainText('your changes are not sent yet, because no one else is online')
  await expect(ann.getByRole('link', { name: 'Minutes, tidied Not sent yet' })).toBeVisible()

  const bob = await joinAs(await newDevice(), 'Bob', edit)
  await expect(ann.getByRole('link', { name: 'Minutes, tidied Shared' })).toBeVisible()
  await ann.waitForFunction(() => opened.status.confirmedCount === 2) // Bob and the other tab
  await bob.goto(`${homeUrl}health`)
  await expect(statusOn(ann)).toHaveText(/Saved here\s+no one else is online/)
})

test('the three notes that were opened last sync in the background @full', async ({ newDevice }) => {
  const [ann, bob] = [await newDevice('Notes'), await newDevice()]
  const links: string[] = []
  for (const number of [1, 2, 3, 4]) {
    await createNote(ann, `# Note ${number}`)
    links.push((await share(ann, number === 1 ? 'Ann' : undefined)).edit)
  }
  await createNote(ann, '# Private')
  await ann.reload()
  await bob.goto(links[0]!)
  await expect(bob.getByRole('heading', { name: 'No one who has this document is online' })).toBeVisible()
  for (const [index, link] of links.slice(1).entries()) {
    await bob.goto(link)
    await expect(textOn(bob)).toHaveText(`# Note ${index + 2}`)
    await type(bob, ' by Bob')
    await expect(ann.getByRole('link', { name: `Note ${index + 2} by Bob New changes` })).toBeVisible()
  }
  await expect(buttonOn(bob, 'Ann Syncing in the background')).toBeVisible()
  await expect(textOn(ann)).toHaveText('# Private')
})
