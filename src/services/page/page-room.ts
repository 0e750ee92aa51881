// A room as a page sees it: which room it is, how far it reaches, whether the user has agreed to public servers, and its
// invitation link. The reach can change while the room runs, and the browser's other tabs in the room follow.

import { accepts } from '../../engine/core/codec.ts'
import { bool, enumOf, type Infer, textOf } from '../../engine/core/schema.ts'
import type { CommonJoinOptions } from '../../network/app/join/join-room.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import { browserLocks } from '../../network/base/identity/cross-tab-lock.ts'
import { randomId } from '../../network/base/identity/random-id.ts'
import { statusOfError } from '../../network/discovery/relay-status.ts'
import { baseUrlOfPage, keepsItsFolder, relaysOfPage, siteOfClass, siteOfPage } from '../../network/discovery/site.ts'
import { linkToPage, pageOfLink, type RoomAddress, RoomLinkError } from '../../network/room/link.ts'
import type { Room } from '../../network/room/room.ts'
import { isRoomKey, newRoomKey } from '../../network/room/room-key.ts'
import type { OwnerKey } from '../../network/room/roster/owner-key.ts'
import type { RoomWithServices } from '../join-room.ts'
import { watchReachability } from '../reachability.ts'
import { connectionStatusOf, trackConnectionStatus } from './connection-status.ts'
import { pageLinkFields, pageLinkFor, type RoomPurpose } from './page-link.ts'
import { load, loadText, save } from './web-storage.ts'

/** `browser` contacts no server, `relay` the page's relays if it has any, and `public` also Nostr relays and STUN servers. */
const reach = enumOf('browser', 'relay', 'public')
type Reach = Infer<typeof reach>

interface OwnRoom {
  readonly room: string
  /** Earlier releases saved no key. Their rooms never get one, because it would change the ID that names their data. */
  readonly roomKey: string | undefined
  readonly reach: Reach | null
}

/** The name and the key identify everything that is saved in the room, so they are read whatever is stored next to them. */
function loadOwnRoom(key: string): OwnRoom | null {
  try {
    const saved = JSON.parse(loadText('localStorage', key))
    if (saved.roomKey !== undefined && !isRoomKey(saved.roomKey)) return null
    return {
      room: textOf(256).check(saved.room, key),
      roomKey: saved.roomKey,
      reach: accepts(reach, saved.reach) ? saved.reach : null,
    }
  } catch {
    return null
  }
}

function isReloadOrHistory(): boolean {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  return navigation?.type === 'reload' || navigation?.type === 'back_forward'
}

/** A closing tab may say goodbye just before it releases its lock. */
const takeOverMs = 1000

export interface PageRoomSettings {
  readonly purpose: RoomPurpose
  /** If it is empty, the room is the one in the page's link, or else the visitor's own. */
  readonly room: string
  /** Empty for a room without one. */
  readonly password: string
  /** Empty or absent for a room without one. */
  readonly roomKey?: string
  /** Null for the relay that serves the page. */
  readonly relays: readonly string[] | null
  /** The page's author has chosen public servers, or wants the user to be asked. */
  readonly publicServers: 'use' | 'ask' | null
  readonly owner?: OwnerKey | string
  readonly ignoresLink?: boolean
  /** Replaces the page's site. A link's site still takes precedence. */
  readonly site?: string
  /** A new room that no other tab can find, and that saves nothing. */
  readonly isTemporary?: boolean
  /** Even a named room contacts no server until `share` is called. */
  readonly startsPrivate?: boolean
  readonly joinOptions: Pick<CommonJoinOptions, 'nostrRelays' | 'iceServers' | 'iceTransportPolicy'>
}

const pageRooms = new WeakMap<Room, PageRoom>()

/** The room must have been joined through a `PageRoom`. */
export const pageRoomOf = (room: Room): PageRoom => pageRooms.get(room)!

