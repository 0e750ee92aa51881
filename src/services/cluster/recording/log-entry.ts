// The entries of a peer's log: trace events as JSON. A step carries its input and only a digest of its effects, which
// readers recompute by replaying the node. This keeps the log small and detects a peer that runs different code.

import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { failCheck } from '../../../engine/core/failed-check.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Durable, ProtocolSchema } from '../../../engine/core/protocol.ts'
import { isRecord, nullable, uint } from '../../../engine/core/schema.ts'
import type { RandomState } from '../../../engine/core/seeded-random.ts'
import { digest } from '../../../engine/core/state-digest.ts'
import type { ByzantineAction } from '../../../engine/faults/byzantine-action.ts'
import type { Fault } from '../../../engine/faults/fault.ts'
import type { TraceEvent, UntimedTraceEvent } from '../../../engine/trace/event.ts'
import { fromJson, toJson } from '../../../engine/trace/extended-json.ts'
import { timestampMs } from '../../../engine/trace/timestamp-schema.ts'
import type { SharedFaults } from '../../shared-faults.ts'

/** Only the fields that the merger needs have been validated. `index` and `cause` are event IDs, and checkpoints have ID 0. */
export interface LogEntry {
  readonly index: number
  readonly atMs: number
  readonly cause: number | null
  readonly [field: string]: unknown
}

/** `isDeparture` marks the crashes with which a peer leaves the run. */
export function encodeEvent(event: TraceEvent, isDeparture = false): string {
  const entry = event.type === 'step' ? { ...event, effects: digest(event.effects) } : event
  return JSON.stringify(toJson(isDeparture ? { ...entry, isDeparture } : entry))
}

/** `index` is the ID of the peer's latest event. */
export const encodeConditions = (conditions: SharedFaults, index: number, atMs: number): string =>
  JSON.stringify(toJson({ type: 'conditions', conditions, index, atMs, cause: null }))

/** Throws `MalformedError`. */
export function decodeEntry(line: string): LogEntry {
  const entry = fromJson(parseJson(line))
  if (!isRecord(entry)) return failCheck('entry', 'a record', entry)
  uint.check(entry.index, 'index')
  timestampMs.check(entry.atMs, 'atMs')
  nullable(uint).check(entry.cause, 'cause')
  return entry as LogEntry
}

function parseJson(line: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    throw new MalformedError('entry: expected JSON')
  }
}

export interface NodeSnapshot<V extends ProtocolSchema> {
  /** Undefined while the node is down. */
  readonly state: unknown
  readonly durable: Durable<V> | undefined
  readonly random: RandomState
  readonly peers: Iterable<PeerId>
  readonly isPaused: boolean
  readonly byzantineActions: readonly ByzantineAction[]
}

export const faultEvent = (fault: Fault) => ({ type: 'fault', fault, cause: null }) as const

/** The events that stand in for a node's history, so that a trace can begin in the middle of a run. */
export function checkpointOf<V extends ProtocolSchema>(
  node: PeerId,
  { state, durable, random, peers, isPaused, byzantineActions: actions }: NodeSnapshot<V>,
): UntimedTraceEvent<TraceEvent<V>>[] {
  const input = { type: 'start', state, durable, random, peers: [...peers] } as const
  return [
    ...(actions.length > 0 ? [faultEvent({ type: 'byzantine', node, actions })] : []),
    state === undefined
      ? faultEvent({ type: 'crash', node, disk: 'synced' })
      : { type: 'step', node, input, effects: [], cause: null },
    ...(isPaused ? [faultEvent({ type: 'pause', node })] : []),
  ]
}
