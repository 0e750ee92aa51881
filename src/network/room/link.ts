// Room links: the URL of a page, with everything that another peer needs to join the room in its fragment. Browsers never
// send a fragment to a server. The fields follow the page's own anchor or route, if it has one:
//
//   https://school.example/slides.html#/3?room=team&site=school&relay=%2Frelay

import { keepsItsFolder, relaysOfPage, siteOfPage } from '../discovery/site.ts'
import { isRoomKey } from './room-key.ts'
import { sharedPageUrl } from './shared-page-url.ts'

const relaysMax = 8
const linkLengthMax = 8192
/** Not `key`, which the links of notes use for their owner. */
const keyField = 'room-key'
const addressFields = ['room', keyField, 'site', 'relay', 'meet', 'owner', 'password', 'protected']

/** What a peer has to know to meet the members of a room. */
export interface RoomAddress {
  readonly room: string
  readonly site: string
  /** Absolute URLs. */
  readonly relays: readonly string[]
  /** `anywhere` if the room uses public servers. A link says `tabs` to keep the page that opens it away from all servers. */
  readonly meet?: 'anywhere' | 'tabs'
  /** The ID of the owner's key, if the room has an owner. */
  readonly owner?: string
  /** A link always contains the key, since nobody could type it. */
  readonly key?: string
  /** A link contains the password only on request. */
  readonly password?: string
  readonly hasPassword: boolean
}

/** The ways in which a room can meet other devices. */
export interface ServerOptions {
  /** Relay addresses, such as `wss://school.example/relay`. Defaults to the relay that serves this page, if any. */
  readonly relays?: readonly string[]
  /**
   * Set to `anywhere` to find peers on other networks through public Nostr relays and STUN servers. Those third parties
   * can see the user's IP address. By default, none of them is contacted.
   */
  readonly meet?: 'anywhere'
}

export interface RoomLinkOptions {
  /** Lets anyone who has the link into a room with a password. Default: false. */
  readonly includePassword?: boolean
  /** Your app's own fields, which `linkFields` reads. The names of the link's other fields, such as `owner`, are reserved. */
  readonly fields?: Readonly<Record<string, string>>
}

/**
 * `invalid`: it is not a room link. `no-relay`: this peer could not reach the room's members. `needs-password`: the room has a
 * password, which neither the link nor the options contain.
 */
export type RoomLinkErrorCode = 'invalid' | 'no-relay' | 'needs-password'

/** Thrown for a link that cannot lead to its room. `code` identifies the cause. */
export class RoomLinkError extends Error {
  override readonly name = 'RoomLinkError'
  readonly code: RoomLinkErrorCode

  constructor(code: RoomLinkErrorCode, message: string) {
    super(message)
    this.code = code
  }
}

/** Splits a fragment into the page's own anchor or route, which contains no `=`, and the fields after it. */
export function splitFragment(url: string | URL): { readonly route: string; readonly fields: URLSearchParams } {
  const [, route = '', fields] = /^#?(?:([^?=]*)(?:\?|$))?(.*)$/s.exec(new URL(url).hash)!
  return { route, fields: new URLSearchParams(fields) }
}

/** Returns all the fields in a link's fragment, including your app's own. */
export const linkFields = (link: string): URLSearchParams => splitFragment(link).fields

/** Replaces the fields in a URL's fragment, and keeps its anchor or route. */
export function withLinkFields(url: string | URL, fields: URLSearchParams): URL {
  const hash = [splitFragment(url).route, `${fields}`].filter(Boolean).join('?')
  return Object.assign(new URL(url), { hash })
}

/**
 * Returns a link to this page for the elements, `joinRoom({ link })` and `tabswarm peer`. It contains the room's key,
 * if there is one, but never the owner's recovery code.
 */
export function roomLink({ address }: { readonly address: RoomAddress | null }, options: RoomLinkOptions = {}): string {
  if (address === null) throw new TypeError('roomLink: expected a room that joinRoom returned')
  return linkToPage(pageOfLink(address.relays), address, options)
}

/** Like `roomLink`, for a page URL that the caller chooses. */
export function linkToPage(page: URL, address: RoomAddress, options: RoomLinkOptions = {}): string {
  const { room, site, relays, meet, owner, key, password } = address
  const fields = new URLSearchParams({ room })
  // The key comes early, because a link that has lost it would lead to the open room of the same name.
  if (key !== undefined) fields.set(keyField, key)
  // Node can only use a link that has a relay, and has no page to take the site from.
  if (relays.length > 0 || site !== siteImpliedBy(page.href) || !keepsItsFolder(page)) fields.set('site', site)
  for (const relay of relays) fields.append('relay', relativeToPage(new URL(relay)))
  if (meet !== undefined) fields.set('meet', meet)
  if (owner !== undefined) fields.set('owner', owner)
  if (password !== undefined && options.includePassword) fields.set('password', password)
  else if (address.hasPassword) fields.set('protected', '1')
  for (const [name, value] of Object.entries(options.fields ?? {})) {
    if (addressFields.includes(name))
      throw new TypeError(`roomLink: the field name "${name}" is reserved. Choose another.`)
    fields.append(name, value)
  }
  return Object.assign(withLinkFields(page, fields), { username: '', password: '' }).href
}

