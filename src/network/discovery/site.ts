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

/**
 * Whether a page that is opened at this URL ends up in the same folder, and therefore in the same site. A host may redirect
 * `/page` to `/page/`, and JupyterLab moves a second tab from `/lab/tree/…` to `/lab/workspaces/…`.
 */
export const keepsItsFolder = ({ pathname }: Pick<URL, 'pathname'>): boolean => /(\/|\.html?)$/.test(pathname)

/** A relay names the site of its pages after its Ed25519 peer ID, so a relay with a new key serves a new site. */
export const isRelayId = (site: string): boolean => /^12D3KooW[1-9A-HJ-NP-Za-km-z]{44}$/.test(site)

/**
 * The site in which a class meets. Its room already commits to the instructor's key, so it does not need the relay's,
 * and a relay that restarts with a new key must not split it.
 */
export const siteOfClass = (site: string): string => (isRelayId(site) ? 'any-relay' : site)

/** The relays that the page names. A static host has none. */
export function relaysOfPage(): string[] {
  if (typeof document === 'undefined') return []
  // A relative address refers to where the page was served, but a client-side router may have changed the URL since.
  const served = withoutUserName(performance.getEntriesByType('navigation')[0]?.name ?? '')
  const base = served.startsWith('http') && document.querySelector('base[href]') === null ? served : baseUrlOfPage()
  return [...document.querySelectorAll(`meta[name="${relayMetaName}"]`)]
    .map(meta => meta.getAttribute('content') ?? '')
    .map(relay => (URL.canParse(relay, base) ? new URL(relay, base).href : relay))
}

export const baseUrlOfPage = (): string => withoutUserName(document.baseURI)

/** Chromium keeps the user name of a link, and `fetch` refuses it. */
const withoutUserName = (url: string): string => url.replace(/^(https?:\/\/)[^/]*@/, '$1')
