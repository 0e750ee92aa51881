// Formats a counterexample as text: the last events of a run, up to the point where it violated a property.

import { formatTraceTitle, TracePrinter } from '../engine/trace/printer.ts'
import { english } from '../locales/translator.ts'
import { type Experiment, type ExperimentReport, runExperiment } from './experiment.ts'
import { protocolFromTraceHeader } from './experiment-from-trace.ts'
import { traceHeaderOf } from './trace-header-from-experiment.ts'

/** Longer counterexamples are better inspected as a trace file. */
const counterexampleLinesMax = 80

/** Reruns the experiment up to its first violation. */
export function formatCounterexample(experiment: Experiment): readonly string[] {
  const header = traceHeaderOf(experiment)
  const printer = new TracePrinter(header, protocolFromTraceHeader(header, experiment.lab))
  const last: string[] = []
  let count = 0
  const onTraceEvent: Experiment['onTraceEvent'] = event => {
    last.push(printer.formatLine(event))
    if (last.length > counterexampleLinesMax) last.shift()
    count++
  }
  const ending = runAndFormatViolations({ ...experiment, stopsAtFirstViolation: true, onTraceEvent })
  const before = count - last.length
  return [formatTraceTitle(header), ...(before > 0 ? [`… ${before} earlier events`] : []), ...last, ...ending]
}

function runAndFormatViolations(experiment: Experiment): readonly string[] {
  let report: ExperimentReport
  try {
    report = runExperiment(experiment)
  } catch (error) {
    return [`the protocol stopped: ${(error as Error).message}`]
  }
  // Liveness verdicts are meaningless if a safety violation cut the run short.
  const isCutShort = report.properties.some(({ type, verdict }) => type === 'safety' && verdict.type === 'violated')
  return report.properties.flatMap(({ id, type, verdict }) =>
    verdict.type === 'violated' && (type === 'safety' || !isCutShort)
      ? [`[${id}] ${english(verdict.explanation)}`]
      : [],
  )
}
