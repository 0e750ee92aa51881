// Checks version vector ordering and merging, and vector clocks in other programs' ShiViz logs.

import type { VersionVector } from '../../src/algorithms/crdt/version-vector.ts'
import { dominates, mergeVersionVectors } from '../../src/algorithms/crdt/version-vector.ts'
import {
  findCausalityViolation,
  type ParsedShiVizEvent,
  parseShiVizLog,
  shiVizDefaultPattern,
} from '../unit/engine/trace/shiviz-parser.ts'
import { count, type Format, listOf, mapOf, objectOf, oneOf, optional, parseJson } from './format.ts'
import { type CaseResult, compare, defineTopic } from './topic.ts'

type VectorOrder = 'before' | 'after' | 'equal' | 'concurrent'

type VectorCase = { readonly name: string; readonly a: VersionVector; readonly b: VersionVector } & (
  | { readonly order: VectorOrder }
  | { readonly merged: VersionVector }
)

const checkVersionVectors = (cases: readonly VectorCase[]): CaseResult[] =>
  cases.map(vectors => {
    const { name, a, b } = vectors
    if ('order' in vectors) return compare(name, vectors.order, () => orderOf(a, b))
    return compare(name, vectors.merged, () => mergeVersionVectors(a, b))
  })

function orderOf(a: VersionVector, b: VersionVector): VectorOrder {
  if (dominates(a, b)) return dominates(b, a) ? 'equal' : 'after'
  return dominates(b, a) ? 'before' : 'concurrent'
}

/** Actors of whom nothing is known are left out. */
const vector: Format<VersionVector> = (value, path) =>
  new Map([...mapOf(count)(value, path)].filter(([, operations]) => operations > 0))

const vectorCases = objectOf({
  order: optional(
    listOf(objectOf({ a: vector, b: vector, 'a is': oneOf('before', 'after', 'equal', 'concurrent') })),
    [],
  ),
  merge: optional(listOf(objectOf({ a: vector, b: vector, merged: vector })), []),
})

export const versionVectors = defineTopic<VectorCase>({
  files: /^versions\/vector-clocks.*\.json$/,
  parse(contents) {
    const { order, merge } = parseJson(contents.toString(), vectorCases)
    return [
      ...order.map(({ a, b, 'a is': order }, index) => ({ name: `order ${index + 1}`, a, b, order })),
      ...merge.map((vectors, index) => ({ name: `merge ${index + 1}`, ...vectors })),
    ]
  },
  check: checkVersionVectors,
})

interface LogCase {
  readonly name: string
  readonly events: readonly ParsedShiVizEvent[]
}

const checkVectorClockLogs = (cases: readonly LogCase[]): CaseResult[] =>
  cases.map(({ name, events }) => compare(name, null, () => findCausalityViolation(events)))

/** Of the logs that ShiViz comes with: the default, the event before its clock, and Akka. */
const logPatterns = [
  shiVizDefaultPattern,
  /^(?<event>.*)\n(?<host>\S*) (?<clock>\{.*\})$/gm,
  /^.*\/user\/(?<host>\w+)\] (?<clock>\{.*?\}) (?<event>.*)$/gm,
]

/** A file is one case. */
export const vectorClockLogs = defineTopic<LogCase>({
  files: /^shiviz\/.*\.log$/,
  parse(contents) {
    const log = contents.toString()
    // Some logs have lines without a clock: the pattern that reads most is the right one.
    const unreadLength = (pattern: RegExp): number => log.replaceAll(pattern, '').length
    const pattern = logPatterns.reduce((best, other) => (unreadLength(other) < unreadLength(best) ? other : best))
    const events = parseShiVizLog(log, pattern)
    return [{ name: `${events.length} events`, events }]
  },
  check: checkVectorClockLogs,
})
