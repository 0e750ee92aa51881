// The clock, timers, storage and network of the nodes on one real peer: the counterpart of the simulator's environment.
// Every service runs its protocol here. Those with one node per peer use `runNode`.

import type { MemberList } from '../../engine/core/cluster-members.ts'
import { encodedLength, schemasOf } from '../../engine/core/codec.ts'
import type { PeerId, RequestId } from '../../engine/core/ids.ts'
import type {
  Choice,
  Durable,
  ExternalDecision,
  Job,
  JobDefinition,
  Message,
  Protocol,
  ProtocolSchema,
  Request,
} from '../../engine/core/protocol.ts'
import type { Outcome } from '../../engine/core/request-outcome.ts'
import { deriveSeed, SeededRandom } from '../../engine/core/seeded-random.ts'
import { step } from '../../engine/core/step.ts'
import { toError } from '../../engine/core/to-error.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import { FaultyNetwork } from '../../engine/faults/faulty-network.ts'
import { instantNetwork, linkKey, type NetworkConditions } from '../../engine/faults/network-conditions.ts'
import { applyFault } from '../../engine/host/apply-fault.ts'
import type { HostEnvironment } from '../../engine/host/environment.ts'
import { FaultInjector } from '../../engine/host/fault-injector.ts'
import { Host, type Player } from '../../engine/host/host.ts'
import { type OnOutcome, PendingRequests } from '../../engine/host/pending-requests.ts'
import type { ActiveTimer } from '../../engine/host/timers.ts'
import type { MessageLostTraceEvent, TraceEvent, UntimedTraceEvent } from '../../engine/trace/event.ts'
import { TimeoutGroup, type Timeouts } from '../../network/base/async/timeout-group.ts'
import { startTimeout } from '../../network/base/async/unthrottled-timers.ts'
import { randomInteger } from '../../network/base/identity/random-id.ts'
import { DelayedMessages } from './delayed-messages.ts'
import { InboxLimit } from './inbox-limit.ts'
import { abandonJobs, runInWorkers } from './job-workers.ts'

export type CancelTimeout = () => void
export type LiveHost<V extends ProtocolSchema, Node> = Host<V, Node, CancelTimeout>

/** `gone` if the receiver's peer is unreachable, and `loss` if the link to it is congested. */
export type ForwardingResult = 'sent' | 'gone' | 'loss'

/** Takes the place of real time and real timers. */
export interface NodeClock extends Timeouts {
  readonly nowUs: number
}

export interface NodeHostOptions<V extends ProtocolSchema, Node> {
  readonly protocol: Protocol<V, Node>
  readonly members: () => MemberList
  /** Sends a message to the peer that runs the node. */
  send(from: PeerId, to: PeerId, message: Message<V>, cause: number): ForwardingResult
  /** Returns null when the disk is saved synchronously. */
  save(node: PeerId, durable: Durable<V> | undefined): Promise<void> | null
  onEvent(event: TraceEvent<V>): void
  /** A handler threw or a save failed, which crashes the node. */
  onFailure(node: PeerId, error: Error): void
  /** A request's callback threw. */
  onCallbackFailure?(error: Error): void
  /** A message that fails this check is dropped without a trace event. */
  isSendable?(from: PeerId, message: Message<V>): boolean
  /** Extends the timeout of each call. A protocol's options are fixed, so they cannot allow for the real network. */
  readonly roundTripMs?: () => number
  /** Defaults to the wall clock, made monotonic. */
  readonly nowUs?: () => number
  /** With both of these, the nodes are a deterministic function of their inputs. */
  readonly clock?: NodeClock
  readonly seed?: number
  /** Simulated on top of the real network. By default, nothing is added. */
  readonly conditions?: Partial<NetworkConditions>
}

/** Node 20 lacks the global function. */
export const reportError = (error: Error): void => (globalThis.reportError ?? console.error)(error)

