// Decides which of a browser's tabs runs which of its peers. Every tab has a peer of its own. The others are stand-ins, and
// whichever tab holds a stand-in's lock runs it. See "Peers and tabs" in README.md.

import { accepts } from '../../engine/core/codec.ts'
import { bool, enumOf, type Infer, list, nullable, peer, record, textOf, uint } from '../../engine/core/schema.ts'
import { fault } from '../../engine/faults/fault.ts'
import { browserLocks, type CrossTabLocks } from '../../network/base/identity/cross-tab-lock.ts'
import { networkFaultsMax } from '../shared-faults.ts'
import { canOpenTab, joinGroupOfOpener, openTab, tabGroup } from './browser-tabs.ts'
import { claimTabName, type Profile, tabNameIndex } from './person.ts'
import { load, save, saveText } from './web-storage.ts'

const peersMax = 64
/** How long a page waits for a lock that a closing page is about to release. */
const takeOverMs = 500
/** How long a new tab waits for another one to give up a stand-in, before it assumes that the other tab is stuck. */
const handOverMs = 5000
/** How often a tab tries again to adopt a stand-in that nobody seems to run. */
const retryMs = 1000

const browserPeer = record({
  /** 0 for the person. A peer with its own tab gives that tab the next higher number. */
  number: uint,
  name: textOf(64),
  color: uint,
  /** The visitor has stopped a `closed` stand-in. A `reserved` peer was lost, and waits for the tab that is being opened for it. */
  role: enumOf('stand-in', 'tab', 'closed', 'reserved'),
  /** Null until it has run. */
  id: nullable(peer),
  /** The swarm opened its tab, and may therefore close it. */
  isClosable: bool,
})
export type BrowserPeer = Infer<typeof browserPeer>

const faults = list(fault, networkFaultsMax)
const message = record({ type: enumOf('changed', 'close', 'stopped'), peer: browserPeer, faults })
type Message = Infer<typeof message>

/** What a swarm needs from its browser tab. A test runs several tabs in one process. */
export interface BrowserTab {
  readonly locks: CrossTabLocks
  readonly canOpenTab: boolean
  /** The page may close its tab, because "Open a tab" opened it. */
  readonly isClosable: boolean
  /** The number of this tab's name on other pages, such as labs. */
  readonly nameIndex: number
  claimName(index: number): void
  /** The number of the peer that this tab had before a reload. */
  remembered(key: string): number | null
  remember(key: string, number: number): void
  /** Returns a function that sends a message to the other tabs. */
  listen(name: string, listener: (data: unknown) => void, signal: AbortSignal): (data: unknown) => void
  open(url: string, options: { readonly asWindow?: boolean }): void
  close(): void
}

export function thisBrowserTab(): BrowserTab {
  // A frame shares its tab's session storage, and a popup copies it. A deck's speaker view must not ask for the same peer.
  const isOtherView = globalThis.window !== globalThis.top || Boolean(globalThis.opener)
  const keyOf = (key: string) => (isOtherView ? `${key} in ${location.search}` : key)
  const isTab = canOpenTab() && !isOtherView
  if (isTab) joinGroupOfOpener()
  return {
    locks: browserLocks(),
    canOpenTab: canOpenTab(),
    isClosable: isTab && tabGroup()?.isLeader === false && history.length === 1,
    nameIndex: tabNameIndex(),
    claimName: index => void claimTabName(index),
    remembered: key => load('sessionStorage', keyOf(key), uint),
    remember: (key, number) => save('sessionStorage', keyOf(key), number),
    listen(name, listener, signal) {
      if (typeof BroadcastChannel === 'undefined') return () => {}
      const channel = new BroadcastChannel(name)
      channel.onmessage = ({ data }) => listener(data)
      signal.addEventListener('abort', () => channel.close())
      return data => signal.aborted || channel.postMessage(data)
    },
    open: openTab,
    close: () => close(),
  }
}

