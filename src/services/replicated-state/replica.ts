// One peer's replica. It runs a Raft server in the latest epoch that it has heard of, keeps the latest committed state,
// and adjusts the voters while it leads.

import { jointQuorumValue } from '../../algorithms/quorum.ts'
import { accepts } from '../../engine/core/codec.ts'
import { type PeerId, peerId } from '../../engine/core/ids.ts'
import { answered, type Outcome, refused } from '../../engine/core/request-outcome.ts'
import { EventEmitter } from '../../network/async/event-emitter.ts'
import { Semaphore } from '../../network/async/semaphore.ts'
import { startInterval } from '../../network/async/unthrottled-timers.ts'
import { randomId, randomInteger } from '../../network/identity/random-id.ts'
import type { Room } from '../../network/room/room.ts'
import {
  configurationAt,
  isJoint,
  isSingleVoter,
  isVoter,
  votersOf,
} from '../../protocols/raft/extensions/membership.ts'
import type { RaftNode } from '../../protocols/raft/figure-2.ts'
import { termAt } from '../../protocols/raft/log.ts'
import { DivergenceDetector } from './divergence.ts'
import { type MachineState, reducerMachine } from './machine.ts'
import { type Member, Members } from './members.ts'
import {
  type Beacon,
  type Checkpoint,
  checkpointResponse,
  comparePositions,
  hasLog,
  type Operation,
  positionOf,
  type SavedReplica,
} from './messages.ts'
import { Outage } from './outage.ts'
import { type Reducer, ReplicatedStateError, type ReplicatedStateStatus } from './public-types.ts'
import { diskWithState, RaftServer, withOnlyVoter } from './raft-server.ts'
import { mostRecentOf, statusOf } from './status.ts'
import type { ReplicaDisk } from './storage.ts'
import { electionRangeMs, type Limits, limitsFor, timeoutMsMax, timeoutMsMin, timestampMs } from './timeouts.ts'
import { nextMembershipStep, wantsToVote } from './voters.ts'

const tickMs = 250
const ticksPerBeacon = 4

export interface ReplicaOptions {
  readonly room: Room
  readonly id: string
  readonly reducer: Reducer<any, any, unknown>
  readonly disk: ReplicaDisk
  readonly priority: number
}

type StopReason = 'diverged' | 'storage' | 'failed' | 'left'

/** What the server showed after its last durable step. */
interface View extends Pick<Beacon, 'voters' | 'applied'> {
  readonly leader: PeerId | null
  readonly committedVoters: readonly PeerId[]
}

const noView: View = { voters: { incoming: [], outgoing: [] }, committedVoters: [], applied: null, leader: null }

const newNodeId = () => peerId(randomId())

export class Replica {
  status: ReplicatedStateStatus
  /** Why the replica has stopped, or null while it runs. */
  error: ReplicatedStateError | null = null
  /** Resolves once the replica has stopped and released its disk. */
  readonly closed: Promise<void>
  readonly #options: ReplicaOptions
  readonly #members: Members
  readonly #events = new EventEmitter<{ update: undefined }>()
  readonly #saves = new Semaphore(1)
  readonly #stopTicking: () => void
  #onClosed = () => {}
  #saved: SavedReplica
  #isKnownSaved = true
  /** Null between two epochs. */
  #server: RaftServer | null = null
  #divergence = new DivergenceDetector()
  #view = noView
  /** Aborts requests to a leader as soon as we stop following it. */
  #leadership = new AbortController()
  /** Raft forgets its leader before it draws the random part of its election timeout. */
  #lastLeader: { readonly node: PeerId; readonly term: number } | null = null
  #outage: Outage
  /** Infinite while a step is in progress. */
  #nextMembershipStepMs = 0
  #tickCount = 0
  #isUpdateScheduled = false
  #isLeaving = false

