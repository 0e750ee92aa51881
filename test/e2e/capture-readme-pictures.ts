// Captures the README's pictures of the four uses from the real site. Usage: `npm run readme-pictures [NAME...]`, after
// `npm run pages` and on an idle machine.

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { type BrowserContext, type BrowserContextOptions, expect, type Page } from '@playwright/test'
import gifenc from 'gifenc'
import { PNG } from 'pngjs'
import { startRelay } from '../../src/server/server.ts'
import { makeCoinsVanish, phoneOptions } from './journeys/vanishing-coins.ts'
import { fixGeneratedName } from './journeys/visitor.ts'
import { launchOnLoopback } from './lesson/class-network.ts'
import { attendanceOn, joinClass, press, teach } from './lesson/class-steps.ts'
import { loopbackPermissions } from './network/test-page-server.ts'
import { createNote, joinAs, share, statusOn, textOn, type } from './notes/notes-page.ts'
import { openWindow } from './open-window.ts'

const root = join(import.meta.dirname, '../..')
const heightPx = 600
/** The windows and the whole activity. */
const swarmHeightPx = 750
const [laptopWidthPx, phoneWidthPx, gapPx] = [1040, 390, 8]
const frameMs = 150
const colors = 96
const timeout = 60_000

interface Frame {
  readonly image: PNG
  readonly seconds: number
}

const relay = await startRelay({ host: '127.0.0.1', port: 0, pagesFolder: join(root, 'dist/pages') })
const site = `http://127.0.0.1:${relay.port}/`
const browser = await launchOnLoopback()

const newDevice = (options: BrowserContextOptions = {}): Promise<BrowserContext> =>
  browser.newContext({ ...options, colorScheme: 'light', locale: 'en', permissions: [...loopbackPermissions] })

async function newWindow(width: number, device?: BrowserContext): Promise<Page> {
  const page = await openWindow(device ?? (await newDevice()))
  await page.setViewportSize({ width, height: heightPx })
  return page
}

/** A phone is partitioned from three tabs, and loses the coins that it mines. */
async function recordSwarm(): Promise<Uint8Array> {
  const device = await newDevice()
  await fixGeneratedName(device)
  const laptop = await newWindow(laptopWidthPx, device)
  const phoneDevice = await newDevice(phoneOptions)
  const phone = await phoneDevice.newPage()
  const pages = [laptop, phone] as const
  await laptop.setViewportSize({ width: laptopWidthPx, height: swarmHeightPx })
  await phone.setViewportSize({ width: phoneWidthPx, height: swarmHeightPx })
  const frames: Frame[] = []
  async function record(durationMs: number): Promise<void> {
    for (const endMs = Date.now() + durationMs; Date.now() < endMs; ) {
      const startMs = Date.now()
      const [image] = await Promise.all([sideBySide(pages, swarmHeightPx), delay(frameMs)])
      frames.push({ image, seconds: (Date.now() - startMs) / 1000 })
    }
  }
  await laptop.goto(site)
  await makeCoinsVanish(laptop, phone, record)
  return encodeGif(frames)
}