/** For peers that no other tab knows about. */
export const isolatedTab: BrowserTab = {
  locks: { acquire: async () => () => {} },
  canOpenTab: false,
  isClosable: false,
  nameIndex: 0,
  claimName() {},
  remembered: () => null,
  remember() {},
  listen: () => () => {},
  open() {},
  close() {},
}

/** A tab's right to run one peer. */
export interface Lease {
  readonly peer: BrowserPeer
  /** Aborts when the peer has to leave the room. */
  readonly ended: AbortSignal
  /** Aborts first if another tab has taken the peer while this one was blocked. The peer must then fall silent. */
  readonly superseded: AbortController
}

interface Holding {
  readonly ended: AbortController
  /** Set once the tab has the peer's lock. */
  release?: () => void
}

export interface BrowserPeersOptions {
  /** Prefixes the names of the locks, the channel and the stored values. */
  readonly key: string
  readonly tab: BrowserTab
  /** How many peers a new visit starts with. Null to join the visit in progress. */
  readonly initialCount: number | null
  /** The number that this tab's name has on other pages. */
  readonly preferred: number
  /** Whether a new tab takes the place of a closed one without being asked to. */
  readonly replacesClosedTabs: boolean
  profileOf(number: number): Profile
  /** Resolves once the peer has left the room. If it rejects, this tab does not try that peer again. */
  run(lease: Lease): Promise<void>
  /** Whether the peer is known to run in another tab. */
  isPresent(peer: BrowserPeer): boolean
  /** The injected faults that only the peer's own page knows about. They move with it. */
  faultsOf(peer: BrowserPeer): Infer<typeof faults>
  /** Another tab asks this one to close. */
  onCloseRequest(): void
  onChange(): void
  onError(error: unknown): void
}

export class BrowserPeers {
  /** Null until this tab has chosen its peer. */
  own: BrowserPeer | null = null
  /** What the peer was when this tab took it: a stand-in, the peer of a closed tab, or new. Null after a reload. */
  origin: BrowserPeer['role'] | 'new' | null = null
  /** The peers for which another tab has opened since this one did. */
  readonly newcomers = new Set<number>()
  readonly #options: BrowserPeersOptions
  readonly #peers = new Map<number, BrowserPeer>()
  /** A tab holds an entry from asking for a peer's lock until releasing it. */
  readonly #leases = new Map<number, Holding>()
  /** The stand-ins whose lock another tab held when this one last asked. */
  readonly #heldElsewhere = new Set<number>()
  readonly #failed = new Set<number>()
  readonly #movedFaults = new Map<number, Message['faults']>()
  readonly #closed = new AbortController()
  readonly #post: (data: Message) => void
  #releaseOwn: (() => void) | null = null
  #retryTimer: ReturnType<typeof setTimeout> | undefined

