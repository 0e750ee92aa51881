// `tabswarm explore`: searches every order of events in a small cluster for the shortest path to a violated property.

import { defaultExplorationBounds, type ExplorationBounds } from '../../engine/simulator/exploration/bounds.ts'
import { toJson } from '../../engine/trace/extended-json.ts'
import { formatTraceEvent } from '../../engine/trace/printer.ts'
import type { Lab } from '../../lab/define-lab.ts'
import { explorationBoundsOf, exploreLab as search } from '../../lab/state-space-exploration.ts'
import type { ParsedArguments } from '../arguments.ts'
import type { Command, ExitCode } from '../command-definition.ts'
import { mutantOption } from '../experiment-options.ts'
import { createProgressReporter } from '../progress-reporter.ts'
import { loadLab } from '../protocol-loader.ts'
import { parseSetOptions } from '../set-option.ts'

/** Larger searches would not end in useful time. */
const nodesMax = 16
const depthMax = 1_000
/** A `Set` holds little more. */
const statesMax = 16_000_000
const messagesMax = 1_000_000
/** Per run; each fault multiplies the number of states. */
const faultsMax = 100

export const explore: Command = {
  name: 'explore',
  description: 'Searches every order of events in a small cluster for the shortest way to a violated property.',
  positionalsUsage: 'PROTOCOL',
  options: {
    nodes: { valueName: 'N', description: 'Number of nodes; default: 3.' },
    depth: {
      valueName: 'D',
      description: `Number of events after all nodes have started; default: that of the lab, or ${defaultExplorationBounds.depth}.`,
    },
    mutant: { valueName: 'NAME', description: 'Explores the protocol with one of its mutants.' },
    set: { valueName: 'option=value', isRepeatable: true, description: 'An option of the protocol.' },
    messages: { valueName: 'N', description: 'Maximum number of messages in flight; others are lost.' },
    drops: { valueName: 'N', description: 'Maximum number of lost messages.' },
    duplicates: { valueName: 'N', description: 'Maximum number of duplicated messages.' },
    crashes: { valueName: 'N', description: 'Maximum number of crashes.' },
    byzantine: {
      valueName: 'N',
      description: 'Maximum number of Byzantine nodes, with the actions that the lab lists.',
    },
    states: {
      valueName: 'N',
      description: `Maximum number of states; default: ${defaultExplorationBounds.statesMax}.`,
    },
    'time-limit': { valueName: 'TIME', description: 'Maximum duration: 60s, 500ms, 2m.' },
  },

  async run(args, io): Promise<ExitCode> {
    const lab = await loadLab(args.onlyPositional('PROTOCOL'))
    const mutant = mutantOption(args, lab)
    const nodes = args.integerOption('nodes', 1, nodesMax) ?? 3
    const limitMs = args.durationOptionMs('time-limit') ?? Number.POSITIVE_INFINITY
    const deadlineMs = performance.now() + limitMs
    const bounds = { ...explorationBoundsOf(lab), ...givenBounds(args, nodes) }
    const progress = createProgressReporter(args, io, bounds.statesMax, 'states')
    const { verdict, isSymmetric, ...seen } = search(lab, {
      ...bounds,
      nodeCount: nodes,
      options: parseSetOptions(args.repeatedOption('set'), lab.optionSchemas),
      isCancelled: () => performance.now() > deadlineMs,
      onProgress: ({ states }) => progress(states),
      ...(mutant === null ? {} : { mutant }),
    })
    progress()
    const symmetry = isSymmetric ? 'up to permutations of the nodes' : 'without symmetry reduction'
    const count = `${seen.states} states ${symmetry}, ${seen.transitions} steps between them`
    if (args.has('json')) {
      const { depth: depthAsked } = bounds
      const result = { protocol: lab.name, nodes, mutant, depthAsked, isSymmetric, ...seen, verdict: toJson(verdict) }
      io.writeOutput(JSON.stringify(result))
    } else if ('trace' in verdict) {
      const lines = verdict.trace.map(event => `#${event.index}`.padEnd(7) + formatTraceEvent(event))
      const property = verdict.type === 'violated' ? `[${verdict.property}] ` : ''
      io.writeOutput([...lines, property + verdict.explanation, `violated: ${count}`].join('\n'))
    } else {
      const result =
        verdict.type === 'holds'
          ? `holds: ${count}, and there are no others within the bounds`
          : `nothing found: ${count}; ${textsOfUnknown[verdict.reason]}`
      io.writeOutput(`${result}\nnot checked: ${uncheckedOf(lab, bounds).join('; ')}`)
    }
    if ('trace' in verdict) return 1
    return verdict.type === 'unknown' && verdict.reason !== 'depth' ? 3 : 0
  },
}

function uncheckedOf({ properties }: Lab, bounds: ExplorationBounds): readonly string[] {
  const { messagesInFlightMax, drops, crashes, isSynchronous } = bounds
  const isBounded = messagesInFlightMax < Infinity
  const skipped = properties.filter(({ type }) => type === 'reachability' || (type === 'liveness' && isBounded))
  return [
    ...(skipped.length > 0 ? [skipped.map(({ id }) => id).join(', ')] : []),
    ...(isBounded ? ['what properties decide at the end of a run'] : []),
    ...(!isBounded && drops + crashes > 0 ? ['what properties decide at the end of a run with a loss or a crash'] : []),
    ...(!isBounded && isSynchronous && drops === 0 ? ['lost messages, which need --drops'] : []),
    'what properties say of the operations of clients, such as linearizability',
  ]
}

function givenBounds(args: ParsedArguments, nodes: number): Partial<ExplorationBounds> {
  const given = {
    depth: args.integerOption('depth', 1, depthMax),
    statesMax: args.integerOption('states', 1, statesMax),
    messagesInFlightMax: args.integerOption('messages', 0, messagesMax),
    drops: args.integerOption('drops', 0, faultsMax),
    duplicates: args.integerOption('duplicates', 0, faultsMax),
    crashes: args.integerOption('crashes', 0, faultsMax),
    byzantineNodes: args.integerOption('byzantine', 0, nodes),
  }
  return Object.fromEntries(Object.entries(given).filter(([, bound]) => bound !== null))
}

const textsOfUnknown = {
  depth: 'the search ended at the depth it was given',
  states: 'the search gave up, there were too many states',
  time: 'the search gave up, the time was over',
} as const
