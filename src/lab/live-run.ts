// A live run follows the recording of a cluster on real peers and checks its properties as events arrive. It keeps a
// sliding window of events, and cannot be paused, stepped or branched.

import { estimatedBytes } from '../engine/core/estimated-bytes.ts'
import type { PeerId } from '../engine/core/ids.ts'
import type { Choice, Protocol, ProtocolSchema, Request } from '../engine/core/protocol.ts'
import type { Outcome } from '../engine/core/request-outcome.ts'
import { deepEqual } from '../engine/core/state-value.ts'
import type { WireValue } from '../engine/core/wire-value.ts'
import type { Fault } from '../engine/faults/fault.ts'
import { healthyNetwork } from '../engine/faults/network-conditions.ts'
import type { HeldInput, Player } from '../engine/host/host.ts'
import type { TraceEvent } from '../engine/trace/event.ts'
import type { ManualAction } from '../engine/trace/manual-actions.ts'
import { type TraceHeader, traceFormatVersion } from '../engine/trace/trace.ts'
import type { Lab } from './define-lab.ts'
import { protocolOptionsOf } from './experiment.ts'
import { LivePropertyVerdicts } from './live-property-verdicts.ts'
import { runMomentsMax } from './player-moments.ts'
import { clusterViewAtEnd } from './recording/cluster-view.ts'
import { RunHistory } from './recording/run-history.ts'
import type { PerformedAction, RecordedFault, Run, RunOutcome } from './run-interface.ts'

/** The parts of a `RoomCluster` that a live run uses. */
interface LiveCluster<V extends ProtocolSchema, Node> {
  readonly protocol: Protocol<V, Node>
  readonly initialMembers: readonly PeerId[]
  readonly nowMs: number
  request(node: PeerId, request: Request<V>): Promise<Outcome>
  injectFault(fault: Fault): void
  mayInject(fault: Fault): boolean
  /** Only "Play the node" needs these. */
  play?(node: PeerId, player: Player): void
  heldInputOf?(node: PeerId): HeldInput<V> | null
  choose?(node: PeerId, choice: Choice): void
}

/** The parts of a `Recording` that a live run uses. */
interface LiveRecording<V extends ProtocolSchema> {
  readonly events: readonly TraceEvent<V>[]
  readonly firstGapIndex: number | null
  /** Defaults to true. */
  readonly isCaughtUp?: boolean
  isDeparture?(fault: Fault): boolean
  watch(listener: (event: TraceEvent<V>) => void): () => void
  on(name: 'slide', listener: () => void): () => void
}

/** The settings that are fixed when the cluster is created. */
export interface LiveRunParameters {
  readonly scenario: string
  readonly mutant: string | null
  readonly options: Readonly<Record<string, WireValue>>
}

export interface LiveRunOptions<V extends ProtocolSchema, Node> {
  readonly lab: Lab
  readonly parameters: LiveRunParameters
  readonly cluster: LiveCluster<V, Node>
  /** The recording must still contain its first event. */
  readonly recording: LiveRecording<V>
  /** Changes from `tabs` to `laptops` when another device joins. */
  readonly backend: () => 'tabs' | 'laptops'
  /** Called when one of the user's requests gets an outcome, which can happen without a trace event. */
  readonly onRequestResult?: () => void
  /** Called when the played node starts to wait for a choice, which has no trace event either. */
  readonly onHold?: () => void
  /** Called when the window slides. `history` is then a new object, with every position lower by `count`. */
  readonly onSlide?: (count: number) => void
  /** Called when a property throws, perhaps because of a forged event. That property is no longer checked. */
  readonly onPropertyError?: (error: Error) => void
}

/** The seed is always 0, because a run on real peers cannot be reproduced. */
export function liveTraceHeader({ lab, cluster, parameters, backend, nowMs }: LiveTraceHeaderInput): TraceHeader {
  return {
    trace: traceFormatVersion,
    protocol: lab.name,
    ...parameters,
    nodes: cluster.initialMembers,
    seed: 0,
    faultSchedule: null,
    faults: [],
    manualActions: [],
    saveMs: null,
    isWithoutClients: true,
    durationMs: Math.ceil(nowMs),
    backend,
  }
}

interface LiveTraceHeaderInput {
  readonly lab: Lab
  readonly cluster: Pick<LiveCluster<any, any>, 'initialMembers'>
  readonly parameters: LiveRunParameters
  readonly backend: 'tabs' | 'laptops'
  readonly nowMs: number
}

/** Participants control the size of their nodes' state, so snapshot memory must be bounded. */
const snapshotBytesPerEventMax = 2048
/** Every recording starts slightly behind its run, which is not worth announcing. */
const usualLagMs = 2000

export class LiveRun<V extends ProtocolSchema = any, Node = any> implements Run<V, Node> {
  history: RunHistory<V, Node>
  actions: PerformedAction<V>[] = []
  faultsOfOthers: RecordedFault[] = []
  readonly propertyVerdicts: LivePropertyVerdicts
  readonly overruledFaults = []
  readonly endMs = null
  playedNode: PeerId | undefined
  readonly #options: LiveRunOptions<V, Node>
  /** Copied, because the cluster moves on to its next run. */
  readonly #initialMembers: readonly PeerId[]
  readonly #stopFunctions: readonly (() => void)[]
  /** Faults that the user has injected but that have not appeared in the recording yet. */
  readonly #ownFaults: Fault[] = []
  #endedMs: number | null = null

