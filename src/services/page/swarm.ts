// The swarm that all widgets on a page share: the visitor's peer, and any further peers that run on the same page. Each
// one is a full room member with its own identity and WebRTC connections. Activities run in a subroom, where faults apply.

import type { PeerId } from '../../engine/core/ids.ts'
import { type Infer, list, record, textOf, uint } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { Subroom } from '../../network/app/subroom/subroom.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import { randomInteger } from '../../network/base/identity/random-id.ts'
import type { Records } from '../../network/room/records/records.ts'
import type { RoomWithServices } from '../join-room.ts'
import { KnownNames } from './known-names.ts'
import type { PageRoom } from './page-room.ts'
import {
  claimTabName,
  generatedProfile,
  onProfileChange,
  type Profile,
  profileIn,
  showNameIn,
  tabNameIndex,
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
  type SwarmMember,
  type SwarmView,
  viewOfSwarm,
} from './swarm-members.ts'
import { load, save } from './web-storage.ts'
import { thisDeviceKind } from './windows.ts'

/** A second tab hides the first, so a new swarm starts with enough peers on one page to tolerate a Byzantine fault. */
const defaultPeerCount = 4

const savedPeer = record({ number: uint, name: textOf(64), color: uint })
type SavedPeer = Infer<typeof savedPeer>
/** What a tab remembers about its peers across a reload. The first one is the visitor's. */
const savedPeers = list(savedPeer, localPeersMax)
/** The visitor's peer in each of the browser's tabs, by `tabIndex`. */
const savedTabs = list(record({ tabIndex: uint, peer: savedPeer }), 256)

const savedIndexes = list(uint, 1024)

/** A borrowed room keeps its subroom when its last widget closes, so that the others still learn that its models have closed. */
const subrooms = new WeakMap<RoomWithServices, Subroom>()

const swarms = new ReferenceCountedMap<PageSwarm>()
const closeSwarm = (swarm: PageSwarm) => swarm.close()

/** Widgets with the same `key` share a swarm. New peers are named after `animals`. The first widget sets `peerCount`. */
export const acquirePageSwarm = (
  key: string,
  openRoom: () => Promise<PageRoom>,
  animals: readonly string[],
  peerCount?: number,
): Promise<CountedReference<PageSwarm>> =>
  swarms.acquire(key, async attempt => attempt.hold(new PageSwarm(await openRoom(), animals, peerCount), closeSwarm))

