// A live cluster: the nodes of a protocol, running on the peers of a room.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Choice, Protocol, ProtocolSchema, Request } from '../../engine/core/protocol.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import { bool, type Infer, list, nullable, peer, record } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { toError } from '../../engine/core/to-error.ts'
import { type Fault, fault as faultSchema } from '../../engine/faults/fault.ts'
import type { HeldInput, Player } from '../../engine/host/host.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import { TraceEventListeners } from '../../engine/trace/event-listeners.ts'
import type { Workload } from '../../engine/trace/workload.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import { onPageClose } from '../../network/base/async/page-close.ts'
import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import { reasonBytesMax, truncateText } from '../../network/messaging/messages.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { RequestContext } from '../../network/messaging/typed-channel.ts'
import { reachablePeers, watchReachability } from '../reachability.ts'
import {
  clusterNodesMax,
  hostOf,
  isRestartOf,
  type ManifestNode,
  nodesOn,
  type RunManifest,
  runIdSchema,
} from './manifest.ts'
import {
  type ClusterChannel,
  type ClusterRequest,
  type ClusterResponse,
  clusterMessage,
  clusterRequest,
  clusterResponse,
  isShared,
} from './messages.ts'
import { ClusterError, type ClusterWarning, type RunSettings } from './options.ts'
import { Recording, type RecordingOptions } from './recording/recording.ts'
import { answerRequest, requestOutcome, startClients } from './requests.ts'
import type { Run } from './run.ts'
import { RunFollower, type RunFollowerOptions } from './run-follower.ts'

/** Permissions can change without notice, and a latecomer's request for a node can fail. */
const refreshIntervalMs = 1000
/** Early in a run, a peer's status may still name the previous one. */
const statusGraceMs = 3000
const lostDiskReason =
  'its disk was evicted, cleared or corrupted, so it stays down. Starting it empty could lose acknowledged writes.'

const statusRecord = record({
  /** The run that the peer follows, or null once it has closed the cluster. */
  runId: nullable(runIdSchema),
  wantsNode: bool,
  nodesKeptDown: list(peer, clusterNodesMax),
})

export interface ClusterNode extends Omit<ManifestNode, 'diskId'> {
  /** Its peer is reachable, follows this run and still has the node's disk. */
  readonly isReachable: boolean
  /** Its peer has gone silent, but has not left the room yet. */
  readonly isReconnecting: boolean
  /** Its disk was evicted, cleared or corrupted, so it stays down for the rest of this run. */
  readonly hasLostDisk: boolean
}

export interface RoomClusterEvents {
  /** Another run has replaced the current one. */
  run: RunManifest
  /** The nodes, their reachability, the participants or the network faults have changed. */
  change: undefined
  /** Somebody started an unrelated run under the same name. Both continue, each with its own data. */
  conflict: RunManifest
  warning: ClusterWarning
}

export type RoomClusterOptions<V extends ProtocolSchema, Node> = RunSettings &
  Omit<RunFollowerOptions<V, Node>, 'channel' | 'isReachable' | 'onEvent' | 'warn' | 'changed' | 'failed'>

export class RoomCluster<V extends ProtocolSchema = any, Node = any> {
  readonly self: PeerId
  /** Resolves once this peer is in a run. @internal */
  readonly opened: Promise<void>
  readonly #options: RoomClusterOptions<V, Node>
  readonly #channel: ClusterChannel
  readonly #follower: RunFollower<V, Node>
  readonly #statuses
  readonly #reachablePeers: Set<PeerId>
  readonly #emitter = new EventEmitter<RoomClusterEvents>()
  readonly #listeners = new TraceEventListeners<V>(error => this.#warn('listener', error.message))
  /** The conflicts and lost disks that a listener has heard of. They are often found before the caller can add one. */
  readonly #reportedProblems = new Set<string>()
  readonly #cleanups: (() => void)[]
  #opening: { resolve(): void; reject(error: unknown): void } | null = null
  #publishedStatus: Infer<typeof statusRecord> | null = null
  #reported: { readonly runId: string; readonly state: string } | null = null

