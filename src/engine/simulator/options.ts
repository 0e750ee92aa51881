// The options that determine a simulated run. The same options always produce the same run.

import type { PeerId } from '../core/ids.ts'
import type { Protocol, ProtocolSchema } from '../core/protocol.ts'
import type { StepFunction } from '../core/step.ts'
import type { NetworkConditions } from '../faults/network-conditions.ts'
import type { TimedManualAction } from '../trace/manual-actions.ts'
import type { ScriptLine } from '../trace/script-line.ts'
import type { Workload } from '../trace/workload.ts'
import type { Nemesis, NemesisEnvironment } from './nemesis.ts'

export interface SimulatorOptions<V extends ProtocolSchema, Node> {
  readonly protocol: Protocol<V, Node>
  /** A list of IDs, or a count to name the members n1, n2, and so on. */
  readonly members: number | readonly PeerId[]
  readonly seed: number
  readonly network?: Partial<NetworkConditions>
  readonly saveMs?: readonly [low: number, high: number]
  readonly script?: readonly ScriptLine<V>[]
  readonly workload?: Workload<V>
  /** The planned end time. Only the workload uses it, and the simulator can run past it. */
  readonly endMs?: number
  /** Enables random faults. See `randomFaults`. @internal */
  readonly startNemesis?: (environment: NemesisEnvironment) => Nemesis
  /** Recorded user actions to replay. @internal */
  readonly manualActions?: readonly TimedManualAction<V>[]
  /** Pass `strictStep` to enforce the protocol contract. It is about ten times slower. @internal */
  readonly step?: StepFunction
}
