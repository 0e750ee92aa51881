// Validates the header, the first line of an untrusted trace file.

import { failCheck } from '../core/failed-check.ts'
import { intRangeBetween } from '../core/int-range.ts'
import {
  bool,
  enumOf,
  int,
  intBetween,
  isRecord,
  list,
  nullable,
  peer,
  record,
  type Schema,
  text,
  uint,
} from '../core/schema.ts'
import { wireValue } from '../core/wire-value.ts'
import { byzantineAction } from '../faults/byzantine-action.ts'
import { fault, nodesMax } from '../faults/fault.ts'
import type { FaultSchedule } from '../faults/fault-schedule.ts'
import {
  distinctNodes,
  numbersByName,
  optionalField,
  type Validator,
  type ValidatorsOf,
  validateRecord,
} from './field-validators.ts'
import { manualActionsValidator } from './manual-actions.ts'
import { timestampMs } from './timestamp-schema.ts'
import { type TraceHeader, traceFaultsMax, traceFormatVersion } from './trace.ts'

export const timedFaults = list(record({ atMs: timestampMs, fault }), traceFaultsMax)

const protocolOptions: Validator = {
  check: (value, path) => (isRecord(value) ? wireValue.check(value, path) : failCheck(path, 'record', value)),
}

export const rangeMs = intRangeBetween(0, Number.MAX_SAFE_INTEGER)

const nonEmptyList = <T>(of: Schema<T>, lengthMax?: number): Validator => ({
  check(value, path) {
    const items = list(of, lengthMax).check(value, path)
    return items.length > 0 ? items : failCheck(path, 'at least 1 item', items)
  },
})

const faultSchedule: Validator = {
  check: (value, path) =>
    validateRecord(value, path, {
      everyMs: intRangeBetween(1, Number.MAX_SAFE_INTEGER), // With a zero interval, time would never advance.
      untilMs: uint,
      weights: numbersByName,
      crashWhileSavingPerMille: uint,
      saveMs: rangeMs,
      downMax: uint,
      membersMin: optionalField(intBetween(1, Number.MAX_SAFE_INTEGER)), // Faults need at least one member.
      membersMax: optionalField(uint),
      disksLostMax: optionalField(uint),
      byzantineNodesMax: optionalField(uint),
      byzantineActions: optionalField(nonEmptyList(list(byzantineAction))),
      sameActionsPerMille: optionalField(uint),
    } satisfies ValidatorsOf<FaultSchedule>),
}

const orNull = (of: Validator): Validator => ({ check: (value, path) => value === null || of.check(value, path) })

const headerFields: ValidatorsOf<TraceHeader> = {
  trace: intBetween(traceFormatVersion, traceFormatVersion),
  protocol: text,
  options: protocolOptions,
  nodes: distinctNodes(nonEmptyList(peer, nodesMax)),
  seed: int,
  scenario: text,
  mutant: nullable(text),
  faultSchedule: orNull(faultSchedule),
  faults: timedFaults,
  manualActions: manualActionsValidator(null),
  saveMs: orNull(rangeMs),
  isWithoutClients: bool,
  isWithoutScript: optionalField(bool),
  durationMs: uint,
  plannedEndMs: optionalField(uint),
  backend: enumOf('simulated', 'tabs', 'laptops'),
}

/** Throws a `MalformedError` that names the field. */
export function validateTraceHeader(value: unknown): TraceHeader {
  return validateRecord(value, '', headerFields) as unknown as TraceHeader
}
