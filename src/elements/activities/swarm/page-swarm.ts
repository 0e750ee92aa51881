// The swarm that all widgets on a page share: the visitor's peer, and any further peers that run on the same page. Each
// one is a full room member with its own identity and WebRTC connections.

import type { PeerId } from '../../../engine/core/ids.ts'
import { type Infer, list, record, textOf, uint } from '../../../engine/core/schema.ts'
import type { Translator } from '../../../locales/translator.ts'
import { browserLocks } from '../../../network/identity/cross-tab-lock.ts'
import { randomId, randomInteger } from '../../../network/identity/random-id.ts'
import type { Records } from '../../../network/records/records.ts'
import type { RoomWithServices } from '../../../services/join-room.ts'
import { watchReachability } from '../../../services/reachability.ts'
import { type CountedReference, ReferenceCountedMap } from '../../room/reference-counted-rooms.ts'
import { joinRoomOfElement } from '../../room/room-from-attributes.ts'
import { type LocalPeer, linksOf, type MemberRecord, memberRecord, type SwarmView, viewOfSwarm } from './members.ts'
import { nthPeerName, randomPeerName } from './peer-names.ts'
import { SwarmAddress } from './swarm-address.ts'
import { load, save } from './web-storage.ts'

/** A second tab hides the first, so a new swarm starts with enough peers on one page to tolerate a Byzantine fault. */
const initialPeerCount = 4
/** A full mesh of twelve takes 132 of the 500 peer connections that Chromium allows a process. */
const localPeersMax = 12

/** What a tab remembers about its peers across a reload. The first one is the visitor's. */
const savedPeers = list(record({ number: uint, name: textOf(64) }), localPeersMax)
type SavedPeer = Infer<typeof savedPeers>[number]

const swarms = new ReferenceCountedMap<PageSwarm>(swarm => swarm.close())

/** An empty `room` selects the visitor's private swarm. New peers get their names in the language of `t`. */
export const acquirePageSwarm = (room: string, t: Translator): Promise<CountedReference<PageSwarm>> =>
  swarms.acquire(room, async () => await new PageSwarm(new SwarmAddress(room), t).start())

/** Shows a room that the page has joined by other means. The page's member is the only local peer. */
export const acquireSwarmOfRoom = (room: RoomWithServices, t: Translator): Promise<CountedReference<PageSwarm>> =>
  swarms.acquire(`${room.id} ${room.self}`, async () => new PageSwarm(new SwarmAddress('joined room'), t).borrow(room))

export class PageSwarm {
  readonly address: SwarmAddress
  /** A borrowed room belongs to the page, which decides who can join it and when to leave. */
  isBorrowed = false
  view: SwarmView = { members: [], links: [] }
  /** Why the latest attempt to start a peer failed. */
  error: unknown = null
  readonly #t: Translator
  readonly #browser = load('localStorage', 'tabswarm browser', textOf(32)) ?? randomId()
  readonly #peers = new Map<LocalPeer, Records<MemberRecord>>()
  readonly #widgets: string[] = []
  readonly #names = new Map<PeerId, string>()
  readonly #listeners = new Set<() => void>()
  readonly #closed = new AbortController()
  #saved: readonly SavedPeer[] = []
  /** Counts changes of the address, so that a peer that was still joining the previous room can tell. */
  #generation = 0
  #joinedAddress = ''
  #releaseLock: (() => void) | null = null
  #isRefreshScheduled = false

