// The page of documents as somebody opens it, with an ear for what the browser complains of: a strict policy forbids much.

import { type BrowserContext, test as base, expect, type Locator, type Page } from '@playwright/test'
import type { SharedDocument } from '../../../src/documents/public-types.ts'
import { openWindow } from '../open-window.ts'
import { type ServedSite, serveSite } from './site-server.ts'

/** Where lines are joined, Chromium's own editing tries to keep their looks by inline styles; ours name the script. */
const chromiumsOwn = 'Applying inline style'

export class DocumentsPageFixture {
  readonly #origin: string
  /** Errors that no test asked for, of all pages. */
  readonly complaints: string[] = []

  constructor(origin: string) {
    this.#origin = origin
  }

  /** At a whole address, or at a query of the page. */
  async open(context: BrowserContext, name: string, address: string): Promise<Page> {
    const page = await openWindow(context)
    page.on('pageerror', ({ message }) => this.complaints.push(message))
    page.on('console', message => {
      if (message.type() === 'error' && !message.text().startsWith(chromiumsOwn)) this.complaints.push(message.text())
    })
    await page.addInitScript(given => {
      localStorage.setItem('tabswarm name', given)
      document.addEventListener('securitypolicyviolation', ({ sourceFile, effectiveDirective }) => {
        if (sourceFile !== '') console.error(`${sourceFile} breaks ${effectiveDirective}`)
      })
    }, name)
    await page.goto(new URL(address, `${this.#origin}demo/documents.html`).href)
    return page
  }
}

/** Opens a document that loads when it becomes visible. Elements above it may still load, and push it out of sight again. */
export async function scrollUntilOpen(element: Locator, content: string): Promise<void> {
  await expect(async () => {
    await element.scrollIntoViewIfNeeded()
    await expect(element.locator(content)).toBeVisible({ timeout: 1000 })
  }).toPass({ timeout: 20_000 })
}

/** Tests of documents: none may have made a page complain. */
export const test = base.extend<{ documents: DocumentsPageFixture }, { pages: ServedSite }>({
  pages: [
    async ({ browserName: _ }, use) => {
      const pages = await serveSite()
      await use(pages)
      await pages.close()
    },
    { scope: 'worker' },
  ],
  documents: async ({ pages }, use) => {
    const documents = new DocumentsPageFixture(pages.origin)
    await use(documents)
    expect(documents.complaints).toEqual([])
  },
})

/** Attaches the editor again, which then tells the page its document. */
export const documentOf = (page: Page) =>
  page.evaluateHandle(
    () =>
      new Promise<SharedDocument>(resolve => {
        const editor = document.querySelector('swarm-editor')!
        editor.addEventListener('swarm-document-opened', told => resolve((told as CustomEvent).detail.document))
        editor.remove()
        document.querySelector('main')!.prepend(editor)
      }),
  )
