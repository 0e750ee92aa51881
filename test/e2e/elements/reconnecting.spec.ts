// Elements show a silent peer as reconnecting, and as connected again once it answers.

// @module-tag ci

import { type BrowserContext, expect, type Page } from '@playwright/test'
import { expectFullMesh, expectPeers, overviewOn } from '../journeys/swarm.ts'
import { connectionOf, openPanel, startClass } from '../lesson/class-steps.ts'
import { openWindow } from '../open-window.ts'
import { expectAccessible } from './accessibility-checks.ts'
import { test } from './documents-page-fixture.ts'
import { joinRoomsPage } from './join-rooms-page.ts'
import { enterName, hostsOf } from './lab-sections.ts'

/** A tab that is paused in the debugger keeps its connections open, but answers nothing. */
async function whileSilent(page: Page, check: () => Promise<void>): Promise<void> {
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Debugger.enable')
  await devtools.send('Debugger.pause')
  await check()
  await devtools.send('Debugger.disable')
}

async function open(context: BrowserContext, url: string): Promise<Page> {
  const page = await openWindow(context)
  await page.goto(url)
  return page
}

test('a room marks and announces a silent member', async ({ context, pages: { origin } }) => {
  const ann = await joinRoomsPage(context, { origin, room: 'stall', name: 'Ann' })
  const bob = await joinRoomsPage(context, { origin, room: 'stall', name: 'Bob' })
  const row = ann.locator('swarm-room [part=peers] li', { hasText: 'Bob' })
  await expect(row).toContainText(' ms')
  await whileSilent(bob, async () => {
    await expect(ann.locator('[aria-live]', { hasText: 'Bob is reconnecting.' })).toBeAttached()
    await expectAccessible(ann, {
      inEachLanguage: language => expect(row).toContainText(language === 'en' ? 'Reconnecting' : 'Reconectando'),
    })
  })
  await expect(row).toContainText(' ms')
})

test('an editor marks a silent collaborator, who gets the edits afterward @full', async ({ context, documents }) => {
  const ann = (await documents.open(context, 'Ann', '#room=stall')).locator('swarm-editor')
  const bob = (await documents.open(context, 'Bob', ann.page().url())).locator('swarm-editor')
  const person = ann.getByRole('button', { name: 'Bob' })
  await expect(person).toBeVisible()
  await whileSilent(bob.page(), async () => {
    await expect(person).toContainText('Reconnecting')
    await expect(ann.locator('[part=status]')).toContainText('reconnecting')
    await ann.locator('.cm-content').fill('meanwhile')
  })
  await expect(bob.locator('.cm-content')).toContainText('meanwhile')
  await expect(person).not.toContainText('Reconnecting')
})

test('a class shows a silent student and a silent instructor @full', async ({ context, pages: { origin } }) => {
  const instructor = await open(context, `${origin}demo/classroom.html`)
  const student = await open(context, await startClass(instructor))
  await openPanel(instructor, 'seats')
  const [seat, connection] = [instructor.locator('.seat'), connectionOf(student)]
  await expect(seat).toContainText(' ms')
  await whileSilent(student, () => expect(seat).toContainText('Reconnecting'))
  await expect(seat).toContainText(' ms')
  await whileSilent(instructor, () => expect(connection).toContainText('Reconnecting to the instructor'))
  await expect(connection).toContainText('Connected to the instructor')
})

test('a live lab keeps the nodes of a silent tab @full', async ({ context, pages: { origin } }) => {
  const url = `${origin}demo/lab.html?protocol=raft&run-on=tabs&room=stall`
  const ann = await open(context, url)
  await enterName(ann, 'Ann')
  const bob = await open(context, url)
  await enterName(bob, 'Bob')
  await expect.poll(() => hostsOf(ann)).toContain('Bob n2 n4*')
  await whileSilent(bob, () => expect.poll(() => hostsOf(ann)).toContain('Bob is reconnecting n2 n4*'))
  await expect.poll(() => hostsOf(ann)).toContain('Bob n2 n4*')
})

test('the home page draws a silent tab without its links @full', async ({ context, pages: { origin } }) => {
  const first = await open(context, origin)
  await expectFullMesh(first, 4)
  const second = await open(context, origin)
  await expect(overviewOn(first).getByRole('img', { name: /^\w+, Tab 2/ })).toBeVisible()
  await expectFullMesh(first, 4)
  await whileSilent(second, async () => {
    await expect(overviewOn(first).getByRole('img', { name: /^\w+, offline/ })).toHaveCount(1)
    await expectPeers(first, 3)
  })
  await expectFullMesh(first, 4)
})
