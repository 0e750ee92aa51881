// Deterministically simulates a whole cluster in one thread. Hosts and protocols run the same code as on real peers,
// while time, randomness, the network and disks are simulated from a seed.

import type { PeerId, RequestId } from '../core/ids.ts'
import type { Protocol, ProtocolSchema, Request } from '../core/protocol.ts'
import { deriveSeed, SeededRandom } from '../core/seeded-random.ts'
import type { Fault } from '../faults/fault.ts'
import { largestConnectedGroup } from '../faults/network-conditions.ts'
import { applyFault } from '../host/apply-fault.ts'
import { type HeldInput, Host } from '../host/host.ts'
import { startLoad } from '../host/load-generator.ts'
import type { OnOutcome } from '../host/pending-requests.ts'
import type { Cluster } from '../trace/cluster-interface.ts'
import type { TraceEvent } from '../trace/event.ts'
import type { ManualAction } from '../trace/manual-actions.ts'
import type { ScriptLine } from '../trace/script-line.ts'
import { SimulatedEnvironment } from './host-environment.ts'
import { ManualControl, type ManualRequestResult } from './manual-control.ts'
import type { SimulatorOptions } from './options.ts'
import type { PendingEvent } from './pending-events.ts'
import type { ScheduledEvent } from './scheduled-event.ts'

/** A scripted fault that was suppressed or adjusted because it would have undone a user's fault. */
export interface OverruledFault {
  readonly fault: Fault
  /** The trace length after the adjusted fault, or after the next event if the fault was suppressed. */
  readonly position: number
}

export class Simulator<V extends ProtocolSchema, Node> implements Cluster<V, Node> {
  readonly endMs: number
  readonly #environment: SimulatedEnvironment<V, Node>
  readonly #manualControl: ManualControl<V>
  /** A copy, so that later joins do not mutate a list that a caller holds. */
  #membersSnapshot: readonly PeerId[] | null = null
  #eventCount = 0
  readonly #overruledFaults: OverruledFault[] = []

