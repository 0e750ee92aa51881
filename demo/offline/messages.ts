// What the build, the pages and the service worker tell each other.

export const workerPath = 'service-worker.js'
export const fileListPath = 'offline.json'

/** Every page of a build has this tag. */
export const releaseMetaName = 'tabswarm-release'
export const releaseMetaTag = (release: string): string => `<meta name="${releaseMetaName}" content="${release}">`
export const releaseOf = (html: string): string | undefined => new RegExp(releaseMetaTag('(\\w+)')).exec(html)?.[1]

/** A page with this tag reopens offline. The tag holds the page's path in the site. */
export const offlineMetaName = 'tabswarm-offline'

export interface FileList {
  readonly release: string
  readonly files: readonly string[]
  /** Indexes into `files`, by the name of a page, element, lab or catalog, such as `labs/raft` or `es/ui`. */
  readonly parts: Readonly<Record<string, readonly number[]>>
}

/** Asks the worker to save a page. The worker replies whether the page is saved, at once if it already was. */
export interface SaveRequest {
  readonly url: string
  readonly parts: readonly string[]
}
