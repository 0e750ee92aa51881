// An element links to the site that serves its code, which may not be the site of the page around it.

/** The site's root, relative to this module. Only the site's build defines it, because the npm library comes without pages. */
declare const TABSWARM_SITE_ROOT: string | undefined

export const siteUrl = (path: string): URL | null =>
  typeof TABSWARM_SITE_ROOT === 'string' ? new URL(TABSWARM_SITE_ROOT + path, import.meta.url) : null