const coursePage = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<script type="module" src="elements.js"></script>
<body style="max-width: 58rem; margin: 1rem auto; padding: 0 1rem; font: 1rem/1.4 Georgia, serif; background: #fffdf7">
<h1 style="margin: 0; font-size: 1.5rem; color: #7a1f1f">Week 6: Consensus</h1>
<p>A partition can leave Raft with two leaders, but only one of them can commit.</p>
<swarm-lab protocol="raft" moment="two-leaders" compact></swarm-lab>`

async function captureCoursePage(): Promise<Uint8Array> {
  const pages = [await newWindow(laptopWidthPx), await newWindow(phoneWidthPx)] as const
  for (const page of pages) {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await page.route('**/week-6.html', route => route.fulfill({ contentType: 'text/html', body: coursePage }))
    await page.goto(`${site}week-6.html`)
    await page.locator('swarm-lab .node').nth(4).waitFor()
  }
  return PNG.sync.write(await sideBySide(pages))
}

async function captureClass(): Promise<Uint8Array> {
  const instructor = await newWindow(laptopWidthPx)
  await instructor.goto(`${site}demo/classroom.html?lesson=gossip`)
  const link = await teach(instructor)
  const students: Page[] = []
  for (const name of ['Ann', 'Bob', 'Cleo', 'Dan', 'Eva', 'Farid', 'Gus', 'Hana'])
    students.push(await joinClass(await newWindow(phoneWidthPx), link, name))
  await expect(attendanceOn(instructor)).toHaveText(`${students.length} students`, { timeout })
  await instructor.locator('.steps button', { hasText: 'Spread a rumor' }).press('Enter')
  await expect(instructor.locator('swarm-class-stage')).toContainText('Hana', { timeout })
  const canSpread = (page: Page) => page.getByRole('button', { name: /^Spread/ }).waitFor({ timeout })
  const starter = await Promise.any(students.map(page => canSpread(page).then(() => page)))
  await press(starter, /^Spread/)
  await delay(10_000) // The lesson paces the rumor, so that the class can watch it.
  return PNG.sync.write(await sideBySide([instructor, students.find(page => page !== starter)!]))
}

async function captureNotes(): Promise<Uint8Array> {
  const ann = await newWindow(laptopWidthPx)
  await ann.goto(`${site}demo/notes.html`)
  await createNote(ann, '# Project meeting\n\nA write commits once a **majority** has stored it.\n\n## Next steps\n\n')
  await type(ann, '- [x] Implement leader election\n- [ ] Replicate the log\n')
  const bob = await joinAs(await newWindow(phoneWidthPx), 'Bob', (await share(ann, 'Ann')).edit)
  await expect(textOn(bob)).toContainText('Replicate the log')
  await type(bob, '- [ ] Test a network partition')
  await expect(textOn(ann)).toContainText('partition')
  for (const page of [ann, bob]) await expect(statusOn(page)).toContainText('Saved')
  return PNG.sync.write(await sideBySide([ann, bob]))
}

async function sideBySide(pages: readonly [Page, Page], height = heightPx): Promise<PNG> {
  const image = new PNG({ width: laptopWidthPx + gapPx + phoneWidthPx, height })
  image.data.fill(Buffer.from([82, 96, 111, 255]))
  for (const [index, screenshot] of (await Promise.all(pages.map(page => page.screenshot()))).entries()) {
    const part = PNG.sync.read(screenshot)
    PNG.bitblt(part, image, 0, 0, part.width, part.height, index * (laptopWidthPx + gapPx), 0)
  }
  return image
}

/** Pixels that did not change are transparent, which compresses them to nearly nothing. */
function encodeGif(frames: readonly Frame[]): Uint8Array {
  const images = frames.map(({ image }) => image)
  const sample = images.filter((_, index) => index % 10 === 0).map(({ data }) => data)
  const palette = gifenc.quantize(new Uint8Array(Buffer.concat(sample)), colors)
  const transparentIndex = palette.length
  const paletteWithTransparency = [...palette, [0, 0, 0]]
  const gif = gifenc.GIFEncoder()
  let previous: Uint8Array | undefined
  images.forEach(({ data, width, height }, index) => {
    const pixels = gifenc.applyPalette(new Uint8Array(data), palette)
    const changes = pixels.map((color, at) => (previous?.[at] === color ? transparentIndex : color))
    gif.writeFrame(changes, width, height, {
      palette: paletteWithTransparency,
      transparent: true,
      transparentIndex,
      dispose: 1,
      delay: frames[index]!.seconds * 1_000,
    })
    previous = pixels
  })
  gif.finish()
  return gif.bytes()
}

const pictures = {
  'swarm.gif': recordSwarm,
  'course-page.png': captureCoursePage,
  'classroom.png': captureClass,
  'notes.png': captureNotes,
}
const names = process.argv.slice(2)
try {
  for (const [name, capture] of Object.entries(pictures)) {
    if (names.length > 0 && !names.includes(name)) continue
    writeFileSync(join(root, 'demo/docs/pictures', name), await capture())
    for (const context of browser.contexts()) await context.close()
  }
} finally {
  await browser.close()
  await relay.stop()
}
