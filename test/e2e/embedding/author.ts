// What an author takes away from the Embed dialog, and a web server to publish it on.

import { existsSync } from 'node:fs'
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { dirname, join } from 'node:path'
import type { Browser } from '@playwright/test'
import { unzipSync } from 'fflate'
import sirv from 'sirv'
import { downloadsFolder } from '../build-pages.ts'
import { serveSite } from '../elements/site-server.ts'
import {
  downloadFolder,
  downloadSingleFile,
  embedCode,
  openEmbedDialog,
  type WidgetName,
  widgetNames,
} from './embed-dialog.ts'

export interface Takeaways {
  /** Contains `tabswarm.zip`, its contents, and a single file for each widget, such as `gossip.html`. */
  readonly folder: string
  /** The code from the dialog's tabs, pointing at `siteUrl`. */
  code(widget: WidgetName, tab: 'iframe' | 'page', siteUrl: string): string
  tag(widget: WidgetName): string
}

interface Snippets {
  readonly siteUrl: string
  readonly widgets: Readonly<Record<string, { readonly iframe: string; readonly page: string }>>
}

/** All specs of a run share the results. */
export async function visitAsAuthor(browser: Browser): Promise<Takeaways> {
  const folder = join(downloadsFolder(), 'complete')
  if (!existsSync(folder)) {
    const draft = `${folder}-${process.pid}`
    await collect(browser, draft)
    await rename(draft, folder).catch(error => existsSync(folder) || Promise.reject(error)) // Another worker was faster.
  }
  const snippets: Snippets = JSON.parse(await readFile(join(folder, 'snippets.json'), 'utf8'))
  return {
    folder,
    code: (widget, tab, siteUrl) => snippets.widgets[widget]![tab].replaceAll(snippets.siteUrl, siteUrl),
    tag: widget => snippets.widgets[widget]!.page.split('\n').at(-1)!,
  }
}

/** The site is a static host with a strict Content Security Policy. */
async function collect(browser: Browser, folder: string): Promise<void> {
  const site = await serveSite()
  const context = await browser.newContext()
  const page = await context.newPage()
  const widgets: Record<string, Snippets['widgets'][string]> = {}
  for (const widget of widgetNames) {
    await openEmbedDialog(page, site.origin, widget)
    await writeFiles(folder, { [`${widget}.html`]: await downloadSingleFile(page) })
    widgets[widget] = { iframe: await embedCode(page, 'iframe'), page: await embedCode(page, 'Web page') }
  }
  const archive = await downloadFolder(page)
  await writeFiles(folder, { 'tabswarm.zip': archive, ...unzipSync(archive) })
  await writeFiles(folder, { 'snippets.json': JSON.stringify({ siteUrl: site.origin, widgets } satisfies Snippets) })
  await context.close()
  await site.close()
}

/** Paths that end with a slash are skipped. */
export async function writeFiles(folder: string, files: Readonly<Record<string, string | Uint8Array>>): Promise<void> {
  for (const [path, content] of Object.entries(files).filter(([path]) => !path.endsWith('/'))) {
    await mkdir(dirname(join(folder, path)), { recursive: true })
    await writeFile(join(folder, path), content)
  }
}

export interface Published {
  /** Ends with a slash. */
  readonly url: string
  close(): Promise<void>
}

export const publish = (folder: string, headers: Readonly<Record<string, string>> = {}): Promise<Published> =>
  listen(sirv(folder, { dev: true, setHeaders: response => response.setHeaders(new Map(Object.entries(headers))) }))

/** Redirects `/page` to `/page/` if that is a folder. */
export function publishLikeGitHubPages(folder: string): Promise<Published> {
  const serveFile = sirv(folder, { dev: true })
  return listen((request, response) => {
    const { pathname, search } = new URL(request.url!, 'http://localhost')
    if (pathname.endsWith('/') || !existsSync(join(folder, pathname, 'index.html'))) serveFile(request, response)
    else response.writeHead(301, { location: `${pathname}/${search}` }).end()
  })
}

/** The host is `localhost`, which browsers treat as a different site from the Tabswarm site on 127.0.0.1. */
async function listen(listener: RequestListener): Promise<Published> {
  const server = createServer(listener)
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://localhost:${(server.address() as AddressInfo).port}/`,
    async close() {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}