  constructor(options: SimulatorOptions<V, Node>) {
    this.endMs = options.endMs ?? Infinity
    this.#environment = new SimulatedEnvironment(options)
    // A node must stop when a save fails, or its messages could contradict its durable state after a restart.
    this.#environment.onSaveFailed = node => this.injectFault({ type: 'crash', node, disk: 'synced' })
    this.#manualControl = new ManualControl(options.manualActions ?? [], this.#environment, this)
    for (const peer of this.#environment.members.all) this.#addHost(peer, null)
    for (const line of options.script ?? []) this.callFirstAt(line.atMs, () => this.#runScriptLine(line))
    this.#environment.nemesis = options.startNemesis?.(this) ?? null
    if (options.workload !== undefined) startLoad(options.workload, this)
  }

  get protocol(): Protocol<V, Node> {
    return this.#environment.protocol
  }

  get seed(): number {
    return this.#environment.seed
  }

  get members(): readonly PeerId[] {
    this.#membersSnapshot ??= [...this.#environment.members.all]
    return this.#membersSnapshot
  }

  /** The running members of the largest fully connected group. */
  get livenessCore(): readonly PeerId[] {
    const { hosts, network } = this.#environment
    const running = this.members.filter(peer => hosts.get(peer)!.isUp && !hosts.get(peer)!.isPaused)
    return largestConnectedGroup(running, network.conditions)
  }

  get nowMs(): number {
    return this.#environment.nowUs / 1000
  }

  /** The number of events handled so far. */
  get eventCount(): number {
    return this.#eventCount
  }

  /** The number of user actions performed so far. @internal */
  get manualActionCount(): number {
    return this.#manualControl.manualActionCount
  }

  /** The outcomes of the user's requests, keyed by action index. @internal */
  get manualRequestResults(): ReadonlyMap<number, ManualRequestResult> {
    return this.#manualControl.results
  }

  /** The input that a played node is holding. The simulator does not stop for it, but its caller can. @internal */
  get heldInput(): HeldInput<V> | null {
    return this.#manualControl.heldInput
  }

  /** @internal */
  get overruledFaults(): readonly OverruledFault[] {
    return this.#overruledFaults
  }

  /** The number of scheduled events. It should stay bounded in a long run. @internal */
  get pendingCount(): number {
    return this.#environment.queue.length
  }

  node(peer: PeerId): Node | undefined {
    return this.#environment.hosts.get(peer)?.node
  }

  isHonest(peer: PeerId): boolean {
    return this.#environment.hosts.get(peer)?.isHonest ?? false
  }

  isPaused(peer: PeerId): boolean {
    return this.#environment.hosts.get(peer)?.isPaused ?? false
  }

  /** Whether the node's current or next save will fail. @internal */
  isDiskFailing(peer: PeerId): boolean {
    const { diskFaults, hosts } = this.#environment
    return diskFaults.isFailing(peer) || (hosts.get(peer)?.disk.isSaveRejected ?? false)
  }

  /** @internal */
  wasMember(peer: PeerId): boolean {
    return this.#environment.hosts.has(peer) || this.#environment.startCounts.has(peer)
  }

  watch(listener: (event: TraceEvent<V>) => void): () => void {
    return this.#environment.listeners.add(listener)
  }

  /** `cause` is the trace index of the client's invocation. */
  request(peer: PeerId, request: Request<V>, settled: OnOutcome = () => {}, cause: number | null = null): RequestId {
    return this.#environment.request(peer, request, settled, cause)
  }

  /** Gives the client the outcome `unknown`. The node may still process the request. */
  timeOut(requestId: RequestId): void {
    this.#environment.requestIds.timeOut(requestId)
  }

  /** `cause` is the trace index of the fault that triggered this one. */
  injectFault(fault: Fault, cause: number | null = null): void {
    this.#environment.faultInjector.inject(
      () => this.#environment.recordTraceEvent({ type: 'fault', fault, cause }),
      index => this.#applyFault(fault, index),
    )
  }

  /** Injects a scripted fault without undoing the user's faults. @internal */
  injectScriptedFault(fault: Fault): void {
    const { network } = this.#environment
    const { faults, isOverruled } = this.#manualControl.faults.planScriptedFault(
      fault,
      network.conditions,
      network.initialConditions,
    )
    const index = this.#environment.traceLength
    for (const one of faults) if (this.#isPossible(one)) this.injectFault(one, one === fault ? null : index)
    const position = this.#environment.traceLength + (faults.length === 0 ? 1 : 0)
    if (isOverruled) this.#overruledFaults.push({ fault, position })
  }

  /** Messages in flight, timers, saves and jobs, soonest first. @internal */
  pending(): readonly PendingEvent<V>[] {
    return this.#manualControl.pending()
  }

  /** Performs a user action and discards any recorded actions not yet replayed. False if its event is not pending. @internal */
  perform(action: ManualAction<V>): boolean {
    return this.#manualControl.perform(action)
  }

  /** Runs the next event or replays the next recorded action. Returns false if there is neither. */
  advance(): boolean {
    if (this.#manualControl.performDueAction(Infinity)) return true
    const event = this.#environment.queue.pop()
    if (event === undefined) return false
    this.#handleEvent(event)
    return true
  }

  /** Runs every event up to the given time, and advances the clock to it. */
  runTo(atMs: number): void {
    this.runUntil(() => false, atMs)
  }

  /** Like `runTo`, but stops and returns true as soon as `isDone` holds. It is checked after every event. */
  runUntil(isDone: () => boolean, atMostMs: number): boolean {
    const endUs = Math.round(atMostMs * 1000)
    while (!isDone()) {
      if (this.#manualControl.performDueAction(endUs)) continue
      const event = this.#environment.queue.pop(endUs)
      if (event === undefined) {
        this.#environment.nowUs = Math.max(this.#environment.nowUs, endUs)
        this.#throwCallbackError()
        return false
      }
      this.#handleEvent(event)
    }
    return true
  }

  /** Schedules a callback. Pass the result to `cancel` to cancel it. @internal */
  callAt(atMs: number, call: () => void): ScheduledEvent<V> {
    return this.#environment.callAt(Math.round(atMs * 1000), call)
  }

  /** Schedules a callback ahead of other events at the same time, so that random and scripted faults behave alike. @internal */
  callFirstAt(atMs: number, call: () => void): void {
    this.#environment.callFirstAt(Math.round(atMs * 1000), call)
  }

  /** @internal */
  cancel(event: ScheduledEvent<V>): void {
    this.#environment.cancel(event)
  }

  /** @internal */
  recordTraceEvent(event: Parameters<SimulatedEnvironment<V, Node>['recordTraceEvent']>[0]): number {
    return this.#environment.recordTraceEvent(event)
  }

  #handleEvent(event: ScheduledEvent<V>): void {
    this.#environment.nowUs = event.atUs
    this.#eventCount++
    this.#environment.handle(event)
    this.#throwCallbackError()
  }

  /** Rethrows between events, because an exception in the middle of a step would stop the node. */
  #throwCallbackError(): void {
    const { callbackErrors } = this.#environment
    if (callbackErrors.length > 0) throw callbackErrors.splice(0)[0]
  }

  #applyFault(fault: Fault, index: number): void {
    if (!('node' in fault)) return this.#environment.network.applyFault(fault)
    this.#manualControl.faults.forgetUndone(fault)
    const host = this.#environment.hosts.get(fault.node)
    if (host === undefined) {
      if (fault.type === 'join') this.#join(fault.node, index)
      return
    }
    this.#environment.diskFaults.applyFault(fault)
    if (fault.type === 'leave') this.#leave(host, index)
    else applyFault(fault, host, index, this.#environment.nowUs)
  }

  #addHost(peer: PeerId, cause: number | null): void {
    const networkRandom = new SeededRandom(deriveSeed(this.seed, 'network', peer))
    const host = new Host<V, Node, ScheduledEvent<V>>({ peer, networkRandom }, this.#environment)
    this.#environment.hosts.set(peer, host)
    this.callFirstAt(this.nowMs, () => {
      // The node may already have been crashed, restarted or removed at this same instant.
      if (host.incarnation === 0 && !host.isUp) host.start(cause)
    })
  }

  #join(peer: PeerId, cause: number): void {
    const { members } = this.#environment
    this.#membersSnapshot = null
    const hasPeersInput = this.protocol.onPeers !== undefined
    if (hasPeersInput) this.#environment.members = members.with(peer)
    else members.add(peer) // Running nodes see this immediately, which avoids copying the list for each one.
    this.#addHost(peer, cause)
    if (hasPeersInput) this.#sendPeersToNodes(cause)
  }

  #leave(host: Host<V, Node, ScheduledEvent<V>>, cause: number): void {
    const { members, hosts } = this.#environment
    this.#environment.members = members.without(host.peer)
    this.#membersSnapshot = null
    hosts.delete(host.peer) // Delete first, because a client callback may make the node rejoin.
    host.crash('synced')
    if (this.protocol.onPeers !== undefined) return this.#sendPeersToNodes(cause)
    for (const host of hosts.values()) host.peers = this.#environment.members.peersOf(host.peer)
  }

  #sendPeersToNodes(cause: number): void {
    for (const peer of this.members) {
      const host = this.#environment.hosts.get(peer)
      if (host?.isUp) host.receive({ type: 'peers', peers: [...this.#environment.members.peersOf(peer)] }, cause)
    }
  }

  #runScriptLine(line: ScriptLine<V>): void {
    if ('request' in line) this.request(line.node, line.request)
    else this.injectScriptedFault(line.fault)
  }

  /** A random fault may already have crashed the node that the script wants to pause or resume. */
  #isPossible(fault: Fault): boolean {
    if (fault.type === 'pause') return this.node(fault.node) !== undefined
    return fault.type !== 'resume' || this.isPaused(fault.node)
  }
}
