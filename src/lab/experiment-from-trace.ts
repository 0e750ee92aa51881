// Reconstructs the experiment or protocol that a trace was recorded from.

import { MalformedError } from '../engine/core/byte-reader-writer.ts'
import { memberIds } from '../engine/core/ids.ts'
import type { Protocol } from '../engine/core/protocol.ts'
import type { TraceEvent } from '../engine/trace/event.ts'
import { malformedTraceErrorOnLine } from '../engine/trace/malformed-error.ts'
import { actionAt, manualActionsMax, type TimedManualAction } from '../engine/trace/manual-actions.ts'
import type { TraceHeader } from '../engine/trace/trace.ts'
import { type Lab, NotInLab } from './define-lab.ts'
import { type Experiment, prepareExperiment } from './experiment.ts'

/** Throws `NotRepeatable` for a run on real peers, whose network behavior cannot be reproduced. */
export function experimentFromTraceHeader(header: TraceHeader, lab: Lab): Experiment {
  const {
    backend,
    nodes,
    mutant,
    saveMs,
    seed,
    scenario,
    options,
    faultSchedule,
    faults,
    manualActions,
    isWithoutClients,
    isWithoutScript,
    durationMs,
    plannedEndMs,
  } = header
  if (backend !== 'simulated') throw new NotRepeatable(`backend: expected simulated, got ${backend}`)
  const names = memberIds(nodes.length)
  const renamed = nodes.findIndex((node, index) => node !== names[index])
  if (renamed >= 0) throw new NotRepeatable(`nodes.${renamed}: expected ${names[renamed]}, as in every simulation`)
  return {
    lab,
    seed,
    scenario,
    nodeCount: nodes.length,
    durationMs,
    options,
    faultSchedule,
    faults,
    manualActions,
    isWithoutClients,
    ...(isWithoutScript ? { isWithoutScript } : {}),
    ...(mutant === null ? {} : { mutant }),
    ...(saveMs === null ? {} : { saveMs }),
    ...(plannedEndMs === undefined ? {} : { plannedEndMs }),
  }
}

export function protocolFromTraceHeader(
  { seed, nodes, scenario, mutant, options }: TraceHeader,
  lab: Lab,
): Protocol<any, any> {
  const experiment = { lab, seed, scenario, options, nodeCount: nodes.length, ...(mutant === null ? {} : { mutant }) }
  return prepareExperiment(experiment).simulator.protocol
}

/**
 * Converts any trace to an experiment. A live run becomes a simulation with the same cluster and options, and the same
 * faults and requests at the same times. It may unfold differently, because the network is simulated. Throws
 * `NotRepeatable` unless the nodes are named n1, n2, and so on.
 */
export function experimentFromTrace(header: TraceHeader, events: readonly TraceEvent[], lab: Lab): Experiment {
  if (header.backend === 'simulated') return experimentFromTraceHeader(header, lab)
  // A live run's mining difficulty is meant for a pool of workers, and is far too high for the simulator.
  const liveOnly = (lab.hasMiners && lab.onRealPeers?.options) || {}
  const options = Object.fromEntries(Object.entries(header.options).filter(([name]) => !Object.hasOwn(liveOnly, name)))
  const manualActions = events.flatMap(action => manualActionsIn(action)).slice(0, manualActionsMax)
  // A live run ignores its scenario's script, and its clients' requests are among the recorded ones.
  return experimentFromTraceHeader(
    { ...header, backend: 'simulated', options, manualActions, isWithoutClients: true, isWithoutScript: true },
    lab,
  )
}

function manualActionsIn(event: TraceEvent): readonly TimedManualAction[] {
  const { type, atMs } = event
  if (type === 'fault') return [actionAt(atMs, { type, fault: event.fault })]
  if (type !== 'step' || event.input.type !== 'request') return []
  return [actionAt(atMs, { type: 'request', node: event.node, request: event.input.request })]
}

/** Like `protocolFromTraceHeader`, but validates the options first. Throws `MalformedTraceError`. */
export function protocolFromUntrustedHeader(header: TraceHeader, lab: Lab): Protocol<any, any> {
  try {
    for (const [name, value] of Object.entries(header.options)) {
      const schema = Object.hasOwn(lab.optionSchemas, name) ? lab.optionSchemas[name] : undefined
      if (schema === undefined) throw new MalformedError(`options.${name}: no such option`)
      schema.check(value, `options.${name}`)
    }
    return protocolFromTraceHeader(header, lab)
  } catch (error) {
    if (error instanceof MalformedError || error instanceof NotInLab) throw malformedTraceErrorOnLine(1, error)
    throw error
  }
}

class NotRepeatable extends Error {
  override readonly name = 'NotRepeatable'
}
