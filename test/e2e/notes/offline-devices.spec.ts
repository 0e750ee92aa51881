// Three browsers, each with a profile on disk, edit a note while the server is down. They restart, and merge once it is back.

import { type BrowserContext, chromium, expect, type Page, test } from '@playwright/test'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { loopbackLaunch, loopbackPermissions } from '../network/test-page-server.ts'
import { attributionOn, buttonOn, createNote, joinAs, share, statusOn, textOn, type } from './notes-page.ts'

const names = ['Ann', 'Bob', 'Cleo'] as const
const browsers = new Map<string, BrowserContext>()
let relay: Relay

test.afterEach(async () => {
  await Promise.all([...browsers.values()].map(browser => browser.close()))
  await relay.stop()
})

async function restartBrowser(name: string): Promise<Page> {
  await browsers.get(name)?.close()
  const options = { ...loopbackLaunch, permissions: [...loopbackPermissions], serviceWorkers: 'allow' as const }
  browsers.set(name, await chromium.launchPersistentContext(test.info().outputPath(name), options))
  return browsers.get(name)!.pages()[0]!
}

test('three devices edit offline, restart their browsers and merge @full', async () => {
  test.setTimeout(240_000)
  const options = {
    host: '127.0.0.1',
    pagesFolder: builtSiteFolder(),
    identityFile: test.info().outputPath('relay.key'),
  }
  relay = await startRelay({ ...options, port: 0 })
  const url = `http://127.0.0.1:${relay.port}/demo/notes.html`
  const ann = await restartBrowser('Ann')
  await ann.goto(url)
  await createNote(ann, '# Minutes\n')
  const { edit } = await share(ann, 'Ann')
  const others = [
    await joinAs(await restartBrowser('Bob'), 'Bob', edit),
    await joinAs(await restartBrowser('Cleo'), 'Cleo', edit),
  ]
  for (const page of [ann, ...others])
    await expect(page.getByText('Available offline')).toBeVisible({ timeout: 60_000 })
  await relay.stop()

  const pages: Page[] = []
  for (const name of names) {
    const editing = await restartBrowser(name)
    await editing.goto(url)
    await type(editing, `${name} was offline\n`)
    await expect(statusOn(editing)).toContainText('Saving…')
    await expect(statusOn(editing)).toHaveText(/Saved here\s+your changes are not sent yet, because you are offline/)
    const restarted = await restartBrowser(name)
    await restarted.goto(url)
    await expect(textOn(restarted)).toHaveText(`# Minutes${name} was offline`)
    pages.push(restarted)
  }

  relay = await startRelay({ ...options, port: Number(new URL(url).port) })
  for (const page of pages) {
    await expect
      .poll(() => attributionOn(page), { timeout: 60_000 })
      .toEqual(expect.arrayContaining(names.map(name => `${name}: ${name} was offline`)))
    await expect(statusOn(page)).toContainText(/in sync with \w+ and \w+/)
  }
  expect(new Set(await Promise.all(pages.map(page => textOn(page).textContent()))).size).toBe(1)

  // The state from before the merge is in the history.
  const [first] = pages as [Page]
  await buttonOn(first, 'History').click()
  const versions = first.getByRole('option')
  await expect(versions.first()).toContainText('were merged')
  const before = (await versions.allTextContents()).findIndex(label => label.endsWith('Edited by Ann'))
  await first.getByRole('combobox', { name: 'Version' }).selectOption({ index: before })
  await expect(first.getByRole('textbox', { name: 'Changes in this version' })).toHaveText('# MinutesAnn was offline')
})
