// The common interface of simulated, recorded and live runs. It exposes a run's history, verdicts and controls.

import type { PeerId } from '../engine/core/ids.ts'
import type { ProtocolSchema } from '../engine/core/protocol.ts'
import type { Text } from '../engine/core/text.ts'
import type { Fault } from '../engine/faults/fault.ts'
import type { HeldInput } from '../engine/host/host.ts'
import type { ManualRequestResult } from '../engine/simulator/manual-control.ts'
import type { PendingEvent } from '../engine/simulator/pending-events.ts'
import type { OverruledFault } from '../engine/simulator/simulator.ts'
import type { ManualAction } from '../engine/trace/manual-actions.ts'
import type { TraceHeader } from '../engine/trace/trace.ts'
import type { Lab } from './define-lab.ts'
import type { PropertyVerdicts } from './property-verdicts.ts'
import type { RunHistory } from './recording/run-history.ts'

export type Backend = TraceHeader['backend']

/** An action that the reader performed. */
export interface PerformedAction<V extends ProtocolSchema = any> {
  readonly action: ManualAction<V>
  /** The number of events before the action. */
  readonly position: number
  /** Set once a request has an outcome. */
  readonly result?: ManualRequestResult | undefined
}

export interface RecordedFault {
  readonly fault: Fault
  /** The number of events up to and including the fault. */
  readonly position: number
  /** In a live run, the node's participant left or went silent. Otherwise somebody injected the fault. */
  readonly isDeparture?: boolean
}

export interface RunOutcome {
  readonly text: Text
  /** The number of events up to and including the one that finished the protocol. */
  readonly position: number
}

export interface Run<V extends ProtocolSchema = any, Node = any> {
  readonly lab: Lab
  readonly backend: Backend
  /** True if no more events will arrive, as for a trace file or a disconnected live run. */
  readonly isEnded: boolean
  readonly history: RunHistory<V, Node>
  readonly propertyVerdicts: PropertyVerdicts
  /** In order. Empty for a trace file, which does not record who acted. */
  readonly actions: readonly PerformedAction<V>[]
  /** Scripted faults that would have undone one of the reader's actions. */
  readonly overruledFaults: readonly OverruledFault[]
  /** Faults that other participants injected into a live run. */
  readonly faultsOfOthers?: readonly RecordedFault[]
  /** From 0 to 1 while a page that joined a live run late is still replaying its past. Null otherwise. */
  readonly catchUpProgress?: number | null
  /** How a one-shot protocol ended in a live run. */
  readonly outcome?: RunOutcome | null
  /** The node whose decisions the reader makes in "Play the node". */
  readonly playedNode?: PeerId | undefined
  /** The input that the reader's node is holding until a `choose` action decides it. */
  readonly heldInput?: HeldInput<V> | null
  readonly nowMs: number
  /** When the scenario ends, although a simulation can run past it. Null for a live run. */
  readonly endMs: number | null
  /** Runs until at least one more event is recorded. Returns false if the run is over or cannot be stepped. */
  advance(): boolean
  /** Runs to the given time, or as far as possible. */
  advanceTo(atMs: number): void
  /** Returns false if the action is no longer possible. */
  perform(act: ManualAction<V>): boolean
  /** If omitted, the reader may inject any fault. */
  mayInject?(fault: Fault): boolean
  /** Returns the scheduled events, if known. */
  pendingEvents(): readonly PendingEvent<V>[]
  /** The header to use when saving the run as a trace. */
  readonly header: TraceHeader
}
