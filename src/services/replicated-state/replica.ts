// A replica. It runs a Raft server in the epoch with the greatest history that it knows of, keeps the latest committed
// state, and has some duties while it leads.

import { jointQuorumValue } from '../../algorithms/quorum.ts'
import { accepts } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Message, Request } from '../../engine/core/protocol.ts'
import { answered, type Outcome, refused } from '../../engine/core/request-outcome.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import { SaveRetrier } from '../../network/base/async/save-retrier.ts'
import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import { randomInteger } from '../../network/base/identity/random-id.ts'
import type { Room } from '../../network/room/room.ts'
import { configurationAt, isJoint, isSingleVoter, isVoter, votersOf } from '../../protocols/raft/configuration.ts'
import type { RaftNode } from '../../protocols/raft/figure-2.ts'
import { lastIndex, termAt } from '../../protocols/raft/log.ts'
import { noSession, type Raft } from '../../protocols/raft/schemas.ts'
import { StorageError } from '../../storage/storage.ts'
import type { Application } from './application.ts'
import { type Branch, emptyBranch, foundingBranch, historyOf, lastStateOf, withUnusedTerm } from './branch.ts'
import { Branches } from './branches.ts'
import type { ReplicaDisk } from './disks.ts'
import { DivergenceDetector } from './divergence.ts'
import { epochRules, greatest, type History } from './history/epoch-rules.ts'
import { contains, type Head, headOf } from './history/lineage.ts'
import { type MachineCommand, type MachineState, reducerMachine } from './machine.ts'
import { beaconIntervalMs, type Member, type Members, roleIn } from './members.ts'
import { type Beacon, type Checkpoint, checkpointResponse, type Operation } from './messages.ts'
import { Outage } from './outage.ts'
import { ReplicatedStateError, type ReplicatedStateStatus, type StopReason } from './public-types.ts'
import { RaftServer } from './raft-server.ts'
import { mostRecentOf, type Situation, statusOf, votersIn } from './status.ts'
import { type Limits, limitsFor, timeoutMsMax, timeoutMsMin, timestampMs } from './timeouts.ts'
import { isLearnerMessage, nextLeaderStep, priorities, wantsToVote } from './voters.ts'

const tickMs = 250
const ticksPerBeacon = beaconIntervalMs / tickMs

export interface ReplicaOptions {
  readonly room: Room
  /** The state's ID. */
  readonly id: string
  readonly members: Members
  readonly slot: number
  readonly application: Application
  readonly disk: ReplicaDisk
  readonly priority: number
}

/** What the server showed after its last durable step. */
interface View extends Pick<Beacon, 'voters' | 'applied'> {
  readonly leader: PeerId | null
  readonly committedVoters: readonly PeerId[]
}

const noView: View = { voters: { incoming: [], outgoing: [] }, committedVoters: [], applied: null, leader: null }

export class Replica {
  status: ReplicatedStateStatus
  /** The latest committed state of the best branch, migrated to this peer's version. */
  known: MachineState | null = null
  /** Why the replica has stopped, or null while it runs. */
  error: ReplicatedStateError | null = null
  /** Resolves once the replica has stopped and released its disk. */
  readonly closed: Promise<void>
  readonly #options: ReplicaOptions
  readonly #members: Members
  readonly #branches: Branches
  readonly #events = new EventEmitter<{ update: undefined }>()
  readonly #stopTicking: () => void
  readonly #stopped = new AbortController()
  readonly #retrier = new SaveRetrier(this.#stopped.signal, error => this.#handleFullStorage(error))
  #onClosed = () => {}
  #shown: Checkpoint | null = null
  #isSaved = true
  /** Null between two branches. */
  #server: RaftServer | null = null
  #divergence = new DivergenceDetector()
  #view = noView
  /** Aborts requests to a leader as soon as we stop following it. */
  #leadership = new AbortController()
  /** Raft forgets its leader before it draws the random part of its election timeout. */
  #lastLeader: { readonly node: PeerId; readonly term: number } | null = null
  /** Marks the commands that this replica appends in one term as leader. */
  #segment: { readonly term: number; readonly id: number } | null = null
  #outage: Outage
  /** Infinite while a step is in progress. */
  #nextLeaderStepMs = 0
  #tickCount = 0
  /** The beacons that this replica has left out since its last periodic one. */
  #skippedBeacons = 0
  #isUpdateScheduled = false
  #isLeaving = false

