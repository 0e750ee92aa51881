// `tabswarm check`: checks recorded operation histories against a model and a consistency level.

import { getHeapStatistics } from 'node:v8'
import { causal } from '../../engine/checkers/consistency/causal-memory.ts'
import type { Counterexample } from '../../engine/checkers/consistency/counterexample.ts'
import { linearizable, memoryBytesMax } from '../../engine/checkers/consistency/linearizable.ts'
import { sequential } from '../../engine/checkers/consistency/sequential.ts'
import {
  monotonicReads,
  monotonicWrites,
  readYourWrites,
  writesFollowReads,
} from '../../engine/checkers/consistency/session-guarantees.ts'
import type { Model } from '../../engine/checkers/models/model.ts'
import { models } from '../../engine/checkers/models/models.ts'
import { type Sliced, verdictOf } from '../../engine/checkers/time-slicing.ts'
import type { IsolationLevel } from '../../engine/checkers/transactions/anomaly.ts'
import { type ForbiddenAnomalies, isolated, isolationLevels } from '../../engine/checkers/transactions/isolation.ts'
import type { Verdict } from '../../engine/checkers/verdict.ts'
import type { OperationHistory, OptionalHistoryValue } from '../../engine/trace/operation-history/history.ts'
import { MalformedHistoryError } from '../../engine/trace/operation-history/malformed-error.ts'
import { parseHistory } from '../../engine/trace/operation-history/serialization.ts'
import { english } from '../../locales/translator.ts'
import { BadArgument } from '../arguments.ts'
import type { Command, ExitCode } from '../command-definition.ts'
import { createProgressReporter } from '../progress-reporter.ts'
import { readTextFile } from '../read-text-file.ts'

type Checker = (history: OperationHistory, model: Model, memoryBytes: number) => Sliced<Verdict<unknown>>

/** Of objects. The first is the default. */
const checkersByConsistency: ReadonlyMap<string, Checker> = new Map<string, Checker>([
  ['linearizable', linearizable],
  ['sequential', sequential],
  ['causal', causal],
  ['read-your-writes', readYourWrites],
  ['monotonic-reads', monotonicReads],
  ['monotonic-writes', monotonicWrites],
  ['writes-follow-reads', writesFollowReads],
])

/** Transactions on lists have isolation levels instead. */
const listAppend = 'list-append'
const defaultLevel: IsolationLevel = 'strict-serializable'
const modelNames = [...models.keys(), listAppend]
const consistencyNames = [...checkersByConsistency.keys(), ...isolationLevels]

const timeLimitMs = 60_000

/**
 * At most a third of the free heap: tables exist twice while they grow, and Node counts its young generation as free.
 */
function memoryBytesHere(): number {
  const { heap_size_limit, used_heap_size } = getHeapStatistics()
  return Math.min(memoryBytesMax, Math.floor((heap_size_limit - used_heap_size) / 3))
}

export const check: Command = {
  name: 'check',
  description: 'Checks recorded operation histories in JSON Lines or in the EDN of Jepsen.',
  positionalsUsage: 'FILE...',
  options: {
    model: { valueName: 'M', description: `The model, if the file names none: ${modelNames.join(', ')}.` },
    consistency: {
      valueName: 'C',
      description: `${[...checkersByConsistency.keys()].join(', ')}; default: the first. For ${listAppend}: ${isolationLevels.join(', ')}; default: the last.`,
    },
    'time-limit': {
      valueName: 'TIME',
      description: 'Maximum duration for each file: 60s, 500ms, 2m.',
    },
  },

  async run(order, io): Promise<ExitCode> {
    if (order.positionals.length === 0) throw new BadArgument('FILE', 'expected at least one, got nothing')
    const modelName = order.choiceOption('model', modelNames)
    const consistency = order.choiceOption('consistency', consistencyNames)
    const limitMs = order.durationOptionMs('time-limit') ?? timeLimitMs
    const progress = createProgressReporter(order, io, order.positionals.length, 'files')
    const judged = order.positionals.map((file, index) => {
      progress(index)
      const judged = checkFile(file, modelName, consistency, limitMs)
      if (!order.has('json')) io.writeOutput(formatVerdict(file, judged))
      return { file, ...judged, ...(judged.type === 'violated' ? { explanation: english(judged.explanation) } : {}) }
    })
    progress()
    if (order.has('json')) io.writeOutput(JSON.stringify(judged))
    const found = new Set(judged.map(verdict => verdict.type))
    return found.has('violated') ? 1 : found.has('unknown') ? 3 : 0
  },
}

