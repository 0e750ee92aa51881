// Writes the HTML and the URLs that embed an element in another page. The HTML is also valid MDX: every tag is closed, and
// none has a `style` attribute, which React rejects unless it is an object.

import { relayMetaName } from '../../network/discovery/site.ts'
import { shareLinkPrefix } from '../../services/page/page-link.ts'

/** An element as its readers will get it. */
export interface Widget {
  readonly tag: string
  readonly kind: 'activity' | 'lab' | 'calculator' | 'document'
  readonly title: string
  /** These are published, so they must not include the author's room or keys. */
  readonly attributes: Readonly<Record<string, string>>
  /** Plain text. */
  readonly caption?: string
  /** The built-in labs that it can show. */
  readonly labs?: readonly string[]
  /** Where else a lab can open. */
  readonly moments?: readonly WidgetMoment[]
}

export interface WidgetMoment {
  readonly id: string
  /** In the language of the author's page. */
  readonly title: string
  readonly isCurrent: boolean
  /** These replace the widget's own. */
  readonly attributes: Widget['attributes']
}

export interface Appearance {
  /** Empty to match the page. */
  readonly theme: '' | 'light' | 'dark'
  readonly language: string
}

export const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')

const characterReference = (character: string): string => `&#${character.charCodeAt(0)};`

/** JSON stays readable in single quotes. A blank line would end a block of HTML in Markdown, and `{{` or `{%` starts a template tag in Jekyll. */
function quote(value: string): string {
  const escaped = escapeHtml(value).replace(/\n|\{(?=[{%])/g, characterReference)
  return value.includes('"') && !value.includes("'") ? `'${escaped.replaceAll('&quot;', '"')}'` : `"${escaped}"`
}

const attributesCode = (attributes: Readonly<Record<string, string>>): string =>
  Object.entries(attributes)
    .map(([name, value]) => (value === '' ? ` ${name}` : ` ${name}=${quote(value)}`))
    .join('')

/** Markdown and MDX read these characters as markup, even inside a tag. */
const captionCode = (caption: string): string =>
  `<p slot="caption">${escapeHtml(caption).replace(/[{}*_`[\\~$\n]/g, characterReference)}</p>`

export const tagCode = ({ tag, attributes, caption }: Widget, { theme, language }: Appearance): string =>
  `<${tag}${attributesCode({ ...attributes, ...(theme && { theme }), lang: language })}>${caption ? captionCode(caption) : ''}</${tag}>`

export const relayCode = (relay: string): string =>
  relay === '' ? '' : `<meta${attributesCode({ name: relayMetaName, content: relay })} />\n`

/** What an author pastes a script tag into. */
export type Destination = 'page' | 'site' | 'notebook'

/** Where the downloaded folder is served. A generated page can be at any depth, and JupyterLab serves files apart from its own pages. */
export const selfHostedRoots: Readonly<Record<Destination, string>> = {
  page: './tabswarm/',
  site: '/tabswarm/',
  notebook: '/files/tabswarm/',
}

/** `root` is the folder of `elements.js`, with a trailing slash. */
export function loaderCode(root: string, relay: string, destination: Destination): string {
  // JupyterLab removes scripts from Markdown cells. React runs a script on a page that it navigates to only if it is async.
  const cellMagic = destination === 'notebook' ? '%%html\n' : ''
  const script = { type: 'module', ...(destination === 'site' && { async: '' }), src: `${root}elements.js` }
  return `${cellMagic}${relayCode(relay)}<link${attributesCode({ rel: 'stylesheet', href: `${root}elements.css` })} />
<script${attributesCode(script)}></script>\n`
}

/** A saved run and a room's name go in the fragment, which the browser never sends to a server. */
export function frameUrl(root: URL, { tag, attributes, caption }: Widget, { theme, language }: Appearance): URL {
  const { state, room, ...parameters } = attributes
  const element = tag === 'swarm-lab' ? {} : { element: tag.slice('swarm-'.length) }
  const url = new URL('demo/embed.html', root)
  url.search = `${new URLSearchParams({ ...element, ...parameters, ...(caption && { caption }), ...(theme && { theme }), lang: language })}`
  if (state !== undefined) url.hash = `${shareLinkPrefix}1&${state}`
  if (room !== undefined) url.hash = `${new URLSearchParams({ room })}`
  return url
}

const framePermissions = {
  allow: 'clipboard-write; fullscreen; local-network',
  sandbox: 'allow-scripts allow-same-origin allow-forms allow-downloads allow-popups allow-popups-to-escape-sandbox',
}

const frameHeights = { activity: 540, lab: 900, calculator: 720, document: 720 }
const compactHeight = 540
const captionHeight = 64

/** The frame posts its real height to platforms that listen. */
export function iframeCode(url: URL, { kind, title, attributes, caption }: Widget): string {
  const height = `${('compact' in attributes ? compactHeight : frameHeights[kind]) + (caption ? captionHeight : 0)}`
  return `<iframe${attributesCode({ src: url.href, title, width: '100%', height, frameBorder: '0', ...framePermissions })}></iframe>`
}

/** Whether the host is this computer or on a private network, so that readers elsewhere cannot reach it. */
export function isPrivateAddress({ hostname }: URL): boolean {
  if (hostname.startsWith('[')) return /^\[(::|f[cde])/.test(hostname)
  if (/^[\d.]+$/.test(hostname))
    return /^(0|10|127|169\.254|192\.168|172\.(1[6-9]|2\d|3[01])|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\./.test(
      hostname,
    )
  return /^[^.]*$|\.(localhost|local|lan|internal|home\.arpa)$/.test(hostname)
}
