// Live cluster: runs the nodes of a protocol on the pages of a room's members, and replicates the event log so that
// every page sees the whole run.

import type { PeerId, RequestId } from '../../engine/core/ids.ts'
import type { ProtocolSchema, Request } from '../../engine/core/protocol.ts'
import { type Outcome, unknownOutcome } from '../../engine/core/request-outcome.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import { largestConnectedGroup } from '../../engine/faults/network-conditions.ts'
import { startLoad } from '../../engine/host/load-generator.ts'
import type { Cluster } from '../../engine/trace/cluster-interface.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import { TraceEventListeners } from '../../engine/trace/event-listeners.ts'
import type { Workload } from '../../engine/trace/workload.ts'
import { EventEmitter } from '../../network/async/event-emitter.ts'
import { startInterval, startTimeout } from '../../network/async/unthrottled-timers.ts'
import { randomId } from '../../network/identity/random-id.ts'
import { reasonBytesMax, truncateText } from '../../network/messaging/messages.ts'
import { viaOtherPeers } from '../../network/network-adapters/network-adapter.ts'
import { ClusterBootstrap } from './epochs/bootstrap.ts'
import type { LocalReplica } from './local-replica.ts'
import {
  type ClusterEpoch,
  type ClusterMessage,
  type ClusterRequest,
  type ClusterResponse,
  clusterMessage,
  clusterRequest,
  clusterResponse,
} from './messages.ts'
import type { RoomClusterOptions } from './options.ts'
import { type ClusterPermissions, mayInject, maySend } from './permissions.ts'
import { MessageRouter } from './routing/message-routing.ts'
import { StatusReceiver } from './routing/status-receiver.ts'
import { statusIntervalMs } from './routing/status-sender.ts'

/** Interval at which new log entries are sent to the other participants. */
const logIntervalMs = 40

export interface RoomClusterEvents {
  /** A cluster was started or joined, or replaced by another: the event log starts again. */
  epoch: ClusterEpoch
  /** Nodes moved to other pages, or participants joined or left. */
  placement: undefined
  /** The reason is truncated, and can quote what another participant has sent. */
  warning: { readonly subject: string; readonly reason: string }
}

export class RoomCluster<V extends ProtocolSchema = any, Node = any> implements Cluster<V, Node> {
  readonly self: PeerId
  readonly #permissions: ClusterPermissions | undefined
  readonly #emitter = new EventEmitter<RoomClusterEvents>()
  readonly #listeners = new TraceEventListeners<V>(error => this.#reportProblem('listener', error.message))
  readonly #statuses = new StatusReceiver((from, status) => this.#router.handleMessage(from, status))
  readonly #router: MessageRouter<V, Node>
  readonly #bootstrap: ClusterBootstrap<V, Node>
  readonly #stopFunctions: (() => void)[]
  #replica: LocalReplica<V, Node> | null = null
  #closed: Promise<void> | null = null