  constructor(options: ReplicaOptions) {
    const { room, id, disk } = options
    this.#options = options
    this.#outage = this.#newOutage()
    this.closed = new Promise(resolve => (this.#onClosed = resolve))
    this.#saved = disk.loaded ?? { node: newNodeId(), epoch: 0, raft: null, known: null }
    this.#members = new Members(room, id, {
      ownBeacon: () => (this.#server === null ? null : this.#beacon),
      onBeacon: beacon => this.#handleBeacon(beacon),
      onChange: () => this.#scheduleUpdate(),
      onRaftMessage: (from, to, message) => to === this.#server?.id && this.#server.receive(from, message),
      onRequest: (to, operation) => this.#handleRequest(to, operation),
    })
    this.status = this.#currentStatus()
    this.#stopTicking = startInterval(tickMs, () => this.#tick())
    this.#startServer()
  }

  get epoch(): number {
    return this.#saved.epoch
  }

  /** The latest committed state, possibly from an earlier epoch. */
  get known(): Checkpoint | null {
    return this.#saved.known
  }

  /** Whether most voters have been unreachable for longer than an election takes, whatever the cause. */
  get isStranded(): boolean {
    const { isAvailable, voters, voterCount } = this.status
    return !isAvailable && this.epoch > 0 && this.#outage.stage !== 'brief' && voters.length <= voterCount / 2
  }

  /** The time limits for calls, which may have to wait for any member. */
  get limits(): Limits {
    return limitsFor(this.#members.timeoutMs(() => true))
  }

  /** Calls the listener after `known` or `status` may have changed, and several times a second. */
  onUpdate(listener: () => void): () => void {
    return this.#events.on('update', listener)
  }

  /** Resolves at the next update, or at once if there will be none. */
  nextUpdate(): Promise<void> {
    return new Promise(resolve => {
      if (this.error !== null) return resolve()
      const stop = this.onUpdate(() => resolve(stop()))
    })
  }

  /** Starts the next epoch, with this replica as its only voter. */
  startGroup(raft: NonNullable<SavedReplica['raft']>): void {
    const node = newNodeId()
    const epoch = (Math.floor(this.epoch / 2 ** 32) + 1) * 2 ** 32 + randomInteger(32)
    void this.#enterEpoch({ node, epoch, raft: withOnlyVoter(raft, node), known: this.known })
  }

  /** Asks the most recent replica to start the next epoch. */
  requestRecovery(): Promise<Outcome> {
    const { node, sentMs } = mostRecentOf([this.#self, ...this.#others])
    return this.#ask(node, { type: 'recover', beaconSentMs: sentMs })
  }

  async askLeader(operation: Operation): Promise<Outcome> {
    const { leader } = this.#view
    return leader === null ? refused('there is no leader') : await this.#ask(leader, operation)
  }

  /** If this is answered, `known` includes everything that was committed before the call (ReadIndex). */
  async confirmCurrent(): Promise<Outcome> {
    return (await this.#server?.request({ type: 'read', query: [] })) ?? refused('the node is down')
  }

  /** Tells the others that this replica is leaving. Returns whether it can stop without weakening the group. */
  async tryHandOver(): Promise<boolean> {
    if (!this.#isLeaving) {
      this.#isLeaving = true
      this.#members.announce()
      this.#scheduleUpdate()
    }
    const { isAvailable, reason, role } = this.status
    if (!isAvailable) return reason !== 'connecting' || this.isStranded || role === 'learner'
    const outcome = await this.askLeader({ type: 'release', node: this.#saved.node })
    return outcome.type === 'answered' && outcome.response === true
  }

  stop(reason: StopReason, message: string, cause?: unknown): void {
    if (this.error !== null) return
    this.error = new ReplicatedStateError(reason, message, { cause })
    this.#members.announce() // The others may need our last digest to notice that they have diverged too.
    this.#members.close(this.#saved.node)
    this.#stopServer()
    this.#stopTicking()
    // A diverged snapshot would diverge again, even with a corrected reducer. So we return as a new node.
    if (reason === 'diverged') this.#saved = { ...this.#saved, node: newNodeId(), raft: null }
    const isDirty = reason === 'diverged' || !this.#isKnownSaved
    void this.#saves
      .run(async () => isDirty && (await this.#options.disk.save(this.#saved)))
      .catch(() => {}) // Raft's promises were saved before it made them.
      .then(() => this.#options.disk.close())
      .then(this.#onClosed)
    this.status = {
      ...this.status,
      isAvailable: false,
      reason,
      message,
      canRecover: false,
      role: 'learner',
      leader: null,
      isHeldByAlwaysOnPeers: false,
    }
    this.#events.emit('update', undefined)
  }

  // ---- The Raft server ----

  #startServer(): void {
    const { node: id, raft: durable } = this.#saved
    const divergence = new DivergenceDetector()
    this.#divergence = divergence
    this.#server = new RaftServer({
      id,
      durable,
      machine: reducerMachine(this.#options.reducer, state => divergence.record(state)),
      electionTimeoutMs: () => electionRangeMs(this.#raftTimeoutMs, this.#candidateRank),
      send: (to, message) => this.#members.send(id, to, message),
      save: raft => this.#save({ ...this.#saved, raft }),
      onDurableStep: node => this.#observe(id, node),
      onFailure: error => this.stop('failed', `The replica has crashed: ${error.message}`, error),
    })
    this.#members.announce()
  }

  #stopServer(): void {
    this.#server?.close()
    this.#server = null
    this.#lastLeader = null
    this.#setView(noView)
  }

  /** Fences the old node permanently. Saving first means that nobody follows us into an epoch that a crash could erase. */
  async #enterEpoch(saved: SavedReplica): Promise<void> {
    this.#stopServer()
    this.#outage = this.#newOutage()
    const saving = this.#save(saved).catch(() => {})
    this.#update()
    await saving
    if (this.error === null && this.#saved.node === saved.node) this.#startServer()
  }

  /** Stops the replica if the disk fails. */
  #save(saved: SavedReplica): Promise<void> {
    this.#saved = saved
    this.#isKnownSaved = true
    return this.#saves
      .run(() => this.#options.disk.save(saved))
      .catch(error => {
        this.stop('storage', `The replica could not be saved: ${error?.message ?? error}`, error)
        throw error
      })
  }

  #observe(id: PeerId, node: RaftNode): void {
    const { role, term, log, snapshot, commitIndex: index, configuration } = node
    // Until an entry from the current term commits, the server may be far behind.
    const isCurrent = index > 0 && termAt(log, index) === term
    const machine = node.machine as MachineState
    if (isCurrent && this.#learn({ epoch: this.epoch, term, index, machine })) this.#divergence.record(machine)
    const leader = role.type === 'leader' ? id : role.type === 'follower' ? role.leader : null
    if (leader !== null) this.#lastLeader = { node: leader, term }
    this.#setView({
      voters: configuration,
      committedVoters: [...votersOf(configurationAt(log, snapshot, index).configuration)],
      applied: index > 0 ? machine : null,
      leader: isCurrent ? leader : null,
    })
  }

  #setView(view: View): void {
    const { leader, voters } = this.#view
    this.#view = view
    if (view.leader !== leader) {
      this.#leadership.abort()
      this.#leadership = new AbortController()
    }
    if (view.leader !== leader || view.voters !== voters) this.#scheduleUpdate()
  }

  #learn(known: Checkpoint): boolean {
    if (this.known !== null && comparePositions(known, this.known) <= 0) return false
    this.#saved = { ...this.#saved, known }
    this.#isKnownSaved = false
    this.#scheduleUpdate()
    return true
  }

  // ---- Timeouts ----

  /** A follower waits only for its leader or candidate, so a slow member elsewhere does not delay a failover. */
  get #raftTimeoutMs(): number {
    const node = this.#server?.node
    if (node === undefined) return timeoutMsMin
    const { role, term, votedFor, configuration } = node
    // A leader may be waiting for any member to catch up or take over.
    if (role.type === 'leader') return this.#members.timeoutMs(() => true)
    const lastAwaited = this.#lastLeader?.term === term ? this.#lastLeader.node : votedFor
    const awaited = role.type === 'follower' ? (role.leader ?? lastAwaited) : null
    return this.#members.timeoutMs(other => (awaited === null ? isVoter(configuration, other) : other === awaited))
  }

  get #candidateRank(): number | null {
    const node = this.#server?.node
    if (node?.role.type !== 'candidate') return null
    return [...votersOf(node.configuration)].filter(voter => voter < this.#saved.node).length
  }

  /** Uses only our own measurements, or two replicas would keep each other's timeouts high. */
  get #announcedTimeoutMs(): number {
    const { leader, voters } = this.#view
    if (leader === null) return timeoutMsMin
    if (leader !== this.#saved.node) return this.#members.linkTimeoutMs(leader)
    // The fastest majority is the one with the most time to spare.
    return timeoutMsMax - jointQuorumValue(voters, voter => timeoutMsMax - this.#members.linkTimeoutMs(voter))
  }

  #newOutage(): Outage {
    return new Outage(this.#options.room, () => this.limits.silenceMs)
  }

  // ---- Other replicas ----

  get #beacon(): Beacon {
    const { node, epoch } = this.#saved
    const { voters, applied } = this.#view
    return {
      node,
      epoch,
      priority: this.#options.priority,
      isLeaving: this.#isLeaving,
      position: positionOf(this.#saved),
      voters: { incoming: voters.incoming, outgoing: voters.outgoing },
      applied: applied && { version: applied.version, digest: applied.digest },
      timeoutMs: this.#announcedTimeoutMs,
      sentMs: timestampMs(),
    }
  }

  get #self(): Member {
    return { ...this.#beacon, peer: this.#options.room.self }
  }

  get #others(): Member[] {
    return this.#members.reachableIn(this.epoch).filter(({ node }) => node !== this.#saved.node)
  }

  #handleBeacon(beacon: Beacon): void {
    if (beacon.epoch > this.epoch)
      void this.#enterEpoch({ node: newNodeId(), epoch: beacon.epoch, raft: null, known: this.known })
    if (beacon.epoch === this.epoch) this.#compareDigest(beacon)
    this.#scheduleUpdate()
  }

  #compareDigest(beacon: Beacon): void {
    if (!this.#divergence.isOutvoted(beacon, this.#view.voters.incoming)) return
    const advice = 'Every peer must run the same reducer, and it must not use the time or random numbers.'
    this.stop('diverged', `This peer's reducer computed a different state or result than most voters. ${advice}`)
  }

  #ask(node: PeerId, operation: Operation): Promise<Outcome> {
    if (node === this.#saved.node) return this.#handleRequest(node, operation)
    return this.#members.request(node, operation, this.#leadership.signal)
  }

  async #handleRequest(to: PeerId, operation: Operation): Promise<Outcome> {
    if (to !== this.#server?.id) return refused('the node is gone')
    switch (operation.type) {
      case 'openSession':
      case 'propose':
        return await this.#server.request(operation)
      case 'release':
        return answered(this.#canDoWithout(operation.node))
      case 'getCheckpoint':
        return answered(this.known)
      case 'recover': {
        // The sender of a request that sat out a blackout may have committed commands since, which a new epoch would discard.
        if (timestampMs() - operation.beaconSentMs > this.limits.silenceMs) return refused('the request is too old')
        const { raft, known } = this.#saved
        const disk = hasLog(raft) ? raft : known && diskWithState(known.machine)
        if (disk === null || this.status.isAvailable) return refused('there is nothing to recover')
        this.startGroup(disk)
        return answered(null)
      }
    }
  }

  // ---- The leader's duties ----

  /** The Raft node, if it leads and no membership change is under way. */
  get #settledLeader(): RaftNode | null {
    const node = this.#server?.node
    if (node?.role.type !== 'leader' || !this.status.isAvailable || this.#nextMembershipStepMs === Infinity) return null
    return node.configurationIndex > node.commitIndex || isJoint(node.configuration) ? null : node
  }

  #canDoWithout(leaver: PeerId): boolean {
    const configuration = this.#settledLeader?.configuration
    if (configuration === undefined) return false
    // The last voter keeps its vote, and resumes from its disk.
    if (leaver === this.#saved.node) return isSingleVoter(configuration) && !this.#others.some(wantsToVote)
    // Unless we have its beacon, we might still promote it.
    return !isVoter(configuration, leaver) && this.#others.some(({ node, isLeaving }) => node === leaver && isLeaving)
  }

  async #adjustMembership(): Promise<void> {
    const [server, node] = [this.#server!, this.#settledLeader]
    if (node?.role.type !== 'leader' || performance.now() < this.#nextMembershipStepMs) return
    const { followers } = node.role
    const candidates = [this.#self, ...this.#others].map(member => ({
      ...member,
      isReplicating: followers.get(member.node)?.state.type === 'replicate',
    }))
    const step = nextMembershipStep(server.id, node.configuration, candidates)
    if (step === null) return
    this.#nextMembershipStepMs = Infinity
    const outcome = await server.request(step)
    this.#nextMembershipStepMs = outcome.type === 'answered' ? 0 : performance.now() + this.limits.membershipBackoffMs
    this.#scheduleUpdate()
  }

  // ---- Updates ----

  #tick(): void {
    for (const member of this.#others) this.#compareDigest(member) // We may have been behind when its beacon arrived.
    if (this.error !== null) return
    this.#update()
    if (++this.#tickCount % ticksPerBeacon !== 0 || this.error !== null) return
    this.#members.announce()
    if (!this.#isKnownSaved) this.#save(this.#saved).catch(() => {})
    if (this.known === null && this.isStranded) void this.#fetchCheckpoint()
  }

  /** Without a leader, a newcomer gets no snapshot. It still needs a state to show, and to offer recovery. */
  async #fetchCheckpoint(): Promise<void> {
    const outcome = await this.#ask(mostRecentOf([this.#self, ...this.#others]).node, { type: 'getCheckpoint' })
    if (outcome.type !== 'answered' || !accepts(checkpointResponse, outcome.response)) return
    const known = outcome.response as Checkpoint | null
    if (known !== null && known.epoch <= this.epoch && this.error === null) this.#learn(known)
  }

  /** Keeps the application's listeners out of Raft's steps. */
  #scheduleUpdate(): void {
    if (this.#isUpdateScheduled) return
    this.#isUpdateScheduled = true
    queueMicrotask(() => {
      this.#isUpdateScheduled = false
      this.#update()
    })
  }

  #update(): void {
    if (this.error !== null) return
    const status = this.#currentStatus()
    if (JSON.stringify(status) !== JSON.stringify(this.status)) this.status = status
    this.#outage.record(status.isAvailable)
    void this.#adjustMembership()
    this.#events.emit('update', undefined)
  }

  #currentStatus(): ReplicatedStateStatus {
    return statusOf({
      self: this.#self,
      others: this.#others,
      leader: this.#view.leader,
      committedVoters: this.#view.committedVoters,
      outage: this.#outage.stage,
      isPersistent: this.#options.disk.isPersistent,
    })
  }
}
