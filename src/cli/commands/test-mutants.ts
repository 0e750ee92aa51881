// `tabswarm mutants`: mutation test of the properties; prints for each mutant the property that must catch it and the seed that
// did.

import { baseScenarioOf, type Lab, plannedDurationMs, worstFaultScheduleOf } from '../../lab/define-lab.ts'
import { traceHeaderOf } from '../../lab/trace-header-from-experiment.ts'
import { BadArgument } from '../arguments.ts'
import type { Command } from '../command-definition.ts'
import { runTasks } from '../parallel/worker-pool.ts'
import type { ProcessIo } from '../process-io.ts'
import { createProgressReporter } from '../progress-reporter.ts'
import { loadLab, protocolNames } from '../protocol-loader.ts'
import { formatTable } from '../text-table.ts'

const seedsPerMutant = 200
/** Most mutants are caught within these seeds, before starting worker processes pays off. */
const seedsBeforeParallel = 4

interface MutantResult {
  readonly protocol: string
  readonly mutant: string
  readonly breaks: string
  readonly description: string
  /** The first seed with which the property breaks; null if none does. */
  readonly seed: number | null
}

export const testMutants: Command = {
  name: 'mutants',
  description:
    'Tests the properties: prints each mutant, the property that must catch it, and the first seed that did.',
  positionalsUsage: 'PROTOCOL|--all',
  options: {
    all: { description: 'The mutants of every protocol.' },
    seeds: {
      valueName: 'N',
      description: `Seeds to try before a mutant counts as alive; default: ${seedsPerMutant}.`,
    },
  },

  async run(args, io) {
    if (args.has('all') && args.positionals.length > 0) throw new BadArgument('PROTOCOL', 'expected none with --all')
    const names = args.has('all') ? protocolNames() : [args.onlyPositional('PROTOCOL')]
    const seeds = args.integerOption('seeds', 1, 1_000_000) ?? seedsPerMutant
    const labs = await Promise.all(names.map(name => loadLab(name)))
    const mutantsToTest = labs.flatMap(lab => lab.mutants.map(({ name }) => ({ lab, name })))
    const progress = createProgressReporter(args, io, mutantsToTest.length, 'mutants')
    const results: MutantResult[] = []
    for (const { lab, name } of mutantsToTest) {
      progress(results.length)
      results.push(await findKillingSeed(lab, name, seeds, io))
    }
    progress()
    if (args.has('json')) io.writeOutput(JSON.stringify(results))
    else io.writeOutput(formatTable([['protocol', 'mutant', 'property', 'seeds', ''], ...results.map(mutantRow)], ''))
    return results.some(({ seed }) => seed === null) ? 1 : 0
  },
}

const mutantRow = ({ protocol, mutant, breaks, description, seed }: MutantResult): string[] => [
  protocol,
  mutant,
  breaks,
  seed === null ? 'alive' : `${seed}`,
  description,
]

/** Runs the scenario that the mutant names, or else the worst fault schedule that the protocol's model allows. */
async function findKillingSeed(lab: Lab, name: string, seeds: number, io: ProcessIo): Promise<MutantResult> {
  const { breaks, description, scenario } = lab.mutants.find(mutant => mutant.name === name)!
  const faultSchedule = scenario === undefined ? worstFaultScheduleOf(lab) : null
  const header = traceHeaderOf({
    lab,
    seed: 1,
    mutant: name,
    faultSchedule,
    durationMs: plannedDurationMs(
      lab.scenarios.find(({ name }) => name === scenario) ?? baseScenarioOf(lab),
      faultSchedule,
    ),
    ...(scenario === undefined ? {} : { scenario }),
  })
  let killingSeed: number | null = null
  const search = (from: number, count: number): Promise<boolean> =>
    runTasks(
      {
        count,
        taskAt: index => ({ type: 'run', header: { ...header, seed: from + index } }) as const,
        onResult(result, index) {
          const isViolated =
            result.type === 'judged' &&
            result.report.properties.some(({ id, verdict }) => id === breaks && verdict.type === 'violated')
          if (isViolated) killingSeed = from + index
          return !isViolated
        },
      },
      io,
    )
  const alone = Math.min(seeds, seedsBeforeParallel)
  if (await search(1, alone)) await search(1 + alone, seeds - alone)
  return { protocol: lab.name, mutant: name, breaks, description, seed: killingSeed }
}
