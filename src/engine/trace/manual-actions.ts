// Represents a user's faults, requests and interventions as data, so that a simulated run can be replayed.

import { MalformedError } from '../core/byte-reader-writer.ts'
import { schemasOf } from '../core/codec.ts'
import type { PeerId } from '../core/ids.ts'
import type { Choice, Message, ProtocolSchema, Request } from '../core/protocol.ts'
import { list, peer, text, uint, uintMax } from '../core/schema.ts'
import { type Fault, fault } from '../faults/fault.ts'
import {
  anyRecord,
  anyValue,
  discriminatedUnion,
  listOf,
  type Validator,
  type ValidatorsOf,
  validateRecord,
} from './field-validators.ts'
import { timestampMs } from './timestamp-schema.ts'

export type ManualAction<V extends ProtocolSchema> =
  | { readonly type: 'fault'; readonly fault: Fault }
  | { readonly type: 'request'; readonly node: PeerId; readonly request: Request<V> }
  /** From now on, the node holds any input that reaches one of these decisions, until the user chooses. An empty list ends that. */
  | { readonly type: 'play'; readonly node: PeerId; readonly decisions: readonly string[] }
  | { readonly type: 'choose'; readonly node: PeerId; readonly choice: Choice }
  | Intervention<V>

/** An action on one of the simulator's pending events. */
export type Intervention<V extends ProtocolSchema> = { readonly pendingId: number } & (
  | { readonly type: 'deliver' }
  | { readonly type: 'drop' }
  | { readonly type: 'duplicate' }
  | { readonly type: 'delay'; readonly byMs: number }
  /** Replaces the message in flight. */
  | { readonly type: 'corrupt'; readonly message: Message<V> }
)

export type InterventionVerb = Intervention<any>['type']

/** An action and its position in the run, given as both an event count and a time. */
export interface TimedManualAction<V extends ProtocolSchema = any> {
  readonly afterEventCount: number
  readonly atMs: number
  readonly action: ManualAction<V>
}

/** Schedules an action by time alone, regardless of the event count. */
export const actionAt = <V extends ProtocolSchema>(atMs: number, action: ManualAction<V>): TimedManualAction<V> => ({
  afterEventCount: uintMax,
  atMs,
  action,
})

export const manualActionsMax = 10_000

/** Validates a list of actions. If `schema` is null, the contents of requests and messages are not checked. */
export function manualActionsValidator(schema: ProtocolSchema | null): Validator {
  const schemas = schema === null ? null : schemasOf(schema)
  const action = listOf({
    check: (value, path) =>
      validateRecord(value, path, {
        afterEventCount: uint,
        atMs: timestampMs,
        action: manualActionValidator(schemas),
      } satisfies ValidatorsOf<TimedManualAction>),
  })
  return {
    check(value, path) {
      if (Array.isArray(value) && value.length > manualActionsMax)
        throw new MalformedError(`${path}: expected at most ${manualActionsMax} actions`)
      return action.check(value, path)
    },
  }
}

function manualActionValidator(schemas: ReturnType<typeof schemasOf> | null): Validator {
  return discriminatedUnion<ManualAction<any>>({
    fault: { fault },
    request: { node: peer, request: schemas?.request ?? anyValue },
    play: { node: peer, decisions: list(text) },
    choose: { node: peer, choice: anyRecord },
    deliver: { pendingId: uint },
    drop: { pendingId: uint },
    duplicate: { pendingId: uint },
    delay: { pendingId: uint, byMs: uint },
    corrupt: { pendingId: uint, message: schemas?.message ?? anyValue },
  })
}
