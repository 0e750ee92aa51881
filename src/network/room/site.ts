// Site of a page: rooms of the same name on different sites are separate.

/** `<meta name="tabswarm-site" content="...">` names a site that has several addresses, such as a relay. */
export const siteMetaName = 'tabswarm-site'
/** A relay adds its address to the pages that it serves: `<meta name="tabswarm-relay" content="./relay">`. */
export const relayMetaName = 'tabswarm-relay'

/** By default the origin and folder of the page. A name such as `../` is a parent folder. Empty outside of a browser. */
export function siteOfPage(): string {
  if (typeof document === 'undefined') return ''
  const named = document.querySelector(`meta[name="${siteMetaName}"]`)?.getAttribute('content')
  if (named && !named.startsWith('../')) return named
  const folder = named || '.'
  return URL.canParse(folder, baseUrlOfPage()) ? new URL(folder, baseUrlOfPage()).href : ''
}

/** The relays that the page names, as it wrote them. A static host has none. */
export function relaysOfPage(): string[] {
  if (typeof document === 'undefined') return []
  return [...document.querySelectorAll(`meta[name="${relayMetaName}"]`)].map(meta => meta.getAttribute('content') ?? '')
}

/** Without the user name that a link can have: Chromium keeps it, and `fetch` refuses it. */
export const baseUrlOfPage = (): string => document.baseURI.replace(/^(https?:\/\/)[^/]*@/, '$1')
