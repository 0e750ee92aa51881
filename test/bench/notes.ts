// Measures the Notes page with authors and history on: how fast a long paper and a shared link open, what a keystroke costs, and
// whether 30 simultaneous writers converge. Name parts to run only those: `npm run bench -- notes writers`.

import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { type Browser, expect, type Page } from '@playwright/test'
import { WebSocket } from 'ws'
import type { Text } from 'yjs'
import { parseNoteLink, permitOf } from '../../demo/notes/access.ts'
import { backUp } from '../../demo/notes/files.ts'
import { NoteLibrary, storageKeyOf } from '../../demo/notes/library.ts'
import { SeededRandom } from '../../src/engine/core/seeded-random.ts'
import { english } from '../../src/locales/translator.ts'
import type { Room } from '../../src/network/room/room.ts'
import { startRelay } from '../../src/server/server.ts'
import { openDocument } from '../../src/services/documents/open-document.ts'
import { joinRoom } from '../../src/services/join-room.ts'
import { memoryStorage } from '../../src/storage/memory.ts'
import { bytesOf, recordVisit, type Visit } from '../e2e/elements/home-visit.ts'
import { launchOnLoopback } from '../e2e/lesson/class-network.ts'
import { loopbackPermissions } from '../e2e/network/test-page-server.ts'
import { buttonOn, createNote, share, statusOn, textOn, whenTextIsVisible } from '../e2e/notes/notes-page.ts'
import { slowLink, TcpProxy } from '../support/tcp-proxy.ts'
import { measureConvergence } from '../unit/services/documents/concurrent-typing.ts'
import { atMost } from './at-most.ts'
import { applyPatch, editingTrace } from './document-wire-overhead.ts'
import { median } from './processor-time.ts'
import { progress } from './progress.ts'

const rounds = 7
const slowLinkRounds = 3
const keyCount = 200
const frameMs = 1000 / 60
const writerCount = 30
const keysPerWriter = 20
/** A fast typist. */
const keyIntervalMs = 200

const parts: Readonly<Record<string, (page: Page) => Promise<boolean[]>>> = {
  paper: measurePaper,
  'slow-link': measureSlowLink,
  writers: measureWriters,
  'in-memory': async () => [
    atMost(
      `${writerCount} writers on in-memory links converge, in ms`,
      (await measureConvergence({ seed: 30 })).tookMs,
      2000,
    ),
  ],
}

export async function notesBench(names: readonly string[]): Promise<boolean> {
  const unknown = names.find(name => !Object.hasOwn(parts, name))
  if (unknown !== undefined) throw new Error(`notes: expected ${Object.keys(parts).join(', ')}, got '${unknown}'`)
  const pagesFolder = mkdtempSync(join(tmpdir(), 'tabswarm-notes-'))
  progress('building the site')
  execFileSync('npx', ['vite', 'build', '--outDir', pagesFolder, '--logLevel', 'error'], { stdio: 'inherit' })
  const relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder })
  const browser = await launchOnLoopback()
  try {
    const results: boolean[] = []
    for (const name of names.length > 0 ? names : Object.keys(parts)) {
      const page = await openNotes(browser, relay.port)
      results.push(...(await parts[name]!(page)))
      await page.close()
    }
    return results.every(Boolean)
  } finally {
    await browser.close()
    await relay.stop()
    rmSync(pagesFolder, { recursive: true })
  }
}

declare global {
  interface Window {
    /** When the latest note was painted, and when the latest click happened. */
    notesBench: { paintedMs: number | null; clickedMs: number; text(): string }
  }
}

async function openNotes(browser: Browser, port: number): Promise<Page> {
  const page = await browser.newPage({ permissions: [...loopbackPermissions] })
  await page.addInitScript(`
    window.notesBench = { paintedMs: null, clickedMs: 0 }
    addEventListener('click', ({ timeStamp }) => Object.assign(notesBench, { paintedMs: null, clickedMs: timeStamp }), true)
    addEventListener('swarm-document-opened', ({ detail }) => {
      notesBench.text = () => detail.document.doc.getText('text').toString()
      requestAnimationFrame(() => setTimeout(() => (notesBench.paintedMs = performance.now())))
    })`)
  await page.goto(`http://127.0.0.1:${port}/demo/notes.html`)
  return page
}

/** The paper as three authors would have written it, with a version every 5,000 edits. */
async function backupOfPaper(): Promise<Buffer | null> {
  const patches = editingTrace()
  if (patches === null) return null
  const library = new NoteLibrary({ ...memoryStorage(), isPersistent: true })
  const { id } = await library.create('text')
  for (let start = 0, visit = 0; start < patches.length; start += 5000, visit++) {
    const document = openDocument(null, id, { storage: library.storage, storageKey: storageKeyOf(id) })
    await document.loaded
    document.authors.identify({ id: `${visit % 3}`, name: `Author ${visit % 3}`, color: visit % 3 })
    const { doc } = document
    doc.transact(() => {
      for (const patch of patches.slice(start, start + 5000)) applyPatch(doc.getText('text'), patch)
    })
    await document.versions.save(`Visit ${visit}`)
    await document.close()
  }
  const job = { library, openDocOf: () => undefined, signal: new AbortController().signal, onProgress() {} }
  return Buffer.from(await (await backUp(job, english)).file.arrayBuffer())
}

