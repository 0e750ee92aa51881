// A swarm as one page runs it: the tab's own peer, and the browser's stand-ins that run on this page. Each
// one is a full room member with its own identity and WebRTC connections. Activities run in a subroom, where faults apply.

import type { PeerId } from '../../engine/core/ids.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import type { SubroomFault } from '../../network/app/subroom/active-faults.ts'
import { Subroom } from '../../network/app/subroom/subroom.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import { listenForPageClose } from '../../network/base/async/page-close.ts'
import { randomInteger } from '../../network/base/identity/random-id.ts'
import type { Records } from '../../network/room/records/records.ts'
import type { RoomWithServices } from '../join-room.ts'
import { canReach, watchReachability } from '../reachability.ts'
import {
  type BrowserPeer,
  BrowserPeers,
  type BrowserTab,
  isolatedTab,
  type Lease,
  thisBrowserTab,
} from './browser-peers.ts'
import { connectionStatusOf } from './connection-status.ts'
import { KnownNames } from './known-names.ts'
import type { PageRoom } from './page-room.ts'
import {
  fixedProfile,
  generatedProfile,
  onProfileChange,
  type Profile,
  personProfile,
  profileIn,
  showNameIn,
  type TabProfile,
} from './person.ts'
import { type CountedReference, ReferenceCountedMap } from './reference-counted.ts'
import { SameBrowserPeers } from './same-browser-peers.ts'
import { SwarmFaults } from './swarm-faults.ts'
import {
  type LocalPeer,
  linksOf,
  localPeersMax,
  type MemberRecord,
  memberRecord,
  membersOfSwarm,
  type StartingPeers,
  type SwarmMember,
  type SwarmView,
  viewOfSwarm,
} from './swarm-members.ts'
import { type SwarmEvent, SwarmNews } from './swarm-news.ts'
import { thisDeviceKind } from './windows.ts'

/** A second tab hides the first, so a new swarm starts with enough peers on one page to tolerate a Byzantine fault. */
const defaultPeerCount = 4
/** The members that a page finds within this time were there before it. */
const settlingMs = 3000
/** A page that is still running this long after closing its tab was not allowed to. */
const refusedCloseMs = 1000
/** Guests come after the host's peers. */
const firstGuestNumber = 1000

/** A borrowed room keeps its subroom when its last widget closes, so that the others still learn that its models have closed. */
const subrooms = new WeakMap<RoomWithServices, Subroom>()

const swarms = new ReferenceCountedMap<PageSwarm>()
const closeSwarm = (swarm: PageSwarm) => swarm.close()

/** Widgets with the same `key` share a swarm. Without `starting`, the first peer is the user, and the others are named after `animals`. */
export const acquirePageSwarm = (
  key: string,
  openRoom: () => Promise<PageRoom>,
  animals: readonly string[],
  starting: StartingPeers | null,
): Promise<CountedReference<PageSwarm>> =>
  swarms.acquire(key, async attempt => attempt.hold(new PageSwarm(await openRoom(), animals, starting), closeSwarm))

/** Shows a room that the page has joined by other means. The page's member is the only local peer, and `profile` numbers its tab. */
export const acquireSwarmOfRoom = (
  room: RoomWithServices,
  animals: readonly string[],
  profile?: TabProfile,
): Promise<CountedReference<PageSwarm>> =>
  swarms.acquire(`${room.id} ${room.self}`, attempt =>
    attempt.hold(new PageSwarm(null, animals).borrow(room, profile), closeSwarm),
  )