  constructor(address: SwarmAddress, t: Translator) {
    this.address = address
    this.#t = t
    save('localStorage', 'tabswarm browser', this.#browser)
  }

  async start(): Promise<this> {
    const { address } = this
    void import('../../../services/join-room.ts').catch(() => {}) // This only starts the download. Joining reports errors.
    const isFirstTab = await this.#tryToBeFirstTab()
    const saved = load('sessionStorage', `${address.key} peers`, savedPeers) ?? []
    const isNewVisit = isFirstTab && saved.length === 0
    if (isNewVisit) {
      address.setReach('browser') // An invitation does not outlive the visit in which it was made.
      save('localStorage', `${address.key} count`, 0)
    }
    this.#saved = saved.length > 0 ? saved : Array.from({ length: isNewVisit ? initialPeerCount : 1 }, this.#newPeer)
    addEventListener('storage', this.#followOtherTabs, { signal: this.#closed.signal })
    this.#joinAll()
    return this
  }

  borrow(room: RoomWithServices): this {
    this.isBorrowed = true
    this.#addPeer(room, { number: randomInteger(24), name: room.name }, true)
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
    return !this.isBorrowed && this.#saved.length < localPeersMax
  }

  /** Also knows members that have left. */
  nameOf(id: PeerId): string | undefined {
    return this.#names.get(id)
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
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
    void peer.room.leave()
    this.#refresh()
    this.#notify()
  }

  setOnline({ room }: LocalPeer, isOnline: boolean): void {
    if (isOnline) room.reconnect()
    else room.disconnect()
    this.#refresh()
  }

  /** Every peer rejoins, with the same identity, because a room's signaling servers are fixed when it is joined. */
  setReach(reach: SwarmAddress['reach']): void {
    this.address.setReach(reach)
    this.#joinAll()
  }

  close(): void {
    this.#closed.abort()
    this.#releaseLock?.()
    this.#leaveAll()
  }

  async #tryToBeFirstTab(): Promise<boolean> {
    if (this.address.source !== 'own') return false
    try {
      this.#releaseLock ??= await browserLocks().acquire(this.address.key, 0)
      if (this.#closed.signal.aborted) this.#releaseLock?.()
      return this.#releaseLock !== null
    } catch {
      return true // Browsers that block storage refuse locks as well.
    }
  }

  /** The tabs of a browser share a counter, so their peers never get the same name. */
  readonly #newPeer = (): SavedPeer => {
    const { source, hasStorage, key } = this.address
    if (source !== 'own' || !hasStorage) return { number: 1000 + randomInteger(24), name: randomPeerName(this.#t) }
    const number = load('localStorage', `${key} count`, uint) ?? 0
    save('localStorage', `${key} count`, number + 1)
    return { number, name: nthPeerName(number, this.#t) }
  }

  #remember(peers: readonly SavedPeer[]): void {
    this.#saved = peers
    save('sessionStorage', `${this.address.key} peers`, peers)
  }

  readonly #followOtherTabs = ({ key }: StorageEvent): void => {
    if (key === this.address.key && this.address.reload()) this.#joinAll()
  }

  #joinAll(): void {
    const address = `${this.address.reach} ${this.address.room}`
    if (address !== this.#joinedAddress) {
      this.#joinedAddress = address
      this.#leaveAll()
      this.#remember(this.#saved)
      for (const saved of this.#saved) void this.#join(saved)
    }
    this.#notify()
  }

  #leaveAll(): void {
    this.#generation++
    for (const { room } of this.#peers.keys())
      if (!this.isBorrowed) void room.leave()
      else if (!room.isConnected && !room.signal.aborted) room.reconnect()
    this.#peers.clear()
    this.#refresh()
  }

  async #join(saved: SavedPeer): Promise<void> {
    const { number, name } = saved
    const { room: roomName, reach, hasStorage } = this.address
    const generation = this.#generation
    const isVisitor = saved === this.#saved[0]
    try {
      const room = await joinRoomOfElement(
        {
          room: roomName,
          name,
          password: '',
          relays: reach === 'relay' ? null : [],
          meet: reach === 'public' ? 'anywhere' : '',
        },
        { identity: isVisitor ? 'swarm' : `swarm ${number}`, storage: hasStorage ? 'browser' : 'memory' },
      )
      if (generation !== this.#generation) return await room.leave()
      this.#addPeer(room, saved, isVisitor)
      // If the first tab closes, this one takes over, so that the next tab does not look like a new visit.
      if (isVisitor) watchReachability(room, (_, isReachable) => isReachable || void this.#tryToBeFirstTab())
    } catch (error) {
      console.error(error)
      this.error = error
      if (!isVisitor) this.#remember(this.#saved.filter(other => other !== saved))
    }
    this.#refresh()
    this.#notify()
  }

  #addPeer(room: RoomWithServices, { number, name }: SavedPeer, isVisitor: boolean): void {
    const records = room.records('swarm member', memberRecord)
    const peer: LocalPeer = {
      room,
      id: room.self,
      name,
      number,
      isVisitor,
      get isOnline() {
        return room.isConnected
      },
    }
    this.#peers.set(peer, records)
    this.error = null
    records.subscribe(this.#scheduleRefresh)
    room.subscribe(this.#scheduleRefresh)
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
    const own = { browser: this.#browser, widgets: [...new Set(this.#widgets)] }
    const host = this.#saved.length > 1 ? this.#saved[0]!.name : ''
    for (const [{ id, room, number }, records] of this.#peers) {
      const current: MemberRecord = { browser: own.browser, host, number, widgets: own.widgets, links: linksOf(room) }
      if (!room.signal.aborted && !isEqual(current, records.get(id))) records.publish(current)
    }
    const view = viewOfSwarm(this.#peers, own, this.view)
    if (isEqual(view, this.view)) return
    this.view = view
    for (const { id, name } of view.members) this.#names.set(id, name)
    this.#notify()
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener()
  }
}

const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)