async function measurePaper(page: Page): Promise<boolean[]> {
  progress('replaying the trace')
  const buffer = await backupOfPaper()
  if (buffer === null) {
    console.log('the recorded trace of a paper being written is absent: ../shared/ground-truth/editing-traces')
    return [false]
  }
  await createNote(page, '# Other')
  await page.locator('[type=file]').setInputFiles({ name: 'paper.zip', mimeType: 'application/zip', buffer })
  await expect(textOn(page).locator('.written').first()).toBeVisible({ timeout: 60_000 })
  const paperLink = page.locator(`a[href="${new URL(page.url()).hash}"]`)
  const msUntilPainted = async (isFromClick: boolean) => {
    await page.waitForFunction(() => window.notesBench.paintedMs !== null, null, { polling: 200 })
    const { paintedMs, clickedMs } = await page.evaluate(() => ({ ...window.notesBench, text: null }))
    await delay(1000)
    return paintedMs! - (isFromClick ? clickedMs : 0)
  }
  const repeat = async (measure: () => Promise<number>) => {
    const times: number[] = []
    for (let round = 0; round < rounds; round++) times.push(await measure())
    return median(times)
  }
  const reload = () => page.reload({ waitUntil: 'commit' }).then(() => msUntilPainted(false))

  progress('opening the paper')
  const fromListMs = await repeat(async () => {
    await page.getByRole('link', { name: 'Other' }).click()
    await msUntilPainted(true)
    await paperLink.click()
    return await msUntilPainted(true)
  })
  const results = [
    atMost('the paper opens from the list, in ms', fromListMs, 500),
    atMost('the page loads with the paper, in ms', await repeat(reload), 500),
  ]
  await share(page, 'Author')
  results.push(atMost('the page loads with the paper, once it is shared, in ms', await repeat(reload), 500))

  for (const view of ['Write', 'Split']) {
    progress(`typing in the ${view} view`)
    await buttonOn(page, view).click()
    await textOn(page).press('ControlOrMeta+End') // Finding the authors of the last lines takes the longest.
    await delay(5000) // CodeMirror parses the Markdown in the background.
    const keys = await measureKeystrokes(page)
    const [untilDrawn, total] = [keys.map(({ untilDrawnMs }) => untilDrawnMs), keys.map(({ totalMs }) => totalMs)]
    results.push(
      atMost(`work until a key is drawn in the ${view} view, median, in ms`, median(untilDrawn), frameMs),
      atMost(
        `work until a key is drawn in the ${view} view, 95th percentile, in ms`,
        percentile95(untilDrawn),
        frameMs,
      ),
    )
    console.log(
      `        all work until the next key: median ${median(total).toFixed(1)} ms, 95th percentile ${percentile95(total).toFixed(1)} ms`,
    )
  }
  return results
}

/** The reader gets the page and reaches the relay through the slow link. WebRTC bypasses it, but its signaling does not. */
async function measureSlowLink(author: Page): Promise<boolean[]> {
  await createNote(author, '# Minutes')
  const url = new URL((await share(author, 'Ann')).edit)
  const proxy = new TcpProxy(Number(url.port), slowLink)
  url.port = `${await proxy.listen()}`
  const browser = author.context().browser()!
  const visits: Visit[] = []
  for (let round = 0; round < slowLinkRounds; round++) {
    await expect(statusOn(author)).not.toContainText('in sync with')
    const reader = await browser.newPage({ permissions: [...loopbackPermissions] })
    visits.push(await recordVisit(reader, url.href, () => whenTextIsVisible(reader, 'Minutes')))
    await reader.close({ runBeforeUnload: true })
  }
  proxy.close()
  for (const { path, startMs, bytes } of visits.at(-1)!.requests)
    progress(`${startMs.toFixed().padStart(5)} ms ${(bytes / 1000).toFixed(1).padStart(6)} kB  ${path}`)
  const requestCount = median(visits.map(({ requests }) => requests.length))
  console.log(`a shared note takes ${requestCount} requests and ${(median(visits.map(bytesOf)) / 1000).toFixed()} kB`)
  const tookMs = median(visits.map(({ connectedMs }) => connectedMs))
  return [atMost('a shared note opens at 150 ms RTT and 1.6 Mbit/s with an empty cache, in ms', tookMs, 4000)]
}

