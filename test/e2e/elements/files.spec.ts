// The element <swarm-files> in real tabs: a dropped file reaches the others, who save it, by keyboard and in three languages.

// @module-tag full

import { readFile, utimes, writeFile } from 'node:fs/promises'
import { type BrowserContext, expect, type Locator, type Page, test } from '@playwright/test'
import { automaticBytesMax } from '../../../src/elements/room/files/automatic-downloads.ts'
import type { SwarmFiles } from '../../../src/elements/room/files/swarm-files.ts'
import { fileBytesMax } from '../../../src/services/files/pieces.ts'
import type { RoomFile } from '../../../src/services/files/room-files.ts'
import { expectAccessible } from './accessibility-checks.ts'
import { joinRoomsPage } from './join-rooms-page.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

const joinAs = (context: BrowserContext, name: string): Promise<Page> =>
  joinRoomsPage(context, { origin: pages.origin, room: 'files', name })

test('a dropped or selected file reaches another member, who saves it by keyboard', async ({ context }) => {
  const [ann, eve] = [await joinAs(context, 'Ann'), await joinAs(context, 'Eve')]
  const [sent, received] = [ann.locator('swarm-files'), eve.locator('swarm-files')]
  await expect(sent).toContainText('Nobody has shared a file yet.')
  const dropped = await ann.evaluateHandle(() => {
    const transfer = new DataTransfer()
    transfer.items.add(new File(['hello'], '<b>notes</b>.txt', { type: 'text/plain' }))
    return transfer
  })
  await sent.locator('section').dispatchEvent('drop', { dataTransfer: dropped })
  await expect(received.getByRole('listitem')).toContainText('_b_notes__b_.txt')
  await expect(received.getByRole('listitem')).toContainText('everybody has it')
  const download = eve.waitForEvent('download')
  await received.getByRole('button', { name: 'Save' }).press('Enter')
  expect(await readFile(await (await download).path(), 'utf8')).toBe('hello')

  const chooser = ann.waitForEvent('filechooser')
  await sent.getByRole('button', { name: 'Choose files' }).press('Enter')
  await (await chooser).setFiles({ name: 'plan.pdf', mimeType: 'application/pdf', buffer: Buffer.from('plan') })
  await expect(received.getByRole('listitem')).toHaveCount(2)
  await received.getByRole('button', { name: 'Remove: plan.pdf' }).press('Enter')
  await expect(received.getByRole('button', { name: 'Download: plan.pdf' })).toBeFocused()
  await expect(sent.getByText('only you have it')).toBeVisible()
  await sent.getByRole('button', { name: 'Remove: plan.pdf' }).press('Enter')
  await expect(sent.getByRole('listitem')).toHaveCount(1)
  await expect(sent.getByRole('button', { name: 'Choose files' })).toBeFocused()

  await sent.getByRole('button', { name: 'Remove' }).press('Enter')
  await expect(sent.getByRole('button', { name: 'Download' })).toBeFocused() // not downloaded again by itself

  const titles = { en: 'Files', es: 'Archivos', pt: 'Arquivos' }
  await eve.setViewportSize({ width: 390, height: 800 })
  await expectAccessible(eve, {
    part: { fromShadowDom: ['swarm-files', 'section'] },
    inEachLanguage: async language => {
      await expect(received.getByRole('heading')).toHaveText(titles[language])
      expect(await eve.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
    },
  })

  await test.step('a forger stays named after she renames herself or leaves', () => expectForgerNamed(ann, eve))
})

async function expectForgerNamed(ann: Page, eve: Page): Promise<void> {
  const [members, warning] = [ann.locator('.peers .name'), ann.locator('swarm-files .warning')]
  await expect(members).toHaveText(['Ann', 'Eve'])
  const report = await ann.locator('swarm-files').evaluateHandle((element: SwarmFiles) => {
    const { files, peers } = element.joinedRoom!
    const file = { id: 'a', name: 'a', type: '', size: 1, bytes: 1, copies: 1, seeders: [], forgers: [...peers.keys()] }
    let watcher: (listed: readonly RoomFile[]) => void
    Object.assign(files, {
      subscribe(added: typeof watcher) {
        watcher = added
        return () => {}
      },
    })
    element.requestUpdate('joinedRoom')
    return (isListed: boolean) => watcher(isListed ? [{ ...file, status: 'complete' }] : [])
  })
  await report.evaluate(report => report(true))
  await eve.locator('swarm-files').evaluate((element: SwarmFiles) => element.joinedRoom!.setName('Ben'))
  await expect(members).toHaveText(['Ann', 'Ben'])
  await eve.locator('swarm-room').evaluate(room => room.remove())
  await expect(members).toHaveText(['Ann'])
  await report.evaluate(report => report(true))
  await expect(warning).toContainText('They came from Eve.')
  await report.evaluate(report => report(false)) // so the next report is the first, and comes after she has left
  await report.evaluate(report => report(true))
  await expect(warning).toContainText('They came from Ben.')
}

test("the element finds its sibling's room inside a closed shadow root", async ({ context }) => {
  const ann = await joinAs(context, 'Ann')
  const root = await ann.evaluateHandle(() => {
    const root = document.body.appendChild(document.createElement('aside')).attachShadow({ mode: 'closed' })
    root.innerHTML = '<swarm-room room="closed" name="Annie"></swarm-room><swarm-files></swarm-files>'
    return root
  })
  const form = await ann.waitForFunction(root => root.firstElementChild!.shadowRoot?.querySelector('form'), root)
  await form.evaluate(form => form!.requestSubmit())
  await expect
    .poll(() => root.evaluate(root => root.querySelector<SwarmFiles>('swarm-files')!.joinedRoom?.name))
    .toBe('Annie')
})

test('the element stays with its room while the page joins and leaves others', async ({ context }) => {
  const ann = await joinAs(context, 'Ann')
  const nameInRoom = () => ann.locator('swarm-files').evaluate((files: SwarmFiles) => files.joinedRoom?.name ?? null)
  await expect.poll(nameInRoom).toBe('Ann')
  await ann.evaluate(() => {
    const [second, lab] = [document.createElement('swarm-room'), document.createElement('aside')]
    second.setAttribute('room', 'second')
    second.setAttribute('name', 'Annie')
    lab.attachShadow({ mode: 'open' }).innerHTML = '<swarm-room room="lab"></swarm-room>'
    document.querySelector('main')!.append(second, lab)
  })
  const press = (room: Locator, name: string) => room.getByRole('button', { name, exact: true }).click()
  const [second, lab] = [ann.locator('swarm-room[room=second]'), ann.locator('aside swarm-room')]
  await press(second, 'Join')
  await expect(second.getByRole('heading', { name: 'second' })).toBeVisible()
  expect(await nameInRoom()).toBe('Ann')
  await press(second, 'Leave')
  await expect(second.getByRole('button', { name: 'Join' })).toBeVisible()
  expect(await nameInRoom()).toBe('Ann')

  await ann.evaluate(() => document.querySelector('swarm-room')!.remove())
  await press(lab, 'Join')
  await expect(lab.getByRole('heading', { name: 'lab' })).toBeVisible()
  expect(await nameInRoom()).toBeNull()
  await press(second, 'Join')
  await expect.poll(nameInRoom).toBe('Annie')
})

test('a resumed download counts toward the automatic download limit', async ({ context }) => {
  const element = (await joinAs(context, 'Ann')).locator('swarm-files')
  await expect(element).toContainText('Nobody has shared a file yet.')
  const downloaded = await element.evaluate(async (element: SwarmFiles, size) => {
    const file = { name: 'film', size, bytes: 0, status: 'offered', copies: 1, seeders: ['eve'], forgers: [] }
    const files = [
      { ...file, id: 'large' },
      { ...file, id: 'small', size: size / 2 },
      { ...file, id: 'resumed', status: 'downloading' },
    ]
    const downloaded: string[] = []
    Object.assign(element.joinedRoom!.files, {
      subscribe(listener: (listed: typeof files) => void) {
        listener(files)
        return () => {}
      },
      download: async (id: string) => downloaded.push(id),
    })
    element.requestUpdate('joinedRoom')
    await element.updateComplete
    return downloaded
  }, automaticBytesMax / 2)
  expect(downloaded).toEqual(['small'])
})

test('dropped files that cannot be shared are listed until the next selection', async ({ context }) => {
  const element = (await joinAs(context, 'Ann')).locator('swarm-files')
  await element.locator('section').evaluate((section, size) => {
    const files = [
      Object.defineProperty(new File([], 'film'), 'size', { value: size }),
      Object.assign(new File(['a'], 'folder'), { slice: () => ({ arrayBuffer: () => Promise.reject(new Error()) }) }),
      new File(['b'], 'notes'),
    ]
    section.dispatchEvent(Object.assign(new Event('drop'), { dataTransfer: { files } }))
  }, fileBytesMax + 1)
  await expect(element.getByRole('listitem')).toContainText('notes')
  await expect(element).toContainText('film is too large')
  await expect(element.getByRole('alert')).toHaveText([/film is too large/, /folder could not be read/])
  await element.locator('input').setInputFiles({ name: 'plan', mimeType: 'text/plain', buffer: Buffer.from('c') })
  await expect(element.getByRole('alert')).toHaveCount(0)
})

test('a file that is overwritten on the disk is withdrawn, and its owner is told', async ({ context }, testInfo) => {
  const path = testInfo.outputPath('slides.txt')
  await writeFile(path, 'first')
  await utimes(path, 1e9, 1e9) // the browser compares the time of the last change
  const sent = (await joinAs(context, 'Ann')).locator('swarm-files')
  await sent.locator('input').setInputFiles(path)
  await expect(sent).toContainText('only you have it')
  await writeFile(path, 'second')
  const received = (await joinAs(context, 'Eve')).locator('swarm-files')
  await expect(sent.getByRole('alert')).toContainText('You no longer share slides.txt')
  await sent.page().evaluate(() => void (document.documentElement.lang = 'es'))
  await expect(sent.getByRole('alert')).toContainText('Ya no compartes slides.txt')
  await expect(received).toContainText('nobody here has all of it')
  await sent.locator('input').setInputFiles(path)
  await expect(received).toContainText('everybody has it')
})

test('files still being read are not shared after Cancel or in the next room', async ({ context }) => {
  const page = await joinAs(context, 'Ann')
  const files = page.locator('swarm-files')
  const choose = (...names: string[]) =>
    files
      .locator('input')
      .setInputFiles(names.map(name => ({ name, mimeType: 'text/plain', buffer: Buffer.from(name) })))
  await page.evaluate(`{
    const { arrayBuffer } = Blob.prototype
    const allowed = new Promise(resolve => (window.allowReading = resolve))
    Blob.prototype.arrayBuffer = function () {
      return allowed.then(() => arrayBuffer.call(this))
    }
  }`)
  await choose('video', 'exam')
  await page.getByRole('button', { name: 'Leave' }).click()
  await page.getByRole('button', { name: 'Join' }).click()
  await expect(files.getByRole('button')).toHaveText(['Choose files'])
  await choose('photos', 'diary')
  await files.getByRole('button', { name: 'Cancel' }).press('Enter')
  await expect(files.getByRole('button', { name: 'Choose files' })).toBeFocused()
  await page.evaluate('allowReading()')
  await choose('slides', 'notes', 'plan')
  await expect(files.locator('.name')).toHaveText(['slides', 'notes', 'plan'])
  await expect(files.getByRole('alert')).toHaveCount(0)
})
