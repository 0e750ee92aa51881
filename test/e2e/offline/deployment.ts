// A site at a fixed address that a test can stop, break and upgrade.

import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { createServer, type RequestListener } from 'node:http'
import { dirname, join } from 'node:path'
import { test as base, expect, type Page } from '@playwright/test'
import { releaseOf } from '../../../demo/offline/messages.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { serveSite } from '../elements/site-server.ts'

class Deployment {
  readonly origin: string
  #close: () => Promise<void>

  constructor({ origin, close }: { readonly origin: string; close(): Promise<void> }) {
    this.origin = origin
    this.#close = close
  }

  get #port(): number {
    return Number(new URL(this.origin).port)
  }

  /** Also empties the page's HTTP cache, which would hide a file that the service worker lacks. */
  async stop(page?: Page): Promise<void> {
    await this.#close()
    if (page !== undefined) await clearHttpCache(page)
  }

  async deploy(folder: string, page: Page): Promise<void> {
    await this.stop(page)
    this.#close = (await serveSite(folder, undefined, this.#port)).close
  }

  async replaceWith(listener: RequestListener, page: Page): Promise<void> {
    await this.stop(page)
    const server = createServer(listener)
    await new Promise<void>(resolve => server.listen(this.#port, '127.0.0.1', resolve))
    this.#close = async () => {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    }
  }
}

export const test = base.extend<{ site: Deployment }>({
  serviceWorkers: 'allow',
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
  site: async ({}, use) => {
    const site = new Deployment(await serveSite())
    await use(site)
    await site.stop()
  },
})

export async function clearHttpCache(page: Page): Promise<void> {
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache')
}

export async function openAndSave(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await expect(page.locator('html')).toHaveAttribute('data-offline', 'ready')
}

export const textIn = (page: Page) => page.locator('swarm-editor').getByRole('textbox', { name: /^Texto?$/ })

/** The URLs in all of the origin's caches. */
export const cachedUrls = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const requests = await Promise.all((await caches.keys()).map(async name => (await caches.open(name)).keys()))
    return requests.flat().map(({ url }) => url)
  })

/** Every script and style sheet of the second build has this in its name. */
export const secondBuildMark = '-second'

/** Derives a build that shares no script or style sheet with the first, in a fraction of the time that Vite needs. */
export async function writeSecondBuild(folder: string): Promise<void> {
  const first = builtSiteFolder()
  const paths = (await readdir(first, { recursive: true })).filter(
    path => /\.(html|js|css|json|woff2)$/.test(path) && !/^(pyodide|pagefind|demo.docs)/.test(path),
  )
  const assets = new Set(await readdir(join(first, 'assets')))
  const release = releaseOf(await readFile(join(first, 'index.html'), 'utf8'))!
  const rename = (text: string) =>
    text.replace(/(?<![\w.-])([\w.-]+)\.(js|css)\b/g, (name, stem, extension) =>
      assets.has(name) ? `${stem}${secondBuildMark}.${extension}` : name,
    )
  for (const path of paths) {
    const target = join(folder, rename(path))
    await mkdir(dirname(target), { recursive: true })
    const text = await readFile(join(first, path), 'latin1')
    await writeFile(target, path.endsWith('.woff2') ? text : rename(text).replaceAll(release, 'second'), 'latin1')
  }
}