  constructor(options: ReplicaOptions) {
    const { members, slot, application, disk } = options
    this.#options = options
    this.#members = members
    this.#branches = new Branches(disk.loaded, application)
    this.#outage = this.#newOutage()
    this.closed = new Promise(resolve => (this.#onClosed = resolve))
    members.add(slot, {
      node: () => this.#server?.id ?? null,
      beacon: () => this.#beacon,
      isVoter: node => [this.#view.voters.incoming, this.#view.voters.outgoing].some(voters => voters.includes(node)),
      onBeacon: member => this.#handleBeacon(member),
      onChange: () => this.#scheduleUpdate(),
      onRaftMessage: (from, message) => this.#receive(from, message),
      onRequest: (operation, from) => this.#handleRequest(operation, from),
    })
    this.status = this.#currentStatus()
    this.#stopTicking = startInterval(tickMs, () => this.#tick())
    this.#show()
    if (this.error === null) this.#startServer()
    const yieldDisk = () => this.stop('storage', 'Another tab has taken over this replica. Reload the page.')
    if (disk.lost.aborted) yieldDisk()
    disk.lost.addEventListener('abort', yieldDisk)
  }

  get self(): PeerId {
    return this.#options.room.self
  }

  get version(): number {
    return this.#options.application.version
  }

  /** It changes whenever this replica switches to another history. */
  get node(): PeerId {
    return this.#branches.current.node
  }

  get archives(): readonly Branch[] {
    return this.#branches.archives
  }

  /** Whether this replica follows a leader, or leads a majority. It may still be waiting for an upgrade. */
  get isLed(): boolean {
    return this.status.isAvailable || this.status.reason === 'upgrading'
  }

  get isPreferred(): boolean {
    return this.#options.priority === priorities.preferred
  }

  /** Null unless this replica is waiting for space. */
  get fullStorageError(): StorageError | null {
    return this.#retrier.error
  }

  /** Whether the state is waiting for space, or most voters have been unreachable for longer than an election takes. */
  get isStranded(): boolean {
    const { reason, voters, voterCount } = this.status
    if (reason === 'storage-full') return true
    return !this.isLed && this.#epoch > 0 && this.#outage.stage !== 'brief' && voters.length <= voterCount / 2
  }

  /** The unreachable voters, if they leave no majority and this peer could run them. */
  get missingVoters(): readonly PeerId[] {
    return this.error === null && !this.isLed && this.#mayVote ? votersIn(this.#situation).missing : []
  }

  /** Whether the group works without this replica. */
  get isRedundant(): boolean {
    const { voters, committedVoters } = this.#view
    return this.isLed && ![...voters.incoming, ...voters.outgoing, ...committedVoters].includes(this.node)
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

  /** Starts a new epoch from this state, with this replica as its only voter. */
  startGroup(machine: MachineState): void {
    const epoch = epochRules.nextEpoch(this.#histories(), randomInteger(32))
    this.#switchBranch(() => this.#branches.switchTo(foundingBranch(machine, epoch)))
  }

  /** Asks the most recent replica to start the next epoch. */
  requestRecovery(): Promise<Outcome> {
    const { node, sentMs } = mostRecentOf(this.#situation)
    return this.#ask(node, { type: 'recover', beaconSentMs: sentMs })
  }

  async askLeader(operation: Operation): Promise<Outcome> {
    const { leader } = this.#view
    return leader === null ? refused('there is no leader') : await this.#ask(leader, operation)
  }

  /** If this is answered, the current branch includes everything that was committed before the call (ReadIndex). */
  async confirmCurrent(): Promise<Outcome> {
    const query: MachineCommand = { type: 'read' }
    return (await this.#server?.request({ type: 'read', query })) ?? refused('the node is down')
  }

  async discardArchive(node: PeerId): Promise<void> {
    if (this.error !== null) throw this.error
    this.#branches.discard(node)
    this.#scheduleUpdate()
    await this.#save().catch(() => Promise.reject(this.error))
  }

  /** Copies the archives of another replica. Call this only while `isLed`, so that there is a state to compare them with. */
  async adoptArchives(archives: readonly Branch[]): Promise<void> {
    this.#branches.adopt(archives)
    this.#scheduleUpdate()
    await this.#save()
  }

  /** Whether a history may have commands that this replica lacks. */
  lacks({ head }: History): boolean {
    const { known } = this.#branches.best
    return known === null || contains(known.machine, head) !== true
  }

  /** Tells the others that this replica is leaving. Returns whether it can stop without weakening the group. */
  async tryHandOver(): Promise<boolean> {
    if (!this.#isLeaving) {
      this.#isLeaving = true
      this.#announce()
      this.#scheduleUpdate()
    }
    const { reason, role } = this.status
    if (!this.isLed) return reason !== 'connecting' || this.isStranded || role === 'learner'
    const outcome = await this.askLeader({ type: 'release', node: this.node })
    return outcome.type === 'answered' && outcome.response === true
  }

  stop(reason: StopReason, message: string, cause?: unknown): void {
    if (this.error !== null) return
    const { slot, disk } = this.#options
    this.error = new ReplicatedStateError(reason, message, { cause })
    this.#announce() // The others may need our last digest to notice that they have diverged too.
    this.#members.remove(slot, this.node)
    this.#stopServer()
    this.#stopTicking()
    this.#stopped.abort()
    // A diverged snapshot would diverge again, even with a corrected reducer. So we return as a new node.
    if (reason === 'diverged') this.#branches.forgetLog()
    // Raft's promises were saved before it made them, so this save may fail.
    if (reason === 'diverged' || !this.#isSaved) disk.save(this.#branches.all).catch(() => {})
    void disk.close().then(this.#onClosed)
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

  /** The application's code throws a `ReplicatedStateError` if this peer has the wrong version of it. */
  #crash(error: Error): void {
    if (error instanceof ReplicatedStateError) this.stop(error.code as StopReason, error.message, error.cause)
    else this.stop('failed', `The replica has crashed: ${error.message}`, error)
  }

  #stopOnError(action: () => void): void {
    try {
      if (this.error === null) action()
    } catch (error) {
      this.#crash(error as Error)
    }
  }

  // ---- The Raft server ----

  #startServer(): void {
    const { node: id, raft } = this.#branches.current
    const { slot, application } = this.#options
    const divergence = new DivergenceDetector()
    this.#divergence = divergence
    // On a full disk, not even the first step becomes durable. The others must still learn who the voters are.
    if (raft !== null)
      this.#setView({ ...noView, voters: configurationAt(raft.log, raft.snapshot, lastIndex(raft.log)).configuration })
    this.#server = new RaftServer({
      id,
      durable: raft && withUnusedTerm(raft, id),
      machine: reducerMachine(application, state => divergence.record(state)),
      timeoutMs: () => this.#raftTimeoutMs,
      // Raft would overwrite a forked replica's log, or mistake it for its own.
      send: (to, message) => this.#members.send(slot, id, to, message, member => !this.#isForked(member)),
      save: raft => {
        this.#branches.setRaft(raft)
        return this.#save()
      },
      onDurableStep: node => this.#observe(id, node),
      onFailure: error => this.#crash(error),
    })
    if (this.error === null) this.#announce()
    else this.#stopServer() // It failed in its first step.
  }

  #stopServer(): void {
    this.#server?.close()
    this.#server = null
    this.#lastLeader = this.#segment = null
    this.#setView(noView)
  }

  /** Saving first means that nobody follows us into an epoch that a crash could erase. */
  #switchBranch(change: () => void): void {
    this.#stopOnError(() => {
      this.#stopServer()
      change()
      this.#outage = this.#newOutage()
      this.status = this.#currentStatus()
      this.#scheduleUpdate()
      const { node } = this
      this.#save().then(
        () => this.error === null && this.node === node && this.#server === null && this.#startServer(),
        () => {},
      )
    })
  }

