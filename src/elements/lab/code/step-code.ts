// Finds the code that ran in a step, by replaying the step through an instrumented copy of the protocol.

import type { Input } from '../../../engine/core/protocol.ts'
import type { StepTraceEvent } from '../../../engine/trace/event.ts'
import { protocolOf } from '../../../lab/define-lab.ts'
import type { Run } from '../../../lab/run-interface.ts'
import type { InstrumentedLab, LabSources } from './built-in-labs.ts'
import { type Coverage, type InstrumentedFile, type Probe, recordCoverage } from './coverage.ts'
import { type SourceLine, sourceLines } from './source-lines.ts'

export interface LabCode extends InstrumentedLab {
  readonly sources: LabSources
}

export interface CalledFunction {
  readonly name: string
  readonly path: string
  readonly lines: readonly SourceLine[]
}

/**
 * The step's handler, followed by the other functions that ran, in call order. The list is empty if the runtime dropped the
 * input, as it does with a late reply. Returns null if the replay does not reproduce the recorded effects.
 */
export function functionsCalledIn(
  step: StepTraceEvent<any>,
  run: Run,
  code: LabCode,
): readonly CalledFunction[] | null {
  const { lab, header, history } = run
  // The copy derives its own internal options, since they can hold code, such as the Raft inside a lock service.
  const options = Object.entries(history.protocol.options as object).filter(([name]) => name in lab.defaultOptions)
  const mutant = lab.mutants.find(({ name }) => name === header.mutant)
  const protocol = protocolOf(code, Object.fromEntries(options), mutant)
  const { result: divergence, coverage } = recordCoverage(() => history.replayWith(protocol, step))
  if (divergence !== null) return null

  const bodies = [...coverage].filter(([probe]) => probe[2] !== undefined)
  const isNested = (inner: Probe, file: InstrumentedFile) =>
    bodies.some(([outer, other]) => other === file && outer !== inner && outer[0] <= inner[0] && inner[1] <= outer[1])
  const functions = bodies
    .filter(([body, file]) => !isNested(body, file))
    .map(([body, file]) => calledFunction(body, file, coverage, code.sources))

  // Wrappers, such as a signature check, run before the handler. Move them to the end.
  const suffix = handlerNameOf(step.input).toLowerCase()
  const handler = functions.findIndex(({ name }) => name.toLowerCase().endsWith(suffix))
  return handler < 0 ? functions : [...functions.slice(handler), ...functions.slice(0, handler)]
}

function calledFunction(body: Probe, file: InstrumentedFile, coverage: Coverage, sources: LabSources): CalledFunction {
  const [bodyStart, end, start = bodyStart, name = ''] = body
  const inside = file.probes.filter(probe => bodyStart <= probe[0] && probe[1] <= end)
  const hasRunAt = (offset: number) => {
    const innermost = inside.findLast(probe => probe[0] <= offset && offset < probe[1])
    return innermost !== undefined && coverage.has(innermost)
  }
  return { name, path: file.path, lines: sourceLines(sources[file.path]!, start, end, hasRunAt) }
}

/** The type of the message, timer, request or job. */
export function inputNameOf(input: Input<any>): string {
  if (input.type === 'message') return input.message.type
  if (input.type === 'timer') return input.timer.type
  if (input.type === 'request') return input.request.type
  return input.type === 'done' ? (input.job as { readonly type: string }).type : input.type
}

/** The reply to a call is handled under the name of the call. */
const handlerNameOf = (input: Input<any>): string =>
  input.type === 'message' && 'callId' in input.message ? inputNameOf(input).replace(/Reply$/, '') : inputNameOf(input)
