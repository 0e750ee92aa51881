// The service worker's two caches. A page is saved after all of its files, and a file is deleted after all of its pages,
// so a saved page works wherever a download breaks off.

import { type FileList, fileListPath, releaseOf, type SaveRequest } from './messages.ts'

export interface SavedPage extends SaveRequest {
  /** From the server's HTML, because a script may have put a note's title in `document.title`. */
  readonly titleHtml: string
  readonly release: string
}

/** A saved response carries its `SavedPage` in this header, so that both are written at once. */
const recordHeader = 'tabswarm-saved-page'
/** Leaves some of the browser's six connections to the page. */
const parallelDownloads = 3

export class SavedPages {
  readonly pagesCacheName: string
  readonly filesCacheName: string
  readonly #root: string

  /** Caches belong to the origin, which may host several copies of the site. */
  constructor(root: string) {
    this.#root = root
    this.pagesCacheName = `tabswarm pages ${root}`
    this.filesCacheName = `tabswarm files ${root}`
  }

  /** Each lab counts as a page of its own. Some hosts redirect to addresses without `.html`. */
  keyOf(url: string): string {
    const { origin, pathname, searchParams } = new URL(url)
    const lab = pathname.match(/\/lab(\.html)?$/) && (searchParams.get('protocol') ?? searchParams.get('lab'))
    return `${origin}${pathname.replace(/(\.html)?$/, '.html')}${lab ? `?protocol=${encodeURIComponent(lab)}` : ''}`
  }

  match(url: string): Promise<Response | undefined> {
    return caches.match(this.keyOf(url), { cacheName: this.pagesCacheName, ignoreVary: true })
  }

  async list(): Promise<SavedPage[]> {
    return (await (await caches.open(this.pagesCacheName)).matchAll()).map(recordOf)
  }

  async has(url: string): Promise<boolean> {
    return (await this.match(url)) !== undefined
  }

  /** Saves the server's current release of a page, and returns that release's files. */
  async save(request: SaveRequest): Promise<FileList> {
    const list: FileList = await (await download(this.#root + fileListPath, 'no-cache')).json()
    const earlier = await this.match(request.url)
    // The reader may have opened this page in another language before.
    const parts = [...new Set([...request.parts, ...(earlier ? recordOf(earlier).parts : [])])]
    await this.#save({ ...request, parts }, list)
    return list
  }

  /** Moves the other saved pages to this release, and then deletes the files that only earlier releases had. */
  async upgrade(list: FileList, isOnlyOpenRelease: () => Promise<boolean>): Promise<void> {
    const [pages, files] = await Promise.all([caches.open(this.pagesCacheName), caches.open(this.filesCacheName)])
    for (const page of await this.list()) {
      if (page.release === list.release) continue
      if (page.parts.some(part => part.endsWith('.html') && part in list.parts)) await this.#save(page, list)
      else await pages.delete(page.url, { ignoreVary: true })
    }
    const current = new Set(list.files.map(file => this.#root + file))
    const outdated = (await files.keys()).filter(({ url }) => !current.has(url))
    if (outdated.length > 0 && (await isOnlyOpenRelease()))
      await Promise.all(outdated.map(request => files.delete(request)))
  }

  async #save(request: SaveRequest, list: FileList): Promise<void> {
    const url = this.keyOf(request.url)
    const response = await download(url, 'no-cache')
    const html = await response.text()
    if (releaseOf(html) !== list.release) throw new Error('A release is being deployed.')

    const files = await caches.open(this.filesCacheName)
    const needed = new Set(request.parts.flatMap(part => list.parts[part] ?? []).map(at => this.#root + list.files[at]))
    for (const { url } of await files.keys()) needed.delete(url)
    const queue = needed.values()
    const downloadRest = async () => {
      for (const file of queue) {
        const response = await download(file, 'default')
        // Some hosts answer with their home page in place of a missing file.
        if (response.headers.get('content-type')?.startsWith('text/html')) throw new Error(`${file} is missing.`)
        await files.put(file, response)
      }
    }
    await Promise.all(Array.from({ length: parallelDownloads }, downloadRest))

    const headers = new Headers(response.headers)
    const titleHtml = /<title[^>]*>([^<·]*)/.exec(html)![1]!.trim()
    const record: SavedPage = { parts: request.parts, url, titleHtml, release: list.release }
    headers.set(recordHeader, encodeURIComponent(JSON.stringify(record)))
    await (await caches.open(this.pagesCacheName)).put(url, new Response(html, { headers }))
  }
}

const recordOf = ({ headers }: Response): SavedPage => JSON.parse(decodeURIComponent(headers.get(recordHeader)!))

async function download(url: string, cache: RequestCache): Promise<Response> {
  // A request that hangs would hold up every later save.
  const response = await fetch(url, { cache, priority: 'low', signal: AbortSignal.timeout(60_000) })
  if (!response.ok) throw new Error(`${url} returned ${response.status}.`)
  return response
}
