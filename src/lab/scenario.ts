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

/** An emitted event or a received message, with the node and the time at which that happened. */
type Occurrence = { readonly node: PeerId; readonly atMs: number; readonly [field: string]: any }

/** What has happened in a run, up to and including the event of a key moment. */
export interface MomentFacts {
  /** The protocol's options, and `nodes` for the size of the cluster. */
  readonly settings: Readonly<Record<string, any>>
  readonly atMs: number
  readonly node: PeerId | undefined
  /** The sender, if the event is the arrival of a message. */
  readonly from: PeerId | undefined
  /** The fields of the event that the pattern `emits`, or else of the message or request received. */
  readonly fields: Readonly<Record<string, any>>
  /** What the node answered to a client in this step. Undefined if it did not answer. */
  readonly response: unknown
  readonly members: readonly PeerId[]
  /** The events of this type so far. `fields` filters them, and may include `node`. */
  emitted(type: string, fields?: object): readonly Occurrence[]
  /** The messages of this type that have arrived so far. `fields` filters them, and may include `node` and `from`. */
  received(type: string, fields?: object): readonly Occurrence[]
  /** Undefined if the node has no state, for example because it has not started. */
  stateOf(node: PeerId): any
  isViolated(property: string): boolean
}

/** Numbers and lists are formatted in the reader's language, and a node's ID is shown in its color. */
export type CaptionValues = Readonly<Record<string, string | number | readonly string[] | undefined>>

/** One way to explain a key moment. */
interface Explanation {
  /** One to three words, shown in the player. */
  readonly title: string
  /**
   * What happened and why, in two or three sentences. A node in braces is shown in its color: `{n1}`, or `{node}` and
   * `{from}` for the event's node and sender. A numeric setting or event field, such as `{nodes}` or `{hops}`, is
   * replaced with its value. Other names in braces, such as `{Cleo}`, are highlighted in the diagram.
   */
  readonly caption: string
  /** Computes further placeholders, such as the size of a quorum. */
  values?(facts: MomentFacts): CaptionValues
  /**
   * Whether the caption is true at this event, after a change to the settings in the scenario's `adaptsTo`. Defaults to
   * `isSame`: the nodes that the caption names have emitted and answered exactly what they did in the original run.
   */
  holds?(facts: MomentFacts, isSame: () => boolean): boolean
}

/** A point where playback pauses to show a caption. It is the first matching event after the previous key moment. */
export interface KeyMoment<V extends ProtocolSchema = any> extends Explanation {
  /** Must be unique within the lab. */
  readonly name: string
  readonly when: EventPattern<V>
  /** Selects the nth matching event since the previous moment, counted across all nodes. Defaults to 1. */
  readonly count?: number
  /** A compact lab opens at this moment. */
  readonly isOpening?: true
  /** The caption describes all nodes, so it holds only under the planned faults. This is implied for requests. */
  readonly isAboutAll?: true
  /** The ID of the property violated here. After the reader intervenes, the moment counts only if it still is. */
  readonly violatedProperty?: string
  /**
   * What the step turns into when other settings make its caption false, such as a stale read that is now fresh. The
   * first one that holds is used. Each inherits the moment's `when` and `values`, unless it has its own.
   */
  readonly otherwise?: readonly (Explanation &
    Required<Pick<Explanation, 'holds'>> & { readonly when?: EventPattern<V> })[]
}

/** A fault injected after one node's `count`-th matching step. That step's save may still be in flight. */
export interface TriggeredFault<V extends ProtocolSchema = any> {
  readonly when: StepPattern<V> & { readonly count?: number }
  readonly afterMs?: number
  fault(node: PeerId): Fault
}

/** A request sent after one node's `count`-th matching step, such as a read that follows a write's acknowledgment. */
export interface TriggeredRequest<V extends ProtocolSchema = any> extends Omit<TriggeredFault<V>, 'fault'> {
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
  /** Replaces `script` in a cluster of another size, so that a partition, for example, can include the added nodes. */
  resizedScript?(members: readonly PeerId[]): readonly ScriptLine<V>[]
  readonly triggeredFaults?: readonly TriggeredFault<V>[]
  readonly triggeredRequests?: readonly TriggeredRequest<V>[]
  /** A generator that chooses each fault and request according to what has happened so far. */
  adaptiveScript?(cluster: ScriptedCluster<V>): ScriptSteps
  readonly workload?: Workload<V>
  /** In chronological order. */
  readonly keyMoments?: readonly KeyMoment<V>[]
  /**
   * The settings that the captions follow, through their placeholders and `holds`. After any other setting changes, or
   * with a value that the lab's parameter does not offer, the captions are only quoted as part of the original run.
   */
  readonly adaptsTo?: readonly string[]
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
