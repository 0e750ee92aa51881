// A scenario is a named setup for a run: the cluster size, duration, scripted faults and requests, and client workload.

import type { PeerId } from '../engine/core/ids.ts'
import type { Event, Message, ProtocolSchema, Request } from '../engine/core/protocol.ts'
import type { Fault } from '../engine/faults/fault.ts'
import type { NetworkConditions } from '../engine/faults/network-conditions.ts'
import type { ScriptLine } from '../engine/trace/script-line.ts'
import type { Workload } from '../engine/trace/workload.ts'
import type { ScriptedCluster, ScriptSteps } from './adaptive-script.ts'

/**
 * Matches a step by its node, the message or request it receives, and the event it emits. Omitted fields match
 * anything.
 */
export interface StepPattern<V extends ProtocolSchema = any> {
  readonly node?: PeerId
  readonly receives?: Message<V>['type'] | Request<V>['type']
  readonly emits?: Event<V>['type']
  /** Field values to match on the emitted event or, without `emits`, on the received message or request. */
  readonly fields?: Readonly<Record<string, unknown>>
}

/** Matches a step, a fault of the given type, or the completion of the named client operation. */
export type EventPattern<V extends ProtocolSchema = any> =
  | StepPattern<V>
  | { readonly fault: Fault['type'] }
  | { readonly completes: string; readonly client?: string }

/** A point where playback pauses to show a caption. It is the first matching event after the previous key moment. */
export interface KeyMoment<V extends ProtocolSchema = any> {
  /** Must be unique within the lab. */
  readonly name: string
  /** One to three words, shown in the player. */
  readonly title: string
  /**
   * What happened and why, in two or three sentences. A node in braces is shown in its color: `{n1}`, or `{node}` and
   * `{from}` for the event's node and sender. Other names in braces, such as `{Cleo}`, are highlighted in the diagram.
   */
  readonly caption: string
  readonly when: EventPattern<V>
  /** Selects the nth matching event since the previous moment, counted across all nodes. Defaults to 1. */
  readonly count?: number
  /** A compact lab opens at this moment. */
  readonly isOpening?: true
  /** The caption describes all nodes, so it holds only under the planned faults. This is implied for requests. */
  readonly isAboutAll?: true
  /** The ID of the property violated here. After the reader intervenes, the moment counts only if it still is. */
  readonly violatedProperty?: string
  /** The caption holds for any protocol options, so it is still shown after the reader changes them. */
  readonly isForAllOptions?: true
}

/** A fault injected after one node's `count`-th matching step. That step's save may still be in flight. */
export interface TriggeredFault<V extends ProtocolSchema = any> {
  readonly when: StepPattern<V> & { readonly count?: number }
  readonly afterMs?: number
  fault(node: PeerId): Fault
}

/** A request sent after one node's `count`-th matching step, such as a read that follows a write's acknowledgment. */
interface TriggeredRequest<V extends ProtocolSchema = any> extends Omit<TriggeredFault<V>, 'fault'> {
  readonly node: PeerId
  readonly request: Request<V>
}

/** Adds a button that delays one message and then jumps to the end of the run. */
export interface OfferedDelay<V extends ProtocolSchema = any> {
  /** The key in the lab's `names` for the button's label. `NAME.outcome` is the final caption. */
  readonly name: string
  readonly from: PeerId
  readonly to: PeerId
  readonly message: Message<V>['type']
  /** A time when the message is in flight. */
  readonly atMs: number
  readonly byMs: number
}

export interface Scenario<V extends ProtocolSchema = any, Options = any> {
  readonly name: string
  /** Shown in the scenario menu: "Stale read (R + W ≤ N)". Defaults to the name, which appears in links. */
  readonly title?: string
  /** The caption of the first step: one or two sentences that say what this run starts with and what it tests. */
  readonly description: string
  readonly nodeCount: number
  readonly durationMs: number
  /** The time of the Setup step, if the default (see `setupPositionOf`) shows too little or too much. */
  readonly setupAtMs?: number
  readonly options?: Partial<Options>
  readonly network?: Partial<NetworkConditions>
  /** How long a save takes to reach the disk. */
  readonly saveMs?: readonly [low: number, high: number]
  readonly script?: readonly ScriptLine<V>[]
  readonly triggeredFaults?: readonly TriggeredFault<V>[]
  readonly triggeredRequests?: readonly TriggeredRequest<V>[]
  /** A generator that chooses each fault and request according to what has happened so far. */
  adaptiveScript?(cluster: ScriptedCluster<V>): ScriptSteps
  readonly workload?: Workload<V>
  /** In chronological order. */
  readonly keyMoments?: readonly KeyMoment<V>[]
  /** The lab opens with this scenario. The default is the first one. */
  readonly isOpening?: true
  /** The name of a variant of this scenario with a fault, which the reader can toggle. */
  readonly withFault?: string
  /** The name of another scenario to show side by side with this one. */
  readonly beside?: string
  readonly offeredDelay?: OfferedDelay<V>
  /** The IDs of the properties that this scenario deliberately violates by exceeding what the protocol tolerates. */
  readonly breaks?: readonly string[]
}
