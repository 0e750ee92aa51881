// Uses built sites in a new Chromium profile, and exports what they have saved as a fixture for the upgrade tests.
// Usage: `npm run record-profile [NAME VISIT=FOLDER...]`. By default, it records `dist/pages` under the package's version.

import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect as baseExpect, chromium, type Page } from '@playwright/test'
import manifest from '../../../package.json' with { type: 'json' }
import { exportProfile } from '../../unit/storage/browser-profile.ts'
import { profilesFolder, type RecordedProfile, type WrittenNote } from '../../unit/storage/recorded-profiles.ts'
import { loopbackLaunch } from '../network/test-page-server.ts'
import { blankPageUrl, fixedAddress, serveAtFixedAddress } from './fixed-address.ts'
import { buttonOn, chooseAction, statusOn, titlesOn, type } from './notes-page.ts'

const expect = baseExpect.configure({ timeout: 30_000 })

/** Receives the notes that the earlier visits have left, and returns those that exist afterward. */
type Visit = (page: Page, notes: readonly WrittenNote[]) => Promise<readonly WrittenNote[]>

async function addCard(page: Page, text: string): Promise<void> {
  await page.getByRole('button', { name: 'Add a card' }).first().click()
  await page.getByLabel('Card text').fill(text)
  await page.keyboard.press('Enter')
  await page.keyboard.press('Escape')
  await expect(buttonOn(page, text)).toBeVisible()
  await expect(page.locator('swarm-board .badge')).toContainText('Saved')
}

/** The Documents page opened each element only once it was in view. */
async function openDocumentsPage(page: Page, query = ''): Promise<void> {
  await page.goto(`${fixedAddress}demo/documents.html${query}`)
  for (const tag of ['swarm-board', 'swarm-editor']) {
    await page.locator(tag).scrollIntoViewIfNeeded()
    await expect(page.locator(`${tag} .badge`)).toContainText('Saved')
  }
}

async function openNotes(page: Page): Promise<void> {
  await page.goto(`${fixedAddress}demo/notes.html`)
  await expect(statusOn(page)).toBeVisible()
}

const visits: Readonly<Record<string, Visit>> = {
  async 'write-notes'(page, notes) {
    await openNotes(page)
    await type(page, '# Reading list\n\nPaxos Made Simple')
    await buttonOn(page, 'History').click()
    await buttonOn(page, 'Name this version').click()
    await page.getByLabel('Version name').fill('One paper')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('option', { name: 'One paper' })).toBeAttached()
    await buttonOn(page, 'Close').click()
    await buttonOn(page, 'New board').click()
    await page.getByLabel('Title of the board').fill('Sprint')
    await addCard(page, 'Fix the election')
    await expect(titlesOn(page)).toHaveText(['Sprint', 'Reading list'])
    return [
      ...notes,
      { kind: 'text', title: 'Reading list', content: 'Paxos Made Simple', version: 'One paper' },
      { kind: 'board', title: 'Sprint', content: 'Fix the election' },
    ]
  },

  // The remaining visits are for the Documents page, which Notes has replaced, and for upgrades from it.
  async 'write-documents'(page, notes) {
    const editor = page.locator('swarm-editor')
    const text = editor.getByRole('textbox', { name: 'Text', exact: true })
    await openDocumentsPage(page)
    await expect(text).toContainText('Trip to the sea')
    await text.fill('# Essay\n\nQuorums overlap.')
    await editor.getByRole('button', { name: 'Versions' }).click()
    await page.getByLabel('Version name').fill('First draft')
    await buttonOn(page, 'Save this version').click()
    await expect(editor.getByRole('slider', { name: 'Versions' })).toBeVisible()
    await addCard(page, 'Implement Raft')
    await openDocumentsPage(page, '?room=team')
    await text.fill('# Agenda\n\nElect a leader.')
    await expect(editor.locator('.badge')).toContainText('Saved')
    await page.reload()
    await expect(text).toContainText('Elect a leader.')
    return [
      ...notes,
      { kind: 'text', title: 'Essay', content: 'Quorums overlap.', version: 'First draft' },
      { kind: 'board', title: 'Untitled board', content: 'Implement Raft' },
      { kind: 'text', title: 'Agenda', content: 'Elect a leader.' },
    ]
  },
  async 'keep-nothing'(page, notes) {
    const text = page.getByRole('textbox', { name: 'Text', exact: true })
    await openDocumentsPage(page)
    await expect(text).toContainText('Trip to the sea')
    await expect(buttonOn(page, 'Book the bus')).toBeVisible()
    await openDocumentsPage(page, '?room=team')
    await text.fill('x')
    await text.press('Backspace')
    await expect(page.locator('swarm-editor .badge')).toContainText('Saved')
    return notes
  },
  async 'open-documents'(page, notes) {
    await openDocumentsPage(page)
    return notes
  },
  async 'delete-board'(page, notes) {
    await openNotes(page)
    await titlesOn(page).getByText('Untitled board').click()
    await expect(buttonOn(page, 'Implement Raft')).toBeVisible()
    await chooseAction(page, 'Delete')
    await page.getByText('Recently deleted').click()
    page.once('dialog', dialog => dialog.accept())
    await buttonOn(page, 'Delete permanently').click()
    await expect(page.getByText('Recently deleted')).toBeHidden()
    return notes.filter(({ title }) => title !== 'Untitled board')
  },
}

const [name = manifest.version, ...steps] = process.argv.slice(2)
const file = join(profilesFolder, `${name}.json`)
if (existsSync(file)) throw new Error(`${file} already exists.`)

const profileFolder = mkdtempSync(join(tmpdir(), 'tabswarm-profile-'))
const context = await chromium.launchPersistentContext(profileFolder, { ...loopbackLaunch, serviceWorkers: 'block' })
try {
  await context.addInitScript('globalThis.__name = value => value') // tsx wraps the functions in `exportProfile` with this.
  const page = await context.newPage()
  let notes: readonly WrittenNote[] = []
  for (const step of steps.length > 0 ? steps : ['write-notes=dist/pages']) {
    const [visitName = '', folder = ''] = step.split('=')
    const visit = visits[visitName]
    if (visit === undefined || !existsSync(join(folder, 'index.html')))
      throw new Error(`${step}: expected one of ${Object.keys(visits).join(', ')}, then "=" and a built site.`)
    await serveAtFixedAddress(context, folder)
    notes = await visit(page, notes)
    await page.goto(blankPageUrl)
  }
  const profile: RecordedProfile = { notes, ...(await page.evaluate(exportProfile)) }
  const input = JSON.stringify(profile)
  writeFileSync(file, execFileSync('npx', ['biome', 'format', `--stdin-file-path=${file}`], { input }))
  console.log(`Recorded ${file}`)
} finally {
  await context.close()
  rmSync(profileFolder, { recursive: true })
}
