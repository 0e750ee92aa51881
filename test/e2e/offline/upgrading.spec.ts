// Deploys a second build, which has none of the first one's files, while pages of the first are open.

import { cp, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { findAccessibilityViolations } from '../elements/accessibility-checks.ts'
import { openSection } from '../elements/lab-sections.ts'
import { teach } from '../lesson/class-steps.ts'
import { openWindow } from '../open-window.ts'
import { cachedUrls, openAndSave, secondBuildMark, test, textIn, writeSecondBuild } from './deployment.ts'

let secondBuild: string
test.beforeAll(async () => {
  secondBuild = await mkdtemp(join(tmpdir(), 'tabswarm-second-build-'))
  await writeSecondBuild(secondBuild)
})
test.afterAll(() => rm(secondBuild, { recursive: true }))

const noticeOn = (page: Page) => page.locator('.update-notice > div')
const releaseOn = (page: Page) => page.locator('meta[name=tabswarm-release]')
const comeOnline = (page: Page) => page.evaluate(() => dispatchEvent(new Event('online')))
const oldScripts = async (page: Page) =>
  (await cachedUrls(page)).filter(url => url.endsWith('.js') && !url.includes(secondBuildMark))

/** Resolves when the worker has finished the work that it has started. */
const workerIsIdle = (page: Page, root: string) =>
  page.evaluate(name => navigator.locks.request(name, () => {}), `tabswarm pages ${root}`)

test('an upgrade offers a reload, disturbs no open tab, and leaves only the new build', async ({ context, site }) => {
  const lab = await openWindow(context)
  await openAndSave(lab, `${site.origin}demo/lab.html?protocol=raft`)
  const notes = await openWindow(context)
  await openAndSave(notes, `${site.origin}demo/notes.html`)

  await test.step('the notice appears without interrupting typing', async () => {
    await textIn(notes).fill('Before')
    await site.deploy(secondBuild, notes)
    await comeOnline(notes)
    await expect(noticeOn(notes)).toBeVisible()
    await notes.keyboard.type(' and after')
    await expect(textIn(notes)).toHaveText('Before and after')
    expect(await findAccessibilityViolations(notes)).toEqual([])
  })

  await test.step('the Reload button loads the new build, with the text', async () => {
    await noticeOn(notes).getByRole('button', { name: 'Reload' }).click()
    await expect(releaseOn(notes)).toHaveAttribute('content', 'second')
    await expect(textIn(notes)).toHaveText('Before and after')
    await Promise.all([notes.waitForResponse(/notes\.html$/).then(response => response.finished()), comeOnline(notes)])
    await expect(notes.locator('html')).toHaveAttribute('data-offline', 'ready')
    await workerIsIdle(notes, site.origin)
    await expect(noticeOn(notes)).toBeHidden()
  })

  await test.step('the other tab stays on the old build, and still loads its panels', async () => {
    await openSection(lab, 'Timeline')
    await expect(lab.locator('swarm-timeline svg').first()).toBeVisible()
    await expect(releaseOn(lab)).not.toHaveAttribute('content', 'second')
  })

  await test.step('the old files are deleted once no tab needs them', async () => {
    await lab.close()
    await notes.reload()
    await expect.poll(() => oldScripts(notes)).toEqual([])
  })

  await test.step('both pages reopen offline in the new build', async () => {
    await site.stop(notes)
    await notes.reload()
    await expect(textIn(notes)).toHaveText('Before and after')
    await notes.goto(`${site.origin}demo/lab.html?protocol=raft`)
    await expect(releaseOn(notes)).toHaveAttribute('content', 'second')
    await expect(notes.locator('swarm-lab .player')).toBeVisible()
  })
})

test('a page keeps its old copy if the new build is incomplete @full', async ({ page, site }, testInfo) => {
  await openAndSave(page, `${site.origin}demo/lab.html?protocol=ping`)
  const incomplete = testInfo.outputPath('incomplete')
  await cp(secondBuild, incomplete, { recursive: true, filter: path => !path.includes('swarm-timeline-') })
  await site.deploy(incomplete, page)
  const refused = page.context().waitForEvent('response', response => response.status() === 404)
  await page.reload()
  await expect(releaseOn(page)).toHaveAttribute('content', 'second')
  await refused
  await workerIsIdle(page, site.origin)

  await site.stop(page)
  await page.reload()
  await expect(releaseOn(page)).not.toHaveAttribute('content', 'second')
  await openSection(page, 'Timeline')
  await expect(page.locator('swarm-timeline svg').first()).toBeVisible()
})

test('the notice stays out of a class', async ({ page, site }) => {
  await page.goto(`${site.origin}demo/classroom.html?protocol=raft`)
  await teach(page)
  await site.deploy(secondBuild, page)
  await comeOnline(page)
  await expect(noticeOn(page)).not.toHaveAttribute('hidden')
  await expect(noticeOn(page)).toBeHidden()
})