  constructor(options: LiveRunOptions<V, Node>) {
    const { cluster, recording, lab } = options
    this.#options = options
    this.#initialMembers = cluster.initialMembers
    this.history = this.#emptyHistory()
    this.propertyVerdicts = new LivePropertyVerdicts({
      lab,
      cluster: clusterViewAtEnd(this),
      protocolOptions: protocolOptionsOf(lab, options.parameters),
      isSimulated: false,
      isOver: () => this.isEnded,
      firstGapIndex: () => recording.firstGapIndex,
      onPropertyError: options.onPropertyError,
    })
    for (const event of recording.events) this.#record(event)
    this.#stopFunctions = [recording.watch(event => this.#record(event)), recording.on('slide', () => this.#slide())]
  }

  #emptyHistory(): RunHistory<V, Node> {
    return new RunHistory({
      protocol: this.#options.cluster.protocol,
      initialMembers: this.#initialMembers,
      isSimulated: false,
      isDiskSlow: true,
      skipsSnapshot: ({ node, timers }, eventCount) =>
        estimatedBytes([node, timers]) > eventCount * snapshotBytesPerEventMax,
      initialConditions: healthyNetwork,
    })
  }

  #record(event: TraceEvent<V>): void {
    this.propertyVerdicts.recordAndObserve(event, this.history)
    if (event.type !== 'fault') return
    const { fault } = event
    const own = this.#ownFaults.findIndex(injected => deepEqual(injected, fault))
    const isDeparture = this.#options.recording.isDeparture?.(fault) ?? false
    if (own >= 0) this.#ownFaults.splice(own, 1)
    else if (fault.type !== 'join') this.faultsOfOthers.push({ fault, position: this.history.length, isDeparture })
    if (this.faultsOfOthers.length > runMomentsMax) this.faultsOfOthers.shift()
  }

  /** Rebuilds the history from the new window. The property monitors have seen these events already, and carry on. */
  #slide(): void {
    const { events } = this.#options.recording
    const count = this.history.length - events.length
    this.history = this.#emptyHistory()
    for (const event of events) this.history.append(event)
    this.propertyVerdicts.slide(count)
    // Updated in place, because a pending request still refers to its action.
    const staysInWindow = (place: { position: number }) => (place.position -= count) >= 0
    for (const { result } of this.actions) if (result !== undefined) staysInWindow(result)
    this.actions = this.actions.filter(staysInWindow)
    this.faultsOfOthers = this.faultsOfOthers.filter(staysInWindow)
    this.#options.onSlide?.(count)
  }

  get catchUpProgress(): number | null {
    const { events, isCaughtUp = true } = this.#options.recording
    if (isCaughtUp || this.isEnded) return null
    const { nowMs } = this.#options.cluster
    const recordedMs = events.at(-1)?.atMs ?? 0
    return nowMs - recordedMs > usualLagMs ? recordedMs / nowMs : null
  }

  get lab(): Lab {
    return this.#options.lab
  }

  get backend(): 'tabs' | 'laptops' {
    return this.#options.backend()
  }

  get outcome(): RunOutcome | null {
    return this.propertyVerdicts.outcome
  }

  get isEnded(): boolean {
    return this.#endedMs !== null
  }

  get nowMs(): number {
    return this.#endedMs ?? this.#options.cluster.nowMs
  }

  get header(): TraceHeader {
    return liveTraceHeader({
      ...this.#options,
      cluster: { initialMembers: this.#initialMembers },
      backend: this.backend,
      nowMs: this.nowMs,
    })
  }

  /** Stops following the recording, and keeps the history. The run ends with its last recorded event. */
  disconnect(): void {
    if (this.isEnded) return
    this.#endedMs = this.history.timeAt(this.history.length)
    this.playedNode = undefined
    for (const stop of this.#stopFunctions) stop()
  }

  advance(): boolean {
    return false
  }

  advanceTo(): void {} // Real time cannot be advanced.

  get heldInput(): HeldInput<V> | null {
    return (this.playedNode && this.#options.cluster.heldInputOf?.(this.playedNode)) || null
  }

  /** Does not support interventions, because messages on a real network cannot be altered in flight. */
  perform(action: ManualAction<V>): boolean {
    if (this.isEnded || 'pendingId' in action) return false
    if (action.type === 'play' || action.type === 'choose') return this.#play(action)
    if (action.type === 'fault' && !this.mayInject(action.fault)) return false
    const { cluster } = this.#options
    const performed: PerformedAction<V> = { action, position: this.history.length }
    this.actions.push(performed)
    if (action.type === 'fault') {
      this.#ownFaults.push(action.fault)
      cluster.injectFault(action.fault)
    } else
      void cluster.request(action.node, action.request).then(outcome => {
        Object.assign(performed, { result: { outcome, position: this.history.length } })
        this.#options.onRequestResult?.()
      })
    return true
  }

  /** These are not listed in `actions`: the recording shows each choice as part of its step. */
  #play(action: Extract<ManualAction<V>, { type: 'play' | 'choose' }>): boolean {
    const { cluster, onHold } = this.#options
    if (action.type === 'play') {
      this.playedNode = action.decisions.length > 0 ? action.node : undefined
      cluster.play?.(action.node, { decisions: action.decisions, onHold: () => onHold?.() })
    } else if (this.heldInput?.node === action.node) cluster.choose?.(action.node, action.choice)
    else return false
    return true
  }

  mayInject(fault: Fault): boolean {
    return this.#options.cluster.mayInject(fault)
  }

  pendingEvents(): readonly never[] {
    return []
  }
}
