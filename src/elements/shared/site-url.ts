// An element links to the site that serves its code, which may not be the site of the page around it.

/** The site's root, relative to this module. Only the site's build defines it, because the npm library comes without pages. */
declare const TABSWARM_SITE_ROOT: string | undefined

/** Describes a copy of the elements that was downloaded from the Embed dialog. See embed/pack.ts. */
export interface DownloadedCopy {
  /** The site that it came from, or null if readers could not reach that site. */
  readonly site: string | null
  readonly isSingleFile: boolean
}
declare const TABSWARM_COPY: DownloadedCopy | undefined

const copy = typeof TABSWARM_COPY === 'object' ? TABSWARM_COPY : null

export const isSingleFile = copy?.isSingleFile ?? false

/** A file that is served along with the elements, such as `elements.js`. */
export const elementsUrl = (path: string): URL | null =>
  typeof TABSWARM_SITE_ROOT === 'string' && !isSingleFile ? new URL(TABSWARM_SITE_ROOT + path, import.meta.url) : null

/** One of the site's pages, which a downloaded copy does not include. */
export function siteUrl(path: string): URL | null {
  if (copy === null) return elementsUrl(path)
  return copy.site === null ? null : new URL(path, copy.site)
}