export class PageSwarm {
  /** Null if the swarm borrows a room from the page, which then decides who can join it and when to leave. */
  readonly pageRoom: PageRoom | null
  /** Injects faults into the subroom in which the activities run, on every page of the swarm. */
  readonly faults: SwarmFaults
  view: SwarmView = { members: [], windows: [], links: [] }
  /** Why the latest attempt to start a peer failed. */
  error: unknown = null
  readonly #animals: readonly string[]
  /** Null if the peers are named after the user. A guest's always are. */
  readonly #fixedNames: readonly string[] | null
  readonly #peers = new Map<LocalPeer, Records<MemberRecord>>()
  readonly #tab: BrowserTab
  readonly #device = thisDeviceKind()
  readonly #sameBrowserPeers = new SameBrowserPeers(() => this.#scheduleRefresh())
  readonly #widgets: string[] = []
  /** Every member that the view has held, as it was last seen. */
  readonly #seen = new Map<PeerId, SwarmMember>()
  readonly #events = new EventEmitter<{ change: undefined; select: PeerId }>()
  /** Members whose tab has gone without a goodbye. The room still waits for them. */
  readonly #crashed = new Set<PeerId>()
  readonly #closed = new AbortController()
  readonly #news = new SwarmNews({
    isMoving: member => this.#isMoving(member),
    isNewcomer: member => this.#isNewcomer(member),
    onChange: () => this.#refresh(),
  })
  /** Null if the swarm borrows a room. */
  #browser: BrowserPeers | null = null
  #names: KnownNames | null = null
  #selected: PeerId | undefined
  /** Whether this page has had time to find the members that were already there. */
  #hasLookedAround = false
  #settlingTimer: ReturnType<typeof setTimeout> | undefined
  #isRefreshScheduled = false
  #borrowedTabIndex = 0

  constructor(
    pageRoom: PageRoom | null,
    animals: readonly string[],
    starting: StartingPeers | null = null,
    tab = pageRoom?.isTemporary ? isolatedTab : thisBrowserTab(),
  ) {
    const { signal } = this.#closed
    this.pageRoom = pageRoom
    this.#animals = animals
    this.#fixedNames = (pageRoom?.isOwn && starting?.names) || null
    this.#tab = tab
    this.faults = new SwarmFaults(pageRoom?.isPublic === false)
    this.faults.subscribe(() => this.#applyFaults())
    signal.addEventListener(
      'abort',
      onProfileChange(() => this.#scheduleRefresh()),
    )
    if (pageRoom === null) return
    pageRoom.subscribe(() => this.#notify())
    const count = starting?.count ?? defaultPeerCount
    this.#hasLookedAround = pageRoom.isNewVisit
    this.#claimPeers(pageRoom, pageRoom.isNewVisit ? count : null)
    listenForPageClose()
    // The browser may keep the page for its Back button, but other tabs need its stand-ins in the meantime.
    globalThis.addEventListener?.('pagehide', () => this.#browser?.close({ atOnce: true }), { signal })
    const resume = () => this.#claimPeers(pageRoom, pageRoom.isTemporary ? count : null)
    globalThis.addEventListener?.('pageshow', ({ persisted }) => persisted && resume(), { signal })
  }

  borrow(room: RoomWithServices, profile?: TabProfile): this {
    this.#borrowedTabIndex = profile?.number ?? room.tabIndex
    this.#addPeer(room, profile?.number ?? randomInteger(24), profile ?? profileIn(room, this.#animals), true)
    this.#refresh()
    return this
  }

  /** The peers that have joined so far, the visitor's first. */
  get peers(): readonly LocalPeer[] {
    return [...this.#peers.keys()].sort((a, b) => Number(b.isVisitor) - Number(a.isVisitor) || a.number - b.number)
  }

  /** The peer that the windows mark as a card's. */
  get selected(): LocalPeer | undefined {
    const { peers } = this
    return peers.find(({ id }) => id === this.#selected) ?? peers[0]
  }

  /** Whether some of this page's peers are still starting. */
  get isStarting(): boolean {
    const browser = this.#browser
    if (browser === null || (this.error !== null && browser.own === null)) return false
    return browser.own === null || this.#peers.size < browser.runningCount
  }

  get canAddPeer(): boolean {
    return this.#browser?.canAdd === true && this.#browser.runningCount < localPeersMax
  }

  get canOpenTab(): boolean {
    return this.pageRoom !== null && this.#tab.canOpenTab
  }

  /** The latest arrival or loss of a tab or device. */
  get latestEvent(): SwarmEvent | null {
    return this.#news.latest
  }

  /** This browser's peers whose tabs have closed. Their disks are still there. */
  get lostPeers(): BrowserPeer[] {
    const isLost = ({ id, role }: BrowserPeer) =>
      id !== null &&
      role !== 'stand-in' &&
      this.view.members.every(member => member.id !== id) &&
      (this.#news.isLost(id) || (this.#hasLookedAround && this.pageRoom?.isOwn === true))
    const { all = [], own } = this.#browser ?? {}
    return all.filter(peer => peer !== own && isLost(peer)).map(peer => ({ ...peer, ...this.#profileOf(peer) }))
  }

  /** Known even before the member has said where it runs. */
  runsInThisBrowser(id: PeerId): boolean {
    return this.#sameBrowserPeers.has(id) || this.#browserPeerOf(id) !== undefined
  }

  /** Also knows members that have left, even after a reload. */
  nameOf(id: PeerId): string | undefined {
    return this.#seen.get(id)?.name ?? this.#names?.nameOf(id)
  }

  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }

  /** Tells the other members that this page has a widget open, until the returned function is called. */
  announceWidget(kind: string): () => void {
    this.#widgets.push(kind)
    this.#scheduleRefresh()
    return () => {
      this.#widgets.splice(this.#widgets.indexOf(kind), 1)
      this.#scheduleRefresh()
    }
  }

  /** The visitor has chosen this peer in the windows, for every card that is showing. */
  select(peer: PeerId): void {
    this.#events.emit('select', peer)
    this.markSelected(peer)
  }

  onSelect(listener: (peer: PeerId) => void): () => void {
    return this.#events.on('select', listener)
  }

  /** Tells the windows which peer a card operates, without affecting other cards. */
  markSelected(peer: PeerId | undefined): void {
    if (peer === this.#selected) return
    this.#selected = peer
    this.#notify()
  }

  addPeer(): void {
    if (this.canAddPeer) this.#browser?.addStandIn()
    this.#notify()
  }

  /** Stops a stand-in. It is then lost, as if it had a tab and that tab had closed. */
  closePeer({ id }: Pick<LocalPeer, 'id'>): void {
    const peer = this.#browserPeerOf(id)
    if (peer?.role === 'stand-in') this.#browser?.setRole(peer.number, 'closed')
  }

  /** Opens a tab, which takes a stand-in or adds a peer. Call this in response to a click. */
  openTab(options: { readonly asWindow?: boolean } = {}): void {
    const { pageRoom } = this
    if (pageRoom === null) return
    // The new tab finds the visitor's own swarm in storage, which keeps its secret out of the address bar.
    this.#tab.open(pageRoom.needsTabLink ? pageRoom.tabLink : (globalThis.location?.href ?? ''), options)
  }

  /** Starts a lost peer from its disk: in a new tab, or as a stand-in if this page cannot open one. */
  reopen({ number }: BrowserPeer): void {
    this.#browser?.setRole(number, this.canOpenTab ? 'reserved' : 'stand-in')
    if (this.canOpenTab) this.openTab()
  }

  /** Whether `closeTabOf` would work. A page may close only the tabs that it has opened. */
  canCloseTabOf(id: PeerId): boolean {
    return this.#browserPeerOf(id)?.isClosable === true
  }

  closeTabOf(id: PeerId): void {
    const peer = this.#browserPeerOf(id)
    if (peer !== undefined) this.#browser?.closeTabOf(peer)
  }

  setOnline({ id }: Pick<LocalPeer, 'id'>, isOnline: boolean): void {
    this.faults.setOnline(id, isOnline)
  }

  close(): void {
    this.#closed.abort()
    this.#browser?.close()
    this.#sameBrowserPeers.close()
    if (this.pageRoom === null) this.faults.clear()
    for (const { id } of this.#peers.keys()) this.faults.remove(id)
    this.#peers.clear()
    this.pageRoom?.close()
    this.#refresh()
    this.#news.close()
    clearTimeout(this.#settlingTimer)
  }

  #claimPeers(pageRoom: PageRoom, initialCount: number | null): void {
    const { key, isOwn } = pageRoom
    this.#browser = new BrowserPeers({
      key,
      tab: this.#tab,
      initialCount,
      preferred: isOwn && this.#fixedNames === null ? this.#tab.nameIndex : 0,
      replacesClosedTabs: !isOwn,
      profileOf: number => this.#fixedProfile(number) ?? generatedProfile(number, this.#animals, { isShort: isOwn }),
      run: lease => this.#run(pageRoom, lease),
      isPresent: ({ id }) => id !== null && this.#canReach(id),
      faultsOf: ({ id }) => (id === null ? [] : this.faults.ownFaultsOf(id)),
      onCloseRequest: () => void this.#closeTab(pageRoom),
      onChange: () => {
        this.#refresh()
        this.#notify()
      },
      onError: error => {
        console.error(error)
        this.error = error
        this.#notify()
      },
    })
  }

  /** Chromium sends nothing once a page has closed its own tab, so the peers say goodbye first. */
  async #closeTab(pageRoom: PageRoom): Promise<void> {
    const rooms = this.peers.map(({ room }) => room)
    this.#browser?.close()
    await Promise.allSettled(rooms.map(room => room.leave()))
    this.#tab.close()
    setTimeout(() => this.#closed.signal.aborted || this.#claimPeers(pageRoom, null), refusedCloseMs)
  }

  /** A room waits long for a silent member, but a lock says at once whether its tab still exists. */
  async #reachabilityChanged(id: PeerId, isReachable: boolean): Promise<void> {
    if (isReachable) return void this.#crashed.delete(id)
    const peer = this.#browserPeerOf(id)
    const isSilent = () => this.peers.some(({ room }) => room.peers.has(id)) && !this.#canReach(id)
    this.#browser?.reconcile()
    if (peer === undefined || !isSilent() || !(await this.#browser?.hasTabClosed(peer)) || !isSilent()) return
    this.#crashed.add(id)
    this.#refresh()
  }

  #canReach(id: PeerId): boolean {
    return this.peers.some(({ room }) => canReach(room, id))
  }

  #browserPeerOf(id: PeerId): BrowserPeer | undefined {
    return this.#browser?.all.find(peer => peer.id === id)
  }

  #fixedProfile(number: number): Profile | null {
    return this.#fixedNames && fixedProfile(number, this.#fixedNames, this.#animals)
  }

  /** Unless the names are fixed, the first peer is the person, whose name can change. */
  #profileOf({ number, name, color }: BrowserPeer): Profile {
    return this.#fixedProfile(number) ?? (number === 0 ? personProfile(this.#animals) : { name, color })
  }

  /** Runs a peer for as long as this tab holds its lock. */
  async #run(pageRoom: PageRoom, { peer, ended, superseded }: Lease): Promise<void> {
    const { number } = peer
    const browser = this.#browser
    const isVisitor = number === browser?.own?.number
    const room = await pageRoom.join({
      identity: number === 0 ? 'swarm' : `swarm ${number}`,
      superseded,
      // IDs decide where a DHT stores a key, so every reader of a figure gets the same ones. Nobody else can enter its room.
      ...(pageRoom.isTemporary && { seed: new Uint8Array(32).fill(number + 1) }),
    })
    if (ended.aborted) return await room.leaveAtOnce()
    const isUser = isVisitor && this.#fixedNames === null
    if (isUser && pageRoom.isOwn) this.#tab.claimName(number)
    const profile = () => (isUser ? profileIn({ tabIndex: number }, this.#animals, peer) : this.#profileOf(peer))
    showNameIn(room, () => profile().name)
    watchReachability(room, (id, isReachable) => void this.#reachabilityChanged(id, isReachable))
    const local = this.#addPeer(room, (pageRoom.isOwn ? 0 : firstGuestNumber) + number, profile(), isVisitor)
    for (const fault of browser?.started(number, room.self) ?? []) this.faults.inject(fault as SubroomFault)
    this.#refresh()
    if (isVisitor) this.#reportOwnArrival(pageRoom)
    if (isVisitor) connectionStatusOf(room)?.addEventListener('change', () => this.#notify())
    this.#notify()
    await new Promise<void>((resolve, reject) =>
      ended.addEventListener('abort', () => {
        this.#peers.delete(local)
        this.faults.remove(local.id)
        room.leaveAtOnce().then(resolve, reject)
        this.#refresh()
        this.#notify()
      }),
    )
  }

  /** The visitor is looking at the new tab, so it has to explain itself too. */
  #reportOwnArrival({ isNewVisit, isPublic }: PageRoom): void {
    const origin = this.#browser?.origin ?? null
    const member = this.view.members.find(({ place }) => place === 'you')
    if (origin === null || member === undefined || isNewVisit || isPublic) return
    const isReopened = origin === 'reserved' || (origin === 'tab' && this.pageRoom?.isOwn)
    this.#news.report(origin === 'stand-in' ? 'moved' : isReopened ? 'returned' : 'joined', member)
  }

  #isMoving({ id, isStandIn }: SwarmMember): boolean {
    const peer = this.#browserPeerOf(id)
    const wasClosed = peer?.role === 'closed'
    return isStandIn === true && !wasClosed && !this.#closed.signal.aborted
  }

  #isNewcomer({ id, place }: SwarmMember): boolean {
    const number = this.#browserPeerOf(id)?.number
    const hasJustOpened = place === 'tab' && number !== undefined && this.#browser?.newcomers.has(number)
    return hasJustOpened || this.#hasLookedAround
  }

  /** A guest's first connection can take a while, so its time starts then. */
  #startLookingAround(members: readonly SwarmMember[]): void {
    if (this.#hasLookedAround || this.#closed.signal.aborted || members.length < (this.pageRoom?.isOwn ? 1 : 2)) return
    this.#settlingTimer ??= setTimeout(() => {
      this.#hasLookedAround = true
      this.#notify()
    }, settlingMs)
  }

  #addPeer(room: RoomWithServices, number: number, { color }: Profile, isVisitor: boolean): LocalPeer {
    this.#sameBrowserPeers.add(room.self)
    if (isVisitor && !this.pageRoom?.isTemporary) this.#names = new KnownNames(room)
    const records = room.records('swarm member', memberRecord)
    this.#crashed.delete(room.self)
    const { faults } = this
    const subroom = subrooms.get(room) ?? new Subroom(room, '', { faults: faults.active })
    subrooms.set(room, subroom)
    const peer: LocalPeer = {
      room,
      subroom,
      id: room.self,
      color,
      number,
      isVisitor,
      get name() {
        return room.name
      },
      get isOnline() {
        return room.isConnected && !faults.active.isOffline(room.self)
      },
    }
    this.#peers.set(peer, records)
    this.error = null
    faults.add(room)
    subroom.update({ faults: faults.active })
    records.subscribe(this.#scheduleRefresh)
    room.subscribe(this.#scheduleRefresh)
    return peer
  }

  #applyFaults(): void {
    for (const { subroom } of this.#peers.keys()) subroom.update({ faults: this.faults.active })
    this.#refresh()
    this.#notify()
  }

  readonly #scheduleRefresh = (): void => {
    if (this.#isRefreshScheduled) return
    this.#isRefreshScheduled = true
    queueMicrotask(() => {
      this.#isRefreshScheduled = false
      this.#refresh()
    })
  }

  /** Every pong causes a refresh, so this publishes and notifies only if something visible has changed. */
  #refresh(): void {
    const widgets = [...new Set(this.#widgets)]
    const own = {
      widgets,
      tab: (this.#browser?.own?.number ?? this.#borrowedTabIndex) + 1,
      device: this.#device,
    }
    const inBrowser = this.view.members.filter(({ place }) => place === 'tab')
    for (const [{ id, room, number, color, isVisitor }, records] of this.#peers) {
      const [browser = id] = [...this.peers, ...inBrowser].map(peer => peer.id).sort()
      const current: MemberRecord = { ...own, browser, number, color, isStandIn: !isVisitor, links: linksOf(room) }
      if (!room.signal.aborted && !deepEqual(current, records.get(id))) records.publish(current)
    }
    const { active } = this.faults
    const present = membersOfSwarm(this.#peers, own, { has: id => this.runsInThisBrowser(id) }, active).filter(
      ({ id }) => !this.#crashed.has(id),
    )
    const event = this.#news.latest
    this.#news.follow(present)
    this.#startLookingAround(present)
    const moving = this.#news.moving.map(
      member => ({ ...member, place: 'unknown', window: null, isMoving: true, isOnline: false }) as const,
    )
    const members = [...present.filter(({ id }) => moving.every(other => other.id !== id)), ...moving]
    const view = viewOfSwarm(this.#peers, members, active)
    if (deepEqual(view, this.view) && event === this.#news.latest) return
    this.view = view
    for (const member of view.members) {
      this.#seen.set(member.id, member)
      this.#names?.remember(member.id)
    }
    this.#notify()
  }

  #notify(): void {
    this.#events.emit('change', undefined)
  }
}