/** Shows a room that the page has joined by other means. The page's member is the only local peer. */
export const acquireSwarmOfRoom = (
  room: RoomWithServices,
  animals: readonly string[],
): Promise<CountedReference<PageSwarm>> =>
  swarms.acquire(`${room.id} ${room.self}`, attempt =>
    attempt.hold(new PageSwarm(null, animals).borrow(room), closeSwarm),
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
  readonly #peers = new Map<LocalPeer, Records<MemberRecord>>()
  readonly #sameBrowserPeers = new SameBrowserPeers(() => this.#scheduleRefresh())
  readonly #widgets: string[] = []
  /** Every member that the view has held, as it was last seen. */
  readonly #seen = new Map<PeerId, SwarmMember>()
  readonly #events = new EventEmitter<{ change: undefined }>()
  readonly #stopFollowingName = onProfileChange(() => this.#scheduleRefresh())
  #names: KnownNames | null = null
  #saved: readonly SavedPeer[] = []
  #usedIndexes: readonly number[] = []
  #isClosed = false
  #isRefreshScheduled = false

  constructor(pageRoom: PageRoom | null, animals: readonly string[], peerCount = defaultPeerCount) {
    const initialPeerCount =
      Number.isInteger(peerCount) && peerCount >= 1 && peerCount <= localPeersMax ? peerCount : defaultPeerCount
    this.pageRoom = pageRoom
    this.#animals = animals
    this.faults = new SwarmFaults(pageRoom?.isPublic === false)
    this.faults.subscribe(() => this.#applyFaults())
    if (pageRoom === null) return
    pageRoom.subscribe(() => this.#notify())
    const saved = load('sessionStorage', this.#savedPeersKey, savedPeers) ?? []
    const isNew = pageRoom.isNewVisit && saved.length === 0
    if (isNew) {
      save('localStorage', `${pageRoom.key} indexes`, [])
      save('localStorage', `${pageRoom.key} tabs`, [])
    }
    if (saved.length > 0) this.#remember(saved)
    else if (isNew) this.#remember(Array.from({ length: initialPeerCount }, () => this.#newPeer()))
    else this.#remember([this.#newPeer(tabNameIndex())])
    for (const peer of this.#saved) void this.#join(peer)
  }

  borrow(room: RoomWithServices): this {
    this.#addPeer(room, randomInteger(24), profileIn(room, this.#animals), true)
    this.#refresh()
    return this
  }

  /** The peers that have joined so far, the visitor's first. */
  get peers(): readonly LocalPeer[] {
    return [...this.#peers.keys()].sort((a, b) => Number(b.isVisitor) - Number(a.isVisitor) || a.number - b.number)
  }

  /** Whether some of this page's peers are still starting. */
  get isStarting(): boolean {
    return this.#peers.size < this.#saved.length
  }

  get canAddPeer(): boolean {
    return this.pageRoom !== null && this.#saved.length < localPeersMax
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

  addPeer(): void {
    if (!this.canAddPeer) return
    const added = this.#newPeer()
    this.#remember([...this.#saved, added])
    void this.#join(added)
    this.#notify()
  }

  closePeer(peer: LocalPeer): void {
    this.#remember(this.#saved.filter(({ number }) => number !== peer.number))
    this.#peers.delete(peer)
    this.faults.remove(peer.id)
    void peer.room.leave()
    this.#refresh()
    this.#notify()
  }

  setOnline({ id }: Pick<LocalPeer, 'id'>, isOnline: boolean): void {
    this.faults.setOnline(id, isOnline)
  }

  close(): void {
    this.#isClosed = true
    this.#stopFollowingName()
    this.#sameBrowserPeers.close()
    if (this.pageRoom === null) this.faults.clear()
    for (const { id, room } of this.#peers.keys()) {
      this.faults.remove(id)
      if (this.pageRoom !== null) void room.leave()
    }
    this.#peers.clear()
    this.pageRoom?.close()
    this.#refresh()
  }

  /** The tabs of a browser share the list of the names' indexes, so their peers never get the same name. */
  #newPeer(preferredIndex = 0): SavedPeer {
    const { isOwn, key } = this.pageRoom!
    const used = load('localStorage', `${key} indexes`, savedIndexes) ?? this.#usedIndexes
    let index = used.includes(preferredIndex) ? 0 : preferredIndex
    while (used.includes(index)) index++
    this.#usedIndexes = [...used, index]
    save('localStorage', `${key} indexes`, this.#usedIndexes)
    const number = isOwn ? index : 1000 + randomInteger(24) // Guests come after the host's peers.
    return { number, ...generatedProfile(index, this.#animals, { isShort: isOwn }) }
  }

  #remember(peers: readonly SavedPeer[]): void {
    this.#saved = peers
    save('sessionStorage', this.#savedPeersKey, peers)
  }

  /** A frame shares its tab's session storage, and a popup copies it. A deck's speaker view must not run the same peers again. */
  get #savedPeersKey(): string {
    const isOtherView = globalThis.window !== globalThis.top || Boolean(globalThis.opener)
    return `${this.pageRoom!.key} peers${isOtherView ? ` in ${location.search}` : ''}`
  }

  /** A new tab takes over the identity of one that was closed, with its coins and ballots. So it takes its name too. */
  #peerOfTab(tabIndex: number, saved: SavedPeer): SavedPeer {
    const key = `${this.pageRoom!.key} tabs`
    const tabs = load('localStorage', key, savedTabs) ?? []
    const known = tabs.find(tab => tab.tabIndex === tabIndex)
    if (known !== undefined) return known.peer
    // While this tab showed another page, a new one may have taken over its identity.
    const peer = tabs.some(tab => tab.peer.number === saved.number) ? this.#newPeer() : saved
    save('localStorage', key, [...tabs, { tabIndex, peer }])
    return peer
  }

  async #join(saved: SavedPeer): Promise<void> {
    const isVisitor = saved === this.#saved[0]
    try {
      const room = await this.pageRoom!.join({ identity: isVisitor ? 'swarm' : `swarm ${saved.number}` })
      if (this.#isClosed) return await room.leave()
      const own = isVisitor ? this.#peerOfTab(room.tabIndex, saved) : saved
      if (isVisitor && this.pageRoom!.isOwn) void claimTabName(room.tabIndex === 0 ? 0 : own.number)
      const profile = () => (isVisitor ? profileIn(room, this.#animals, own) : own)
      showNameIn(room, () => profile().name)
      this.#addPeer(room, own.number, profile(), isVisitor)
    } catch (error) {
      console.error(error)
      this.error = error
      if (!isVisitor) this.#remember(this.#saved.filter(other => other !== saved))
    }
    this.#refresh()
    this.#notify()
  }

  #addPeer(room: RoomWithServices, number: number, { color }: Profile, isVisitor: boolean): void {
    this.#sameBrowserPeers.add(room.self)
    if (isVisitor) this.#names = new KnownNames(room)
    const records = room.records('swarm member', memberRecord)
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
    const own = { widgets, tab: (this.peers[0]?.room.tabIndex ?? 0) + 1, device: thisDeviceKind() }
    const inBrowser = this.view.members.filter(({ place }) => place === 'tab')
    for (const [{ id, room, number, color }, records] of this.#peers) {
      const [browser = id] = [...this.peers, ...inBrowser].map(peer => peer.id).sort()
      const current: MemberRecord = { ...own, browser, number, color, links: linksOf(room) }
      if (!room.signal.aborted && !deepEqual(current, records.get(id))) records.publish(current)
    }
    const view = viewOfSwarm(this.#peers, own, this.#sameBrowserPeers, this.view, this.faults.active)
    if (deepEqual(view, this.view)) return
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