  constructor(options: RoomClusterOptions<V, Node>) {
    const { room, name } = options
    const channel = room.channel<ClusterRequest, ClusterResponse, ClusterMessage>(`cluster ${name}`, {
      request: clusterRequest,
      response: clusterResponse,
      message: clusterMessage,
    })
    this.self = room.self
    this.#permissions = options.permissions
    this.#router = new MessageRouter<V, Node>({
      self: room.self,
      channel,
      isObserver: options.isObserver ?? false,
      hasNodePerParticipant: options.hasNodePerParticipant ?? false,
      replica: () => this.#replica,
      store: options.store,
      name,
      roomPeers: () => [...room.peers.keys()],
      isConnected: peer => room.peers.get(peer)?.route !== viaOtherPeers,
      placementChanged: () => void this.#emitter.emit('placement', undefined),
      reportProblem: (subject, reason) => this.#reportProblem(subject, reason),
      statusReceived: (from, status) => this.#bootstrap.handleStatus(from, status),
    })
    this.#bootstrap = new ClusterBootstrap<V, Node>({
      clusterOptions: options,
      channel,
      replica: () => this.#replica,
      router: this.#router,
      replicaChanged: replica => this.#replicaChanged(replica),
      eventMerged: event => this.#listeners.report(event),
      reportProblem: (subject, reason) => this.#reportProblem(subject, reason),
    })
    this.#stopFunctions = [
      channel.onMessage((from, message) => {
        if (message.type === 'closed') return this.#removeParticipant(from, { hasClosed: true })
        if (message.type === 'status') return this.#statuses.receive(from, message)
        if (maySend(options.permissions, from, message)) this.#router.handleMessage(from, message)
      }),
      channel.onRequest((request, { from }) => this.#router.handleRequest(from, request)),
      room.on('peer-join', ({ id }) => this.#router.status.send(id, true)),
      () => this.#statuses.stop(),
      () => this.#router.stop(),
      () => this.#bootstrap.stop(),
      room.on('peer-leave', ({ id }) => this.#removeParticipant(id, { hasClosed: false })),
      startInterval(logIntervalMs, () => this.#router.tick()),
      startInterval(statusIntervalMs, () => this.#router.status.repeat()),
      room.onLeave(() => this.#stop()),
    ]
  }

  /** Resolves when this page participates; rejects if the room is left before. */
  open(): Promise<void> {
    return this.#bootstrap.open()
  }

  get epoch(): ClusterEpoch {
    return this.#openReplica.options.epoch
  }

  /** The configuration text of the page that started the cluster. */
  get config(): string {
    return this.#openReplica.options.config
  }

  /** Members at the start; later changes are in the event log. */
  get initialMembers(): readonly PeerId[] {
    return this.#openReplica.options.members.all
  }

  get members(): readonly PeerId[] {
    return this.#openReplica.members.all
  }

  get livenessCore(): readonly PeerId[] {
    const running = this.members.filter(peer => this.#openReplica.isRunning(peer))
    return largestConnectedGroup(running, this.#openReplica.environment.network.conditions)
  }

  get nowMs(): number {
    return this.#openReplica.options.clock.nowUs / 1000
  }

  /** All events so far, as far as they are known here. */
  get events(): readonly TraceEvent<V>[] {
    return this.#openReplica.mergedLog.events
  }

  /** The log has reached its size limit: later events are not recorded. */
  get isLogFull(): boolean {
    return this.#openReplica.mergedLog.isFull
  }

  /** The page that hosts each node; a node whose page is gone is missing. */
  get participantsByNode(): ReadonlyMap<PeerId, PeerId> {
    return this.#router.participantsByNode()
  }

  /** Other participants than this page. */
  get otherParticipants(): readonly PeerId[] {
    return this.#router.otherParticipants
  }

  node(peer: PeerId): Node | undefined {
    return this.#openReplica.node(peer)
  }

  isHonest(peer: PeerId): boolean {
    return this.#openReplica.isHonest(peer)
  }

  /** Sends a request to a node, wherever it is hosted. */
  request(node: PeerId, request: Request<V>, settled: (outcome: Outcome) => void = () => {}): RequestId {
    return this.#router.request(this.#openReplica, node, request, settled)
  }

  /** Stops waiting for the request: its outcome is unknown. The node may still process it. */
  timeOut(requestId: RequestId): void {
    this.#openReplica.environment.requestIds.timeOut(requestId)
  }

  /** Injects the fault, wherever its node is hosted, if this participant may. */
  injectFault(fault: Fault): void {
    if (!this.mayInject(fault)) return this.#reportProblem('fault', 'this participant may not inject it')
    this.#router.injectFault(this.#openReplica, fault)
  }

  mayInject(fault: Fault): boolean {
    return mayInject(this.#permissions, this.self, fault)
  }

  /** Runs clients on this page until the returned function is called, it is closed, or another cluster replaces this one. */
  startLoad(workload: Workload<V>): () => void {
    const replica = this.#openReplica
    let isStopped = false
    const isOver = () => isStopped || this.#replica !== replica || this.#stopFunctions.length === 0
    startLoad(
      toleratingMalformedResponses(workload),
      {
        seed: replica.environment.seed,
        get members() {
          return replica.members.all
        },
        get nowMs() {
          return replica.options.clock.nowUs / 1000
        },
        request: (node, request, settled, cause) => this.#router.request(replica, node, request, settled, cause),
        timeOut: requestId => replica.environment.requestIds.timeOut(requestId),
        callAt: (atMs, call) => void startTimeout(Math.max(0, atMs - this.nowMs), () => isOver() || call()),
        recordTraceEvent: event => replica.environment.recordTraceEvent(event),
      },
      `${randomId().slice(-4)}-`, // a later load of this page has other clients
    )
    return () => void (isStopped = true)
  }

  watch(listener: (event: TraceEvent<V>) => void): () => void {
    return this.#listeners.add(listener)
  }

  on<Name extends keyof RoomClusterEvents>(name: Name, listener: (event: RoomClusterEvents[Name]) => void): () => void {
    return this.#emitter.on(name, listener)
  }

  /** Restarts the cluster on all pages with empty disks, and with another configuration if given. */
  startNewEpoch(
    about: { readonly config?: string; readonly nodes?: RoomClusterOptions<V, Node>['nodes'] } = {},
  ): Promise<void> {
    return this.#bootstrap.startNewEpoch(about)
  }

  /** Migrates the nodes to other participants, if any, and leaves the cluster. Nodes that are down or paused restart there. */
  close(): Promise<void> {
    this.#closed ??= this.#router.close().then(() => this.#stop())
    return this.#closed
  }

  get #openReplica(): LocalReplica<V, Node> {
    if (this.#replica === null) throw new Error('cluster: it is not open yet')
    return this.#replica
  }

  #replicaChanged(replica: LocalReplica<V, Node>): void {
    this.#replica?.close()
    this.#replica = replica
    this.#emitter.emit('epoch', replica.options.epoch)
  }

  #removeParticipant(peer: PeerId, how: { readonly hasClosed: boolean }): void {
    this.#statuses.forget(peer)
    this.#bootstrap.removeParticipant(peer, how)
    this.#router.removeParticipant(peer)
  }

  #reportProblem(subject: string, reason: string): void {
    this.#emitter.emit('warning', { subject, reason: truncateText(reason, reasonBytesMax) })
  }

  #stop(): void {
    for (const stop of this.#stopFunctions.splice(0)) stop()
    this.#replica?.close()
    this.#emitter.clear()
    this.#listeners.clear()
  }
}

/** Plain data can have any form, and the host of a node can answer what it likes. */
const toleratingMalformedResponses = <V extends ProtocolSchema>(workload: Workload<V>): Workload<V> => ({
  ...workload,
  completeOrRetry(memory, operation, outcome) {
    try {
      return workload.completeOrRetry?.(memory, operation, outcome) ?? outcome
    } catch (error) {
      if (outcome.type !== 'answered') throw error
      return unknownOutcome('the answer has an unexpected form')
    }
  },
})