export class NodeHost<V extends ProtocolSchema, Node> implements HostEnvironment<V, Node, CancelTimeout> {
  readonly protocol: Protocol<V, Node>
  /** By default, it differs on every page load, or a node would repeat its earlier random draws. */
  readonly seed: number
  readonly startCounts = new Map<PeerId, number>()
  readonly hosts = new Map<PeerId, LiveHost<V, Node>>()
  readonly requestIds: PendingRequests
  readonly network: FaultyNetwork<V>
  readonly step = step
  readonly #options: NodeHostOptions<V, Node>
  readonly #clockOriginMs = Date.now() - performance.now()
  readonly #faultInjector = new FaultInjector()
  readonly #inboxLimits = new WeakMap<LiveHost<V, Node>, InboxLimit>()
  readonly #timeouts: Timeouts
  readonly #delayedMessages: DelayedMessages
  readonly #players = new Map<PeerId, Player>()
  /**
   * Log indexes and request IDs count up from a random point, which makes them unique across peers and reloads. Logs can
   * then be merged, and a late reply that names a request from before a reload cannot match a new one.
   */
  #nextLogIndex = randomInteger(20) * 2 ** 32 + randomInteger(32) + 1

  constructor(options: NodeHostOptions<V, Node>) {
    this.protocol = options.protocol
    this.requestIds = new PendingRequests(options.onCallbackFailure ?? reportError, this.#nextLogIndex)
    this.#options = options
    this.seed = options.seed ?? randomInteger(32)
    this.#timeouts = options.clock ?? new TimeoutGroup()
    this.#delayedMessages = new DelayedMessages(this.#timeouts)
    this.network = new FaultyNetwork(options.protocol.schema, options.conditions ?? instantNetwork)
  }

  get nowUs(): number {
    const { clock, nowUs } = this.#options
    return clock?.nowUs ?? nowUs?.() ?? Math.round((this.#clockOriginMs + performance.now()) * 1000)
  }

  get latestLogIndex(): number {
    return this.#nextLogIndex - 1
  }

  /** Returns the log index of the event. */
  recordTraceEvent(event: UntimedTraceEvent<TraceEvent<V>>, atUs = this.nowUs): number {
    const index = this.#nextLogIndex++
    const timedEvent = { index, atMs: atUs / 1000, ...this.#withPeers(event) } as TraceEvent<V>
    this.#faultInjector.report(() => this.#options.onEvent(timedEvent))
    return index
  }

  /** Replaying a node on another peer requires the peers that it saw when it started. */
  #withPeers(event: UntimedTraceEvent<TraceEvent<V>>): UntimedTraceEvent<TraceEvent<V>> {
    if (event.type !== 'step' || event.input.type !== 'start') return event
    return { ...event, input: { ...event.input, peers: [...this.members.peersOf(event.node)] } }
  }

  get members(): MemberList {
    return this.#options.members()
  }

  /** Starts the node synchronously. `faults` apply from its first step. */
  startNode(node: PeerId, durable: Durable<V> | undefined, cause: number | null, faults: readonly Fault[] = []): void {
    const networkRandom = new SeededRandom(deriveSeed(this.seed, 'network', node))
    const host: LiveHost<V, Node> = new Host({ peer: node, networkRandom, durable }, this)
    this.hosts.set(node, host)
    this.#inboxLimits.set(host, new InboxLimit())
    const { external } = this.protocol
    const player = external === undefined ? this.#players.get(node) : this.#externalPlayer(host, external)
    if (player !== undefined) host.play(player)
    for (const fault of faults) this.injectFault(fault, index => this.applyFault(fault, index))
    this.#crashNodeOnError(host, () => host.start(cause))
  }

  #externalPlayer(host: LiveHost<V, Node>, external: ExternalDecision<Node>): Player {
    /** An input is held again after a pause, but code with state of its own must not handle it twice. */
    let asked: { readonly subject: object; readonly result: Promise<unknown> } | null = null
    const onHold = (args: readonly unknown[]) => {
      const held = host.heldInput!
      const subject = held.input.type === 'timer' ? held.input.timer : held.input
      if (asked?.subject !== subject) asked = { subject, result: external.decide(...args) }
      const choose = (result: unknown) => {
        asked = null
        host.choose({ [external.decision]: result })
        if (host.isUp && external.afterStep(host.peer, host.node!) === 'crash') this.#crash(host)
      }
      const ifStillHeld = (call: () => void) => host.heldInput === held && this.#crashNodeOnError(host, call)
      asked.result.then(
        result => ifStillHeld(() => choose(result)),
        error => ifStillHeld(() => throwError(error)),
      )
    }
    return { decisions: [external.decision], decidesRequests: true, onHold }
  }

  /** Hands a node to a person, even if it has not started yet. */
  play(node: PeerId, player: Player): void {
    this.#players.set(node, player)
    const host = this.hosts.get(node)
    if (host !== undefined) this.#crashNodeOnError(host, () => host.play(player))
  }

  choose(node: PeerId, choice: Choice): void {
    const host = this.hosts.get(node)
    if (host !== undefined) this.#crashNodeOnError(host, () => host.choose(choice))
  }

  /** Stops hosting a node. The outcomes of its pending requests are unknown. */
  removeNode(node: PeerId): void {
    const host = this.hosts.get(node)
    if (host === undefined) return
    this.hosts.delete(node) // first, because a client that learns its outcome may let the node join again
    host.crash('synced')
    abandonJobs(host)
  }

  /** Removes all nodes, and drops their delayed messages. */
  close(): void {
    for (const node of [...this.hosts.keys()]) this.removeNode(node)
    this.#timeouts.cancelAll()
  }

  /** Records a fault, and applies it before any that listeners inject in response. */
  injectFault(fault: Fault, apply: (index: number) => void): void {
    this.#faultInjector.inject(() => this.recordTraceEvent({ type: 'fault', fault, cause: null }), apply)
  }

  /** Applies the local effects of a fault; `cause` is its log index. */
  applyFault(fault: Fault, cause: number): void {
    if (fault.type === 'heal') {
      // Otherwise a long delay would come back with the next fault that enforces order or limits bandwidth.
      this.network.clearLinkQueues()
      this.#delayedMessages.clearLinkQueues()
    }
    if (!('node' in fault)) return this.network.applyFault(fault)
    const host = this.hosts.get(fault.node)
    if (host === undefined) return
    this.#crashNodeOnError(host, () => applyFault(fault, host, cause, this.nowUs))
    if (fault.type !== 'crash') return
    abandonJobs(host)
    const saved = this.#options.save(host.peer, host.disk.durable)
    saved?.catch(error => this.#options.onFailure(host.peer, toError(error)))
  }

  setAlarm(host: LiveHost<V, Node>, timer: ActiveTimer<V, CancelTimeout>): CancelTimeout {
    const extraMs = timer.timer.type === 'callTimeout' ? (this.#options.roundTripMs?.() ?? 0) : 0
    return this.#callLater(timer.deadlineUs - this.nowUs + 1000 * extraMs, host, () => host.fireTimer(timer))
  }

  cancel(cancelTimeout: CancelTimeout): void {
    cancelTimeout()
  }

  scheduleWakeUp(host: LiveHost<V, Node>, untilUs: number): void {
    const { incarnation } = host
    this.#callLater(untilUs - this.nowUs, host, () => host.wakeUp(incarnation))
  }

  save(host: LiveHost<V, Node>): boolean {
    const { incarnation } = host
    const saved = this.#options.save(host.peer, host.disk.inFlight)
    if (saved === null) return true
    saved.then(
      () => this.#crashNodeOnError(host, () => host.onSynced(incarnation)),
      error => this.#crashNodeOnError(host, () => throwError(error)), // a node that cannot save must not continue
    )
    return false
  }

  startJob(host: LiveHost<V, Node>, job: Job<V>, cause: number): CancelTimeout {
    const { incarnation } = host
    const finish = (result: unknown) => host.onJobDone(incarnation, job, result as never, cause)
    const definition = this.protocol.jobs![job.type] as JobDefinition<Job<V>, unknown>
    const inWorkers = runInWorkers(host, job, definition)
    if (inWorkers === null) {
      const { run, durationMs } = definition
      return this.#callLater(1000 * durationMs(job, host.networkRandom), host, () => finish(run(job)))
    }
    inWorkers.then(
      result => this.#crashNodeOnError(host, () => finish(result)),
      error => this.#options.onFailure(host.peer, toError(error)),
    )
    return () => {} // The node's next search cancels this one.
  }

  send(from: LiveHost<V, Node>, to: PeerId, message: Message<V>, cause: number): void {
    if (this.#options.isSendable?.(from.peer, message) === false) return
    const plan = this.network.planDelivery(from, to, message, this.nowUs)
    const recordLoss = (reason: 'cut' | 'loss') =>
      this.#recordLostMessage({ from: from.peer, to, message, reason, cause })
    if (plan.type === 'lost') return recordLoss(plan.reason)
    const orderedLink = this.network.conditions.isFifo ? linkKey(from.peer, to) : null
    const deliverNow = () => this.#deliverOrForward(from.peer, to, message, cause)
    const deliver = () => this.#crashNodeOnError(from, deliverNow)
    for (const delayUs of plan.copyDelaysUs)
      if (orderedLink === null && delayUs === 0 && !this.hosts.has(to)) deliverNow()
      else if (!this.#delayedMessages.add({ message, delayUs, orderedLink, deliver })) recordLoss('loss')
  }

  /** Delivers a message to a node on this peer. */
  deliverMessage(from: PeerId, to: PeerId, message: Message<V>, cause: number): void {
    const host = this.hosts.get(to)
    const reason =
      host === undefined ? 'gone' : !host.isUp ? 'down' : this.#hasRoomFor(host, 'message', message) ? null : 'dropped'
    if (reason !== null) return this.#recordLostMessage({ from, to, message, reason, cause })
    this.#crashNodeOnError(host!, () => host!.receive({ type: 'message', from, message }, cause))
  }

  #hasRoomFor(host: LiveHost<V, Node>, kind: 'message' | 'request', input: Message<V> | Request<V>): boolean {
    if (host.inboxLength === 0) return true // the common case, which needs no measuring
    const bytes = encodedLength<unknown>(schemasOf(this.protocol.schema)[kind], input)
    return this.#inboxLimits.get(host)!.take(input, bytes, host.inboxLength)
  }

  request(node: PeerId, request: Request<V>, settled: OnOutcome, cause: number | null): RequestId {
    const requestId = this.requestIds.open(settled)
    const deliver = () => {
      const host = this.hosts.get(node)
      if (!host?.isUp) this.settle(requestId, { type: 'refused', reason: 'the node is down' })
      else if (!this.#hasRoomFor(host, 'request', request))
        this.settle(requestId, { type: 'refused', reason: 'the node is busy' })
      else this.#crashNodeOnError(host, () => host.receive({ type: 'request', requestId, request }, cause))
    }
    // Closing the host cancels `#timeouts`, and the client must still get an outcome.
    if (this.#options.clock === undefined) startTimeout(0, deliver)
    else this.#options.clock.start(0, deliver)
    return requestId
  }

  settle(requestId: RequestId, outcome: Outcome, cause?: number): void {
    this.requestIds.settle(requestId, outcome, cause)
  }

  /** Tells the running nodes that members joined or left. */
  sendPeersToNodes(cause: number | null): void {
    for (const host of this.hosts.values()) {
      const peers = [...this.members.peersOf(host.peer)]
      if (host.isUp) this.#crashNodeOnError(host, () => host.receive({ type: 'peers', peers }, cause))
    }
  }

  #deliverOrForward(from: PeerId, to: PeerId, message: Message<V>, cause: number): void {
    if (this.hosts.has(to)) return this.deliverMessage(from, to, message, cause)
    const result = this.#options.send(from, to, message, cause)
    if (result !== 'sent') this.#recordLostMessage({ from, to, message, reason: result, cause })
  }

  #callLater(delayUs: number, host: LiveHost<V, Node>, call: () => void): CancelTimeout {
    return this.#timeouts.start(Math.max(0, delayUs / 1000), () => this.#crashNodeOnError(host, call))
  }

  #recordLostMessage(lost: Pick<MessageLostTraceEvent<V>, 'from' | 'to' | 'message' | 'reason' | 'cause'>): void {
    this.recordTraceEvent({ type: 'lost', ...lost })
  }

  /** A handler that violates its contract crashes only its own node. */
  #crashNodeOnError(host: LiveHost<V, Node>, call: () => void): void {
    try {
      call()
    } catch (error) {
      this.#options.onFailure(host.peer, error as Error)
      if (host.isUp) this.#crash(host)
    }
  }

  #crash(host: LiveHost<V, Node>): void {
    const fault = { type: 'crash', node: host.peer, disk: 'synced' } as const
    this.applyFault(fault, this.recordTraceEvent({ type: 'fault', fault, cause: null }))
  }
}

const throwError = (error: unknown): never => {
  throw error
}