  /** Waits while the disk is full, and stops the replica if it fails in any other way. */
  async #save(): Promise<void> {
    const { room, id, disk } = this.#options
    const save = () => {
      this.#isSaved = true
      return disk.save(this.#branches.all)
    }
    try {
      await save().catch((error: unknown) => this.#retrier.retry(error, save))
    } catch (cause) {
      if (this.error !== null) throw cause
      const message = (cause as Error)?.message ?? cause
      const code = cause instanceof StorageError ? cause.code : 'failed'
      this.stop('storage', `The replica could not be saved: ${message}`, cause)
      room.reportStorageError(new StorageError(code, `Cannot save replicated state ${id}. ${message}`, { cause }))
      throw cause
    }
  }

  #handleFullStorage(error: StorageError | null): void {
    this.#announce()
    this.#scheduleUpdate()
    this.#options.room.reportFullStorage(`replicated state ${this.#options.id}`, error)
  }

  get #isStorageFull(): boolean {
    return this.#retrier.error !== null
  }

  #receive({ peer, node }: Member, message: Message<Raft>): void {
    if (this.#isStorageFull) return // It would be long out of date by the time that the node handled it.
    const term = this.#server?.node?.term ?? 0
    if (this.#members.mayVote(peer) || isLearnerMessage(message, term)) this.#server?.receive(node, message)
  }

  #observe(id: PeerId, node: RaftNode): void {
    const { role, term, log, snapshot, commitIndex: index, configuration } = node
    const [machine, commitTerm] = [node.machine as MachineState, termAt(log, index)!]
    if (index > 0) this.#learn({ term: commitTerm, index, machine })
    if (this.error !== null) return
    // Until an entry from the current term commits, the server may be far behind.
    const isCurrent = index > 0 && commitTerm === term && this.#branches.current.known!.index >= index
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

  #learn(known: Checkpoint): void {
    if (this.#branches.learn(known)) {
      this.#divergence.record(known.machine)
      this.#isSaved = false
    }
    this.#show()
  }

  #show(): void {
    const { known } = this.#branches.best
    if (known === this.#shown) return
    this.#shown = known
    this.#stopOnError(() => (this.known = known && this.#options.application.upgrade(known.machine)))
    this.#scheduleUpdate()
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

  /** Uses only our own measurements, or two replicas would keep each other's timeouts high. */
  get #announcedTimeoutMs(): number {
    const { leader, voters } = this.#view
    if (leader === null) return timeoutMsMin
    if (leader !== this.node) return this.#members.linkTimeoutMs(leader)
    // The fastest majority is the one with the most time to spare.
    return timeoutMsMax - jointQuorumValue(voters, voter => timeoutMsMax - this.#members.linkTimeoutMs(voter))
  }

  #newOutage(): Outage {
    return new Outage(this.#options.room, () => this.limits.silenceMs)
  }

  // ---- Other replicas ----

  get #epoch(): number {
    return this.#branches.current.epoch
  }

  get #mayVote(): boolean {
    return this.#members.mayVote(this.self)
  }

  get #beacon(): Beacon {
    const { current } = this.#branches
    const { voters, applied } = this.#view
    return {
      slot: this.#options.slot,
      node: current.node,
      epoch: current.epoch,
      floor: current.floor,
      priority: this.#mayVote && !this.#isStorageFull ? this.#options.priority : priorities.never,
      isLeaving: this.#isLeaving,
      isStorageFull: this.#isStorageFull,
      history: historyOf(current),
      version: this.version,
      stateVersion: current.known?.machine.version ?? 0,
      voters: { incoming: voters.incoming, outgoing: voters.outgoing },
      applied: applied && { count: applied.count, digest: applied.digest },
      timeoutMs: this.#announcedTimeoutMs,
      sentMs: timestampMs(),
    }
  }

  #announce(): void {
    this.#members.announce(this.#options.slot)
  }

  /** The other reachable replicas of this epoch. */
  get #others(): Member[] {
    return this.#members
      .reachableFrom(this.#options.slot)
      .filter(({ node, epoch }) => epoch === this.#epoch && node !== this.node)
      .map(member => (this.#members.mayVote(member.peer) ? member : { ...member, priority: priorities.never }))
  }

  /** The histories that may lead the state: those of the peers that may vote, in any epoch. */
  #histories(): History[] {
    const others = this.#members.reachableFrom(this.#options.slot).filter(({ peer }) => this.#members.mayVote(peer))
    return [...(this.#mayVote ? this.#branches.histories : []), ...others.flatMap(({ history }) => history ?? [])]
  }

  #followGreatestHistory(): void {
    const epoch = greatest(this.#histories(), epochRules.compare)?.epoch ?? this.#epoch
    if (epoch !== this.#epoch) this.#switchBranch(() => this.#branches.enter(epoch))
    // Nobody would follow this peer into one of its other histories, however long.
    else if (!this.#mayVote && this.#view.leader !== null) this.#branches.fenceSuspended()
  }

  #handleBeacon(member: Member): void {
    if (member.node !== this.node && member.epoch === this.#epoch && this.#members.mayVote(member.peer)) {
      this.#branches.raiseFloor(member.floor)
      this.#checkAgreement(member)
    }
    this.#scheduleUpdate()
  }

  #checkAgreement(member: Member): void {
    if (member.stateVersion > this.version)
      this.#stopOnError(() => this.#options.application.check(member.stateVersion))
    // After a fork, digests differ although the reducers agree.
    const { known } = this.#branches.current
    if (known === null || member.history === null || contains(known.machine, member.history.head) === false) return
    if (!this.#divergence.isOutvoted(member, this.#view.voters.incoming)) return
    const advice = 'Every peer must run the same reducer, and it must not use the time or random numbers.'
    this.stop('diverged', `This peer's reducer computed a different state or result than most voters. ${advice}`)
  }

  #ask(node: PeerId, operation: Operation): Promise<Outcome> {
    return this.#members.request(node, operation, this.#leadership.signal)
  }

  async #handleRequest(operation: Operation, from: PeerId): Promise<Outcome> {
    switch (operation.type) {
      case 'openSession':
      case 'propose':
        if (this.#isStorageFull) return refused('the storage is full')
        if (this.#forkedMembers.some(({ peer }) => this.#members.mayVote(peer)))
          return refused('the history has forked')
        return await this.#server!.request(operation.type === 'propose' ? this.#proposal(operation, from) : operation)
      case 'release':
        return answered(this.#canDoWithout(operation.node))
      case 'getCheckpoint':
        return answered(this.#branches.current.known)
      case 'recover':
      case 'resolveFork':
        if (!this.#members.mayVote(from)) return refused('the sender may not vote')
        // A request that sat out a blackout describes a situation that may be long over.
        if (timestampMs() - operation.beaconSentMs > this.limits.silenceMs) return refused('the request is too old')
        if (operation.type === 'resolveFork') this.#resolveFork(operation.head)
        else if (!this.isLed && this.#mayVote) this.#recover()
        return answered(null)
    }
  }

  #recover(): void {
    this.#stopOnError(() => {
      const machine = lastStateOf(this.#branches.current, this.#options.application)
      if (machine !== null) this.startGroup(machine)
    })
  }

  #resolveFork(leader: Head): void {
    const { current } = this.#branches
    const history = historyOf(current)
    if (history !== null && this.#mayVote && epochRules.winsFork(history, leader)) this.#recover()
    else
      this.#switchBranch(() => this.#branches.switchTo(emptyBranch(current.epoch, current.floor), { isFenced: true }))
  }

  // ---- The leader's duties ----

  #proposal(operation: Extract<Operation, { type: 'propose' }>, sender: PeerId): Request<Raft> {
    const { session, sequenceNumber, version, commands } = operation
    const role = roleIn(this.#options.room, sender)
    // A leader accepts commands before its election is durable, so this must not wait for `#observe`.
    const { term } = this.#server!.node!
    if (this.#segment?.term !== term) this.#segment = { term, id: randomInteger(32) }
    const command: MachineCommand = { type: 'batch', version, commands, segment: this.#segment.id, sender, role }
    // This also keeps an abandoned batch from being applied after a later one.
    return { type: 'propose', session, sequenceNumber, lowestOutstanding: sequenceNumber, command }
  }

  /** The Raft node, if it leads and has committed an entry in its term. */
  get #leadingNode(): RaftNode | null {
    const node = this.#server?.node
    return node?.role.type === 'leader' && this.#view.leader === this.node ? node : null
  }

  /** A leader that was deposed without knowing it sees forks too, so confirm the leadership before acting on one. */
  #isForked({ history }: Member): boolean {
    const node = this.#leadingNode
    if (node === null || history?.epoch !== this.#epoch) return false
    const { machine, log } = node
    const own = { lineage: machine as MachineState, compactedIndex: log.compactedIndex }
    return epochRules.isForked({ ...own, termAt: index => termAt(log, index) }, history)
  }

  get #forkedMembers(): Member[] {
    return this.#leadingNode === null ? [] : this.#others.filter(member => this.#isForked(member))
  }

  /** The longest history goes first. If it wins, the others follow it without being fenced. */
  async #settleFork(forked: readonly Member[]): Promise<Outcome> {
    const isTrusted = ({ peer }: Member) => Number(this.#members.mayVote(peer))
    const member = greatest(
      forked,
      (left, right) => isTrusted(left) - isTrusted(right) || epochRules.compare(left.history!, right.history!),
    )!
    const confirmation = await this.confirmCurrent()
    if (confirmation.type !== 'answered' || !this.#isForked(member)) return confirmation
    const head = headOf(this.#branches.current.known!.machine)
    await this.#ask(member.node, { type: 'resolveFork', beaconSentMs: member.sentMs, head })
    return refused('its next beacon shows the result')
  }

  /** The Raft node, if it leads a majority and no membership change is under way. */
  get #settledLeader(): RaftNode | null {
    const node = this.#leadingNode
    if (node === null || this.#nextLeaderStepMs === Infinity || votersIn(this.#situation).missing.length > 0)
      return null
    return node.configurationIndex > node.commitIndex || isJoint(node.configuration) ? null : node
  }

  #canDoWithout(leaver: PeerId): boolean {
    const configuration = this.#settledLeader?.configuration
    if (configuration === undefined) return false
    // The last voter keeps its vote, and resumes from its disk.
    if (leaver === this.node) return isSingleVoter(configuration) && !this.#others.some(wantsToVote)
    // Unless we have its beacon, we might still promote it.
    return !isVoter(configuration, leaver) && this.#others.some(({ node, isLeaving }) => node === leaver && isLeaving)
  }

  async #takeLeaderStep(): Promise<void> {
    if (this.#leadingNode === null || this.#isStorageFull || performance.now() < this.#nextLeaderStepMs) return
    const step = this.#startLeaderStep()
    if (step === null) return
    this.#nextLeaderStepMs = Infinity
    const isDone = (await step).type === 'answered'
    this.#nextLeaderStepMs = isDone ? 0 : performance.now() + this.limits.membershipBackoffMs
    this.#scheduleUpdate()
  }

  #startLeaderStep(): Promise<Outcome> | null {
    const forked = this.#forkedMembers
    if (forked.some(({ peer }) => this.#members.mayVote(peer))) return this.#settleFork(forked)
    const node = this.#settledLeader
    if (node?.role.type !== 'leader') return null
    const { followers } = node.role
    const { self, others } = this.#situation
    const candidates = [self, ...others].map(member => ({
      ...member,
      isReplicating: followers.get(member.node)?.state.type === 'replicate',
    }))
    const step = nextLeaderStep(this.node, node.configuration, self.stateVersion, candidates)
    if (step === null) return forked.length > 0 ? this.#settleFork(forked) : null
    if (step.type !== 'upgrade') return this.#server!.request(step)
    const command: MachineCommand = step
    return this.#server!.request({
      type: 'propose',
      session: noSession,
      sequenceNumber: 0,
      lowestOutstanding: 0,
      command,
    })
  }

  // ---- Updates ----

  #tick(): void {
    // We may have been behind when a beacon arrived.
    for (const member of this.#others) if (this.#members.mayVote(member.peer)) this.#checkAgreement(member)
    this.#update()
    if (this.error !== null) return
    if (!this.#isSaved) this.#save().catch(() => {})
    if (++this.#tickCount % ticksPerBeacon !== 0) return
    // A learner that has a leader takes part in no decision, so the others need its beacon less often.
    const nextMs = (this.#skippedBeacons + 2) * beaconIntervalMs
    const maySkip = this.isRedundant && nextMs <= this.#members.learnerBeaconIntervalMs
    this.#skippedBeacons = maySkip ? this.#skippedBeacons + 1 : 0
    if (!maySkip) this.#announce()
    if (this.#branches.current.known === null && this.isStranded) void this.#fetchCheckpoint()
  }

  /** Without a leader, a newcomer gets no snapshot. It still needs a state to show, and to offer recovery. */
  async #fetchCheckpoint(): Promise<void> {
    const { node } = this
    const outcome = await this.#ask(mostRecentOf(this.#situation).node, { type: 'getCheckpoint' })
    if (outcome.type !== 'answered' || !accepts(checkpointResponse, outcome.response)) return
    const known = outcome.response as Checkpoint | null
    if (known !== null && node === this.node && this.error === null) this.#learn(known)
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
    if (this.error === null) this.#followGreatestHistory()
    this.#show()
    if (this.error !== null) return
    this.status = this.#currentStatus()
    this.#outage.record(this.isLed || this.status.reason === 'storage-full')
    void this.#takeLeaderStep()
    this.#events.emit('update', undefined)
  }

  get #situation(): Situation {
    const { room, disk } = this.#options
    const { leader, committedVoters } = this.#view
    return {
      self: { ...this.#beacon, peer: room.self },
      others: this.#others,
      mayVote: peer => this.#members.mayVote(peer),
      // A leader that has lost its role can no longer reach anybody.
      leader: leader === this.node && !this.#mayVote ? null : leader,
      committedVoters,
      outage: this.#outage.stage,
      incompatibilities: room.incompatibilities,
      isPersistent: disk.isPersistent,
    }
  }

  /** Until the current branch has caught up with the one that the application sees, it cannot serve the application. */
  #currentStatus(): ReplicatedStateStatus {
    const isCaughtUp = this.#branches.best === this.#branches.current
    const status = statusOf({ ...this.#situation, ...(!isCaughtUp && { leader: null }) })
    return JSON.stringify(status) === JSON.stringify(this.status) ? this.status : status
  }
}