export class PageRoom {
  /** The visitor's own room. It has a random name and key, and is private to the browser until they invite someone. */
  readonly isOwn: boolean
  readonly isTemporary: boolean
  readonly hasStorage = save('localStorage', 'tabswarm storage check', true)
  /** Prefixes everything that is stored about this room. */
  readonly key: string
  /** The visitor's own room was open in no other tab, nor in this one before a reload. */
  isNewVisit = false
  readonly #settings: PageRoomSettings
  readonly #link: RoomAddress | null
  readonly #site: string
  readonly #wantsPublicServers: boolean
  readonly #rooms = new Set<Room>()
  readonly #events = new EventEmitter<{ change: undefined }>()
  readonly #closed = new AbortController()
  #name: string
  /** From the link, or saved with the visitor's own room. */
  #roomKey: string | undefined
  #reach: Reach = 'browser'
  #otherTabs: BroadcastChannel | null = null
  #releaseLock: (() => void) | null = null
  #isClaimingLock = false

  private constructor(settings: PageRoomSettings) {
    const { purpose, room, password, ignoresLink, publicServers } = settings
    const link = ignoresLink ? null : pageLinkFor(purpose)
    this.#settings = settings
    this.#link = room === '' || link?.room === room ? link : null
    this.#name = room || (this.#link?.room ?? '')
    this.#roomKey = this.#link?.key
    // A link's site names the stored data too, because the tab that it opens may have been redirected to another folder.
    const site = this.#link?.site ?? settings.site ?? siteOfPage()
    this.#site = purpose === 'class' ? siteOfClass(site) : site
    this.isTemporary = settings.isTemporary === true
    const ownKey = `tabswarm ${purpose} ${this.#site} `
    const own = loadOwnRoom(ownKey)
    const isLinkToOwn = link?.room === own?.room && (password !== '' || link?.key === own?.roomKey)
    this.isOwn = room === '' && (link === null || isLinkToOwn)
    this.key = this.isOwn ? ownKey : ownKey + this.#name
    // An address that people type names no room, but can still ask for public servers.
    const isAskedByAddress = room !== '' && !ignoresLink && `${pageLinkFields()}` === 'meet=anywhere'
    this.#wantsPublicServers = publicServers === 'ask' || this.#link?.meet === 'anywhere' || isAskedByAddress
  }