const percentile95 = (times: readonly number[]): number =>
  times.toSorted((one, other) => one - other)[Math.floor(0.95 * times.length)]!

interface TraceEvent {
  readonly name: string
  readonly pid: number
  readonly tid: number
  /** Both are in microseconds. */
  readonly ts: number
  readonly dur?: number
  readonly args?: { readonly data?: { readonly type?: string } }
}

/** Adds up the main thread's tasks from each key to the first frame that is painted after it, and to the next key. */
async function measureKeystrokes(page: Page): Promise<{ readonly untilDrawnMs: number; readonly totalMs: number }[]> {
  const browser = page.context().browser()!
  await browser.startTracing(page, { categories: ['devtools.timeline', 'disabled-by-default-devtools.timeline'] })
  for (let key = 0; key <= keyCount; key++) {
    await page.keyboard.type('lorem ipsum '[key % 12]!)
    await delay(100)
  }
  const events: TraceEvent[] = JSON.parse(`${await browser.stopTracing()}`).traceEvents.sort(
    (one: TraceEvent, other: TraceEvent) => one.ts - other.ts,
  )
  const keys = events.filter(({ name, args }) => name === 'EventDispatch' && args?.data?.type === 'keydown')
  const onMainThread = (name: string) =>
    events.filter(event => event.name === name && event.pid === keys[0]!.pid && event.tid === keys[0]!.tid)
  const [tasks, paints] = [onMainThread('RunTask'), onMainThread('Paint')]
  const busyMs = (from: number, to: number) =>
    tasks.filter(({ ts, dur = 0 }) => ts + dur > from && ts < to).reduce((sum, { dur = 0 }) => sum + dur / 1000, 0)
  return keys.slice(0, -1).map(({ ts }, index) => ({
    untilDrawnMs: busyMs(ts, paints.find(paint => paint.ts > ts)!.ts),
    totalMs: busyMs(ts, keys[index + 1]!.ts),
  }))
}

/**
 * One writer is the page, and the others are full peers in this process. Their signatures and encryption use up its core, so they
 * type more slowly than they mean to. The `in-memory` part reaches 600 keys a second.
 */
async function measureWriters(page: Page): Promise<boolean[]> {
  await createNote(page, '# Minutes\n')
  const { edit: link } = await share(page, 'Ann')
  const { access } = parseNoteLink(link)!
  const joinStartMs = performance.now()
  const writers: { readonly room: Room; readonly text: Text }[] = []
  for (let index = 1; index < writerCount; index++) {
    progress(`writer ${index + 1} of ${writerCount} joins`)
    const room = await joinRoom({ link, storage: 'memory', openWebSocket: url => new WebSocket(url) })
    const document = openDocument(room, access.document, {
      owner: access.owner,
      permit: permitOf(access)!,
      history: true,
    })
    const author = { id: `${index}`, name: `Writer ${index}`, color: index % 8 }
    document.authors.identify(author)
    document.awareness.setLocalStateField('user', author)
    writers.push({ room, text: document.doc.getText('text') })
  }
  try {
    await expect(statusOn(page)).toContainText(`in sync with ${writerCount - 1} others`, { timeout: 180_000 })
    for (const { text } of writers) await expect.poll(() => text.length, { timeout: 60_000 }).toBeGreaterThan(0)
    console.log(`${writerCount} writers joined in ${((performance.now() - joinStartMs) / 1000).toFixed(0)} s`)

    progress('everyone types')
    const random = new SeededRandom(30)
    const expectedLength = writers[0]!.text.length + writerCount * keysPerWriter
    await textOn(page).press('ControlOrMeta+End')
    const typeInto = async ({ text }: (typeof writers)[number]) => {
      for (let key = 0; key < keysPerWriter; key++) {
        await delay(random.between(keyIntervalMs / 2, 1.5 * keyIntervalMs))
        text.insert(random.between(0, text.length), random.pick(['a', 'b', ' ', '\n']))
      }
    }
    const typingStartMs = performance.now()
    await Promise.all([
      page.keyboard.type('x'.repeat(keysPerWriter), { delay: keyIntervalMs }),
      ...writers.map(typeInto),
    ])
    const lastKeyMs = performance.now()
    console.log(
      `${writerCount * keysPerWriter} keys were typed in ${((lastKeyMs - typingStartMs) / 1000).toFixed(0)} s`,
    )
    const hasConverged = async () => {
      const shown = await page.evaluate(() => window.notesBench.text())
      return shown.length === expectedLength && writers.every(({ text }) => `${text}` === shown)
    }
    await expect.poll(hasConverged, { timeout: 60_000, intervals: [20] }).toBe(true)
    return [atMost(`${writerCount} writers converge after the last key, in ms`, performance.now() - lastKeyMs, 2000)]
  } finally {
    await Promise.all(writers.map(({ room }) => room.leave()))
  }
}