  constructor(options: BrowserPeersOptions) {
    const { key, tab, initialCount } = options
    this.#options = options
    this.#post = tab.listen(`${key} peers`, data => this.#receive(data), this.#closed.signal)
    const remembered = tab.remembered(`${key} own peer`)
    const isNewVisit = initialCount !== null && remembered === null
    for (let number = 0; tab !== isolatedTab && number < peersMax; number++) {
      const saved = load('localStorage', this.#keyOf(number), browserPeer)
      if (saved?.number !== number) continue
      if (isNewVisit) saveText('localStorage', this.#keyOf(number), '')
      else this.#peers.set(number, saved)
    }
    if (isNewVisit) for (let number = 0; number < initialCount; number++) this.#update(this.#newPeer(number))
    queueMicrotask(() => void this.#claimOwn(remembered))
  }

  get all(): BrowserPeer[] {
    return [...this.#peers.values()].sort((a, b) => a.number - b.number)
  }

  /** How many peers this tab runs or is about to run. */
  get runningCount(): number {
    const isRunning = ([number, { ended, release }]: [number, Holding]) =>
      !ended.signal.aborted &&
      (release !== undefined || number === this.own?.number || !this.#heldElsewhere.has(number))
    return [...this.#leases].filter(isRunning).length
  }

  get canAdd(): boolean {
    return this.own !== null && this.#peers.size < peersMax
  }

  addStandIn(): void {
    const number = this.#unusedNumbers()[0]
    if (number === undefined) return
    const added = this.#newPeer(number)
    this.#peers.set(number, added)
    // The other tabs learn of it only once this one holds the lock, or they would race for it.
    void this.#run(added, 0, () => this.#update(added))
  }

  /** For any peer but this tab's own. */
  setRole(number: number, role: BrowserPeer['role']): void {
    const known = this.#peers.get(number)
    if (known !== undefined && number !== this.own?.number) this.#update({ ...known, role })
    this.reconcile()
  }

  /** Returns the faults that the peer's previous tab has handed over. */
  started(number: number, id: BrowserPeer['id']): Message['faults'] {
    const known = this.#peers.get(number)
    if (known !== undefined && known.id !== id) this.#update({ ...known, id })
    const moved = this.#movedFaults.get(number) ?? []
    this.#movedFaults.delete(number)
    return moved
  }

  /** Only the tab itself can do this. */
  closeTabOf(peer: BrowserPeer): void {
    this.#post({ type: 'close', peer, faults: [] })
  }

  /** Whether the peer's tab has gone, which a tab that crashes cannot announce. */
  async hasTabClosed({ number, role }: BrowserPeer): Promise<boolean> {
    const release = role === 'tab' ? await this.#lock(`own ${number}`, 0, () => {}) : null
    release?.()
    return release !== null
  }

  /** Adopts the stand-ins that nobody runs, and gives up those that another tab has taken. */
  reconcile(): void {
    if (this.#closed.signal.aborted) return
    for (const peer of this.all) {
      if (peer.number === this.own?.number) continue
      const isFree = !this.#leases.has(peer.number) && !this.#failed.has(peer.number)
      if (peer.role !== 'stand-in') this.#end(peer.number)
      else if (this.own === null || !isFree) continue
      else if (this.#options.isPresent(peer)) this.#heldElsewhere.add(peer.number)
      else void this.#run(peer, this.#heldElsewhere.has(peer.number) || this.origin === null ? takeOverMs : 0)
    }
  }

  /** A page that is being hidden cannot wait until its peers have left, so it releases their locks `atOnce`. */
  close({ atOnce = false } = {}): void {
    clearTimeout(this.#retryTimer)
    for (const [number, { release }] of this.#leases) {
      this.#end(number)
      if (atOnce) release?.()
    }
    this.#releaseOwn?.()
    this.#closed.abort()
  }

  #keyOf(number: number): string {
    return `${this.#options.key} peer ${number}`
  }

  #newPeer(number: number): BrowserPeer {
    return { number, ...this.#options.profileOf(number), role: 'stand-in', id: null, isClosable: false }
  }

  #unusedNumbers(): number[] {
    return [...Array(peersMax).keys()].filter(number => !this.#peers.has(number))
  }

  /** Each peer has its own key, so tabs that change different peers at the same moment cannot overwrite each other. */
  #update(peer: BrowserPeer): void {
    this.#peers.set(peer.number, peer)
    if (peer.number === this.own?.number) this.own = peer
    if (this.#options.tab !== isolatedTab) save('localStorage', this.#keyOf(peer.number), peer)
    this.#post({ type: 'changed', peer, faults: [] })
  }

  #receive(data: unknown): void {
    if (!accepts(message, data)) return // Another script's, or another release's.
    const { type, peer, faults } = data as Message
    if (peer.number >= peersMax) return
    if (type === 'stopped') this.#movedFaults.set(peer.number, faults)
    else if (peer.number === this.own?.number) {
      if (type === 'close' && this.own.isClosable) this.#options.onCloseRequest()
      // The other tab had not heard of this one yet.
      else if (type === 'changed' && peer.role !== 'tab') this.#update(this.own)
    } else if (type === 'changed') {
      if (peer.role === 'tab' && this.#peers.get(peer.number)?.role !== 'tab') this.newcomers.add(peer.number)
      this.#peers.set(peer.number, peer)
      if (peer.role === 'stand-in' && !this.#leases.has(peer.number)) this.#heldElsewhere.add(peer.number)
    }
    this.reconcile()
    this.#options.onChange()
  }

  /** The numbers that this tab would like, best first. */
  #candidates(remembered: number | null): number[] {
    const { preferred, replacesClosedTabs } = this.#options
    const withRole = (wanted: BrowserPeer['role']) =>
      this.all.filter(({ role }) => role === wanted).map(({ number }) => number)
    const numbers = [
      ...(remembered === null ? [] : [remembered]),
      ...(preferred > 0 ? [preferred] : []),
      ...withRole('reserved'),
      ...(replacesClosedTabs ? withRole('tab') : []),
      ...withRole('stand-in'),
      ...this.#unusedNumbers(),
    ]
    return [...new Set(numbers)].filter(number => number < peersMax)
  }

  /** A second lock settles which tab a peer belongs to, because the tab that runs a stand-in holds the first. */
  async #claimOwn(remembered: number | null): Promise<void> {
    const { key, tab } = this.#options
    for (const number of this.#candidates(remembered)) {
      const waitMs = number === remembered ? takeOverMs : 0
      const release = await this.#lock(`own ${number}`, waitMs, () => this.#end(number))
      if (this.#closed.signal.aborted) return release?.()
      if (release === null) continue
      const known = this.#peers.get(number)
      const own: BrowserPeer = { ...(known ?? this.#newPeer(number)), role: 'tab', isClosable: tab.isClosable }
      this.#releaseOwn = release
      this.own = own
      this.origin = number === remembered ? null : (known?.role ?? 'new')
      this.#update(own)
      tab.remember(`${key} own peer`, number)
      const running = this.#run(own, handOverMs)
      this.reconcile()
      const hasRun = await running
      if (this.#closed.signal.aborted || this.#failed.has(number)) return
      // Either a stuck tab still runs the peer, or this tab was the stuck one. It needs another peer in both cases.
      release()
      this.own = this.#releaseOwn = null
      if (!hasRun && known !== undefined) this.#update(known)
    }
    this.#options.onError(new RangeError(`Other tabs are using all ${peersMax} of this browser’s peers.`))
  }

  /** Resolves when the peer has stopped, or with false if another tab holds its lock. */
  async #run(peer: BrowserPeer, waitMs: number, onLocked = () => {}): Promise<boolean> {
    const { number } = peer
    const lease: Holding = { ended: new AbortController() }
    const superseded = new AbortController()
    superseded.signal.addEventListener('abort', () => queueMicrotask(() => lease.ended.abort()))
    this.#leases.set(number, lease)
    const release = await this.#lock(`run ${number}`, waitMs, () => superseded.abort())
    if (release !== null && !lease.ended.signal.aborted) {
      lease.release = release
      onLocked()
      this.#options.onChange()
      await this.#options.run({ peer, ended: lease.ended.signal, superseded }).catch(error => {
        this.#failed.add(number)
        this.#options.onError(error)
      })
    }
    release?.()
    this.#leases.delete(number)
    this.#heldElsewhere.add(number)
    clearTimeout(this.#retryTimer)
    if (!this.#closed.signal.aborted) this.#retryTimer = setTimeout(() => this.reconcile(), retryMs)
    this.#options.onChange()
    return release !== null
  }

  #end(number: number): void {
    const lease = this.#leases.get(number)
    const peer = this.#peers.get(number)
    if (lease === undefined || lease.ended.signal.aborted) return
    if (peer !== undefined && lease.release !== undefined)
      this.#post({ type: 'stopped', peer, faults: this.#options.faultsOf(peer) })
    lease.ended.abort()
  }

  /** Browsers that block storage refuse locks as well. No other tab can have the same identities then. */
  #lock(name: string, waitMs: number, onLost: () => void): Promise<(() => void) | null> {
    const { key, tab } = this.#options
    return tab.locks.acquire(`${key} ${name}`, waitMs, onLost).catch(() => () => {})
  }
}
