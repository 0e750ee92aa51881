// A seeded history of joins, slow joins, reloads, closed tabs, sleep, full disks, partitions, removals, upgrades and recoveries,
// for peers that run Raft, share a replicated state and edit a document in a room with an owner. It uses the real code on the in-memory network,
// with fake timers.

import { vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { uint } from '../../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import type { LiveRun } from '../../../../src/lab/live-run.ts'
import type { Room } from '../../../../src/network/room/room.ts'
import type { NetworkAdapter, NetworkAdapterListener } from '../../../../src/network/transport/network-adapter.ts'
import type { RoomCluster } from '../../../../src/services/cluster/cluster.ts'
import { createCluster, type joinCluster } from '../../../../src/services/cluster/open-cluster.ts'
import { openDocument } from '../../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../../src/services/documents/public-types.ts'
import { createState, joinState } from '../../../../src/services/replicated-state/open-state.ts'
import { searchMs } from '../../../../src/services/replicated-state/outage.ts'
import { ReplicatedStateError } from '../../../../src/services/replicated-state/public-types.ts'
import type { KeyValueStorage } from '../../../../src/storage/storage.ts'
import { leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { key, OwnedRoom } from '../../network/room/roster/owned-rooms.ts'
import { SimulatedClock } from '../../network/simulated-clock.ts'
import { fillable, memoryDisk } from '../../storage/test-storage.ts'
import { slowStorage } from '../replicated-state/in-memory-peers.ts'
import { initial, perform, type Register, reducer, secondVersion } from '../replicated-state/register.ts'
import { RegisterHistory } from '../replicated-state/register-history.ts'
import { slowDisk } from './in-memory-pages.ts'
import { get, liveRaft, put, violatedSafetyOf } from './live-raft.ts'

const actions = [
  'join',
  'slow join',
  'reload',
  'reload',
  'close',
  'reopen',
  'sleep',
  'fill disk',
  'partition',
  'heal',
  'remove',
  'upgrade',
] as const
const stepCount = 10
const quietMs = 7000
const peersMax = 6
const raft = liveRaft(400)

// Every peer checks the same signatures of the owner, and stretches its key after each reload. These functions are pure, so
// the peers share their results.
vi.mock(import('../../../../src/network/room/roster/owner-key.ts'), async importOriginal => {
  const original = await importOriginal()
  const cached = <F extends (...all: any[]) => unknown>(pure: F): F => {
    const results = new Map<string, unknown>()
    return ((...all) => {
      const key = all.join(' ')
      if (!results.has(key)) results.set(key, pure(...all))
      return results.get(key)
    }) as F
  }
  const ownerSigner: typeof original.ownerSigner = (...all) => {
    const { sign, verify } = original.ownerSigner(...all)
    return { sign: cached(sign), verify: cached(verify) }
  }
  return { ...original, ownerKey: cached(original.ownerKey), ownerSigner: cached(ownerSigner) }
})

/** What survives a reload. */
interface Peer {
  readonly id: PeerId
  readonly storage: ReturnType<typeof slowDisk>
  readonly database: KeyValueStorage
  readonly replicaDisk: ReturnType<typeof fillable>
  tab: Tab | null
  isRemoved: boolean
}

interface Tab {
  readonly link: Link
  readonly room: Room
  readonly document: SharedDocument
  /** The value of the record that the tab published last. */
  counter: number
  cluster: RoomCluster | null
  register: Register | null
  readonly isUpgraded: boolean
  isAsleep: boolean
}

/** Returns what went wrong, and the history. `join` is how all peers but the first open the cluster. */
export async function runChurn(seed: number, join: typeof joinCluster) {
  const clock = new SimulatedClock(1_800_000_000_000)
  const bytes = new SeededRandom(-seed >>> 0)
  vi.spyOn(crypto, 'getRandomValues').mockImplementation(array => {
    const view = new Uint8Array(array!.buffer, array!.byteOffset, array!.byteLength)
    view.set(view.map(() => bytes.between(0, 255)))
    return array
  })
  const churn = new Churn(clock, new SeededRandom(seed), join)
  try {
    await churn.run(seed % 3 === 0)
    const problems = await churn.judge()
    return { problems, story: churn.story.join(', ') }
  } finally {
    await churn.closeAll()
    await clock.advance(1000) // A recording stops at its next poll. Until then, its timer keeps the run in memory.
    vi.unstubAllGlobals()
    await leaveRooms()
    vi.restoreAllMocks()
    vi.resetAllMocks() // Vitest keeps every spy, whose implementation and calls would keep this simulation alive.
  }
}

class Churn {
  readonly story: string[] = []
  /** The keys of acknowledged Raft writes. */
  readonly writes: string[] = []
  readonly #savedEdits: { readonly key: string; readonly peer: Peer }[] = []
  readonly #problems = new Set<string>()
  readonly #peers: Peer[] = []
  readonly #checkedRuns: LiveRun[] = []
  readonly #tabsByNode = new Map<string, Tab>()
  readonly #room = new OwnedRoom()
  readonly #clock: SimulatedClock
  readonly #random: SeededRandom
  readonly #join: typeof joinCluster
  readonly #history = new RegisterHistory()
  #registerId: string | null = null
  #counter = 0
  /** Whether tabs that open now get the app's second version. */
  #isUpgraded = false
  #hasRecovered = false

  constructor(clock: SimulatedClock, random: SeededRandom, join: typeof joinCluster) {
    this.#clock = clock
    this.#random = random
    this.#join = join
  }

  /** A recovery gives up linearizability, so most histories have none. */
  async run(withRecoveries: boolean): Promise<void> {
    for (let count = this.#random.between(1, 4); count > 0; count--) await this.#open(this.#newPeer(), 0)
    for (let step = 0; step < stepCount; step++) {
      await this.#work(this.#random.pick([0, 1, 3, 6]))
      await this.#perform(this.#random.pick(actions))
      if (withRecoveries && step % 4 === 2) await this.#isolateAndRecover()
    }
    await this.#work(6)
  }

  /** Heals the network, frees the disks, reopens the closed tabs, and lets everything settle first. */
  async judge(): Promise<string[]> {
    this.#room.network.heal()
    this.#freeDisks()
    for (const peer of this.#peers) if (peer.tab?.isUpgraded !== this.#isUpgraded) await this.#close(peer)
    for (const peer of this.#peers) if (peer.tab === null) await this.#open(peer, 0)
    for (const { tab } of this.#peers) this.#setAsleep(tab!, false)
    await this.#clock.advance(quietMs)
    this.#admitWaiting()
    await this.#clock.advance(quietMs)
    const members = this.#peers.filter(({ isRemoved }) => !isRemoved)
    const check = (isTrue: boolean, problem: string) => isTrue || this.#problems.add(problem)
    const cluster = members[0]!.tab!.cluster!
    const values = await this.#clock.advanceUntilSettled(Promise.all(this.writes.map(key => get(cluster, key))))
    for (const [index, key] of this.writes.entries()) check(values[index] === 'written', `lost write ${key}`)
    check(await this.#clock.advanceUntilSettled(put(cluster, 'last', 'written')), 'Raft makes no progress')
    for (const { id, tab } of members) {
      check(tab!.cluster?.manifest.id === cluster.manifest.id && tab!.cluster.hasQuorum, `${id} is not in the run`)
      for (const { key, peer } of this.#savedEdits)
        check(peer.isRemoved || tab!.document.doc.getMap().has(key), `${id} lacks edit ${key}`)
      for (const other of members)
        check(countersOf(tab!).get(other.id) === other.tab!.counter, `${id} has a stale record of ${other.id}`)
      for (const other of this.#peers)
        check(other.id === id || tab!.room.peers.has(other.id) !== other.isRemoved, `${id} is wrong about ${other.id}`)
    }
    for (const id of this.#checkedRuns.flatMap(violatedSafetyOf)) this.#problems.add(`violated ${id}`)
    await this.#judgeRegister()
    return [...this.#problems]
  }

  /** Removed peers are admitted again first, because they may have been voters. */
  async #judgeRegister(): Promise<void> {
    for (const { id, isRemoved } of this.#peers) if (isRemoved) this.#peers[0]!.tab!.room.roster!.admit(id)
    if (this.#peers.some(({ isRemoved }) => isRemoved)) await this.#clock.advance(quietMs)
    const registers = () => this.#peers.flatMap(({ tab }) => tab!.register ?? [])
    // The winning group may have lost a voter that moved on to another group and has since discarded its node.
    if (this.#hasRecovered && registers().every(({ status }) => !status.isAvailable)) await this.#recoverOn(registers())
    const voterCount = [1, 1, 3, 3, 5, 5][this.#peers.length - 1]
    for (const { id, tab } of this.#peers) {
      const { register } = tab!
      if (register?.status.isAvailable !== true || register.status.voterCount !== voterCount)
        return void this.#problems.add(`the register has not settled on ${id}: ${JSON.stringify(register?.status)}`)
      const last = await this.#clock.advanceUntilSettled(
        this.#history.record(operation => perform(register, operation)),
      )
      if (last.type !== 'ok') this.#problems.add(`the register makes no progress on ${id}`)
    }
    const final = await this.#clock.advanceUntilSettled(this.#peers[0]!.tab!.register!.read())
    const archives = registers().flatMap(({ archives }) => archives.map(({ state }) => state as typeof initial))
    const problems = this.#hasRecovered ? this.#history.lossesIn([final, ...archives]) : this.#history.problems(final)
    for (const problem of problems) this.#problems.add(problem)
    if (!this.#hasRecovered && archives.length > 0) this.#problems.add('a state was archived without a recovery')
    if (this.#isUpgraded !== 'migrationCount' in final) this.#problems.add('the register has the wrong version')
  }

  async #isolateAndRecover(): Promise<void> {
    const { id } = this.#random.pick(this.#peers)
    this.story.push(`${performance.now()} ms: isolate ${id}`)
    this.#room.network.partition([id])
    await this.#recoverOn(this.#peers.flatMap(({ tab }) => tab?.register ?? []))
  }

  /** Everyone who is offered a recovery accepts it at once. */
  async #recoverOn(registers: readonly Register[]): Promise<void> {
    await this.#clock.advance(searchMs + 4000)
    const stranded = registers.filter(({ status }) => status.canRecover)
    this.story.push(`${performance.now()} ms: recover on ${stranded.length} tabs`)
    this.#hasRecovered ||= stranded.length > 0
    await this.#clock.advanceUntilSettled(Promise.allSettled(stranded.map(register => register.recover())))
    await this.#clock.advance(2000)
  }

  async closeAll(): Promise<void> {
    for (const peer of this.#peers) await this.#close(peer)
  }

  async #perform(action: (typeof actions)[number]): Promise<void> {
    const random = this.#random
    const peer = random.pick(this.#peers)
    const isJoin = action === 'join' || action === 'slow join'
    this.story.push(`${performance.now()} ms: ${action} ${isJoin || action === 'heal' ? '' : peer.id}`)
    if (isJoin && this.#peers.length < peersMax)
      await this.#open(this.#newPeer(), action === 'join' ? 0 : random.pick([1500, 6000]))
    this.#isUpgraded ||= action === 'upgrade'
    const isReload = action === 'reload' || action === 'upgrade'
    if (action === 'close' || isReload) await this.#close(peer)
    if ((action === 'reopen' || isReload) && peer.tab === null) await this.#open(peer, random.pick([0, 1500]))
    if (action === 'sleep' && peer.tab !== null) {
      const { tab } = peer
      this.#setAsleep(tab, true)
      setTimeout(() => peer.tab === tab && this.#setAsleep(tab, false), random.pick([1000, 5000]))
    }
    if (action === 'fill disk' && peer.tab?.register) peer.replicaDisk.isFull = true
    if (action === 'heal') this.#freeDisks()
    if (action === 'partition')
      this.#room.network.partition(
        this.#peers.filter(other => other === peer || random.chance(0.3)).map(({ id }) => id),
      )
    if (action === 'heal') this.#room.network.heal()
    if (action === 'remove') this.#remove(peer)
  }

  #freeDisks(): void {
    for (const { replicaDisk } of this.#peers) replicaDisk.isFull = false
  }

  /** Spares peers that run a node, so that Raft has a quorum when it is judged. */
  #remove(peer: Peer): void {
    const owner = this.#peers[0]!.tab
    if (!owner?.cluster || owner.cluster.nodes.some(node => node.peer === peer.id)) return
    owner.room.roster!.remove(peer.id)
    peer.isRemoved = true
  }

  #admitWaiting(): void {
    const roster = this.#peers[0]!.tab?.room.roster
    for (const { id } of roster?.waiting ?? [])
      if (!this.#peers.find(peer => peer.id === id)!.isRemoved) roster!.admit(id)
  }

  /** In each round, every tab that is awake writes to Raft, uses the register, edits the document and updates its record. */
  async #work(rounds: number): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      this.#admitWaiting()
      for (const peer of this.#peers) {
        const { tab } = peer
        if (tab === null || tab.isAsleep) continue
        const key = `${peer.id}-${this.#publishCounter(tab)}`
        if (tab.cluster !== null) void put(tab.cluster, key, 'written').then(isOk => isOk && this.writes.push(key))
        if (tab.register !== null) void this.#history.record(operation => perform(tab.register!, operation))
        tab.document.doc.getMap().set(key, true)
        void tab.document.flush().then(isSaved => isSaved && this.#savedEdits.push({ key, peer }))
      }
      await this.#clock.advance(this.#random.pick([7, 600, 1200]))
    }
  }

  #publishCounter(tab: Tab): number {
    tab.counter = ++this.#counter
    countersOf(tab).publish(tab.counter)
    return tab.counter
  }

  #newPeer(): Peer {
    const id = peerId(`p${this.#peers.length + 1}`)
    const saveMs = this.#random.pick([1, 20])
    const replicaDisk = fillable(slowStorage(saveMs))
    this.#peers.push({
      id,
      storage: slowDisk(saveMs),
      replicaDisk,
      database: memoryDisk(),
      tab: null,
      isRemoved: false,
    })
    return this.#peers.at(-1)!
  }

  async #open(peer: Peer, connectMs: number): Promise<void> {
    const isFirst = peer === this.#peers[0]
    const link = new Link(this.#room.network.adapter(peer.id), this.#random.pick([0, 5, 40]))
    const room = await this.#room.join(peer.id, isFirst ? key : key.id, { adapter: link })
    room.on('storage-error', ({ code, message }) => code === 'full' || this.#problems.add(`${peer.id}: ${message}`))
    const document = openDocument(room, 'notes', { storage: peer.database })
    const tab: Tab = {
      link,
      room,
      document,
      counter: 0,
      cluster: null,
      register: null,
      isAsleep: false,
      isUpgraded: this.#isUpgraded,
    }
    peer.tab = tab
    this.#publishCounter(tab)
    setTimeout(() => link.setConnected(peer.tab === tab && !tab.isAsleep), connectMs)
    const isRecording = this.#random.chance(0.4)
    const options = { protocol: raft.protocol, storage: peer.storage }
    // The founder gives the others a moment to arrive, so that most runs span several peers.
    const opening = isFirst
      ? new Promise(resolve => setTimeout(resolve, 400)).then(() => createCluster(room, options))
      : this.#join(room, options)
    opening.then(
      cluster => (peer.tab === tab ? this.#observe(peer, tab, cluster, isRecording) : cluster.close()),
      error => peer.tab === tab && this.#problems.add(`${peer.id} cannot open the cluster: ${error}`),
    )
    await this.#openRegister(peer, tab)
  }

  /** The first tab creates it, and the others get its ID as if from a link. */
  async #openRegister(peer: Peer, tab: Tab): Promise<void> {
    const options = {
      reducer,
      ...(tab.isUpgraded && secondVersion),
      storage: peer.replicaDisk.storage,
      voter: 'auto',
    } as const
    if (this.#registerId === null) {
      tab.register = await this.#clock.advanceUntilSettled(createState(tab.room, { ...options, initial }))
      this.#registerId = tab.register.id
      return
    }
    joinState(tab.room, this.#registerId, options).then(
      register => (tab.register = register),
      error => {
        const isOutdated = error instanceof ReplicatedStateError && error.code === 'outdated'
        const isExpected = peer.tab !== tab || (isOutdated && !tab.isUpgraded && this.#isUpgraded)
        if (!isExpected) this.#problems.add(`${peer.id} cannot open the register: ${error}`)
      },
    )
  }

  #observe(peer: Peer, tab: Tab, cluster: RoomCluster, isRecording: boolean): void {
    tab.cluster = cluster
    if (isRecording) this.#checkedRuns.push(raft.check(cluster, cluster.record()))
    cluster.on('warning', ({ subject, message }) => this.#problems.add(`${peer.id} warns of ${subject}: ${message}`))
    cluster.watch(event => {
      if (event.type !== 'step') return
      const node = `${event.node} of run ${cluster.manifest.id}`
      const earlier = this.#tabsByNode.get(node) ?? tab
      if (earlier.room.self !== peer.id || peer.tab !== tab) this.#problems.add(`${node} runs twice`)
      this.#tabsByNode.set(node, tab)
    })
  }

  async #close(peer: Peer): Promise<void> {
    const { tab } = peer
    if (tab === null) return
    // Half of the tabs die without a word.
    if (this.#random.chance(0.5)) tab.link.setConnected(false)
    else if (tab.register !== null) await this.#clock.advanceUntilSettled(tab.register.leave())
    peer.tab = null
    await this.#clock.advanceUntilSettled(Promise.all([tab.cluster?.close(), tab.document.close()]))
    await this.#clock.advanceUntilSettled(tab.room.leave())
  }

  /** A sleeping laptop has no network, and its nodes take no steps. */
  #setAsleep(tab: Tab, isAsleep: boolean): void {
    tab.isAsleep = isAsleep
    tab.link.setConnected(!isAsleep)
    for (const { id, peer } of tab.cluster?.nodes ?? [])
      if (peer === tab.room.self) tab.cluster!.injectFault({ type: isAsleep ? 'pause' : 'resume', node: id })
  }
}

const countersOf = ({ room }: Tab) => room.records('counters', uint)

/** An adapter with latency, which starts out disconnected. */
class Link implements NetworkAdapter {
  readonly self: PeerId
  readonly messageBytesMax: number
  readonly #inner: NetworkAdapter
  readonly #latencyMs: number
  #listener: NetworkAdapterListener | null = null
  #disconnect: (() => void) | null = null

  constructor(inner: NetworkAdapter, latencyMs: number) {
    this.self = inner.self
    this.messageBytesMax = inner.messageBytesMax
    this.#inner = inner
    this.#latencyMs = latencyMs
  }

  peers(): readonly PeerId[] {
    return this.#disconnect === null ? [] : this.#inner.peers()
  }

  send(to: PeerId, bytes: Uint8Array): undefined {
    const [connection, copy] = [this.#disconnect, bytes.slice()]
    const deliver = () => connection !== null && connection === this.#disconnect && this.#inner.send(to, copy)
    if (this.#latencyMs === 0) deliver()
    else setTimeout(deliver, this.#latencyMs)
  }

  open(listener: NetworkAdapterListener): () => void {
    this.#listener = listener
    return () => {
      this.#listener = null
      this.setConnected(false)
    }
  }

  setConnected(isConnected: boolean): void {
    if (isConnected && this.#listener !== null) this.#disconnect ??= this.#inner.open(this.#listener)
    if (isConnected || this.#disconnect === null) return
    this.#disconnect()
    this.#disconnect = null
    this.#listener?.peersChanged([])
  }
}
