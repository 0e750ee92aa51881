// A recorded run is loaded from a simulated or live trace file. It can be inspected and checked, but not continued.

import { PropertyError } from '../engine/checkers/properties/property-error.ts'
import type { ProtocolSchema } from '../engine/core/protocol.ts'
import { healthyNetwork } from '../engine/faults/network-conditions.ts'
import { parseTrace, parseTraceHeader } from '../engine/trace/json-lines.ts'
import { MalformedTraceError } from '../engine/trace/malformed-error.ts'
import type { ReplayDivergence } from '../engine/trace/node-replayer.ts'
import type { Trace, TraceHeader } from '../engine/trace/trace.ts'
import type { Lab } from './define-lab.ts'
import { protocolOptionsOf } from './experiment.ts'
import { protocolFromTraceHeader, protocolFromUntrustedHeader } from './experiment-from-trace.ts'
import { withCurrentNames } from './former-names.ts'
import { LivePropertyVerdicts } from './live-property-verdicts.ts'
import { PropertyVerdicts } from './property-verdicts.ts'
import { clusterViewAtEnd } from './recording/cluster-view.ts'
import { RunHistory } from './recording/run-history.ts'
import type { Backend, Run } from './run-interface.ts'

/** About 64 MB. Use the CLI for larger traces. */
export const traceTextLengthMax = 1 << 26
/**
 * Ten times the largest cluster that a page simulates. The CLI's limit of a million would freeze a page for minutes.
 */
export const traceNodesMax = 10_000

export class RecordedRun<V extends ProtocolSchema = any, Node = any> implements Run<V, Node> {
  readonly isEnded = true
  readonly actions = []
  readonly overruledFaults = []
  readonly lab: Lab
  readonly header: TraceHeader
  readonly history: RunHistory<V, Node>
  readonly propertyVerdicts: PropertyVerdicts
  readonly endMs: number
  readonly divergence: ReplayDivergence | null
  /** If the run went on after its last event, when it ended. Liveness properties count that time toward their deadlines. */
  readonly idleUntilMs: number = 0

  /** Throws `NotInLab` for an unknown scenario or mutant, and `MalformedTraceError` for impossible events. */
  constructor(lab: Lab, { header, events }: Trace<V>, idleUntilMs = 0) {
    const protocol = protocolFromTraceHeader(header, lab)
    const isSimulated = header.backend === 'simulated'
    const scenario = lab.scenarios.find(({ name }) => name === header.scenario)
    const saveMs = scenario?.saveMs ?? header.saveMs ?? header.faultSchedule?.saveMs ?? [0, 0]
    this.lab = lab
    this.header = header
    this.history = new RunHistory({
      protocol,
      initialMembers: header.nodes,
      isSimulated,
      isDiskSlow: !isSimulated || saveMs[1] > 0,
      initialConditions: { ...healthyNetwork, ...(isSimulated ? scenario?.network : {}) },
    })
    this.propertyVerdicts = new (isSimulated ? PropertyVerdicts : LivePropertyVerdicts)({
      lab,
      cluster: clusterViewAtEnd(this),
      protocolOptions: protocolOptionsOf(lab, header),
      isSimulated,
      isOver: () => true,
    })
    for (const event of events) {
      try {
        this.propertyVerdicts.recordAndObserve(event, this.history)
      } catch (error) {
        // Properties assume invariants of real runs, such as a node starting before it steps, so blame the file.
        throw error instanceof PropertyError ? new MalformedTraceError(event.index + 2, 'event', error.message) : error
      }
    }
    this.idleUntilMs = idleUntilMs // Only now, because properties must see each event at its own time.
    this.divergence = this.history.divergence
    this.endMs = this.history.timeAt(this.history.length)
  }

  get backend(): Backend {
    return this.header.backend
  }

  get nowMs(): number {
    return this.endMs
  }

  advance(): boolean {
    return false
  }

  advanceTo(): void {} // A recording cannot be continued.

  perform(): boolean {
    return false
  }

  pendingEvents(): readonly never[] {
    return []
  }
}

/** Parses and replays a trace file. `labNamed` returns null for an unknown lab. Throws `MalformedTraceError`. */
export async function parseRecordedRun(
  text: string,
  labNamed: (name: string) => Promise<Lab | null>,
): Promise<RecordedRun<any, any>> {
  if (text.length > traceTextLengthMax)
    throw new MalformedTraceError(1, 'trace', `expected at most ${traceTextLengthMax} characters`)
  const header = parseTraceHeader(text, withCurrentNames)
  if (header.nodes.length > traceNodesMax)
    throw new MalformedTraceError(1, 'nodes', `expected at most ${traceNodesMax}`)
  const lab = await labNamed(header.protocol)
  if (lab === null) throw new MalformedTraceError(1, 'protocol', `no such lab: ${header.protocol.slice(0, 40)}`)
  const trace = parseTrace(text, protocolFromUntrustedHeader(header, lab).schema, withCurrentNames)
  const misplaced = trace.events.findIndex(({ index }, position) => index !== position)
  if (misplaced >= 0) throw new MalformedTraceError(misplaced + 2, 'index', `expected ${misplaced}`)
  const run = new RecordedRun(lab, trace)
  if (run.divergence === null) return run
  const { index, expected, actual } = run.divergence
  throw new MalformedTraceError(index + 2, 'effects', `expected ${actual}, as ${lab.name} would, got ${expected}`)
}
