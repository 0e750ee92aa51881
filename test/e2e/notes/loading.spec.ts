// On a slow link, round trips and bytes decide how soon a shared note opens. `npm run bench notes slow-link` measures the time.

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { builtSiteFolder } from '../build-pages.ts'
import { bytesOf, recordVisit } from '../elements/home-visit.ts'
import { test } from '../journeys/visitor.ts'
import { createNote, share, textOn, whenTextIsVisible } from './notes-page.ts'

async function shareNote(page: Page): Promise<string> {
  await createNote(page, '# Minutes')
  return (await share(page, 'Ann')).edit
}

test('a shared note opens with only the scripts that its page names up front @full', async ({
  newDevice,
  page: reader,
}) => {
  const link = await shareNote(await newDevice('Notes'))
  const visit = await recordVisit(reader, link, () => whenTextIsVisible(reader, 'Minutes'))
  const page = await readFile(join(builtSiteFolder(), 'demo/notes.html'), 'utf8')
  const scripts = visit.requests.map(({ path }) => path).filter(path => path.endsWith('.js'))
  expect(scripts.filter(path => !page.includes(path))).toEqual([])
  expect(bytesOf(visit)).toBeGreaterThan(200_000) // or else nothing was measured
  expect(bytesOf(visit)).toBeLessThan(520_000)
})

test('a shared note joins its room before the editor’s code has arrived @full', async ({ newDevice, page: reader }) => {
  const link = await shareNote(await newDevice('Notes'))
  const relayDialed = reader.waitForEvent('websocket')
  await reader.route('**/codemirror-editor-*.js', route => relayDialed.then(() => route.continue()))
  await reader.goto(link, { waitUntil: 'commit' })
  await expect(textOn(reader)).toHaveText('# Minutes')
})