/** This page, at the address that other devices can open. Node has no page, so its links point at the relay. */
export function pageOfLink([relay]: readonly string[] = []): URL {
  if (typeof document !== 'undefined')
    return Object.assign(sharedPageUrl(), { search: location.search, hash: location.hash })
  if (relay === undefined)
    throw new RoomLinkError('no-relay', 'Outside of a browser, a link needs a room with a relay.')
  return new URL(relay.replace(/^ws/, 'http'))
}

/** A relay on the page's own origin follows the link from `localhost` to the address that other devices use. */
const relativeToPage = ({ origin, pathname, search, href }: URL): string =>
  typeof document !== 'undefined' && origin === location.origin ? pathname + search : href

/** A page knows its own site. For any other page, we can only assume the default, which is the page's folder. */
function siteImpliedBy(link: string): string {
  const folderOf = (url: string) => (URL.canParse('.', url) ? new URL('.', url).href : '')
  return typeof document !== 'undefined' && folderOf(link) === folderOf(location.href) ? siteOfPage() : folderOf(link)
}

/** Returns null unless the text is a URL whose fragment names a room. Throws `RoomLinkError` if it is damaged. */
export function parseRoomLink(link: string): RoomAddress | null {
  if (link.length > linkLengthMax || !URL.canParse(link)) return null
  const fields = linkFields(link)
  const field = (name: string) => fields.get(name) ?? undefined
  const [room, site, meet, owner, password] = ['room', 'site', 'meet', 'owner', 'password'].map(field)
  if (!room) return null
  const key = field(keyField)
  const hasPassword = password !== undefined || fields.has('protected')
  const relays = fields.getAll('relay').map(relay => (URL.canParse(relay, link) ? new URL(relay, link).href : ''))
  const invalid = (expected: string) => new RoomLinkError('invalid', `Expected ${expected} in the link.`)
  if (key !== undefined && !isRoomKey(key))
    throw new RoomLinkError('invalid', 'The room’s key in the link is incomplete or damaged. Copy the whole link.')
  if (key !== undefined && hasPassword) throw invalid('either a key or a password')
  if (relays.length > relaysMax || !relays.every(relay => /^(ws|http)s?:/.test(relay)))
    throw invalid(`up to ${relaysMax} relays such as wss://example.org/relay`)
  if (relays.length > 0 && site === undefined) throw invalid('a site along with the relay')
  if (meet !== undefined && meet !== 'anywhere' && meet !== 'tabs') throw invalid('meet=anywhere or meet=tabs')
  return {
    room,
    site: site ?? siteImpliedBy(link),
    relays,
    ...(meet !== undefined && { meet }),
    ...(owner !== undefined && { owner }),
    ...(key !== undefined && { key }),
    ...(password !== undefined && { password }),
    hasPassword,
  }
}

interface LinkOverrides {
  readonly link: string
  readonly password?: string
  readonly relays?: readonly string[]
  readonly meet?: 'anywhere'
}

/**
 * The options that a link supplies to `joinRoom`. They never include public servers, and in a browser they exclude its relays,
 * or any link could make the page contact a stranger's server. The page that created the link normally has the same relays anyway.
 */
export function joinOptionsOfLink(options: LinkOverrides) {
  const address = parseRoomLink(options.link)
  if (address === null)
    throw new RoomLinkError(
      'invalid',
      'This is not a room link. Copy the whole link from a page’s invitation or from roomLink(room), and put it in quotes.',
    )
  const { relays, meet, hasPassword, ...named } = address
  if (hasPassword && (options.password ?? address.password) === undefined)
    throw new RoomLinkError('needs-password', 'The room has a password, which the link does not contain.')
  if (options.relays !== undefined || options.meet !== undefined) return named
  if (typeof document === 'undefined') {
    if (relays.length > 0) return { ...named, relays }
    throw new RoomLinkError(
      'no-relay',
      'The link names no relay, and Node can only reach browsers through one. Serve the page with `tabswarm relay`, or pass `relays` to joinRoom, and create a new link.',
    )
  }
  if (meet === 'tabs') return { ...named, relays: [] }
  if (meet === 'anywhere' && relays.length === 0)
    throw new RoomLinkError(
      'no-relay',
      "The room uses public servers. If the user agrees, pass `meet: 'anywhere'` to joinRoom.",
    )
  if (relays.length === 0 || relaysOfPage().length > 0) return named
  throw new RoomLinkError('no-relay', 'The room uses a relay, but this page has none. Pass `relays` to joinRoom.')
}
