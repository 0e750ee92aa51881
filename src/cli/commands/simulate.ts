// `tabswarm simulate`: runs a protocol in the simulator for one or many seeds and checks its properties.

import { deepEqual } from '../../engine/core/state-value.ts'
import { toJson } from '../../engine/trace/extended-json.ts'
import { formatCounterexample } from '../../lab/counterexample-formatter.ts'
import { minimizeCounterexample } from '../../lab/counterexample-minimizer.ts'
import { findByName, propertiesGivenUpBy, withoutProperties } from '../../lab/define-lab.ts'
import { type Experiment, findMutant, protocolOptionsOf } from '../../lab/experiment.ts'
import { traceHeaderOf } from '../../lab/trace-header-from-experiment.ts'
import { AggregatedVerdicts, isFailure, type PropertySummary } from '../aggregated-verdicts.ts'
import { BadArgument, type ParsedArguments } from '../arguments.ts'
import type { Command, ExitCode } from '../command-definition.ts'
import { experimentOptions, formatSimulateCommand, parseExperimentOptions } from '../experiment-options.ts'
import { tryExperiment } from '../parallel/task.ts'
import { runTasks } from '../parallel/worker-pool.ts'
import type { ProcessIo } from '../process-io.ts'
import { createProgressReporter } from '../progress-reporter.ts'
import { loadLab } from '../protocol-loader.ts'
import { formatTable } from '../text-table.ts'
import { writeTraceFileDuring } from '../trace-file.ts'

const seedsMax = 1_000_000_000

export const simulate: Command = {
  name: 'simulate',
  description: 'Runs a protocol in the simulator and checks its properties.',
  positionalsUsage: 'PROTOCOL',
  options: {
    ...experimentOptions,
    seed: { valueName: 'S', description: 'Seed of all random choices; default: 1.' },
    seeds: { valueName: 'N', description: 'Runs the seeds 1 to N, on all cores.' },
    trace: { valueName: 'FILE', description: 'Writes a trace for replay, print and export.' },
  },

  async run(args, io): Promise<ExitCode> {
    const lab = await loadLab(args.onlyPositional('PROTOCOL'))
    const experiment = parseExperimentOptions(args, lab)
    const seeds = parseSeedOptions(args)
    const verdicts = new AggregatedVerdicts(lab, expectedViolationsOf(experiment))
    const traceFile = args.textOption('trace')
    if (traceFile !== null) {
      const recorded = { ...experiment, seed: seeds.first }
      verdicts.add(
        seeds.first,
        writeTraceFileDuring(traceFile, traceHeaderOf(recorded), onTraceEvent =>
          tryExperiment({ ...recorded, onTraceEvent }),
        ),
      )
      printReport(recorded, verdicts, seeds, args, io)
      return verdicts.exitCode
    }
    const header = traceHeaderOf({ ...experiment, seed: seeds.first })
    const progress = createProgressReporter(args, io, seeds.count, 'seeds')
    const isWhole = await runTasks(
      {
        count: seeds.count,
        taskAt: index => ({ type: 'run', header: { ...header, seed: seeds.first + index } }) as const,
        onResult(result, index) {
          verdicts.add(seeds.first + index, result)
          progress(index + 1)
          return true
        },
      },
      io,
    )
    progress()
    printReport({ ...experiment, seed: seeds.first }, verdicts, seeds, args, io)
    if (!isWhole) io.writeError(`interrupted after ${verdicts.runs} of ${seeds.count} seeds`)
    return isWhole || verdicts.exitCode === 1 ? verdicts.exitCode : 3
  },
}

/** Maps the ID of each property that the lab expects this run to violate to the reason. */
function expectedViolationsOf(experiment: Omit<Experiment, 'seed'>): ReadonlyMap<string, string> {
  const { lab, mutant } = experiment
  const {
    name,
    nodeCount,
    breaks = [],
  } = findByName(lab.scenarios, 'scenario', experiment.scenario ?? lab.baseScenario)
  const options = protocolOptionsOf(lab, experiment)
  // Other settings may be meant to fix the very violation that the scenario demonstrates.
  const isUnchanged =
    (experiment.nodeCount ?? nodeCount) === nodeCount && deepEqual(options, protocolOptionsOf(lab, { scenario: name }))
  const expected = new Map([
    ...(isUnchanged ? breaks : []).map(id => [id, `The scenario ${name} demonstrates this violation.`] as const),
    ...propertiesGivenUpBy(lab, options),
  ])
  if (mutant !== undefined) expected.delete(findMutant(lab, mutant).breaks)
  return expected
}

