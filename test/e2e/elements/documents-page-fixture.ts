// Fixture that opens a page with an embedded editor and board, and collects its errors and violations of the content security policy.

import { type BrowserContext, test as base, expect, type Page } from '@playwright/test'
import type { SharedDocument } from '../../../src/services/documents/public-types.ts'
import { openWindow } from '../open-window.ts'
import { type ServedSite, serveSite } from './site-server.ts'

declare global {
  interface Window {
    openedDocuments: WeakMap<EventTarget, SharedDocument>
  }
}

/** Chromium itself adds inline styles when lines are joined. Violations by scripts are reported separately below. */
const inlineStyleError = 'Applying inline style'

export class DocumentsPageFixture {
  readonly #origin: string
  /** Of all pages. */
  readonly errors: string[] = []

  constructor(origin: string) {
    this.#origin = origin
  }

  /** `address` is a URL, or a fragment for that page. */
  async open(context: BrowserContext, name: string, address: string): Promise<Page> {
    const page = await openWindow(context)
    page.on('pageerror', ({ message }) => this.errors.push(message))
    page.on('console', message => {
      if (message.type() === 'error' && !message.text().startsWith(inlineStyleError)) this.errors.push(message.text())
    })
    await page.addInitScript(displayName => {
      sessionStorage.setItem('tabswarm tab name', displayName)
      window.openedDocuments = new WeakMap()
      document.addEventListener('swarm-document-opened', event => {
        window.openedDocuments.set(event.target!, (event as CustomEvent).detail.document)
      })
      document.addEventListener('securitypolicyviolation', ({ sourceFile, effectiveDirective }) => {
        if (sourceFile !== '') console.error(`${sourceFile} breaks ${effectiveDirective}`)
      })
    }, name)
    await page.goto(new URL(address, `${this.#origin}host/documents.html`).href)
    return page
  }
}

/** The board loads when it becomes visible. The editor above it must load first, or it would push the board out of view. */
export async function scrollToBoard(page: Page, content = '.columns'): Promise<void> {
  await page.locator('swarm-editor').scrollIntoViewIfNeeded()
  await expect(page.locator('swarm-editor .cm-content')).toBeVisible()
  await page.locator('swarm-board').scrollIntoViewIfNeeded()
  await expect(page.locator('swarm-board').locator(content)).toBeVisible()
}

/** Fails a test during which a page has reported an error. */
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
    expect(documents.errors).toEqual([])
  },
})

/** Waits until the first matching element has opened its document. */
export const documentOf = (page: Page, selector = 'swarm-editor') =>
  page.waitForFunction(selector => window.openedDocuments.get(document.querySelector(selector)!)!, selector)

export const editorIn = (page: Page) => page.locator('swarm-editor')

export const textIn = (page: Page) => editorIn(page).getByRole('textbox', { name: 'Text', exact: true })
