// A browser that has used earlier releases opens this one at the same address.

import { type BrowserContext, expect, type Page, test } from '@playwright/test'
import { restoreProfile } from '../../unit/storage/browser-profile.ts'
import { recordedProfile, recordedProfileNames } from '../../unit/storage/recorded-profiles.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { blankPageUrl, fixedAddress, serveAtFixedAddress } from './fixed-address.ts'
import { buttonOn, textOn, titlesOn, type } from './notes-page.ts'

async function upgrade(context: BrowserContext, profileName: string): Promise<Page> {
  await serveAtFixedAddress(context, builtSiteFolder())
  const page = await context.newPage()
  await page.goto(blankPageUrl)
  await page.evaluate(restoreProfile, recordedProfile(profileName))
  await page.goto(`${fixedAddress}demo/documents.html`)
  return page
}

const sortedTitlesOn = async (page: Page) => (await titlesOn(page).allTextContents()).sort()

for (const name of recordedProfileNames()) {
  const { notes } = recordedProfile(name)
  if (notes.length === 0) continue

  test(`shows the notes, cards and named versions of the profile ${name}`, async ({ context }) => {
    const page = await upgrade(context, name)
    await expect.poll(() => sortedTitlesOn(page)).toEqual(notes.map(({ title }) => title).sort())
    for (const { title, content, version } of notes) {
      await titlesOn(page).getByText(title).click()
      await expect(page.getByRole('group', { name: title })).toContainText(content)
      if (version === undefined) continue
      await buttonOn(page, 'History').click()
      await expect(page.getByRole('option', { name: version })).toBeAttached()
    }
  })
}

test('a link to a room of the Documents page opens its text, without later edits to the private copy', async ({
  context,
}) => {
  const page = await upgrade(context, '0.1.0-9b8f9dc2')
  await page.getByRole('link', { name: 'Agenda Private' }).click()
  await expect(textOn(page)).toContainText('Elect a leader.')
  await type(page, ' My remarks.')
  await expect(textOn(page)).toContainText('My remarks.')

  await page.goto(`${fixedAddress}demo/documents.html?room=team`)
  await expect(textOn(page)).toHaveText('# AgendaElect a leader.')
  await expect(page.getByRole('link', { name: 'Agenda Shared' })).toHaveAttribute('aria-current', 'page')
  await expect(page.getByRole('link', { name: 'Untitled board Board · Shared' })).toBeVisible()
})
