// An instructor's laptop and some students' phones, which meet through a real relay. Each is a browser context of its own.

import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  expect,
  type Page,
  test,
} from '@playwright/test'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { attendanceOn, joinClass, teach, teachFile } from './class-steps.ts'

/** What a small phone's browser leaves for the page. */
const phone = { viewport: { width: 375, height: 620 }, isMobile: true, hasTouch: true }

export interface Student {
  readonly name: string
  readonly page: Page
}

export interface Devices {
  readonly instructor: Page
  /** In the order in which they joined. */
  readonly students: readonly Student[]
  /** The uncaught errors of every page. */
  readonly errors: readonly string[]
  join(name: string): Promise<Page>
}

const contexts: BrowserContext[] = []

/** Runs a relay for the file's tests, and closes each test's devices. Returns a getter for the classroom's URL. */
export function useRelay(): () => string {
  let relay: Relay
  test.beforeAll(async () => {
    relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: builtSiteFolder() })
  })
  test.afterEach(() => Promise.all(contexts.splice(0).map(context => context.close())))
  test.afterAll(() => relay.stop())
  return () => `http://127.0.0.1:${relay.port}/demo/classroom.html`
}

/** Starts the lesson that the URL names, or the one in `file`, and waits in the lobby until the students have joined. */
export async function teachTo(browser: Browser, url: string, names: readonly string[], file?: URL): Promise<Devices> {
  const [students, errors]: [Student[], string[]] = [[], []]
  const open = async (options: BrowserContextOptions) => {
    const context = await browser.newContext({ reducedMotion: 'reduce', locale: 'en', ...options })
    contexts.push(context.on('weberror', event => errors.push(`${event.error().stack}`)))
    return await context.newPage()
  }
  const instructor = await open({ viewport: { width: 1366, height: 768 } })
  await instructor.goto(url)
  const link = await (file === undefined ? teach(instructor) : teachFile(instructor, file))
  const join = async (name: string) => {
    const page = await joinClass(await open(phone), link, name)
    students.push({ name, page })
    await expect(attendanceOn(instructor)).toContainText(`${students.length} student`, { timeout: 60_000 })
    return page
  }
  for (const name of names) await join(name)
  return { instructor, students, errors, join }
}