  /** @internal */
  constructor(options: RoomClusterOptions<V, Node>) {
    const { room, name } = options
    this.self = room.self
    this.#options = options
    this.#reachablePeers = new Set(reachablePeers(room))
    this.#statuses = room.records(`tabswarm status ${name}`, statusRecord)
    this.#channel = room.channel(`cluster ${name}`, {
      request: clusterRequest,
      response: clusterResponse,
      message: clusterMessage,
      isTransient: ({ type }) => type === 'nodeMessage',
      reportsUndelivered: false,
    })
    // First, because it throws if this peer has already opened the cluster.
    const stopAnswering = this.#channel.onRequest((request, context) => this.#answer(request, context))
    this.opened = new Promise((resolve, reject) => (this.#opening = { resolve, reject }))
    this.opened.catch(() => {})
    this.#follower = new RunFollower({
      ...options,
      channel: this.#channel,
      isReachable: peer => this.#reachablePeers.has(peer),
      onEvent: event => this.#listeners.report(event),
      warn: (subject, reason) => this.#warn(subject, reason),
      changed: () => this.#reportChanges(),
      failed: error =>
        void ((options.isThrowaway ? null : this.#opening)?.reject(error) ?? this.#warn('run', toError(error).message)),
    })
    this.#cleanups = [
      stopAnswering,
      this.#channel.onMessage((from, message) => {
        if (message.type === 'nodeMessage') return this.#follower.receive(from, message)
        const { run } = this.#follower
        if (message.type !== 'fault' || message.runId !== run?.manifest.id || isShared(message.fault)) return
        if (options.permissions?.mayInject?.(from, message.fault) ?? true) run.injectFault(message.fault)
      }),
      this.#statuses.subscribe(() => this.#reportChanges()),
      watchReachability(room, (peer, isReachable) => {
        this.#reachablePeers[isReachable ? 'add' : 'delete'](peer)
        if (options.isOpen) void this.#follower.refresh()
        this.#reportChanges()
      }),
      room.onLeave(() => this.#stop()),
      startInterval(refreshIntervalMs, () => void this.#follower.refresh().then(() => this.#askForOwnNode())),
      onPageClose(() => void this.close()),
    ]
    void this.#follower.refresh()
  }

  get manifest(): RunManifest {
    return this.#run.manifest
  }

  get config(): string {
    return this.manifest.config
  }

  get protocol(): Protocol<V, Node> {
    return this.#run.options.protocol
  }

  get initialMembers(): readonly PeerId[] {
    return this.#run.initialMembers
  }

  get members(): readonly PeerId[] {
    return this.#run.members.all
  }

  /** Time since the run started. */
  get nowMs(): number {
    return this.#run.nowMs
  }

  /** The run has stopped, and the next one has not started yet. @internal */
  get isBetweenRuns(): boolean {
    return this.#run.isClosed && this.#cleanups.length > 0
  }

  /** Whether this peer gave up an unrelated throwaway run, and its data, for the current one. @internal */
  get hasYielded(): boolean {
    return this.#follower.hasYielded
  }

  /** Whether this peer was in the current run before, and has loaded it from its disk. @internal */
  get hasResumed(): boolean {
    return this.#follower.hasResumed
  }

  /** The members, with the peer that runs each. */
  get nodes(): readonly ClusterNode[] {
    const { manifest, nodes, members } = this.#run
    const { peers } = this.#options.room
    return nodes
      .filter(({ id }) => members.indexOf(id) >= 0)
      .map(({ id, peer, isBot }) => {
        const status = this.#statuses.get(peer)
        const hasLostDisk = status?.runId === manifest.id && status.nodesKeptDown.includes(id)
        const isReconnecting = peers.has(peer) && !this.#reachablePeers.has(peer) && !this.hasLeft(peer)
        return { id, peer, isBot, isReachable: this.#isReachable(peer) && !hasLostDisk, isReconnecting, hasLostDisk }
      })
  }

  /** The node that stands for this peer, or null if it is a client. */
  get ownNode(): PeerId | null {
    return this.nodes.findLast(({ peer, isBot }) => peer === this.self && !isBot)?.id ?? null
  }

  /** The other peers in this run that are reachable, including clients. @internal */
  get otherParticipants(): readonly PeerId[] {
    const { id } = this.manifest
    return [...this.#reachablePeers].filter(peer => this.#statuses.get(peer)?.runId === id)
  }

  /** The clients that would get a node in the next run, which may include this peer. */
  get waitingPeers(): readonly PeerId[] {
    const others = this.otherParticipants.filter(peer => this.#statuses.get(peer)!.wantsNode)
    const candidates = this.#options.isClient ? others : [this.self, ...others]
    return candidates.filter(peer => nodesOn(this.#run, peer).length === 0)
  }

  /** Whether enough nodes are reachable. Injected faults do not count, since they can be undone without a restart. */
  get hasQuorum(): boolean {
    const { nodes } = this
    const needed = this.#options.quorum?.(nodes.length, this.config) ?? Math.floor(nodes.length / 2) + 1
    return nodes.filter(({ isReachable }) => isReachable).length >= needed
  }

  /** Whether the peer has announced that it closed the cluster, as opposed to going silent. @internal */
  hasLeft(peer: PeerId): boolean {
    return this.#statuses.get(peer)?.runId === null
  }

  /** The network faults that any peer has injected since the last `heal`. @internal */
  get networkFaults(): readonly Fault[] {
    return this.#run.conditions.network
  }

  /** The state of a node that this peer runs, unless it is down. Use `record()` to see the others. */
  node(id: PeerId): Node | undefined {
    return this.#run.environment.hosts.get(id)?.node
  }

  /** Whether a node that this peer runs tampers with its messages. @internal */
  isByzantine(id: PeerId): boolean {
    return this.#run.environment.hosts.get(id)?.isHonest === false
  }

  /** Lets a person make decisions for a node that this peer runs, until this run ends. @internal */
  play(id: PeerId, player: Player): void {
    this.#run.environment.play(id, player)
  }

  /** @internal */
  heldInputOf(id: PeerId): HeldInput<V> | null {
    return this.#run.environment.hosts.get(id)?.heldInput ?? null
  }

  /** @internal */
  choose(id: PeerId, choice: Choice): void {
    this.#run.environment.choose(id, choice)
  }

  /** Restarts nodes that this peer runs. It needs no permission, since reloading the page has the same effect. @internal */
  restartOwnNodes(ids: readonly PeerId[]): void {
    for (const node of ids) {
      if (this.node(node) !== undefined) this.#run.injectFault({ type: 'crash', node, disk: 'synced' })
      this.#run.injectFault({ type: 'restart', node })
    }
  }

  /** Reports the events on this peer, until the returned function is called. Use `record()` to see the whole run. */
  watch(listener: (event: TraceEvent<V>) => void): () => void {
    return this.#listeners.add(listener)
  }

  on<Name extends keyof RoomClusterEvents>(name: Name, listener: (event: RoomClusterEvents[Name]) => void): () => void {
    return this.#emitter.on(name, listener)
  }

  /** Sends a request to any node. Never rejects: after 30 s, or if the node goes silent or the signal aborts, the outcome is unknown. */
  request(node: PeerId, request: Request<V>, options: { readonly signal?: AbortSignal } = {}): Promise<Outcome> {
    return requestOutcome(this.#run, node, request, options.signal)
  }

  /** Runs simulated clients on this peer, until the run ends or the returned function is called. @internal */
  startLoad(workload: Workload<V>): () => void {
    return startClients(this.#run, workload)
  }

  /** Adding a node changes the manifest, so it needs the run's author to be present. */
  mayInject(fault: Fault): boolean {
    const { manifest } = this
    const isKnown = !('node' in fault) || hostOf(this.#run, fault.node) !== undefined
    const isPossible = isKnown || (fault.type === 'join' && this.#isReachable(manifest.author))
    return isPossible && (this.#options.permissions?.mayInject?.(this.self, fault) ?? true)
  }

  /** Injects a fault into the network or any node. Emits a warning if that is not possible. */
  injectFault(fault: Fault): void {
    const run = this.#run
    try {
      faultSchema.check(fault, 'fault')
      if (run.isClosed || !this.mayInject(fault)) throw new ClusterError('this peer may not inject it')
      if (fault.type === 'join' && hostOf(run, fault.node) === undefined) return this.#askForNode(fault.node)
      if (!('node' in fault) || isShared(fault)) return this.#follower.injectSharedFault(run, fault)
      const peer = hostOf(run, fault.node)!
      if (peer === this.self) return run.injectFault(fault)
      if (!this.#isReachable(peer)) throw new ClusterError(`${fault.node} is unreachable`)
      this.#channel
        .send(peer, { type: 'fault', runId: run.manifest.id, fault })
        .catch(error => this.#warn('fault', toError(error).message))
    } catch (error) {
      this.#warn('fault', (error as Error).message)
    }
  }

  /** Subscribes to the logs of all nodes and merges them into one trace. The recording stops when this run ends. */
  record(options: RecordingOptions = {}): Recording<V, Node> {
    return new Recording(this.#run, peer => this.#isReachable(peer), options)
  }

  /** Replaces the run on every peer with a new one, which has empty disks. Unless its size was fixed, it fits the peers that are present. */
  async restart(settings: RunSettings = {}): Promise<void> {
    if (this.#options.runId !== undefined)
      throw new ClusterError('A cluster with a runId cannot restart. Close it, and create one with a new runId.')
    const { config, acceptsJoins, isSizeFixed } = this.manifest
    const { participants: _, ...initial } = this.#options
    const size = isSizeFixed ? { nodes: this.initialMembers } : {}
    await this.#startRun({ ...initial, config, acceptsJoins, ...size, ...settings }, this.manifest)
  }

  /** Starts the first run, unless this peer finds one before it is ready to. @internal */
  async createRun(): Promise<void> {
    await this.#follower.refresh()
    if (this.#follower.run === null) await this.#startRun(this.#options, null)
  }

  /** Stops this peer's nodes, which the other peers see as a crash. Joining again restarts them from their disks. */
  async close(): Promise<void> {
    if (this.#cleanups.length > 0 && this.#reported !== null)
      this.#statuses.publish({ runId: null, wantsNode: false, nodesKeptDown: [] })
    this.#stop()
  }

  get #run(): Run<V, Node> {
    return this.#follower.run!
  }

  async #startRun(settings: RunSettings, previous: RunManifest | null): Promise<void> {
    const { directory } = this.#follower
    const manifest = await directory.propose(settings, previous)
    await this.#follower.refresh()
    if (this.#cleanups.length === 0) throw new ClusterError('The cluster is closed.')
    // Another peer was faster.
    if (this.#follower.run?.manifest.id !== previous?.id) return
    directory.records.publish(manifest)
    await this.#follower.refresh()
    if (this.#follower.run?.isClosed !== false) throw new ClusterError('The run could not be saved or was closed.')
  }

  async #answer(request: ClusterRequest, { from, signal }: RequestContext): Promise<ClusterResponse> {
    const { directory, run } = this.#follower
    if (request.type === 'time') {
      const clock = request.runId === run?.manifest.id ? run.options.clock : directory.preparedClocks.get(request.runId)
      if (clock === undefined) throw new RequestError('refused', 'this peer is not in that run')
      return { type: 'time', nowUs: clock.nowUs }
    }
    if (request.type === 'prepare') {
      const diskId = await directory.prepare(from, request)
      return { type: 'prepared', wantsNode: !this.#options.isClient, diskId }
    }
    if (request.type === 'nodeMessage') {
      this.#follower.receive(from, request)
      return { type: 'ok' }
    }
    if (request.runId !== run?.manifest.id) throw new RequestError('refused', 'this peer is not in that run')
    if (request.type === 'readLog') return { type: 'logBatch', ...run.log.readFor(from, request.cursor) }
    if (request.type === 'join') {
      await this.#follower.admit({ peer: from, diskId: request.diskId }, request.bot)
      return { type: 'ok' }
    }
    if (nodesOn(run, from).length === 0 && this.#options.permissions?.mayRequest?.(from) === false)
      throw new RequestError('refused', 'this peer may not send requests')
    return await answerRequest(run, request.node, request.bytes, signal)
  }

  #askForOwnNode(): void {
    const { run } = this.#follower
    if (run === null || run.isClosed || this.#options.isClient) return
    if (run.manifest.acceptsJoins && nodesOn(run, this.self).length === 0) this.#askForNode(null)
  }

  #askForNode(bot: PeerId | null): void {
    const { id, author } = this.manifest
    const { diskId } = this.#run.options
    if (author === this.self) void this.#follower.admit({ peer: author, diskId }, bot)
    else if (this.#reachablePeers.has(author))
      this.#channel.request(author, { type: 'join', runId: id, diskId, bot }).catch(() => {})
  }

  #isReachable(peer: PeerId): boolean {
    if (peer === this.self) return true
    const { id } = this.manifest
    const { runId = id } = this.#statuses.get(peer) ?? {}
    return this.#reachablePeers.has(peer) && (runId === id || (runId !== null && this.nowMs < statusGraceMs))
  }

  #reportChanges(): void {
    if (this.#follower.run?.isClosed !== false) return
    const { manifest, nodesKeptDown } = this.#run
    const status = { runId: manifest.id, wantsNode: !this.#options.isClient, nodesKeptDown: [...nodesKeptDown] }
    // Publishing calls this method again.
    if (!deepEqual(status, this.#publishedStatus)) return this.#statuses.publish((this.#publishedStatus = status))
    const previous = this.#reported
    const state = JSON.stringify([this.nodes, this.otherParticipants, this.waitingPeers, this.networkFaults])
    this.#reported = { runId: manifest.id, state }
    if (previous?.runId !== manifest.id) {
      this.#askForOwnNode()
      this.#emitter.emit('run', manifest)
      this.#opening?.resolve()
      this.#opening = null
    }
    if (previous?.state !== state) this.#emitter.emit('change', undefined)
    this.#reportProblems(manifest)
  }

  #reportProblems(current: RunManifest): void {
    const reportOnce = (key: string, emit: () => boolean) =>
      !this.#reportedProblems.has(key) && emit() && this.#reportedProblems.add(key)
    for (const { id, hasLostDisk } of this.nodes)
      if (hasLostDisk) reportOnce(`${current.id} ${id}`, () => this.#warn(id, lostDiskReason))
    for (const other of this.#options.isThrowaway ? [] : this.#follower.directory.manifests) {
      const isRelated = other.id === current.id || isRestartOf(current, other) || isRestartOf(other, current)
      if (!isRelated) reportOnce(other.id, () => this.#emitter.emit('conflict', other))
    }
  }

  #warn(subject: string, reason: string): boolean {
    return this.#emitter.emit('warning', { subject, message: truncateText(reason, reasonBytesMax) })
  }

  #stop(): void {
    for (const cleanup of this.#cleanups.splice(0)) cleanup()
    this.#follower.close()
    this.#opening?.reject(new ClusterError('The cluster was closed before this peer had joined a run.'))
    this.#emitter.clear()
    this.#listeners.clear()
  }
}
