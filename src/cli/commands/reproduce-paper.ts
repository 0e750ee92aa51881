// `tabswarm reproduce`: measures the figures of a paper with our code and prints both.

import { toJson } from '../../engine/trace/extended-json.ts'
import { formatValue } from '../../engine/trace/value-formatter.ts'
import type { PaperFigures, PaperReproduction } from '../../lab/paper-reproduction.ts'
import { BadArgument } from '../arguments.ts'
import type { Command } from '../command-definition.ts'
import { runTasks } from '../parallel/worker-pool.ts'
import { createProgressReporter } from '../progress-reporter.ts'
import { loadLab, protocolNames } from '../protocol-loader.ts'
import { parseSetOptions } from '../set-option.ts'
import { formatTable } from '../text-table.ts'

export const reproducePaper: Command = {
  name: 'reproduce',
  description: 'Repeats the measurements of a paper, and prints its figures next to ours.',
  positionalsUsage: 'NAME',
  options: {
    set: { valueName: 'setting=value', isRepeatable: true, description: 'Overrides a setting of the paper.' },
    runs: { valueName: 'N', description: 'Number of runs, with the seeds 1 to N.' },
  },

  async run(args, io) {
    const { protocol, paper } = await findPaper(args.onlyPositional('NAME'))
    const schemas = Object.fromEntries(Object.entries(paper.settings).map(([name, { schema }]) => [name, schema]))
    const chosen = Object.fromEntries(Object.entries(paper.settings).map(([name, { value }]) => [name, value]))
    const settings: Record<string, unknown> = { ...chosen, ...parseSetOptions(args.repeatedOption('set'), schemas) }
    const count = args.integerOption('runs', 1, 10_000_000) ?? paper.runs
    const progress = createProgressReporter(args, io, count, 'runs')
    const figures: PaperFigures[] = []
    const isWhole = await runTasks(
      {
        count,
        taskAt: index => ({ type: 'measure', protocol, paper: paper.name, settings, seed: index + 1 }) as const,
        onResult(measured, index) {
          figures.push(measured)
          progress(index + 1)
          return true
        },
      },
      io,
    )
    progress()
    if (figures.length === 0) return 3
    const name = `${protocol}/${paper.name}`
    const ours = means(figures)
    const errors = standardErrors(figures)
    const isSilent = Object.keys(ours).length === 0
    const published = paper.published(settings)
    if (args.has('json')) {
      io.writeOutput(
        JSON.stringify({ name, settings: toJson(settings), runs: figures.length, ours, paper: published, errors }),
      )
    } else {
      io.writeOutput(`${name}: ${paper.description}\n${paper.source}`)
      io.writeOutput(
        `${Object.entries(settings)
          .map(([name, value]) => `${name} ${formatValue(value)}`)
          .join(', ')}; ${figures.length} runs`,
      )
      io.writeOutput(formatTable([['', 'ours', '±', 'paper'], ...Object.keys({ ...published, ...ours }).map(row)]))
      if (isSilent) io.writeOutput('  with these settings some run gave no measurable result')
    }
    return isWhole && !isSilent ? 0 : 3

    function row(figure: string): string[] {
      const number = (value: number | undefined): string =>
        value === undefined ? '-' : `${Number(value.toPrecision(5))}`
      return [figure, number(ours[figure]), number(errors[figure]), number(published[figure])]
    }
  },
}

async function findPaper(name: string): Promise<{ readonly protocol: string; readonly paper: PaperReproduction }> {
  const [protocol = '', table, ...rest] = name.split('/')
  if (protocolNames().includes(protocol) && rest.length === 0) {
    const papers = (await (await loadLab(protocol)).papers?.())?.papers ?? []
    const paper = papers.find(paper => paper.name === table)
    if (paper !== undefined) return { protocol, paper }
  }
  throw new BadArgument('NAME', `expected one of ${(await paperNames()).join(', ')}, got '${name}'`)
}

async function paperNames(): Promise<string[]> {
  const names: string[] = []
  for (const protocol of protocolNames()) {
    const papers = (await (await loadLab(protocol)).papers?.())?.papers ?? []
    names.push(...papers.map(({ name }) => `${protocol}/${name}`))
  }
  return names
}

/** Only of figures that every run measured: a mean over some of the runs would be biased. */
export function means(runs: readonly PaperFigures[]): PaperFigures {
  const names = Object.keys(runs[0] ?? {}).filter(name => runs.every(run => Object.hasOwn(run, name)))
  return Object.fromEntries(names.map(name => [name, runs.reduce((sum, run) => sum + run[name]!, 0) / runs.length]))
}

/** Standard errors of the means; none for a single run. */
export function standardErrors(runs: readonly PaperFigures[]): PaperFigures {
  if (runs.length < 2) return {}
  return Object.fromEntries(
    Object.entries(means(runs)).map(([name, mean]) => {
      const squares = runs.reduce((sum, run) => sum + (run[name]! - mean) ** 2, 0)
      return [name, Math.sqrt(squares / (runs.length - 1) / runs.length)]
    }),
  )
}
