// A trace consists of a run's events and a header with everything needed to reproduce the run.

import type { PeerId } from '../core/ids.ts'
import type { ProtocolSchema } from '../core/protocol.ts'
import type { WireValue } from '../core/wire-value.ts'
import type { TimedFault } from '../faults/fault.ts'
import type { FaultSchedule } from '../faults/fault-schedule.ts'
import type { TraceEvent } from './event.ts'
import type { TimedManualAction } from './manual-actions.ts'

/** The parser rejects any other version. */
export const traceFormatVersion = 1
export const traceFaultsMax = 100_000

/** All of a run's inputs. The same header always produces the same events. */
export interface TraceHeader {
  readonly trace: typeof traceFormatVersion
  readonly protocol: string
  /** Overrides for the options set by the scenario and mutant. */
  readonly options: Readonly<Record<string, WireValue>>
  /** The initial members, in the order that every node sees. */
  readonly nodes: readonly PeerId[]
  readonly seed: number
  readonly scenario: string
  readonly mutant: string | null
  readonly faultSchedule: FaultSchedule | null
  readonly faults: readonly TimedFault[]
  readonly manualActions: readonly TimedManualAction[]
  readonly saveMs: readonly [low: number, high: number] | null
  /** True if the scenario's workload was disabled. */
  readonly isWithoutClients: boolean
  /** True if the scenario's scripted faults and requests were disabled. */
  readonly isWithoutScript?: boolean
  readonly durationMs: number
  /** The end time given to clients, if it cannot be derived from the scenario and fault schedule. */
  readonly plannedEndMs?: number
  /** Only a simulated run can be reproduced from its seed. */
  readonly backend: 'simulated' | 'tabs' | 'laptops'
}

export interface Trace<V extends ProtocolSchema = any> {
  readonly header: TraceHeader
  readonly events: readonly TraceEvent<V>[]
}