function checkFile(
  file: string,
  modelName: string | null,
  consistencyName: string | null,
  limitMs: number,
): Verdict<unknown> & { readonly consistency: string } {
  const text = readTextFile('FILE', file)
  const deadlineMs = performance.now() + limitMs
  try {
    const history = parseHistory(text)
    const name = modelName ?? history.model
    if (name === null) throw new BadArgument('--model', `expected one of ${modelNames.join(', ')}: ${file} names none`)
    const { consistency, checker } = checkerFor(name, consistencyName, file)
    return { consistency, ...verdictOf(checker(history), () => performance.now() > deadlineMs) }
  } catch (error) {
    if (error instanceof MalformedHistoryError) throw new BadArgument(`FILE ${file}`, error.message)
    throw error
  }
}

function checkerFor(
  modelName: string,
  consistencyName: string | null,
  file: string,
): { readonly consistency: string; checker(history: OperationHistory): Sliced<Verdict<unknown>> } {
  const wrong = (expected: Iterable<string>) =>
    new BadArgument(
      '--consistency',
      `expected ${[...expected].join(' or ')} for ${modelName}, got '${consistencyName}'`,
    )
  if (modelName === listAppend) {
    const level = consistencyName === null ? defaultLevel : isolationLevels.find(name => name === consistencyName)
    if (level === undefined) throw wrong(isolationLevels)
    return { consistency: level, checker: history => isolated(history, level) }
  }
  const model = models.get(modelName)
  if (model === undefined) throw new BadArgument(`FILE ${file}`, `no such model: '${modelName}'; --model names another`)
  const consistency = consistencyName ?? [...checkersByConsistency.keys()][0]!
  const checker = checkersByConsistency.get(consistency)
  if (checker === undefined) throw wrong(checkersByConsistency.keys())
  return { consistency, checker: history => checker(history, model, memoryBytesHere()) }
}

function formatVerdict(file: string, verdict: Verdict<unknown>): string {
  switch (verdict.type) {
    case 'holds':
      return `${file}: holds`
    case 'unknown':
      return `${file}: unknown, ${verdict.reason}`
    case 'violated':
      return `${file}: violated, ${english(verdict.explanation)}${formatLinearizedPrefix(verdict.evidence)}${formatOtherAnomalies(verdict.evidence)}`
  }
}

/** The end of the legal order, if the evidence has one. */
function formatLinearizedPrefix(evidence: unknown): string {
  const { prefix } = evidence as Partial<Counterexample>
  if (prefix === undefined || prefix.length === 0) return ''
  const last = prefix.slice(-evidenceLinesMax).map(({ process, f, value, completion, invokedAt }) => {
    const result = completion.type === 'ok' ? formatIfGiven(' ->', completion.value) : ''
    return `\n  line ${invokedAt.line}: process ${process} ${f}${formatIfGiven('', value)}${result}`
  })
  return `\n  the longest legal order ends with:${last.join('')}`
}

const formatIfGiven = (before: string, value: OptionalHistoryValue): string =>
  value === undefined ? '' : `${before} ${JSON.stringify(value)}`

/** The further anomalies, if the evidence lists any. */
function formatOtherAnomalies(evidence: unknown): string {
  const { anomalies = [] } = evidence as Partial<ForbiddenAnomalies>
  return anomalies
    .slice(1, evidenceLinesMax)
    .map(({ name, explanation }) => `\n  ${name}: ${explanation}`)
    .join('')
}

const evidenceLinesMax = 5