interface SeedRange {
  readonly first: number
  readonly count: number
}

function parseSeedOptions(args: ParsedArguments): SeedRange {
  const seed = args.integerOption('seed', 0, Number.MAX_SAFE_INTEGER)
  const count = args.integerOption('seeds', 1, seedsMax)
  if (seed !== null && count !== null) throw new BadArgument('--seeds', 'expected either --seed or --seeds')
  if (args.has('trace') && count !== null) throw new BadArgument('--trace', 'expected a single --seed with it')
  return { first: seed ?? 1, count: count ?? 1 }
}

function printReport(
  experiment: Experiment,
  verdicts: AggregatedVerdicts,
  { first, count }: SeedRange,
  args: ParsedArguments,
  io: ProcessIo,
): void {
  const { properties, counts, digest, stopped, violatingSeed } = verdicts
  // A counterexample ends at its first violation, which must not be an expected one.
  const checked = withoutProperties(experiment.lab, expectedViolationsOf(experiment))
  const full = violatingSeed === null ? null : { ...experiment, lab: checked, seed: violatingSeed }
  const violated = full === null ? null : minimizeWithinTimeLimit(full, properties)
  const events = violated === null ? null : formatCounterexample(violated)
  if (args.has('json')) {
    const header = traceHeaderOf(experiment)
    const repeat =
      violated === null
        ? null
        : { seed: violated.seed, command: formatSimulateCommand(violated), full: formatSimulateCommand(full!), events }
    const success = properties.some(({ verdict }) => verdict === 'violated') ? 'expected' : 'holds'
    const verdict = ([success, 'violated', null, 'unknown'] as const)[verdicts.exitCode]
    const { trace: _format, seed: _seed, ...run } = toJson(header) as Record<string, unknown>
    io.writeOutput(
      JSON.stringify({
        ...run,
        seeds: { first, count: verdicts.runs },
        verdict,
        properties,
        counts,
        digest,
        stopped,
        violated: repeat,
      }),
    )
    return
  }
  const { lab, scenario, mutant, faultSchedule } = experiment
  const seeds = count === 1 ? `seed ${first}` : `seeds 1 to ${verdicts.runs}`
  const title = [`scenario ${scenario}`, seeds, ...(mutant === undefined ? [] : [`mutant ${mutant}`])]
  io.writeOutput(`${lab.name}: ${[...title, ...(faultSchedule === null ? [] : ['random faults'])].join(', ')}`)
  io.writeOutput(formatTable(properties.map(property => [property.id, verdictText(property), property.description])))
  const { simulatedMs, ...rest } = counts
  io.writeOutput(
    `${Object.entries(rest)
      .map(([name, number]) => `${number} ${name.replace('messagesLost', 'messages lost')}`)
      .join(', ')} in ${(simulatedMs / 1000).toFixed(3)} s`,
  )
  io.writeOutput(`digest ${digest}`)
  for (const line of properties.flatMap(explanationLines)) io.writeOutput(line)
  if (stopped !== null) io.writeOutput(`the protocol stopped with seed ${stopped.seed}: ${stopped.reason}`)
  if (violated !== null)
    io.writeOutput(
      `\n${events!.join('\n')}\n\nto repeat it:\n  ${formatSimulateCommand(violated)}\nbefore minimization:\n  ${formatSimulateCommand(full!)}`,
    )
}

/** Minimizes for the first property that this run broke; a run that ended with an exception is not minimized. */
function minimizeWithinTimeLimit(experiment: Experiment, properties: readonly PropertySummary[]): Experiment {
  const property = properties.find(property => isFailure(property) && property.seed === experiment.seed)
  if (property === undefined) return experiment
  const deadlineMs = performance.now() + minimizeLimitMs
  return minimizeCounterexample(experiment, property.id, { isCancelled: () => performance.now() > deadlineMs })
    .experiment
}

/** How long a user waits for a shorter counterexample. */
const minimizeLimitMs = 10_000

function verdictText({ type, verdict, expectedBecause }: PropertySummary): string {
  if (type === 'reachability') return verdict === 'holds' ? 'reached' : 'not reached'
  return verdict === 'violated' && expectedBecause !== null ? 'violated (expected)' : verdict
}

function explanationLines({ id, type, verdict, reason, seed, expectedBecause }: PropertySummary): string[] {
  if (reason === null || type === 'reachability') return []
  const isExpected = verdict === 'violated' && expectedBecause !== null
  return [`\n${id} (seed ${seed}): ${reason}`, ...(isExpected ? [`  This is expected. ${expectedBecause}`] : [])]
}