  /** Contacts nobody yet. Throws `RoomLinkError` if the page's link is damaged. */
  static async open(settings: PageRoomSettings): Promise<PageRoom> {
    const opened = new PageRoom(settings)
    if (opened.isTemporary) {
      opened.#name = randomId()
      opened.isNewVisit = true
      return opened
    }
    const resumedReach = opened.isOwn ? await opened.#openOwnRoom() : null
    const isPrivate = settings.startsPrivate || (opened.#link === null ? opened.isOwn : opened.#link.meet === 'tabs')
    opened.#apply(resumedReach ?? (isPrivate ? 'browser' : opened.#sharedReach))
    opened.#followOtherTabs()
    return opened
  }

  /** The page's author has named the room, so all of the page's visitors share it. */
  get isPublic(): boolean {
    return this.#settings.room !== ''
  }

  get name(): string {
    return this.#name
  }

  /** Whether other devices are welcome. They still cannot connect while `servers` is `none`. */
  get isShared(): boolean {
    return this.#reach !== 'browser'
  }

  get servers(): 'none' | 'relay' | 'public' {
    if (this.#reach === 'public') return 'public'
    return this.#relays.length > 0 ? 'relay' : 'none'
  }

  /** The link or the page asks for public servers, and the user has not agreed yet. */
  get needsConsent(): boolean {
    return this.#wantsPublicServers && this.#reach === 'relay'
  }

  /** Whether the page's link, rather than the page, decides who can read the room. */
  get hasSecretFromLink(): boolean {
    return !this.isOwn && this.#secret !== null && !this.#settings.roomKey && !this.#settings.password
  }

  get needsPassword(): boolean {
    return this.#link?.hasPassword === true && this.#secret === null
  }

  /** The invitation for other devices. It contains the room's key, but never its password. */
  linkTo(page: URL = pageOfLink()): string {
    const { purpose, owner = this.#link?.owner } = this.#settings
    const meet = !this.isShared ? 'tabs' : this.#reach === 'public' || this.needsConsent ? 'anywhere' : undefined
    const { key, password } = this.#secret ?? {}
    const address: RoomAddress = {
      room: this.#name,
      site: this.#site,
      relays: this.#relays.map(relay => new URL(relay, baseUrlOfPage()).href),
      ...(meet && { meet }),
      ...(owner !== undefined && { owner: typeof owner === 'string' ? owner : owner.id }),
      ...(key !== undefined && { key }),
      hasPassword: this.needsPassword || password !== undefined,
    }
    const [kind = '', name] = purpose.split(/ (.*)/s)
    return linkToPage(page, address, { fields: name === undefined ? {} : { [kind]: name } })
  }

  /** The link for another tab, which has to stay on this page's origin to count as the same browser. */
  get tabLink(): string {
    return this.linkTo(new URL(location.href))
  }

  /** Whether the page's own address would lead another tab to a different room, or not to this one alone. */
  get needsTabLink(): boolean {
    const isSiteRoom = this.isOwn && this.#site === siteOfPage() && !pageLinkFields().has('swarm')
    return !isSiteRoom || !this.hasStorage || !keepsItsFolder(location)
  }

  /** Adds a member. A page can run several, each with its own `identity` label. */
  async join(identity: Pick<CommonJoinOptions, 'identity' | 'superseded' | 'seed'> = {}): Promise<RoomWithServices> {
    if (this.needsPassword) throw new RoomLinkError('needs-password', 'The link is for a room with a password.')
    const { joinRoom } = await import('../join-room.ts')
    const { joinOptions, owner = this.#link?.owner } = this.#settings
    const reachAtStart = this.#reach
    const room = await joinRoom({
      ...joinOptions,
      ...this.#serverOptions,
      room: this.#name,
      site: this.#site,
      ...identity,
      ...(owner !== undefined && { owner }),
      ...this.#secret,
      ...((!this.hasStorage || this.isTemporary) && { storage: 'memory' }),
    })
    pageRooms.set(room, this)
    trackConnectionStatus(room, this.#settings.purpose)
    this.#rooms.add(room)
    room.signal.addEventListener('abort', () => this.#rooms.delete(room))
    if (this.#reach !== reachAtStart) void this.#updateServers(room)
    // If the first tab closes, this one takes over, so that the next tab does not look like a new visit.
    if (this.isOwn && !this.isTemporary)
      watchReachability(room, (_, isReachable) => isReachable || void this.#claimLock(takeOverMs))
    return room
  }

  /** Lets other devices join through the page's relays. */
  share(): void {
    if (!this.isShared) this.#change(this.#sharedReach)
  }

  /** Call this only when the user has agreed to it. */
  allowPublicServers(): void {
    this.#change('public')
  }

  /** Disconnects other devices, and withdraws the consent to public servers. */
  makePrivate(): void {
    this.#change('browser')
  }

  /** Calls the listener when the reach changes. */
  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }

  /** Ends this tab's visit. The members stay in the room until they leave. */
  close(): void {
    this.#closed.abort()
    this.#events.clear()
    this.#otherTabs?.close()
    this.#otherTabs = null
    this.#dropLock()
    if (this.isOwn && !this.isTemporary) save('sessionStorage', `${this.key} visit`, false)
  }

  /** A room has a key or a password, never both. A link cannot replace the one that the page has set. */
  get #secret(): Pick<CommonJoinOptions, 'key' | 'password'> | null {
    const { roomKey, password } = this.#settings
    if (roomKey) return { key: roomKey }
    if (password) return { password }
    if (this.#roomKey !== undefined) return { key: this.#roomKey }
    return this.#link?.password === undefined ? null : { password: this.#link.password }
  }

  /** A link's own relays are never used, or it could make the page contact a stranger's server. */
  get #relays(): readonly string[] {
    return this.isShared ? (this.#settings.relays ?? relaysOfPage()) : []
  }

  get #serverOptions() {
    return { relays: this.#relays, ...(this.#reach === 'public' && { meet: 'anywhere' as const }) }
  }

  get #sharedReach(): Reach {
    return this.#settings.publicServers === 'use' || load('sessionStorage', this.#consentKey, bool) ? 'public' : 'relay'
  }

  /** Consent applies to one room and lasts as long as the tab, so that a reload does not ask again. */
  get #consentKey(): string {
    const { purpose, owner = '' } = this.#settings
    return `tabswarm public servers for ${purpose} ${this.#name} ${typeof owner === 'string' ? owner : owner.id}`
  }

  /** Returns the reach of the visit in progress. It is null for a new one, since an invitation does not outlive its visit. */
  async #openOwnRoom(): Promise<Reach | null> {
    const { signal } = this.#closed
    addEventListener('pagehide', () => this.#dropLock(), { signal })
    addEventListener('pageshow', () => void this.#claimLock(0), { signal })
    const isFirstTab = await this.#claimLock(0)
    const isLab = this.#settings.purpose.startsWith('lab ')
    // A page cannot tell whether it is being left or reloaded, so its visit is still on record when a link leads back to it.
    const wasOpen = load('sessionStorage', `${this.key} visit`, bool) === true && (!isLab || isReloadOrHistory())
    this.isNewVisit = isFirstTab && !wasOpen
    save('sessionStorage', `${this.key} visit`, true)
    const saved = loadOwnRoom(this.key)
    // A lab must not resume a run whose tabs are long gone, whereas the activities keep what they have saved.
    const needsNewSecret = saved === null || (this.isNewVisit && isLab)
    this.#roomKey = saved?.roomKey // It is about to be saved again, so it must never come from a link.
    if (this.#link === null) {
      this.#name = needsNewSecret ? randomId() : saved.room
      if (needsNewSecret) this.#roomKey = newRoomKey()
    }
    return this.isNewVisit || saved === null ? null : saved.reach
  }

  async #claimLock(waitMs: number): Promise<boolean> {
    if (this.#releaseLock !== null || this.#isClaimingLock) return false
    this.#isClaimingLock = true
    // Browsers that block storage refuse locks as well, and then every tab has a room of its own.
    this.#releaseLock = await browserLocks()
      .acquire(`${this.key} lock`, waitMs) // On plain HTTP, a lock's name is also a key in localStorage.
      .catch(() => () => {})
    this.#isClaimingLock = false
    if (this.#closed.signal.aborted) this.#dropLock()
    return this.#releaseLock !== null
  }

  #dropLock(): void {
    this.#releaseLock?.()
    this.#releaseLock = null
  }

  /** Only tabs of this browser hear the channel, so no other member can change how far the room reaches. */
  #followOtherTabs(): void {
    if (typeof BroadcastChannel === 'undefined') return
    this.#otherTabs = new BroadcastChannel(`${this.#consentKey} reach`)
    this.#otherTabs.onmessage = ({ data }) => this.#apply(reach.check(data, 'reach'))
  }

  #change(next: Reach): void {
    if (next === this.#reach) return
    this.#apply(next)
    this.#otherTabs?.postMessage(next)
  }

  #apply(next: Reach): void {
    this.#reach = next
    if (this.isOwn) save('localStorage', this.key, { room: this.#name, roomKey: this.#roomKey, reach: next })
    if (this.#settings.publicServers !== 'use') save('sessionStorage', this.#consentKey, next === 'public')
    for (const room of this.#rooms) void this.#updateServers(room)
    this.#events.emit('change', undefined)
  }

  async #updateServers(room: Room): Promise<void> {
    if (!this.isShared) room.removeServers()
    // The code for the servers may fail to download. The status then shows them as unreachable.
    else await room.addServers(this.#serverOptions).catch(error => room.relayChanged('', statusOfError(error)))
    connectionStatusOf(room).serversChanged(this.isShared)
  }
}
